/**
 * Fails a course's or a student's scenario if work that it does not await fails.
 *
 * Promises: the work that a body leaves is over before the run ends, so its error has the run's
 * test and seed. A rejection does not say where it came from, so two such scenarios must not run
 * at the same time (`inTurn`).
 * Read next: test-timers.ts; host/rejections.ts; rig.ts, which calls this.
 */
import {rejections} from '../../host/rejections';
import {eventLoop} from '../../host/surroundings';
import {computedOnce} from '../../system/computed-once';
import type {ScenarioDefinition, Scene} from '../definition';
import {TestTimers} from './test-timers';

/** Only work that never ends starts its world this often after the body has returned. */
const ROUNDS_MAX = 20_000;
const NEVER_ENDS = 'it has started work that it does not await, and that work does not end';

/** A process has one queue, because it has one stream of rejections. */
const findQueue = computedOnce(() => ({last: Promise.resolve()}));

/** Starts the run when all earlier runs that came through here are over. */
export function inTurn<Result>(run: () => Promise<Result>): Promise<Result> {
  const queue = findQueue();
  const running = queue.last.then(run);
  queue.last = whenOver(running);
  return running;
}

export class UnawaitedWork {
  private readonly reasonsByPromise = new Map<Promise<unknown>, unknown>();
  /** These calls run worlds of their own. */
  private readonly otherWorlds = new Set<Promise<void>>();
  private readonly timers = new TestTimers();

  constructor(private readonly scene: Scene) {}

  /** @throws the first error, whether the body has awaited it or not. */
  async play(body: ScenarioDefinition['body']): Promise<void> {
    // An earlier rejection is not this test's.
    await nextTask();
    const stopWatching = this.watch();
    try {
      await this.playToEnd(body);
    } catch (error) {
      const [first = error] = this.reasonsByPromise.values();
      await this.stopWork(first);
      throw first;
    } finally {
      stopWatching();
    }
  }

  private async playToEnd(body: ScenarioDefinition['body']): Promise<void> {
    const {scene} = this;
    await body({
      ...scene,
      again: otherBody => this.follow(scene.again(otherBody)),
      everySchedule: bounds => this.follow(scene.everySchedule(bounds)),
    });
    const hasEnded = await this.waitForWork();
    if (this.reasonsByPromise.size > 0) throw this.reasonsByPromise.values().next().value;
    if (!hasEnded) throw new Error(NEVER_ENDS);
  }

  private watch(): () => void {
    const {reasonsByPromise} = this;
    const stops = [
      rejections.giveToScenario((reason, promise) => reasonsByPromise.set(promise, reason)),
      eventLoop.watchHandled(promise => reasonsByPromise.delete(promise)),
      this.timers.watch(),
    ];
    return () => stops.forEach(stop => stop());
  }

  private follow<Result>(call: Promise<Result>): Promise<Result> {
    const over = whenOver(call);
    this.otherWorlds.add(over);
    // `whenOver` has handled the rejection of `call`, so the test gets a new promise.
    return call.finally(() => this.otherWorlds.delete(over));
  }

  /** Returns false if the work does not end. */
  private async waitForWork(): Promise<boolean> {
    for (let round = 0; round < ROUNDS_MAX; round++) {
      await nextTask();
      const [otherWorld] = this.otherWorlds;
      const work = this.scene.world.currentRun ?? otherWorld ?? this.timers.takeNext();
      if (work === undefined) return true;
      await whenOver(work);
    }
    return false;
  }

  /** The remaining work may reject too, and the next test must not get that error. */
  private async stopWork(reason: unknown): Promise<void> {
    const {world} = this.scene;
    this.timers.clear();
    if (world.currentRun !== undefined) world.broken ??= reason as Error;
    await this.waitForWork();
  }
}

function nextTask(): Promise<void> {
  return new Promise(resolve => eventLoop.later(resolve));
}

function whenOver(work: Promise<unknown>): Promise<void> {
  return work.then(() => undefined, () => undefined);
}
