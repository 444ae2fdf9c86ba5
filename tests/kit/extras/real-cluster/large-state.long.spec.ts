/**
 * A state of many megabytes, which one server saves and the others take over: nothing gets lost.
 *
 * Read next: harness/extras/real-cluster/storage/filed-snapshots.ts.
 */
import {expect} from 'chai';
import type {Cluster as RedisCluster} from 'ioredis';
import fs from 'node:fs';
import path from 'node:path';
import {bySize} from '../../full-size';
import {eventually, untilAnswered} from '../../waiting';
import {RealCluster} from './real-cluster';
import {storeFolder} from './stored-folder';

/** A snapshot is due at twice the state, and becomes a file if that is more than 8 MB. */
const KEYS = bySize({usual: 240, full: 600});
const ROUNDS_OF_KILLS = bySize({usual: 1, full: 2});
const VALUE_BYTES = 20_000;
const TOGETHER = 30;
const PAUSE_MS = 100;
const SERVERS = ['S1', 'S2', 'S3'];
/** A server that stands still keeps a question for ever, so the client asks elsewhere. */
const ANSWER_MS_MOST = 10_000;
const BEGINNING_BYTES = 10_000;

describe('a cluster with a large state', () => {
  let real: RealCluster;
  let client: RedisCluster;
  const written: string[] = Array.from({length: KEYS});
  let writes = 0;

  beforeEach(async () => {
    real = await RealCluster.make();
    storeFolder(real.data,
      {servers: SERVERS, snapshot: {keys: KEYS, valueBytes: VALUE_BYTES}, entries: 0});
    await real.start();
    client = real.client({redisOptions: {commandTimeout: ANSWER_MS_MOST}});
  });
  afterEach(async () => {
    client.disconnect();
    await real.remove();
  });

  async function writeNext(): Promise<void> {
    const n = writes++;
    const value = `${n} `.repeat(VALUE_BYTES).slice(0, VALUE_BYTES);
    await untilAnswered(() => client.set(`big:${n % KEYS}`, value));
    written[n % KEYS] = value;
  }

  async function writeMany(): Promise<void> {
    await Promise.all(Array.from({length: TOGETHER}, writeNext));
  }

  /** Writes slowly, because the servers take their time to save a snapshot. */
  async function writeUntil(what: string, holds: () => boolean): Promise<void> {
    await eventually(what, async () => {
      if (!holds()) await writeNext();
      return holds();
    }, {everyMs: PAUSE_MS});
  }

  async function expectAll(): Promise<void> {
    for (let first = 0; first < KEYS; first += TOGETHER) {
      await Promise.all(Array.from({length: TOGETHER}, (_, n) => expectKey(first + n)));
    }
  }

  async function expectKey(n: number): Promise<void> {
    const found = await untilAnswered(() => client.get(`big:${n}`));
    expect(found === written[n], `key ${n} is as it was written`).to.equal(true);
  }

  /** A snapshot is the first record, and all others are entries: there is no need to read them. */
  function hasFile(server: string): boolean {
    const file = fs.openSync(path.join(real.data, server, 'records'), 'r');
    const beginning = Buffer.alloc(BEGINNING_BYTES);
    fs.readSync(file, beginning);
    fs.closeSync(file);
    return beginning.includes('"changesFile"');
  }

  it('has all of it when a server was late, all were killed, and others lead', async () => {
    while (writes < KEYS - TOGETHER) await writeMany();
    // Another may lead by now, and clients would wait for a leader that stands still.
    const first = await real.awaitLeader();
    const [late = ''] = SERVERS.filter(server => server !== first);
    const others = SERVERS.filter(server => server !== late);
    real.cluster.standStill(late);
    // With these writes the records are twice the state.
    await writeMany();
    await writeUntil(`${others.join(' and ')} have a snapshot`, () => others.every(hasFile));
    real.cluster.wake(late);
    // The leader's log no longer has the entries that it missed.
    await writeUntil(`${late} has a snapshot`, () => hasFile(late));

    for (let kill = 0; kill < ROUNDS_OF_KILLS; kill++) {
      await real.killAll();
      await expectAll();
      const leader = await real.awaitLeader();
      // A killed leader could be back in time to win the election itself.
      real.cluster.standStill(leader);
      await real.until(`another server than ${leader} leads`,
        () => ![undefined, leader].includes(real.cluster.leader()));
      real.cluster.wake(leader);
      await expectAll();
    }
  });
});
