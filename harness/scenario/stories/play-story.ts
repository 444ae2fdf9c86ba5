/**
 * Plays a story in an ordinary world, with the verbs that tests are written in.
 *
 * Promises: nothing arrives but what the story says. An act that is not possible any more, because
 * its message was never sent, is passed over, and the trace says so.
 * Read next: cluster/boxes.ts.
 */
import {Boxes} from '../../cluster/boxes';
import type {SentMessage, Typed} from '../../cluster/message-pattern';
import type {Chance} from '../../world/chance';
import type {Fact} from '../../world/lab-failure';
import type {HeldMessage} from '../../world/mail';
import type {World} from '../../world/world';
import type {RaftMessage} from '../../raft/messages';
import type {FreeRun} from './free-run';
import type {HandAct} from './hand-acts';
import {isHandAct} from './hand-acts';
import {HandClocks} from './hand-clocks';
import {
  fits, isSameScreenText, likeness, nameOfMessage, readSendingTime, screenText,
} from './message-names';
import {flipSwitch, hasSwitch} from './rule-switches';
import type {AnyAct, OwnAct, StoryAct} from './story';
import {serversIn, writeAct} from './story';

/** A protocol's answers to acts of its own. */
export interface OwnActs {
  /** Why an act cannot happen now: 'because it cannot win'. */
  hindrance(act: OwnAct): string | undefined;
  perform(act: OwnAct, player: StoryPlayer): Promise<void>;
  /** Goes on by chance, as a random world of the lab may: so many acts. */
  goOn(player: StoryPlayer, chance: Chance, acts: number): Promise<void>;
  /** Goes on so that a mistake does harm. False if there are not so many ways. */
  doHarm?(player: StoryPlayer, way: number): Promise<boolean>;
  readonly harm?: Harm | undefined;
  /** Lets a millisecond pass for servers that have no timers of their own, while they run. */
  tick?(player: StoryPlayer, world: World): Promise<void>;
  /** Fires the timer that such a server has borrowed. */
  ring?(server: string, player: StoryPlayer, world: World): Promise<void>;
  /** Starts a record, which grows with the run. */
  recordDamage?(): DamageRecord;
}

/** The times at which writes were confirmed and harm was done, oldest first. */
export interface DamageRecord {
  readonly confirmedAtMs: readonly number[];
  readonly harm: readonly {readonly text: string; readonly atMs: number}[];
  /** Infinity as long as no confirmed write is lost. */
  readonly lostAtMs: number;
}

/** The harm that a mistake has done in a run that went on behind a broken rule. */
export interface Harm {
  /** Sentences without full stops: how it came to harm, and which. */
  readonly told: readonly string[];
  /** Whether nothing worse can come. */
  readonly isWorst: boolean;
}

/** Where a story happens. */
export interface Ground {
  readonly world: World;
  readonly ownActs?: OwnActs | undefined;
  /** Whether servers act only when they are told to. If not, clocks wait for the story. */
  readonly isUntimed?: boolean | undefined;
  /** Names of all calls that servers answer. Absent: any call is tried. */
  readonly calls?: readonly string[] | undefined;
}

/** How it is played when it is taken to pieces. */
export interface Manner {
  /**
   * Gets the acts as they happened. A message that was never sent may then be another one like it:
   * if an election is taken out of a story, all later terms are other ones.
   */
  readonly happened?: (act: StoryAct) => void;
  /** Whether a message is rather known by its place on its link than by what it says. */
  readonly byPlace?: boolean;
}

/** The kind of act that says that another one did not happen. */
export const PASSED_OVER = 'passed over';

/** Two servers that answer each other for ever are interrupted after so many rounds. */
const EXCHANGE_ROUNDS_MAX = 100;

export async function playStory(
  acts: readonly AnyAct[], ground: Ground, manner?: Manner,
): Promise<void> {
  const player = new StoryPlayer(ground, manner);
  for (const act of acts) await player.play(act);
}

class AllBoxes extends Boxes<Typed> {
  whatAllDid(): readonly Fact[] {
    return [];
  }
}

export class StoryPlayer {
  /** All messages there ever were, oldest first. */
  readonly sent: SentMessage[] = [];
  readonly arrived = new Set<SentMessage>();
  /** Those that a person said are lost. */
  readonly lost = new Set<SentMessage>();
  /** The story's latest choice for the timers that the kit lends. */
  timeouts: Extract<HandAct, {readonly kind: 'timeouts'}> | undefined;
  /** Counts the messages before the oldest one that may still be under way. */
  private settled = 0;
  private releasedAtMs = 0;
  private readonly boxes: AllBoxes;
  private readonly clocks: HandClocks;
  private freeRun: FreeRun | undefined;

  constructor(private readonly ground: Ground, private readonly manner: Manner = {}) {
    const {world, isUntimed} = ground;
    this.boxes = new AllBoxes(world, world.boxes);
    const underWay = world.takeMail();
    world.act('hold messages', {kind: 'hold'});
    const see = ({from, to, message}: HeldMessage): true => {
      this.sent.push({from, to, message: JSON.parse(message) as RaftMessage, atMs: world.nowMs});
      return true;
    };
    underWay.forEach(see);
    world.mail.hold(see);
    this.clocks = new HandClocks(world, isUntimed === true ? [] : world.boxes);
  }

  async play(act: AnyAct): Promise<void> {
    const {boxes, ground: {ownActs}, manner: {happened}} = this;
    if (act.kind === 'run') return this.runFreely(act.ms);
    this.freeRun?.stop();
    // Each act has a time of its own, by which people and pictures can name it.
    await boxes.runFor(1);
    const why = this.whyImpossible(act);
    if (why !== undefined) return this.passOver(act, why);
    if (isHandAct(act)) return this.byHand(act);
    if (act.kind === 'deliver') return this.deliver(act);
    if (act.kind === 'restart') {
      happened?.(act);
      if (this.ground.world.isUp(act.server)) boxes.crash(act.server);
      return boxes.restart(act.server);
    }
    happened?.(act);
    return ownActs?.perform(act, this);
  }

  /** Says why an act would be passed over now: 'because S1 is down'. Asking changes nothing. */
  whyImpossible(act: AnyAct): string | undefined {
    const {world, ownActs} = this.ground;
    const stranger = serversIn(act).find(id => !world.boxes.includes(id));
    if (stranger !== undefined) return `because there is no ${stranger} here`;
    if (act.kind === 'deliver' || act.kind === 'lose') {
      return this.find(act) === undefined ? 'because it was never sent' : undefined;
    }
    if (isHandAct(act)) return this.hindrance(act);
    if (act.kind === 'restart') return undefined;
    return ownActs === undefined ? 'because this lab has no such action'
      : ownActs.hindrance(act);
  }

  /** A message that arrives with the act that sent it. */
  arriveWith(sent: SentMessage): void {
    this.arrived.add(sent);
    this.ground.world.deliver(sent.from, sent.to, JSON.stringify(sent.message));
  }

  private async deliver(act: Extract<StoryAct, {readonly kind: 'deliver'}>): Promise<void> {
    const {boxes, manner: {happened}} = this;
    const found = this.find(act)!;
    const place = this.sent.filter(one => isOnLink(one, act)).indexOf(found);
    happened?.({...act, message: nameOfMessage(found.message), place});
    this.arrive(found);
    await boxes.now();
  }

  private arrive(sent: SentMessage): void {
    const {world} = this.ground;
    const isLost = world.network.isCut(sent.from, sent.to) || !world.isUp(sent.to);
    (isLost ? this.lost : this.arrived).add(sent);
    world.deliver(sent.from, sent.to, JSON.stringify(sent.message));
  }

  /** Finds the message that an act names, by its name in stories or by its text on the screen. */
  private find(act: Named): SentMessage | undefined {
    const time = readSendingTime(act.message);
    if (time !== undefined) {
      const onLink = this.underWay.filter(sent => isOnLink(sent, act));
      return onLink.filter(sent => sent.atMs === time.atMs)[time.position];
    }
    const named = this.findByName(act);
    if (named === undefined) return this.findByScreenText(act);
    // The shortener tells identical messages apart by their place on the link.
    if (this.manner.happened !== undefined) return named;
    // Identical messages share a name. A copy that is still under way goes first.
    const content = JSON.stringify(named.message);
    return this.underWay.find(one => isOnLink(one, act) && JSON.stringify(one.message) === content)
      ?? named;
  }

  private findByScreenText(act: Named): SentMessage | undefined {
    const {notation} = this.ground.world.trace;
    const isMeant = (one: SentMessage): boolean =>
      isOnLink(one, act) && isSameScreenText(screenText(one, notation), act.message);
    // A type alone names the oldest such message that is under way, whatever its fields are.
    const isOfType = (one: SentMessage): boolean =>
      isOnLink(one, act) && one.message.type === act.message;
    return this.underWay.find(isMeant) ?? this.sent.findLast(isMeant) ??
      this.underWay.find(isOfType);
  }

  /** The message that an act names, or the one that is most like it. */
  private findByName(act: Named): SentMessage | undefined {
    const {happened, byPlace} = this.manner;
    const {message: name, place} = act;
    const likely = this.sent.filter(one => isOnLink(one, act));
    const atPlace = byPlace === true ? likely[place ?? -1] : undefined;
    return likely.find(({message}) => fits(message, name) === 2) ??
      (atPlace !== undefined && likeness(atPlace.message, name) > 0 ? atPlace : undefined) ??
      likely.find(({message}) => fits(message, name) === 1) ??
      (happened && likely.findLast(({message}) => likeness(message, name) === 2)) ??
      (happened && likely.findLast(({message}) => likeness(message, name) === 1));
  }

  private async byHand(act: HandAct): Promise<void> {
    const {boxes, ground: {world}} = this;
    world.act(writeAct(act), {...act, boxes: serversIn(act)});
    switch (act.kind) {
      case 'call': world.call(act.server, act.method, JSON.parse(act.arguments) as object); break;
      case 'lose': this.lose(this.find(act)!); break;
      case 'lose all': for (const one of this.underWay) this.lose(one); break;
      case 'exchange': await this.exchange(act); break;
      case 'travel on': this.releasedAtMs = world.nowMs; break;
      case 'switch': flipSwitch(world, act); break;
      case 'crash':
        if (act.after === undefined) world.crash(act.server);
        else world.crashAfter(act.server, countdown(act.after));
        break;
      case 'start': world.boot(act.server); break;
      case 'ring': await this.ring(act.server); break;
      case 'pass': await this.clocks.pass(act.ms, () => this.arriveAll()); break;
      case 'timeouts': this.timeouts = act; break;
      case 'cut':
      case 'heal':
        world.network[act.kind](act.from, act.server);
        if (!act.isOneWay) world.network[act.kind](act.server, act.from);
    }
    await boxes.now();
  }

  private lose(sent: SentMessage): void {
    const {from, to, atMs: sentAtMs} = sent;
    const message = JSON.stringify(sent.message);
    this.lost.add(sent);
    this.ground.world.notice({kind: 'dropped', from, to, message, sentAtMs});
  }

  private async ring(server: string): Promise<void> {
    const {world, ownActs} = this.ground;
    if (this.hasLentTimers) await ownActs?.ring?.(server, this, world);
    else await this.clocks.ring(server);
  }

  private get hasLentTimers(): boolean {
    return this.ground.isUntimed === true && this.timeouts !== undefined;
  }

  private async exchange(act: Extract<HandAct, {readonly kind: 'exchange'}>): Promise<void> {
    const {from, server, roundsMax = EXCHANGE_ROUNDS_MAX} = act;
    const isBetween = (sent: SentMessage): boolean =>
      [from, server].includes(sent.from) && [from, server].includes(sent.to);
    for (let round = 0; round < roundsMax && this.underWay.some(isBetween); round++) {
      if (round > 0) await this.boxes.runFor(1);
      for (const sent of this.underWay.filter(isBetween)) this.arrive(sent);
      await this.boxes.now();
    }
  }

  private runFreely(durationMs: number): Promise<void> {
    const {sent, clocks, ground: {world, ownActs, isUntimed}} = this;
    // Few stories run by themselves.
    const {FreeRun} = require('./free-run') as typeof import('./free-run');
    this.freeRun ??= new FreeRun({
      world, clocks, sent,
      releasedAtMs: () => this.releasedAtMs,
      tick: () => isUntimed === true ? ownActs?.tick?.(this, world) : undefined,
      deliver: one => { if (this.isUnderWay(one)) this.arrive(one); },
    });
    return this.freeRun.runFor(durationMs);
  }

  /** Why it cannot happen now. */
  private hindrance(act: HandAct): string | undefined {
    const {world, calls} = this.ground;
    switch (act.kind) {
      case 'call':
        if (calls?.includes(act.method) === false) {
          return `because the only calls are ${calls.join(', ')}`;
        }
        return world.isUp(act.server) ? undefined : `because ${act.server} is down`;
      case 'crash': return world.isUp(act.server) ? undefined : `because ${act.server} is down`;
      case 'start': return world.isUp(act.server) ? `because ${act.server} is up` : undefined;
      case 'ring': {
        const isSet =
          this.hasLentTimers ? world.isUp(act.server) : world.timerOf(act.server) !== null;
        return isSet ? undefined : 'because none is set';
      }
      case 'switch':
        return hasSwitch(world, act.rule) ? undefined : 'because these servers have no such switch';
      default: return undefined;
    }
  }

  /** Whatever is under way. */
  private arriveAll(): void {
    for (const one of this.underWay) this.arrive(one);
  }

  /** Messages that have neither arrived nor been lost, oldest first. */
  get underWay(): readonly SentMessage[] {
    const {sent} = this;
    while (this.settled < sent.length && !this.isUnderWay(sent[this.settled]!)) {
      this.settled++;
    }
    return sent.slice(this.settled).filter(message => this.isUnderWay(message));
  }

  private isUnderWay(message: SentMessage): boolean {
    return !this.arrived.has(message) && !this.lost.has(message);
  }

  private passOver(act: AnyAct, why: string): void {
    this.ground.world.act(`skipped, ${why}: ${writeAct(act)}`, {
      kind: PASSED_OVER, boxes: serversIn(act), act,
    });
  }
}

type Delivery = Extract<StoryAct, {readonly kind: 'deliver'}>;
type Named = Pick<Delivery, 'from' | 'server' | 'message' | 'place'>;

function isOnLink({from, to}: SentMessage, act: Named): boolean {
  return from === act.from && to === act.server;
}

/** Says yes to the effect of this number. */
function countdown(after: number): () => boolean {
  let left = after;
  return () => --left <= 0;
}
