/**
 * Runs one world whose boxes are known to loop, and spares it the loops that nobody would see.
 *
 * One message often makes several servers loop, one after the other, and each runs up to its
 * limit. But a world is over with the first. So its boxes get their inputs one by one, and after
 * a loop none.
 * Promises: the world sees what it would have seen. If it went on after a loop, which can only be
 * where that box had crashed meanwhile, `hasGoneOn` says so, and it is to be run as others are.
 * Read next: run-tasks.ts.
 */
import {HostDied} from '../../host/box';
import type {BatchEffects, BoxInput, Effect, Host} from '../../host/box';
import {isLoop} from '../../scenario/errors/loops';

export class UntilLoop implements Host {
  readonly name: Host['name'];
  hasGoneOn = false;
  private isOver = false;

  constructor(private readonly host: Host) {
    this.name = host.name;
  }

  newBox(): number {
    return this.host.newBox();
  }

  async step(batch: readonly BoxInput[]): Promise<BatchEffects> {
    if (this.isOver) {
      this.hasGoneOn = true;
      throw new HostDied('it was not to go on');
    }
    const effects: (readonly Effect[])[] = [];
    for (const item of batch) {
      const [answer = []] = await this.host.step([item]);
      effects.push(answer);
      this.isOver = answer.some(isLoop);
      if (this.isOver) break;
    }
    return effects;
  }

  drop(box: number): void {
    this.host.drop(box);
  }

  /** The host is shared: who made it closes it. */
  close(): Promise<void> {
    return Promise.resolve();
  }
}
