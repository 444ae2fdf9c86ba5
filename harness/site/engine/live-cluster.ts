/**
 * The cluster of the front page. It answers each command with a frame.
 *
 * Promises: a refused command leaves the run as it was. Looking at the past replays nothing.
 * Read next: live-messages.ts; watched-run.ts.
 */
import type {Host} from '../../host/box';
import {timerAt} from '../../picture/frame';
import {WEIGHT, cursorAtTime} from '../../picture/timeline';
import type {DrawnFlight, RunEvent} from '../../picture/timeline';
import {TOO_LONG, addressOf} from '../../tutor/play/address';
import {modelSubject} from '../../tutor/play/model/model-subject';
import {readActs} from '../../protocols';
import type {Subject} from '../../scenario/subject';
import {RUNNING} from '../../stories/free-run';
import {nameBySendingTime} from '../../stories/message-names';
import {durationOfActs} from '../../stories/story';
import type {AnyAct} from '../../stories/story';
import {WrongUse} from '../../system/wrong-use';
import type {LiveCommand, LiveFrame} from './live-messages';
import {EMPTY_STORY, TIMEOUT_MS_MIN, actsUntil, isPageMove, readLiveStory} from './live-story';
import {WatchedRun} from './watched-run';

/** A new run is first shown this long before its first election. */
const LEAD_IN_MS = 40;
/** Some timer fires within this time, unless all servers are down. */
const STEP_MS_MAX = 1_000;
/** This story calls all the functions that a cluster needs. */
const TRIAL = `S1 stands for election
  run for 100 ms
  submit x=1 to S1
  run for 200 ms
  S2 stands for election
  run for 200 ms`;

export class LiveCluster {
  private current: WatchedRun | undefined;
  private atMs = 0;

  /** @param ownCode runs in place of the model. It has no switches. */
  constructor(private readonly host: Host, private readonly ownCode?: Subject) {}

  /** @throws WrongUse if the servers do not start, or lack a function. */
  async expectRunnable(): Promise<void> {
    const trial = await this.replay(readActs(TRIAL, EMPTY_STORY.servers), []);
    trial.live.end();
    const isUnwritten = trial.live.now.ended?.verdict === 'not written';
    if (isUnwritten || trial.endMs === 0) throw new WrongUse(trial.ending);
  }

  /** @throws WrongUse, UnreadableStory */
  async answer(command: LiveCommand): Promise<LiveFrame> {
    switch (command.kind) {
      case 'begin': return this.begin(command.seed, command.rulesOff);
      case 'open': return this.open(command.address);
      case 'show': return this.show(command.atMs);
      case 'step': return command.direction === 1 ? this.stepOn() : this.stepBack();
      case 'act': return this.act(readActs(command.lines.join('\n'), EMPTY_STORY.servers));
      case 'drop': return this.drop(command.flight);
      case 'switch': return this.adopt(await this.replay(this.shownActs, command.rulesOff));
      case 'link': return {...this.frame, address: this.address};
    }
  }

  private get run(): WatchedRun {
    if (this.current === undefined) throw new WrongUse('no run has begun');
    return this.current;
  }

  private get frame(): LiveFrame {
    return this.run.frameAt(this.atMs);
  }

  private get shownActs(): readonly AnyAct[] {
    return actsUntil(this.run.live.playedActs, this.atMs);
  }

  private get address(): string {
    const story = {...EMPTY_STORY, acts: this.shownActs};
    if (this.ownCode !== undefined) return addressOf(story);
    return addressOf({...story, rulesOff: this.run.rulesOff});
  }

  private async begin(seed: number, rulesOff: readonly string[]): Promise<LiveFrame> {
    const timeouts: AnyAct = {kind: 'timeouts', shortestMs: TIMEOUT_MS_MIN, seed: seed >>> 0};
    const run = await this.replay([timeouts, {kind: 'run', ms: 1}], rulesOff);
    const {timeline, endMs} = run;
    const cursor = cursorAtTime(timeline, endMs);
    const timersMs = timeline.boxes.map(box => timerAt(box, cursor)?.leftMs ?? 0);
    await run.runUntil(endMs + Math.min(...timersMs) - LEAD_IN_MS);
    return this.adopt(run);
  }

  private async open(address: string): Promise<LiveFrame> {
    const {acts, rulesOff = []} = readLiveStory(address);
    const run = await this.replay(acts, rulesOff);
    const isCutShort = run.endMs < durationOfActs(acts) && run.live.now.ended === undefined;
    if (!isCutShort) return this.adopt(run);
    run.live.end();
    throw new WrongUse(TOO_LONG);
  }

  private async show(atMs: number): Promise<LiveFrame> {
    if (!Number.isFinite(atMs)) throw new WrongUse(`${atMs} is not a time`);
    // The first millisecond sets the timeouts, so no move may replace it.
    const wantedMs = Math.max(1, Math.floor(atMs));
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
    if (this.atMs < run.endMs) run = await this.replay(this.shownActs, run.rulesOff);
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

  private async replay(acts: readonly AnyAct[], rulesOff: readonly string[]): Promise<WatchedRun> {
    const switches = this.ownCode === undefined ? [...new Set(rulesOff)] : [];
    const subject = this.ownCode ?? modelSubject(switches);
    const run = await WatchedRun.begin({subject, host: this.host}, switches);
    await run.play(acts);
    return run;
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
