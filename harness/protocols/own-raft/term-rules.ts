/**
 * The rules about terms that can be seen from outside: who must enter one, and who may.
 *
 * Paper: §5.1, §5.2; Figure 2, "Rules for Servers".
 * Promises: a message is known only by who sent it, and in which term. A server may ignore a
 * request for a vote, and may ask before it stands.
 * Read next: broken-term-rules.ts, which has the words; outside-rules.ts.
 */
import type {BoxId, Effect, Input} from '../../host/box';
import type {Observer} from '../../world/observer';
import * as broken from './broken-term-rules';

/** A server that counts ticks may time out a little early. */
export const TIMEOUT_TOLERANCE = 0.8;

interface Standing {
  readonly term: number;
  readonly isLeader: boolean;
}

/** A leader's request, a new candidate's, or the answer to either, with its sender's term. */
interface Known {
  readonly kind: 'request' | 'candidacy' | 'answer' | 'vote';
  readonly term: number;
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
  /** The last reset of the election timer, on the server's own clock. */
  timerReset: {readonly atMs: number; readonly by: string} = {atMs: 0, by: ''};
}

/** The input that a server is handling. */
interface Handling {
  readonly box: BoxId;
  readonly before: Standing;
  readonly sends: Extract<Effect, {kind: 'send'}>[];
}

export interface TermRulesOptions {
  readonly servers: readonly BoxId[];
  readonly electionTimeoutMs: number;
  readonly needsDisk: boolean;
  readonly now: () => number;
}

export class TermRules implements Observer {
  private readonly watchedByServer: ReadonlyMap<BoxId, Watched>;
  private readonly knownByText = new Map<string, Known>();
  private handling: Handling | undefined;

  constructor(private readonly options: TermRulesOptions) {
    this.watchedByServer = new Map(options.servers.map(server => [server, new Watched()]));
  }

  input(box: BoxId, {kind}: Input): void {
    const server = this.watched(box);
    if (kind === 'boot') server.standing = {term: 0, isLeader: false};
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
    const {standing} = this.watched(box);
    const from = input.kind === 'receive' ? input.from : undefined;
    const known = input.kind === 'receive'
      ? this.knownByText.get(`${from} ${input.message}`) : undefined;
    if (input.kind === 'boot') this.booted(box, input);
    const hasStood = input.kind === 'timer' && standing.term > before.term;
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
    this.note(box, answer.message, known.kind === 'request' ? 'answer' : 'vote');
    if (known.kind === 'request') this.watched(box).answeredInTerm = standing.term;
  }

  private watched(box: BoxId): Watched {
    return this.watchedByServer.get(box)!;
  }

  /** An equal text may be sent again in a later term. The first term is the safe one. */
  private note(box: BoxId, message: string, kind: Known['kind']): void {
    const key = `${box} ${message}`;
    if (this.knownByText.has(key)) return;
    this.knownByText.set(key, {kind, term: this.watched(box).standing.term});
  }

  private booted(box: BoxId, {nowMs}: Input): void {
    const server = this.watched(box);
    const {standing: {term}, answeredInTerm} = server;
    server.timerReset = {atMs: nowMs, by: 'it started'};
    server.hasKnownLeader = false;
    server.candidacyTerm = -1;
    if (!this.options.needsDisk || term >= answeredInTerm) return;
    broken.termForgotten({server: box, atMs: this.options.now()}, term, answeredInTerm);
  }

  private stood(box: BoxId, {nowMs}: Input): void {
    const {servers, electionTimeoutMs, now} = this.options;
    const {atMs, by} = this.watched(box).timerReset;
    this.watched(box).candidacyTerm = this.watched(box).standing.term;
    const afterMs = nowMs - atMs;
    if (servers.length === 1 || afterMs >= TIMEOUT_TOLERANCE * electionTimeoutMs) return;
    broken.stoodEarly({server: box, atMs: now()}, {afterMs, by, electionTimeoutMs});
  }

  private received(
    box: BoxId, {from, nowMs}: Extract<Input, {kind: 'receive'}>, known: Known,
    {before, hasAnswered}: {readonly before: Standing; readonly hasAnswered: boolean},
  ): void {
    const server = this.watched(box);
    const {term, isLeader} = server.standing;
    const witness = {server: box, atMs: this.options.now()};
    if (known.kind === 'request' && known.term === term) {
      server.timerReset = {atMs: nowMs, by: `it heard from its leader ${from}`};
      server.hasKnownLeader = true;
    }
    const mustEnter = {
      request: true, answer: before.isLeader, vote: server.candidacyTerm === before.term,
      candidacy: hasAnswered && !server.hasKnownLeader,
    }[known.kind];
    if (mustEnter && term < known.term) broken.termNotEntered(witness, term, {from, ...known});
    if (known.kind === 'request' && before.isLeader && !isLeader && known.term < before.term) {
      broken.unseatedByOldLeader(witness, before.term, {from, ...known});
    }
  }

  private won(box: BoxId): void {
    const {servers, now} = this.options;
    const {term} = this.watched(box).standing;
    this.watched(box).hasKnownLeader = true;
    this.watched(box).mayHaveLed = true;
    const behind = servers.map(who => ({who, term: this.watched(who).highestTerm}))
      .filter(one => one.term < term);
    if (2 * behind.length < servers.length) return;
    broken.leadsWithoutMajority({server: box, atMs: now()}, term, behind);
  }
}
