/**
 * Finds the first missing link of a read. The leader appends an entry of its term, begins a round,
 * and allows the read once a majority has answered. A server that does not lead refuses it.
 *
 * Paper: §8.
 * Read next: missing-link.ts.
 */
import type {ServerView} from '../../../protocols/raft/cluster/server-view';
import {userOf} from '../../../world/lab-failure';
import type {Origin} from '../../../world/lab-failure';
import type {Passage} from './exchanges';
import {firstFound} from './failed-cluster';
import type {FailedCluster} from './failed-cluster';
import {reported} from './turns';
import type {Turn} from './turns';

const READ = 'reads.read';
const ANSWERED = 'reads.roundAnswered';

interface WaitingRead extends Turn {
  /** No other read was waiting when it arrived. */
  readonly isAlone: boolean;
}

export function missingRound(cluster: FailedCluster): Origin | undefined {
  return firstFound(cluster.views, view => {
    const life = cluster.currentLife(view.id);
    const read = oldestWaitingRead(life);
    if (read === undefined) return undefined;
    return notRefused(read, life) ?? noOwnEntry(view) ?? notConfirmed(read, view, cluster);
  });
}

export function missingOwnEntry({leader}: FailedCluster): Origin | undefined {
  return leader && noOwnEntry(leader);
}

export function noOwnEntry({id, log, state: {currentTerm, role}}: ServerView): Origin | undefined {
  if (role !== 'leader' || log.at(-1)?.term === currentTerm) return undefined;
  return {
    text: `${id} leads term ${currentTerm}, but it has appended no entry of that term.`,
    hint: 'Does leadershipBegan in reads.ts call server.append(null)? A read must wait until ' +
      'that entry is applied.',
    functions: ['reads.leadershipBegan', userOf('reads', 'append')],
  };
}

function oldestWaitingRead(life: readonly Turn[]): WaitingRead | undefined {
  const readsByCall = new Map<number, WaitingRead>();
  for (const turn of life) {
    if (turn.input.kind === 'call' && turn.input.method === 'read') {
      readsByCall.set(turn.input.callId, {...turn, isAlone: readsByCall.size === 0});
    }
    for (const effect of turn.effects) {
      if (effect.kind === 'result') readsByCall.delete(effect.callId);
    }
  }
  const [oldest] = readsByCall.values();
  return oldest;
}

function notRefused(read: Turn, life: readonly Turn[]): Origin | undefined {
  const roleChanges = life.filter(turn => 'role' in reported(turn, 'fields'));
  const before = roleChanges.findLast(({sequence}) => sequence < read.sequence);
  if (before === undefined) return undefined;
  const role = String(reported(before, 'fields')['role']);
  if (role !== 'leader') {
    return {
      text: `${read.box} was a ${role} when the read arrived at t=${read.atMs}ms, and did not ` +
        'refuse it.',
      hint: 'Does read() check the role first, and resolve to false at once?',
      functions: [READ], steps: [read.sequence],
    };
  }
  const end = roleChanges.find(({sequence}) => sequence > read.sequence);
  return end && {
    text: `${read.box} stepped down at t=${end.atMs}ms, and did not refuse the read that had ` +
      `been waiting since t=${read.atMs}ms.`,
    hint: 'Where do reads wait, and does leadershipEnded resolve each of them to false? Can a ' +
      'read be removed before that, without an answer?',
    functions: ['reads.leadershipEnded', READ], steps: [end.sequence],
  };
}

function notConfirmed(
  read: WaitingRead, {id, log, state}: ServerView, cluster: FailedCluster,
): Origin | undefined {
  const {sent, arrived} = cluster.exchanges;
  const requests = sent.filter(({from, message}) => from === id && 'leaderCommit' in message);
  const oldRound = roundNumber(requests.findLast(({sequence}) => sequence < read.sequence));
  const later = requests.filter(({sequence}) => sequence > read.sequence);
  if (later.length > 0 && later.every(request => roundNumber(request) === oldRound)) {
    const beginners = read.isAlone ? [READ, ANSWERED] : [ANSWERED, READ];
    return {
      text: `${id} was asked for a read at t=${read.atMs}ms, and began no round for it. Its ` +
        `requests still carry ${oldRound === 0 ? 'no round' : `round ${oldRound}`}.`,
      hint: 'Does read() begin a round if none is under way, and does currentRound return it? ' +
        'Who begins the next round when one is confirmed, or was left over from an earlier term?',
      functions: [...beginners, userOf('reads', 'sendHeartbeat'), 'reads.currentRound'],
      steps: [read.sequence],
    };
  }
  const answers = arrived.filter(answer => answer.to === id && roundNumber(answer) > oldRound);
  const confirmers = new Set(answers.map(({from}) => from));
  const hasAppliedOwn = log[state.lastApplied - 1]?.term === state.currentTerm;
  if (!hasAppliedOwn || confirmers.size === 0) return undefined;
  if (!cluster.isMajorityWith(id, [...confirmers])) return undefined;
  return {
    text: `The read arrived at t=${read.atMs}ms. A majority has answered a later round, and ` +
      `${id} has applied an entry of its term, but it did not allow the read.`,
    hint: 'Is the read still stored, with the right round and index? Are rounds compared as ' +
      'numbers, and does the leader count itself? Do both roundAnswered and entriesApplied look ' +
      'at the waiting reads?',
    functions: [userOf('reads', 'lastApplied'), ANSWERED, 'reads.entriesApplied', READ],
    steps: [read.sequence],
  };
}

function roundNumber(passage: Passage | undefined): number {
  if (passage === undefined || !('round' in passage.message)) return 0;
  return passage.message.round ?? 0;
}
