/**
 * The commands that a player sends to a live cluster, and the frames that come back.
 *
 * Promises: each command is answered by one frame, whose size does not grow with idle time.
 * Read next: extras/site/engine/live-cluster.ts; page/live-show.ts.
 */
import type {Timeline} from '../../feedback/picture/timeline';
import type {Safety} from '../play/safety';
import type {Commentary} from './commentary/commentator';

/** Only a student's servers can have their own timers, which timing.ts sets. */
export type TimerOwner = 'kit' | 'own';

export type LiveCommand =
  /** Goes to the end of the run that an address holds. */
  | {readonly kind: 'open'; readonly address: string}
  /** The kit supplies the timers by default. */
  | {
    readonly kind: 'begin'; readonly seed: number; readonly rulesOff: readonly string[];
    readonly timers?: TimerOwner;
  }
  /** Plays a story of the model up to a time, by default its end, and hands the cluster over. */
  | {readonly kind: 'take over'; readonly story: string; readonly atMs?: number}
  /** Shows a time. After the end of the run, the cluster runs on to it. */
  | {readonly kind: 'show'; readonly atMs: number}
  /** Goes on to a time like 'show', but stops where a rule breaks or damage is done. */
  | {readonly kind: 'play'; readonly atMs: number}
  /** Shows the next or the previous time at which something happens. */
  | {readonly kind: 'step'; readonly direction: 1 | -1}
  /** Plays lines of a story at the time shown. They replace whatever came after it. */
  | {readonly kind: 'act'; readonly lines: readonly string[]}
  /** Loses a message that is under way. It has this position in the last frame's flights. */
  | {readonly kind: 'drop'; readonly flight: number}
  /** Asks for the frame's `address`. A whole one also has the run after the time shown. */
  | {readonly kind: 'link'; readonly isWhole?: true};

export interface LiveFrame {
  readonly atMs: number;
  /** The visitor has had the cluster since this time, and cannot go back beyond it. */
  readonly firstMs: number;
  /** This counts the moves of the whole run. */
  readonly moveCount: number;
  /** It has the events around `atMs`. Its `startMs`, `endMs` and `spans` cover the whole run. */
  readonly timeline: Timeline;
  readonly rulesOff: readonly string[];
  readonly timers: TimerOwner;
  readonly safety: Safety;
  /** These are the times of the findings in `safety`, oldest first. */
  readonly alarmsMs: readonly number[];
  readonly commentary: Commentary;
  /** Counts the writes that were submitted up to `atMs`. */
  readonly submittedWrites: number;
  /** Says why the command did nothing, or why the run cannot go on. */
  readonly remark?: string;
  /** True if the run cannot go on from here. */
  readonly hasEnded: boolean;
  /** The report of a test, once a student's code has broken a rule or has thrown. */
  readonly report?: string;
  /** The model has not opened an address, because that run had a student's own timers. */
  readonly needsOwnCode?: true;
  /** It repeats the run up to `atMs`. */
  readonly address?: string;
}

export interface ClusterLink {
  send(command: LiveCommand): Promise<LiveFrame>;
  end(): void;
}
