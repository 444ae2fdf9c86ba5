/**
 * The titles of mistakes that break the rules of lab 9.
 *
 * Read next: ../mistake-titles.ts, which says how a title is worded.
 */
export const PAXOS_TITLES = {
  'acceptor-answers': 'An acceptor gives the wrong answer to a Prepare or an Accept',
  'asks-after-promises-of-a-majority':
    'A proposer asks for a value without promises from a majority',
  'asks-for-the-right-value':
    'A proposer sends the wrong Accept, sends it too early, or sends none',
  'ballots-come-to-a-value': 'A proposer learns no value although nobody competes with it',
  'keeps-its-promise': 'An acceptor takes part in a ballot that it promised to refuse',
  'learns-by-majority': 'A proposer announces a value too early, or not at all',
  'learns-no-value-too-early': 'A server learns a value before any can be chosen',
  'learns-what-is-chosen': 'A server learns a value that is not chosen',
  'new-ballot-number': 'A proposer uses the same ballot number twice',
  'one-value-in-a-ballot': 'A proposer asks for two values in one ballot',
  'one-value-is-chosen': 'A ballot asks for a different value after one was chosen',
  'one-value-is-learned': 'Two different values are learned',
  'own-ballot-numbers': 'A proposer uses a ballot number that is not its own',
  'same-value-is-learned': 'The servers settle on the wrong value',
  'starts-later-ballots': 'A proposer starts a ballot that is not later than one it knows of',
  'takes-over-accepted-values': 'A proposer does not ask for the latest accepted value',
  'tells-what-it-accepted': 'An acceptor misreports what it has accepted',
  'value-was-proposed': 'A proposer asks for a value that nobody proposed',
};
