/**
 * Makes data folders of a real cluster of three: one that was stopped, and one that was killed.
 *
 * In both, a snapshot was taken and records stand behind it. What every key must answer is written
 * beside them, as the cluster itself acknowledged it.
 */
import fs from 'node:fs';
import path from 'node:path';
import {Cluster as RedisCluster} from 'ioredis';
import {freePorts} from '../../../../harness/extras/real-cluster/free-ports';
import type {Release} from './release';

const SERVERS = 3;
/** So many bytes are stored before a server takes a snapshot, and some more. */
const BYTES_BEFORE = 1_200_000;
const LARGE = 20_000;
const LARGE_KEYS = 6;
const SMALL = 40;
const UNDER_WAY = 300;

/** A null is a key that was deleted. */
type Values = Record<string, string | null>;

export async function makeDataFolders(release: Release, work: string): Promise<void> {
  fs.mkdirSync(work, {recursive: true});
  const answers: Record<string, Values> = {};
  for (const [name, signal] of [['stopped', 'SIGINT'], ['killed', 'SIGKILL']] as const) {
    answers[name] = await makeOne(release, path.join(work, name), signal);
  }
  fs.writeFileSync(path.join(work, 'answers.json'), `${JSON.stringify(answers, undefined, 1)}\n`);
}

async function makeOne(
  release: Release, data: string, signal: 'SIGINT' | 'SIGKILL',
): Promise<Values> {
  const port = await freePorts(2 * SERVERS);
  const child = release.start([
    'cluster', '--servers', String(SERVERS), '--subject', 'reference', '--data', data,
    '--port', String(port), '--server-port', String(port + SERVERS), '--plain',
  ], path.dirname(data));
  child.stdout?.pipe(process.stdout);
  const ended = new Promise(resolve => child.once('close', resolve));
  const client = new RedisCluster(
    Array.from({length: SERVERS}, (_, n) => ({host: '127.0.0.1', port: port + n})));
  client.on('error', () => undefined);
  const values = await write(client);
  if (signal === 'SIGKILL') {
    await writeWithoutWaiting(client);
    // A group of its own, so that every server is killed at the same moment.
    process.kill(-child.pid!, signal);
  } else {
    child.kill(signal);
  }
  await ended;
  client.disconnect();
  requireSnapshots(data);
  return values;
}

async function write(client: RedisCluster): Promise<Values> {
  const values: Values = {};
  const set = async (key: string, value: string): Promise<void> => {
    await client.set(key, value);
    values[key] = value;
  };
  for (let n = 0; n * LARGE < BYTES_BEFORE; n++) {
    await set(`large ${n % LARGE_KEYS}`, `${n} `.repeat(LARGE).slice(0, LARGE));
  }
  for (let n = 0; n < SMALL; n++) await set(`small ${n}`, `value ${n * n}`);
  await set('', 'of the empty key');
  await set('empty', '');
  await set('Schlüssel \u{1f511}\r\n', '\0 "ü" \\ \u{1f6a2}\r\n');
  values['appended'] = `one, two${await client.append('appended', 'one, ') === 5 ? '' : '?'}`;
  await client.append('appended', 'two');
  values['counted'] = String(await client.incrby('counted', 41));
  values['counted'] = String(await client.incr('counted'));
  await client.del('small 7');
  values['small 7'] = null;
  return values;
}

/** Writes that are under way when the servers are killed: nobody was promised any of them. */
async function writeWithoutWaiting(client: RedisCluster): Promise<void> {
  const first = Array.from({length: UNDER_WAY}, (_, n) =>
    client.set(`under way ${n}`, 'x'.repeat(n)).catch(() => undefined))[0];
  await first;
}

function requireSnapshots(data: string): void {
  for (let n = 1; n <= SERVERS; n++) {
    const records = fs.readFileSync(path.join(data, `S${n}`, 'records'), 'utf8');
    if (!records.includes('"snapshot"')) throw new Error(`S${n} took no snapshot`);
  }
}
