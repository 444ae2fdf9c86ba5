/**
 * The verbs of lab 8: servers send tokens, snapshots begin, messages arrive one by one.
 *
 * Read next: cluster/boxes.ts, for those that all protocols have; rules.ts.
 */
import type {Part} from '#solution/global-snapshots/snapshots';
import {Boxes} from '../../cluster/boxes';
import type {Message} from '../../guests/global-snapshots/links';
import type {BoxId} from '../../host/box';
import type {ServerRow} from '../../scenario/outcome';
import {patternOf} from '../../world/broken-rule';
import {LabFailure} from '../../world/lab-failure';
import type {Fact} from '../../world/lab-failure';
import type {HeldMessage} from '../../world/mail';
import type {World} from '../../world/world';
import {placeOf} from './topology';
import type {Truth} from './truth';
import {tokens} from './words';

/** Any snapshot is complete long before, whatever links are like. */
const END_LIMIT_MS = 10_000;
/** A marker may be sent a little later than it could be, as long as nothing overtakes it. */
const SEND_LIMIT_MS = 1_000;
const COLUMNS_SHOWN = 4;

/** A snapshot that is complete. */
export interface Taken {
  readonly name: string;
  /** Where it began. */
  readonly from: BoxId;
  readonly parts: ReadonlyMap<BoxId, Part>;
}

export class TokenSystem extends Boxes<Message> {
  private isByHand = false;

  constructor(world: World, private readonly truth: Truth) {
    super(world, truth.servers);
  }

  /** What a server has, by what it sent and got. */
  tokensOf(server: BoxId): number {
    return this.truth.tokensOf(server);
  }

  /** Where its links lead. */
  linksOf(server: BoxId): readonly BoxId[] {
    return placeOf(this.truth.topology, server).linksTo;
  }

  /** Snapshots to which some server has not added its part. */
  get unfinished(): readonly string[] {
    return this.truth.unfinished;
  }

  /** The complete snapshots, in the order in which they began. */
  get taken(): readonly Taken[] {
    const {snapshots, servers, unfinished} = this.truth;
    return [...snapshots].filter(([name]) => !unfinished.includes(name)).map(([name, cuts]) => ({
      name, from: [...cuts.keys()][0]!,
      parts: new Map(servers.map(server => [server, cuts.get(server)!.part!])),
    }));
  }

  async send(from: BoxId, to: BoxId, count: number): Promise<void> {
    if (count > this.tokensOf(from)) throw new Error(`${from} has no ${tokens(count)}`);
    this.world.act(`${from} sends ${tokens(count)} to ${to}`, {
      kind: 'send tokens', boxes: [from, to], count,
    });
    this.world.call(from, 'sendTokens', {to, count});
    await this.happen();
  }

  /** Lets a snapshot begin at a server, and returns its name. */
  async startSnapshot(server: BoxId): Promise<string> {
    const snapshot = nameOf(this.truth.snapshots.size);
    this.world.act(`snapshot ${snapshot} begins at ${server}`, {
      kind: 'start snapshot', boxes: [server], snapshot,
    });
    this.world.call(server, 'startSnapshot', {snapshot});
    await this.happen();
    return snapshot;
  }

  /** From now on messages arrive only when the test says so, and each act takes 1 ms. */
  holdAll(): void {
    this.isByHand = true;
    this.hold({});
  }

  private async happen(): Promise<void> {
    await this.now();
    if (this.isByHand) await this.runFor(1);
  }

  /** The oldest messages that are held on a link arrive, one after the other. */
  async arrive(from: BoxId, to: BoxId, count = 1): Promise<void> {
    for (let n = 0; n < count; n++) {
      const {mail} = this.world;
      const next = (): HeldMessage | undefined =>
        mail.heldMessages.find(held => held.from === from && held.to === to);
      await this.world.run(this.nowMs + SEND_LIMIT_MS, () => next() !== undefined);
      const message = next();
      if (message === undefined) this.stuck(`message from ${from} to ${to}`, SEND_LIMIT_MS);
      this.world.act(`a message from ${from} arrives at ${to}`, {
        kind: 'arrive', boxes: [from, to],
      });
      mail.takeHeld(held => held === message);
      this.world.deliver(from, to, message.message);
      await this.happen();
    }
  }

  /** Lets all messages through, and waits until every snapshot is complete. */
  async complete(): Promise<void> {
    await this.letAllThrough();
    const isDone = (): boolean => this.world.isQuiet && this.truth.unfinished.length === 0;
    if (await this.world.run(this.nowMs + END_LIMIT_MS, isDone)) return;
    const [snapshot] = this.truth.unfinished;
    if (snapshot === undefined) return this.deliver();
    this.stuck(`complete snapshot ${snapshot}`, END_LIMIT_MS);
  }

  private stuck(what: string, limitMs: number): never {
    throw new LabFailure({
      kind: 'progress', rule: 'snapshot-comes-to-an-end', form: patternOf(what),
      claim: `No ${what} within ${limitMs}ms of virtual time.`,
      facts: this.whatAllDid(),
      why: {
        source: 'labs/8-global-snapshots/README.md, "Before you start"',
        text: 'A server\'s part is complete when a marker has arrived on each incoming link. So ' +
          'each server must send one on each outgoing link, and notice when the last one arrives.',
      },
      ...this.hintFor(this.truth.unfinished[0]),
      functions: ['startSnapshot', 'receiveMarker']
        .map(rule => `global-snapshots/snapshots.${rule}`),
    });
  }

  private hintFor(snapshot: string | undefined): {readonly hint?: string} {
    const {truth, servers} = this;
    if (truth.hadMany) {
      return {hint: 'Several snapshots were taken at once. What does your code remember for each ' +
        'of them, and what do they share?'};
    }
    const isLater = snapshot !== undefined &&
      servers.some(server => truth.partBefore(snapshot, server) !== undefined);
    return isLater
      ? {hint: 'What does your code still remember of the previous snapshot?'} : {};
  }

  private async letAllThrough(): Promise<void> {
    const {mail} = this.world;
    this.isByHand = false;
    mail.hold(undefined);
    const held = mail.takeHeld(() => true);
    if (held.length === 0) return;
    this.world.act('all messages arrive', {kind: 'arrive'});
    for (const {from, to, message} of held) this.world.deliver(from, to, message);
    await this.now();
  }

  override whatAllDid(snapshot = this.truth.unfinished[0]): readonly Fact[] {
    if (snapshot === undefined) return [];
    return this.servers.map(who => ({who, what: this.truth.whatDid(snapshot, who)}));
  }

  /** The servers as a failure draws them. */
  rows(): readonly ServerRow[] {
    const {unfinished, snapshots, blamed} = this.truth;
    const first = unfinished.length > 0 ? unfinished.slice(0, COLUMNS_SHOWN)
      : [...snapshots.keys()].slice(-COLUMNS_SHOWN);
    const isMissing = blamed !== undefined && snapshots.has(blamed) && !first.includes(blamed);
    const names = isMissing ? [...first.slice(0, COLUMNS_SHOWN - 1), blamed] : first;
    return this.servers.map(id => ({
      id, cells: {
        tokens: this.tokensOf(id),
        ...Object.fromEntries(names.map(name =>
          [`snapshot ${name}`, this.truth.stateOf(name, id)])),
      },
    }));
  }
}

const LETTERS = 26;

/** 'A' to 'Z', and then 'A1', 'B1' and so on. */
function nameOf(position: number): string {
  const round = Math.floor(position / LETTERS);
  return `${String.fromCharCode(65 + position % LETTERS)}${round === 0 ? '' : round}`;
}
