/**
 * Holds every read that a server allows against what had happened when it was asked for.
 *
 * Paper: §8, the last two paragraphs.
 * Promises: what any server had applied before the question is visible to the answer, and a
 * majority has answered the leader after the question, itself included. Both hold for every correct
 * way to read without a log entry. To refuse a read is never wrong here.
 * Read next: timed-cluster.ts, whose reads it sees.
 */
import type {BoxId, Effect} from '../../../host/box';
import type {RaftMessage, ServerId} from '../../../raft/messages';
import type {Call} from '../../../world/calls';
import {LabFailure, userOf} from '../../../world/lab-failure';
import type {CodeName, Fact, FailureParts} from '../../../world/lab-failure';
import type {RaftCheck} from './raft-watch';
import {electorate} from './server-view';
import type {Applied, ServerView} from './server-view';

/** The latest entry that any server has applied, and who was the first. */
interface Seen {
  readonly index: number;
  readonly by: ServerId;
  /** That server's currentTerm at the time. */
  readonly term: number;
  readonly atMs: number;
}

interface Asked {
  readonly call: Call;
  readonly atMs: number;
  /** How many results had reached leaders by then, all counted together. */
  readonly after: number;
  readonly floor: Seen;
  /** A majority of any voters that the server has had since then may confirm the read. */
  readonly voterSets: (readonly ServerId[])[];
}

/** A follower's last results since some question. */
export interface AnsweredSince {
  readonly server: ServerId;
  /** The round they echoed, if they did. */
  readonly round: number | undefined;
}

interface LastResults extends AnsweredSince {
  readonly number: number;
}

const REPLACED = {
  source: '§8',
  text: 'A leader that was replaced may not know it yet. So before it allows a read, a majority ' +
    'must confirm that it still leads, after the read has arrived.',
};
const NEW_LEADER = {
  source: '§8, §5.4.2',
  text: 'A new leader has all committed entries, but its commitIndex may be too low. Its state ' +
    'is only up to date when it has applied an entry of its own term.',
};

const EXACTLY_HALF = 'Does your code treat exactly half of the servers as a majority? If it ' +
  'sorts their rounds, check the direction and the position for an even number of servers.';
const NOT_LEADING = 'What does read() resolve to on a server that does not lead? What does ' +
  'leadershipEnded resolve the waiting reads to?';

export class ReadWatch implements RaftCheck {
  private readonly open = new Set<Asked>();
  private latest: Seen = {index: 0, by: '', term: 0, atMs: 0};
  /** Results of AppendEntries that reached a leader of their term, numbered. */
  private results = 0;
  /** By leader and follower, the last. */
  private readonly lastResults = new Map<ServerId, Map<ServerId, LastResults>>();

  /** @param now virtual time in ms. */
  constructor(
    private readonly servers: readonly ServerId[],
    private readonly view: (server: ServerId) => ServerView, private readonly now: () => number,
  ) {}

  /** A read is given to a server at this instant. */
  asked(call: Call): void {
    const voterSets = [this.view(call.box).voters ?? this.servers];
    this.open.add({call, atMs: this.now(), after: this.results, floor: this.latest, voterSets});
  }

  /** Reads that are not answered, the oldest first. A crash ends those of its server. */
  get waiting(): readonly Call[] {
    return [...this.open].map(({call}) => call).filter(call => !call.done);
  }

  isWaitingAt(server: ServerId): boolean {
    for (const {call} of this.open) if (call.box === server && !call.done) return true;
    return false;
  }

  /** Who has answered the server since a read was asked for that is still open. */
  answeredSince(call: Call): readonly AnsweredSince[] {
    const asked = [...this.open].find(one => one.call === call);
    return asked === undefined ? [] : this.answersTo(asked);
  }

  applied({id, state}: ServerView, {index, atMs}: Applied): void {
    if (index > this.latest.index) this.latest = {index, by: id, term: state.currentTerm, atMs};
  }

  restored({id, state}: ServerView, index: number, _data: string, atMs: number): void {
    if (index > this.latest.index) this.latest = {index, by: id, term: state.currentTerm, atMs};
  }

  received({id, state}: ServerView, from: ServerId, message: RaftMessage): void {
    if (message.type !== 'AppendEntriesResults') return;
    if (state.role !== 'leader' || message.term !== state.currentTerm) return;
    let last = this.lastResults.get(id);
    if (last === undefined) this.lastResults.set(id, last = new Map());
    last.set(from, {server: from, round: message.round, number: ++this.results});
  }

  logChanged(server: ServerView): void {
    for (const {call, voterSets} of this.open) {
      const voters = call.box === server.id ? server.voters : undefined;
      if (voters !== undefined) voterSets.push(voters);
    }
  }

  crashed({id}: ServerView): void {
    for (const asked of this.open) if (asked.call.box === id) this.open.delete(asked);
  }

  /** An effect of any box. */
  effect(box: BoxId, effect: Effect): void {
    if (effect.kind !== 'result' || this.open.size === 0) return;
    for (const asked of this.open) {
      if (asked.call.box !== box || !asked.call.done) continue;
      this.open.delete(asked);
      this.judge(asked, box);
    }
  }

  private answersTo({call, after}: Asked): readonly AnsweredSince[] {
    return [...this.lastResults.get(call.box)?.values() ?? []].filter(({number}) => number > after);
  }

  private judge(asked: Asked, server: ServerId): void {
    const {lastApplied} = JSON.parse(asked.call.value ?? '{}') as {lastApplied?: number};
    if (lastApplied === undefined) return;
    if (lastApplied < asked.floor.index) this.stale(asked, server, lastApplied);
    const followers = this.answersTo(asked).map(one => one.server);
    const isMajority = (voters: readonly ServerId[]): boolean =>
      2 * voters.filter(id => id === server || followers.includes(id)).length > voters.length;
    if (!asked.voterSets.some(isMajority)) this.unconfirmed(asked, server, followers);
  }

  private stale(asked: Asked, server: ServerId, lastApplied: number): never {
    const {floor} = asked;
    throw new LabFailure({
      kind: 'safety', property: 'Linearizability', rule: 'reads-show-what-was-applied',
      claim: `Linearizability is broken: ${server} let a client read the state up to index ` +
        `${lastApplied}, though ${floor.by} had applied index ${floor.index} before the read ` +
        'arrived.',
      facts: [
        {who: floor.by, what: `was the first to apply index ${floor.index}`, atMs: floor.atMs},
        ...this.ask(asked, server),
      ],
      ...staleReadCause(this.view(server), floor, lastApplied),
      functions: this.allowingFunctions(server),
    });
  }

  private unconfirmed(asked: Asked, server: ServerId, followers: readonly ServerId[]): never {
    const who = followers.length === 0 ? 'nobody' : `only ${followers.join(' ')}`;
    const isHalf = 2 * (followers.length + 1) === this.servers.length;
    const counting = isHalf ? EXACTLY_HALF : 'How many different servers must answer that round?';
    // Every majority of a fixed cluster has a server of that half, so no later leader exists.
    const {state, voters} = this.view(server);
    const isSafe = isHalf && state.role === 'leader' && voters === undefined;
    const form = followers.length === 0 ? 'nobody' : 'too few';
    throw new LabFailure({
      kind: 'contract',
      rule: 'reads-are-confirmed-by-a-majority',
      form: isSafe ? 'half' : form,
      claim: `${server} allowed a read, but ${who} had responded since the read arrived — more ` +
        `than half of ${electorate(this.view(server).voters, this.servers.length)} must first ` +
        'confirm that it leads, itself included.',
      facts: this.ask(asked, server), why: REPLACED,
      hint: this.view(server).state.role !== 'leader' ? NOT_LEADING
        : `Does each read wait for a round that began after it arrived? ${counting}`,
      functions: this.allowingFunctions(server),
    });
  }

  private allowingFunctions(server: ServerId): readonly CodeName[] {
    return this.view(server).state.role === 'leader'
      ? ['reads.read', userOf('reads', 'servers.length'), 'reads.roundAnswered']
      : ['reads.read', 'reads.leadershipEnded'];
  }

  private ask({atMs}: Asked, server: ServerId): readonly Fact[] {
    const {role, currentTerm} = this.view(server).state;
    return [
      {who: server, what: 'was asked for a read', atMs},
      {who: server, what: `allowed it, as ${role} of term ${currentTerm}`, atMs: this.now()},
    ];
  }
}

/** A read is stale because its server was replaced, or because it had not caught up. */
function staleReadCause(
  {id, state, log}: ServerView, floor: Seen, lastApplied: number,
): Pick<FailureParts, 'why' | 'hint' | 'origin'> {
  const {role, currentTerm, commitIndex} = state;
  if (role !== 'leader') return {why: REPLACED, hint: NOT_LEADING};
  if (floor.term > currentTerm) {
    const hint = `How does ${id} know that nobody had replaced it when it was asked?`;
    return {why: REPLACED, hint};
  }
  if (log[commitIndex - 1]?.term === currentTerm) {
    const hint = 'Which index does a read wait for? On a new leader, commitIndex is too low when ' +
      `the read arrives. Does the read wait until an entry of term ${currentTerm} is applied, ` +
      'and not only committed?';
    const text = `When ${id} allowed the read, it had committed index ${commitIndex}, but ` +
      `applied only ${lastApplied}.`;
    const functions = [
      userOf('reads', 'lastApplied'), userOf('reads', 'commitIndex'), 'reads.read',
    ];
    return {why: NEW_LEADER, hint, origin: {text, hint, functions}};
  }
  const hint = `${id} has not committed any entry of term ${currentTerm} yet. Does it append ` +
    'one, and does a read wait until that entry is applied?';
  return {why: NEW_LEADER, hint};
}
