/**
 * A command is applied only after a majority has synced since the command was given.
 *
 * Paper: §5.3; Figure 2, "Persistent state on all servers".
 * Promises: records are not read, so any sync counts. Stories with crashes find the rest.
 * Read next: outside-rules.ts.
 */
import type {BoxId, Effect, Input, WireText} from '../../host/box';
import type {Moment} from '../../world/calls';
import type {Observer} from '../../world/observer';
import {cut} from '../../world/text-layout';
import type {World} from '../../world/world';
import {broken} from '../raft/checks/failures';

export class SyncedMajority implements Observer {
  /** A command leaves this table when it is first applied. */
  private readonly givenAt = new Map<WireText, Moment>();
  private readonly appliedCommands = new Set<WireText>();
  private readonly syncedAt = new Map<BoxId, Moment>();
  private readonly haveAppended = new Set<BoxId>();

  constructor(private readonly servers: readonly BoxId[], private readonly world: World) {}

  input(_box: BoxId, input: Input): void {
    if (input.kind !== 'call' || input.method !== 'start') return;
    const command = JSON.stringify((JSON.parse(input.arguments) as {command?: string}).command);
    if (this.givenAt.has(command) || this.appliedCommands.has(command)) return;
    this.givenAt.set(command, this.moment);
  }

  effect(box: BoxId, effect: Effect): void {
    if (effect.kind === 'append') this.haveAppended.add(box);
    const isSync = effect.kind === 'sync' && this.haveAppended.delete(box);
    if (isSync || effect.kind === 'rewrite') this.syncedAt.set(box, this.moment);
    if (effect.kind === 'apply') this.expectSynced(box, effect.command);
  }

  /** A disk may have written records before anybody asked. */
  crashed(box: BoxId, survivingRecords: number): void {
    if (survivingRecords > 0) this.syncedAt.set(box, this.moment);
  }

  private get moment(): Moment {
    return {event: this.world.eventNumber, atMs: this.world.nowMs};
  }

  private expectSynced(server: BoxId, command: WireText): void {
    const given = this.givenAt.get(command);
    if (given === undefined) return;
    this.givenAt.delete(command);
    this.appliedCommands.add(command);
    const {servers} = this;
    const behind = servers.filter(id => (this.syncedAt.get(id)?.event ?? -1) < given.event);
    const count = servers.length - behind.length;
    if (2 * count > servers.length) return;
    broken('The commit rule', `${server} applied ${cut(command, 40)}, which at most ${count} of ` +
      `${servers.length} servers had synced`, behind.map(who => (
      {who, what: `has synced no record since the command was given at t=${given.atMs}ms`})), {
      rule: 'applies-what-a-majority-synced', source: '§5.3; Figure 2, "State"',
      text: 'If all servers crash now, a majority restarts without the command, and may elect a ' +
        'leader that overwrites it.',
    });
  }
}
