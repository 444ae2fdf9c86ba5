/**
 * The parts of a server's reaction that questions ask about, and the wrong answers that are likely.
 *
 * Read next: ideas.ts; harness/scenario/quiz-idea.ts.
 */
import type {SeenReaction, Watched} from '../../../scenario/quiz-idea';
import {fieldsOf} from '../../../world/notation';
import type {Fields} from '../../../world/notation';

export const LOG: Watched = {
  what: 'the receiver\'s log',
  asks: () => 'What does its log hold then?',
  answer: ({logAfter}) => `log ${logAfter}`,
  guesses: ({logBefore}, {prevLogIndex, entries}) => {
    const held = logBefore.match(/\d+/g) ?? [];
    const kept = held.slice(0, Number(prevLogIndex));
    const sent = listIn(entries).map(entry => String(tableIn(entry)['term']));
    return [held, [...kept, ...sent], kept, [...held, ...sent], kept.slice(0, -1)]
      .map(terms => `log ${terms.join(' ') || 'empty'}`);
  },
  deed: 'change its log',
  hasDone: ({logBefore, logAfter}) => logAfter !== logBefore,
};

export const NEXT_INDEX: Watched = {
  what: 'the receiver\'s nextIndex or matchIndex',
  asks: from => `What are its nextIndex and matchIndex for ${from} then?`,
  answer: ({from, after}) => indexes(entryOf(after, 'nextIndex', from),
    entryOf(after, 'matchIndex', from)),
  guesses: ({from, before}, {matchIndex, conflictIndex}) => {
    const [next = 1, match = 0] = ['nextIndex', 'matchIndex'].map(n => entryOf(before, n, from));
    const told = Number(matchIndex ?? conflictIndex ?? 0);
    return matchIndex === undefined
      ? [next, next - 1, told, told + 1].map(one => indexes(Math.max(1, one), match))
      : [indexes(next, match), indexes(told + 1, told), indexes(next, told), indexes(told, told)];
  },
  deed: 'change its nextIndex',
  hasDone: ({from, before, after}) => after['role'] === 'leader' &&
    entryOf(before, 'nextIndex', from) !== entryOf(after, 'nextIndex', from),
};

export const TERM: Watched = {
  what: 'the receiver\'s role, term or vote',
  asks: () => 'What are its role, currentTerm and votedFor then?',
  answer: ({after}) => standing(after),
  guesses: ({before}, {term: currentTerm}) => [
    {}, {currentTerm}, {role: 'follower', currentTerm}, {role: 'follower', votedFor: null},
    {role: 'follower', currentTerm, votedFor: null},
  ].map(change => standing({...before, ...change})),
  deed: 'enter a new term',
  hasDone: ({before, after}) => after['currentTerm'] !== before['currentTerm'],
};

export const COMMIT_INDEX: Watched = {
  what: 'the receiver\'s commitIndex',
  asks: () => 'What is its commitIndex then?',
  answer: ({after}) => `commitIndex ${String(after['commitIndex'])}`,
  guesses: ({before, logAfter}, {matchIndex, leaderCommit}) => {
    const committed = Number(before['commitIndex']);
    const {length} = logAfter.match(/\d+/g) ?? [];
    return [committed, Number(matchIndex ?? leaderCommit), length, committed + 1, length - 1]
      .filter(index => index >= 0).map(index => `commitIndex ${index}`);
  },
  deed: 'raise its commitIndex',
  hasDone: ({before, after}) => Number(after['commitIndex']) > Number(before['commitIndex']),
};

export const VOTE: Watched = {
  ...TERM,
  guesses: ({before, from}, {term: currentTerm}) => [
    {}, {votedFor: from}, ...[from, null, before['votedFor']]
      .map(votedFor => ({role: 'follower', currentTerm, votedFor})),
  ].map(change => standing({...before, ...change})),
  deed: 'grant its vote',
  hasDone: reaction => sentIn(reaction).some(({voteGranted}) => voteGranted === true),
};

export const VICTORY: Watched = {
  what: 'the receiver\'s role or the votes that it counts',
  asks: () => 'What is its role then?',
  answer: ({after}) => candidacy(after),
  guesses: ({before, from}) => [
    {}, {role: 'leader'}, {role: 'follower'},
    {role: 'candidate', votesGranted: [...new Set([...listIn(before['votesGranted']), from])]},
  ].map(change => candidacy({...before, ...change})),
  deed: 'become the leader',
  hasDone: ({before, after}) => before['role'] !== 'leader' && after['role'] === 'leader',
};

const [ALLOWS, REFUSES, WAITS] = [
  'It allows the read.', 'It refuses the read.', 'It keeps the read waiting.',
] as const;

export const READ: Watched = {
  what: 'what happens to the read',
  asks: () => 'What does it do with the read?',
  answer: readAnswer,
  guesses: () => [ALLOWS, REFUSES, WAITS],
  deed: 'allow the read',
  hasDone: reaction => readAnswer(reaction) === ALLOWS,
};

export const ELECTION_TIMER: Watched = {
  ...TERM,
  deed: 'restart its election timer',
  hasDone: ({before, after}) => after['electionTimerResets'] !== before['electionTimerResets'],
};

const NOTHING_SENT = 'no request';

export const SENT_ENTRIES: Watched = {
  what: 'the requests that the receiver sends',
  asks: from => `What does it send to ${from} in response?`,
  answer: reaction => sentIn(reaction, reaction.from).map(({prevLogIndex, entries}) =>
    request(Number(prevLogIndex) + 1, listIn(entries).length)).join(', then ') || NOTHING_SENT,
  guesses: ({from, before, logAfter}) => {
    const next = entryOf(before, 'nextIndex', from) ?? 1;
    const {length} = logAfter.match(/\d+/g) ?? [];
    return [NOTHING_SENT, request(next, 0), request(next, length + 1 - next), request(length, 1)];
  },
  deed: 'send entries',
  hasDone: reaction => sentIn(reaction).some(({entries}) => listIn(entries).length > 0),
};

export const INSTALLED: Watched = {
  what: 'the receiver\'s log or commitIndex',
  asks: () => 'What are its log and its commitIndex then?',
  answer: ({logAfter, after}) => logAndCommit(logAfter, after['commitIndex']),
  guesses: ({logBefore, before: {commitIndex}}, {lastIncludedIndex, lastIncludedTerm}) =>
    [logBefore, `[${String(lastIncludedIndex)}/${String(lastIncludedTerm)}]`].flatMap(log =>
      [commitIndex, lastIncludedIndex].map(index => logAndCommit(log, index))),
  deed: 'install a snapshot',
  hasDone: ({effects}) => effects.some(({kind}) => kind === 'restore'),
};

function indexes(next: number | undefined, match: number | undefined): string {
  return `nextIndex ${next ?? 'none'}, matchIndex ${match ?? 'none'}`;
}

function standing({role, currentTerm, votedFor}: Fields): string {
  const vote = typeof votedFor === 'string' ? votedFor : 'none';
  return `${String(role)}, currentTerm ${String(currentTerm)}, votedFor ${vote}`;
}

function candidacy({role, votesGranted}: Fields): string {
  const votes = listIn(votesGranted).map(String).sort();
  return role === 'candidate' ? `candidate, with the votes of ${votes.join(' ')}` : String(role);
}

function request(first: number, count: number): string {
  if (count <= 0) return 'a heartbeat';
  return count === 1 ? `entry ${first}` : `entries ${first} to ${first + count - 1}`;
}

function logAndCommit(log: string, commitIndex: unknown): string {
  return `log ${log}, commitIndex ${String(commitIndex)}`;
}

function readAnswer({effects}: SeenReaction): string {
  const result = effects.find(effect => effect.kind === 'result');
  if (result === undefined) return WAITS;
  return 'lastApplied' in (fieldsOf(result.value) ?? {}) ? ALLOWS : REFUSES;
}

function sentIn({effects}: SeenReaction, receiver?: string): readonly Fields[] {
  return effects.flatMap(effect => effect.kind === 'send' && effect.to === (receiver ?? effect.to)
    ? [fieldsOf(effect.message) ?? {}] : []);
}

function entryOf(state: Fields, table: string, server: string): number | undefined {
  const value = tableIn(state[table])[server];
  return typeof value === 'number' ? value : undefined;
}

function tableIn(value: unknown): Fields {
  return Object(value) as Fields;
}

function listIn(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
