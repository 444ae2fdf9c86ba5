/**
 * The line between a box and the program that runs inside it.
 *
 * A program (the given half of a server, or a scripted object of labs 1 and 2) is booted with a
 * GuestContext and answers inputs by calling it. Whatever it hands over is turned into JSON text on
 * the spot, and what is not plain JSON is refused there, naming the path.
 * Hides: hosts, virtual time, the world. A program never knows which host it runs in.
 * Read next: box.ts, which says what leaves the box.
 */
import type {Json} from './json';

/**
 * A program acts through its context. Each call becomes one effect, in order.
 *
 * A program may name the types of the messages that it sends, of its settings, and of its records.
 */
export interface GuestContext<
  Sent = unknown, Settings = {readonly [key: string]: Json}, Stored = Json,
> {
  /** The name of this box, such as 'S1'. */
  readonly self: string;
  /** All boxes of the same kind, this one included. */
  readonly servers: readonly string[];
  /** What the scenario fixes for every box: numbers in ms, counts, switches. */
  readonly settings: Settings;
  /** The records that survived, oldest first. Empty on the first boot. */
  readonly disk: readonly Stored[];
  /** Bytes of the text of these records. */
  readonly diskBytes: number;
  /** 0 on the first boot, one more after each restart. */
  readonly incarnation: number;
  /** Whether to go on after a harmless breach of the contract. */
  readonly isLenient?: boolean;
  /** This box's time in ms, as traces count it: from 0. The program's own `Date` is a real one. */
  now(): number;
  /** Reports the delay of each new timer of this box, as the program passed it. */
  watchDelays?(listener: (delayMs: number) => void): void;
  /** Seeded from (seed, box, incarnation): uniform in [0, 1). */
  random(): number;

  send(to: string, message: Sent): void;
  /** Returns the bytes of the record's text. */
  append(record: unknown): number;
  sync(): void;
  /** Returns the bytes of the records' texts. */
  rewrite(records: readonly unknown[]): number;
  apply(index: number, term: number, command: unknown): void;
  restore(index: number, snapshot: unknown): void;
  result(callId: number, value: unknown): void;
  reject(callId: number, error: string): void;
  /** State fields that changed, and the log's changed suffix, if any. */
  changed(
    fields: object, log?: {readonly from: number; readonly entries: readonly unknown[]},
  ): void;
  log(line: string): void;
  /**
   * Notes a call of a given function with an argument that cannot work. This fails nothing, but a
   * later failure shows the call.
   *
   * @param problem is a sentence: 'S9 is not one of server.others.'
   */
  readonly noteWrongCall?: (call: string, problem: string) => void;
  /** Ends this box as if nobody had caught the error. None of the student's code runs after it. */
  readonly halt?: (error: Error) => void;
  /** Says that a long input gets somewhere, which begins a new step with new limits. */
  readonly progress?: () => void;
  /**
   * Says that this box does the work of thousands of inputs in one. From now on it may take longer
   * between two calls of `progress`, and only its first printed lines are kept.
   */
  readonly beginLongWork?: () => void;
  /** Runs a call whose timers are needed for at most this long, so that old ones can be found. */
  readonly runWithLease?: (leftMs: number, call: () => void) => void;
  /**
   * Evaluates a module of the import table again, with all that it imports, as a restart would.
   * The copy shares no variable with the running program. The default is the program itself.
   */
  loadAgain(module?: string): object;
}

/** A running program. It may name the type of the messages that it receives. */
export interface Guest<Received = Json> {
  receive(from: string, message: Received): void;
  call(callId: number, method: string, args: Json): void;
  /**
   * The input has run, a timer's callback among them, and so have its microtasks: the place to let
   * out what it has gathered. What this causes runs too, and then it is called again for as long
   * as there is more.
   */
  settle?(isAgain?: boolean): void;
  readonly isUnsettled?: boolean;
  /**
   * The input has done its share of a long work, and the rest waits for the next: whatever comes,
   * or a timer input, which the box then asks for at once.
   */
  readonly hasMore?: boolean;
}

/** What a program's module exports. */
export interface Program {
  boot(context: GuestContext): Guest;
}

/**
 * A rule of the contract was broken by a value a function of the student returned. The host adds
 * the file and the line where that function stands.
 */
export class ContractError extends Error {
  override readonly name = 'ContractError';

  constructor(
    message: string,
    /**
     * Where to look: the module as imported ('#solution/election') and the function's name. With
     * `isOnStack` the value was an argument, and the host shows the line of that call.
     */
    readonly culprit: {
      readonly module: string; readonly function: string; readonly isOnStack?: boolean;
      /** The field of the state that the function has spoiled. */
      readonly field?: string;
    },
    /** Whether a value is no plain JSON. */
    readonly isOfJson = false,
  ) {
    super(message);
    // Boxes share it, and who catches this could else write on it.
    Object.freeze(culprit);
  }
}

/** Thrown by `todo()`: the student has not written this function yet. */
export class NotWritten extends Error {
  override readonly name = 'NotWritten';

  constructor(readonly lab: number, readonly functionName: string) {
    // A student's own tests have mocha's `describe` as their function.
    const missing = functionName === 'describe' ? 'This test' : `${functionName}()`;
    super(`${missing} is not written yet (lab ${lab})`);
  }
}
