/**
 * Lets a cluster run by itself in a story: all clocks go, and messages take a while to arrive.
 *
 * Promises: running for 30 ms and then for 20 ms is the same as running for 50 ms. So `play` can
 * run in short pieces, and write one line for all of them.
 * Read next: play-story.ts; hand-clocks.ts.
 */
import type {SentMessage} from '../../cluster/message-pattern';
import type {World} from '../../world/world';
import type {HandClocks} from './hand-clocks';

/** A person can follow a message that takes this long, and a round trip fits into any timeout. */
export const TRAVEL_MS = 20;
/** A message that has waited for a person needs this long for the rest of its way. */
const TRAVEL_ON_MS = 14;
export const RUNNING = 'the cluster runs';

export interface RunParts {
  readonly world: World;
  readonly clocks: HandClocks;
  /** All messages there ever were, oldest first. */
  readonly sent: readonly SentMessage[];
  /** Gives the time at which the story let the waiting messages travel on, or 0. */
  releasedAtMs(): number;
  /** Delivers a message, unless it has arrived or was lost. */
  deliver(message: SentMessage): void;
  /** Lets a millisecond pass on the timers that the kit lends to servers without any. */
  tick(): Promise<void> | undefined;
}

export class FreeRun {
  private isOn = false;
  /** Counts the messages that are no longer under way, from the oldest on. */
  private delivered = 0;

  constructor(private readonly parts: RunParts) {}

  async runFor(durationMs: number): Promise<void> {
    const {world, sent} = this.parts;
    for (let n = 0; n < durationMs; n++) {
      if (!world.skipTo(world.nowMs + 1)) await world.run(world.nowMs + 1);
      if (!this.isOn) this.start();
      while (this.arrivalMs(sent[this.delivered]) <= world.nowMs) {
        this.parts.deliver(sent[this.delivered++]!);
      }
      if (!world.isQuiet) await world.run(world.nowMs);
      await this.parts.tick();
    }
  }

  /** Stops the clocks for an act of another kind. */
  stop(): void {
    if (!this.isOn) return;
    this.isOn = false;
    this.parts.clocks.stop();
    this.parts.world.notice({kind: 'pace', travelMs: null});
  }

  private arrivalMs(message: SentMessage | undefined): number {
    if (message === undefined) return Infinity;
    const releasedAtMs = this.parts.releasedAtMs();
    return message.atMs < releasedAtMs ? releasedAtMs + TRAVEL_ON_MS : message.atMs + TRAVEL_MS;
  }

  private start(): void {
    const {world, clocks} = this.parts;
    this.isOn = true;
    world.act(RUNNING, {kind: 'run'});
    world.notice({kind: 'pace', travelMs: TRAVEL_MS});
    clocks.start();
  }
}
