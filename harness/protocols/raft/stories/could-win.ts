/**
 * Elections that could have been won, in labs that have none.
 *
 * Paper: §5.4.1.
 * Read next: own-acts.ts.
 */
import {commits, elects} from '../../../scenario/labs';
import type {ServerView} from '../cluster/server-view';
import type {RaftAct} from './raft-acts';

export type Win = Extract<RaftAct, {readonly kind: 'win'}>;

/** Whether these votes could have been given, in a term that is new to all, and are enough. */
export function canWin(views: readonly ServerView[], {server, term, votes}: Win): boolean {
  const candidate = views.find(({id}) => id === server);
  const voters = views.filter(({id}) => id !== server && votes.includes(id));
  return candidate?.isUp === true && 1 + voters.length > views.length / 2 &&
    views.every(({state}) => state.currentTerm < term) &&
    voters.every(voter => voter.isUp && isUpToDate(candidate, voter));
}

/** Whether a candidate's log is at least as up to date as the voter's. */
export function isUpToDate({log}: ServerView, {log: voters}: ServerView): boolean {
  const [own, other] = [log.at(-1)?.term ?? 0, voters.at(-1)?.term ?? 0];
  return own === other ? log.length >= voters.length : own > other;
}

/** How leaders come to be: by votes, or appointed: anybody, or who could have had the votes. */
export type Leaders = 'elected' | 'anybody' | 'electable';

export function leadersOf(number: number): Leaders {
  if (elects({number})) return 'elected';
  return commits({number}) ? 'electable' : 'anybody';
}
