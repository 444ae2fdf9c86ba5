/**
 * The test in the coordinator's place: workers get their tasks from it, and it puts the parts
 * together.
 *
 * Read next: map-reduce.ts, where a coordinator does it.
 */
import type {BoxId} from '../../host/box';
import {JOBS, linesOf} from '../../guests/mapreduce/jobs';
import {COORDINATOR} from '../../guests/mapreduce/messages';
import type {
  Done, DoTask, JobSettings, MapReduceMessage, Split,
} from '../../guests/mapreduce/messages';
import {LabFailure} from '../../world/lab-failure';
import type {World} from '../../world/world';
import {expectResultOfOneProgram, resultOfOneProgram} from './one-program';
import {expectPartition} from './partitions';

type Partitions = Extract<Done, {kind: 'map'}>['partitions'];

const ANSWER_WITHIN_MS = 5_000;

export class TasksByHand {
  private answer: Done | undefined;

  constructor(
    private readonly world: World, private readonly workers: readonly BoxId[],
    private readonly settings: JobSettings,
  ) {
    world.observe({effect: (box, effect) => {
      if (box === COORDINATOR || effect.kind !== 'send') return;
      const message = JSON.parse(effect.message) as MapReduceMessage;
      if (message.type === 'TaskDone') this.answer = message;
    }});
  }

  /** The partitions of a text, as this worker makes them. */
  async map(worker: BoxId, split: Split): Promise<Partitions> {
    const done = await this.ask(worker, {type: 'DoTask', kind: 'map', number: 0, split});
    return done.kind === 'map' ? done.partitions : [];
  }

  /** Each key belongs to a reduce task that there is. */
  async expectPartitions(worker: BoxId, keys: readonly string[]): Promise<void> {
    const {world, settings: {reduces}} = this;
    for (const key of keys) {
      const call = world.call(worker, 'partitionOf', {key});
      await world.run(world.nowMs);
      expectPartition(key, JSON.parse(call.value ?? '""') as string, reduces);
    }
  }

  /** Workers take turns with the texts; the result must be the one that a single program has. */
  async expectResultOf(splits: readonly Split[]): Promise<void> {
    const {workers, settings: {job, reduces}} = this;
    const workerOf = (n: number): BoxId => workers[n % workers.length]!;
    const maps: Partitions[] = [];
    for (const [n, split] of splits.entries()) maps.push(await this.map(workerOf(n), split));
    const lines: (readonly [string, string])[] = [];
    for (let number = 0; number < reduces; number++) {
      const pairs = maps.flatMap(partitions => partitions[number] ?? []);
      const done = await this.ask(
        workerOf(number), {type: 'DoTask', kind: 'reduce', number, pairs});
      if (done.kind === 'reduce') lines.push(...done.output);
    }
    expectResultOfOneProgram(linesOf(lines), resultOfOneProgram(job, splits));
  }

  /** A worker reduces these pairs, whose keys need not be words. */
  async expectReduced(worker: BoxId, pairs: readonly (readonly [string, string])[]): Promise<void> {
    const done = await this.ask(worker, {type: 'DoTask', kind: 'reduce', number: 0, pairs});
    const job = JOBS[this.settings.job];
    const wanted = [...new Set(pairs.map(([key]) => key))].map(key => [
      key, job.reduce(key, pairs.filter(pair => pair[0] === key).map(pair => pair[1])),
    ] as const);
    expectResultOfOneProgram(linesOf(done.kind === 'reduce' ? done.output : []), linesOf(wanted));
  }

  private async ask(worker: BoxId, task: DoTask): Promise<Done> {
    this.answer = undefined;
    this.world.deliver(COORDINATOR, worker, JSON.stringify(task));
    const limitMs = this.world.nowMs + ANSWER_WITHIN_MS;
    await this.world.run(limitMs, () => this.answer !== undefined);
    if (this.answer !== undefined) return this.answer;
    throw new LabFailure({
      kind: 'progress', rule: 'job-comes-to-an-end',
      claim: `No result within ${ANSWER_WITHIN_MS}ms of virtual time.`,
      facts: [{who: worker, what: `was given ${task.kind} ${task.number}`}],
    });
  }
}
