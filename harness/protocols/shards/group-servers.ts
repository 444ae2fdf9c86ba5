/**
 * The servers inside of groups, where a group is several of them on the student's own Raft.
 *
 * Movers, clients and all rules see the front of a group, as if it were one box. Where labs 3 to 7
 * are not written, a group is one box indeed, and a crash makes it stall for one election.
 * Promises: a mistake of Raft is told as such, and not as one of this lab.
 * Read next: guests/shards/group-front-program.ts; index.ts, which sets the stage.
 */
import {Boxes} from '../../cluster/boxes';
import type {BoxId} from '../../host/box';
import type {RaftMessage} from '../../raft/messages';
import type {ServerRow} from '../../scenario/outcome';
import type {Ground} from '../../scenario/protocol';
import {writeTestCommand} from '../../system/test-command';
import type {Chance} from '../../world/chance';
import {LabFailure} from '../../world/lab-failure';
import type {Fact, FailureParts} from '../../world/lab-failure';
import type {Observer} from '../../world/observer';
import {raftChecks} from '../raft/checks';
import {RaftWatch} from '../raft/cluster/raft-watch';
import type {ServerView} from '../raft/cluster/server-view';
import {settingsWith} from '../raft/options';
import {notationWithServers} from './notation';

const LEADS_WITHIN_MS = 5_000;
/** A group that is one box stalls for this long in place of an election. */
const ELECTION_MS = 350;

/** Servers of each group: S1, S2 and S3 are in G1. */
export type ServersByGroup = ReadonlyMap<BoxId, readonly BoxId[]>;

export function serversInGroups(groups: readonly BoxId[], each: number): ServersByGroup {
  return new Map(groups.map((group, place) => [
    group, Array.from({length: each}, (_, n) => `S${place * each + n + 1}`),
  ]));
}

/** Settings of all servers: those of Raft, and the group of each. */
export function settingsOfServers(all: ServersByGroup): object {
  const groupOf = [...all].flatMap(([group, servers]) => servers.map(id => [id, group]));
  return {...settingsWith({}), service: 'kv', groupOf: Object.fromEntries(groupOf) as object};
}

const OF_RAFT = 'The groups run on your labs 3 to 7, and this is a mistake there: ' +
  `\`${writeTestCommand({})}\` shows it in a simpler test.`;

export class GroupServers extends Boxes<RaftMessage> {
  /** One for each group. */
  private readonly watches = new Map<BoxId, RaftWatch>();
  /** The server whose answer each group has passed on. */
  private readonly answeredLast = new Map<BoxId, BoxId>();

  /** @param boxes groups that should have several servers, and are one box for lack of a Raft. */
  private constructor({world}: Ground, all: ServersByGroup, readonly boxes: readonly BoxId[]) {
    super(world, [...all.values()].flat());
    for (const [group, servers] of all) {
      const watch = new RaftWatch(servers, () => world.nowMs);
      watch.add(...raftChecks({
        servers, ownRecords: true, isRecording: false, isChecked: world.isChecked,
      }));
      this.watches.set(group, watch);
      world.observe(amending(watch, parts => ({hint: OF_RAFT, ...parts})));
    }
  }

  /** Puts the boxes into the world; without a Raft to run on there are none. */
  static addTo(ground: Ground, all: ServersByGroup): GroupServers {
    const {world, specOf, specOnRaft} = ground;
    const specs = [...all.values()].flat().map(id =>
      specOnRaft(id, 'shards/group-server-program.ts', 'shards/shard-server'));
    const isThere = specs.length > 0 && !specs.includes(undefined);
    if (isThere) world.trace.notation = notationWithServers;
    for (const [group, ids] of isThere ? all : []) {
      world.add(specOf(group, 'shards/group-front-program.ts'), ids);
      for (const id of ids) world.add(specs.find(spec => spec?.id === id)!, ids);
    }
    if (isThere) return new GroupServers(ground, all, []);
    return new GroupServers(ground, new Map(), specs.length === 0 ? [] : [...all.keys()]);
  }

  /** Shows an observer what it would see if each group were one box. */
  outside(observer: Observer): Observer {
    const isInside = (box: BoxId): boolean => this.servers.includes(box);
    const hinted = amending(observer, (parts, box) => this.withRestart(parts, box));
    return {
      input: (box, input) => {
        const from = input.kind === 'receive' ? input.from : '';
        if (isInside(from)) this.answeredLast.set(box, from);
        if (!isInside(box) && !isInside(from)) hinted.input!(box, input);
      },
      effect: (box, effect, input) => {
        const to = effect.kind === 'send' ? effect.to : '';
        if (!isInside(box) && !isInside(to)) hinted.effect!(box, effect, input);
      },
      inputDone: (box, input) => {
        if (!isInside(box)) hinted.inputDone!(box, input);
      },
      crashed: (box, survivingRecords) => {
        if (!isInside(box)) hinted.crashed!(box, survivingRecords);
      },
    };
  }

  /** A restart may play no part in the failure, so it is a fact and leaves the hint alone. */
  private withRestart(parts: FailureParts, group: BoxId): FailureParts {
    const server = this.answeredLast.get(group);
    if (server === undefined || this.watches.get(group)!.view(server).incarnation === 0) {
      return parts;
    }
    const what = `answered for ${group}, and had restarted before: only group.memory survives that`;
    return {...parts, facts: [...parts.facts ?? [], {who: server, what}]};
  }

  override async boot(): Promise<void> {
    await super.boot();
    for (const group of this.watches.keys()) await this.leads(group);
  }

  /** The leader of a group crashes, as soon as there is one. */
  async crashLeaderOf(group: BoxId): Promise<void> {
    if (this.watches.has(group)) this.crash(await this.leads(group));
    else if (this.boxes.includes(group)) await this.stall(group);
  }

  private async stall(group: BoxId): Promise<void> {
    this.world.act(`${group} is a single server, and stalls for ${ELECTION_MS}ms as in an ` +
      'election', {
      kind: 'stall', boxes: [group],
    });
    this.world.call(group, 'stall', {forMs: ELECTION_MS});
    await this.now();
  }

  /** Whether the scenario asks for groups of several servers. */
  get areWanted(): boolean {
    return this.servers.length > 0 || this.boxes.length > 0;
  }

  /** All that have crashed begin again. */
  async restartAll(): Promise<void> {
    const down = this.servers.filter(id => !this.isUp(id));
    if (down.length > 0) await this.restart(...down);
  }

  /** One server crashes; before that, all that were down begin again. */
  async disturb(chance: Chance): Promise<void> {
    if (this.boxes.length > 0) return this.stall(chance.pick(this.boxes));
    if (this.servers.length === 0) return;
    await this.restartAll();
    this.crash(chance.pick([...this.servers]));
  }

  whatAllDid(): readonly Fact[] {
    return [...this.watches.keys()].map(group => {
      const leader = this.leaderOf(group);
      return {who: group, what: leader === undefined ? 'has no leader' : `is led by ${leader}`};
    });
  }

  get rows(): readonly ServerRow[] {
    return [...this.watches].flatMap(([group, {views}]) => views.map(({id, isUp, state}) => {
      const {role, currentTerm, commitIndex} = state;
      return {id, role: isUp ? `${role} of ${group}` : 'crashed', currentTerm, commitIndex};
    }));
  }

  /** Waits for the leader of a group. */
  private async leads(group: BoxId): Promise<BoxId> {
    await this.runUntil(() => this.leaderOf(group) !== undefined, {
      withinMs: LEADS_WITHIN_MS, what: `leader of ${group}`, explain: () => ({hint: OF_RAFT}),
    });
    return this.leaderOf(group)!;
  }

  private leaderOf(group: BoxId): BoxId | undefined {
    const leads = ({isUp, state: {role}}: ServerView): boolean => isUp && role === 'leader';
    return this.watches.get(group)?.views.filter(leads)
      .sort((one, other) => other.state.currentTerm - one.state.currentTerm)[0]?.id;
  }
}

/** Adds a hint to what an observer refuses, if it has none. */
function amending(
  observer: Observer, amend: (parts: FailureParts, box: BoxId) => FailureParts,
): Observer {
  const see = (box: BoxId, look: () => void): void => {
    try {
      look();
    } catch (error) {
      throw error instanceof LabFailure ? new LabFailure(amend(error.parts, box)) : error;
    }
  };
  return {
    input: (box, input) => see(box, () => observer.input?.(box, input)),
    effect: (box, effect, input) => see(box, () => observer.effect?.(box, effect, input)),
    inputDone: (box, input) => see(box, () => observer.inputDone?.(box, input)),
    crashed: (box, records) => see(box, () => observer.crashed?.(box, records)),
  };
}
