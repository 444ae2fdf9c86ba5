/**
 * A whole run as plain JSON, and a moment in it. All views draw from these two alone.
 *
 * Events are numbered from 0. An event is an input with all its effects, a crash, or an act.
 * Read next: timeline-recorder.ts, which makes a timeline; frame.ts, which reads one.
 */

export interface Timeline {
  /** Servers first, then clients. */
  readonly boxes: readonly BoxTrack[];
  /** The number of `events[0]`. A very long run has lost the events before it. */
  readonly firstEvent: number;
  readonly events: readonly RunEvent[];
  readonly flights: readonly DrawnFlight[];
  readonly entries: readonly DrawnEntry[];
  readonly spans: readonly Span[];
  readonly operations: readonly DrawnOperation[];
  readonly cuts: readonly CutLinks[];
  readonly startMs: number;
  readonly endMs: number;
  /** The heading of the table that takes the place of the logs. Absent: the grid shows logs. */
  readonly tableTitle?: string;
  /** The event in which a rule broke. */
  readonly failedEvent?: number;
  /** Boxes that the failure names. */
  readonly blamedBoxes: readonly string[];
}

export interface Cursor {
  /** The last event that has happened. */
  readonly event: number;
  /** Lies between that event and the next. */
  readonly atMs: number;
  /** Changes after this event are marked as new. Default: the event before. */
  readonly sinceEvent?: number;
}

export interface BoxTrack {
  readonly name: string;
  readonly isClient: boolean;
  readonly states: readonly BoxState[];
  readonly timers: readonly TimerState[];
}

export type BoxLook = 'absent' | 'quiet' | 'rising' | 'leading' | 'paused' | 'down' | 'played';

export interface BoxState {
  /** The state holds from this event on. */
  readonly event: number;
  readonly look: BoxLook;
  readonly role: string;
  readonly term?: number;
  /** 'voted for S1', 'ballot 4'. A server that the test plays has its last message here. */
  readonly remark: string;
  /** The position of its last log entry in `entries`, or -1. */
  readonly lastEntry: number;
  readonly commitIndex: number;
  readonly snapshotIndex: number;
  /** A leader's nextIndex and matchIndex, by follower. */
  readonly progress?: Readonly<Record<string, readonly [next: number, match: number]>>;
  /** In lab 13, the voters of its own latest configuration: 'S1 S2 S3'. */
  readonly voters?: string;
  /** Its row in the table that takes the place of the logs. */
  readonly cells?: Readonly<Record<string, string>>;
}

export interface TimerState {
  readonly event: number;
  readonly atMs: number;
  /** Null: no timer is set. */
  readonly leftMs: number | null;
  readonly fullMs: number;
  /** The ms that the timer loses per ms of the world. */
  readonly rate: number;
}

/** Logs are linked lists that share their beginnings, so any past log is one number. */
export interface DrawnEntry {
  readonly index: number;
  readonly term: number;
  readonly text: string;
  /** The position of the entry before it in `entries`, or -1. */
  readonly previous: number;
  readonly command?: ClientCommand;
}

/** Ties an operation to its log entries. */
export interface ClientCommand {
  readonly id: number;
  /** 'C1 #4'. */
  readonly label: string;
}

/** The list of steps shows events from some weight on, and folds the lighter ones. */
export const WEIGHT = {idle: 0, heartbeat: 1, plain: 2, news: 3, landmark: 4, key: 5} as const;

export interface RunEvent {
  readonly atMs: number;
  /** Empty for an act that concerns several boxes. */
  box: string;
  kind: 'act' | 'crash' | 'message' | 'other';
  weight: number;
  /** The input or the act. */
  readonly cause: string;
  /** Its changes in few words: 'leads term 2'. */
  result: string;
  /** Every further step of the event. */
  readonly details: string[];
  /** Whether the test, or the person who plays, did it. */
  isAct?: true;
  /** Whether the failure speaks of it. */
  isBlamed?: true;
}

export interface DrawnFlight {
  readonly from: string;
  readonly to: string;
  readonly text: string;
  readonly sign: string;
  /** Its line in the legend: 'vote request'. */
  readonly meaning: string;
  readonly look: 'request' | 'answer' | 'heartbeat';
  readonly term?: number;
  readonly sentEvent: number;
  readonly sentMs: number;
  /** Absent while it is under way. */
  end?: {readonly event: number; readonly atMs: number; readonly fate: string};
  /** Present if it is held: the time that it will take, or null if it waits for a person. */
  heldMs?: number | null;
  /** A message that has waited for a person travels on from this time. */
  readonly releasedAtMs?: number;
}

/** The fate of a flight that was delivered. */
export const ARRIVED = 'arrives';

/** A stretch of time in which a box leads, is down, is cut off, and so on. */
export interface Span {
  readonly box: string;
  readonly look: BoxLook | 'cut' | 'operation';
  readonly text: string;
  readonly term?: number;
  readonly fromMs: number;
  /** Absent: until the end. */
  toMs?: number;
}

export interface DrawnOperation {
  readonly box: string;
  readonly text: string;
  readonly topic: string;
  readonly startEvent: number;
  readonly startMs: number;
  /** Absent if it never returned. */
  end?: {readonly event: number; readonly atMs: number; readonly outcome: string};
  command?: ClientCommand;
  /** The log index that it wrote, or up to which it read. */
  index?: number;
  /** The term of the entry that it wrote. */
  term?: number;
  /** Whether the test gave it straight to a leader. */
  readonly isSubmitted?: true;
  /** Counts the messages that the client sent for it. */
  sends: number;
  isBlamed?: true;
}

export interface CutLinks {
  readonly event: number;
  readonly links: readonly (readonly [from: string, to: string])[];
}

/** A moment of a story at which a lecturer stops. */
export interface Stop {
  readonly atMs: number;
  readonly remark: string;
}

/** False if the test has only called one object. */
export function showsCluster({boxes}: Timeline): boolean {
  return boxes.length > 1 || boxes.some(box => box.states.some(state => state.lastEntry >= 0));
}

/** The position of the last item that `isReached` accepts, or -1. It must accept a prefix. */
export function lastReached<Item>(
  items: readonly Item[], isReached: (item: Item) => boolean,
): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isReached(items[middle]!)) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** The moment at which everything up to a time has happened. */
export function cursorAtTime({events, firstEvent}: Timeline, atMs: number): Cursor {
  return {event: firstEvent + Math.max(0, lastReached(events, one => one.atMs <= atMs)), atMs};
}

export function cursorAtEvent({events, firstEvent, startMs}: Timeline, event: number): Cursor {
  return {event, atMs: events[event - firstEvent]?.atMs ?? startMs};
}
