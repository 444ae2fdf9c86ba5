/**
 * One run of the live cluster, with its timeline. It can show any time that it has reached.
 *
 * Promises: the cost and the size of a frame do not grow with idle time.
 * Read next: tutor/play/live-run.ts; live-cluster.ts, which replaces the run to change its past.
 */
import {cursorAtTime, lastReached} from '../../../feedback/picture/timeline';
import type {DrawnFlight, Timeline} from '../../../feedback/picture/timeline';
import {timelineBetween} from '../../../feedback/picture/timeline-end';
import {TimelineRecorder} from '../../../feedback/picture/timeline-recorder';
import {Commentator} from '../../../tutor/player/commentary/commentator';
import {LiveRun} from '../../../tutor/play/live-run';
import type {LiveOptions} from '../../../tutor/play/live-run';
import {safetyOf} from '../../../tutor/play/safety';
import {notWrittenYet} from '../../../feedback/report/not-written';
import type {ScenarioResult} from '../../../scenario/outcome';
import {TRAVEL_MS} from '../../../scenario/stories/free-run';
import type {AnyAct, Story} from '../../../scenario/stories/story';
import type {Trace} from '../../../world/trace';
import type {LiveFrame, TimerOwner} from '../../../tutor/player/live-commands';
import {ACTS_MAX, LIVE_MS_MAX} from './live-story';
import {SpanSummary} from './span-summary';
import {TimedActs} from './timed-acts';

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
  readonly commentator: Commentator;
}

export class WatchedRun {
  /** A broken rule gives the run a new trace. */
  private readonly recordingsByTrace = new WeakMap<Trace, Recording>();
  readonly acts: TimedActs;

  private constructor(readonly live: LiveRun, private readonly opening: Story<AnyAct>) {
    this.acts = new TimedActs(opening.rulesOff ?? []);
  }

  /** Plays the story, as far as the run can go. */
  static async begin(story: Story<AnyAct>, options: LiveOptions): Promise<WatchedRun> {
    const {acts, remarks: _remarks, ...rest} = story;
    const opening = {...rest, acts: []};
    const run = new WatchedRun(await LiveRun.begin(opening, {...options, isBrief: true}), opening);
    await run.play(acts);
    return run;
  }

  storyUntil(atMs: number): Story<AnyAct> {
    return {...this.opening, acts: this.acts.until(atMs)};
  }

  /** These are the times at which a rule first broke, and at which damage was done. */
  get alarmsMs(): readonly number[] {
    const {firstFailure, damage} = this.live.now;
    const harmMs = damage?.harm.map(finding => finding.atMs) ?? [];
    return firstFailure === undefined ? harmMs : [firstFailure.atMs, ...harmMs];
  }

  get timers(): TimerOwner {
    return this.opening.ownTimers === undefined ? 'kit' : 'own';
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
      await this.move({kind: 'run', ms: untilMs - this.endMs});
    }
  }

  get timeline(): Timeline {
    const {recorder, summary} = this.recording;
    const timeline = recorder.record(this.endMs);
    return {...timeline, spans: summary.update(timeline.spans)};
  }

  private get recording(): Recording {
    const {trace, moment} = this.live.now;
    const recording = this.recordingsByTrace.get(trace) ?? {
      recorder: new TimelineRecorder(trace, moment.servers.map(({row: {id}}) => ({id}))),
      summary: new SpanSummary(),
      commentator: new Commentator({timesWrites: this.timers === 'own'}),
    };
    this.recordingsByTrace.set(trace, recording);
    return recording;
  }

  frameAt(atMs: number): LiveFrame {
    const {acts, timeline} = this;
    const frame = {
      atMs,
      firstMs: acts.firstMs,
      moveCount: acts.moveCount,
      timeline: this.timelineAround(timeline, atMs),
      commentary: this.recording.commentator.update(timeline).at(atMs),
      rulesOff: acts.rulesOffAt(atMs),
      timers: this.timers,
      alarmsMs: this.alarmsMs.filter(alarmMs => alarmMs <= atMs),
      safety: safetyOf(this.live.now, atMs),
      submittedWrites: acts.countWrites(atMs),
    };
    const remark = this.ending;
    if (remark === undefined || atMs < this.endMs) return {...frame, hasEnded: false};
    return {...frame, hasEnded: true, remark};
  }

  /** Gives the run's first failure, if it has happened by this time. */
  failureUntil(atMs: number): ScenarioResult | undefined {
    const result = this.live.brokenResult ?? this.live.now.ended;
    const failedAtMs = result?.shown.failure?.atMs ?? Infinity;
    return failedAtMs <= atMs ? result : undefined;
  }

  private async move(act: AnyAct): Promise<void> {
    await this.live.play(act);
    this.acts.add(act, this.endMs);
  }

  private timelineAround(whole: Timeline, atMs: number): Timeline {
    const {firstMs} = this.acts;
    // No message arrives during a move, so many moves in a row keep old messages under way.
    const sinceMs = this.acts.lastRunningMs(atMs) - RECENT_MS;
    // A lecture's messages may have waited from its beginning on.
    const first = sinceMs <= firstMs ? 0 : cursorAtTime(whole, sinceMs).event;
    const last = cursorAtTime(whole, atMs + 1).event;
    const sentBefore = (event: number): number =>
      lastReached(whole.flights, flight => flight.sentEvent < event) + 1;
    const flights = whole.flights.slice(sentBefore(first), sentBefore(last + 1))
      .map(flight => setTravelling(flight, firstMs));
    return timelineBetween({...whole, flights}, first, last + 1);
  }
}

/** No message waits for a person here, even if a move has sent it. */
function setTravelling(flight: DrawnFlight, firstMs: number): DrawnFlight {
  const travelling = {...flight, heldMs: TRAVEL_MS};
  return flight.sentMs < firstMs ? {...travelling, releasedAtMs: firstMs} : travelling;
}
