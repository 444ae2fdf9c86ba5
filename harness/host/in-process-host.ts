/**
 * Runs boxes in this process: fast, and a debugger stops in the student's lines.
 *
 * Promises: inputs are run one after the other, each to the end of its microtasks. `_tickCallback`
 * drains them at once, but only from a macrotask; it is tried at every start, and where it does
 * nothing each input is followed by a hop through the event loop, slower, with the same trace.
 * Read next: limits/work-limit.ts (inputs that never end), process/process-host.ts (the same in
 * another process).
 */
import {describeSlowness} from './box';
import type {BatchEffects, BoxInput, Effect, WireText} from './box';
import {BoxRunner} from './box-runner';
import type {Json} from './json';
import {ModuleLoader} from './loading/module-loader';
import type {Patch} from './loading/module-loader';
import type {Reach, WatchedHost, WhatRan} from './reach';
import {rejections} from './rejections';
import {eventLoop, variables} from './surroundings';
import type {Guard} from './limits/watchdog';

const tickCallback = eventLoop.drain;
const hop = (): Promise<void> => new Promise(resolve => eventLoop.later(resolve));

/** Whatever comes after it runs with the next microtasks. */
const READY = Promise.resolve();

/** Ends a batch input by input; an unhandled rejection belongs to the input being run. */
export class InProcessHost implements WatchedHost {
  readonly name = 'in-process';
  private readonly loader: ModuleLoader;
  private readonly boxes = new Map<number, BoxRunner>();
  private boxCount = 0;
  private drains: boolean | undefined;
  private closed = false;

  /**
   * @param options.drain 'hop' forces the slow way, for the test that both give one trace.
   * @param options.read how messages and arguments are read, if they are no JSON text here.
   * @param options.reach notes what runs of students' files.
   * @param options.skipsStacks for runs whose failures nobody reads; see box-runner.ts.
   * @param options.isSynchronous for programs of the kit that make no promise, and need no drain.
   */
  constructor(private readonly options: {
    readonly watchdog?: Guard | undefined;
    readonly drain?: 'hop';
    readonly read?: (text: WireText) => Json;
    readonly reach?: Reach;
    readonly skipsStacks?: boolean;
    readonly isSynchronous?: boolean;
    readonly beforeInput?: (item: BoxInput) => void;
  } = {}) {
    this.loader = new ModuleLoader(options.reach);
    rejections.open();
    // A server's local time is the same on every machine.
    variables()['TZ'] = 'UTC';
  }

  newBox(): number {
    return this.boxCount++;
  }

  step(batch: readonly BoxInput[]): BatchEffects | Promise<BatchEffects> {
    if (this.options.isSynchronous === true) return batch.map(item => this.runUndrained(item));
    if (this.options.drain === 'hop') return this.stepByHops(batch);
    this.drains ??= canDrain();
    if (!this.drains) return this.stepByHops(batch);
    return batch.map(item => this.runNow(item));
  }

  drop(box: number): void {
    this.boxes.delete(box);
  }

  /** Counts the effects that a box has had in its running input. */
  countEffects(box: number): number {
    return this.boxes.get(box)?.effects.length ?? 0;
  }

  /** @throws Error if nothing notes what runs. */
  whatRan(): Promise<WhatRan> {
    const {reach} = this.options;
    if (reach === undefined) throw new Error('this host does not note what runs');
    return Promise.resolve(reach.take());
  }

  /** Boxes that boot from now on run these patches, and no earlier ones. */
  patch(first: Patch | undefined, ...others: readonly Patch[]): void {
    this.loader.patch(first, ...others);
  }

  close(): Promise<void> {
    if (!this.closed) rejections.close();
    this.closed = true;
    this.boxes.clear();
    return Promise.resolve();
  }

  private runNow(item: BoxInput): readonly Effect[] {
    this.options.beforeInput?.(item);
    const runner = this.runnerOf(item);
    do this.drainNow(runner, item);
    while (runner.ringsAgain(item.input));
    return runner.finish();
  }

  private runUndrained(item: BoxInput): readonly Effect[] {
    this.options.beforeInput?.(item);
    const runner = this.runnerOf(item);
    do {
      runner.begin(item.input, item.leftOut);
      while (runner.isUnsettled) runner.settle();
    } while (runner.ringsAgain(item.input));
    return runner.finish();
  }

  /** One input, drained at once. The watchdog may end the promise reaction it runs in. */
  private drainNow(runner: BoxRunner, item: BoxInput): void {
    const {watchdog, reach} = this.options;
    rejections.running = runner;
    reach?.nextInput(item.leftOut);
    watchdog?.enter();
    let begun = false;
    let ended = false;
    void READY.then(() => {
      begun = true;
      runner.begin(item.input, item.leftOut);
      ended = true;
    });
    tickCallback?.();
    // What the watchdog has stopped never ended, and there is nothing to settle.
    while (ended && runner.isUnsettled) {
      ended = false;
      void READY.then(() => {
        runner.settle();
        ended = true;
      });
      tickCallback?.();
    }
    const slow = watchdog?.leave();
    rejections.running = undefined;
    if (!begun) throw new Error('a box was run from a microtask, where nothing can drain its own');
    if (slow !== undefined) runner.failSlow(slow);
  }

  private async stepByHops(batch: readonly BoxInput[]): Promise<BatchEffects> {
    const effects: (readonly Effect[])[] = [];
    for (const item of batch) {
      this.options.beforeInput?.(item);
      const runner = this.runnerOf(item);
      do await this.drainByHops(runner, item);
      while (runner.ringsAgain(item.input));
      effects.push(runner.finish());
    }
    return effects;
  }

  private async drainByHops(runner: BoxRunner, item: BoxInput): Promise<void> {
    rejections.running = runner;
    this.options.reach?.nextInput(item.leftOut);
    this.options.watchdog?.enter();
    runner.begin(item.input, item.leftOut);
    await hop();
    while (runner.isUnsettled) {
      runner.settle();
      await hop();
    }
    const slow = this.options.watchdog?.leave();
    rejections.running = undefined;
    if (slow !== undefined) runner.failSlow(slow);
  }

  private runnerOf(item: BoxInput): BoxRunner {
    let runner = this.boxes.get(item.box);
    if (runner === undefined) {
      if (item.spec === undefined) throw new Error(`box ${item.box} was never booted`);
      const {watchdog, read, skipsStacks} = this.options;
      runner = new BoxRunner(item.spec, this.loader, {
        progress: patience => watchdog?.progress(patience), skipsStacks,
        ...read === undefined ? {} : {read},
      });
      this.boxes.set(item.box, runner);
      runner.prepare();
    }
    if (item.passedLimitMs !== undefined) {
      runner.failSlow({text: describeSlowness(item.passedLimitMs), stack: ''}, item.input);
    }
    return runner;
  }
}

/** Whether `_tickCallback` drains microtasks here and now. */
function canDrain(): boolean {
  let drained = false;
  void Promise.resolve().then(() => { drained = true; });
  tickCallback?.();
  return drained;
}
