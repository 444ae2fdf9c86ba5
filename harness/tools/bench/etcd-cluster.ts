/**
 * Three members of etcd on this machine, to be measured beside the kit's own cluster.
 *
 * Promises: they sync each write, as etcd does by itself, and are gone with their data when `stop`
 * resolves.
 * Read next: bench-beside-etcd.ts.
 */
import {spawn, spawnSync} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import path from 'node:path';
import {setTimeout as wait} from 'node:timers/promises';

const MEMBERS = ['E1', 'E2', 'E3'];
const STARTS_WITHIN_MS = 30_000;
const LOOK_EVERY_MS = 50;

/** Its version, or undefined if there is none on this machine. */
export function etcdVersion(): string | undefined {
  const {stdout} = spawnSync('etcd', ['--version'], {encoding: 'utf8'});
  return /etcd Version: (\S+)/.exec((stdout as string | null) ?? '')?.[1];
}

export class EtcdCluster {
  private members: readonly ChildProcess[] = [];

  /** @param port the first of six: three for clients, three between members. */
  constructor(private readonly folder: string, private readonly port: number) {}

  /** Resolves when a member leads, with its port for clients. */
  async start(): Promise<number> {
    const peers = MEMBERS.map((name, n) => `${name}=${this.urlOf(MEMBERS.length + n)}`).join(',');
    this.members = MEMBERS.map((name, n) => {
      const [client, peer] = [this.urlOf(n), this.urlOf(MEMBERS.length + n)];
      return spawn('etcd', [
        '--name', name, '--data-dir', path.join(this.folder, name), '--log-level', 'error',
        '--listen-client-urls', client, '--advertise-client-urls', client,
        '--listen-peer-urls', peer, '--initial-advertise-peer-urls', peer,
        '--initial-cluster', peers, '--quota-backend-bytes', String(8 * 1024 ** 3),
      ], {stdio: 'ignore'});
    });
    for (const until = Date.now() + STARTS_WITHIN_MS; Date.now() < until;) {
      for (const n of MEMBERS.keys()) if (await this.leads(n)) return this.port + n;
      await wait(LOOK_EVERY_MS);
    }
    await this.stop();
    throw new Error('no member of etcd has come to lead');
  }

  async stop(): Promise<void> {
    await Promise.all(this.members.map(member => new Promise(ended => {
      if (member.exitCode !== null || member.signalCode !== null) return ended(undefined);
      member.once('exit', ended);
      member.kill();
    })));
  }

  private urlOf(n: number): string {
    return `http://127.0.0.1:${this.port + n}`;
  }

  private async leads(n: number): Promise<boolean> {
    try {
      const metrics = await (await fetch(`${this.urlOf(n)}/metrics`)).text();
      return /^etcd_server_is_leader 1$/m.test(metrics);
    } catch {
      return false;
    }
  }
}
