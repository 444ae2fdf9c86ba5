/**
 * Finds the line in which a slow test spends its time, and prints the notice.
 *
 * This runs in the watchdog's thread, because the test may never yield. V8's profiler samples the
 * main thread for a moment. Unlike a pause, a sample can fall inside a built-in function.
 * Read next: feedback/report/slow-notice.ts.
 */
import fs from 'node:fs';
import type {Profiler} from 'node:inspector';
import path from 'node:path';
import {isatty} from 'node:tty';
import {fileURLToPath} from 'node:url';
import {compile} from '../host/register.js';
import {sourceLines} from '../host/loading/source-scan';
import type {RingingAlarm} from '../host/limits/watchdog';
import {describeSlowTest, findSlowestPlace} from '../feedback/report/slow-notice';
import type {TimedPlace} from '../feedback/report/slow-notice';
import type {WatchedTest} from '../scenario/registry';
import {escapeControls, toAscii, wrap} from '../world/text-layout';

const STDERR_FD = 2;
const TEXT_WIDTH = 96;
const SAMPLING_MS = 500;
/** The main thread cannot answer from inside some built-in functions. */
const ANSWER_WAIT_MS = 10_000;
/** These samples have no stack, so they count neither for nor against any line. */
const STACKLESS = new Set(['(garbage collector)', '(program)', '(idle)']);

type Pace = Pick<RingingAlarm, 'hasLongInputs'>;

export async function ringAlarm(
  {data, inputCount, hasLongInputs, isCleared}: RingingAlarm,
): Promise<void> {
  const test = data as WatchedTest;
  const slowest = await findSlowLine(test, {hasLongInputs}).catch(() => undefined);
  if (isCleared()) return;
  const sentences = [
    ...describeSlowTest({...test, inputCount, slowest}),
    'The run goes on, and may take minutes. Press Ctrl-C to stop it.',
  ];
  const lines = sentences.flatMap(text => wrap(toAscii(escapeControls(text)), TEXT_WIDTH));
  // The first line overwrites the shorter one of system/progress.ts.
  const start = isatty(STDERR_FD) ? '\r' : '';
  fs.writeSync(STDERR_FD, `${start}${lines.join('\n  ')}\n`);
}

async function findSlowLine(
  test: WatchedTest, pace: Pace,
): Promise<TimedPlace | undefined> {
  // Coverage moves the lines of the code that runs.
  if (test.isProgram || 'NYC_CONFIG' in process.env) return undefined;
  const nodes = await profileMainThread(pace);
  const withStack = nodes.filter(({callFrame}) => !STACKLESS.has(callFrame.functionName));
  const sampleCount = withStack.reduce((sum, {hitCount = 0}) => sum + hitCount, 0);
  return findSlowestPlace(new OwnSamples(nodes, test.subject).listPlaces(), sampleCount);
}

async function profileMainThread({hasLongInputs}: Pace): Promise<readonly Profiler.ProfileNode[]> {
  const {Session} = process.getBuiltinModule('node:inspector/promises');
  const {setTimeout: sleep} = process.getBuiltinModule('node:timers/promises');
  const session = new Session();
  const record = async (): Promise<readonly Profiler.ProfileNode[]> => {
    await session.post('Profiler.enable');
    await session.post('Profiler.start');
    if (hasLongInputs && !process.env['NODE_V8_COVERAGE']) {
      // The profiler misses a running loop that V8 has optimized. Coverage discards such code.
      await session.post('Profiler.startPreciseCoverage', {callCount: true});
      await session.post('Profiler.stopPreciseCoverage');
    }
    await sleep(SAMPLING_MS);
    const {profile} = await session.post('Profiler.stop');
    return profile.nodes;
  };
  session.connectToMainThread();
  try {
    return await Promise.race([record(), sleep(ANSWER_WAIT_MS, [])]);
  } finally {
    session.disconnect();
  }
}

/** This class assigns each sample to the innermost of the student's functions on its stack. */
class OwnSamples {
  private readonly nodesById: ReadonlyMap<number, Profiler.ProfileNode>;
  private readonly lineFindersByFile = new Map<string, ReturnType<typeof sourceLines>>();

  constructor(
    nodes: readonly Profiler.ProfileNode[], private readonly subject: WatchedTest['subject'],
  ) {
    this.nodesById = new Map(nodes.map(node => [node.id, node]));
  }

  listPlaces(): readonly TimedPlace[] {
    return [...this.nodesById.values()].flatMap(node => {
      const file = this.findOwnFile(node);
      if (file === undefined) return [];
      const {callFrame: {functionName, lineNumber}, positionTicks = []} = node;
      const lines = positionTicks.map(({line, ticks}) =>
        ({functionName, place: this.namePlace(file, line), isExact: true, time: ticks}));
      // A profile does not say from which line a function was called.
      const place = this.namePlace(file, lineNumber + 1);
      return [...lines, {functionName, place, isExact: false, time: this.countCalled(node)}];
    });
  }

  /** Counts the samples in the functions of Node.js and of the kit that a function has called. */
  private countCalled({children = []}: Profiler.ProfileNode): number {
    return children.map(id => this.nodesById.get(id)!)
      .filter(child => this.findOwnFile(child) === undefined)
      .reduce((sum, child) => sum + (child.hitCount ?? 0) + this.countCalled(child), 0);
  }

  private findOwnFile({callFrame: {url}}: Profiler.ProfileNode): string | undefined {
    const file = url.startsWith('file:') ? fileURLToPath(url) : url;
    const isOwn = file.startsWith(this.subject.folder + path.sep) && file.endsWith('.ts');
    return isOwn ? file : undefined;
  }

  private namePlace(file: string, compiledLine: number): string {
    const findLine = this.lineFindersByFile.get(file) ?? sourceLines(compile(file));
    this.lineFindersByFile.set(file, findLine);
    const line = findLine({line: compiledLine, column: Infinity}) ?? 1;
    const name = path.relative(this.subject.folder, file).replaceAll(path.sep, '/');
    return `${this.subject.name}/${name}:${line}`;
  }
}
