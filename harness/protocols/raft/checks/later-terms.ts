/**
 * A server that learns of a later term enters it at once, and follows.
 *
 * Paper: §5.1; Figure 2, "Rules for Servers", all servers.
 * Promises: a RequestVote may be disregarded whole, as a server does that has just heard from its
 * leader (end of §6). What follows from a term that was not entered is told as this.
 * Read next: monotonic.ts.
 */
import type {RaftCheck} from '../cluster/raft-watch';
import type {ServerView} from '../cluster/server-view';
import {refuse} from './failures';
import type {Handled, Handling} from './handling';

export function laterTerms(handling: Handling): RaftCheck {
  return {
    inputDone(server, atMs) {
      const {now} = handling;
      if (now === null || now.message.term <= server.state.currentTerm) return;
      if (now.message.type !== 'RequestVote') stayed(server, now, atMs);
    },
  };
}

/**
 * The same, as soon as it shows. Comes before the checks of elections: a leader that only takes the
 * term of another one looks as if it had won without votes.
 */
export function laterTermsAtOnce(handling: Handling): RaftCheck {
  return {
    stateChanged(server, before, atMs) {
      const {state: {role, currentTerm}} = server;
      if (role !== 'leader' || before.role !== 'leader') return;
      const {arrived} = handling;
      if (arrived === null || arrived.message.term <= before.currentTerm) return;
      if (currentTerm > before.currentTerm) stayed(server, arrived, atMs);
    },
    sent(server, _to, message, atMs) {
      const {arrived} = handling;
      const {currentTerm} = server.state;
      // An answer in the sender's own term is a RequestVote disregarded, or judged at the end.
      if (message.term === currentTerm || arrived === null) return;
      if (arrived.message.term > currentTerm) stayed(server, arrived, atMs);
    },
  };
}

function stayed({id, state}: ServerView, {from, message}: Handled, atMs: number): never {
  const {type, term} = message;
  const is = `${state.role} of term ${state.currentTerm}`;
  refuse(`${id} heard of the later term ${term} from ${from} but is still a ${is} — a server ` +
    'that learns of a later term becomes a follower in that term.', [
    {who: from, what: `sent ${type} of term ${term}`},
    {who: id, what: `handled it, and is a ${is}`, atMs},
  ], {
    rule: 'enters-later-terms', form: state.role, source: '§5.1; Figure 2, "Rules for Servers"',
    text: 'Terms show which server is behind. A leader that does not step down goes on ' +
      'leading, although another one may have been elected since.',
  });
}
