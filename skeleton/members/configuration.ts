/**
 * The members come from the log, and a leader changes them one server at a time.
 *
 * Source: Ongaro's dissertation, §4.1, §4.2.1, §4.2.2 and §5.1.
 * Promises: any two configurations that are in use at once have overlapping quorums.
 * Does not: append or send anything. The given half does that with what you return.
 * Read next: labs/13-members/README.md, step 6 of lab 13b.
 */
import {todo} from '#raft';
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
  // TODO(lab 13): where is the latest configuration, if it is not in the log (§4.1, §5.1)?
  return todo(13, 'configurationAt', server, lastIndex);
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
  // TODO(lab 13): who are the members afterwards, and is it safe to change now (§4.1, §4.2.1)?
  return todo(13, 'changeFor', server, change);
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
  // TODO(lab 13): until when does the cluster need a server that it removes (§4.2.2)?
  return todo(13, 'mayLead', server);
}
