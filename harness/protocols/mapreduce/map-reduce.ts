/**
 * What a test of MapReduce can say: a coordinator, its workers, and a job that they do.
 *
 * Promises: the job has begun when a scenario begins, and every wait has a limit in virtual time.
 * Read next: cluster/boxes.ts, for what happens to workers; job-rules.ts, for what must hold.
 */
import {Boxes} from '../../cluster/boxes';
import {refuseBox} from '../../cluster/refuse-box';
import type {BoxId} from '../../host/box';
import {COORDINATOR} from '../../guests/mapreduce/messages';
import type {JobSettings, MapReduceMessage} from '../../guests/mapreduce/messages';
import type {Fact} from '../../world/lab-failure';
import type {Call} from '../../world/calls';
import type {World} from '../../world/world';
import {nameOf} from './job-ledger';
import type {JobLedger} from './job-ledger';
import {expectResultOfOneProgram, resultOfOneProgram} from './one-program';

const AGAIN_AFTER_MS = 400;

interface Job {
  readonly ledger: JobLedger;
  readonly settings: JobSettings;
  /** Who is there from the beginning. */
  readonly present: readonly BoxId[];
}

export class MapReduce extends Boxes<MapReduceMessage> {
  private running: Call | undefined;
  /** Workers whose results arrive twice, and how much later the second time. */
  private readonly twice = new Map<BoxId, number>();

  constructor(
    world: World, readonly workers: readonly BoxId[],
    private readonly job: Job,
  ) {
    super(world, [COORDINATOR, ...workers]);
    world.observe({effect: (box, effect) => {
      if (effect.kind === 'send' && this.twice.has(box)) this.sendAgain(box, effect.message);
    }});
  }

  /** The coordinator first, so that nobody starts unheard. */
  override async boot(): Promise<void> {
    this.world.boot(COORDINATOR);
    this.running = this.world.call(COORDINATOR, 'run', {});
    await this.now();
    for (const worker of this.job.present) this.world.boot(worker);
    await this.now();
  }

  /** Boots workers that were not there yet. */
  async start(...workers: readonly BoxId[]): Promise<void> {
    this.world.act(`start ${workers.join(' ')}`, {kind: 'start', boxes: workers});
    for (const worker of workers) this.world.boot(worker);
    await this.now();
  }

  /** From now on every result of this worker arrives a second time, when it has another task. */
  answerTwice(worker: BoxId, {afterMs = AGAIN_AFTER_MS} = {}): void {
    const later = afterMs === AGAIN_AFTER_MS ? '' : `, the second time ${afterMs}ms later`;
    this.world.act(`results of ${worker} arrive twice${later}`,
      {kind: 'answer twice', boxes: [worker]});
    this.twice.set(worker, afterMs);
  }

  private sendAgain(from: BoxId, message: string): void {
    const {type} = JSON.parse(message) as MapReduceMessage;
    if (type !== 'TaskDone') return;
    this.world.mail.arrive({from, to: COORDINATOR, message}, this.twice.get(from)!);
  }

  get isFinished(): boolean {
    return this.running?.done === true;
  }

  /** Waits until somebody has a task, such as 'map 3', and says who. */
  async workerWith(task: string, {besides}: {readonly besides?: BoxId} = {}): Promise<BoxId> {
    const who = (): BoxId | undefined =>
      this.workers.find(id => id !== besides && this.taskOf(id) === task && this.isUp(id));
    await this.runUntil(() => who() !== undefined, {withinMs: 60_000, what: `worker with ${task}`});
    return who()!;
  }

  /** Waits for the result of the job, which must be the one that a single program has. */
  async expectResult({withinMs}: {readonly withinMs: number}): Promise<void> {
    await this.runUntil(() => this.isFinished, {withinMs, what: 'result of the job'});
    const {job, splits = []} = this.job.settings;
    const found: unknown = JSON.parse(this.running?.value ?? '[]');
    expectResultOfOneProgram(this.linesIn(found), resultOfOneProgram(job, splits));
  }

  /** A process that was taken over may answer anything. @throws LabFailure */
  private linesIn(found: unknown): readonly string[] {
    if (Array.isArray(found) && found.every(line => typeof line === 'string')) return found;
    return refuseBox({id: COORDINATOR, atMs: this.world.nowMs}, {
      did: 'ended the job with', what: found, rule: 'a result is a list of lines',
    });
  }

  protected override get suspects(): readonly string[] {
    const {freeWorker, waitingTask, tasks} = this.job.ledger;
    const isOwed = freeWorker !== undefined && waitingTask !== undefined;
    const isAllDone = tasks.every(({result}) => result !== undefined);
    return isOwed || isAllDone ? ['mapreduce/coordinator.taskDone'] : [];
  }

  whatAllDid(): readonly Fact[] {
    const {ledger} = this.job;
    const done = (kind: 'map' | 'reduce'): string => {
      const tasks = ledger.of(kind);
      const count = tasks.filter(({result}) => result !== undefined).length;
      return `${count} of ${tasks.length} ${kind}`;
    };
    const {waitingTask} = ledger;
    const isAllDone = ledger.tasks.every(({result}) => result !== undefined);
    const waits = waitingTask !== undefined ? `, and ${nameOf(waitingTask)} waits`
      : isAllDone && !this.isFinished ? `${this.withoutPairs}, and has not finished the job` : '';
    return [
      {
        who: COORDINATOR,
        what: `has the results of ${done('map')} and ${done('reduce')} tasks${waits}`,
      },
      ...this.workers.map(who => this.whatDid(who)),
    ];
  }

  /** Reduce tasks may have nothing to do, and are done all the same. */
  private get withoutPairs(): string {
    const empty = this.job.ledger.of('reduce').filter(({result}) =>
      result?.kind === 'reduce' && result.output.length === 0).length;
    return empty === 0 ? '' : `, ${empty} of them empty`;
  }

  private whatDid(who: BoxId): Fact {
    const known = this.job.ledger.workers.get(who);
    if (!this.isUp(who)) return {who, what: 'is down'};
    if (known === undefined) return {who, what: 'has not started'};
    const {task, sinceMs: atMs} = known;
    if (task === undefined) return this.job.ledger.idleness(known);
    return {who, what: `was given ${nameOf(task)}`, atMs};
  }

  private taskOf(worker: BoxId): string {
    const task = this.job.ledger.workers.get(worker)?.task;
    return task === undefined ? 'nothing' : nameOf(task);
  }

  /** How a failure draws them. */
  get rows() {
    return this.servers.map(id => ({
      id, role: id === COORDINATOR ? 'coordinator' : this.isUp(id) ? 'worker' : 'crashed',
      ...id !== COORDINATOR ? {cells: {has: this.taskOf(id)}}
        : this.isFinished ? {cells: {has: this.resultInWords}} : {},
    }));
  }

  private get resultInWords(): string {
    const lines: unknown = JSON.parse(this.running?.value ?? '[]');
    return `the result: ${Array.isArray(lines) ? lines.length : 0} lines`;
  }
}
