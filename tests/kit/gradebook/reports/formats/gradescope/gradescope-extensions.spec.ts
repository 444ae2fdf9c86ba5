/** An extension on Gradescope, from its metadata to the score, and on into an export. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {stringify} from 'yaml';
import {setUpOne} from '../../../../../../harness/gradebook/commands/grade/grade-one-setup';
import {submissionsIn} from '../../../../../../harness/grade/intake/class-folder';
import type {Grade} from '../../../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../../../harness/grade/model/policy';
import {whoIsWho} from '../../../../../../harness/gradebook/people/who-is-who';
import {gradeAlone} from '../../../../../../harness/gradebook/points/grade-alone';
import {gradescopeResults}
  from '../../../../../../harness/gradebook/reports/formats/gradescope/results';
import {removeFolder} from '../../../../../../harness/system/remove-folder.js';
import {makeScratchFolder} from '../../../../runner/submission/scratch-folder';
import {foundLab, foundLine} from '../../../grading/made-grades';

/** Dates are days of October. The assignment is due on the 10th, and comes in on the 13th. */
interface Case {
  readonly because: string;
  /** Each member's own due date. */
  readonly own: readonly (number | undefined)[];
  /** The policy's due dates of lab 1, and of lab 2 if that is graded too. */
  readonly due: readonly (number | undefined)[];
  readonly students?: object;
  readonly daysLate: readonly number[];
}

const october = (day: number): string => `2026-10-${String(day).padStart(2, '0')}T23:59:00-07:00`;
const policyExtension = (day: number): object => ({labs: {1: {due: october(day)}}});

const CASES: readonly Case[] = [
  {because: 'the own date is the assignment\'s', own: [10], due: [10], daysLate: [3]},
  {because: 'the extension covers the delay', own: [15], due: [10], daysLate: []},
  {because: 'the extension covers a part', own: [12], due: [10], daysLate: [1]},
  {because: 'the policy has no date', own: [12], due: [undefined], daysLate: [1]},
  {because: 'the policy is stricter than Gradescope', own: [10], due: [8], daysLate: [5]},
  {because: 'an extension beats a stricter policy', own: [13], due: [8], daysLate: []},
  {because: 'the policy is kinder than the extension', own: [11], due: [12], daysLate: [1]},
  {because: 'a section\'s earlier date moves no policy', own: [8], due: [10], daysLate: [3]},
  {because: 'a section\'s date counts without a policy', own: [8], due: [undefined], daysLate: [5]},
  {because: 'a partner has an extension', own: [10, 15], due: [10], daysLate: []},
  {because: 'a partner has the usual date', own: [8, undefined], due: [undefined], daysLate: [3]},
  {because: 'an earlier lab moves only as far', own: [13], due: [3, 10], daysLate: [7]},
  {
    because: 'the policy grants more', own: [11], due: [10], daysLate: [1],
    students: {'user0@uni.example': policyExtension(12)},
  },
  {
    because: 'the policy grants less', own: [12], due: [10], daysLate: [1],
    students: {'user0@uni.example': policyExtension(11)},
  },
  {
    because: 'the policy extends a partner', own: [10, 10], due: [10], daysLate: [1],
    students: {'user1@uni.example': policyExtension(12)},
  },
];

describe('a student\'s own date on Gradescope', () => {
  let folder = '';
  beforeEach(() => {
    folder = makeScratchFolder('flotilla-extensions-');
    fs.mkdirSync(path.join(folder, 'submission_71'));
  });
  afterEach(() => removeFolder(folder));

  function save(name: string, value: object): string {
    fs.writeFileSync(path.join(folder, name), JSON.stringify(value));
    return path.join(folder, name);
  }

  function gradeOne(
    {own, due, students = {}}: Omit<Case, 'because' | 'daysLate'>, lateDueDate?: string,
  ): {readonly grade: Grade; readonly notes: readonly string[]} {
    const users = own.map((day, index) => ({
      id: 700 + index, email: `user${index}@uni.example`,
      assignment: day === undefined ? null : {due_date: october(day), late_due_date: lateDueDate},
    }));
    const labs = due.map((day, index) =>
      [index + 1, day === undefined ? {} : {due: october(day)}] as const);
    const setup = setUpOne(path.join(folder, 'submission_71'), {
      format: 'gradescope', out: 'unused.json', lab: labs.map(([lab]) => String(lab)),
      policy: save('policy.json',
        {labs: Object.fromEntries(labs), late: {penaltyPerDay: 0.1}, students}),
      metadata: save('metadata.json', {
        id: 71, created_at: '2026-10-13T10:00:00-07:00', assignment: {due_date: october(10)}, users,
      }),
    });
    const {found} = foundLine('', labs.map(([lab]) => foundLab(lab, 10)));
    return {grade: gradeAlone(found, setup.submission, setup), notes: setup.notes};
  }

  for (const {because, daysLate, ...dates} of CASES) {
    it(`leaves ${daysLate[0] ?? 'no'} late days if ${because}`, () => {
      expect(gradeOne(dates).grade.late.map(late => late.daysLate)).to.deep.equal(daysLate);
    });
  }

  it('is no extension if only the late due date has moved, and the log says so', () => {
    const {grade, notes} = gradeOne({own: [10], due: [10]}, october(20));
    expect(grade.late).to.have.length(1);
    expect(notes.join('\n')).to.include('moves only the late due date');
  });

  it('is named when the export is graded, which has no due dates', () => {
    const results = gradescopeResults(gradeOne({own: [15], due: [10]}).grade);
    expect(results.output).to.include('an extension');
    fs.writeFileSync(path.join(folder, 'submission_metadata.yml'), stringify({
      submission_71: {':submitters': [{':email': 'user0@uni.example'}], ':results': results},
    }));
    const notesWith = (penaltyPerDay: number): string => {
      const policy = {...DEFAULT_POLICY, late: {...DEFAULT_POLICY.late, penaltyPerDay}};
      return whoIsWho(submissionsIn(folder), {folder, roster: undefined, policy}).notes.join('\n');
    };
    expect(notesWith(0.1))
      .to.match(/course extend.*\n {2}user0@uni\.example: lab 1 until 2026-10-15T23:59:00-07:00/);
    expect(notesWith(0)).to.not.include('extension');
  });
});
