/** A world that is over with the first loop is spared the others: counted in inputs that ran. */
import {expect} from 'chai';
import {LimitWatch} from '../../../../harness/grade/engine/limit-watch';
import {UntilLoop} from '../../../../harness/grade/engine/until-loop';
import {HostDied} from '../../../../harness/host/box';
import type {BatchEffects, BoxInput, Effect, Fault} from '../../../../harness/host/box';
import type {AskingHost} from '../../../../harness/scenario/served-tests';

const LOOP: Fault = {
  kind: 'fault', fault: 'loop', text: 'still at it', file: null, line: null, stack: [],
};
/** A stopped box cancels its timer after its fault. */
const DISARM: Effect = {kind: 'arm', atMs: null};
const timers: readonly BoxInput[] =
  [1, 2, 3].map(box => ({box, input: {kind: 'timer', nowMs: 0}}));

/** All boxes loop but the first. */
class Looping implements AskingHost {
  readonly name = 'process';
  readonly ran: number[] = [];

  constructor(private readonly effects: readonly Effect[] = [LOOP]) {}

  newBox(): number {
    return 0;
  }

  step(batch: readonly BoxInput[]): Promise<BatchEffects> {
    this.ran.push(...batch.map(({box}) => box));
    return Promise.resolve(batch.map(({box}) => (box === 1 ? [{kind: 'sync'}] : this.effects)));
  }

  drop(): void {
    // There is nothing.
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  interject(): Promise<string> {
    return Promise.reject(new Error('nobody asks'));
  }
}

describe('a world whose boxes loop', () => {
  it('runs up to the first loop, and says so if that was not its end', async () => {
    const host = new Looping();
    const world = new UntilLoop(host);
    expect(await world.step(timers)).to.deep.equal([[{kind: 'sync'}], [LOOP]]);
    expect(host.ran).to.deep.equal([1, 2]);
    expect(world.hasGoneOn).to.equal(false);
    const error = await world.step(timers).catch((thrown: unknown) => thrown);
    expect(error).to.be.instanceOf(HostDied);
    expect(world.hasGoneOn).to.equal(true);
    expect(host.ran).to.deep.equal([1, 2]);
  });

  it('is noted if the clock ended it, and not if a count did', async () => {
    const watch = new LimitWatch();
    await watch.over(new Looping()).step(timers);
    const host = watch.over(new Looping([{...LOOP, fault: 'slow'}]));
    await host.step(timers.slice(0, 1));
    expect(watch.count).to.equal(0);
    await host.step(timers);
    expect(watch.count).to.equal(1);
  });

  it('ends with the first loop of a box that had a timer', async () => {
    const host = new Looping([LOOP, DISARM]);
    await new UntilLoop(host).step(timers);
    expect(host.ran).to.deep.equal([1, 2]);
  });

  it('is noted if the clock stopped a box that had a timer', async () => {
    const watch = new LimitWatch();
    await watch.over(new Looping([{...LOOP, fault: 'slow'}, DISARM])).step(timers);
    expect(watch.count).to.equal(1);
  });
});
