/**
 * Reads a server's configuration from the log that the checks already know.
 *
 * Promises: the student's code is never asked who votes.
 * Read next: member-watch.ts, which refuses an entry of the wrong shape before it is read here.
 */
import {membersIn} from '../../guests/members/contract';
import type {Configuration} from '../../raft/members';
import type {LogEntry, ServerId} from '../../raft/messages';

export function findConfiguration(
  log: readonly LogEntry[], firstVoters: readonly ServerId[], lastIndex = log.length,
): Configuration {
  const index = log.findLastIndex(({command}, position) =>
    position < lastIndex && membersIn(command) !== undefined) + 1;
  const members = membersIn(log[index - 1]?.command) ?? {voters: firstVoters, learners: []};
  return {voters: members.voters, learners: members.learners, index};
}
