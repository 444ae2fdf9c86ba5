/**
 * Optional data that a protocol with logs gives to pictures. It draws nothing itself.
 *
 * A protocol without hints still gets every view: its table of servers takes the place of the logs.
 * Promises: hints accept whatever a student's server sent, and never throw.
 * Read next: protocols/raft/picture-hints.ts; feedback/picture/timeline-recorder.ts.
 */
import type {Fields} from './notation';

/** The state of a server with a log. */
export interface ServerHint {
  readonly role: string;
  readonly term: number;
  /** A few words beside the name: 'voted for S1'. */
  readonly remark: string;
  readonly commitIndex: number;
  /** The last index that a snapshot has replaced, or 0. */
  readonly snapshotIndex: number;
  /** A leader's nextIndex and matchIndex, by follower. */
  readonly progress?: Readonly<Record<string, readonly [next: number, match: number]>>;
}

export interface MessageHint {
  /** One or two characters inside its dot. */
  readonly sign: string;
  /** Its line in the legend. Default: its type. */
  readonly meaning?: string;
  /** The part of the sender's log that it reveals. */
  readonly claimedLog?: {readonly from: number; readonly entries: readonly unknown[]};
  readonly isAnswer: boolean;
  readonly term?: number;
  /** Names the client's command that it carries. Entries with that command have the same id. */
  readonly commandId?: CommandId;
}

export interface CommandId {
  readonly session: string;
  readonly serial: number;
}

export interface EntryHint {
  /** The command in a few characters. */
  readonly text: string;
  readonly commandId?: CommandId;
}

export interface OperationHint {
  /** 'append "a" to x'. */
  readonly text: string;
  /** Operations with the same topic can contradict each other: the key. */
  readonly topic: string;
  /** Whether the test gives it straight to a leader. */
  readonly isSubmitted?: boolean;
}

export interface OutcomeHint {
  readonly text: string;
  /** The index up to which a read saw the log, or that a submitted command got. */
  readonly index?: number;
  /** The term of a submitted command. It is done when that entry is applied. */
  readonly term?: number;
}

export interface PictureHints {
  /** Undefined for a box that is no server. */
  server(state: Fields): ServerHint | undefined;
  entry(command: unknown): EntryHint;
  message(message: Fields): MessageHint;
  /** Undefined for a call that is no operation of a client. */
  operation(method: string, given: Fields): OperationHint | undefined;
  outcome(value: unknown): OutcomeHint;
  /** Counts the restarts of the election timer. Undefined while the server needs no such timer. */
  timerRestarts(state: Fields): number | undefined;
  /** The longest election timeout, from the settings of a boot. */
  longestTimeoutMs(settings: Fields): number;
}
