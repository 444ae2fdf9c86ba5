/**
 * A state of many megabytes, which one server saves and the others take over: nothing gets lost.
 *
 * Read next: harness/runtime/filed-snapshots.ts.
 */
import {expect} from 'chai';
import type {Cluster as RedisCluster} from 'ioredis';
import fs from 'node:fs';
import path from 'node:path';
import {untilAnswered, within} from './in-time';
import {RealCluster} from './real-cluster';

const KEYS = 600;
const VALUE_BYTES = 20_000;
const TOGETHER = 30;
/** A server that stands still keeps a question for ever, so the client asks elsewhere. */
const ANSWER_MS_MOST = 10_000;
const BEGINNING_BYTES = 10_000;

describe('a cluster with a large state', () => {
  let real: RealCluster;
  let client: RedisCluster;
  const written: string[] = Array.from({length: KEYS});

  beforeEach(async () => {
    real = await RealCluster.make();
    await real.start();
    client = real.client({redisOptions: {commandTimeout: ANSWER_MS_MOST}});
  });
  afterEach(async () => {
    client.disconnect();
    await real.remove();
  });

  async function write(n: number): Promise<void> {
    const value = `${n} `.repeat(VALUE_BYTES).slice(0, VALUE_BYTES);
    await untilAnswered(() => client.set(`key ${n % KEYS}`, value));
    written[n % KEYS] = value;
  }

  /** Writes each key in turn until this holds, and at least once. */
  async function writeUntil(what: string, holds: () => boolean): Promise<void> {
    const writing = async (): Promise<void> => {
      for (let n = 0; n < KEYS || !holds(); n += TOGETHER) {
        await Promise.all(Array.from({length: TOGETHER}, (_, m) => write(n + m)));
      }
    };
    await within(what, writing());
  }

  async function expectAll(): Promise<void> {
    for (let first = 0; first < KEYS; first += TOGETHER) {
      await Promise.all(Array.from({length: TOGETHER}, (_, n) => expectKey(first + n)));
    }
  }

  async function expectKey(n: number): Promise<void> {
    const found = await untilAnswered(() => client.get(`key ${n}`));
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
    await writeUntil('all keys are written', () => true);
    // Another may lead by now, and clients would wait for a leader that stands still.
    const [late = ''] = ['S1', 'S2', 'S3'].filter(server => server !== real.leader);
    const others = ['S1', 'S2', 'S3'].filter(server => server !== late);
    real.cluster.standStill(late);
    await writeUntil(`${others.join(' and ')} have a snapshot`, () => others.every(hasFile));
    real.cluster.wake(late);
    // The leader's log no longer has the entries that it missed.
    await writeUntil(`${late} has a snapshot`, () => hasFile(late));

    for (let kill = 0; kill < 2; kill++) {
      await real.killAll();
      await expectAll();
      const {leader} = real;
      real.cluster.kill(leader);
      await real.until(`another server than ${leader} leads`,
        () => ![undefined, leader].includes(real.cluster.leader()));
      await expectAll();
    }
  });
});
