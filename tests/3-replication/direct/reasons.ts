/**
 * Reasons that several direct tests of labs 3 and 5 share, by the expectation that they explain.
 *
 * Paper: §5.1, §5.2.
 * Read next: terms.ts.
 */
import type {Reasons} from '../../../harness/guests/direct/case-story';
import type {ServerCase} from '../../../harness/guests/direct/server-case';

export const TIMER = 'the election timer';

export const KEEPS_VOTE = 'A vote holds for the whole term. If it has helped to elect a leader, ' +
  'a second vote can elect another.';

export const AS_FOLLOWER_REASONS: Reasons = {
  votesGranted: 'Only a candidate collects votes, so a follower has none.',
  nextIndex: 'Only a leader sends entries, so nextIndex is empty on a follower.',
  matchIndex: 'Only a leader tracks the other logs, so matchIndex is empty on a follower.',
};

/** A server enters a later term. */
export const LATER_TERM_REASONS: Reasons = {
  ...AS_FOLLOWER_REASONS,
  currentTerm: 'A later term shows that this server is out of date, so it enters that term.',
  role: 'A server starts a later term as a follower, even if it was the leader until now.',
  votedFor: 'A vote holds for one term. If the old vote stays, the server cannot vote in the new ' +
    'one.',
  leaderId: 'The old leader led the old term. The leader of the new term is not known yet.',
  log: 'The log outlives every term, because its entries may be committed.',
  commitIndex: 'A committed entry stays committed in every later term.',
  lastApplied: 'The state machine keeps what it has applied, so it must not get it again.',
  [TIMER]: 'A later term may come from a candidate that cannot win. If that resets the timers of ' +
    'the followers, the servers that could win never start an election.',
};

/** A message carries a later term. */
export const LATER_MESSAGE_REASONS: Reasons = {
  ...LATER_TERM_REASONS,
  currentTerm: 'This message carries a later term. Every function that gets a message must first ' +
    'call observeTerm with its term.',
};

/** A request carries an earlier term. */
export const STALE_REQUEST_REASONS: Reasons = {
  currentTerm: 'This request is from an earlier term, and currentTerm never decreases.',
  role: 'This request is from an earlier term, so it is no reason to step down.',
  votedFor: 'This request is from an earlier term, and votedFor belongs to currentTerm.',
  leaderId: 'This request is from an earlier term, so it says nothing about the present leader.',
  result: 'This request is from an earlier term. Ignore it, or refuse it with currentTerm, so ' +
    'that its sender finds out.',
  [TIMER]: 'A request from an earlier term does not show that a leader is alive. If it resets ' +
    'the timer, it delays the next election.',
};

/** Gives reasons to some of a test's cases. A case keeps those that it has. */
export function withReasons(cases: readonly ServerCase[], why: Reasons): readonly ServerCase[] {
  return cases.map(serverCase => ({...serverCase, why: {...why, ...serverCase.why}}));
}
