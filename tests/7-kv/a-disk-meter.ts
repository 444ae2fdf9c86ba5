/**
 * What servers ask of their disks, counted: records, syncs, bytes.
 *
 * Paper: Figure 2, "State".
 * Promises: a rewrite counts as a sync, since it waits for the disk as one does. How many records a
 * server needs for what, and of which form, is its own affair.
 * Read next: a-03-cost.spec.ts.
 */
import type {ServerId} from '../../harness/raft/messages';
import {LabFailure} from '../../harness/scenario';
import type {Because, Scene} from '../../harness/scenario';
import {patternOf} from '../../harness/world/broken-rule';
import {counted} from '../../harness/world/text-layout';

interface Work {
  records: number;
  syncs: number;
  bytesBefore: number;
}

type Unit = 'records' | 'syncs' | 'bytes';

export interface Allowance {
  readonly most: number;
  /** '40 heartbeats' */
  readonly what: string;
  readonly why: Because;
  readonly hint: string;
  /** Where to look; defaults to what writes to the disk. */
  readonly functions?: readonly string[];
  /** A sentence for the line "Cause", if the test has ruled out all but those functions. */
  readonly cause?: string;
}

/** Counts from now on. */
export class DiskMeter {
  private readonly work = new Map<ServerId, Work>();

  constructor(private readonly scene: Pick<Scene, 'cluster' | 'world'>) {
    const {cluster, world} = scene;
    for (const server of cluster.servers) {
      this.work.set(server, {records: 0, syncs: 0, bytesBefore: world.storedBytes(server)});
    }
    world.observe({
      effect: (box, {kind}) => {
        const work = this.work.get(box);
        if (work === undefined) return;
        if (kind === 'append') work.records++;
        if (kind === 'sync' || kind === 'rewrite') work.syncs++;
      },
    });
  }

  expectAtMost(unit: Unit, server: ServerId, allowance: Allowance): void {
    const {most, what, why, hint, cause, functions = ['persistence.answer']} = allowance;
    const found = this.count(unit, server);
    if (found <= most) return;
    const {world, cluster} = this.scene;
    throw new LabFailure({
      kind: 'cost', rule: 'little-work-for-the-disk', form: patternOf(`${unit} ${what}`),
      claim: `Too many ${unit}${unit === 'bytes' ? ' more on the disk' : ''} on ${server}: ` +
        `${found}, at most ${most} allowed for ${what}.`,
      facts: cluster.servers.map(who => ({
        who, atMs: world.nowMs,
        what: `${counted(this.count('records', who), 'record')}, ` +
          `${counted(this.count('syncs', who), 'sync')}, ${world.storedBytes(who)} bytes stored`,
      })),
      why, hint, functions, ...cause === undefined ? {} : {origin: {text: cause, functions}},
    });
  }

  private count(unit: Unit, server: ServerId): number {
    const work = this.work.get(server);
    if (work === undefined) throw new Error(`there is no server ${server}`);
    return unit === 'bytes' ? this.scene.world.storedBytes(server) - work.bytesBefore : work[unit];
  }
}
