/**
 * A cluster with a million keys: how long it takes to start, and how long a write waits while a
 * snapshot is made.
 *
 * The folder is made at once, as a million writes would leave it. Then clients write until there is
 * another snapshot on every server.
 * Read next: extras/real-cluster/storage/filed-snapshots.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {print} from '../../cli/leave';
import {Cluster} from '../../extras/real-cluster/cluster';
import {folderOfServer, prepareDataFolder} from '../../extras/real-cluster/storage/data-folder';
import {freePorts} from '../../extras/real-cluster/free-ports';
import {KeySet} from '../../extras/real-cluster/redis/key-set';
import {RecordFile} from '../../extras/real-cluster/storage/record-file';
import {SnapshotFiles} from '../../extras/real-cluster/storage/snapshot-files';
import {removeFolder} from '../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {LoadClients} from './bench-load';
import {sendPipeline} from './bench-pipeline';
import {EtcdClient, etcdSetAll} from './etcd-client';
import {EtcdCluster, etcdVersion} from './etcd-cluster';

const KEYS = 1_000_000;
const VALUE_CHARACTERS = 100;
/** In one transaction of etcd. */
const TOGETHER = 100;
const SERVERS = ['S1', 'S2', 'S3'];
/** Writes that make the log longer than the state, a few at a time. */
const FILLING = {writes: 10, valueBytes: 20_000};

export async function growth(): Promise<void> {
  print('', 'With a million keys of 100 bytes');
  const folder = makeTemporaryFolder('flotilla-bench-growth-');
  try {
    const data = path.join(folder, 'data');
    await fill(data);
    const port = await freePorts(2 * SERVERS.length);
    const cluster = new Cluster({
      subject: 'reference', servers: SERVERS.length, data, port, serverPort: port + SERVERS.length,
    });
    const began = performance.now();
    const started = cluster.start();
    const hasLeader = cluster.until(() => cluster.leader() !== undefined);
    // As with etcd, a majority is enough. If the start fails, it says why.
    await Promise.race([hasLeader, started.then(() => hasLeader)]);
    print(row('start to the first leader', performance.now() - began));
    await started;
    try {
      await writeUntilSnapshot(cluster);
    } finally {
      await cluster.stop();
    }
    if (etcdVersion() !== undefined) await startOfEtcd(path.join(folder, 'etcd'));
  } finally {
    removeFolder(folder);
  }
}

function entry(n: number): readonly [key: string, value: string] {
  return [`filled:${n}`, String(n).padEnd(VALUE_CHARACTERS, 'v')];
}

async function fill(data: string): Promise<void> {
  const cluster = prepareDataFolder(data, SERVERS);
  const values = Array.from({length: KEYS}, (_, n) => entry(n));
  const keys = new KeySet();
  keys.restore(values.map(([key]) => key));
  const state = {keysCounted: keys.all()!, state: {values, sessions: []}};
  for (const server of SERVERS) {
    const folder = folderOfServer(data, server);
    const snapshotFile = await new SnapshotFiles(folder).save(KEYS, state);
    const file = RecordFile.open({folder, owner: {cluster, server}});
    await file.rewrite([
      JSON.stringify({currentTerm: 1, votedFor: 'S1'}),
      JSON.stringify({
        snapshot: {lastIncludedIndex: KEYS, lastIncludedTerm: 1, data: {snapshotFile}},
      }),
    ]);
    await file.close();
  }
}

async function writeUntilSnapshot(cluster: Cluster): Promise<void> {
  const [leader, term] = [cluster.leader()!, termOf(cluster)];
  const {port} = cluster.addresses[leader]!;
  const clients = new LoadClients({port, op: 'set', clients: 1});
  await clients.runFor(2_000);
  let isOver = false;
  const filling = fillLog(port, () => isOver);
  const before = await clients.runFor(5_000);
  const hasSnapshot = (): boolean =>
    cluster.view().every(({status}) => (status?.logFrom ?? 0) > KEYS + 1);
  let longest = 0;
  while (!hasSnapshot()) {
    longest = Math.max(longest, (await clients.runFor(1_000)).longest);
  }
  isOver = true;
  await filling;
  clients.close();
  print(row('longest wait of a write before', before.longest));
  print(row('the same until each server has a new snapshot', longest));
  const hasLed = cluster.leader() === leader && termOf(cluster) === term;
  print(`  ${hasLed ? 'the same server led all the time' : 'the leader fell meanwhile'}`);
}

async function fillLog(port: number, isOver: () => boolean): Promise<void> {
  while (!isOver()) await sendPipeline(port, FILLING);
}

function termOf(cluster: Cluster): number {
  return Math.max(...cluster.view().map(({status}) => status?.currentTerm ?? 0));
}

async function startOfEtcd(folder: string): Promise<void> {
  fs.mkdirSync(folder);
  const etcd = new EtcdCluster(folder, await freePorts(6));
  const client = new EtcdClient(await etcd.start());
  for (let from = 0; from < KEYS; from += TOGETHER) {
    await client.ask(etcdSetAll(Array.from({length: TOGETHER}, (_, n) => entry(from + n))));
  }
  client.close();
  await etcd.stop();
  const began = performance.now();
  await etcd.start();
  print(row('etcd: start to the first leader', performance.now() - began));
  await etcd.stop();
}

function row(name: string, ms: number): string {
  return `  ${name.padEnd(48)}${ms.toFixed(0).padStart(8)} ms`;
}
