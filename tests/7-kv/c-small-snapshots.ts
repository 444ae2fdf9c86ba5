/**
 * A server that has old keys installs a snapshot with no keys, no sessions, or neither.
 *
 * Paper: §7, Figure 13.
 * Read next: c-02-sessions.spec.ts.
 */
import type {KvAnswer, KvOperation, KvOutcome} from '../../harness/raft/kv-messages';
import type {ServerId} from '../../harness/raft/messages';
import type {Because, Row, Scene} from '../../harness/scenario';
import {expectOutcome, get, remove, set} from './c-operations';
import {PlayedClient} from './c-played-client';
import {letLead} from './c-workload';

export interface SmallSnapshot extends Row {
  readonly hasKeys: boolean;
  readonly hasSessions: boolean;
}

export const SMALL_SNAPSHOTS: readonly SmallSnapshot[] = [
  {because: 'it has no keys', hasKeys: false, hasSessions: true},
  {because: 'it has no sessions', hasKeys: true, hasSessions: false},
  {because: 'it has no keys and no sessions', hasKeys: false, hasSessions: false},
  {because: 'it has as many keys as the server', hasKeys: true, hasSessions: true},
];

const REPLACES_EVERYTHING: Because = {
  source: '§7, Figure 13', functions: ['kv-store.restore', 'kv-server.restore'],
  text: 'A snapshot replaces all keys and all sessions, even if it is empty. The server never ' +
    'sees the entries that it covers, so nothing else would remove a deleted key.',
};

/** Deleting this key fills the disk, and adds nothing to the state. */
const LONG_ABSENT_KEY = 'z'.repeat(500);
/** This many of those deletes fill more than eight times snapshotBytes. */
const FILLING_WRITES_MAX = 20;
const ANSWER_WITHIN_MS = 5_000;

export async function installSmallSnapshot(scene: Scene, row: SmallSnapshot): Promise<void> {
  const {cluster} = scene;
  const ann = new Asker(scene, 'ann', row);
  const bob = new Asker(scene, 'bob', row);
  const eve = new Asker(scene, 'eve', row);
  const leader = await cluster.checkOneLeader();
  const [away = ''] = cluster.others(leader);
  await ann.perform(leader, set('x', 'old'));
  await cluster.runFor(100);

  cluster.isolate(away);
  await ann.perform(leader, remove('x'));
  await eve.perform(leader, set('y', 'new'));
  await bob.perform(leader, remove('y'));
  if (row.hasKeys) await eve.perform(leader, set('w', 'new'));
  const {lastApplied} = cluster.view(leader).state;
  const hasSnapshot = (server: ServerId): boolean =>
    cluster.view(server).state.lastIncludedIndex >= lastApplied;
  for (let write = 0; write < FILLING_WRITES_MAX; write++) {
    if (cluster.others(away).every(hasSnapshot)) break;
    await eve.perform(leader, remove(LONG_ABSENT_KEY));
  }
  cluster.heal();
  await letLead(scene, away);

  await eve.expect(away, get('x'), null);
  await eve.expect(away, get('w'), row.hasKeys ? 'new' : null);
  if (!row.hasSessions) return;
  // The server knew an earlier serial of ann, and did not know bob at all.
  await ann.expectRetry(away, remove('x'), true);
  await bob.expectRetry(away, remove('y'), true);
}

/** A client that counts its own serials, or that asks without a session, as redis-cli does. */
class Asker {
  private readonly client: PlayedClient | undefined;
  private serial = 0;

  constructor(private readonly scene: Scene, private readonly name: string, row: SmallSnapshot) {
    this.client = row.hasSessions ? new PlayedClient(scene, name) : undefined;
  }

  perform(server: ServerId, operation: KvOperation): Promise<KvOutcome> {
    this.serial++;
    return this.ask(server, operation);
  }

  expect(server: ServerId, operation: KvOperation, wanted: KvOutcome): Promise<void> {
    this.serial++;
    return this.expectRetry(server, operation, wanted);
  }

  async expectRetry(server: ServerId, operation: KvOperation, wanted: KvOutcome): Promise<void> {
    const outcome = await this.ask(server, operation);
    const told = {who: this.name, operation, outcome, atMs: this.scene.world.nowMs};
    expectOutcome(told, wanted, REPLACES_EVERYTHING);
  }

  private async ask(server: ServerId, operation: KvOperation): Promise<KvOutcome> {
    const {client, serial, scene: {world, cluster}} = this;
    if (client !== undefined) return client.perform(server, {serial, operation});
    const call = world.call(server, 'request', {session: null, operation});
    const readAnswer = (): KvAnswer | null => JSON.parse(call.value ?? 'null') as KvAnswer | null;
    await cluster.runUntil(() => readAnswer()?.ok === true,
      {withinMs: ANSWER_WITHIN_MS, what: `outcome for client ${this.name}`});
    return (readAnswer() as KvAnswer & {readonly ok: true}).outcome;
  }
}
