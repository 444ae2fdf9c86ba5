/**
 * The groups and their shards, as far as one server knows: the command that started it tells it.
 *
 * Promises: it never goes back to an earlier configuration.
 * Does not: decide anything. A group knows by its own log what it serves; this is how clients find
 * the group.
 * Read next: group-front-end.ts; cluster-of-groups.ts, the other side.
 */
import type {Configurations} from '../../../guests/shards/messages';
import type {ServerId} from '../../../raft/messages';
import type {ServerAddress} from '../redis/command';

export type GroupId = string;

export interface GroupServers {
  readonly id: GroupId;
  readonly addresses: Readonly<Record<ServerId, ServerAddress>>;
}

export type GroupsNews = {
  /** Undefined until a server of the first group has told it. */
  readonly configurations?: {readonly value: Configurations; readonly version: number};
  readonly leaders: Readonly<Record<GroupId, {readonly id: ServerId; readonly term: number}>>;
};

export class Groups {
  private leaders: GroupsNews['leaders'] = {};
  /** Rises with each configuration that it hears of. */
  version = -1;
  private readonly onChange = new Set<() => void>();

  constructor(readonly all: readonly GroupServers[], private known: Configurations) {}

  get configurations(): Configurations {
    return this.known;
  }

  hear({configurations, leaders}: Partial<GroupsNews>): void {
    this.leaders = leaders ?? this.leaders;
    if (configurations === undefined || configurations.version <= this.version) return;
    this.version = configurations.version;
    this.known = configurations.value;
    const waiting = [...this.onChange];
    this.onChange.clear();
    for (const go of waiting) go();
  }

  ownerOf(shard: number): GroupId {
    return this.known.current.shards[shard]!;
  }

  shardsOf(group: GroupId): readonly number[] {
    return this.known.current.shards.flatMap((owner, shard) => (owner === group ? [shard] : []));
  }

  /** The server that leads a group, or the first one: that knows better. */
  leaderOf({id, addresses}: GroupServers): {readonly id: ServerId; readonly term: number} {
    return this.leaders[id] ?? {id: Object.keys(addresses)[0]!, term: 0};
  }

  /** Resolves to true when the version is another one, to false after this time. */
  changedSince(version: number, withinMs: number): Promise<boolean> {
    if (this.version !== version) return Promise.resolve(true);
    return new Promise(resolve => {
      const changed = (): void => {
        clearTimeout(tooLate);
        resolve(true);
      };
      const tooLate = setTimeout(() => {
        this.onChange.delete(changed);
        resolve(false);
      }, withinMs);
      this.onChange.add(changed);
    });
  }
}
