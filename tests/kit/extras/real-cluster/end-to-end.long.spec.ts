/**
 * Three reference servers as processes, and real clients, while servers are killed -9.
 *
 * Unsynced records are held back in memory, so a kill really loses them, as
 * cluster-check.long.spec.ts shows. All tests share one cluster, and each uses keys of its own.
 */
import {expect} from 'chai';
import {Redis} from 'ioredis';
import {expectLinearizable} from '../../../../harness/linearizability/check-history';
import {FaultInjector} from '../../../../harness/extras/real-cluster/fault-injector';
import {bySize} from '../../full-size';
import {untilAnswered, within} from '../../waiting';
import {RealCluster} from './real-cluster';
import {RecordedLoad} from './recorded-load';
import {storeFolder} from './stored-folder';

const LEADERS_KILLED = bySize({usual: 1, full: 3});
const KILLS_IN_TURN = bySize({usual: 2, full: 4});
/** Writes that are acknowledged before each kill. */
const WRITES_A_LEADER = 60;
/** A client writes at the leader, and reads at the others. */
const FOLLOWERS_READ = {scaleReads: 'slave'} as const;

/** Asks each server for DBSIZE. A server that has not heard of the leader yet is asked again. */
function sizesIn(real: RealCluster): Promise<readonly (number | string)[]> {
  return Promise.all(real.ports.map(async port => {
    const client = new Redis({host: '127.0.0.1', port});
    client.on('error', () => undefined);
    try {
      return await untilAnswered(() => client.dbsize().catch((error: Error) => {
        if (error.message.startsWith('ERR')) return error.message;
        throw error;
      }));
    } finally {
      client.disconnect();
    }
  }));
}

describe('a real cluster', () => {
  let real: RealCluster;
  const countKills = (): number => real.events.filter(({kind}) => kind === 'killed').length;
  const set = (key: string, value: string): Promise<string> =>
    real.ask(client => client.set(key, value), FOLLOWERS_READ);
  const get = (key: string): Promise<string | null> =>
    real.ask(client => client.get(key), FOLLOWERS_READ);

  before(async () => {
    real = await RealCluster.make({holdUnsynced: true});
    await real.start();
  });
  beforeEach(async () => {
    await real.until('all are up', () => real.cluster.view().every(({isUp}) => isUp));
    real.events.length = 0;
  });
  after(() => real.remove());

  // This test comes first, because it counts all keys.
  it('counts keys on every server, and has them all after all were killed at once', async () => {
    expect(await sizesIn(real)).to.deep.equal([0, 0, 0]);
    await real.ask(async client => {
      for (const key of ['a', 'b', 'c', 'a']) await client.set(key, 'v');
      await client.del('b');
    });
    expect(await sizesIn(real)).to.deep.equal([2, 2, 2]);
    // These values make a snapshot due.
    for (const key of ['big:1', 'big:2']) await set(key, 'v'.repeat(600_000));
    await real.until('all have a snapshot', () =>
      real.cluster.view().every(({status}) => (status?.logFrom ?? 0) > 1));
    expect(await set('last', '42')).to.equal('OK');
    expect(await sizesIn(real)).to.deep.equal([5, 5, 5]);
    await real.killAll();
    expect(await sizesIn(real)).to.deep.equal([5, 5, 5]);
    expect(await get('last')).to.equal('42');
  });

  it('loses no acknowledged write, and stays linearizable, while leaders are killed', async () => {
    const pidsBefore = real.pids.length;
    const load = new RecordedLoad(real.ports);
    const clients = load.begin();
    for (let kill = 0; kill < LEADERS_KILLED; kill++) {
      await load.moreWrites(WRITES_A_LEADER);
      const leader = await real.awaitLeader();
      const pid = real.cluster.view().find(({id}) => id === leader)?.pid;
      real.cluster.kill(leader);
      await real.until(`${leader} is up again, and one leads`, () => real.leader !== 'nobody' &&
        real.cluster.view().every(({isUp, pid: now}) => isUp && now !== pid));
    }
    await load.moreWrites(WRITES_A_LEADER);
    load.isOver = true;
    await within('all clients are answered', Promise.all(clients));

    expect(countKills()).to.equal(LEADERS_KILLED);
    expect(real.pids).to.have.length(pidsBefore + LEADERS_KILLED);
    await within('all keys are read', load.expectAllThere());
    expect([...load.readsAt.keys()].sort(), 'every server reads').to.deep.equal(real.ports);
    expectLinearizable(load.recorder.operations());
  });

  it('lets ioredis read its writes at followers, while servers are killed in turn', async () => {
    const client = real.client({...FOLLOWERS_READ, clusterRetryStrategy: () => 100});
    const faults = new FaultInjector(real.cluster, 300);
    const injecting = faults.begin();
    const use = async (): Promise<void> => {
      for (let n = 0; countKills() < KILLS_IN_TURN; n++) {
        await untilAnswered(() => client.set('n', n));
        expect(await untilAnswered(() => client.get('n'))).to.equal(String(n));
      }
    };
    try {
      await within(`${KILLS_IN_TURN} servers were killed`, use());
    } finally {
      faults.end();
      client.disconnect();
    }
    await within('the kills have ended', injecting);

    const down = new Set<string>();
    for (const {kind, server} of real.events) {
      if (kind === 'killed') down.add(server);
      if (kind === 'up') down.delete(server);
      expect(down.size, 'servers that are down').to.be.at.most(1);
    }
  });

  it('leaves no process after a stop, and has every acknowledged write then', async () => {
    expect(await set('foo', '42')).to.equal('OK');
    await real.cluster.stop();
    expect(real.left).to.deep.equal([]);
    await real.start();
    expect(await get('foo')).to.equal('42');
  });
});

describe('DBSIZE', () => {
  let real: RealCluster;

  afterEach(() => real.remove());

  it('is refused where a snapshot of an older kit does not name the keys', async () => {
    real = await RealCluster.make({servers: 1});
    storeFolder(real.data, {servers: ['S1'], snapshot: {keys: 3, valueBytes: 10}, entries: 2});
    await real.start();
    expect((await sizesIn(real))[0]).to.match(/^ERR the number of keys is not known: an older kit/);
  });
});
