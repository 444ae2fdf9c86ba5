/**
 * One running box: takes an input, runs the program, and hands back the effects in order.
 *
 * Both hosts run this same class, one in the tests' process, one in a process of its own. An input
 * is over when its microtasks are drained; who drains them is the host's affair, so there are three
 * parts: `begin` hands the input to the program, `settle` lets it end what it has begun, as often
 * as `isUnsettled` says, and `finish` takes the effects.
 * Promises: whatever the program does ends up as an effect, and an error as a fault of the input
 * that caused it. After a fault the box answers nothing more.
 * Read next: in-process-host.ts.
 */
import {FAULT_TEXT_MAX, dataLength} from './box';
import type {BootInput, BoxSpec, Effect, Fault, Input, WireText, WrongCall} from './box';
import {BoxClock} from './box-clock';
import {definitionLine} from './loading/definition-line';
import {TERM_LIMIT, checkLogSuffix, checkWhole, nameReceiver} from './effect-fields';
import {environmentOf, seededRandom} from './globals/environment';
import {cleanStacks, faultAt, faultOf, loopFault, studentFrames} from './faults';
import type {Guest, GuestContext, Program} from './guest';
import {showArgument, toWire} from './json';
import type {Json} from './json';
import {missingFile} from './loading/load-refusals';
import type {LoadingBox, ModuleLoader} from './loading/module-loader';
import {OLD_TICKERS_MAX} from './limits/old-tickers';
import {byteLength} from './surroundings';
import {CHAINS_MOST} from './limits/timer-chains';
import type {SlowInput} from './limits/watchdog';
import {WorkLimit} from './limits/work-limit';

/**
 * More effects of one input are a flood, which stops the box. Prints must change no verdict, so
 * they do not count. Nor do answers to calls. Lab 7c allows a client 400 requests in two seconds.
 */
const EFFECT_LIMITS = {client: 500, other: 20_000};
/** Frames of an error's stack. */
const STACK_FRAMES = 50;
/** How often one input may be settled: as often, something causes itself for ever. */
const SETTLE_LIMIT = 1_000;
/** Old tickers that may ring in one input, before the world gets its turn. */
const IDLE_RINGS_MAX = 1_000;
/** Characters of a wrong call, and of its problem, that are kept. */
const WRONG_CALL_LIMIT = 300;
/** Characters of one console line that are kept. */
const LOG_LINE_LIMIT = 2_000;
/** One input keeps this many of its first console lines, and this many of their characters. */
const INPUT_LINES_MAX = 20_000;
const INPUT_CHARACTERS_MAX = 2_000_000;
/** Beyond a limit, an input keeps only this many of its last console lines. */
const LAST_LINES_MAX = 30;
/** Long work gets this multiple of the CPU limit, because one call may copy a very long log. */
const LONG_WORK_PATIENCE = 4;
/** Long work keeps this many of its first console lines, because it may print for each entry. */
const LONG_WORK_LINES = 100;
/**
 * `Date.now()` at the beginning of a simulated world: midnight, so that times of day show how long
 * it runs. No real program ever sees 1970, so one whose field says 0 for "never" is right.
 */
const FIRST_DATE_MS = Date.UTC(2026, 0, 5);

/** A fault of code that lacks a line. Finding its place would take longer than the run. */
const WITHOUT_LINE: Fault = {
  kind: 'fault', fault: 'throw', text: 'cannot go on without a line', file: null, line: null,
  stack: [],
};

export interface BoxRunnerOptions {
  /** Called when the program says that its input gets somewhere. */
  readonly progress: (patience: number) => void;
  /** How messages and arguments are read, if they are not JSON text. */
  readonly read?: (text: WireText) => Json;
  /** Errors in the box get no stack, which is most of their cost. Its faults then name no line. */
  readonly skipsStacks?: boolean | undefined;
}

const readText = (text: WireText): Json => JSON.parse(text) as Json;

export class BoxRunner implements LoadingBox {
  readonly clock = new BoxClock();
  readonly limit: WorkLimit;
  environment: readonly unknown[] = [];
  private guest: Guest | undefined;
  effects: Effect[] = [];
  /** Those that count. */
  private effectCount = 0;
  private armedAtMs: number | null = null;
  private settled = 0;
  private idleRings = 0;
  private dead = false;
  private lacksLine = false;
  private loadingFileCount = 0;
  private patience = 1;
  private longWorkLinesLeft = Infinity;
  private printed = {lines: 0, characters: 0};
  private lastLines: string[] = [];
  private omittedLineCount = 0;
  private randomOf: (() => number) | undefined;
  private seed = 0;
  private hasWrongCall = false;
  private unreportedCall: WrongCall | undefined;
  private readonly read: (text: WireText) => Json;

  constructor(
    readonly spec: BoxSpec, private readonly loader: ModuleLoader,
    private readonly options: BoxRunnerOptions,
  ) {
    this.read = options.read ?? readText;
    this.limit = new WorkLimit(hit => this.stopAtLimit(loopFault(hit, spec)), spec);
  }

  /** Compiles what the box will load, which may take long and is not the program's doing. */
  prepare(): void {
    this.loader.prepare(this.spec);
  }

  /**
   * Gives the program an input. Never throws: an error becomes a fault.
   *
   * @param leftOut the line that the input runs without, if there is one.
   */
  begin(input: Input, leftOut?: number): void {
    if (this.dead) return;
    this.lacksLine = leftOut !== undefined;
    // Mocha lifts the limit, and a program may change it; both would show in what is printed.
    Error.stackTraceLimit = this.options.skipsStacks === true ? 0 : STACK_FRAMES;
    this.settled = 0;
    this.limit.beginStep(dataLength(input));
    this.clock.begin(input.nowMs, input.kind === 'timer');
    try {
      this.give(input);
    } catch (error) {
      this.fail(error);
    }
  }

  /** Whether `settle` is to be called, now that the microtasks are drained. */
  get isUnsettled(): boolean {
    const {guest} = this;
    if (guest?.settle === undefined || this.dead) return false;
    return this.settled === 0 || guest.isUnsettled === true;
  }

  /** Lets the program end what the input has begun. Never throws. */
  settle(): void {
    try {
      if (++this.settled > SETTLE_LIMIT) {
        throw new Error('causes new work in the same instant, again and again');
      }
      this.guest?.settle?.(this.settled > 1);
    } catch (error) {
      this.fail(error);
    }
  }

  /**
   * Whether the same input is to be begun again, before it is finished. Tickers that pile up ring
   * millions of times and do nothing, so those of one instant share an input.
   */
  ringsAgain(input: Input): boolean {
    if (input.kind !== 'timer' || this.effects.length > 0 || !this.clock.isPiledTickerDue) {
      return false;
    }
    if (this.guest?.hasMore === true || this.idleRings === IDLE_RINGS_MAX) return false;
    this.stopIfTimersMultiply();
    if (this.dead) return false;
    this.idleRings++;
    return true;
  }

  /** The effects of the input that was begun, once its microtasks are drained. */
  finish(): readonly Effect[] {
    const {effects, idleRings} = this;
    if (this.options.skipsStacks === true) Error.stackTraceLimit = STACK_FRAMES;
    this.endPrinting();
    this.stopIfTimersMultiply();
    const atMs = this.dead ? null : this.nextAtMs();
    if (atMs !== this.armedAtMs) {
      this.armedAtMs = atMs;
      effects.push(idleRings === 0 ? {kind: 'arm', atMs} : {kind: 'arm', atMs, idleRings});
    }
    if (this.unreportedCall !== undefined && effects.length > 0) {
      effects[0] = {...effects[0]!, wrongCall: this.unreportedCall};
      this.unreportedCall = undefined;
    }
    this.effects = [];
    this.effectCount = 0;
    this.idleRings = 0;
    return effects;
  }

  private stopIfTimersMultiply(): void {
    const tickerStack = this.clock.tickers.endInput();
    if (this.spec.isRealTime === true) return;
    if (tickerStack !== undefined) {
      const text = `has more than ${OLD_TICKERS_MAX} old timers that keep firing long after a ` +
        'new one has replaced them';
      this.stop(faultAt('timers', text, tickerStack, this.spec));
    }
    const stack = this.clock.chains.endInput(this.hasSent);
    if (stack === undefined) return;
    const text = `has more than ${CHAINS_MOST} timers running that each send something and set ` +
      'the next one';
    this.stop(faultAt('timers', text, stack, this.spec));
  }

  private readonly hasSent = (): boolean => this.effects.some(({kind}) => kind === 'send');

  /** When the box wants its next input: at the first deadline, or now. */
  private nextAtMs(): number | null {
    return this.guest?.hasMore === true ? this.clock.nowMs : this.clock.nextAtMs;
  }

  /** Stops the box because of something thrown or rejected while it ran. */
  fail(thrown: unknown, rejected = false): void {
    // One input may leave thousands of rejections, and reading a stack is slow.
    if (this.dead) return;
    const locate = (module: string, name: string): number | null => this.lineOf(module, name);
    this.stop(this.lacksLine ? WITHOUT_LINE : faultOf(thrown, this.spec, locate, rejected));
  }

  /** Stops the box because the watchdog has ended its input, here or in an earlier process. */
  failSlow({text, stack}: SlowInput, skipped?: Input): void {
    if (skipped?.kind === 'timer') this.armedAtMs = null;
    this.stopAtLimit(faultAt('slow', text, stack, this.spec));
  }

  readonly runTopLevel = (run: () => void): void => {
    this.loadingFileCount++;
    try {
      run();
    } catch (error) {
      if (error instanceof Error) Reflect.set(error, 'isOfLoading', true);
      throw error;
    } finally {
      this.loadingFileCount--;
    }
  };

  /** The watchdog ends code without running its `finally`, so the count is right for it too. */
  private stopAtLimit(fault: Fault): void {
    const isOfLoading = this.loadingFileCount > 0 && fault.file !== null;
    this.stop(isOfLoading ? {...fault, isOfLoading} : fault);
  }

  private stop(fault: Fault): void {
    if (this.dead) return;
    this.endPrinting();
    this.dead = true;
    this.effects.push({...fault, text: fault.text.slice(0, FAULT_TEXT_MAX)});
  }

  private give(input: Input): void {
    switch (input.kind) {
      case 'boot':
        this.boot(input);
        return;
      case 'receive':
        this.guest?.receive(input.from, this.read(input.message));
        return;
      case 'timer':
        // The world's alarm is used up by this input, so a later deadline is told anew.
        this.armedAtMs = null;
        this.clock.fireOne();
        return;
      case 'call':
        this.guest?.call(input.callId, input.method, this.read(input.arguments));
    }
  }

  private boot(input: BootInput): void {
    this.seed = input.seed;
    const owner = {
      clock: this.clock,
      dateAtZeroMs: this.spec.isRealTime === true ? 0 : FIRST_DATE_MS,
      random: () => this.random(),
      log: (line: string) => this.log(line),
      noteWrongCall: this.noteWrongCall,
    };
    this.environment = environmentOf(owner, this.spec.provides);
    this.guest = (this.loader.load(this.spec, this) as Program).boot(this.contextOf(input));
  }

  private random(): number {
    this.randomOf ??= seededRandom(this.seed);
    return this.randomOf();
  }

  readonly noteWrongCall = (call: string, problem: string): void => {
    if (this.hasWrongCall || this.dead || this.spec.isRealTime === true) return;
    this.hasWrongCall = true;
    const [frame] = studentFrames(String(new Error().stack), this.spec, 1);
    this.unreportedCall = {
      call: String(call).slice(0, WRONG_CALL_LIMIT),
      problem: String(problem).slice(0, WRONG_CALL_LIMIT),
      frame: frame?.text.slice(0, WRONG_CALL_LIMIT) ?? '',
    };
  };

  private log(line: string): void {
    if (this.dead) return;
    this.limit.countPrint(line.length);
    const {printed, lastLines} = this;
    printed.lines++;
    printed.characters += Math.min(line.length, LOG_LINE_LIMIT);
    const hasRoom = printed.lines <= INPUT_LINES_MAX && printed.characters <= INPUT_CHARACTERS_MAX;
    if (hasRoom && this.longWorkLinesLeft-- > 0) return this.keepLine(line);
    if (lastLines.push(line) <= LAST_LINES_MAX) return;
    lastLines.shift();
    this.omittedLineCount++;
  }

  private keepLine(line: string): void {
    const clean = cleanStacks(line, this.spec);
    const excess = clean.length - LOG_LINE_LIMIT;
    const kept = excess <= 0 ? clean
      : `${clean.slice(0, LOG_LINE_LIMIT)}… (${excess} more characters)`;
    this.effects.push({kind: 'log', line: kept});
  }

  /** Adds the last lines of an input that has printed too much, and counts those before them. */
  private endPrinting(): void {
    if (this.printed.lines === 0) return;
    if (this.omittedLineCount > 0) {
      this.keepLine(`(${this.omittedLineCount} more lines of this step are not kept. ` +
        'Print fewer lines to see them.)');
    }
    for (const line of this.lastLines) this.keepLine(line);
    this.printed = {lines: 0, characters: 0};
    this.lastLines = [];
    this.omittedLineCount = 0;
  }

  private emit(effect: Effect): void {
    if (this.dead) return;
    const isAnswer = effect.kind === 'result' || effect.kind === 'reject';
    const limit = this.spec.isClient === true ? EFFECT_LIMITS.client : EFFECT_LIMITS.other;
    if (isAnswer || this.effectCount++ < limit) return void this.effects.push(effect);
    // The box is stopped first: a program that catches what is thrown here would go on and on.
    const flood = new Error(`answered one input with more than ${limit} effects`);
    this.stop(faultAt('flood', flood.message, flood.stack ?? '', this.spec));
    throw flood;
  }

  private contextOf(input: BootInput): GuestContext {
    const emit = (effect: Effect): void => this.emit(effect);
    const context = this.watchedContextOf(input, emit);
    return this.spec.isUnwatched === true ? {...context, ...unwatched(context)} : context;
  }

  private watchedContextOf(input: BootInput, emit: (effect: Effect) => void): GuestContext {
    return {
      self: this.spec.id,
      // The program may sort its list. At home the world and all boxes would share the original.
      servers: [...input.servers],
      settings: (this.spec.settings ?? JSON.parse(input.settings)) as {[key: string]: Json},
      disk: input.disk.map(record => JSON.parse(record) as Json),
      diskBytes: this.bytesOf(input.disk),
      incarnation: input.incarnation,
      isLenient: this.spec.isLenient === true,
      now: () => this.clock.nowMs,
      watchDelays: listener => { this.clock.delayListener = listener; },
      random: () => this.random(),
      send: (to, message) => emit({
        kind: 'send', to: nameReceiver(to), message: toWire(message, 'message'),
      }),
      append: given => {
        const record = toWire(given, 'record');
        emit({kind: 'append', record});
        return this.bytesOf([record]);
      },
      sync: () => emit({kind: 'sync'}),
      rewrite: given => this.rewrite(given),
      apply: (index, term, command) => emit({
        kind: 'apply', index: checkWhole(index, 'index'),
        term: checkWhole(term, 'term', TERM_LIMIT),
        command: toWire(command, 'command'),
      }),
      restore: (index, snapshot) => emit({
        kind: 'restore', index: checkWhole(index, 'index'), snapshot: toWire(snapshot, 'snapshot'),
      }),
      result: (callId, value) => emit({kind: 'result', callId, value: toWire(value, 'result')}),
      reject: (callId, error) => emit({kind: 'reject', callId, error}),
      changed: (fields, log) => emit({
        kind: 'changed', fields: toWire(fields, 'state'),
        log: log === undefined ? null : toWire(checkLogSuffix(log), 'log'),
      }),
      log: line => this.log(line),
      noteWrongCall: this.noteWrongCall,
      halt: error => {
        this.fail(error);
        this.limit.halt();
      },
      progress: () => this.progress(),
      beginLongWork: () => this.beginLongWork(),
      runWithLease: (leftMs, call) => this.clock.tickers.runWithLease(leftMs, call),
      loadAgain: module => this.loadAgain(module),
    };
  }

  private rewrite(given: readonly unknown[]): number {
    if (!Array.isArray(given)) {
      this.noteWrongCall(`rewrite(${showArgument(given)})`, 'It takes an array of records.');
    }
    const records = given.map(record => toWire(record, 'record'));
    this.emit({kind: 'rewrite', records});
    return this.bytesOf(records);
  }

  private progress(): void {
    if (this.dead) return;
    this.limit.beginStep();
    this.options.progress(this.patience);
  }

  private beginLongWork(): void {
    this.patience = LONG_WORK_PATIENCE;
    this.limit.beginLongWork();
    this.longWorkLinesLeft = Math.min(this.longWorkLinesLeft, LONG_WORK_LINES);
    this.progress();
  }

  private loadAgain(module?: string): object {
    const {spec} = this;
    const program = module === undefined ? spec.program : spec.modules[module]?.file;
    if (program === undefined) throw missingFile(module!, spec);
    return this.loader.load({...spec, program}, this);
  }

  private bytesOf(records: readonly WireText[]): number {
    const sizeOf = this.spec.isUnwatched === true
      ? ({length}: WireText) => length : (record: WireText) => byteLength(record);
    return records.reduce((bytes, record) => bytes + sizeOf(record), 0);
  }

  /** The line of a function's definition in a student's file, for values it returned. */
  private lineOf(module: string, name: string): number | null {
    const source = this.spec.modules[module];
    return source === undefined ? null : definitionLine(source.file, name);
  }
}

/** See BoxSpec. */
function unwatched({changed}: GuestContext): Partial<GuestContext> {
  return {
    apply: () => undefined,
    restore: () => undefined,
    changed: (fields, log) =>
      changed(fields, log && {...log, entries: log.entries.map(() => null)}),
  };
}
