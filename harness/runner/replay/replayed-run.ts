/**
 * Runs a token or a story again and prints every step, in a terminal or in a browser.
 *
 * Read next: cli/replay.ts; token-run.ts.
 */
import {isPrint} from '../../host/box';
import {scripts} from '../../host/surroundings';
import {withDelaySteps} from '../../feedback/failure/deciding-delay';
import {tidy} from '../../feedback/report/look';
import type {Look} from '../../feedback/report/look';
import type {DrawnRun} from '../../feedback/report/output';
import {output} from '../../feedback/report/output';
import {quoteOwnCode} from '../../feedback/failure/own-code';
import {printLines} from '../../feedback/report/print-lines';
import {renderFailure} from '../../feedback/failure/render-failure';
import {renderTrace} from '../../feedback/failure/trace-columns';
import {scenarioOf, seedOfStory} from '../../scenario/played-story';
import {isRandom} from '../../scenario/definition';
import type {ScenarioDefinition} from '../../scenario/definition';
import {failedToLoad} from '../../scenario/outcome';
import type {Outcome} from '../../scenario/outcome';
import {registry} from '../../scenario/registry';
import {resultOfRun} from '../../scenario/results';
import {runKeepingPrints} from '../../scenario/run';
import type {RunOptions, SeedRun} from '../../scenario/run';
import type {Subject} from '../../scenario/subject';
import {crashedAfterPrints, kitVersion, replaysExactly} from '../../scenario/token';
import type {Token} from '../../scenario/token';
import {passedOverLines} from '../../scenario/stories/passed-over-acts';
import type {AnyAct, Story} from '../../scenario/stories/story';
import {withNeededDelay} from '../experiments/needed-delay';
import {withNeededInputs} from '../experiments/needed-inputs';
import {shrinkFailure} from '../experiments/told-in-short';
import type {StaffRun} from '../experiments/told-in-short';
import {digestOf, writtenDigest} from './subject-digest';
import {isStoryFile, storyIn} from './story-file';
import {tokenIn} from './token-file';
import {scenarioNamed, sparedBy} from './token-run';
import {runUnderWatch} from '../../scenario/watched-test';
import {WrongUse} from '../../system/wrong-use';

export interface ReplayOptions {
  readonly subject?: string;
  readonly program?: string;
  readonly values?: string;
  readonly plain?: boolean;
}

export interface Replay {
  /** The token or file, as it was typed. */
  readonly text: string;
  readonly token: Token;
  readonly story: Story<AnyAct> | undefined;
}

export interface ScenarioReplay extends Replay {
  readonly definition: ScenarioDefinition;
}

interface RunningCode extends Pick<RunOptions, 'subject' | 'host' | 'servedTests'> {
  readonly staff?: StaffRun;
}

export interface RunLook {
  readonly look: Look;
  /** Makes the lines that replace the run's steps. */
  readonly listSteps?: ((outcome: Outcome) => Promise<readonly string[]> | readonly string[]) |
    undefined;
}

/** @throws WrongUse */
export function readReplay(text: string): Replay {
  const story = isStoryFile(text) ? storyIn(text) : undefined;
  const token = story === undefined ? tokenIn(text) : tokenOf(story);
  if (token === undefined) {
    const example = `5-random-five-s7-v${kitVersion()}`;
    throw new WrongUse(`"${text}" is not a replay token; one looks like ${example}`);
  }
  return {text, token, story};
}

/** @throws WrongUse */
export function replayedScenario({token, story}: Replay, subject: Subject): ScenarioDefinition {
  return story === undefined ? scenarioNamed(token, subject) : storyDefinition(story, token.name);
}

export async function printReplay(
  replay: Replay & Partial<ScenarioReplay>, code: RunningCode,
  options: Pick<ReplayOptions, 'plain'> & Pick<RunLook, 'listSteps'>,
): Promise<DrawnRun> {
  const {text, token} = replay;
  const {subject} = code;
  const definition = replay.definition ?? replayedScenario(replay, subject);
  const look = output.look(options);
  print(`Subject: ${subject.program?.command ?? subject.name}`,
    ...newsAbout(token, text, digestOf(subject, token.lab)));
  return runUnderWatch(definition, {subject, runCount: 1},
    () => printRun({...replay, definition}, code, {look, listSteps: options.listSteps}));
}

/** Runs a replay, and prints its steps and how it ended. */
export async function printRun(
  replay: ScenarioReplay, code: RunningCode, {look, listSteps}: RunLook,
): Promise<DrawnRun> {
  const {text, token, story, definition} = replay;
  const {subject, host, servedTests} = code;
  const run = await runKeepingPrints(definition, {
    subject, host, seed: token.seed, wholeTrace: true, ...sparedBy(token, definition),
    ...servedTests && {servedTests},
  });
  const {trace, prints} = run;
  if (failedToLoad(run.outcome)) {
    const result = resultOfRun(definition, run.outcome);
    print('', ...renderFailure(result, {...look, quote: quoteOwnCode(run.outcome, subject)}));
    return {result, trace, token: text};
  }
  const outcome = mayRunAgain(run.outcome)
    ? await withNeededDelay(definition, run.outcome, {subject, host}) : run.outcome;
  const listed = withDelaySteps(trace, outcome.failure);
  // Tests of the student's own tests happen in no world. A direct test's steps are the kit's own.
  const hasSteps = trace.steps.length > 0 && !registry.directFiles.has(definition.body);
  const steps = await listSteps?.(outcome) ?? (hasSteps ? renderTrace(listed, look) : []);
  print('', ...steps.length === 0 ? [] : [steps.join('\n'), '']);
  const shownSteps = listSteps === undefined && hasSteps ? trace.steps : [];
  const shownPrints = shownSteps.filter(step => step.kind === 'effect' && isPrint(step.effect));
  if (prints !== undefined && prints.count > shownPrints.length) {
    const printing = {...resultOfRun(definition, outcome), prints: [prints]};
    print(...printLines([printing], {...look, files: code.staff?.files}), '');
  }
  const passedOver = story === undefined ? [] : passedOverLines(story.acts, trace);
  if (passedOver.length > 0) print(...passedOver.map(line => tidy(line, look)), '');
  if (outcome.verdict === 'passed') {
    print(`${definition.title}: passed, t=${outcome.virtualMs}ms, ${outcome.messages} messages`);
  } else if (outcome.notWritten !== undefined) {
    const name = tidy(outcome.notWritten.functionName, look);
    print(`${definition.title}: ${name}() is not written yet`);
  } else {
    await printFailure(replay, {...run, outcome}, {...code, look});
  }
  return {result: resultOfRun(definition, outcome), trace, token: text};
}

async function printFailure(
  {text, token, story, definition}: ScenarioReplay, {outcome, prints}: SeedRun,
  {subject, host, staff, look}: RunningCode & Pick<RunLook, 'look'>,
): Promise<void> {
  // Prints once moved crashes, so only the old token brings such a failure back.
  const isFormerRun = prints !== undefined && crashedAfterPrints(token);
  const isWholeSeed = story === undefined && token.spared === undefined && !isFormerRun;
  const tested = mayRunAgain(outcome)
    ? await withNeededInputs(definition, outcome, {subject, host}) : outcome;
  const {failure} = tested;
  const shown = failure === undefined || isWholeSeed
    ? tested : {...tested, failure: {...failure, token: text}};
  const quote = quoteOwnCode(shown, subject);
  const command = staff && {replayCommand: staff.commandFor(text)};
  print(...renderFailure(resultOfRun(definition, shown), {...look, quote, ...command}));
  const {seed, off} = token;
  const short = isRandom(definition) && isWholeSeed && mayRunAgain(outcome)
    ? await shrinkFailure(definition, {subject, host, seed, off, look, staff}) : undefined;
  if (short !== undefined) print('', ...short.lines);
}

/** An experiment would stop at every breakpoint again. A direct test has no messages to lose. */
function mayRunAgain({failure}: Outcome): boolean {
  return !scripts.isDebugged() && failure?.parts.isDirect !== true;
}

function print(...lines: readonly string[]): void {
  output.print(lines.map(line => `${line}\n`).join(''));
}

/** @throws WrongUse if it names a scenario that is not there. */
export function storyDefinition(story: Story<AnyAct>, name: string): ScenarioDefinition {
  try {
    return scenarioOf(story, name);
  } catch (error) {
    throw new WrongUse((error as Error).message);
  }
}

/** A story fixes its seed, and is the same in every version. */
function tokenOf(story: Story<AnyAct>): Token {
  return {lab: story.lab, name: 'story', seed: seedOfStory(story), off: [], version: kitVersion()};
}

/** Tells what has changed since the token was printed. */
function newsAbout(token: Token, text: string, digest: string): readonly string[] {
  if (token.version !== kitVersion()) {
    const change = replaysExactly(token)
      ? 'today\'s checks may end the run at another step' : 'the same seed may mean another run';
    return [`The token is from kit ${token.version}, this is kit ${kitVersion()}: ${change}.`];
  }
  const written = writtenDigest(text);
  if (written === undefined) return [];
  if (written === digest) return ['Same code: the same run.'];
  return ['Your code changed since: the same faults, a new run.'];
}
