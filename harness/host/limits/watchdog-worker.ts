/**
 * The watchdog's own thread: looks, and if need be pauses and ends the input that spins.
 *
 * Promises: pauses the main thread only when an input is stuck. Calling terminateExecution
 * without a pause aborts Node, and a debugger left enabled keeps the process from exiting, so the
 * order is fixed: enable, pause, terminate, resume, disable.
 * Does not: import anything of the kit, since it is started from its text alone. Only an alarm
 * that rings loads the files that it names.
 * Hides: that V8's debugger gives a frame without its file.
 * Read next: watchdog.ts.
 */
import {writeSync} from 'node:fs';
import type {Debugger, Session} from 'node:inspector';
import {SourceMap, createRequire} from 'node:module';
import {parentPort, workerData} from 'node:worker_threads';
import type {NumberedAlarm, RingingAlarm, WatchdogMemory} from './watchdog';

const STDOUT_FD = 1;
const LOOK_EVERY_MS = 50;
/** An alarm counts inputs for this long, to see whether they are slow now. */
const PACE_MS = 50;
const ASK_AGAIN_MS = 50;
/** More are a recursion. */
const FRAMES_TOLD = 100;

/** Node's functions that drain microtasks: the first is `_tickCallback`. */
const DRAINING = new Set(['runNextTicks', 'processTicksAndRejections']);

const memory = workerData as WatchdogMemory;
const {ALARM, COUNT, PATIENCE, POSITION, RINGING, STACK_LENGTH, STARTED, STUCK} = memory.places;

/** The count at the last look, and the CPU time when it first had this value. */
class Watch {
  private count = 0;
  private cpuMs = 0;
  private handled = -1;

  get isEndingInput(): boolean {
    return this.handled === this.count;
  }

  look(): void {
    const count = Atomics.load(memory.numbers, COUNT);
    const limitMs = memory.cpuLimitMs * Atomics.load(memory.numbers, PATIENCE);
    const nowMs = cpuMs();
    if (count !== this.count || count % 2 === 0) {
      this.count = count;
      this.cpuMs = nowMs;
    } else if (nowMs - this.cpuMs > limitMs && this.handled !== count) {
      // The debugger waits until the alarm's profiler has gone.
      if (Atomics.load(memory.numbers, RINGING) === 1) return;
      this.handled = count;
      if (memory.hasInspector) endInput(count, () => { this.handled = -1; });
      else reportInput(count, limitMs);
    }
  }
}

class AlarmClock {
  private alarm: NumberedAlarm | undefined;
  private dueAtMs = Infinity;
  private firstCount = 0;

  set(alarm: NumberedAlarm): void {
    const isNew = alarm.number !== this.alarm?.number;
    this.alarm = alarm;
    if (!isNew) return;
    this.dueAtMs = this.nowMs + alarm.afterMs;
    this.firstCount = Atomics.load(memory.numbers, COUNT);
  }

  async look(): Promise<void> {
    if (this.alarm === undefined || this.nowMs < this.dueAtMs) return;
    this.dueAtMs = Infinity;
    Atomics.store(memory.numbers, RINGING, 1);
    // An error, such as a closed stderr, must not end the watchdog.
    await this.ring(this.alarm).catch(() => undefined);
    Atomics.store(memory.numbers, RINGING, 0);
    Atomics.notify(memory.numbers, RINGING);
  }

  private async ring({number, modules, data}: NumberedAlarm): Promise<void> {
    const isCleared = (): boolean => Atomics.load(memory.numbers, ALARM) !== number;
    if (isCleared()) return;
    const earlierCount = this.inputCount;
    await new Promise(resolve => setTimeout(resolve, PACE_MS));
    const {inputCount} = this;
    const hasLongInputs = inputCount - earlierCount < PACE_MS;
    const loaded = modules.map((file): unknown => createRequire(file)(file));
    const listener = loaded.at(-1) as {ringAlarm(alarm: RingingAlarm): Promise<void>};
    await listener.ringAlarm({data, inputCount, hasLongInputs, isCleared});
  }

  private get inputCount(): number {
    return Math.ceil((Atomics.load(memory.numbers, COUNT) - this.firstCount) / 2);
  }

  private get nowMs(): number {
    return this.alarm?.usesRealTime === true ? performance.now() : cpuMs();
  }
}

/** Tells the host, unless the input has just ended. See box-histories.ts, which reads the line. */
function reportInput(count: number, limitMs: number): void {
  const position = Atomics.load(memory.numbers, POSITION);
  if (position < 0) return;
  if (Atomics.compareExchange(memory.numbers, COUNT, count, count + 1) !== count) return;
  writeSync(STDOUT_FD, `slow ${position} ${Math.round(limitMs)}\n`);
}

type Frames = readonly Debugger.CallFrame[];

/**
 * Pauses the thread, notes its stack, and ends the input.
 *
 * @param count of the input: while the thread is paused, another one says that it is over.
 * @param missed called if the pause came too late or too early to end it.
 */
function endInput(count: number, missed: () => void): void {
  const inspector = process.getBuiltinModule('node:inspector');
  const session = new inspector.Session();
  const scripts = new Map<string, Debugger.ScriptParsedEventDataType>();
  let asking: NodeJS.Timeout | undefined;
  let isOver = false;
  // A thread that is just being resumed takes no notice, so it is asked until it pauses.
  const pause = (): void => {
    if (isOver) return;
    session.post('Debugger.pause');
    asking = setTimeout(pause, ASK_AGAIN_MS);
  };
  session.connectToMainThread();
  session.on('Debugger.scriptParsed', ({params}) => scripts.set(params.scriptId, params));
  session.on('Debugger.paused', ({params: {callFrames}}) => {
    clearTimeout(asking);
    // A thread that was slow to pause has been asked more than once, and may pause once more.
    if (isOver) return session.post('Debugger.resume');
    isOver = true;
    if (isInInput(count, callFrames)) {
      publish(callFrames.map(frame => seenIn(frame, scripts)));
      // It answers only once something was terminated, so nothing waits for the answer.
      session.post('Runtime.terminateExecution');
    } else {
      missed();
    }
    release(session);
  });
  session.post('Debugger.enable', pause);
}

/** Lets the thread go on without a debugger. */
function release(session: Session): void {
  session.post('Debugger.resume', () => {
    session.post('Debugger.disable', () => session.disconnect());
  });
}

/** Only inside the drain of microtasks can just the input be ended, and nothing else. */
function isInInput(count: number, frames: Frames): boolean {
  return Atomics.load(memory.numbers, COUNT) === count && frames.some(isDraining);
}

function isDraining({functionName}: Debugger.CallFrame): boolean {
  return DRAINING.has(functionName);
}

/** A frame for people. */
interface Seen {
  readonly name: string;
  readonly file: string;
  readonly line: number;
}

/** Leaves the stack where the main thread finds it, then says so. */
function publish(frames: readonly Seen[]): void {
  const text = frames.slice(0, FRAMES_TOLD).map(written).join('\n');
  const {written: length} = new TextEncoder().encodeInto(text, memory.stack);
  Atomics.store(memory.numbers, STACK_LENGTH, length);
  Atomics.store(memory.numbers, STUCK, 1);
}

function seenIn(
  frame: Debugger.CallFrame,
  scripts: ReadonlyMap<string, Debugger.ScriptParsedEventDataType>,
): Seen {
  const {scriptId, lineNumber, columnNumber = 0} = frame.location;
  const script = scripts.get(scriptId);
  return {
    name: frame.functionName || '<anonymous>',
    file: script?.url ?? '',
    line: originalLine(script?.sourceMapURL, lineNumber, columnNumber) ?? lineNumber + 1,
  };
}

/** A frame as V8 prints it, with the line of the .ts file. */
function written({name, file, line}: Seen): string {
  return `    at ${name} (${file}:${line}:1)`;
}

function cpuMs(): number {
  const {user, system} = process.cpuUsage();
  return (user + system) / 1000;
}

function originalLine(
  sourceMapUrl: string | undefined, lineNumber: number, columnNumber: number,
): number | undefined {
  const base64 = sourceMapUrl?.split('base64,')[1];
  if (base64 === undefined) return undefined;
  const payload: unknown = JSON.parse(Buffer.from(base64, 'base64').toString('utf8'));
  const map = new SourceMap(payload as ConstructorParameters<typeof SourceMap>[0]);
  const entry = map.findEntry(lineNumber, columnNumber);
  return 'originalLine' in entry ? entry.originalLine + 1 : undefined;
}

const watch = new Watch();
const alarmClock = new AlarmClock();
if (memory.hasInspector) parentPort?.on('message', (alarm: NumberedAlarm) => alarmClock.set(alarm));
setInterval(() => {
  watch.look();
  if (!watch.isEndingInput) void alarmClock.look();
}, LOOK_EVERY_MS);
Atomics.store(memory.numbers, STARTED, 1);
Atomics.notify(memory.numbers, STARTED);
