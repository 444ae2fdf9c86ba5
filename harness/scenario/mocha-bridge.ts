/**
 * Runs a scenario as the body of a mocha test.
 *
 * Promises: the result is left on mocha's test as `flotilla`, where the kit's reporter finds it.
 * Other reporters get an error whose message has the claim and the replay command. Its stack has
 * the whole explanation, the student's lines and the test's line. If the failure compares two
 * values, the error has them as `actual` and `expected`.
 * Read next: runner/mocha/mocha-reporter.ts; runner/mocha/mocha-session.ts.
 */
import type Mocha from 'mocha';
import {InProcessHost} from '../host/in-process-host';
import {parseFrame} from '../host/stack-frames';
import {eventLoop, path, root} from '../host/surroundings';
import type {Comparison} from '../world/lab-failure';
import type {ScenarioDefinition} from './definition';
import type {ScenarioResult} from './outcome';
import {registry} from './registry';
import type {MochaSession, ScenarioLeftOut} from './registry';
import {resultOf} from './results';
import type {ResultOptions} from './results';
import {findSubject} from './subject';
import type {Subject} from './subject';
import {replayCommandFor} from './token';

/** Mocha indents only the first line of an error. */
const INDENT = '     ';
/** A recursion that never ends has thousands of frames. */
const FRAMES_MAX = 8;
/** Beside a diff, mocha prints only the start of a message that matches this, and no stack. */
const LIKE_CHAI = /^([^:]+): expected/;

interface FailureDetails {
  /** These lines replace the message at the top of the stack. */
  readonly explanation?: readonly string[] | undefined;
  readonly frames?: readonly string[];
}

/** A scenario did not pass. */
export class ScenarioFailed extends Error {
  override readonly name = 'ScenarioFailed';
  declare readonly actual?: string;
  declare readonly expected?: string;

  constructor(result: ScenarioResult, {explanation, frames = []}: FailureDetails = {}) {
    const summary = summaryOf(result);
    super(summary.join('\n').replace(LIKE_CHAI, '$1, expected'));
    Object.assign(this, comparedTexts(result));
    const [first, ...rest] = explanation ?? summary;
    this.stack = [
      `${this.name}: ${first}`,
      ...rest.map(line => (INDENT + line).trimEnd()),
      ...frames.map(frame => `    at ${frame}`),
    ].join('\n');
  }
}

function comparedTexts({shown: {failure}}: ScenarioResult): Comparison | undefined {
  const compared = failure?.parts.compared;
  if (compared === undefined) return undefined;
  const {textsForDiff} =
    require('../guests/assertions') as typeof import('../guests/assertions');
  return textsForDiff(compared);
}

function summaryOf({shown: {failure, notWritten}}: ScenarioResult): readonly string[] {
  if (failure !== undefined) {
    const {parts, token, subject, program} = failure;
    if (parts.brokenFile !== undefined) return [parts.claim];
    return [parts.claim, `Replay  ${replayCommandFor(token, subject, program)}`];
  }
  const name = notWritten?.functionName ?? '?';
  return [name === 'describe' ? 'Your tests are not written yet' : `${name}() is not written yet`];
}

/** Mocha's test holds these for the runner and the kit's reporter. */
export interface TestWithResult {
  scenario?: ScenarioDefinition;
  flotilla?: ScenarioResult;
  leftOut?: ScenarioLeftOut;
}

export function runForMocha(definition: ScenarioDefinition): Mocha.AsyncFunc {
  // Only a failure reads this stack, so no source map is loaded before.
  const declaration = new Error();
  return async function run(this: Mocha.Context): Promise<void> {
    // Virtual time has limits of its own, and the watchdog ends what does not end.
    this.timeout(0);
    const test: Mocha.Runnable & TestWithResult = this.runnable();
    const session = registry.mochaSession ?? DEFAULT_SESSION;
    const turn = await takeTurn(definition, test, session);
    if (!('verdict' in turn)) {
      test.leftOut = turn;
      return this.skip();
    }
    test.flotilla = turn;
    if (turn.verdict === 'passed') return;
    const explanation = session.explain?.(turn);
    if (explanation === undefined) throw new ScenarioFailed(turn);
    throw new ScenarioFailed(turn, {
      explanation: explanation.lines,
      frames: [...studentFrames(turn, explanation.subject), ...testFrames(declaration, test.file)],
    });
  };
}

function takeTurn(
  definition: ScenarioDefinition, test: Mocha.Runnable, session: MochaSession,
): Promise<ScenarioResult | ScenarioLeftOut> {
  const isOfKit = test.file?.startsWith(path.join(root, 'tests') + path.sep) === true;
  const isOwn = !isOfKit && definition.courseFile === undefined;
  registry.ownMochaFile = isOwn ? test.file : undefined;
  // Mocha starts a timer even without a time limit, and that would hide a test that is stuck.
  eventLoop.later(() => test.clearTimeout());
  return session.take(definition).finally(() => { registry.ownMochaFile = undefined; });
}

/** A mocha that was started without the kit's settings gets the default subject. */
const DEFAULT_SESSION: MochaSession = {
  async take(definition) {
    const result = await resultOf(definition, defaultOptions());
    await defaultOptions().onResult?.(definition, result);
    return result;
  },
  explain: result => ({lines: summaryOf(result), subject: defaultOptions().subject}),
};

function defaultOptions(): ResultOptions {
  return registry.options ??= {
    subject: findSubject(), host: new InProcessHost({watchdog: eventLoop.startWatchdog?.()}),
  };
}

/** Editors link a frame only if it has a column, and a path that they can find. */
function studentFrames({shown}: ScenarioResult, {name, folder}: Subject): readonly string[] {
  const todo = shown.notWritten;
  const {stack = [], brokenFile} = shown.failure?.parts ?? {};
  let places = stack;
  if (brokenFile?.line !== undefined && stack.length === 0) {
    places = [`${brokenFile.file}:${brokenFile.line}`];
  }
  if (todo?.file != null) places = [`${todo.functionName} (${todo.file}:${todo.line ?? 1})`];
  return places.slice(0, FRAMES_MAX).map(place => {
    const frame = parseFrame(place);
    if (frame?.file.startsWith(`${name}/`) !== true) return place;
    const file = path.join(folder, frame.file.slice(name.length));
    return `${frame.label || '<anonymous>'} (${file}:${frame.line}:1)`;
  });
}

/** Finds the line of the spec file that declared the scenario. */
function testFrames({stack = ''}: Error, file: string | undefined): readonly string[] {
  if (file === undefined) return [];
  const [, position = '1:1'] = /^(\d+:\d+)/.exec(stack.split(`${file}:`)[1] ?? '') ?? [];
  return [`the test (${file}:${position})`];
}
