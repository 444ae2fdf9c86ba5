/**
 * How a command asks the store, and what a client is told if this server cannot answer.
 *
 * Read next: key-commands.ts, keyspace-commands.ts.
 */
import calculateSlot from 'cluster-key-slot';
import type {KvOutcome} from '../../../raft/kv-messages';
import {RefusedRequest} from './command';
import type {CommandCall, HowToAsk} from './command';
import type {StoreOperation} from './counting-service';
import {bytesOf} from './stored-values';

/** The slot of a key whose bytes are kept as characters. */
export function slotOf(key: string): number {
  return calculateSlot(Buffer.from(key, 'latin1'));
}

/**
 * Asks this server's machine.
 * @throws RefusedRequest if it does not lead or cannot tell. Once a command has changed something,
 * it is never refused as not done, because clients would ask another server for all of it.
 */
export async function ask(
  call: CommandCall, operation: StoreOperation, how?: HowToAsk,
): Promise<KvOutcome> {
  const {server} = call;
  const asked = await server.ask(operation, how);
  if (asked.kind === 'done') {
    call.hasWritten ||= hasChanged(operation, asked.outcome);
    if (MAKES_ANEW.has(operation.op)) server.counters.forget(operation.key);
    return asked.outcome;
  }
  if (asked.kind === 'unknown') {
    throw new RefusedRequest(
      'UNCERTAIN no answer from the cluster: the command may have been applied, or not');
  }
  if (call.hasWritten) {
    throw new RefusedRequest(
      'UNCERTAIN this server leads no longer: the command has been applied in part');
  }
  if (asked.kind === 'onItsWay') {
    throw new RefusedRequest(
      'TRYAGAIN this key is on its way to other servers, and nothing was done: try again');
  }
  // Redis's own words: clients of a cluster know what to do with these two.
  if (asked.kind === 'noLeader') {
    const why = asked.wasAsked ? 'the leader could not answer this read' : 'no leader is known';
    throw new RefusedRequest(`CLUSTERDOWN ${why}; try again in a moment`);
  }
  const {host, port} = asked.kind === 'elsewhere' ? asked.address
    : server.addresses[asked.leader]!;
  throw new RefusedRequest(`MOVED ${slotOf(operation.key)} ${host}:${port}`);
}

/** After these, a counter holds something else than its increments have made of it. */
const MAKES_ANEW: ReadonlySet<string> = new Set(['set', 'append', 'delete']);

function hasChanged({op}: StoreOperation, outcome: KvOutcome): boolean {
  return op === 'set' || op === 'append' ||
    (op === 'delete' || op === 'compareAndSet') && outcome === true;
}

/** A server that does not lead asks its leader. */
export const ANY_SERVER: HowToAsk = {throughLeader: true};

/** The value of a key. After READONLY, a server that does not lead finds out, too. */
export async function read(
  call: CommandCall, key: string, how: HowToAsk = {throughLeader: call.client.isReadonly},
): Promise<string | null> {
  const stored = await ask(call, {op: 'get', key}, how) as string | null;
  return stored === null ? null : bytesOf(stored);
}
