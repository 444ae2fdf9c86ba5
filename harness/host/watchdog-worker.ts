/**
 * The watchdog's own thread: looks, and if need be pauses and ends the input that spins.
 *
 * Promises: touches the main thread only when an input is stuck. Calling terminateExecution
 * without a pause aborts Node, and a debugger left enabled keeps the process from exiting, so the
 * order is fixed: enable, pause, find the loop, terminate, resume, disable. The same code is told
 * by the same line each time, also on a busy machine.
 * Does not: import anything of the kit, since it is started from its text alone.
 * Hides: that V8's debugger gives a frame without its file.
 * Read next: watchdog.ts.
 */
import {Session} from 'node:inspector';
import type {Debugger} from 'node:inspector';
import {SourceMap} from 'node:module';
import {workerData} from 'node:worker_threads';
import type {WatchdogMemory} from './watchdog';

const LOOK_EVERY_MS = 50;
/** In so much CPU time, in ms, a loop has been everywhere. */
const TURN_CPU_MS = 100;
const LOOK_AGAIN_MS = 2;
const ASK_AGAIN_MS = 50;
/** A known loop gets this long to see that it is overdue, and to end itself. */
const GRACE_MS = 20;
/** More are a recursion. */
const FRAMES_TOLD = 100;

/** Node's functions that drain microtasks: the first is `_tickCallback`. */
const DRAINING = new Set(['runNextTicks', 'processTicksAndRejections']);

const memory = workerData as WatchdogMemory;
const {COUNT, OVERDUE, PATIENCE, STACK_LENGTH, STUCK} = memory.places;

/** The count at the last look, and the CPU time when it first had this value. */
class Watch {
  private count = 0;
  private cpuMs = 0;
  private handled = -1;

  look(): void {
    const count = Atomics.load(memory.numbers, COUNT);
    const limitMs = memory.cpuLimitMs * Atomics.load(memory.numbers, PATIENCE);
    const nowMs = cpuMs();
    if (count !== this.count || count % 2 === 0) {
      this.count = count;
      this.cpuMs = nowMs;
    } else if (nowMs - this.cpuMs > limitMs && this.handled !== count) {
      this.handled = count;
      Atomics.store(memory.numbers, OVERDUE, count);
      setTimeout(() => {
        const isStillIn = Atomics.load(memory.numbers, COUNT) === count;
        if (isStillIn) endInput(count, () => { this.handled = -1; });
      }, GRACE_MS);
    }
  }
}

type Frames = readonly Debugger.CallFrame[];

/**
 * Pauses the thread, finds the line of the loop, and ends the input.
 *
 * @param count of the input: while the thread is paused, another one says that it is over.
 * @param missed called if the pause came too late or too early to end it.
 */
function endInput(count: number, missed: () => void): void {
  const session = new Session();
  const scripts = new Map<string, Debugger.ScriptParsedEventDataType>();
  const search = new LoopSearch(session);
  let asking: NodeJS.Timeout | undefined;
  /** Since it was last resumed. */
  let isAskedToPause = false;
  let isOver = false;
  // A thread that is just being resumed takes no notice, so it is asked until it pauses.
  const pause = (): void => {
    if (isOver) return;
    isAskedToPause = true;
    session.post('Debugger.pause');
    asking = setTimeout(pause, ASK_AGAIN_MS);
  };
  const pauseAfterTurn = (untilMs: number): void => {
    if (Atomics.load(memory.numbers, COUNT) !== count || cpuMs() > untilMs) pause();
    else asking = setTimeout(() => pauseAfterTurn(untilMs), LOOK_AGAIN_MS);
  };
  const goOn = (): void => {
    isOver = true;
    release(session);
  };
  const look = async (frames: Frames): Promise<void> => {
    // The input has to end, also if the search fails.
    const isFound = await search.look(frames).catch(() => true);
    // A thread that was slow to pause has been asked more than once, and may pause once more.
    if (isFound && isAskedToPause) {
      publish([search.loop, frames].map(stack => stack.map(frame => seenIn(frame, scripts))));
      // It answers only once something was terminated, so nothing waits for the answer.
      session.post('Runtime.terminateExecution');
      return goOn();
    }
    isAskedToPause = false;
    pauseAfterTurn(cpuMs() + search.turnMs);
    session.post('Debugger.resume');
  };
  session.connectToMainThread();
  session.on('Debugger.scriptParsed', ({params}) => scripts.set(params.scriptId, params));
  session.on('Debugger.paused', ({params: {callFrames}}) => {
    clearTimeout(asking);
    if (isOver) session.post('Debugger.resume');
    else if (isInInput(count, callFrames)) void look(callFrames);
    else {
      missed();
      goOn();
    }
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

/** A function that the loop is in, or may be in. */
interface Suspect {
  /** Lower than that of what it calls. */
  rank: number;
  /** Where it can be stopped. */
  readonly places: readonly Debugger.Location[];
}

/**
 * Finds the first line of a loop, which is the same whenever one looks.
 *
 * Whatever a loop does, it does again. So the thread is stopped when it gets further out than it
 * was seen before, or further up in the same function. When it no longer does, it was last stopped
 * where the loop begins. To look at stacks now and then would often name a function that is called.
 */
class LoopSearch {
  /** The stack where the loop begins, as far as is known. */
  loop: Frames = [];
  private readonly suspects = new Map<string, Suspect>();
  /** Breakpoints by their place. */
  private readonly stops = new Map<string, string>();

  constructor(private readonly session: Session) {}

  /** The CPU time until the next pause. A loop that awaits is often missed, and is soon back. */
  get turnMs(): number {
    return this.loop.length === 0 ? LOOK_AGAIN_MS : TURN_CPU_MS;
  }

  /** Takes the stack of a pause. True if it tells nothing new, and something is known. */
  async look(frames: Frames): Promise<boolean> {
    const here = frames[0]!;
    const isFirst = this.loop.length === 0;
    // Between two promise reactions nothing of the input is on the stack.
    if (isFirst && isDraining(here)) return false;
    if (!isFirst && !this.stops.has(keyOf(here.location))) return true;
    this.loop = frames;
    const rank = await this.suspect(frames);
    const isNews = (one: Suspect, place: Debugger.Location): boolean => one.rank < rank ||
      one.rank === rank && (isFirst || isBefore(place, here.location));
    await this.stopAt([...this.suspects.values()]
      .flatMap(one => one.places.filter(place => isNews(one, place))));
    return false;
  }

  /** Ranks the innermost function and those that call it. Returns the rank of the innermost. */
  private async suspect(frames: Frames): Promise<number> {
    const outermostFirst = frames.slice(0, frames.findIndex(isDraining)).toReversed();
    const functions = new Map(outermostFirst.map(frame => [functionOf(frame), frame]));
    const innermost = functionOf(frames[0]!);
    const callers = [...functions.keys()].slice(0, [...functions.keys()].indexOf(innermost));
    const rank = this.suspects.get(innermost)?.rank ?? 0;
    for (const [distance, key] of [innermost, ...callers.toReversed()].entries()) {
      const known = this.suspects.get(key);
      // After an await, two functions may call each other in turn, and neither is further out.
      if (known !== undefined) known.rank = Math.min(known.rank, rank);
      else {
        const places = await this.placesIn(functions.get(key)!);
        this.suspects.set(key, {rank: rank - distance, places});
      }
    }
    return rank;
  }

  private async placesIn(
    {functionLocation, location}: Debugger.CallFrame,
  ): Promise<readonly Debugger.Location[]> {
    const start = functionLocation ?? location;
    const found = await this.ask<Debugger.GetPossibleBreakpointsReturnType>(
      'Debugger.getPossibleBreakpoints', {start, restrictToFunction: true});
    return found?.locations ?? [];
  }

  /** Stops the thread at these places, and at no others. */
  private async stopAt(places: readonly Debugger.Location[]): Promise<void> {
    const wanted = new Map(places.map(place => [keyOf(place), place]));
    for (const [key, breakpointId] of this.stops) {
      if (wanted.delete(key)) continue;
      this.stops.delete(key);
      this.session.post('Debugger.removeBreakpoint', {breakpointId});
    }
    await Promise.all([...wanted].map(async ([key, {scriptId, lineNumber, columnNumber}]) => {
      const set = await this.ask<Debugger.SetBreakpointReturnType>(
        'Debugger.setBreakpoint', {location: {scriptId, lineNumber, columnNumber}});
      if (set !== undefined) this.stops.set(key, set.breakpointId);
    }));
  }

  /** Undefined if the debugger refuses: the line is then less exact. */
  private ask<Answer>(method: string, question: object): Promise<Answer | undefined> {
    return new Promise(resolve => {
      this.session.post(method, question, (error, answer) =>
        resolve(error === null ? answer as Answer : undefined));
    });
  }
}

function functionOf({functionLocation, location}: Debugger.CallFrame): string {
  return keyOf(functionLocation ?? location);
}

function keyOf({scriptId, lineNumber, columnNumber = 0}: Debugger.Location): string {
  return `${scriptId}:${lineNumber}:${columnNumber}`;
}

/** In the order of scripts, lines and columns. */
function isBefore(one: Debugger.Location, other: Debugger.Location): boolean {
  return Number(one.scriptId) - Number(other.scriptId) < 0 ||
    one.scriptId === other.scriptId && (one.lineNumber < other.lineNumber ||
    one.lineNumber === other.lineNumber && (one.columnNumber ?? 0) < (other.columnNumber ?? 0));
}

/** A frame for people. */
interface Seen {
  readonly name: string;
  readonly file: string;
  readonly line: number;
}

/** Leaves the stacks where the main thread finds them, then says so. */
function publish(stacks: readonly (readonly Seen[])[]): void {
  const text = stacks
    .map(frames => frames.slice(0, FRAMES_TOLD).map(written).join('\n'))
    .join('\n\n');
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
setInterval(() => watch.look(), LOOK_EVERY_MS);
