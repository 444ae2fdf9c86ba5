/**
 * Gives a code to each error of the grader that reports treat in a special way.
 *
 * A journal stores the code beside the sentence. Reading it words the error anew, so reports only
 * meet today's sentences, and those may be reworded.
 * Promises: an error that a kit before 0.9.0 stored without a code is recognized by its text.
 * Read next: gradebook/journal/hand-ins.ts, which reads the codes.
 */
import {describeOtherNode} from './other-node';
import type {OtherNodeCode} from './other-node';
import {NEEDS_BETTER_SANDBOX} from './sandbox-identity';

/** Journals store this, so its names must stay. */
export type SlipCode = {readonly kind: 'needs better sandbox'} | OtherNodeCode;

interface StoredSlips {
  readonly slips: readonly string[];
  readonly slipCode?: SlipCode;
}

// Old journals have these two texts. They must stay as they are when a sentence is reworded.
const FORMER_SANDBOX_TEXT = 'lab 12 is not in TypeScript, so it needs sandbox tier 1 or 2';
const FORMER_NODE_TEXT =
  /the submission uses (.+), which (.+) lacks\. Grade it with the newest Node\.js (\d+)/;

function describeSlipCode(code: SlipCode): string {
  if (code.kind === 'needs better sandbox') return NEEDS_BETTER_SANDBOX;
  return describeOtherNode(code);
}

/** Returns what a journal stores about a submission that was not graded. */
export function slipsOfFailure(
  {why, code}: {readonly why: string; readonly code?: SlipCode},
): StoredSlips {
  return {slips: [`not graded: ${why}`], ...code === undefined ? {} : {slipCode: code}};
}

export function slipsInTodaysWords({slips, slipCode}: StoredSlips): readonly string[] {
  return slips.flatMap(slip => {
    const code = slipCode ?? findCodeByFormerText(slip);
    return code === undefined ? slip : slipsOfFailure({why: describeSlipCode(code)}).slips;
  });
}

function findCodeByFormerText(slip: string): SlipCode | undefined {
  if (slip.endsWith(FORMER_SANDBOX_TEXT)) return {kind: 'needs better sandbox'};
  const [, feature, runtime, version] = FORMER_NODE_TEXT.exec(slip) ?? [];
  if (feature === undefined || runtime === undefined) return undefined;
  return {kind: 'needs other node', feature, runtime, nodeVersion: Number(version)};
}
