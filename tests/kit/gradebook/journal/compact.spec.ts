/** A journal without what is outdated comes to the same, by any policy. */
import {expect} from 'chai';
import fs from 'node:fs';
import {compactJournal} from '../../../../harness/gradebook/commands/compact-journal';
import {classGradesIn} from '../../../../harness/gradebook/points/class-grades';
import type {ClassGrades} from '../../../../harness/gradebook/points/class-grades';
import type {JournalLine} from '../../../../harness/gradebook/journal/journal';
import type {GradeLine} from '../../../../harness/gradebook/journal/schema-1';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {
  FORMER, foundLab, foundLine, foundScenario, madeGrade, madeLab, madeRun, runBy, seenLine,
  writtenJournal,
} from '../grading/made-grades';

const IN_TIME = {stated: {submittedAt: '2026-10-09T20:00:00+02:00'}};
const LATER = {stated: {submittedAt: '2026-10-12T20:00:00+02:00'}, files: {1: 'mended'}};
const LONG = foundLab(5, 0, {
  scenarios: [foundScenario({verdict: 'failed', text: 'long '.repeat(1_000), picture: '<svg/>'})],
});

const LINES: readonly (JournalLine | GradeLine)[] = [
  FORMER.run(['max'], {members: [{name: 'max', submittedAt: '2026-10-11T00:00:00Z'}]}),
  FORMER.line(madeGrade('max', {labs: [madeLab(1, 7)]})),
  madeRun(['kim', 'lee', 'max'], {labs: [1, 5]}),
  ...Array.from({length: 5}, () => foundLine('kim', [foundLab(1, 3), LONG], IN_TIME)),
  foundLine('kim', [foundLab(1, 9)], LATER),
  foundLine('lee', [foundLab(1, 4)], {found: {slips: []}}),
  foundLine('lee', [], {found: {digest: '', refused: 'it is empty'}}),
  seenLine('kim', [1], IN_TIME),
];

const POLICIES: readonly Policy[] = [
  DEFAULT_POLICY, {...DEFAULT_POLICY, labs: {1: {points: 20}}},
  {
    ...DEFAULT_POLICY, labs: {1: {due: '2026-10-10T23:59:00+02:00'}},
    late: {...DEFAULT_POLICY.late, penaltyPerDay: 0.1},
  },
];

describe('a journal that is compacted', () => {
  const wholeOf = ({grades, whole}: ClassGrades): unknown => grades.map(whole);

  for (const [n, policy] of POLICIES.entries()) {
    it(`comes to the same, by policy ${n + 1}`, () => {
      const run = {...runBy(policy, ['kim', 'lee', 'max']), labs: [1, 5]};
      const file = writtenJournal([...LINES, run]);
      const before = wholeOf(classGradesIn(file));
      const {bytesBefore, bytesAfter} = compactJournal(file);
      expect(wholeOf(classGradesIn(file))).to.deep.equal(before);
      expect(bytesAfter).to.be.below(bytesBefore / 2).and.to.equal(fs.statSync(file).size);
      expect(compactJournal(file).bytesAfter).to.equal(bytesAfter);
    });
  }

  it('may be settled by another policy afterwards', () => {
    const [plain, , dated] = POLICIES.map(policy => ({...runBy(policy, ['kim']), labs: [1]}));
    const [file, untouched] = [1, 2].map(() => writtenJournal([...LINES, plain!]));
    compactJournal(file!);
    for (const each of [file!, untouched!]) {
      fs.appendFileSync(each, `${JSON.stringify(dated)}\n`);
    }
    expect(wholeOf(classGradesIn(file!))).to.deep.equal(wholeOf(classGradesIn(untouched!)));
    expect(classGradesIn(file!).grades[0]?.labs[0]?.handIns).to.have.length(2);
  });

  it('leaves only its failures beside it, and no lock', () => {
    const file = writtenJournal(LINES);
    compactJournal(file);
    expect(fs.readdirSync(file.replace(/[^/\\]+$/, '')))
      .to.deep.equal(['failures', 'journal.jsonl']);
  });
});
