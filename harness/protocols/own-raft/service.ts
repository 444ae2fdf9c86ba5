/**
 * The service on top of each server. It hands over a snapshot after every so many entries.
 *
 * Paper: §7.
 * Promises: the data of a snapshot depends only on the seed and the index. Other checks have seen
 * that all servers applied the same up to there.
 * Read next: outside-rules.ts, which checks what servers restore.
 */
import type {BoxId, Effect, Input} from '../../host/box';
import {mix} from '../../world/chance';
import type {Observer} from '../../world/observer';
import type {World} from '../../world/world';

/** A message with a snapshot is then longer than a heartbeat, and the director can pick it. */
const DATA_LENGTH = 100;

export interface ServiceOptions {
  readonly seed: number;
  /** Absent: it takes no snapshots. */
  readonly snapshotEvery?: number;
  readonly snapshotLag?: number;
  readonly snapshotLength?: number;
}

export class Service implements Observer {
  /** The indexes that each server has applied since its boot or its last restore. */
  private readonly indexesByServer = new Map<BoxId, number[]>();
  private readonly dataByIndex = new Map<number, string>();

  constructor(private readonly world: World, private readonly options: ServiceOptions) {}

  /** Undefined if no server was given a snapshot for this index. */
  snapshotAt(index: number): string | undefined {
    return this.dataByIndex.get(index);
  }

  handOver(server: BoxId, index: number): void {
    const name = `state after ${index} #${mix(this.options.seed, index).toString(16)} `;
    const data = name.padEnd(this.options.snapshotLength ?? DATA_LENGTH, '.');
    this.dataByIndex.set(index, data);
    this.world.call(server, 'snapshot', {index, data});
  }

  input(box: BoxId, {kind}: Input): void {
    if (kind === 'boot') this.indexesByServer.set(box, []);
  }

  effect(box: BoxId, effect: Effect): void {
    const {snapshotEvery, snapshotLag = 0} = this.options;
    if (snapshotEvery === undefined) return;
    if (effect.kind === 'restore') this.indexesByServer.set(box, [effect.index]);
    if (effect.kind !== 'apply') return;
    const indexes = this.indexesByServer.get(box) ?? [];
    const before = indexes.at(-1) ?? 0;
    indexes.push(effect.index);
    // A server may skip the very index at which a snapshot is due.
    const isDue = Math.floor(effect.index / snapshotEvery) > Math.floor(before / snapshotEvery);
    if (isDue) this.handOver(box, indexes[Math.max(0, indexes.length - 1 - snapshotLag)]!);
  }
}
