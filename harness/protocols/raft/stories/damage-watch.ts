/**
 * Records when writes are confirmed and when harm is done, for a person who watches a run.
 *
 * A write is confirmed when a leader applies it. It is lost when no log holds it any more, or when
 * another command is confirmed in its place. A crashed server's log counts, because it may return.
 * Read next: harm-watch.ts, whose findings it dates; tutor/play/safety.ts.
 */
import type {LogEntry} from '../../../raft/messages';
import type {DamageRecord} from '../../../scenario/stories/play-story';
import type {RaftCheck} from '../cluster/raft-watch';
import type {Applied, ReportedState, ServerView} from '../cluster/server-view';
import {HarmWatch, LOST_WRITE, plainCommand} from './harm-watch';

const NO_OP = 'null';

export class DamageWatch implements RaftCheck, DamageRecord {
  readonly confirmedAtMs: number[] = [];
  readonly harm: {readonly text: string; readonly atMs: number}[] = [];
  lostAtMs = Infinity;
  private readonly harmWatch = new HarmWatch();
  private datedFindings = 0;
  private readonly writesByIndex = new Map<number, readonly string[]>();
  private hasLogShrunk = false;

  constructor(private readonly servers: readonly ServerView[]) {}

  stateChanged(server: ServerView, _before: Readonly<ReportedState>, atMs: number): void {
    this.harmWatch.stateChanged(server);
    this.dateFindings(atMs);
  }

  applied(server: ServerView, applied: Applied): void {
    this.harmWatch.applied(server, applied);
    this.dateFindings(applied.atMs);
    if (server.state.role === 'leader') this.confirm(applied);
  }

  logChanged(_server: ServerView, _from: number, removed: readonly LogEntry[]): void {
    if (removed.length > 0) this.hasLogShrunk = true;
  }

  booted(): void {
    this.hasLogShrunk = true;
  }

  inputDone(_server: ServerView, atMs: number): void {
    if (!this.hasLogShrunk) return;
    this.hasLogShrunk = false;
    for (const [index, writes] of this.writesByIndex) {
      const held = this.servers.map(({log}) => JSON.stringify(log[index - 1]?.command));
      const gone = writes.find(write => !held.includes(write));
      if (gone !== undefined) this.lose(gone, `no log holds it at index ${index}`, atMs);
    }
  }

  private confirm({index, command, atMs}: Applied): void {
    const writes = this.writesByIndex.get(index) ?? [];
    if (writes.includes(command)) return;
    if (writes[0] !== undefined) this.lose(writes[0], 'another entry has taken its place', atMs);
    if (command === NO_OP) return;
    this.writesByIndex.set(index, [...writes, command]);
    this.confirmedAtMs.push(atMs);
  }

  private lose(write: string, reason: string, atMs: number): void {
    if (this.lostAtMs <= atMs) return;
    this.lostAtMs = atMs;
    this.harm.push({text: `The confirmed write ${plainCommand(write)} is lost: ${reason}`, atMs});
  }

  private dateFindings(atMs: number): void {
    // Nothing is worse than a lost write, so the list of damage ends with it.
    if (this.lostAtMs <= atMs) return;
    const {done} = this.harmWatch;
    for (const text of done.slice(this.datedFindings)) {
      if (text !== LOST_WRITE) this.harm.push({text, atMs});
    }
    this.datedFindings = done.length;
  }
}
