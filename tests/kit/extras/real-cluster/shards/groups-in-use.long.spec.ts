/**
 * Groups of real servers as a Redis client finds them, and as they are after a stop or a crash.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {Cluster as RedisCluster} from 'ioredis';
import {RedisConnection} from '../../../../../harness/extras/real-cluster/redis/redis-connection';
import {shardOfKey, SHARDS} from '../../../../../harness/extras/real-cluster/shards/slots';
import {FEW_SERVERS} from '../cluster-sizes';
import {eventually, within} from '../../../waiting';
import {RealGroups} from './real-groups';

/** One in each shard. */
const KEYS = Array.from({length: SHARDS}, (_, shard) => {
  for (let n = 0; ; n++) if (shardOfKey(`key${n}`) === shard) return `key${n}`;
});

describe('a cluster of groups', () => {
  let real: RealGroups;
  let client: RedisCluster;

  const connect = (): void => {
    // A busy machine may have many elections, and a client asks until they are over.
    client = new RedisCluster(
      [{host: '127.0.0.1', port: real.options.port}], {maxRedirections: Infinity});
    client.on('error', () => undefined);
  };
  const get = (key: string): Promise<string | null> =>
    within(`an answer to GET ${key}`, client.get(key));
  const set = (key: string, value: string): Promise<string> =>
    within(`an answer to SET ${key}`, client.set(key, value));
  const shards = async (): Promise<string> =>
    (await real.describe()).configurations.current.shards.join(' ').replace(/G/g, '');

  before(async () => {
    real = await RealGroups.make({servers: FEW_SERVERS});
    await real.start();
    connect();
  });

  after(async () => {
    client.disconnect();
    await real.remove();
  });

  it('is one store for clients, whichever group has a key', async () => {
    for (const key of KEYS) expect(await set(key, `of ${key}`)).to.equal('OK');
    for (const key of KEYS) expect(await get(key)).to.equal(`of ${key}`);
    const counts = await Promise.all(client.nodes('master').map(node => node.dbsize()));
    expect(counts).to.deep.equal([6, 6]);
    const scanned = await Promise.all(client.nodes('master').map(async node => {
      const keys: string[] = [];
      let cursor = '0';
      do {
        const [next, some] = await node.scan(cursor, 'COUNT', 2);
        keys.push(...some);
        cursor = next;
      } while (cursor !== '0');
      return keys;
    }));
    expect(scanned.flat().sort()).to.deep.equal([...KEYS].sort());
    expect(KEYS).to.include(await client.nodes('master')[0]!.randomkey());
  });

  it('refuses keys of several slots in one command, as Redis does', async () => {
    expect(await replyOf(real, ['DEL', KEYS[0]!, KEYS[1]!])).to.match(/^CROSSSLOT /);
    expect(await refusalOfLeader(real, ['MGET', '{a}1', '{a}2'])).to.equal('');
  });

  it('serves a shard where it has moved to, and all shards when a group leaves', async () => {
    expect(await shards()).to.equal('1 1 1 1 1 1 2 2 2 2 2 2');
    expect(await real.lead({kind: 'move', shard: 3, to: 'G2'})).to.equal('done');
    expect(await shards()).to.equal('1 1 1 2 1 1 2 2 2 2 2 2');
    const length = await within('an answer to APPEND', client.append(KEYS[3]!, '!'));
    expect(length).to.equal(`of ${KEYS[3]}!`.length);
    await real.lead({kind: 'spread', groups: ['G1']});
    expect(await shards()).to.equal('1 1 1 1 1 1 1 1 1 1 1 1');
    for (const key of KEYS) expect(await get(key)).to.match(new RegExp(`^of ${key}!?$`));
    await real.lead({kind: 'spread', groups: ['G1', 'G2']});
    expect((await shards()).replace(/[^2]/g, '')).to.equal('222222');
    for (const key of KEYS) expect(await get(key)).to.match(new RegExp(`^of ${key}!?$`));
  });

  it('does nothing for a shard on its way, and says so, until a mover finishes', async () => {
    const shard = 5;
    const key = KEYS[shard]!;
    const {configurations: {current}} = await real.describe();
    const to = current.shards[shard] === 'G1' ? 'G2' : 'G1';
    const before = (await get(key))!;
    // It has asked for a configuration, put the next one there, asked again, and frozen the shard.
    expect(await real.lead({kind: 'move', shard, to}, {crashAfter: 4})).to.equal('crashed');
    expect(await refusalOfLeader(real, ['APPEND', key, '?']))
      .to.match(/^TRYAGAIN .* nothing was done/);
    const append = client.append(key, '+');
    await real.lead({kind: 'move', shard, to});
    expect(await within('an answer to APPEND', append)).to.equal(before.length + 1);
    expect(await get(key)).to.equal(`${before}+`);
    expect((await real.describe()).configurations.current.shards[shard]).to.equal(to);
  });

  it('moves a shard of several megabytes, with any characters', async () => {
    const key = KEYS[7]!;
    const value = '"ä\u0001\\€"'.repeat(60_000);
    const more = Array.from({length: 5}, (_, n) => `{${key}}${n}`);
    await Promise.all([key, ...more].map(one => set(one, value)));
    const {configurations: {current}} = await real.describe();
    const to = current.shards[7] === 'G1' ? 'G2' : 'G1';
    expect(await real.lead({kind: 'move', shard: 7, to})).to.equal('done');
    for (const one of [key, ...more]) expect(await get(one) === value, one).to.equal(true);
  });

  it('is as it was after a stop, and after kill -9 of all', async () => {
    const before = await shards();
    const values = await Promise.all(KEYS.map(key => get(key)));
    client.disconnect();
    await real.cluster.stop();
    await real.start();
    connect();
    expect(await Promise.all(KEYS.map(key => get(key)))).to.deep.equal(values);
    expect(await shards()).to.equal(before);
    const pids = new Set(real.cluster.view().map(({pid}) => pid));
    real.cluster.killAll();
    await eventually('other processes', () =>
      real.cluster.view().every(({isUp, pid}) => isUp && !pids.has(pid)));
    await real.allLed();
    expect(await Promise.all(KEYS.map(key => get(key)))).to.deep.equal(values);
    expect(await shards()).to.equal(before);
  });

  it('is refused in a folder that is not its own, and nothing is lost', async () => {
    const refusalOf = (other: RealGroups): Promise<string> => other.start()
      .then(() => 'it started', (error: Error) => error.message);
    await real.cluster.stop();
    const servers = `${FEW_SERVERS} servers?`;
    expect(await refusalOf(real.on({groups: 3}))).to.match(new RegExp(`data holds 2 groups of ${
      servers}, not 3 groups of ${servers}: .* --groups 2 --servers ${FEW_SERVERS}$`));
    const {data} = real.options;
    fs.renameSync(path.join(data, 'G2'), path.join(data, '..', 'G2'));
    expect(await refusalOf(real.on({}))).to.match(/G2 is missing or empty: G2 would forget /);
    fs.renameSync(path.join(data, '..', 'G2'), path.join(data, 'G2'));
    const [copy, own] = [path.join(real.folder, 'copy'), path.join(data, 'G2')];
    fs.cpSync(own, copy, {recursive: true});
    await real.start();
    await real.cluster.stop();
    fs.renameSync(own, path.join(real.folder, 'own'));
    fs.cpSync(copy, own, {recursive: true});
    expect(await refusalOf(real.on({}))).to.match(/G2 is older than the rest of the cluster: G2 /);
    fs.rmSync(own, {recursive: true});
    fs.renameSync(path.join(real.folder, 'own'), own);
    await real.start();
    expect(await get(KEYS[0]!)).to.match(/^of /);
  });
});

/** The first error that has nothing to do with who leads. */
async function refusalOfLeader(real: RealGroups, words: readonly string[]): Promise<string> {
  let {port} = real.options;
  let said = '';
  await eventually('a leader answers', async () => {
    said = await replyOf(real, words, port);
    const [, other] = /^MOVED \d+ [^:]+:(\d+)$/.exec(said) ?? [];
    port = Number(other ?? port);
    return other === undefined && !said.startsWith('CLUSTERDOWN');
  });
  return said;
}

/** The text of an error, or '' if there is none. */
async function replyOf(
  real: RealGroups, words: readonly string[], port = real.options.port,
): Promise<string> {
  const connection = new RedisConnection({host: '127.0.0.1', port});
  const reply = await within('a reply', connection.ask(words)).finally(() => connection.end());
  return typeof reply === 'object' && reply !== null && 'error' in reply ? reply.error : '';
}
