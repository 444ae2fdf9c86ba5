/**
 * One term from the first download to the last grade: five labs, five platforms, two assistants.
 *
 * Read next: whole-term-class.ts, for who hands in what and what that comes to.
 */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {Gradebooks} from '../../../../harness/gradebook/reports/formats/gradebook-people';
import {classGradesIn} from '../../../../harness/gradebook/points/class-grades';
import {journalFile} from '../../../../harness/gradebook/journal/journal';
import {studentsOf} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy, StudentPolicy} from '../../../../harness/grade/model/policy';
import {REPORT_MAKERS, writeReports} from '../../../../harness/gradebook/reports/reports';
import {merge} from '../../../../harness/gradebook/upkeep/merge';
import {gatherInto} from '../../../../harness/gradebook/upkeep/one-journal';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {
  ASSIGNMENTS, CLASS, DUE, EXTENSION, PENALTY_PER_DAY, POINTS_MOST, resultsOf, totalOf,
  TUESDAY_DUE,
} from './whole-term-class';
import type {LabResult} from './whole-term-class';
import {gradebook, worksheet, writeDownload, writeRoster, writeTeams} from './whole-term-downloads';
import {gradeDownload} from './whole-term-grading';

const HELD = 'eve@school.example';

function dueDates(dates: Readonly<Record<number, string>>): Record<string, {readonly due: string}> {
  return Object.fromEntries(Object.entries(dates).map(([lab, at]) =>
    [lab, {due: `${at}:00+01:00`}]));
}

function policyWith(students: Readonly<Record<string, StudentPolicy>> = {}): Policy {
  const {who, lab, extraDays} = EXTENSION;
  const due = dueDates(DUE);
  return {
    ...DEFAULT_POLICY, timeZone: 'Europe/Berlin',
    labs: Object.fromEntries([1, 2, 3, 4, 5].map(one => [one, {points: POINTS_MOST, ...due[one]}])),
    sections: {Tuesday: {labs: dueDates(TUESDAY_DUE)}},
    late: {...DEFAULT_POLICY.late, penaltyPerDay: PENALTY_PER_DAY},
    students: {[`${who}@school.example`]: {labs: {[lab]: {extraDays}}}, ...students},
  };
}

const CANVAS = {text: gradebook(), columns: [{title: 'Raft (901)'}]};

const MOODLE: Gradebooks = {moodle: {text: worksheet(ASSIGNMENTS['lab 2'])}};

/** In the grades, in grades.csv and in the gradebook, by the student's address. */
type Totals = Readonly<Record<string, readonly (number | string | undefined)[]>>;

describe('a whole term', () => {
  let folder = '';
  const at = (name: string): string => path.join(folder, name);

  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-whole-term-'));
    for (const [name, assignment] of Object.entries(ASSIGNMENTS)) {
      writeDownload(at(name), assignment);
    }
    writeRoster(at('class.csv'));
    writeTeams(at('teams.csv'), ASSIGNMENTS['lab 5']);
  });
  after(() => removeFolder(folder));

  async function grade(name: keyof typeof ASSIGNMENTS, day: string, more: {
    readonly into?: string; readonly roster?: string; readonly again?: string;
    readonly policy?: Policy; readonly gradebooks?: Gradebooks; readonly fileTimes?: boolean;
  } = {}): Promise<void> {
    const {into = 'results', roster, policy = policyWith(), ...rest} = more;
    await gradeDownload({
      folder: at(name), lab: ASSIGNMENTS[name].lab, policy, outFolder: at(into),
      at: `2026-${day}T08:00:00.000Z`, ...roster === undefined ? {} : {roster: at(roster)}, ...rest,
    });
  }

  /** As `grade merge` does. */
  function mergeInto(results: string, others: readonly string[]): void {
    const journals = [results, ...others].map(one => journalFile(at(one)));
    expect(merge(journals, {outFolder: at(results)}).notes).to.deep.equal([]);
    gatherInto(journals[0]!, journals);
  }

  /** Results by student and lab, because a wrong total alone would not say why. */
  function results(): Readonly<Record<string, readonly Readonly<Record<string, LabResult>>[]>> {
    const {grades} = classGradesIn(journalFile(at('results')));
    return Object.fromEntries(CLASS.map(({email}) => [email, grades
      .filter(one => studentsOf(one).some(student => student.email === email))
      .map(({labs, late}) => Object.fromEntries(labs.map(({lab, points}) => {
        const {daysLate = 0, points: lost = 0} = late.find(one => one.lab === lab) ?? {};
        return [`lab ${lab}`, {daysLate, points: points - lost}];
      })))]));
  }

  function totals(): Totals {
    const standing = classGradesIn(journalFile(at('results')));
    writeReports(standing, {
      outFolder: at('results'),
      makers: REPORT_MAKERS.filter(({name}) => name === 'csv' || name === 'canvas'),
      context: {canvas: CANVAS, tell: () => undefined},
    });
    const cells = (file: string, who: string, column: string): Record<string, string[]> => {
      const found: Record<string, string[]> = {};
      const rows: readonly Readonly<Record<string, string>>[] =
        parse(fs.readFileSync(path.join(at('results'), file), 'utf8'), {columns: true});
      for (const row of rows) (found[row[who]!] ??= []).push(row[column]!);
      return found;
    };
    const inTable = cells('grades.csv', 'student email', 'total');
    const inShortTable = cells('totals.csv', 'student email', 'total');
    expect(inShortTable).to.deep.equal(inTable);
    const inGradebook = cells('canvas.csv', 'SIS Login ID', 'Raft (901)');
    return Object.fromEntries(CLASS.map(({email}) => [email, [
      standing.grades.filter(one => studentsOf(one).some(student => student.email === email))
        .map(({total}) => total).join(' and '),
      inTable[email]?.join(' and '), inGradebook[email]?.join(' and '),
    ]]));
  }

  const expected = (): Totals => Object.fromEntries(CLASS.map(student =>
    [student.email, Array.from({length: 3}, () => String(totalOf(student)))]));

  it('ends with the total that the rules give each student, in every report', async () => {
    const policy = policyWith({[HELD]: {held: 'lab 5 equals another team\'s'}});
    await grade('lab 1', '11-01', {gradebooks: {canvas: CANVAS}});
    await grade('lab 2', '11-03', {into: 'of-kim', gradebooks: MOODLE});
    await grade('lab 3', '11-10', {roster: 'class.csv'});
    await grade('lab 4', '12-01', {into: 'of-lee', roster: 'class.csv'});
    mergeInto('results', ['of-kim', 'of-lee']);
    await grade('lab 2 again', '12-02', {into: 'of-kim'});
    await grade('lab 5', '12-14', {roster: 'teams.csv', policy, fileTimes: true});
    await grade('lab 3', '12-15', {roster: 'class.csv', again: 'submission_7101', policy});
    mergeInto('results', ['of-kim']);
    expect(results()).to.deep.equal(Object.fromEntries(CLASS.map(student =>
      [student.email, [resultsOf(student)]])));
    const eve = CLASS.find(({email}) => email === HELD)!;
    expect(totals(), 'while a grade is held back').to.deep.equal(
      {...expected(), [HELD]: [String(totalOf(eve)), '', undefined]});

    await grade('lab 5', '12-20', {roster: 'teams.csv'});
    // This roster does not know Canvas' names, so everybody on it looks absent.
    await grade('lab 1', '12-21', {roster: 'class.csv'});
    expect(totals()).to.deep.equal(expected());
  });
});
