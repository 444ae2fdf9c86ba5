/**
 * Transports in boxes, servers that the test plays byte by byte, and what both are held to.
 *
 * Verbs happen at the present instant of virtual time. Bytes take 1 ms from box to box.
 * Read next: d-transport-rules.ts; harness/guests/runtime/transport-guest.ts, the boxes.
 */
import {GOOD_MANNERS} from '../../harness/guests/runtime/sockets';
import type {Manners} from '../../harness/guests/runtime/sockets';
import type {
  PlayedConnection, TransportBegin, TransportEvent, TransportSeen,
} from '../../harness/guests/runtime/transport-guest';
import {Buffer, isDeepStrictEqual} from '../../harness/host/surroundings';
import type {Json} from '../../harness/raft';
import type {Scene} from '../../harness/scenario/definition';
import {userOf} from '../../harness/world/lab-failure';
import type {Fact, Origin} from '../../harness/world/lab-failure';
import type {Act} from '../../harness/world/trace';
import type {Part} from '../2-network/frame-stream';
import {findDoubler} from './d-doubled';
import {ask, expectNothing} from './d-rule';
import {whyDeliveredLate} from './d-connection-causes';
import type {Finding, Rule} from './d-rule';
import {arePlayedConnections, isTransportSeen} from './d-shapes';
import {
  ANY_PIECES, ARRIVES, BY_CONNECTION, HONEST, INVENTED, NOT_REACHED, OVERTAKEN,
} from './d-transport-rules';
import {
  findLoser, findMisdelivery, findReordering, findSecondIntroduction, findSplitStream,
  findUnwritten, findWrongIntroduction,
} from './d-undelivered';
import type {SentMessage} from './d-undelivered';

export const PARTS: TransportBegin = {
  reconnectMs: 50, queuedBytesMax: 2_000, frameBytesMax: 10_000, closeInDelivery: 0,
};

/** A message as it was given to deliver(), or to send(). */
export interface Delivery {
  readonly from: string;
  readonly message: Json;
}

type Delivered = TransportEvent & {readonly kind: 'delivered'};

/** The tests of these rules break no connection, and send no bad frame. */
const FAULTLESS: readonly Rule[] = [ARRIVES, ANY_PIECES, BY_CONNECTION];

const FACTS = 6;
const WORDS_MOST = 40;

export class TransportStory {
  private readonly group: string[];
  private readonly sent: (Delivery & {readonly to: string; readonly atMs: number})[] = [];
  /** What was delivered in earlier lives of a server. */
  private readonly before = new Map<string, readonly Delivered[]>();

  /** @param servers such as {real: 2, played: 1}: S1 and S2 are the student's, S3 the test's. */
  constructor(
    readonly scene: Scene,
    private readonly servers: {readonly real: number; readonly played?: number},
    private readonly parts: Partial<TransportBegin> = {},
  ) {
    const count = servers.real + (servers.played ?? 0);
    this.group = Array.from({length: count}, (_, n) => `S${n + 1}`);
    for (const box of this.group) {
      scene.addBox('transport', box, this.group);
      this.begin(box);
    }
  }

  get nowMs(): number {
    return this.scene.world.nowMs;
  }

  async pass(ms: number): Promise<void> {
    await this.scene.world.run(this.nowMs + ms);
  }

  send(from: string, to: string, message: Json): void {
    this.act(`${from} sends ${words(message)} to ${to}`, {
      kind: 'send', boxes: [from, to], message,
    });
    this.sendSilently(from, to, message);
  }

  /** One of many: an act of the test has told of all of them. */
  sendSilently(from: string, to: string, message: Json): void {
    this.sent.push({from, to, message, atMs: this.nowMs});
    this.tell(from, 'send', {to, message});
  }

  close(server: string): void {
    this.act(`${server}.close()`, {kind: 'close', boxes: [server]});
    this.tell(server, 'close');
  }

  /** How a server's end of each connection behaves from now on. */
  behave(server: string, manners: Partial<Manners & {hangsUp: boolean}>): void {
    this.act(`${server} ${mannersWords(manners)}`, {kind: 'behave', boxes: [server], manners});
    this.tell(server, 'behave', {manners: {...GOOD_MANNERS, ...manners}});
  }

  /** A played server opens a connection, and this is its number there; it takes 2 ms. */
  async open(server: string, to: string): Promise<number> {
    this.act(`${server} opens a connection to ${to}`, {kind: 'open', boxes: [server, to]});
    this.tell(server, 'open', {to});
    await this.pass(3);
    return (await this.connections(server)).length - 1;
  }

  /** A played server writes bytes. */
  write(server: string, connection: number, parts: readonly Part[]): void {
    const bytes = Buffer.concat(parts.map(part => part.bytes)).toString('latin1');
    this.act(`${server} writes ${bytes.length} bytes`, {
      kind: 'write', boxes: [server], bytes: bytes.length,
    });
    this.tell(server, 'write', {connection, bytes});
  }

  /** Everything between two servers breaks, as when a link is cut for long. */
  break(one: string, other: string): void {
    this.act(`all connections of ${one} and ${other} break`, {kind: 'break', boxes: [one, other]});
    this.tell(one, 'break', {other});
    this.tell(other, 'break', {other: one});
  }

  async crash(server: string): Promise<void> {
    this.before.set(server, await this.deliveredEvents(server));
    this.act(`crash ${server}`, {kind: 'crash', boxes: [server]});
    this.scene.world.crash(server);
    for (const other of this.group) {
      if (this.scene.world.isUp(other)) this.tell(other, 'break', {other: server});
    }
  }

  restart(server: string): void {
    this.act(`restart ${server}`, {kind: 'restart', boxes: [server]});
    this.scene.world.boot(server);
    this.begin(server);
  }

  async seen(server: string): Promise<TransportSeen> {
    return ask(this.scene, server, 'inspect', {shape: isTransportSeen});
  }

  async connections(played: string): Promise<readonly PlayedConnection[]> {
    return ask(this.scene, played, 'inspect', {shape: arePlayedConnections});
  }

  /** All deliveries of a server's lives, oldest first. */
  async delivered(server: string): Promise<readonly Delivery[]> {
    return (await this.deliveredEvents(server))
      .map(({from, message}) => ({from: from as string, message}));
  }

  /** A server was given exactly these messages, in this order, since it was started. */
  async expectDelivered(
    server: string, wanted: readonly Delivery[], tested: Rule,
  ): Promise<void> {
    const {events} = await this.seen(server);
    const delivered = events.filter(isDelivered);
    const n = wanted.findIndex((due, at) => !isSame(due, delivered[at]));
    const at = n === -1 ? wanted.length : n;
    const [due, got] = [wanted[at], delivered[at]];
    if (due === undefined && got === undefined) return;
    const rule = (isOnlyReordered(delivered, wanted) ? tested.ifOnlyLost : undefined) ?? tested;
    const facts = [
      ...delivered.slice(Math.max(0, at - 2), at + 2).map(each => this.factOf(server, each)),
      ...due === undefined ? [] : [{who: 'expected next', what: deliveryWords(due)}],
    ];
    const origin = due && FAULTLESS.includes(tested)
      ? this.whyNotDelivered(this.describeSent(server, due), delivered, at)
      : due ? this.whyNotWritten(due.from, server, due.message)
        : got && whyDeliveredLate(events, got);
    // The line that delivered a later message is not the one that lost this one.
    const isLost = due !== undefined && !delivered.some(one => isSame(due, one)) &&
      wanted.slice(at).some(one => isSame(one, got));
    if (got === undefined) {
      await this.expectNo(server, {
        rule, what: `${server} never received ${deliveryWords(due ?? wanted[0]!)}`, facts, origin,
      });
      return;
    }
    const what = due === undefined ? 'when nothing was expected'
      : `when ${words(due.message)} was expected`;
    await this.expectNo(server, {
      rule: {functions: [userOf('transport', 'deliver')], ...rule},
      what: `${server} received ${deliveryWords(got)} ${what}`, facts, origin,
      compared: {actual: got.message, expected: due?.message},
      ...isLost ? {} : {event: events.indexOf(got)},
    });
  }

  /**
   * Each delivery was sent to this server by that one, once, and in the order sent. The test must
   * send no message twice from one server to another.
   */
  async expectHonest(...servers: readonly string[]): Promise<void> {
    for (const server of servers) {
      const all = await this.deliveredEvents(server);
      for (const from of this.group) {
        const due = this.sent.filter(each => each.from === from && each.to === server);
        const got = all.filter(each => each.from === from);
        const odd = firstOdd(got, due);
        if (odd === undefined) continue;
        const facts = got.slice(Math.max(0, odd - 3), odd + 1)
          .map(each => this.factOf(server, each));
        await this.expectNo(server, {
          facts, ...isOnlyReordered(got, due) ? {form: 'overtaken'} : {},
          ...this.explainOdd({from, to: server}, got.slice(0, odd + 1), due),
        });
      }
    }
  }

  /**
   * Explains why a server that is back gets no messages.
   *
   * @param away an attempt before `fromMs` opened a connection, and a later one failed.
   */
  async whyNotReached(
    from: string, to: string, away: {readonly fromMs: number; readonly untilMs: number},
  ): Promise<Origin | undefined> {
    const {events} = await this.seen(from);
    const attempts = events.filter(event => event.kind === 'attempt' && event.to === to);
    const last = attempts.at(-1);
    if (last === undefined) return this.whyNotWritten(from, to, this.sentMessages(from, to)[0]!);
    const wrongIntroduction = this.whyNotIntroduced(from, to);
    if (wrongIntroduction !== undefined) return wrongIntroduction;
    const failed = (attempts.at(-2)?.atMs ?? -1) >= away.fromMs ? 'failedAgain' : 'failed';
    const way = last.atMs >= away.untilMs ? 'inVain' : last.atMs < away.fromMs ? 'ended' : failed;
    const {text, ...advice} = NOT_REACHED[way];
    return {...advice, text: `${from} last tried to connect to ${to} at t=${last.atMs}ms. ${text}`};
  }

  whyNotIntroduced(from: string, to: string): Origin | undefined {
    const sent = this.sentMessages(from, to);
    return findWrongIntroduction(this.scene.world.trace.steps, {from, to, sent});
  }

  /** Leaves out a loss while connecting, which does not tell send() from the connecting code. */
  whyNotWritten(from: string, to: string, message: Json): Origin | undefined {
    const {steps} = this.scene.world.trace;
    const found = findUnwritten(steps, this.describeSent(to, {from, message}));
    return found?.way === 'whileOpening' ? undefined : found?.origin;
  }

  /** @throws LabFailure about a server, with the lines that caused the event */
  expectNo(server: string, finding: Finding | undefined): Promise<void> {
    return expectNothing(this.scene, server, finding);
  }

  /** @param at the position among the deliveries at which the message was due. */
  private whyNotDelivered(
    due: SentMessage, delivered: readonly Delivered[], at: number,
  ): Origin | undefined {
    const {steps} = this.scene.world.trace;
    const got = delivered[at];
    const wrong = got && (findSecondIntroduction(steps, due) ?? findMisdelivery(due, got));
    if (wrong !== undefined) return wrong;
    if (delivered.some(({message}) => isDeepStrictEqual(message, due.message))) {
      return findSplitStream(steps, due) ?? findReordering(steps, due);
    }
    const given = delivered.filter(({from}) => from === due.from).map(({message}) => message);
    return findLoser(steps, {...due, delivered: given});
  }

  private describeSent(to: string, {from, message}: Delivery): SentMessage {
    const first = this.sent.find(one =>
      one.from === from && one.to === to && isDeepStrictEqual(one.message, message));
    return {from, to, message, sent: this.sentMessages(from, to), sentAtMs: first?.atMs};
  }

  private sentMessages(from: string, to: string): readonly Json[] {
    return this.sent.filter(one => one.from === from && one.to === to).map(({message}) => message);
  }

  /** Says what is wrong with the last of these deliveries. */
  private explainOdd(
    link: {readonly from: string; readonly to: string}, got: readonly Delivered[],
    due: readonly Delivery[],
  ): Pick<Finding, 'rule' | 'what' | 'origin'> {
    const {from, to} = link;
    const odd = {from, message: got.at(-1)?.message ?? null};
    const given = `${to} received ${deliveryWords(odd)}`;
    const timesSent = due.filter(({message}) => isDeepStrictEqual(message, odd.message)).length;
    const timesGiven = got.filter(each => isSame(odd, each)).length;
    if (timesSent === 0) return {rule: INVENTED, what: `${given}, which ${from} never sent to it`};
    if (timesGiven <= timesSent) return {rule: OVERTAKEN, what: `${given} after a later message`};
    const {steps} = this.scene.world.trace;
    return {rule: HONEST, what: `${given} a second time`, origin: findDoubler(steps, {...odd, to})};
  }

  private async deliveredEvents(server: string): Promise<readonly Delivered[]> {
    const earlier = this.before.get(server) ?? [];
    if (!this.scene.world.isUp(server)) return earlier;
    const {events} = await this.seen(server);
    return [...earlier, ...events.filter(isDelivered)];
  }

  private begin(box: string): void {
    const isReal = this.group.indexOf(box) < this.servers.real;
    this.tell(box, 'begin', isReal ? {parts: {...PARTS, ...this.parts}} : {});
  }

  /** Writes an act of the test into the trace. */
  act(text: string, act?: Act): void {
    this.scene.world.act(text, act);
  }

  private tell(box: string, does: string, args: object = {}): void {
    this.scene.world.call(box, 'run', {does, ...args});
  }

  private factOf(server: string, {atMs, ...delivery}: Delivered): Fact {
    return {who: server, what: `received ${deliveryWords(delivery)}`, atMs};
  }
}

export function words(value: unknown): string {
  const text = JSON.stringify(value) as string | undefined ?? 'nothing';
  return text.length > WORDS_MOST ? `${text.slice(0, WORDS_MOST)}…` : text;
}

export function deliveryWords({from, message}: {from: unknown; message: unknown}): string {
  return `${words(message)} from ${String(from)}`;
}

/** The events of a list that are no deliveries are facts of their own. */
export function lastFacts(who: string, events: readonly TransportEvent[]): readonly Fact[] {
  return events.slice(-FACTS).map(event => ({who, what: eventWords(event), atMs: event.atMs}));
}

function mannersWords(
  {accepts, reads, cuts, hangsUp}: Partial<Manners & {hangsUp: boolean}>,
): string {
  return [
    accepts === 'refuses' && 'refuses new connections',
    accepts === 'never' && 'does not answer attempts to connect',
    typeof accepts === 'object' && `takes ${accepts.afterMs}ms to accept a connection`,
    hangsUp === true && 'accepts each connection and closes it at once',
    reads !== undefined && (reads ? 'reads its connections again' : 'stops reading'),
    cuts === false && 'gets the bytes of each write in one piece',
  ].filter(Boolean).join(', and ') || 'accepts connections normally again';
}

function eventWords(event: TransportEvent): string {
  switch (event.kind) {
    case 'delivered': return `received ${deliveryWords(event)}`;
    case 'attempt': return `tries to open a connection to ${event.to}`;
    case 'closed': return 'close()';
  }
}

function isDelivered(event: TransportEvent): event is Delivered {
  return event.kind === 'delivered';
}

function isSame(due: Delivery, got: Delivered | undefined): boolean {
  return got !== undefined && due.from === got.from && isDeepStrictEqual(due.message, got.message);
}

/** The first that is not found behind the one before it, among what was sent. */
function firstOdd(got: readonly Delivered[], due: readonly Delivery[]): number | undefined {
  let next = 0;
  for (const [n, each] of got.entries()) {
    const at = due.findIndex((one, position) => position >= next && isSame(one, each));
    if (at === -1) return n;
    next = at + 1;
  }
  return undefined;
}

/** Whether no message came more often than it was sent. */
function isOnlyReordered(got: readonly Delivered[], due: readonly Delivery[]): boolean {
  const left = [...due];
  for (const each of got) {
    const at = left.findIndex(one => isSame(one, each));
    if (at === -1) return false;
    left.splice(at, 1);
  }
  return true;
}
