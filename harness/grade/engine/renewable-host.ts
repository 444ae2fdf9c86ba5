/**
 * A process host that is replaced when it dies, so that one world cannot end a whole grading run.
 *
 * Promises: the worlds that were running when it died learn so (HostDied); the next ones get a
 * fresh process. No process is started before there is a box for it.
 * Read next: run-tasks.ts.
 */
import {AwakeClock} from '../../host/limits/awake-clock';
import {HostDied, givenTo} from '../../host/box';
import type {BatchEffects, BoxInput, Host} from '../../host/box';
import {ProcessHost} from '../../host/process/process-host';
import type {ProcessBudget} from './process-budget';

interface Placed {
  readonly host: Host;
  readonly box: number;
}

export class RenewableHost implements Host {
  readonly name = 'process';
  private host: Host | undefined;
  private readonly boxes = new Map<number, Placed>();
  private boxCount = 0;
  /** Batches under way, and since when nothing has been heard. */
  private underWay = 0;
  private silentSince = 0;
  private readonly clock = new AwakeClock();
  private readonly isWaiting = (): boolean => this.underWay > 0;

  /**
   * @param make starts a fresh process; one without a sandbox if absent.
   * @param now the time awake in ms: the tests have their own.
   */
  constructor(
    private readonly make: () => Host = () => new ProcessHost(),
    private readonly budget?: ProcessBudget,
    private readonly now = () => this.clock.nowMs(),
  ) {}

  newBox(): number {
    this.host ??= this.budget?.host(this.make) ?? this.make();
    const box = this.boxCount++;
    this.boxes.set(box, {host: this.host, box: this.host.newBox()});
    return box;
  }

  async step(batch: readonly BoxInput[], expected?: BatchEffects): Promise<BatchEffects> {
    const host = this.placeOf(batch[0]!.box).host;
    const inputs = batch.map(item => {
      const placed = this.placeOf(item.box);
      if (placed.host !== host) {
        throw new HostDied('a part of this world was lost with its process');
      }
      return givenTo(placed.box, item);
    });
    this.budget?.expectTime();
    if (this.underWay++ === 0) this.silentSince = this.now();
    this.clock.tickWhile(this.isWaiting);
    try {
      return await host.step(inputs, expected);
    } catch (error) {
      if (error instanceof HostDied && host === this.host) {
        this.host = undefined;
        this.budget?.note(error);
        await host.close();
      }
      throw error;
    } finally {
      this.underWay--;
      this.heard();
    }
  }

  /** Batches of one line are answered together: the first takes all the time, the rest none. */
  private heard(): void {
    const now = this.now();
    this.budget?.waited(now - this.silentSince);
    this.silentSince = now;
  }

  drop(box: number): void {
    const placed = this.boxes.get(box);
    this.boxes.delete(box);
    placed?.host.drop(placed.box);
  }

  async close(): Promise<void> {
    await this.host?.close();
  }

  private placeOf(box: number): Placed {
    const placed = this.boxes.get(box);
    if (placed === undefined) throw new HostDied('its process is gone');
    return placed;
  }
}
