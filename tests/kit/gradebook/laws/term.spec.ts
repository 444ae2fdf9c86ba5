/**
 * A whole term: three labs graded one after the other, and what is in every report at its end.
 *
 * Summer time ends the night after lab 3 is due.
 */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import fs from 'node:fs';
import path from 'node:path';
import {gradeTable} from '../../../../harness/gradebook/reports/grade-table';
import {classGradesIn} from '../../../../harness/gradebook/points/class-grades';
import type {ClassGrades} from '../../../../harness/gradebook/points/class-grades';
import type {Member, RunLine, Stated} from '../../../../harness/gradebook/journal/journal';
import type {Grade, Student} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {REPORT_MAKERS, writeReports} from '../../../../harness/gradebook/reports/reports';
import {allLabs} from '../../../../harness/scenario/labs';
import {foundLab, foundLine, runBy, writtenJournal} from '../grading/made-grades';

const POLICY: Policy = {
  ...DEFAULT_POLICY, timeZone: 'Europe/Berlin', safety: {labAtMost: 0.5},
  labs: {
    1: {due: '2026-10-09T23:59:00+02:00'}, 3: {due: '2026-10-24T23:59:00+02:00'},
    5: {due: '2026-12-04T23:59:00+01:00'},
  },
  late: {...DEFAULT_POLICY.late, daysFree: 1, penaltyPerDay: 0.2},
};
const DAYS: Readonly<Record<number, string>> =
  {1: '2026-10-09T20:00:00+02:00', 3: '2026-10-24T20:00:00+02:00', 5: '2026-12-04T20:00:00+01:00'};

const person = (name: string): Student => ({name, email: `${name.toLowerCase()}@example.org`});
const [ADA, BEN, CLEO, DAN, EVE, FINN, ZOE] =
  ['Ada', 'Ben', 'Cleo', 'Dan', 'Eve', 'Finn', 'Zoe'].map(person) as [
    Student, Student, Student, Student, Student, Student, Student];
const CLASS: readonly Member[] = [
  {name: 'ada', student: ADA}, {name: 'ben', student: BEN},
  {name: 'group-1', student: CLEO, students: [CLEO, DAN]},
  {name: 'eve', student: EVE, excused: [3]}, {name: 'finn', student: FINN},
  {name: 'zoe', student: ZOE, handedInNothing: true},
];

function run(lab: number, at: string): RunLine {
  return {...runBy(POLICY, []), labs: [lab], at, members: CLASS};
}

/** Who hands in a lab hands in the earlier ones with it, as they were. */
function writtenBy(last: number): Readonly<Record<number, string>> {
  return Object.fromEntries([1, 3, 5].filter(lab => lab <= last).map(lab => [lab, 'written']));
}

type Line = ReturnType<typeof foundLine>;

function handedIn(name: string, lab: number, points: number, more: {
  readonly at?: string; readonly files?: string; readonly refused?: string;
  readonly isUnsafe?: boolean;
} = {}): Line {
  const {at = DAYS[lab]!, files = 'written', refused, isUnsafe = false} = more;
  const {student, students = student === undefined ? [] : [student]} =
    CLASS.find(one => one.name === name) ?? {};
  const stated: Stated = {students, submittedAt: at};
  if (refused !== undefined) {
    return foundLine(name, [], {at, stated, found: {digest: '', refused}});
  }
  const found = foundLab(lab, points);
  const scenarios = found.scenarios.map(one => (one.verdict === 'passed' || !isUnsafe ? one : {
    ...one, cause: 'rule' as const, broke: ['Election Safety' as const], reason: 'S1 and S2 lead',
  }));
  return foundLine(name, [{...found, scenarios}], {
    at, stated, files: {...writtenBy(lab), [lab]: files},
  });
}

const TERM = [
  run(1, '2026-10-10T08:00:00Z'),
  handedIn('ada', 1, 8), handedIn('ben', 1, 10), handedIn('group-1', 1, 9), handedIn('eve', 1, 7),
  handedIn('finn', 1, 6),
  run(3, '2026-10-26T08:00:00Z'),
  handedIn('ada', 3, 10), handedIn('ben', 3, 10, {at: '2026-10-25T23:30:00+01:00'}),
  handedIn('group-1', 3, 9), handedIn('finn', 3, 5),
  run(5, '2026-12-05T08:00:00Z'),
  handedIn('ada', 5, 10), handedIn('ben', 5, 8, {isUnsafe: true}), handedIn('group-1', 5, 10),
  handedIn('eve', 5, 10), handedIn('finn', 5, 0, {refused: 'the archive is damaged'}),
  run(1, '2026-12-07T08:00:00Z'),
  // Too late to win anything by it.
  handedIn('ada', 1, 10, {at: '2026-12-06T12:00:00+01:00', files: 'mended'}),
];

const GRADEBOOK = [
  'Student,ID,SIS User ID,SIS Login ID,Section,Raft (901),Election (902)',
  '    Points Possible,,,,,30,10',
  ...[ADA, BEN, CLEO, DAN, EVE, FINN, ZOE].map(({name, email}, n) =>
    `${name},${n + 1},,${email},Monday,old,old`),
  '',
].join('\n');
const WORKSHEET = [
  'Identifier,"Full name","Email address",Status,Grade,"Maximum Grade","Grade can be changed"',
  ...[ADA, BEN, CLEO, DAN, EVE, FINN, ZOE].map(({name, email}, n) =>
    `Participant ${n + 501},${name},${email},-,,"30.00",Yes`),
  '',
].join('\n');

describe('a term', () => {
  let folder = '';
  let standing: ClassGrades;
  const told: string[] = [];
  const rows = (file: string): readonly Readonly<Record<string, string>>[] =>
    parse(fs.readFileSync(path.join(folder, file), 'utf8'), {columns: true});
  const gradeOf = (name: string): Grade =>
    JSON.parse(fs.readFileSync(path.join(folder, `${name}.json`), 'utf8')) as Grade;

  before(() => {
    const journal = writtenJournal(TERM);
    folder = path.dirname(journal);
    standing = classGradesIn(journal);
    writeReports(standing, {outFolder: folder, makers: REPORT_MAKERS, context: {
      canvas: {
        text: GRADEBOOK, columns: [{title: 'Raft (901)'}, {title: 'Election (902)', lab: 5}],
      },
      moodle: {text: WORKSHEET}, tell: line => told.push(line),
    }});
  });

  it('ends in a table with everybody in it', () => {
    const labs = allLabs().filter(({number}) => [1, 3, 5].includes(number))
      .map(lab => ({...lab, points: 10}));
    expect(gradeTable(standing.grades, labs).map(line => line.trimEnd())).to.deep.equal([
      'submission  1 log /10  3 replication /10  5 election /10  total /30  scaled total  ' +
        'safety broken',
      'ada                 8                 10              10         28            28',
      'ben                10                 10               5         25            25  ' +
        'lab 5          S1 and S2 lead',
      'eve                 7            excused              10         17          25.5',
      'finn                6                  5               -         11            11  ' +
        '               refused in lab 5: the archive is damaged',
      'group-1             9                  9              10         28            28',
      'zoe                 -                  -               -          -             -  ' +
        '               nothing was handed in',
      '- was never graded, and adds no points',
    ]);
  });

  it('costs nobody points for handing in again, and one day over the end of summer time', () => {
    expect(gradeOf('ada').labs[0]?.handIns?.map(({points, isCounted}) => [points, isCounted]))
      .to.deep.equal([[8, true], [10, false]]);
    const ben = gradeOf('ben');
    expect(ben.late.map(({lab, daysLate, daysFree, points}) => [lab, daysLate, daysFree, points]))
      .to.deep.equal([[3, 1, 1, 0]]);
    expect([ben.daysLeft, ben.labs[2]?.capped]).to.deep.equal([0, {points: 8, atMost: 5}]);
  });

  it('is in every gradebook, and changes nothing of who has no grade', () => {
    const canvas = rows('canvas.csv').slice(1)
      .map(row => [row['Student'], row['Raft (901)'], row['Election (902)']]);
    expect(canvas).to.deep.equal([
      ['Ada', '28', '10'], ['Ben', '25', '5'], ['Cleo', '28', '10'], ['Dan', '28', '10'],
      ['Eve', '25.5', '10'], ['Finn', '11', 'old'],
    ]);
    const excused = 'the total is scaled to make up for an excuse: eve (17 of 20 becomes 25.5)';
    const isOther = /^feedback\.zip: | no submission for |"-" marks|: (fills in|replaces|has no)/;
    const leaves = 'canvas.csv: leaves marks on the platform that totals.csv does not have:';
    expect(told.filter(line => !isOther.test(line))).to.deep.equal([
      `${leaves} old in total of Zoe`, `canvas.csv: ${excused}`,
      `${leaves} old in lab 5 of Finn; old in lab 5 of Zoe`, `moodle.csv: ${excused}`,
      `moodle-worksheet.csv: ${excused}`,
    ]);
    expect(rows('moodle-worksheet.csv').map(row => Number(row['Grade'])))
      .to.deep.equal([28, 25, 28, 28, 25.5, 11]);
    expect(rows('moodle.csv').map(row => row['Total']))
      .to.deep.equal(['28', '25', '25.5', '11', '28', '28']);
    expect(rows('grades.csv').map(row => [row['student name'], row['total'], row['handed in']]))
      .to.deep.equal([
        ['Ada', '28', 'yes'], ['Ben', '25', 'yes'], ['Eve', '17', 'yes'], ['Finn', '11', 'yes'],
        ['Cleo', '28', 'yes'], ['Dan', '28', 'yes'], ['Zoe', '0', 'nothing'],
      ]);
  });

  it('is told to each student, with what does not count and why', () => {
    const pageOf = (name: string): string =>
      fs.readFileSync(path.join(folder, `feedback/${name}.html`), 'utf8').replace(/\s+/g, ' ');
    expect(pageOf('ben')).to.include('The code can lose data, so this lab earns at most 5 ' +
      'points. The tests alone would give 8.');
    expect(pageOf('eve')).to.include('Excused, and not counted: lab 3.');
    expect(pageOf('finn')).to.include('Refused in lab 5: the archive is damaged.')
      .and.include('Never graded, and not in the total: lab 5.');
    expect(pageOf('zoe')).to.include('Nothing was handed in.');
    for (const file of ['junit.xml', 'junit/eve.xml', 'gradescope/zoe.json', 'report/index.html']) {
      expect(fs.existsSync(path.join(folder, file)), file).to.equal(true);
    }
  });

  it('leaves no report, of whatever format, to a later run that is not asked for it', () => {
    writeReports(standing, {outFolder: folder, makers: [], context: {tell: () => undefined}});
    expect(fs.readdirSync(folder))
      .to.have.members(['.kit-files', 'former', 'journal.jsonl']);
  });
});
