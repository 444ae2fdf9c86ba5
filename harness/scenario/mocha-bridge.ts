/**
 * Runs a scenario as the body of a mocha test.
 *
 * Promises: the result is left on mocha's test as `flotilla`, where the kit's reporter finds it.
 * Other reporters get an error whose message has the claim and the replay command. Its stack has
 * the whole explanation, the student's lines and the test's line.
 * Read next: report/mocha-reporter.ts; runner/mocha-session.ts.
 */
import type Mocha from 'mocha';
import {InProcessHost} from '../host/in-process-host';
import {eventLoop, path, root} from '../host/surroundings';
import type {ScenarioDefinition} from './definition';
import type {ScenarioResult} from './outcome';
import {registry} from './registry';
import {RepeatedLoop} from './repeated-loop';
import {describeScenario, resultOf} from './results';
import type {ResultOptions} from './results';
import {findSubject} from './subject';
import type {Subject} from './subject';
import {replayCommandFor} from './token';

/** Mocha indents only the first line of an error. */
const INDENT = '     ';
/** A recursion that never ends has thousands of frames. */
const FRAMES_MAX = 8;
/** It matches 'advanceCommitIndex (skeleton/commit.ts:61)' and 'skeleton/commit.ts:61'. */
const PLACE = /^(?:(.*?) \()?(.+):(\d+)\)?$/;

interface FailureDetails {
  /** These lines replace the message at the top of the stack. */
  readonly explanation?: readonly string[] | undefined;
  readonly frames?: readonly string[];
}

/** A scenario did not pass; its result says why. */
export class ScenarioFailed extends Error {
  override readonly name = 'ScenarioFailed';
  /** It is private, because mocha's JSON would include the whole trace. */
  readonly #result: ScenarioResult;

  constructor(result: ScenarioResult, {explanation, frames = []}: FailureDetails = {}) {
    const summary = summaryOf(result);
    super(summary.join('\n'));
    this.#result = result;
    const [first, ...rest] = explanation ?? summary;
    this.stack = [
      `${this.name}: ${first}`,
      ...rest.map(line => (INDENT + line).trimEnd()),
      ...frames.map(frame => `    at ${frame}`),
    ].join('\n');
  }

  get result(): ScenarioResult {
    return this.#result;
  }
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

/** Where a scenario's result is kept for the reporter. */
export interface TestWithResult {
  flotilla?: ScenarioResult;
  /** The loop for which a scenario was left out. */
  leftOut?: ScenarioLeftOut;
}

export interface ScenarioLeftOut extends ReturnType<typeof describeScenario> {
  readonly loop: string;
}

/** Each run has options of its own. */
const loopsByRun = new WeakMap<ResultOptions, RepeatedLoop>();

export function runForMocha(definition: ScenarioDefinition): Mocha.AsyncFunc {
  // Only a failure reads this stack, so no source map is loaded before.
  const declaration = new Error();
  return async function run(this: Mocha.Context): Promise<void> {
    // Virtual time has limits of its own, and the watchdog ends what does not end.
    this.timeout(0);
    const options = await optionsForMocha();
    const loops = loopsByRun.get(options) ?? new RepeatedLoop();
    loopsByRun.set(options, loops);
    const loop = loops.placeIn(definition.lab);
    if (loop !== undefined) {
      if (this.test !== undefined) {
        (this.test as TestWithResult).leftOut = {...describeScenario(definition), loop};
      }
      this.skip();
    }
    const test = this.runnable();
    const {file} = test;
    const isOfKit = file?.startsWith(path.join(root, 'tests') + path.sep);
    registry.ownMochaFile = isOfKit ? undefined : file;
    // Mocha starts a timer even without a time limit, and that would hide a test that is stuck.
    if (!isOfKit) eventLoop.later(() => test.clearTimeout());
    const result = await resultOf(definition, options)
      .finally(() => { registry.ownMochaFile = undefined; });
    await options.onResult?.(definition, result);
    loops.note(result);
    if (this.test !== undefined) (this.test as TestWithResult).flotilla = result;
    if (result.verdict === 'passed') return;
    throw new ScenarioFailed(result, {
      explanation: registry.mochaSession?.explain(result),
      frames: [...studentFrames(result, options.subject), ...testFrames(declaration, file)],
    });
  };
}

/** A mocha that was started without the kit's settings gets the default subject. */
async function optionsForMocha(): Promise<ResultOptions> {
  if (registry.options === undefined && registry.mochaSession !== undefined) {
    return registry.mochaSession.start();
  }
  registry.options ??= {
    subject: findSubject(), host: new InProcessHost({watchdog: eventLoop.startWatchdog?.()}),
  };
  return registry.options;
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
    const [, caller = '<anonymous>', shownAs, line] = PLACE.exec(place) ?? [];
    if (shownAs?.startsWith(`${name}/`) !== true) return place;
    return `${caller} (${path.join(folder, shownAs.slice(name.length))}:${line}:1)`;
  });
}

/** Finds the line of the spec file that declared the scenario. */
function testFrames({stack = ''}: Error, file: string | undefined): readonly string[] {
  if (file === undefined) return [];
  const [, position = '1:1'] = /^(\d+:\d+)/.exec(stack.split(`${file}:`)[1] ?? '') ?? [];
  return [`the test (${file}:${position})`];
}
