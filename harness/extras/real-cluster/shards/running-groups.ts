/**
 * A running cluster of groups, as commands in other terminals find it.
 *
 * Read next: mover-run.ts; group-front-end.ts, which describes it.
 */
import type {Configurations} from '../../../guests/shards/messages';
import type {ServerId} from '../../../raft/messages';
import {RedisConnection} from '../redis/redis-connection';
import {DESCRIBE_GROUPS, fromBytes} from './group-commands';
import type {GroupServers} from './groups';

export interface RunningGroups {
  /** The folder with the code that the groups run. */
  readonly subject: string;
  readonly configurations: Configurations;
  readonly groups: readonly (GroupServers & {readonly leader: ServerId})[];
}

const ANSWER_WITHIN_MS = 5_000;

/**
 * The groups whose servers have these ports, as the first says that is up. Undefined if none is, or
 * `'other'` if they belong to no groups.
 */
export async function groupsAt(
  ports: readonly number[],
): Promise<RunningGroups | 'other' | undefined> {
  for (const port of ports) {
    const found = await describedAt(port);
    if (found !== undefined) return found;
  }
  return undefined;
}

async function describedAt(port: number): Promise<RunningGroups | 'other' | undefined> {
  const connection = new RedisConnection({host: '127.0.0.1', port});
  let isLate = false;
  const tooLate = setTimeout(() => {
    isLate = true;
    connection.end();
  }, ANSWER_WITHIN_MS);
  const answer = await connection.ask([DESCRIBE_GROUPS]);
  clearTimeout(tooLate);
  connection.end();
  if (typeof answer === 'string') return JSON.parse(fromBytes(answer)) as RunningGroups;
  return answer === undefined && !isLate ? undefined : 'other';
}
