/** A visitor of the front page, without the page and its worker. */
import type {Host} from '../../../../../harness/host/box';
import {
  entriesByIndex, messagesAt, stateAt, timerAt,
} from '../../../../../harness/feedback/picture/frame';
import type {MessageInFlight} from '../../../../../harness/feedback/picture/frame';
import {cursorAtTime} from '../../../../../harness/feedback/picture/timeline';
import type {LiveCommand, LiveFrame} from '../../../../../harness/tutor/player/live-commands';
import type {Subject} from '../../../../../harness/scenario/subject';
import {LiveCluster} from '../../../../../harness/extras/site/engine/live-cluster';
import {asOwnCode} from '../../../../../harness/extras/site/engine/live-report';

export class Visitor {
  frame!: LiveFrame;
  readonly cluster: LiveCluster;

  constructor(host: Host, ownCode?: Subject) {
    this.cluster = new LiveCluster(host, ownCode && asOwnCode(ownCode));
  }

  async send(command: LiveCommand): Promise<LiveFrame> {
    this.frame = structuredClone(await this.cluster.answer(command));
    return this.frame;
  }

  async begin(seed = 1, rulesOff: readonly string[] = []): Promise<this> {
    await this.send({kind: 'begin', seed, rulesOff});
    return this;
  }

  async beginWithOwnTimers(seed = 1): Promise<this> {
    await this.send({kind: 'begin', seed, rulesOff: [], timers: 'own'});
    return this;
  }

  act(...lines: readonly string[]): Promise<LiveFrame> {
    return this.send({kind: 'act', lines});
  }

  wait(ms: number): Promise<LiveFrame> {
    return this.send({kind: 'show', atMs: this.frame.atMs + ms});
  }

  async link(): Promise<string> {
    return (await this.send({kind: 'link'})).address!;
  }

  get messages(): readonly MessageInFlight[] {
    const {timeline, atMs} = this.frame;
    return messagesAt(timeline, cursorAtTime(timeline, atMs)).filter(({isLost}) => !isLost);
  }

  /** Everything that the page draws of this moment. */
  get sight() {
    const {timeline, atMs, safety, rulesOff, submittedWrites} = this.frame;
    const cursor = cursorAtTime(timeline, atMs);
    const servers = timeline.boxes.map(box => {
      const state = stateAt(box, cursor.event);
      const entries = [...entriesByIndex(timeline, state).values()].reverse();
      const log = entries.map(entry => `${entry.term}:${entry.text}`).join(' ');
      const timerMs = timerAt(box, cursor)?.leftMs ?? '-';
      return `${state.role}, term ${state.term}, commit ${state.commitIndex}, ${timerMs} [${log}]`;
    });
    const messages = this.messages.map(({flight}) => `${flight.from}${flight.to}@${flight.sentMs}`);
    return {atMs, safety, rulesOff, submittedWrites, servers, messages};
  }
}

export function cutOff(server: string, verb: 'cut' | 'heal' = 'cut'): readonly string[] {
  const others = ['S1', 'S2', 'S3', 'S4', 'S5'].filter(other => other !== server);
  return others.map(other => `${verb} ${server} and ${other}`);
}
