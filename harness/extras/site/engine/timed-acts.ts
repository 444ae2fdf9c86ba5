/**
 * The acts of a run with their times, so that its story can be cut at any millisecond.
 *
 * Read next: watched-run.ts, which adds them.
 */
import {lastReached} from '../../../feedback/picture/timeline';
import {raftActIn} from '../../../protocols/raft/stories/raft-acts';
import type {AnyAct} from '../../../scenario/stories/story';

interface TimedAct {
  readonly act: AnyAct;
  readonly startMs: number;
  readonly endMs: number;
}

export class TimedActs {
  /** This counts the acts other than running. */
  moveCount = 0;
  /** The visitor has the cluster from this time on. The first millisecond sets the timeouts. */
  firstMs = 1;
  private readonly timed: TimedAct[] = [];
  private readonly writes: TimedAct[] = [];
  private readonly switches: {readonly endMs: number; readonly rulesOff: readonly string[]}[];

  constructor(rulesOff: readonly string[]) {
    this.switches = [{endMs: -Infinity, rulesOff}];
  }

  add(act: AnyAct, endMs: number): void {
    const last = this.timed.at(-1);
    if (act.kind === 'run' && last?.act.kind === 'run') {
      this.timed.pop();
      this.timed.push({...last, act: {kind: 'run', ms: endMs - last.startMs}, endMs});
      return;
    }
    const timed = {act, startMs: last?.endMs ?? 0, endMs};
    this.timed.push(timed);
    if (act.kind !== 'run') this.moveCount++;
    if (act.kind === 'travel on') this.firstMs = endMs;
    if (act.kind === 'own' && raftActIn(act.line)?.kind === 'submit') this.writes.push(timed);
    if (act.kind !== 'switch' || act.rule === 'no-op') return;
    const others = this.rulesOffAt(endMs).filter(rule => rule !== act.rule);
    this.switches.push({endMs, rulesOff: act.isOn ? others : [...others, act.rule]});
  }

  /** The rule that was switched off last comes last. */
  rulesOffAt(atMs: number): readonly string[] {
    return this.switches[lastReached(this.switches, ({endMs}) => endMs <= atMs)]!.rulesOff;
  }

  countWrites(atMs: number): number {
    return lastReached(this.writes, ({endMs}) => endMs <= atMs) + 1;
  }

  /** Gives the latest time, up to `atMs`, at which the cluster ran by itself. */
  lastRunningMs(atMs: number): number {
    const {timed} = this;
    let position = lastReached(timed, ({startMs}) => startMs < atMs);
    while (position >= 0 && timed[position]!.act.kind !== 'run') position--;
    return Math.min(atMs, timed[position]?.endMs ?? 0);
  }

  until(atMs: number): readonly AnyAct[] {
    return this.timed.flatMap(({act, startMs, endMs}): readonly AnyAct[] => {
      if (endMs <= atMs) return [act];
      const ms = atMs - startMs;
      if (ms > 0 && act.kind === 'run') return [{kind: 'run', ms}];
      if (ms > 0 && act.kind === 'exchange') return [{...act, roundsMax: ms}];
      // Any other act has its effect in its last millisecond.
      return [];
    });
  }
}
