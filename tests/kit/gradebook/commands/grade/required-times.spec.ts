/** Without `--file-times`, `grade-one` stops only if the dates of files could cost points. */
import {expect} from 'chai';
import {refuseFileTimes} from '../../../../../harness/gradebook/commands/grade/required-times';
import type {Submission} from '../../../../../harness/grade/intake/submission';
import {DEFAULT_POLICY} from '../../../../../harness/grade/model/policy';
import type {Policy} from '../../../../../harness/grade/model/policy';
import {findLab} from '../../../../../harness/scenario/labs';
import {listKitFiles, readKitFile} from '../../../../../harness/parts/kit-files';

const DUE = '2026-10-16T23:59:00Z';
const POLICY: Policy = {
  ...DEFAULT_POLICY, labs: {1: {due: DUE}}, late: {...DEFAULT_POLICY.late, penaltyPerDay: 0.1},
};

interface Case {
  readonly because: string;
  readonly stops: boolean;
  readonly facts?: Partial<Submission>;
  readonly policy?: Partial<Policy>;
}

const CASES: readonly Case[] = [
  {stops: true, because: 'only the files have a date'},
  {stops: true, facts: {submittedAtByLab: {2: DUE}}, because: 'only another lab has a time'},
  {stops: false, facts: {submittedAtByLab: {1: DUE}}, because: 'the lab has a time'},
  {stops: false, facts: {submittedAt: DUE}, because: 'the hand-in has a time'},
  {stops: false, facts: {isMarkedLate: false}, because: 'Canvas says who is late'},
  {stops: false, facts: {excused: [1]}, because: 'the student is excused'},
  {stops: false, policy: {late: DEFAULT_POLICY.late}, because: 'lateness costs nothing'},
  {stops: false, policy: {labs: {}}, because: 'the lab is never due'},
  {stops: false, policy: {labs: {1: {due: DUE, points: 0}}}, because: 'the lab has no points'},
];

describe('the check of hand-in times', () => {
  for (const {because, stops, facts, policy} of CASES) {
    it(`${stops ? 'stops a run' : 'lets a run go on'} if ${because}`, () => {
      const ada = {name: 'ada', path: 'ada', ...facts};
      const check = (): void => refuseFileTimes(ada, [findLab('1')], {...POLICY, ...policy});
      if (stops) expect(check).to.throw(/: ada\. Give the times .* add --file-times$/);
      else expect(check).to.not.throw();
    });
  }

  it('is turned off in no example that grades a class', () => {
    const codeIn = (file: string): string => readKitFile(file).replace(/^ *#.*/gm, '');
    const grading = listKitFiles('docs/examples')
      .filter(file => /flotilla\.js\W+(course\W+)?grade[ ,]+(?!merge)/.test(codeIn(file)));
    expect(grading).to.have.lengthOf(5);
    for (const file of grading) expect(codeIn(file), file).to.not.include('--file-times');
  });
});
