/**
 * Real groups for a test: in a folder of their own, on free ports, and surely gone afterwards.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {ClusterEvent} from '../../../../../harness/extras/real-cluster/cluster';
import {freePorts} from '../../../../../harness/extras/real-cluster/free-ports';
import {ClusterOfGroups} from '../../../../../harness/extras/real-cluster/shards/cluster-of-groups';
import type {
  GroupsOptions,
} from '../../../../../harness/extras/real-cluster/shards/cluster-of-groups';
import {MoverRun} from '../../../../../harness/extras/real-cluster/shards/mover-run';
import type {
  MoverOptions, MoverResult,
} from '../../../../../harness/extras/real-cluster/shards/mover-run';
import {groupsAt} from '../../../../../harness/extras/real-cluster/shards/running-groups';
import type {RunningGroups} from '../../../../../harness/extras/real-cluster/shards/running-groups';
import {eventually} from '../../../waiting';

export class RealGroups {
  readonly events: ClusterEvent[] = [];
  cluster!: ClusterOfGroups;

  private constructor(readonly folder: string, readonly options: GroupsOptions) {}

  static async make(options: Partial<GroupsOptions> = {}): Promise<RealGroups> {
    const {groups = 2, servers = 3} = options;
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-groups-'));
    const port = await freePorts(2 * groups * servers);
    return new RealGroups(folder, {
      groups, servers, subject: 'reference', data: path.join(folder, 'data'), port,
      serverPort: port + groups * servers, restartAfterMs: 300, isShortLived: true, ...options,
    });
  }

  /** The same place, with other options. */
  on(options: Partial<GroupsOptions>): RealGroups {
    return new RealGroups(this.folder, {...this.options, ...options});
  }

  /** Starts all processes, and waits until each group has a leader. */
  async start(): Promise<void> {
    this.cluster = new ClusterOfGroups(this.options, event => this.events.push(event));
    await this.cluster.start();
    await this.allLed();
  }

  allLed(): Promise<void> {
    return eventually('a leader in each group', () => {
      const ended = this.events.find(({kind}) => kind === 'ended');
      if (ended?.kind === 'ended') throw new Error(`${ended.server} has ended: ${ended.line}`);
      return this.cluster.parts.every(part => part.leader() !== undefined);
    });
  }

  async describe(): Promise<RunningGroups> {
    const ports = Object.values(this.cluster.addresses).map(({port}) => port);
    const found = await groupsAt(ports);
    if (typeof found !== 'object') throw new Error(`no groups at ports ${ports.join(', ')}`);
    return found;
  }

  /** A mover of its own, as `flotilla shards` starts one. */
  async lead(
    wanted: MoverOptions['wanted'], options: Partial<MoverOptions> = {},
  ): Promise<MoverResult> {
    const cluster = await this.describe();
    return new MoverRun({cluster, wanted, tell: () => undefined, ...options}).run();
  }

  async remove(): Promise<void> {
    await this.cluster?.stop();
    fs.rmSync(this.folder, {recursive: true, force: true});
  }
}
