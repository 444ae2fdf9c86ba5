/**
 * Who gets the next turn: the mail of a link, or time.
 *
 * Each link has a rank, and the first one that has mail delivers its oldest message. Time passes
 * when no link before it has any, so mail of the links behind it waits. Now and then a rank is
 * drawn anew, and what has waited comes late. Most mistakes need few such changes, in the right
 * places; so few are made, and many runs.
 * Source: Burckhardt et al., "A randomized scheduler with probabilistic guarantees of finding
 * bugs", ASPLOS 2010.
 * Promises: no message is lost. Everything is drawn from one stream of chance.
 * Read next: crash-points.ts.
 */
import type {BoxId} from '../host/box';
import type {Chance} from '../world/chance';
import type {HeldMessage} from '../world/mail';
import type {World} from '../world/world';

export interface TurnsOptions {
  readonly boxes: readonly BoxId[];
  readonly world: World;
  readonly chance: Chance;
  /** Whether any link may have to wait while time passes. */
  readonly isLate: boolean;
}

/** Between 0 and 1, as ranks are: so one link in five waits. */
const RANK_OF_TIME = 0.8;
/** What a message takes once its turn has come. */
const DELIVERY_MS = 1;

export class Turns {
  /** The outer key is the sender, and the inner one the receiver. */
  private readonly ranks = new Map<BoxId, Map<BoxId, number>>();

  /** From now on all messages between these boxes wait for their turn. */
  constructor(private readonly options: TurnsOptions) {
    const {boxes, world} = options;
    for (const from of boxes) for (const to of boxes) this.draw({from, to});
    world.mail.hold(({from, to}) => this.ranks.get(from)?.has(to) === true);
  }

  /** Delivers a message, or lets time pass until there is one, for `mostMs` at most. */
  async next(mostMs: number): Promise<void> {
    const {world} = this.options;
    const first = this.first();
    if (first === undefined) {
      // Ranks do not change meanwhile, so only new mail can get the turn.
      let seen = world.mail.heldMessages.length;
      await world.run(world.nowMs + mostMs, () => {
        const from = seen;
        seen = world.mail.heldMessages.length;
        return this.first(from) !== undefined;
      });
      return;
    }
    world.mail.takeHeld(held => held === first);
    world.deliver(first.from, first.to, first.message);
    await world.run(world.nowMs + DELIVERY_MS);
  }

  /** One link gets another rank, or all those that lead to a box, away from it, or both. */
  change(): void {
    const {boxes, chance} = this.options;
    const box = chance.pick(boxes);
    const others = boxes.filter(other => other !== box);
    const some = chance.happens(0.25) ? [chance.pick(others)] : others;
    const [isTo, isAway] = chance.pick([[true, false], [false, true], [true, true]]);
    // Half of the time they wait now, and else they do no longer.
    const rank = chance.happens(0.5) ? 1 : chance.fraction() * RANK_OF_TIME;
    for (const other of some) {
      if (isTo === true) this.setRank({from: other, to: box}, rank);
      if (isAway === true) this.setRank({from: box, to: other}, rank);
    }
  }

  /** All that still waits arrives now, and from now on nothing waits. */
  end(): void {
    const {world} = this.options;
    world.mail.hold(undefined);
    for (const {from, to, message} of world.mail.takeHeld(() => true)) {
      world.deliver(from, to, message);
    }
  }

  private first(from = 0): HeldMessage | undefined {
    let first: HeldMessage | undefined;
    const {world, isLate} = this.options;
    let least = isLate ? RANK_OF_TIME : 2;
    for (const held of world.mail.heldMessages.slice(from)) {
      const rank = this.ranks.get(held.from)?.get(held.to) ?? 1;
      if (rank >= least) continue;
      least = rank;
      first = held;
    }
    return first;
  }

  private draw(link: Link): void {
    this.setRank(link, this.options.chance.fraction());
  }

  private setRank({from, to}: Link, rank: number): void {
    this.ranks.set(from, (this.ranks.get(from) ?? new Map<BoxId, number>()).set(to, rank));
  }
}

type Link = Pick<HeldMessage, 'from' | 'to'>;
