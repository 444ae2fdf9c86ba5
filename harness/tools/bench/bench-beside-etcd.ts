/**
 * The kit's cluster beside etcd: three servers each, the same questions in turns, fsync on both.
 *
 * Promises: a ratio is that of two medians, and its range that of the rounds, in which both systems
 * had the same disk and the same neighbours. Clients of both cost about the same (bench-load.ts).
 * Read next: etcd-cluster.ts; bench-growth.ts.
 */
import {print} from '../../cli/leave';
import {freePorts} from '../../extras/real-cluster/free-ports';
import {removeFolder} from '../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {counted} from '../../world/text-layout';
import {LoadClients} from './bench-load';
import type {LoadOp, LoadOptions} from './bench-load';
import {EtcdCluster, etcdVersion} from './etcd-cluster';
import {median} from './median';

const ROUNDS = 7;
const ROUND_MS = 1_000;
const WARM_UP_MS = 2_000;

const CASES: readonly {readonly op: LoadOp; readonly clients: number}[] = [
  {op: 'set', clients: 1}, {op: 'get', clients: 1}, {op: 'set', clients: 50},
  {op: 'get', clients: 50},
];

/** @param port of the leader of a cluster of three that is ready. */
export async function besideEtcd(port: number): Promise<void> {
  const version = etcdVersion();
  if (version === undefined) {
    print('', 'Beside etcd: not measured, since there is no etcd on this machine ' +
      '(Debian: apt install etcd-server)');
  } else {
    const folder = makeTemporaryFolder('flotilla-bench-etcd-');
    const etcd = new EtcdCluster(folder, await freePorts(6));
    try {
      const etcdPort = await etcd.start();
      print('', `Beside etcd ${version}, in turns of a second: the kit's rate divided by etcd's`);
      for (const {op, clients} of CASES) {
        const name = `${op}, ${counted(clients, 'client')}`;
        const its = {port: etcdPort, op, clients, isEtcd: true};
        print(await inTurns(name, {port, op, clients}, its));
      }
    } finally {
      await etcd.stop();
      removeFolder(folder);
    }
  }
  print('', 'INCR on one key beside SET on a thousand, in turns: one rate divided by the other');
  for (const clients of [1, 50]) {
    const name = `incr ÷ set, ${counted(clients, 'client')}`;
    print(await inTurns(name, {port, op: 'incr', clients}, {port, op: 'set', clients}));
  }
}

async function inTurns(name: string, one: LoadOptions, other: LoadOptions): Promise<string> {
  const both = [new LoadClients(one), new LoadClients(other)] as const;
  for (const clients of both) await clients.runFor(WARM_UP_MS);
  const rounds: (readonly [number, number])[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const first = await both[0].runFor(ROUND_MS);
    rounds.push([first.aSecond, (await both[1].runFor(ROUND_MS)).aSecond]);
  }
  for (const clients of both) clients.close();
  const mine = median(rounds.map(([rate]) => rate));
  const its = median(rounds.map(([, rate]) => rate));
  const ratios = rounds.map(([a, b]) => a / b).sort((a, b) => a - b);
  return `  ${name.padEnd(42)}${(mine / its).toFixed(2).padStart(8)}` +
    `   ${mine.toFixed(0)} and ${its.toFixed(0)} a second` +
    `   rounds ${ratios[0]!.toFixed(2)} to ${ratios.at(-1)!.toFixed(2)}`;
}
