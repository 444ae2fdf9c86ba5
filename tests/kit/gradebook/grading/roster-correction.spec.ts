/** Rosters over a term: a correction needs no new run, and a run needs no roster. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {linesOfRoster} from '../../../../harness/gradebook/grading/roster-correction';
import {runLineOf} from '../../../../harness/gradebook/grading/run-line';
import {classGradesIn} from '../../../../harness/gradebook/points/class-grades';
import type {JournalLine, RunLine} from '../../../../harness/gradebook/journal/journal';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {compare} from '../../../../harness/gradebook/reports/compare';
import {merge} from '../../../../harness/gradebook/upkeep/merge';
import {gatherInto} from '../../../../harness/gradebook/upkeep/one-journal';
import {foundLab, foundLine, madeRun, runBy, standingFrom, writtenJournal} from './made-grades';

const POLICY: Policy = {
  ...DEFAULT_POLICY, labs: {1: {due: '2026-11-03T12:00:00+01:00'}}, timeZone: 'Europe/Berlin',
  late: {...DEFAULT_POLICY.late, penaltyPerDay: 0.1},
};

describe('a corrected roster', () => {
  it('changes late days without a new run, with dates as people write them', () => {
    const file = writtenJournal([
      {...runBy(POLICY, ['kim', 'lee']), at: '2026-11-06T08:00:00Z'},
      ...['kim', 'lee'].map(name => foundLine(name, [foundLab(1)], {
        at: '2026-11-06T09:00:00Z', stated: {submittedAt: '2026-11-05T11:00:00+01:00'},
      })),
    ]);
    const lateDays = (): object => Object.fromEntries(classGradesIn(file).grades
      .map(({submission, late}) => [submission, late.map(({daysLate}) => daysLate)]));
    expect(lateDays()).to.deep.equal({kim: [2], lee: [2]});
    const roster = path.join(path.dirname(file), 'roster.csv');
    fs.writeFileSync(roster, 'file,submitted_at\nkim,2.11.2026 11:00\nlee,\n');
    gatherInto(file, [], linesOfRoster(roster, merge([file])));
    expect(lateDays()).to.deep.equal({kim: [], lee: [2]});
  });
});

describe('a later run', () => {
  const max = {name: 'Max M', student: {name: 'Max M'}, handedInNothing: true};
  const former: RunLine = {...madeRun(['kim']), schema: 4, members: [{name: 'kim'}, max]};

  for (const [which, roster] of [['without', {}], ['with', {missing: []}]] as const) {
    it(`${which} a roster keeps the students who had handed in nothing`, () => {
      const run = runLineOf([{name: 'kim', path: 'kim'}],
        {labs: [], outFolder: '', jobs: 1, policy: DEFAULT_POLICY, ...roster});
      const {grades} = standingFrom(former, foundLine('kim', [foundLab(1)]), run);
      expect(grades.map(({submission}) => submission)).to.deep.equal(['Max M', 'kim']);
    });
  }
});

describe('two gradings of a class', () => {
  it('are compared by student, whatever Moodle calls their downloads', () => {
    const lab = (number: number, participant: number): readonly JournalLine[] => {
      const name = `Ada Lovelace_${participant}_assignsubmission_file`;
      const at = `2026-10-1${number}T08:00:00Z`;
      return [{...madeRun([name], {labs: [number]}), at},
        foundLine(name, [foundLab(number, 7)], {at, files: {[number]: 'written'}})];
    };
    const lines = compare(standingFrom(...lab(1, 503)),
      standingFrom(...lab(1, 503), ...lab(3, 933)));
    expect(lines.join('\n')).to.include('_933_assignsubmission_file  7 -> 14  (+7)')
      .and.match(/\n1 won points$/);
  });
});
