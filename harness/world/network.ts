/**
 * The links between boxes: one-way, and as cruel as their conditions say.
 *
 * Promises: each direction of a pair is a link of its own. What happens to the n-th message of a
 * link depends on nothing but the seed, the link and n. A cut link loses what is sent on it and
 * what comes due while it is cut, also if it was sent before; what comes due after the link is
 * healed arrives, however late. That a box answers late moves nothing but the arrivals of what it
 * sends.
 * Read next: world.ts.
 */
import type {BoxId, WireText} from '../host/box';
import {fractionOf, mix, mixOn, nameNumber} from './chance';

/** Rates and delays of every link. Probabilities are per message, from 0 to 1. */
export interface Conditions {
  readonly delayMsMin: number;
  readonly delayMsMax: number;
  /** 'exponential' draws above the minimum with the given maximum as its 99 % point. */
  readonly distribution: 'uniform' | 'exponential' | 'long tail';
  readonly lossProbability: number;
  readonly duplicationProbability: number;
  /** A message that is reordered is held back for `heldMsMin` to `heldMsMax`. */
  readonly reorderingProbability: number;
  /** Which messages may be reordered: all, or results only, as in the Go labs. */
  readonly reorderingOf: 'all' | 'results';
  readonly heldMsMin: number;
  readonly heldMsMax: number;
  /** Whether a message waits for those that were sent before it on its link. */
  readonly isInOrder?: boolean;
}

/** Every message arrives once, 1 ms later, in order. */
export const CALM: Conditions = {
  delayMsMin: 1, delayMsMax: 1, distribution: 'uniform',
  lossProbability: 0, duplicationProbability: 0,
  reorderingProbability: 0, reorderingOf: 'all', heldMsMin: 200, heldMsMax: 2_200,
};

/** The Go labs' unreliable network: one in ten lost, 0 to 26 ms of delay. */
export const UNRELIABLE: Conditions = {
  ...CALM, delayMsMin: 0, delayMsMax: 26, lossProbability: 0.1,
};

/** The Go labs' unreliable network with long reordering: two results in three are held back. */
export const LONG_REORDERING: Conditions = {
  ...UNRELIABLE, reorderingProbability: 2 / 3, reorderingOf: 'results',
};

export interface NetworkOptions {
  /** Faults that are switched off without moving any other. */
  readonly off?: ReadonlySet<string>;
  /** Asked for each message that is not to arrive at once and only once: whether it does. */
  readonly isSpared?: () => boolean;
  /** Tells results from requests: only a protocol knows. */
  readonly isResults?: (message: WireText) => boolean;
}

/** One arrival of a message. */
export interface Arrival {
  readonly delayMs: number;
  readonly fate: 'duplicated' | 'held back' | null;
}

const LOSS = 1;
const DELAY = 2;
const DUPLICATION = 3;
const REORDERING = 4;
const HELD = 5;
const SECOND = 6;

const NOTHING: readonly Arrival[] = [];

/** @param sent the seed, a link and the number of a message on it, mixed. */
function draw(sent: number, purpose: number): number {
  return fractionOf(mixOn(sent, purpose));
}

class Link {
  cut = false;
  sent = 0;

  /** @param mixed the seed and the link, which all its draws begin with. */
  constructor(public mixed: number) {}
}

export class Network {
  conditions: Conditions;
  /** Faults that are switched off without moving any other. */
  off: ReadonlySet<string>;
  private readonly links = new Map<BoxId, Map<BoxId, Link>>();
  private readonly isResults: ((message: WireText) => boolean) | undefined;
  private readonly isSpared: (() => boolean) | undefined;
  /** How much later than others' what a box sends arrives, in ms. */
  private readonly lateMs = new Map<BoxId, number>();
  /** How much longer than others a message is on its way, in ms: large ones may be. */
  slownessMs: ((message: WireText) => number) | undefined;
  /** Hears of each link that is cut or healed. */
  onChange: ((from: BoxId, to: BoxId, isCut: boolean) => void) | undefined;

  constructor(
    private seed: number, conditions: Conditions,
    {off = new Set(), isResults, isSpared}: NetworkOptions = {},
  ) {
    this.conditions = conditions;
    this.off = off;
    this.isResults = isResults;
    this.isSpared = isSpared;
  }

  isCut(from: BoxId, to: BoxId): boolean {
    return this.link(from, to).cut;
  }

  /** Whether every message between these boxes arrives, and soon. */
  isCalmAmong(boxes: readonly BoxId[]): boolean {
    const {lossProbability, reorderingProbability, delayMsMax} = this.conditions;
    return lossProbability === 0 && reorderingProbability === 0 && delayMsMax <= CALM.delayMsMax &&
      boxes.every(from => !this.lateMs.has(from) && boxes.every(to => !this.isCut(from, to)));
  }

  /** Cuts one direction; the other stays as it is. */
  cut(from: BoxId, to: BoxId): void {
    this.setCut(from, to, true);
  }

  heal(from: BoxId, to: BoxId): void {
    this.setCut(from, to, false);
  }

  healAll(): void {
    for (const [from, links] of this.links) for (const to of links.keys()) this.heal(from, to);
  }

  private setCut(from: BoxId, to: BoxId, isCut: boolean): void {
    const link = this.link(from, to);
    if (link.cut !== isCut) this.onChange?.(from, to, isCut);
    link.cut = isCut;
  }

  /** From now on the fates of messages are those of another seed. */
  drawAnew(seed: number): void {
    this.seed = seed;
    for (const [from, links] of this.links) {
      for (const [to, link] of links) link.mixed = this.mixed(from, to);
    }
  }

  /** Everything a box sends from now on arrives this much later; 0 ends it. */
  answerLate(box: BoxId, lateMs: number): void {
    if (!(lateMs >= 0)) throw new Error(`${box} cannot answer ${lateMs}ms late`);
    if (lateMs === 0) this.lateMs.delete(box);
    else this.lateMs.set(box, lateMs);
  }

  /** When the next message on a link arrives: no arrival, one, or two. */
  arrivals(from: BoxId, to: BoxId, message: WireText): readonly Arrival[] {
    const drawn = this.spared(this.fateOf(this.link(from, to), message));
    const lateMs = (this.lateMs.size === 0 ? 0 : this.lateMs.get(from) ?? 0) +
      (this.slownessMs?.(message) ?? 0);
    if (lateMs === 0) return drawn;
    return drawn.map(({delayMs, fate}) => ({delayMs: delayMs + lateMs, fate}));
  }

  /** What was drawn, unless it is a fault that does not happen in this world. */
  private spared(drawn: readonly Arrival[]): readonly Arrival[] {
    if (this.isSpared === undefined) return drawn;
    const {delayMsMin} = this.conditions;
    const [first, second] = drawn;
    const isFine = first?.fate === null && first.delayMs === delayMsMin && second === undefined;
    return isFine || !this.isSpared() ? drawn : [{delayMs: delayMsMin, fate: null}];
  }

  private fateOf(link: Link, text: WireText): readonly Arrival[] {
    const sent = mixOn(link.mixed, link.sent++);
    const {conditions} = this;
    if (!this.off.has('loss') && draw(sent, LOSS) < conditions.lossProbability) return NOTHING;
    const delayMs = this.delayMs(draw(sent, DELAY));
    const duplicated = conditions.duplicationProbability > 0 && !this.off.has('duplication') &&
      draw(sent, DUPLICATION) < conditions.duplicationProbability;
    const held = conditions.reorderingProbability > 0 && !this.off.has('reordering') &&
      draw(sent, REORDERING) < conditions.reorderingProbability && this.mayBeHeld(text);
    const {heldMsMin, heldMsMax} = conditions;
    const spanMs = heldMsMax - heldMsMin + 1;
    const heldMs = held ? heldMsMin + Math.floor(draw(sent, HELD) * spanMs) : 0;
    const first: Arrival = {delayMs: delayMs + heldMs, fate: held ? 'held back' : null};
    if (!duplicated) return [first];
    return [first, {delayMs: delayMs + this.delayMs(draw(sent, SECOND)) + 1, fate: 'duplicated'}];
  }

  private mayBeHeld(message: WireText): boolean {
    if (this.conditions.reorderingOf === 'all') return true;
    if (this.isResults !== undefined) return this.isResults(message);
    throw new Error('this world was not told which messages are results');
  }

  private delayMs(drawn: number): number {
    const {delayMsMin, delayMsMax, distribution} = this.conditions;
    if (this.off.has('delay')) return delayMsMin;
    const span = delayMsMax - delayMsMin;
    if (distribution === 'uniform') return delayMsMin + Math.floor(drawn * (span + 1));
    // ln(100) puts one draw in a hundred beyond the maximum; the long tail cubes the draw instead.
    if (distribution === 'exponential') {
      return delayMsMin + Math.round(-Math.log(1 - drawn) * span / Math.log(100));
    }
    return delayMsMin + Math.round(span * drawn ** 3);
  }

  private link(from: BoxId, to: BoxId): Link {
    let links = this.links.get(from);
    if (links === undefined) this.links.set(from, links = new Map());
    let link = links.get(to);
    if (link === undefined) {
      links.set(to, link = new Link(this.mixed(from, to)));
    }
    return link;
  }

  private mixed(from: BoxId, to: BoxId): number {
    return mix(this.seed, nameNumber(`${from}→${to}`));
  }
}
