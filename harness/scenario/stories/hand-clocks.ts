/**
 * Clocks that stand still until a person says otherwise, so that timers ring in any order.
 *
 * Clocks may drift (world/drifting-clock.ts): here they hardly move, but for one at a time.
 * Read next: play-story.ts.
 */
import type {BoxId} from '../../host/box';
import type {World} from '../../world/world';

/** Nobody plays for so long that it adds up to a millisecond. */
const STILL = 1e-9;

export class HandClocks {
  constructor(private readonly world: World, private readonly boxes: readonly BoxId[]) {
    this.stop();
  }

  /** The next timer of a box rings, in the next millisecond. False if it has none. */
  async ring(box: BoxId): Promise<boolean> {
    const {world} = this;
    const dueInMs = world.timerOf(box);
    if (dueInMs === null) return false;
    if (dueInMs > 0) world.setClock(box, {rate: dueInMs});
    await world.run(world.nowMs + 1);
    this.stop();
    return true;
  }

  /** All clocks run, and `each` is called before every millisecond. */
  async pass(ms: number, each: () => void): Promise<void> {
    const {world} = this;
    this.start();
    for (let n = 0; n < ms; n++) {
      each();
      await world.run(world.nowMs + 1);
    }
    this.stop();
  }

  start(): void {
    for (const box of this.boxes) this.world.setClock(box, {rate: 1});
  }

  stop(): void {
    for (const box of this.boxes) this.world.setClock(box, {rate: STILL});
  }
}
