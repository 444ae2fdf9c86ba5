/**
 * The failure of a direct test: this state, this call, what was expected, and what happened.
 *
 * Read next: direct-tests.ts.
 */
import type {CaseStory, Mismatch} from '../guests/direct/case-run';
import type {DirectTest} from '../guests/direct/direct-test';
import {LabFailure} from '../world/lab-failure';
import type {Fact, FailureParts, RuleId} from '../world/lab-failure';
import {counted} from '../world/text-layout';

export const DIRECT_TEST: RuleId = 'direct-test';

/** Longer values would make the first sentence hard to read, so only the facts show them. */
const CLAIM_VALUES_LENGTH_MAX = 80;
/** With this many earlier calls, the facts still fit the shortest form of a failure. */
const EARLIER_CALLS_MAX = 8;

interface FailedCase {
  readonly test: DirectTest;
  readonly source: string;
  readonly story: CaseStory | undefined;
}

export function failureOfMismatch(mismatch: Mismatch, failed: FailedCase): LabFailure {
  const {name, actual, expected} = mismatch;
  const {test: {calls, alsoCalls = [], why}, source, story} = failed;
  const subject = name === 'result' ? 'the result' : name;
  const isShort = actual.length + expected.length <= CLAIM_VALUES_LENGTH_MAX;
  const finding = isShort ? `${actual} — it must be ${expected}` : 'wrong — see the values below';
  return new LabFailure({
    kind: 'contract', rule: DIRECT_TEST, form: calls, isDirect: true,
    claim: `In a test of ${calls.split('.').at(-1)}, ${subject} is ${finding}.`,
    facts: [
      ...storyFacts(story),
      {who: 'Expected', what: `${subject} is ${expected}`},
      {who: 'Got', what: `${subject} is ${actual}`},
    ],
    functions: [calls, ...alsoCalls],
    code: [],
    ...why !== undefined && {why: {source, text: why}},
  });
}

/** The student's code threw, or did not end. The case says more than the box's last input. */
export function failureOfFault(fault: FailureParts, {test, story}: FailedCase): LabFailure {
  // A file that cannot be loaded is no mistake of this test's function.
  if (fault.kind === 'kit' || story === undefined || story.calls.length === 0) {
    return new LabFailure({...fault, facts: storyFacts(story), code: []});
  }
  const functions = [test.calls, ...test.alsoCalls ?? []];
  return new LabFailure({...fault, isDirect: true, facts: storyFacts(story), functions, code: []});
}

function storyFacts(story: CaseStory | undefined): readonly Fact[] {
  const {state = [], calls = []} = story ?? {};
  const facts = state.map((what, position) => ({who: position === 0 ? 'State' : '', what}));
  const earlier = calls.slice(0, -1);
  const shown = earlier.slice(-EARLIER_CALLS_MAX);
  const hiddenCount = earlier.length - shown.length;
  if (hiddenCount > 0) shown.unshift(counted(hiddenCount, 'earlier call'));
  if (shown.length > 0) facts.push({who: 'Before', what: shown.join('; ')});
  if (calls.length > 0) facts.push({who: 'Call', what: calls.at(-1)!});
  return facts;
}
