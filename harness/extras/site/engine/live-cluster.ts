/**
 * The live cluster of a player. It answers each command with a frame.
 *
 * Promises: a refused command leaves the run as it was. Looking at the past replays nothing.
 * Read next: live-messages.ts; watched-run.ts.
 */
import type {Host} from '../../../host/box';
import {timerAt} from '../../../feedback/picture/frame';
import {WEIGHT, cursorAtTime} from '../../../feedback/picture/timeline';
import type {DrawnFlight, RunEvent} from '../../../feedback/picture/timeline';
import type {LiveCommand, LiveFrame} from '../../../tutor/player/live-commands';
import {TOO_LONG, addressOf} from '../../../tutor/play/address';
import {modelSubject} from '../../../tutor/play/model/model-subject';
import {readActs, readStory} from '../../../protocols';
import type {ScenarioResult} from '../../../scenario/outcome';
import type {Subject} from '../../../scenario/subject';
import {RUNNING} from '../../../scenario/stories/free-run';
import {nameBySendingTime} from '../../../scenario/stories/message-names';
import {durationOfActs} from '../../../scenario/stories/story';
import type {AnyAct, Story} from '../../../scenario/stories/story';
import {WrongUse} from '../../../system/wrong-use';
import {
  EMPTY_STORY, TIMEOUTS, TIMEOUT_MS_MIN, expectLiveStory, isPageMove, readLiveStory,
  storyWithOwnTimers,
} from './live-story';
import {WatchedRun} from './watched-run';

/** A new run is first shown this long before its first election. */
const LEAD_IN_MS = 40;
/** Some timer fires within this time, unless all servers are down. */
const STEP_MS_MAX = 1_000;
const HANDING_OVER = `${TIMEOUTS}\nthe messages travel on`;
/** This story calls all the functions that a cluster needs. */
const TRIAL = `S1 stands for election
  run for 100 ms
  submit x=1 to S1
  run for 200 ms
  S2 stands for election
  run for 200 ms`;

/** A student's servers. They run in place of the model, and have no switches. */
export interface OwnCode {
  readonly subject: Subject;
  /** The model's worker is too small for the code that writes a report. */
  writeReport(failure: ScenarioResult): string;
}

export class LiveCluster {
  private current: WatchedRun | undefined;
  private atMs = 0;

  constructor(private readonly host: Host, private readonly ownCode?: OwnCode) {}

  /** @throws WrongUse if the servers do not start, or lack a function. */
  async expectRunnable(): Promise<void> {
    const trial = await this.replay({...EMPTY_STORY, acts: readActs(TRIAL, EMPTY_STORY.servers)});
    trial.live.end();
    const isUnwritten = trial.live.now.ended?.verdict === 'not written';
    if (isUnwritten || trial.endMs === 0) throw new WrongUse(trial.ending);
  }

  /** @throws WrongUse, UnreadableStory */
  async answer(command: LiveCommand): Promise<LiveFrame> {
    switch (command.kind) {
      case 'begin':
        if (command.timers === 'own') return this.beginWithOwnTimers(command.seed);
        return this.begin(command.seed, command.rulesOff);
      case 'open': return this.open(command.address);
      case 'take over': return this.takeOver(command.story, command.atMs);
      case 'show': return this.show(command.atMs);
      case 'play': return this.playUntil(command.atMs);
      case 'step': return command.direction === 1 ? this.stepOn() : this.stepBack();
      case 'act': return this.act(readActs(command.lines.join('\n'), this.servers));
      case 'drop': return this.drop(command.flight);
      case 'link': {
        const story = this.run.storyUntil(command.isWhole ? Infinity : this.atMs);
        return {...this.frame, address: addressOf(story)};
      }
    }
  }

  private get run(): WatchedRun {
    if (this.current === undefined) throw new WrongUse('no run has begun');
    return this.current;
  }

  private get frame(): LiveFrame {
    const {run, atMs, ownCode} = this;
    const frame = run.frameAt(atMs);
    const failure = run.failureUntil(atMs);
    if (ownCode === undefined || failure === undefined) return frame;
    return {...frame, report: ownCode.writeReport(failure)};
  }

  private get servers(): number {
    return this.run.live.now.moment.servers.length;
  }

  private async begin(seed: number, rulesOff: readonly string[]): Promise<LiveFrame> {
    const timeouts: AnyAct = {kind: 'timeouts', shortestMs: TIMEOUT_MS_MIN, seed: seed >>> 0};
    const acts: readonly AnyAct[] = [timeouts, {kind: 'run', ms: 1}];
    const run = await this.replay({...EMPTY_STORY, rulesOff, acts});
    const {timeline, endMs} = run;
    const cursor = cursorAtTime(timeline, endMs);
    const timersMs = timeline.boxes.map(box => timerAt(box, cursor)?.leftMs ?? 0);
    await run.runUntil(endMs + Math.min(...timersMs) - LEAD_IN_MS);
    return this.adopt(run);
  }

  /** A student's timers may tick without any effect, so only a run shows the first election. */
  private async beginWithOwnTimers(seed: number): Promise<LiveFrame> {
    if (this.ownCode === undefined) throw new WrongUse('the model has no timers of its own');
    const story = storyWithOwnTimers(seed >>> 0);
    const trial = await this.replay({...story, acts: [{kind: 'run', ms: 2 * TIMEOUT_MS_MIN}]});
    trial.live.end();
    const firstNewsMs = trial.timeline.flights[0]?.sentMs ?? trial.endMs;
    const ms = Math.max(1, firstNewsMs - LEAD_IN_MS);
    return this.adopt(await this.replay({...story, acts: [{kind: 'run', ms}]}));
  }

  private async open(address: string): Promise<LiveFrame> {
    const story = readLiveStory(address);
    if (story.ownTimers !== undefined && this.ownCode === undefined) {
      return {...this.frame, needsOwnCode: true};
    }
    const run = await this.replay(story);
    const {ended} = run.live.now;
    const isCutShort = run.endMs < durationOfActs(story.acts) && ended === undefined;
    const isStillborn = run.endMs === 0 && ended !== undefined;
    if (!isCutShort && !isStillborn) return this.adopt(run);
    run.live.end();
    if (isCutShort) throw new WrongUse(TOO_LONG);
    throw new WrongUse(`the servers of this address cannot start. ${run.ending}`);
  }

  private async takeOver(text: string, atMs = Infinity): Promise<LiveFrame> {
    const whole = await this.replay(expectLiveStory(readStory(text)));
    whole.live.end();
    const story = whole.storyUntil(Math.floor(atMs));
    const acts = [...story.acts, ...readActs(HANDING_OVER, story.servers)];
    return this.adopt(await this.replay({...story, acts}));
  }

  private async playUntil(atMs: number): Promise<LiveFrame> {
    const fromMs = this.atMs;
    await this.show(atMs);
    const alarmsMs = this.run.alarmsMs.filter(alarmMs => alarmMs > fromMs);
    this.atMs = Math.min(this.atMs, ...alarmsMs);
    return this.frame;
  }

  private async show(atMs: number): Promise<LiveFrame> {
    if (!Number.isFinite(atMs)) throw new WrongUse(`${atMs} is not a time`);
    const wantedMs = Math.max(this.run.acts.firstMs, Math.floor(atMs));
    await this.run.runUntil(wantedMs);
    this.atMs = Math.min(wantedMs, this.run.endMs);
    return this.frame;
  }

  private async stepOn(): Promise<LiveFrame> {
    for (let atMs = this.atMs + 1; atMs <= this.atMs + STEP_MS_MAX; atMs++) {
      await this.run.runUntil(atMs);
      if (atMs > this.run.endMs || this.lastEventMs(atMs) === atMs) return this.show(atMs);
    }
    return {...this.frame, remark: 'Nothing happens until a server starts.'};
  }

  private stepBack(): Promise<LiveFrame> {
    return this.show(this.lastEventMs(this.atMs - 1));
  }

  private lastEventMs(untilMs: number): number {
    const {timeline} = this.run;
    let {event} = cursorAtTime(timeline, untilMs);
    while (event > 0 && !isWorthAStep(timeline.events[event]!)) event--;
    return timeline.events[event]?.atMs ?? 0;
  }

  private async act(acts: readonly AnyAct[]): Promise<LiveFrame> {
    if (!acts.every(isPageMove)) throw new WrongUse('this page cannot make that move');
    if (acts[0] === undefined) return this.frame;
    let {run} = this;
    if (this.atMs < run.endMs) run = await this.replay(run.storyUntil(this.atMs));
    const reason = run.live.whyImpossible(acts[0]);
    if (reason !== undefined && acts.length === 1) {
      if (run !== this.run) run.live.end();
      return {...this.frame, remark: `Nothing happened, ${reason}.`};
    }
    await run.play(acts);
    return this.adopt(run);
  }

  private async drop(position: number): Promise<LiveFrame> {
    const {frame} = this;
    const {flights} = frame.timeline;
    const chosen = flights[position];
    if (chosen === undefined || !isUnderWay(chosen, frame.atMs)) {
      return {...frame, remark: 'That message is no longer under way.'};
    }
    const {from, to, sentMs} = chosen;
    const sentTogether = flights
      .filter(flight => flight.from === from && flight.to === to && flight.sentMs === sentMs)
      .filter(flight => isUnderWay(flight, frame.atMs));
    const message = nameBySendingTime({atMs: sentMs, position: sentTogether.indexOf(chosen)});
    return this.act([{kind: 'lose', from, server: to, message}]);
  }

  private replay({rulesOff: named = [], ...story}: Story<AnyAct>): Promise<WatchedRun> {
    const {host, ownCode} = this;
    if (ownCode !== undefined) return WatchedRun.begin(story, {subject: ownCode.subject, host});
    const rulesOff = [...new Set(named)];
    return WatchedRun.begin({...story, rulesOff}, {subject: modelSubject(rulesOff), host});
  }

  private adopt(run: WatchedRun): LiveFrame {
    if (run !== this.current) this.current?.live.end();
    this.current = run;
    this.atMs = run.endMs;
    return this.frame;
  }
}

function isUnderWay({sentMs, end}: DrawnFlight, atMs: number): boolean {
  return sentMs <= atMs && (end === undefined || end.atMs > atMs);
}

function isWorthAStep({weight, cause}: RunEvent): boolean {
  return weight > WEIGHT.idle && cause !== RUNNING;
}
