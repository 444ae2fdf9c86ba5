/**
 * Reads lab 13's messages, and a server's configuration from the log that the checks already know.
 *
 * Promises: the student's code is never asked who votes. A value of the wrong shape ends the run.
 * Read next: change-rules.ts.
 */
import {refuseBox} from '../../cluster/refuse-box';
import {findMembersFlaw, findMessageFlaw, membersIn} from '../../guests/members/contract';
import {isRecord} from '../../host/json';
import type {Configuration, Members} from '../../raft/members';
import type {LogEntry, ServerId} from '../../raft/messages';
import {fieldsOf} from '../../world/notation';
import type {RaftCheck} from '../raft/cluster/raft-watch';

/** A message with a flaw goes to Raft's checks, which refuse it. */
export function isMemberMessage(text: string): boolean {
  // Most messages are Raft's own, and need not be parsed twice.
  if (!/"(PreVote|TimeoutNow)/.test(text)) return false;
  const {type, ...fields} = fieldsOf(text) ?? {};
  return findMessageFlaw(type, fields) === undefined;
}

export function configurationShapes(servers: readonly ServerId[]): RaftCheck {
  return {
    logChanged({id}, _from, _removed, added, atMs): void {
      for (const {command} of added) {
        if (!isRecord(command) || command['members'] === undefined) continue;
        const rule = findMembersFlaw(command['members'], servers);
        if (rule !== undefined) refuseBox({id, atMs}, {did: 'appended', what: command, rule});
      }
    },
  };
}

export function findConfiguration(
  log: readonly LogEntry[], firstVoters: readonly ServerId[], lastIndex = log.length,
): Configuration {
  const index = log.findLastIndex(({command}, position) =>
    position < lastIndex && membersIn(command) !== undefined) + 1;
  const members = membersIn(log[index - 1]?.command) ?? {voters: firstVoters, learners: []};
  return {voters: members.voters, learners: members.learners, index};
}

/** Returns 'voters S1 S2, learners S4'. */
export function describeMembers({voters, learners}: Members): string {
  const ofLearners = learners.length === 0 ? '' : `, learners ${learners.toSorted().join(' ')}`;
  return `voters ${voters.toSorted().join(' ')}${ofLearners}`;
}
