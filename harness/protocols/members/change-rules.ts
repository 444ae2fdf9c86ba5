/**
 * The rules that make a change of members safe, and the rule for a snapshot's configuration.
 *
 * Source: Ongaro's dissertation, §4.1 and §5.1.
 * Promises: only the voters are judged, because a mistake about learners cannot lose an entry.
 * Read next: index.ts.
 */
import {membersIn} from '../../guests/members/contract';
import {isRecord} from '../../host/json';
import type {Members} from '../../raft/members';
import type {ServerId} from '../../raft/messages';
import {fact, listed, refuse} from '../raft/checks/failures';
import type {RaftCheck} from '../raft/cluster/raft-watch';
import type {ServerView} from '../raft/cluster/server-view';
import {describeMembers, findConfiguration} from './configurations';

const OF_CHANGES = {source: 'dissertation §4.1', functions: ['members/configuration.changeFor']};

export function changeRules(firstVoters: readonly ServerId[]): RaftCheck {
  let hasAppendedChange = false;
  return {
    logChanged({state}, _from, _removed, added): void {
      hasAppendedChange = state.role === 'leader' && membersIn(added.at(-1)?.command) !== undefined;
    },
    // The append may commit entries at once, so only the state before it can justify it.
    stateChanged(server, {commitIndex}, atMs): void {
      if (!hasAppendedChange) return;
      hasAppendedChange = false;
      checkChange(server, firstVoters, {commitIndex, atMs});
    },
  };
}

function checkChange(
  {id, log, state}: ServerView, firstVoters: readonly ServerId[],
  {commitIndex, atMs}: Record<'commitIndex' | 'atMs', number>,
): void {
  const before = findConfiguration(log, firstVoters, log.length - 1);
  const after = findConfiguration(log, firstVoters);
  const facts = [
    fact(id, `had the voters ${listed(before.voters)}, and commitIndex ${commitIndex}`, atMs),
    fact(id, `appended the voters ${listed(after.voters)} at index ${after.index}`, atMs),
  ];
  const moved = countMovedVoters(before, after);
  if (moved === 0) return;
  if (moved > 1) {
    refuse(`${id} added or removed ${moved} voters in one entry — a change moves at most ` +
      'one voter.', facts, {
      ...OF_CHANGES, rule: 'changes-one-voter',
      text: 'A quorum of the old voters and a quorum of the new ones share a server only if the ' +
        'two sets differ by one voter. Otherwise each quorum can elect its own leader.',
    });
  }
  if (countMovedVoters(findConfiguration(log, firstVoters, commitIndex), before) > 0) {
    refuse(`${id} began a change while the one at index ${before.index} was not committed — a ` +
      'leader makes one change at a time.', facts, {
      ...OF_CHANGES, rule: 'one-change-at-a-time',
      text: 'Some servers may have neither change. Their voters then differ from the leader’s by ' +
        'two, and the two sides can have quorums with no server in common.',
    });
  }
  if (log[commitIndex - 1]?.term !== state.currentTerm) {
    refuse(`${id} began a change before it had committed an entry of its term ` +
      `${state.currentTerm} — a new leader commits one first.`, facts, {
      ...OF_CHANGES, rule: 'changes-after-own-commit', source: 'dissertation §4.1, fixed in 2015',
      text: 'An earlier leader may have begun another change that this one has never seen. That ' +
        'leader can still win with its own voters, until an entry of this term is committed.',
    });
  }
}

function countMovedVoters({voters: before}: Members, {voters: after}: Members): number {
  return [...before, ...after].filter(id => before.includes(id) !== after.includes(id)).length;
}

export function snapshotRule(firstVoters: readonly ServerId[]): RaftCheck {
  const check = ({id, log}: ServerView, index: number, data: unknown, atMs: number): void => {
    const saved = isRecord(data) ? membersIn({members: data['configuration']}) : undefined;
    const right = findConfiguration(log, firstVoters, index);
    if (saved !== undefined && countMovedVoters(saved, right) === 0) return;
    const found = saved === undefined ? 'no members' : `the ${describeMembers(saved)}`;
    refuse(`${id} has a snapshot up to index ${index} with ${found} — it must have the ` +
      `${describeMembers(right)}.`,
    [fact(id, 'restored or sent that snapshot', atMs)], {
      rule: 'snapshot-has-its-configuration', source: 'dissertation §5.1',
      functions: ['members/configuration.configurationAt'],
      text: 'A server returns to the snapshot’s configuration when its log has no later one. So ' +
        'that must be the configuration in force at the snapshot’s last index.',
    });
  };
  return {
    restored: (server, index, data, atMs) => check(server, index, JSON.parse(data), atMs),
    sent(server, _to, message, atMs): void {
      if (message.type !== 'InstallSnapshot') return;
      check(server, message.lastIncludedIndex, message.data, atMs);
    },
  };
}
