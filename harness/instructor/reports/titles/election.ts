/**
 * The titles of mistakes that break the rules of lab 5.
 *
 * Read next: ../mistake-titles.ts, which says how a title is worded.
 */
export const ELECTION_TITLES = {
  'asks-only-for-missing-votes': 'A candidate does not ask again for a vote that it still lacks',
  'counts-votes': 'A candidate ends up in the wrong role for the votes it got',
  'keeps-its-vote-for-itself': 'A server votes for a rival after it has voted for itself',
  'resets-its-election-timer': 'A server resets its election timer wrongly, or fails to reset it',
  'resets-its-timer-when-it-stands':
    'A candidate does not reset its timer when it starts an election',
  'sends-as-an-elected-leader': 'A server acts as leader with votes from only a minority',
  'some-leader-stays': 'The servers hold election after election without a stable leader',
  'voter-answers-by-the-rules': 'A server gives the wrong answer to a request for its vote',
};
