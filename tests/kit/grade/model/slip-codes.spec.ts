/** A stored error of the grader is recognized by its code, and in old journals by its text. */
import {expect} from 'chai';
import {answerForProgram} from '../../../../harness/gradebook/grading/sandbox-plan';
import type {SubmissionFound} from '../../../../harness/grade/model/found';
import {waitsForSandbox} from '../../../../harness/grade/model/sandbox-identity';
import {foundLine, madeRun, standingFrom} from '../../gradebook/grading/made-grades';

const OTHER_WORDS = ['not graded: a sentence of another version'];

/** Kits before 0.9.0 stored these texts, so do not reword them. */
const FORMER_SANDBOX_TEXT =
  'not graded: lab 12 is not in TypeScript, so it needs sandbox tier 1 or 2';
const FORMER_NODE_TEXTS = [
  'not graded: the submission uses `util.isArray`, which Node.js 24.1.0 lacks. ' +
    'Grade it with the newest Node.js 22',
  'not graded: the submission uses `util.isArray`, which Deno lacks. ' +
    'Grade it with the newest Node.js 22, in a sandbox of tier 1 or 2',
];

function readSlip(found: Partial<SubmissionFound>): string {
  const [grade] = standingFrom(madeRun(['kim']), foundLine('kim', [], {found})).grades;
  expect(grade).to.not.have.property('slipCode');
  expect(grade!.slips).to.have.length(1);
  return grade!.slips[0]!;
}

describe('a stored error of the grader', () => {
  it('waits for a sandbox by its code, whatever its sentence', () => {
    const slip = readSlip({slips: OTHER_WORDS, slipCode: {kind: 'needs better sandbox'}});
    expect(slip).to.satisfy(waitsForSandbox);
  });

  it('names a feature that was lacking by its code, and asks for no other Node.js', () => {
    const slip = readSlip({
      slips: OTHER_WORDS,
      slipCode: {kind: 'needs other node', feature: 'a modifier', runtime: 'Deno', nodeVersion: 24},
    });
    expect(slip).to.not.satisfy(waitsForSandbox);
    expect(slip).to.equal(
      'not graded: the submission uses a modifier, which Deno lacked. Grade it again');
  });

  it('is recognized by its text in an old journal', () => {
    expect(readSlip({slips: [FORMER_SANDBOX_TEXT]})).to.satisfy(waitsForSandbox);
    for (const text of FORMER_NODE_TEXTS) {
      expect(readSlip({slips: [text]})).to.match(/`util.isArray`, .* lacked\. Grade it again$/);
    }
  });

  it('keeps its text if it has no code', () => {
    expect(readSlip({slips: OTHER_WORDS})).to.equal(OTHER_WORDS[0]);
  });

  it('gets a code if a program has to wait', async () => {
    const submission = {name: 'kim', path: 'no-such-folder'};
    const answer = await answerForProgram(
      {kind: 'grade', submission, keysDone: [], tier: 3}, {kitDigest: '', runDigest: ''});
    expect(answer).to.deep.include({kind: 'failed', code: {kind: 'needs better sandbox'}});
  });
});
