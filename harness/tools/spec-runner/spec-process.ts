/**
 * A process beside `npm test`: runs the spec files it is sent, one after the other, and sends each
 * test's result to the one that prints them.
 *
 * Read next: spec-processes.ts, the other side.
 */
import {reporters as Reporters} from 'mocha';
import {executionAsyncId} from 'node:async_hooks';
import {inspect} from 'node:util';
import {INLINE_LITTLE, ifV8IsKnown, setV8Flags} from '../../host/inline-little';
import {toKitPath} from '../../parts/kit-files';
import type {PlainTest} from '../../feedback/report/plain-test';
import {loadedMocha} from '../../runner/mocha/mocha-run';

/** A larger process takes no further file, because it is slow to start other programs. */
const MEMORY_BYTES_MAX = 700 * 2 ** 20;

/** Most code of a spec file runs only a few thousand times. */
const OPTIMIZE_LATE =
  ifV8IsKnown(['--invocation-count-for-maglev=2000', '--invocation-count-for-turbofan=30000']);

/** What crosses: an error is not plain data. */
export interface SentTest extends Omit<PlainTest, 'error'> {
  readonly error?: {
    readonly name: string; readonly message: string; readonly stack?: string;
    /** The two texts of a failed comparison. */
    readonly actual?: string; readonly expected?: string;
  };
}

async function run(file: string): Promise<void> {
  const variables = {...process.env};
  const mocha = await loadedMocha([file], {reporter: Silent});
  await new Promise<void>(resolve => {
    const runner = mocha.run(() => resolve());
    runner.on('pass', test => send(test, 'passed'));
    // Mocha's own listener would turn the compared values into text first.
    runner.prependListener('fail', (test, error) => send(test, 'failed', error as Error));
    runner.on('pending', test => send(test, 'skipped'));
  });
  // A run that stays goes on listening for rejections, and each passes them on to all others.
  mocha.dispose();
  restoreVariables(variables);
  const isLarge = process.memoryUsage.rss() > MEMORY_BYTES_MAX;
  process.send?.({over: true, isSpent: isLarge || await followsPromises()});
}

/** Reading a course.json sets a variable, which would put later files' commands in that course. */
function restoreVariables(former: NodeJS.ProcessEnv): void {
  for (const name of Object.keys(process.env)) {
    if (!(name in former)) delete process.env[name];
  }
  Object.assign(process.env, former);
}

/** Mocha's listener would pass an unhandled rejection on to itself for ever. */
function sendLoadFailure(file: string, thrown: unknown): void {
  const error = plainError(thrown instanceof Error ? thrown : new Error(String(thrown)));
  const sent: SentTest = {path: [toKitPath(file)], title: 'loads', state: 'failed', error};
  process.send?.(sent);
  process.send?.({over: true, isSpent: true});
}

/**
 * Whether something that was loaded follows every promise of this process, as drivers of browsers
 * do. Node does not survive that where a watchdog ends what a promise runs.
 */
async function followsPromises(): Promise<boolean> {
  await new Promise(resolve => setImmediate(resolve));
  return executionAsyncId() !== 0;
}

function send(test: Mocha.Test, state: PlainTest['state'], error?: Error): void {
  const path = test.titlePath();
  const {skipReason: reason} = test as {readonly skipReason?: string};
  const sent: SentTest = {
    path: path.slice(0, -1), title: path.at(-1) ?? '', state,
    ...reason === undefined ? {} : {reason},
    ...error === undefined ? {} : {error: plainError(error)},
  };
  process.send?.(sent);
}

const SHORTENED_VALUE = /…|\[ Array\(\d+\) ]|{ Object \(/;

/** Chai shortens the values in its message, so they travel beside it. */
function plainError(
  {name, message, stack, actual, expected}: Error & {actual?: unknown; expected?: unknown},
): NonNullable<SentTest['error']> {
  const plain = {name, message, ...stack === undefined ? {} : {stack}};
  if (!SHORTENED_VALUE.test(message)) return plain;
  if (typeof actual === 'string' && typeof expected === 'string' && expected.includes('\n')) {
    return {...plain, actual, expected};
  }
  const values = Object.entries({got: actual, wanted: expected})
    .filter(([, value]) => value !== undefined)
    .map(([label, value]) => `${label}: ${inspect(value, {depth: 4, breakLength: Infinity})}`);
  return {...plain, message: [message, ...values].join('\n')};
}

/** Mocha wants a reporter; this one sends instead of printing. */
class Silent extends Reporters.Base {
  override epilogue(): void {
    // Whoever gets the results prints them.
  }
}

setV8Flags([INLINE_LITTLE, ...OPTIMIZE_LATE]);
process.on('disconnect', () => process.exit(0));
process.on('message', ({file}: {readonly file: string}) => {
  run(file).catch((error: unknown) => sendLoadFailure(file, error));
});
