/**
 * Questions of a quiz about Raft alone: who votes for whom, and which message decides.
 *
 * Paper: §5.2 to §5.4.
 * Read next: harness/tutor/quiz/question.ts.
 */
import {elects} from '../../../scenario/labs';
import type {ServerRow} from '../../../scenario/outcome';
import type {AskedDifference, AskedOutcome, OwnQuestions} from '../../../scenario/own-questions';
import {shortValue} from '../../../world/notation';
import type {BoxView} from '../../../world/notation';
import {listed} from '../checks/failures';
import {storyActOf} from '../stories/raft-acts';
import {RAFT_IDEAS} from './ideas';

export const raftQuestions: OwnQuestions = {
  seen: [
    'role', 'currentTerm', 'votedFor', 'commitIndex', 'votesGranted', 'nextIndex', 'matchIndex',
  ],
  lasting: ['currentTerm', 'votedFor', 'commitIndex'],
  drawLog, difference, ideas: lab => RAFT_IDEAS[lab] ?? [],
  describeResult: result => 'lastApplied' in result ? 'allows the read'
    : 'notLeader' in result ? 'refuses the read' : undefined,
  outcomes: (rows, lab) => elects({number: lab}) ? rows.flatMap(row => votesFor(row, rows)) : [],
};

function drawLog({state, log}: BoxView): string {
  const {lastIncludedIndex: index = 0, lastIncludedTerm: term} = state;
  const terms = [...log].filter(([place]) => place > Number(index))
    .map(([, entry]) => shortValue((Object(entry) as {readonly term?: unknown}).term));
  const drawn = index === 0 ? terms : [`[${shortValue(index)}/${shortValue(term)}]`, ...terms];
  return drawn.join(' ') || 'empty';
}

function votesFor(
  {id, role, currentTerm = 0}: ServerRow, rows: readonly ServerRow[],
): readonly AskedOutcome[] {
  if (role !== 'follower' && role !== 'candidate') return [];
  const others = rows.filter(row => row.id !== id).map(row => row.id);
  return [{
    asks: `${id} stands for election now, and only its requests arrive. Who votes for it?`,
    act: storyActOf({kind: 'stand', server: id}),
    arrive: {from: id, type: 'RequestVote'},
    answerFrom: after => {
      const term = after.find(row => row.id === id)?.currentTerm;
      return namesOf(after.filter(row => row.id !== id && row.votedFor === id &&
        row.currentTerm === term).map(row => row.id));
    },
    isNamed: state => state['votedFor'] === id && state['currentTerm'] === currentTerm + 1,
    others: [namesOf(others), namesOf([]), ...others.map(one => namesOf([one])),
      ...others.map(one => namesOf(others.filter(other => other !== one)))],
  }];
}

function namesOf(servers: readonly string[]): string {
  if (servers.length === 0) return 'no other server';
  return servers.length === 1 ? `${servers[0]} alone` : listed(servers);
}

/**
 * Only who leads can be told without following every message that is sent again. Where nobody
 * stands for election, no loss changes it.
 */
function difference(rows: readonly ServerRow[], lab: number): AskedDifference | undefined {
  if (!elects({number: lab}) || !rows.some(({role}) => role === 'candidate')) return undefined;
  return {
    asks: 'One message is lost. All others that are in flight arrive, in the order in which they ' +
      'were sent, and so do the messages that they cause. No timer fires. Which one ' +
      'has to be lost to change who leads in the end, if anybody does?',
    outcomeOf: leaderIn, isClose: after => !hasVoteToSpare(after),
  };
}

function newestLeader(rows: readonly ServerRow[]): ServerRow | undefined {
  return rows.filter(({role}) => role === 'leader')
    .sort((a, b) => (b.currentTerm ?? 0) - (a.currentTerm ?? 0))[0];
}

/** A leader with more votes than a majority leads without any one of them, too (§5.2). */
function hasVoteToSpare(rows: readonly ServerRow[]): boolean {
  const leader = newestLeader(rows);
  const votes = rows.filter(({votedFor, currentTerm}) =>
    votedFor === leader?.id && currentTerm === leader?.currentTerm).length;
  return leader !== undefined && votes > Math.floor(rows.length / 2) + 1;
}

function leaderIn(rows: readonly ServerRow[]): readonly string[] {
  const newest = newestLeader(rows);
  return [newest === undefined ? 'nobody leads'
    : `${newest.id} leads term ${newest.currentTerm}`];
}
