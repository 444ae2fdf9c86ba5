/**
 * Reasons for the rules of lab 3 about terms, which lab 7b tests again with snapshots.
 *
 * Paper: §5.1, §5.2.
 * Read next: compaction.ts.
 */

const REPLACED = 'A request of an earlier term comes from a leader that was replaced, so it ' +
  'changes nothing. Check the term before you look at the log or at the snapshot.';
const FOLLOWS = 'The sender is the leader, whatever this server has in its log or its snapshot.';

export const LATER_TERM = {
  currentTerm: 'A later term shows that this server is out of date, whichever message brings it.',
  role: 'A server that learns of a later term becomes a follower.',
};

export const FROM_REPLACED_LEADER = {
  'currentTerm': REPLACED, 'role': REPLACED, 'leaderId': REPLACED, 'snapshot': REPLACED,
  'log': REPLACED, 'commitIndex': REPLACED, 'lastApplied': REPLACED,
  'the election timer': 'A leader that was replaced must not delay the next election.',
  'result': 'A refusal carries currentTerm, and confirms nothing. The sender may lead that term ' +
    'when the results arrive, and would count this server for entries that it does not have.',
};

export const FROM_LEADER = {
  'currentTerm': 'A follower is in the term of its leader, which is the term of this request.',
  'role': FOLLOWS, 'leaderId': FOLLOWS,
  'votedFor': 'A vote lasts for exactly one term.',
  'the election timer': 'Each request of the leader shows that it is alive.',
  'result.term': 'The leader counts only results that carry its own term.',
};
