/**
 * A process that runs the commands of one kit, with that kit's fake worker and a fake clock.
 *
 * The kit may be an earlier release, so this file imports only types from today's.
 * Read next: kit-process.ts, the other side.
 */
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import type {Ran} from '../../cli/run-flotilla';

export interface Moment {
  /** The clock shows this time, in milliseconds. */
  readonly now: number;
  /** A new number makes all earlier results outdated, as a corrected test would. */
  readonly edition?: number;
  /** Staff are at a terminal, and give this answer to a question. */
  readonly answer?: 'yes' | 'no' | undefined;
  /** The kit writes only these of its usual reports. The default is 'csv'. */
  readonly reports?: readonly string[];
}

/** Loads a module of the process's kit, by its path from the kit's root. */
export type Load = <Module>(file: string) => Module;

/** A script is a file of today's tests. Its `run` gets a `Load` and the order's `input`. */
export type Order = Moment &
  ({readonly words: readonly string[]} | {readonly script: string; readonly input: unknown});

/** Releases up to 0.13.0 have today's folders under these paths. */
const FORMER_FOLDERS = [
  ['tests/kit/gradebook/trials/', 'tests/kit/course-folder/'],
  ['harness/gradebook/grading/', 'harness/instructor/grader/'],
  ['harness/gradebook/commands/grade/', 'harness/instructor/commands/'],
  ['harness/gradebook/commands/', 'harness/instructor/commands/'],
] as const;

const load: Load = <Module>(file: string) => {
  const kit = process.argv[2]!;
  const renamed = fs.existsSync(path.join(kit, 'harness/instructor')) ? FORMER_FOLDERS : [];
  const inKit = renamed.reduce((name, [today, former]) => name.replace(today, former), file);
  return require(path.join(kit, inKit)) as Module;
};

/** This holds the order that is running, and what it has printed so far. */
interface Turn {
  code: number;
  out: string;
  err: string;
  kitDigest: string;
  reports: readonly string[];
  answer?: Moment['answer'];
}

function useFakeWorker(turn: Turn): void {
  const {fakePool} =
    load<typeof import('./trial-course')>('tests/kit/gradebook/trials/trial-course');
  const grading = load<typeof import('../../../../harness/gradebook/grading/grade-class')>(
    'harness/gradebook/grading/grade-class');
  const digests = load<typeof import('../../../../harness/gradebook/grading/kit-digest')>(
    'harness/gradebook/grading/kit-digest');
  const {gradeClass} = grading;
  const grader = {sandbox: {tier: 1, name: 'fake', isSecure: true}, pool: fakePool({})} as const;
  sinon.replace(digests, 'kitDigest', () => turn.kitDigest);
  sinon.replace(grading, 'controlAhead', () => Promise.resolve());
  sinon.replace(grading, 'gradeClass', (submissions, options) =>
    gradeClass(submissions, {grader, ...options}));
  load<typeof import('./trial-shortcuts')>('tests/kit/gradebook/trials/trial-shortcuts')
    .beginShortcuts(turn);
}

function useFakeTerminal(turn: Turn): void {
  const checks = load<typeof import('../../../../harness/gradebook/commands/run-checks')>(
    'harness/gradebook/commands/run-checks');
  sinon.replace(checks, 'isAtTerminal', () => turn.answer !== undefined);
  sinon.replace(checks, 'isConfirmed', () => Promise.resolve(turn.answer === 'yes'));
}

function keepRunning(turn: Turn): void {
  const exits = load<typeof import('../../../../harness/cli/leave')>('harness/cli/leave');
  sinon.replace(exits, 'leave', code => {
    turn.code = code;
    return Promise.resolve(undefined as never);
  });
  for (const [name, stream] of [['out', process.stdout], ['err', process.stderr]] as const) {
    stream.write = text => (turn[name] += String(text)) !== '';
  }
  // Each command listens anew.
  for (const one of [process, process.stdout, process.stderr]) one.setMaxListeners(0);
}

/** Each look at the clock is a millisecond later, so that no two lines have the same time. */
function useFakeClock(): sinon.SinonFakeTimers {
  const timers = sinon.useFakeTimers({toFake: ['Date']});
  const {toISOString} = Date.prototype;
  sinon.replace(Date.prototype, 'toISOString', function tick(this: Date) {
    timers.setSystemTime(timers.now + 1);
    return toISOString.call(this);
  });
  return timers;
}

async function obey(order: Order, turn: Turn, clock: sinon.SinonFakeTimers): Promise<Ran> {
  Object.assign(turn, {code: 0, out: '', err: '', kitDigest: `edition ${order.edition ?? 1}`});
  turn.answer = order.answer;
  turn.reports = order.reports ?? ['csv'];
  clock.setSystemTime(order.now);
  if ('words' in order) {
    await load<typeof import('../../../../harness/cli/main')>('harness/cli/main').main(order.words);
    return turn;
  }
  const script = require(order.script) as {run(load: Load, input: unknown): Promise<string>};
  return {code: 0, out: await script.run(load, order.input), err: ''};
}

function serve(): void {
  const turn = {code: 0, out: '', err: '', kitDigest: '', reports: []};
  const clock = useFakeClock();
  useFakeWorker(turn);
  useFakeTerminal(turn);
  keepRunning(turn);
  process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
  process.on('message', (order: Order) => void obey(order, turn, clock)
    .catch((error: Error): Ran => ({code: 1, out: '', err: error.stack ?? String(error)}))
    .then(ran => process.send?.(ran)));
}

serve();
