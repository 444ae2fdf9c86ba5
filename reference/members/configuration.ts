/**
 * The members come from the log, and a leader changes them one server at a time.
 *
 * Source: Ongaro's dissertation, §4.1, §4.2.1, §4.2.2 and §5.1.
 * Promises: any two configurations that are in use at once have overlapping quorums.
 * Does not: append or send anything. The given half does that with what you return.
 * Read next: labs/13-members/README.md, step 6 of lab 13b.
 */
import type {ChangeRefusal, Configuration, MemberChange, MemberServer, Members} from '#raft';

/**
 * Returns the configuration that is in force at `lastIndex`: the one in the latest entry up to
 * there that names members. It counts as soon as it is in the log, committed or not.
 *
 * server.membersAt(index) reads an entry. If the log has no such entry, the configuration is in
 * the snapshot, and without a snapshot it is the first one. The given half calls this for the end
 * of the log to find server.configuration, and for the index of each snapshot that it saves.
 * Danger: S1 remembers the configuration of an entry, and a new leader overwrites that entry.
 */
export function configurationAt(server: MemberServer, lastIndex: number): Configuration {
  for (let index = lastIndex; index > server.state.log.lastIncludedIndex; index--) {
    const members = server.membersAt(index);
    if (members !== undefined) return {...members, index};
  }
  return server.snapshotConfiguration ?? server.firstConfiguration;
}

/**
 * Returns the members after a change that this leader is asked for, or the reason to refuse it.
 *
 * 'add' makes a non-member a learner. 'promote' makes a learner a voter. 'remove' takes out a voter
 * or a learner. Make new arrays, because those of server.configuration are frozen.
 * - 'invalid': the change does not fit what the server is now.
 * - 'behind': the learner to promote lacks a committed entry.
 * - 'busy': the latest configuration is not committed, or no entry of currentTerm is.
 * If several reasons apply, return any of them. The given half keeps the last two voters.
 */
export function changeFor(server: MemberServer, change: MemberChange): Members | ChangeRefusal {
  const {voters, learners, index} = server.configuration;
  const {log, commitIndex, currentTerm, matchIndex} = server.state;
  if (index > commitIndex) return 'busy';
  if (log.termAt(commitIndex) !== currentTerm) return 'busy';
  const {kind, id} = change;
  const isMember = voters.includes(id) || learners.includes(id);
  const otherLearners = learners.filter(learner => learner !== id);
  if (kind === 'add') return isMember ? 'invalid' : {voters, learners: [...learners, id]};
  if (kind === 'remove') {
    if (!isMember) return 'invalid';
    return {voters: voters.filter(voter => voter !== id), learners: otherLearners};
  }
  if (!learners.includes(id)) return 'invalid';
  if ((matchIndex[id] ?? 0) < commitIndex) return 'behind';
  return {voters: [...voters, id], learners: otherLearners};
}

/**
 * Says whether this server may stand for election, or go on leading. A leader steps down as soon
 * as this is false.
 *
 * A voter may. So may a removed voter, until it knows that its removal is committed. It was a voter
 * in the configuration before the latest one. Return false for any other server, such as a learner.
 * The tests also accept true until that server knows that its configuration is committed. But a
 * learner can then win an election, only to step down again.
 * Danger: S1 appends its own removal and restarts. The others need its vote, but have shorter logs.
 * Only S1 can win, so if it never stands, the cluster never has a leader again.
 */
export function mayLead(server: MemberServer): boolean {
  const {voters, index} = server.configuration;
  if (voters.includes(server.self)) return true;
  const wasVoter = configurationAt(server, index - 1).voters.includes(server.self);
  return wasVoter && index > server.state.commitIndex;
}
