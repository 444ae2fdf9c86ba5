/**
 * A box: inputs go in, an ordered list of effects comes out, and nothing else ever does.
 *
 * Promises: a box never acts by itself and knows no time but its own `nowMs`. The same inputs give
 * the same effects on every host. Effects are ordered, so a crash may cut the list after any of
 * them. Everything that crosses is plain data; what student code made is JSON text, made once.
 * Read next: in-process-host.ts, process/process-host.ts (the two hosts), world/world.ts (who
 * drives them).
 */
import type {Original} from './loading/added-members';
import type {DelayReport} from './reported-delays';
import type {FewTurns} from './limits/work-limit';

export type BoxId = string;

/** JSON text. It is counted, copied and recorded as it is. */
export type WireText = string;

/** Where an import of a box leads: a file, and the name a person knows it by. */
export interface ModuleSource {
  readonly file: string;
  /** Such as 'skeleton/election.ts': what failures and traces call the file. */
  readonly shownAs: string;
  /** It must do the same on every server: a clock and chance are refused to it. */
  readonly isStateMachine?: boolean;
  /** True for a file that the student has added to those of the skeleton. */
  readonly isAdded?: true;
  /** For a stand-in: the student's own file, and what she has added to its classes. */
  readonly original?: Original;
}

/** What to run in a box. The same spec boots the box again after a crash. */
export interface BoxSpec {
  readonly id: BoxId;
  /** The file whose `boot` starts the program. */
  readonly program: string;
  /** The import table; what is not in it is refused. */
  readonly modules: Readonly<Record<string, ModuleSource>>;
  /** The program gets these in place of the world's settings. */
  readonly settings?: object;
  /** Packages its files may import, such as 'chai': only for students' tests. */
  readonly packages?: readonly string[];
  /** Names that the program itself defines, such as 'describe': only for students' tests. */
  readonly provides?: readonly string[];
  /**
   * No check follows what it does: what it applies and restores is not reported, nor the commands
   * in its log, and its records are measured in characters. With large values that saves much.
   */
  readonly isUnwatched?: boolean;
  /** The box overlooks harmless breaches of a contract. Other scenarios find those. */
  readonly isLenient?: boolean;
  /** A program in any language runs it. Its host ignores `program` and `modules`. */
  readonly isProgram?: boolean;
  /** `nowMs` of its inputs counts from 1970, as Date does, and not from a world's beginning. */
  readonly isRealTime?: boolean;
  /** Only a run that cannot cost points may set this. */
  readonly fewTurns?: FewTurns;
  /** A client has one operation at a time, so far fewer effects of one input are a flood. */
  readonly isClient?: boolean;
}

export interface BootInput {
  readonly kind: 'boot';
  readonly nowMs: number;
  readonly servers: readonly BoxId[];
  /** JSON text of an object. */
  readonly settings: WireText;
  readonly seed: number;
  readonly incarnation: number;
  readonly disk: readonly WireText[];
}

export type Input =
  | BootInput
  | {
    readonly kind: 'receive'; readonly nowMs: number;
    readonly from: BoxId; readonly message: WireText;
  }
  | {readonly kind: 'timer'; readonly nowMs: number}
  | {
    readonly kind: 'call'; readonly nowMs: number;
    readonly callId: number; readonly method: string; readonly arguments: WireText;
  };

/**
 * Returns the length of an input's JSON texts. A process of boxes gets a message or arguments as
 * values, and their length beside them (input-line.ts).
 */
export function dataLength(input: Input & {readonly length?: number}): number {
  switch (input.kind) {
    case 'receive': return input.length ?? input.message.length;
    case 'call': return input.length ?? input.arguments.length;
    case 'timer': return 0;
    case 'boot': return input.disk.reduce((sum, {length}) => sum + length, input.settings.length);
  }
}

/** What went wrong inside a box. After `fatal` faults the box answers nothing more. */
export type FaultKind =
  /** A function threw. */
  | 'throw'
  /** A program's goroutines or threads wait for ever. */
  | 'stuck'
  /** A promise was rejected and nobody listened. */
  | 'rejection'
  /** An import or a name that a server may not use. */
  | 'import'
  /** A state machine asked for a clock or chance. */
  | 'chance'
  /** A value that is not what the contract says, or not plain JSON. */
  | 'contract'
  /** An input that does not end: an endless loop or a storm of microtasks. */
  | 'loop'
  /** More turns and calls in one step than the kit waits for. */
  | 'work'
  /** Work that cannot be counted has used up the CPU time of a step. */
  | 'slow'
  /** Timers of no delay that set each other for ever. */
  | 'storm'
  /** Timers that send and set further timers, more and more of them. */
  | 'timers'
  /** More effects in answer to one input than any honest answer has. */
  | 'flood'
  /** `todo()`. */
  | 'not written'
  /** The file does not compile. */
  | 'syntax'
  /** A file that is needed is not there. */
  | 'missing'
  /** One of the kit's own files cannot be read. Another process is not believed about that. */
  | 'kit';

/** A box cuts the text of a fault to this length, and the host of a process takes no more. */
export const FAULT_TEXT_MAX = 10_000;

export interface Fault {
  readonly kind: 'fault';
  readonly fault: FaultKind;
  /** One sentence; the first line of what the student reads. */
  readonly text: string;
  /** Where in the student's files, as a person knows them; null if no frame of theirs is known. */
  readonly file: string | null;
  readonly line: number | null;
  /** The student's own frames, innermost first: 'advanceCommitIndex (skeleton/commit.ts:61)'. */
  readonly stack: readonly string[];
  /** For 'not written': which function of which lab. */
  readonly todo?: {readonly lab: number; readonly functionName: string};
  /** For 'loop': the loop has had only few turns, and might have ended with all of them. */
  readonly isEarly?: true;
  /** For 'contract': whether a value is no plain JSON. */
  readonly isOfJson?: boolean;
  /** For 'syntax': the column at which TypeScript's parser gave up. */
  readonly column?: number;
  /** True if a student's file was refused, or threw or was stopped while it was evaluated. */
  readonly isOfLoading?: boolean;
  /** For 'contract': a spoiled field of the state, and its writer, 'commit.learnCommitIndex'. */
  readonly field?: string;
  readonly writer?: string;
  /** For 'import' and 'missing': what was imported, '#solution/log'. */
  readonly module?: string;
}

/** The student's code has called a given function with an argument that cannot work. */
export interface WrongCall {
  /** The call as code: 'setTimeout(…, NaN)'. */
  readonly call: string;
  /** A sentence on what is wrong with the argument. */
  readonly problem: string;
  /** The student's innermost frame, or '' if none is known. */
  readonly frame: string;
}

/**
 * A box reports its first wrong call on the first effect of an input. An effect of its own would
 * move crash points and counts, and with them verdicts.
 */
export type Effect = BareEffect & {readonly wrongCall?: WrongCall};

type BareEffect =
  | {readonly kind: 'send'; readonly to: BoxId; readonly message: WireText}
  | {readonly kind: 'append'; readonly record: WireText}
  | {readonly kind: 'sync'}
  | {readonly kind: 'rewrite'; readonly records: readonly WireText[]}
  | {
    readonly kind: 'apply';
    readonly index: number; readonly term: number; readonly command: WireText;
  }
  | {readonly kind: 'restore'; readonly index: number; readonly snapshot: WireText}
  /**
   * The box's one alarm, in its own time; it replaces the former. null: never.
   * `idleRings` counts the old tickers that rang in this input before its last timer did.
   */
  | {readonly kind: 'arm'; readonly atMs: number | null; readonly idleRings?: number}
  | {readonly kind: 'result'; readonly callId: number; readonly value: WireText}
  | {readonly kind: 'reject'; readonly callId: number; readonly error: string}
  /** Both are JSON text: an object of the fields that changed; `{from, entries}` of the log. */
  | {readonly kind: 'changed'; readonly fields: WireText; readonly log: WireText | null}
  | {readonly kind: 'log'; readonly line: string}
  | DelayReport
  | Fault;

/** The given half of a server writes these lines into the trace. */
const GIVEN_LINE = /^(?:ignores a message of unknown type|the state machine threw at index \d+): /;

/** Whether an effect is a line that the student's code has printed. */
export function isPrint(effect: Effect): effect is Extract<Effect, {kind: 'log'}> {
  return effect.kind === 'log' && !GIVEN_LINE.test(effect.line);
}

export interface Print {
  /** The box that printed it, or 'the program'. */
  readonly who: string;
  /** The world's time. A search of schedules has none. */
  readonly atMs: number | null;
  readonly text: string;
  /** True if the test has crashed the server at an earlier effect of the same input. */
  readonly isAfterCrash?: true;
}

/** A program's error output has this name if no server can be named. */
export const WHOLE_PROGRAM = 'the program';

/** One input of one incarnation of one box. Keys are unique in a host, never reused. */
export interface BoxInput {
  /** Which running box: a number that the world draws anew at every boot. */
  readonly box: number;
  readonly input: Input;
  /** With 'boot' only: what to run. */
  readonly spec?: BoxSpec;
  /** The line of a student's that this one input runs without; see tutor/quiz/own-lines.ts. */
  readonly leftOut?: number;
  /** The input took more CPU time than this in an earlier process. It fails without running. */
  readonly passedLimitMs?: number;
}

/** The same input for a box that another host knows by another number. */
export function givenTo(box: number, {input, spec}: BoxInput): BoxInput {
  // Written out: of these there are millions, and a spread makes objects that are slow to read.
  return spec === undefined ? {box, input} : {box, input, spec};
}

/** Effects of each input of a batch, in the batch's order. */
export type BatchEffects = readonly (readonly Effect[])[];

/** Runs boxes. One host may serve many worlds at once. */
export interface Host {
  readonly name: 'in-process' | 'process';
  /** A number no other box of this host has. */
  newBox(): number;
  /**
   * Gives a batch of inputs, in order, and returns their effects. A host that can answers at once;
   * it must then be called from a macrotask, so that it can drain microtasks.
   *
   * @param expected the effects that the caller predicts. If the answer has exactly their JSON, a
   * host may return this object, which saves parsing the answer. A host may also ignore it.
   * @throws HostDied when the other side is gone.
   */
  step(
    batch: readonly BoxInput[], expected?: BatchEffects,
  ): BatchEffects | Promise<BatchEffects>;
  /** Forgets a box that crashed or whose world is over. */
  drop(box: number): void;
  /** Ends whatever runs. Called once, after the last world. */
  close(): Promise<void>;
  /** A host of programs has it, because nothing keeps those from a real clock. */
  checkedRun?(): CheckedRun;
  /** A host of programs serves only lab 12. This one runs the other labs of the same command. */
  readonly hostForTypeScript?: Host | undefined;
}

/** A host for one run. */
export interface CheckedRun {
  readonly host: Host;
  /** The program wrote these lines to standard error before its first input. */
  readonly startLines?: readonly string[];
  /** Throws if the run's boxes do not do the same when they get their inputs again. */
  check(): Promise<void>;
}

/** The CPU time of one step. It is the last resort for work that work-limit.ts cannot count. */
export const INPUT_CPU_LIMIT_MS = 5_000;

export function describeSlowness(limitMs: number): string {
  return `over ${limitMs / 1000} s of CPU time for one step`;
}

/** Which limit it was that ended a process; 'process' is all else. */
export type DeathCause = 'time' | 'memory' | 'output' | 'process';

/** The process behind a host is gone, or did not answer in time. Never points, never a pass. */
export class HostDied extends Error {
  override readonly name = 'HostDied';

  constructor(message: string, override readonly cause: DeathCause = 'process') {
    super(message);
  }
}

/**
 * A box cannot read one of the kit's own files or packages.
 *
 * A fault is the kit's only by this class, because any code can give an error a name.
 */
export class KitDamaged extends Error {
  override readonly name = 'KitDamaged';
}

/** A program in another language was ended. The message has the form "did this — the rule". */
export class ProgramDied extends HostDied {
  /** The student's frames, innermost first, if the program has printed a traceback. */
  stackOfProgram: readonly string[] = [];

  /** @param errorLines its last lines on standard error. */
  constructor(
    message: string, cause: DeathCause | undefined, readonly errorLines: readonly string[],
  ) {
    super(message, cause);
  }

  withStack(frames: readonly string[]): this {
    this.stackOfProgram = frames;
    return this;
  }
}
