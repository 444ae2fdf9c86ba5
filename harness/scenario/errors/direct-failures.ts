/**
 * The failure of a direct test: this state, this call, what was expected, and what happened.
 *
 * Read next: direct-tests.ts.
 */
import {findReason} from '../../guests/direct/case-story';
import type {CaseStep, CaseStory, Mismatch} from '../../guests/direct/case-story';
import type {DirectAnswer, ListedTest} from '../../guests/direct/direct-types';
import {parseFrame} from '../../host/stack-frames';
import {LabFailure} from '../../world/lab-failure';
import type {Fact, FailureParts, RuleId} from '../../world/lab-failure';
import {counted} from '../../world/text-layout';
import {ENDLESS, THROWN} from './fault-watch';

export const DIRECT_TEST: RuleId = 'direct-test';

/** Longer values would make the first sentence hard to read, so only the facts show them. */
const CLAIM_VALUES_LENGTH_MAX = 80;
/** The first sentence leaves out the arguments of a longer call. */
const CLAIM_CALL_LENGTH_MAX = 40;
export const EARLIER_CALLS_MAX = 8;
const UNLOADED_HELPER = /cannot load tests\/\S+/;
const NO_STORY: CaseStory = {state: [], steps: []};

interface FailedCase {
  readonly test: ListedTest;
  readonly source: string;
  /** The path within tests/, without '.ts'. */
  readonly file: string;
  readonly story: CaseStory | undefined;
}

export function failureOfMismatch(mismatch: Mismatch, failed: FailedCase): LabFailure {
  const {name, actual, expected} = mismatch;
  const {test, story = NO_STORY} = failed;
  const subject = name === 'result' ? 'the result' : name;
  return failureOfCase(failed, mismatch.why ?? reasonOfTest(test, name, story), {
    claim: describeFinding({...mismatch, name: subject}),
    // Two long arrays are cut short, and may then read the same.
    compared: actual === expected ? mismatch.detail : {actual, expected},
    facts: [
      {who: 'Expected', what: `${subject} is ${expected}`},
      {who: 'Got', what: `${subject} is ${actual}`},
    ],
  });
}

/** An assertion of chai or sinon has failed in the case. */
export function failureOfAssertion(
  {message, compared, facts, place, why}: NonNullable<DirectAnswer['assertion']>,
  failed: FailedCase,
): LabFailure {
  const claim = `an assertion failed — ${message}`;
  return failureOfCase(failed, why, {claim, compared, facts, testPlace: place});
}

function failureOfCase(
  {test, source, story = NO_STORY}: FailedCase, why: string | undefined,
  {claim, facts = [], ...found}: Pick<FailureParts, 'claim' | 'compared' | 'facts' | 'testPlace'>,
): LabFailure {
  const call = story.steps.at(-1)?.name;
  return new LabFailure({
    kind: 'contract', rule: DIRECT_TEST, form: test.calls, isDirect: true,
    ...story.situation !== undefined && {isInSetUp: true},
    claim: describeOutcome(claim, story),
    ...found,
    facts: [
      ...storyFacts(story),
      ...facts,
      ...setUpFacts(story),
      ...why === undefined ? purposeFacts(test, story) : [],
    ],
    functions: [test.calls, ...test.alsoCalls ?? []],
    code: [],
    ...why !== undefined && {why: {source, text: why}},
    ...call !== undefined && {call},
  });
}

/** The student's code threw, or did not end. The case says more than the box's last input. */
export function failureOfFault(reported: FailureParts, failed: FailedCase): LabFailure {
  const fault = withDoubtAboutTest(reported, `tests/${failed.file}.ts`);
  const {test, story: told = NO_STORY} = failed;
  const noted = told.reading === undefined ? told : withOpenCall(told, told.reading);
  const story = fault.rule === ENDLESS ? withHangingCall(noted, fault.stack ?? []) : noted;
  const last = story.steps.at(-1);
  // A file that cannot be loaded is no mistake of this test's function.
  if (fault.kind === 'kit' || last === undefined) {
    return new LabFailure({...fault, facts: storyFacts(story), code: []});
  }
  const {why, ...parts} = fault;
  // The reasons for these rules speak of servers in a cluster, and not of this case.
  const isAboutCluster = fault.rule === THROWN || fault.kind === 'cost';
  return new LabFailure({
    ...parts, isDirect: true, facts: [...storyFacts(story), ...setUpFacts(story)],
    functions: [test.calls, ...test.alsoCalls ?? []], code: [],
    ...fault.namesItsMistake !== true && {claim: describeFault(fault, story)},
    ...why !== undefined && (!isAboutCluster || fault.namesItsMistake === true) && {why},
    ...last.name !== undefined && {call: last.name},
  });
}

function withOpenCall(story: CaseStory, call: CaseStep): CaseStory {
  return {...story, steps: [...story.steps, call], isInStep: true};
}

/** Tests and timers make calls that are no steps. The stack shows which call has not returned. */
function withHangingCall(story: CaseStory, stack: readonly string[]): CaseStory {
  const running = stack.flatMap(frame => parseFrame(frame)?.functionName ?? []);
  const [name] = running;
  const last = story.steps.at(-1);
  if (name === undefined || last === undefined) return story;
  if (story.isInStep !== true) return withOpenCall(story, {text: `${name}(…)`, name, after: []});
  if (running.includes(last.name ?? '')) return story;
  return {...story, steps: story.steps.with(-1, {...last, name})};
}

/** A box takes a test's helper for a file of the kit. test-control.ts settles the doubt. */
function withDoubtAboutTest(fault: FailureParts, file: string): FailureParts {
  const unloaded = fault.kind === 'kit' ? UNLOADED_HELPER.exec(fault.claim)?.[0] : undefined;
  return unloaded === undefined ? fault : {...fault, testError: {file, problem: `It ${unloaded}`}};
}

/** The test's reasons are about its rule, which a failed set-up has not reached. */
function reasonOfTest({why}: ListedTest, name: string, story: CaseStory): string | undefined {
  if (typeof why !== 'object' || story.situation !== undefined) return undefined;
  return findReason(why, name);
}

/** A small screen shows no state, so the claim itself says where its numbers come from. */
function describeOutcome(finding: string, story: CaseStory): string {
  const claim = makeClaim(`${describeLastMoment(story)}, ${finding}.`, story);
  const values = Object.entries(story.settings ?? {}).map(([name, value]) => `${name} is ${value}`);
  if (values.length === 0) return claim;
  return `${claim} In this test, ${values.join(' and ')}.`;
}

function describeLastMoment({steps}: CaseStory): string {
  const last = steps.at(-1);
  return last === undefined ? 'in this test' : `after ${describeMoment(last)}`;
}

function describeFinding({name, actual, expected, detail}: Mismatch): string {
  if (actual.length + expected.length <= CLAIM_VALUES_LENGTH_MAX) {
    return `${name} is ${actual} — it must be ${expected}`;
  }
  if (detail !== undefined) return describeFinding(detail);
  if (expected.length <= CLAIM_VALUES_LENGTH_MAX) {
    return `${name} is wrong — it must be ${expected}`;
  }
  const found = actual.length <= CLAIM_VALUES_LENGTH_MAX ? actual : 'wrong';
  return `${name} is ${found} — the test expects another value`;
}

function describeFault({claim, rule}: FailureParts, story: CaseStory): string {
  if (!claim.startsWith('Your code ')) return claim;
  const last = story.steps.at(-1)!;
  const moment = `${story.isInStep === true ? 'during' : 'after'} ${nameStep(last)}`;
  const finding = rule !== THROWN ? claim : claim.replace(/ — [^—]*$/, ' — it must not throw.');
  return makeClaim(`${moment}, y${finding.slice(1)}`, story);
}

function makeClaim(sentence: string, {situation}: CaseStory): string {
  if (situation !== undefined) return `The test stopped in its set-up: ${sentence}`;
  return `${sentence[0]!.toUpperCase()}${sentence.slice(1)}`;
}

function describeMoment(step: CaseStep): string {
  const call = nameStep(step);
  if (step.after.length === 0) return call;
  const waits = step.after.filter(event => typeof event === 'number');
  if (waits.length < step.after.length) return `${call} and the events that followed`;
  return `${call} and a wait of ${waits.reduce((sum, ms) => sum + ms)} ms`;
}

function nameStep({text, name}: CaseStep): string {
  const isCode = /^(new )?[\w.]+(\(.*\))?$/.test(text);
  if (isCode && text.length <= CLAIM_CALL_LENGTH_MAX) return text;
  if (isCode) return `${text.split('(')[0]}(…)`;
  if (name === undefined) return `the step "${text}"`;
  return text.includes(`${name}()`) ? `${name}()` : `${name}(…)`;
}

export function describeStep({text, after}: CaseStep): string {
  const events = after.map(event => (typeof event === 'number' ? `${event} ms pass` : event));
  return [text, ...events].join(', then ');
}

function storyFacts({state, steps}: CaseStory): readonly Fact[] {
  const facts = state.map((what, position) => ({who: position === 0 ? 'State' : '', what}));
  const calls = steps.map(describeStep);
  const earlier = calls.slice(0, -1);
  const shown = earlier.slice(-EARLIER_CALLS_MAX);
  const hiddenCount = earlier.length - shown.length;
  if (hiddenCount > 0) shown.unshift(counted(hiddenCount, 'earlier call'));
  if (shown.length > 0) facts.push({who: 'Before', what: shown.join('; ')});
  if (calls.length > 0) facts.push({who: 'Call', what: calls.at(-1)!});
  return facts;
}

/** A plain reason is about the whole test, so it is not given as that of the expectation. */
function purposeFacts({why}: ListedTest, {situation}: CaseStory): readonly Fact[] {
  if (typeof why !== 'string' || situation !== undefined) return [];
  return [{who: 'Purpose', what: why}];
}

function setUpFacts({situation}: CaseStory): readonly Fact[] {
  if (situation === undefined) return [];
  const what = `The test needs ${situation}. It did not get that far, so it has not yet tried ` +
    'the rule in its title.';
  return [{who: 'Set-up', what}];
}
