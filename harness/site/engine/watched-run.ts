/**
 * One run of the front page's cluster, with its timeline. It can show any time that it has reached.
 *
 * Promises: the cost and the size of a frame do not grow with idle time.
 * Read next: tutor/play/live-run.ts; live-cluster.ts, which replaces the run to change its past.
 */
import {cursorAtTime, lastReached} from '../../picture/timeline';
import type {Timeline} from '../../picture/timeline';
import {timelineBetween} from '../../picture/timeline-end';
import {TimelineRecorder} from '../../picture/timeline-recorder';
import {LiveRun} from '../../tutor/play/live-run';
import type {LiveOptions} from '../../tutor/play/live-run';
import {safetyOf} from '../../tutor/play/safety';
import {raftActIn} from '../../protocols/raft/stories/raft-acts';
import {notWrittenYet} from '../../report/not-written';
import {TRAVEL_MS} from '../../stories/free-run';
import type {AnyAct} from '../../stories/story';
import type {Trace} from '../../world/trace';
import type {LiveFrame} from './live-messages';
import {ACTS_MAX, EMPTY_STORY, LIVE_MS_MAX} from './live-story';
import {SpanSummary} from './span-summary';

/** A frame has the events of this much time before it. */
const RECENT_MS = 5 * TRAVEL_MS;
/** The limits are checked at least this often. */
const PIECE_MS = 100;
/** A leader repeats all missing entries in each heartbeat, so time alone does not bound memory. */
const SENT_BYTES_MAX = 100_000_000;
const STEPS_MAX = 1_000_000;
const FULL = 'This run is as long as the page can hold. Go back, or start a new one.';

interface Recording {
  readonly recorder: TimelineRecorder;
  readonly summary: SpanSummary;
}

export class WatchedRun {
  /** A broken rule gives the run a new trace. */
  private readonly recordingsByTrace = new WeakMap<Trace, Recording>();
  private readonly submittedAtMs: number[] = [];
  private readonly movedAtMs = new Set<number>();

  private constructor(readonly live: LiveRun, readonly rulesOff: readonly string[]) {}

  static async begin(options: LiveOptions, rulesOff: readonly string[]): Promise<WatchedRun> {
    return new WatchedRun(await LiveRun.begin(EMPTY_STORY, {...options, isBrief: true}), rulesOff);
  }

  get endMs(): number {
    return this.live.now.moment.atMs;
  }

  /** Says why the run cannot go on. Undefined if it can. */
  get ending(): string | undefined {
    const {ended, trace, sentBytes = 0} = this.live.now;
    const {notWritten, failure} = ended?.shown ?? {};
    if (notWritten !== undefined) return `Lab ${notWritten.lab}'s ${notWrittenYet(notWritten)}.`;
    if (failure !== undefined) return failure.parts.claim;
    if (this.endMs >= LIVE_MS_MAX || this.live.playedActs.length >= ACTS_MAX) return FULL;
    if (sentBytes > SENT_BYTES_MAX || trace.length > STEPS_MAX) return FULL;
    return undefined;
  }

  /** Plays the acts, as far as the run can go. */
  async play(acts: readonly AnyAct[]): Promise<void> {
    for (const act of acts) {
      if (this.ending !== undefined) return;
      if (act.kind === 'run') await this.runUntil(this.endMs + act.ms);
      else await this.move(act);
    }
  }

  async runUntil(atMs: number): Promise<void> {
    while (this.endMs < atMs && this.ending === undefined) {
      const untilMs = Math.min(atMs, this.endMs + PIECE_MS, LIVE_MS_MAX);
      await this.live.play({kind: 'run', ms: untilMs - this.endMs});
    }
  }

  get timeline(): Timeline {
    const {trace, moment} = this.live.now;
    const recording = this.recordingsByTrace.get(trace) ?? {
      recorder: new TimelineRecorder(trace, moment.servers.map(({row: {id}}) => ({id}))),
      summary: new SpanSummary(),
    };
    this.recordingsByTrace.set(trace, recording);
    const timeline = recording.recorder.record(moment.atMs);
    return {...timeline, spans: recording.summary.update(timeline.spans)};
  }

  frameAt(atMs: number): LiveFrame {
    const frame = {
      atMs,
      timeline: this.timelineAround(atMs),
      rulesOff: this.rulesOff,
      safety: safetyOf(this.live.now, atMs),
      submittedWrites: lastReached(this.submittedAtMs, timeMs => timeMs <= atMs) + 1,
    };
    const remark = this.ending;
    if (remark === undefined || atMs < this.endMs) return {...frame, hasEnded: false};
    return {...frame, hasEnded: true, remark};
  }

  private async move(act: AnyAct): Promise<void> {
    await this.live.play(act);
    this.movedAtMs.add(this.endMs);
    const isWrite = act.kind === 'own' && raftActIn(act.line)?.kind === 'submit';
    if (isWrite) this.submittedAtMs.push(this.endMs);
  }

  private timelineAround(atMs: number): Timeline {
    const whole = this.timeline;
    // No message arrives during a move, so many moves in a row keep old messages under way.
    let ranAtMs = atMs;
    while (this.movedAtMs.has(ranAtMs)) ranAtMs--;
    const first = cursorAtTime(whole, ranAtMs - RECENT_MS).event;
    const last = cursorAtTime(whole, atMs + 1).event;
    const sentBefore = (event: number): number =>
      lastReached(whole.flights, flight => flight.sentEvent < event) + 1;
    // A message that a move has sent does not wait for a person here.
    const flights = whole.flights.slice(sentBefore(first), sentBefore(last + 1))
      .map(flight => ({...flight, heldMs: TRAVEL_MS}));
    return timelineBetween({...whole, flights}, first, last + 1);
  }
}
