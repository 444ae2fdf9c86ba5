/**
 * A candidate stands in a term that is new to it.
 *
 * Paper: §5.2; Figure 2, "Rules for Servers", candidates.
 * Promises: judged by the requests it sends. Asking again in the same election is free.
 * Read next: one-vote.ts.
 */
import type {RaftCheck} from '../cluster/raft-watch';
import type {ServerId} from '../../../raft/messages';
import {fact, refuse} from './failures';

interface Following {
  readonly term: number;
  readonly atMs: number;
}

export function newTerm(): RaftCheck {
  /** By server, the latest term in which it was no candidate, and since when. */
  const following = new Map<ServerId, Following>();
  return {
    stateChanged({id, state: {role, currentTerm: term}}, _before, atMs) {
      if (role !== 'candidate' && following.get(id)?.term !== term) following.set(id, {term, atMs});
    },
    sent({id}, to, message, atMs) {
      if (message.type !== 'RequestVote') return;
      const before = following.get(id);
      if (before === undefined || message.term > before.term) return;
      refuse(`${id} asks for votes in term ${message.term}, the term that it was already in — a ` +
        'candidate first increments currentTerm.', [
        fact(id, `was in term ${before.term} before it became a candidate`, before.atMs),
        fact(id, `asked ${to} for its vote in term ${message.term}`, atMs),
      ], {
        rule: 'candidate-enters-a-new-term', source: '§5.2; Figure 2, "Rules for Servers"',
        text: 'Each election has a term of its own. In the old term the other servers, and ' +
          'perhaps this one, may have voted already.',
      });
    },
  };
}
