/**
 * A yes is given only where the paper says yes: a vote, a success of AppendEntries, a snapshot.
 *
 * Paper: §5.3, §5.4.1; Figure 2, the receivers of both RPCs; Figure 13.
 * Promises: a no is always free, and so is silence. Only answers to the message that is being
 * handled are judged.
 * Read next: match-index.ts, what leaders make of a success.
 */
import type {RaftCheck} from '../cluster/raft-watch';
import type {ServerView} from '../cluster/server-view';
import type {
  AppendEntriesArguments, AppendEntriesSuccess, InstallSnapshotArguments, InstallSnapshotResults,
  RequestVoteArguments, ServerId,
} from '../../../raft/messages';
import {at, fact, refuse} from './failures';
import {drawRequest, termShown} from './follower-log';
import type {Handling} from './handling';

export function answers(handling: Handling): RaftCheck {
  /** Whether the vote that is asked for was given before: then it may be given again, whatever the
   *  voter has been sent since, perhaps by this very candidate. */
  let isRepeated = false;
  /** The term in which the sender already had this server's vote. */
  let termOfVote: number | undefined;
  return {
    received({state}, from, message) {
      isRepeated = state.currentTerm === message.term && state.votedFor === from;
      termOfVote = state.votedFor === from ? state.currentTerm : undefined;
    },
    sent(server, to, message, atMs) {
      const {now} = handling;
      if (now === null || now.from !== to) return;
      const request = now.message;
      if (message.type === 'RequestVoteResults' && request.type === 'RequestVote') {
        // These results are true and harmless, so only the table of votes refuses them.
        const repeatsLaterVote = request.term < message.term && message.term === termOfVote;
        if (!message.voteGranted || repeatsLaterVote) return;
        expectVote(server, to, {...request, isRepeated}, atMs);
      } else if (message.type === 'AppendEntriesResults' && request.type === 'AppendEntries') {
        if (message.success) expectMatch(server, request, message, atMs);
      } else if (message.type === 'InstallSnapshotResults' && request.type === 'InstallSnapshot') {
        if (message.lastIncludedIndex > 0) expectInstalled(server, request, message, atMs);
      }
    },
  };
}

/** @throws LabFailure if the vote that the server gave had to be refused. */
export function expectVote(
  server: ServerView, candidate: ServerId,
  request: RequestVoteArguments & {readonly isRepeated: boolean}, atMs: number,
): void {
  const {id, state, log} = server;
  const {term, lastLogIndex, lastLogTerm} = request;
  if (term < state.currentTerm) staleYes(server, candidate, {type: 'RequestVote', term}, atMs);
  if (request.isRepeated) return;
  const ownTerm = log.at(-1)?.term ?? 0;
  if (lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= log.length)) return;
  const [its, own] = [at(lastLogIndex, lastLogTerm), at(log.length, ownTerm)];
  refuse(`${id} voted for ${candidate}, whose log ends with ${its}, though its own log ends with ` +
    `${own} — a voter must refuse a log that is less up to date than its own.`, [
    {who: candidate, what: `asked for a vote in term ${term}, last=${its}`},
    fact(id, `granted it, though its own log ends with ${own}`, atMs),
  ], {
    rule: 'votes-for-up-to-date-logs', source: '§5.4.1; Figure 2, "RequestVote RPC"',
    text: 'A committed entry is on a majority, so at least one voter of every election has it. ' +
      'That voter must refuse a candidate without the entry, or a leader could lack it. Of two ' +
      'logs, the one whose last entry has the later term is more up to date; if the terms are ' +
      'equal, the longer log wins.',
  });
}

function expectMatch(
  server: ServerView, request: AppendEntriesArguments, {matchIndex}: AppendEntriesSuccess,
  atMs: number,
): void {
  const {id, state, log} = server;
  const {term, leaderId, prevLogIndex, entries} = request;
  if (term < state.currentTerm) staleYes(server, leaderId, {type: 'AppendEntries', term}, atMs);
  const last = prevLogIndex + entries.length;
  if (matchIndex > last) {
    refuse(`${id} answered matchIndex ${matchIndex}, but the request confirms only up to ${last} ` +
      '— matchIndex is the last index that this request covers.', [
      {who: leaderId, what: `sent ${drawRequest(request)}`},
      fact(id, `answered matchIndex ${matchIndex}; its log ends at index ${log.length}`, atMs),
    ], {
      rule: 'confirms-what-was-sent', found: 'matchIndex beyond the request',
      source: '§5.3; Figure 2, "AppendEntries RPC"',
      compared: {actual: matchIndex, expected: last},
      text: 'Entries after the last new one may be left over from an earlier leader. The leader ' +
        'counts matchIndex towards a majority, so it would commit entries that this server does ' +
        'not have.',
    });
  }
  const shown = termShown(request, matchIndex);
  const held = matchIndex === 0 ? 0 : log[matchIndex - 1]?.term;
  if (shown === undefined || shown === held) return;
  const holds = held === undefined ? `its log ends at index ${log.length}`
    : `it holds ${at(matchIndex, held)}`;
  refuse(`${id} answered success up to entry ${at(matchIndex, shown)} of ${leaderId}, but ` +
    `${holds} — success means that both logs are equal up to that entry.`, [
    {who: leaderId, what: `sent ${drawRequest(request)}`},
    fact(id, `answered matchIndex ${matchIndex}, and ${holds}`, atMs),
  ], {
    rule: 'success-means-equal-logs', form: held === undefined ? 'no entry' : 'other entry',
    source: '§5.3; Figure 2, "AppendEntries RPC", step 2',
    text: 'The consistency check applies to every request, heartbeats included. A follower that ' +
      'has no entry of prevLogTerm at prevLogIndex refuses the request.',
  });
}

/** Figure 13: by now the follower's log, or its snapshot, equals the leader's up to there. */
function expectInstalled(
  server: ServerView, request: InstallSnapshotArguments, results: InstallSnapshotResults,
  atMs: number,
): void {
  const {id, state, log} = server;
  const {term, leaderId, lastIncludedIndex: index, lastIncludedTerm} = request;
  if (term < state.currentTerm) staleYes(server, leaderId, {type: 'InstallSnapshot', term}, atMs);
  const held = log[index - 1]?.term;
  if (results.lastIncludedIndex <= index && held === lastIncludedTerm) return;
  const ends = held === undefined ? `its log and its snapshot end at index ${log.length}`
    : `it holds ${at(index, held)}`;
  const answered = `${id} answered lastIncludedIndex ${results.lastIncludedIndex} to a snapshot ` +
    `up to ${at(index, lastIncludedTerm)}`;
  // The leader has every committed entry, so it may count this follower up to commitIndex.
  const isTrue = held === lastIncludedTerm && results.lastIncludedIndex <= state.commitIndex;
  const claim = isTrue ? `${answered} — results repeat the lastIncludedIndex of the request.`
    : `${answered}, but ${ends} — this answer tells the leader that the snapshot is installed.`;
  const formIfFalse = held === undefined ? 'no entry' : 'other entry';
  refuse(claim, [
    {who: leaderId, what: `sent InstallSnapshot up to ${at(index, lastIncludedTerm)}`},
    fact(id, `answered lastIncludedIndex ${results.lastIncludedIndex}; ${ends}`, atMs),
  ], {
    rule: 'confirms-an-installed-snapshot', form: isTrue ? 'committed index' : formIfFalse,
    source: '§7, Figure 13',
    text: 'The leader uses this index as matchIndex: it sends the entries after it next, and ' +
      'assumes that this server stores everything up to it.',
  });
}

function staleYes(
  {id, state}: ServerView, to: ServerId,
  {type, term}: {readonly type: string; readonly term: number}, atMs: number,
): never {
  refuse(`${id} is in term ${state.currentTerm} but accepted ${type} from term ${term} — a ` +
    'server refuses or ignores a request of an earlier term.', [
    {who: to, what: `sent ${type} of term ${term}`},
    fact(id, `accepted it in term ${state.currentTerm}`, atMs),
  ], {
    rule: 'refuses-earlier-terms', form: type, source: '§5.1; Figure 2',
    text: 'The sender does not know yet that its term is over. If the answer is yes, it goes on ' +
      'as if it had not been replaced.',
  });
}
