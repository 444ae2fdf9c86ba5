/**
 * The rules about terms that can be seen from outside: who must enter one, and who may.
 *
 * Paper: §5.1, §5.2; Figure 2, "Rules for Servers".
 * Promises: a message is known only by who sent it, and in which term. A server may ignore a
 * request for a vote or a late answer, and may ask before it stands. Rules of manners hold only in
 * the tests that are about them.
 * Read next: broken-term-rules.ts, which has the words; outside-rules.ts.
 */
import type {BoxId, Effect, Input} from '../../host/box';
import type {Observer} from '../../world/observer';
import type {World} from '../../world/world';
import * as broken from './broken-term-rules';
import type {OutsideCluster} from './outside-cluster';

/** A server that counts ticks may time out a little early. */
export const TIMEOUT_TOLERANCE = 0.8;
/** A server has so many heartbeat intervals to enter a term that it hears of. */
export const HEARTBEATS_TO_ENTER = 2;

interface Standing {
  readonly term: number;
  readonly isLeader: boolean;
}

/** A leader's request, a new candidate's, or the answer to either, with its sender's term. */
interface Known {
  readonly kind: 'request' | 'candidacy' | 'answer' | 'vote';
  readonly term: number;
  /** An answer has the term of its request here. */
  readonly askedInTerm: number | undefined;
}

/** One server, over all its lives. */
class Watched {
  standing: Standing = {term: 0, isLeader: false};
  /** Infinity after a crash in the middle of an input, in which it may have entered any term. */
  highestTerm = 0;
  answeredInTerm = 0;
  /** In this life. Such a server may refuse a candidate without entering its term (end of §6). */
  hasKnownLeader = false;
  /** In any life. A message of such a server that is not known may be a leader's request. */
  mayHaveLed = false;
  /** The term in which it last stood, in this life. */
  candidacyTerm = -1;
  /** A timer that takes the server beyond this term is its election timer. */
  highestTermHeard = 0;
  /** Both times are on the server's own clock. */
  heardLeader: {readonly atMs: number; readonly from: BoxId} | undefined;
  heardLaterTerm: Known & {readonly atMs: number; readonly from: BoxId} | undefined;
}

/** The input that a server is handling. */
interface Handling {
  readonly box: BoxId;
  readonly before: Standing;
  readonly sends: Extract<Effect, {kind: 'send'}>[];
}

export interface TermRulesOptions {
  readonly world: World;
  readonly cluster: OutsideCluster;
  readonly needsDisk: boolean;
}

export class TermRules implements Observer {
  private readonly watchedByServer: ReadonlyMap<BoxId, Watched>;
  private readonly knownByText = new Map<string, Known>();
  private handling: Handling | undefined;

  constructor(private readonly options: TermRulesOptions) {
    this.watchedByServer = new Map(options.cluster.servers.map(server => [server, new Watched()]));
  }

  input(box: BoxId, {kind, nowMs}: Input): void {
    const server = this.watched(box);
    if (kind === 'boot') server.standing = {term: 0, isLeader: false};
    else this.expectTermEntered(box, nowMs);
    this.handling = {box, before: server.standing, sends: []};
  }

  effect(box: BoxId, effect: Effect): void {
    if (effect.kind === 'send') this.handling?.sends.push(effect);
    if (effect.kind !== 'changed') return;
    const server = this.watched(box);
    const {term = server.standing.term, isLeader = server.standing.isLeader} =
      JSON.parse(effect.fields) as Partial<Standing>;
    server.standing = {term, isLeader};
    server.highestTerm = Math.max(server.highestTerm, term);
  }

  crashed(box: BoxId): void {
    if (this.handling?.box === box) {
      this.watched(box).highestTerm = Infinity;
      this.watched(box).mayHaveLed = true;
    }
    this.handling = undefined;
  }

  inputDone(box: BoxId, input: Input): void {
    const {before, sends} = this.handling!;
    this.handling = undefined;
    const server = this.watched(box);
    const {standing} = server;
    const from = input.kind === 'receive' ? input.from : undefined;
    const known = input.kind === 'receive'
      ? this.knownByText.get(`${from} ${input.message}`) : undefined;
    if (input.kind === 'boot') this.booted(box);
    if (from !== undefined) {
      server.highestTermHeard = Math.max(server.highestTermHeard, this.watched(from).standing.term);
    }
    const hasStood = input.kind === 'timer' &&
      standing.term > Math.max(before.term, server.highestTermHeard);
    if (hasStood) this.stood(box, input);
    const isAnswer = known?.kind === 'answer' || known?.kind === 'vote';
    const answer = isAnswer ? undefined : sends.find(({to}) => to === from);
    if (input.kind === 'receive' && known !== undefined) {
      this.received(box, input, known, {before, hasAnswered: answer !== undefined});
    } else if (from !== undefined && this.watched(from).mayHaveLed) {
      this.watched(box).hasKnownLeader = true;
    }
    if (standing.isLeader && (!before.isLeader || before.term !== standing.term)) this.won(box);
    for (const send of sends) {
      if (send === answer) continue;
      if (standing.isLeader) this.note(box, send.message, 'request');
      // A timer that ends a candidacy may first ask once more in the old term.
      else if (hasStood && send === sends.findLast(({to}) => to === send.to)) {
        this.note(box, send.message, 'candidacy');
      }
    }
    if (answer === undefined || known === undefined) return;
    this.note(box, answer.message, known.kind === 'request' ? 'answer' : 'vote', known.term);
    if (known.kind === 'request') this.watched(box).answeredInTerm = standing.term;
  }

  private watched(box: BoxId): Watched {
    return this.watchedByServer.get(box)!;
  }

  /** An equal text may be sent again in a later term. The first term is the safe one. */
  private note(box: BoxId, message: string, kind: Known['kind'], askedInTerm?: number): void {
    const key = `${box} ${message}`;
    if (this.knownByText.has(key)) return;
    this.knownByText.set(key, {kind, term: this.watched(box).standing.term, askedInTerm});
  }

  private booted(box: BoxId): void {
    const server = this.watched(box);
    const {standing: {term}, answeredInTerm} = server;
    server.heardLeader = undefined;
    server.heardLaterTerm = undefined;
    server.hasKnownLeader = false;
    server.candidacyTerm = -1;
    if (!this.options.needsDisk || term >= answeredInTerm) return;
    broken.termForgotten({server: box, atMs: this.options.world.nowMs}, term, answeredInTerm);
  }

  private stood(box: BoxId, {nowMs}: Input): void {
    const {world, cluster: {timing: {electionTimeoutMs}}} = this.options;
    const server = this.watched(box);
    server.candidacyTerm = server.standing.term;
    if (server.heardLeader === undefined) return;
    const afterMs = nowMs - server.heardLeader.atMs;
    if (afterMs >= TIMEOUT_TOLERANCE * electionTimeoutMs) return;
    if (!world.isChecked('waits-a-whole-timeout')) return;
    const by = `it heard from its leader ${server.heardLeader.from}`;
    broken.stoodEarly({server: box, atMs: world.nowMs}, {afterMs, by, electionTimeoutMs});
  }

  private expectTermEntered(box: BoxId, nowMs: number): void {
    const {world, cluster} = this.options;
    const {heardLaterTerm: heard, standing: {term}} = this.watched(box);
    if (heard === undefined || term >= heard.term) return;
    if (nowMs - heard.atMs <= HEARTBEATS_TO_ENTER * cluster.timing.heartbeatIntervalMs) return;
    if (!world.isChecked('takes-up-a-later-term')) return;
    broken.termNotEntered({server: box, atMs: world.nowMs}, term, heard);
  }

  private received(
    box: BoxId, {from, nowMs}: Extract<Input, {kind: 'receive'}>, known: Known,
    {before, hasAnswered}: {readonly before: Standing; readonly hasAnswered: boolean},
  ): void {
    const server = this.watched(box);
    const {term, isLeader} = server.standing;
    const {world} = this.options;
    if (known.kind === 'request' && known.term === term) {
      server.heardLeader = {atMs: nowMs, from};
      server.hasKnownLeader = true;
    }
    const isTimely = known.askedInTerm === before.term;
    const mustEnter = {
      request: true,
      answer: isTimely && before.isLeader,
      vote: isTimely && !before.isLeader && server.candidacyTerm === before.term,
      candidacy: hasAnswered && !server.hasKnownLeader,
    }[known.kind];
    if (mustEnter && known.term > Math.max(term, server.heardLaterTerm?.term ?? 0)) {
      server.heardLaterTerm = {...known, atMs: nowMs, from};
    }
    const isOldRequest = known.kind === 'request' && known.term < before.term;
    const isUnseated = before.isLeader && !isLeader && term === before.term;
    if (isOldRequest && isUnseated && world.isChecked('old-leaders-unseat-nobody')) {
      broken.unseatedByOldLeader({server: box, atMs: world.nowMs}, term, {from, ...known});
    }
  }

  private won(box: BoxId): void {
    const {servers, nowMs} = this.options.cluster;
    const {term} = this.watched(box).standing;
    this.watched(box).hasKnownLeader = true;
    this.watched(box).mayHaveLed = true;
    const behind = servers.map(who => ({who, term: this.watched(who).highestTerm}))
      .filter(one => one.term < term);
    if (2 * behind.length < servers.length) return;
    broken.leadsWithoutMajority({server: box, atMs: nowMs}, term, behind);
  }
}
