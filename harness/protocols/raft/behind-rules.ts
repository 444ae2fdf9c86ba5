/**
 * Which functions of labs 3 to 5 can have broken a rule.
 *
 * A rule speaks of a field, a message or a deed, and the skeleton says whose task each is.
 * Promises: rules are compared by their ids. One that is not listed rules out nobody.
 * Read next: scenario/blame/elimination.ts, which looks at what ran.
 */
import type {Behind} from '../../scenario/protocol';
import type {FailureParts, RuleId} from '../../world/lab-failure';

/** Functions that are given a message. Each first learns of its term. */
const HANDLERS = [
  'handleAppendEntries', 'receiveAppendEntriesResults', 'handleRequestVote',
  'receiveRequestVoteResults',
];
/** The way of a later term into a server's state. */
const LEARNING = [...HANDLERS, 'observeTerm', 'becomeFollower'];
const COUNTING = ['receiveRequestVoteResults', 'becomeCandidate', 'becomeLeader'];
const KNOWING = ['initializeLeader', 'receiveAppendEntriesResults'];

/** The functions that set a field of a server's state. */
const SETTING: Readonly<Record<string, readonly string[]>> = {
  currentTerm: ['becomeFollower', 'observeTerm', 'becomeCandidate'],
  votedFor: ['becomeFollower', 'becomeCandidate', 'handleRequestVote'],
  leaderId: ['becomeFollower', 'handleAppendEntries', 'becomeCandidate', 'becomeLeader'],
  role: [...HANDLERS, 'becomeCandidate', 'becomeLeader', 'observeTerm', 'becomeFollower'],
  nextIndex: [...KNOWING, 'becomeFollower'],
  matchIndex: [...KNOWING, 'becomeFollower'],
  votesGranted: ['becomeCandidate', 'receiveRequestVoteResults', 'becomeLeader', 'becomeFollower'],
  log: ['handleAppendEntries'],
  commitIndex: ['advanceCommitIndex', 'learnCommitIndex'],
  lastApplied: ['takeCommitted'],
  applied: ['takeCommitted'],
};

/** The function that makes a message. */
const MAKING: Readonly<Record<string, string>> = {
  AppendEntries: 'appendEntriesFor', AppendEntriesResults: 'handleAppendEntries',
  RequestVote: 'requestVoteFor', RequestVoteResults: 'handleRequestVote',
};

/** Rules about what a message says. Their forms are types of messages. */
const OF_MESSAGES: ReadonlySet<RuleId> = new Set<RuleId>([
  'sends-its-current-term', 'sends-its-commit-index', 'names-itself', 'names-the-previous-entry',
  'names-its-last-entry', 'sends-the-entries-that-follow', 'sends-what-its-role-sends',
  'confirms-what-it-has',
]);

const BEHIND: Partial<Readonly<Record<RuleId, readonly string[]>>> = {
  // A follower's answers.
  'accepts-from-the-beginning': ['handleAppendEntries'],
  'accepts-what-matches': ['handleAppendEntries'],
  'hints-are-true': ['handleAppendEntries'],
  'hints-only-with-a-refusal': ['handleAppendEntries'],
  'confirms-what-the-request-named': ['handleAppendEntries'],
  'confirms-what-was-sent': ['handleAppendEntries'],
  'success-means-equal-logs': ['handleAppendEntries'],
  'stores-what-was-sent': ['handleAppendEntries'],
  'removes-only-conflicts': ['handleAppendEntries'],
  'appends-after-a-match': ['handleAppendEntries'],
  'ignores-earlier-leaders': ['handleAppendEntries'],
  'entries-stay-as-they-are': ['handleAppendEntries'],
  'keeps-acknowledged-entries': ['handleAppendEntries'],
  'keeps-committed-entries': ['handleAppendEntries'],
  'log-changes-by-the-leader': ['handleAppendEntries'],
  'leader-only-appends': ['handleAppendEntries'],
  'log-matching': ['handleAppendEntries', 'appendEntriesFor'],
  // A leader's knowledge of its followers.
  'new-leader-begins-with-a-guess': ['initializeLeader'],
  'sends-from-next-index-on': KNOWING,
  'next-index-beyond-match-index': KNOWING,
  'next-index-by-refusals': KNOWING,
  'match-index-by-successes': KNOWING,
  'true-match-index': KNOWING,
  'confirmed-match-index': KNOWING,
  'match-index-rises': ['receiveAppendEntriesResults'],
  'late-refusals-change-nothing': ['receiveAppendEntriesResults'],
  // Terms.
  'one-vote-for-each-term': ['becomeFollower'],
  'remembers-the-leader-of-its-term': ['becomeFollower', 'handleAppendEntries'],
  'forgets-what-belongs-to-a-term': ['becomeFollower', 'receiveAppendEntriesResults'],
  // Either the handler or observeTerm: nobody can tell which.
  'stays-what-it-is': [],
  // Commitment.
  'leader-commits-in-time': ['advanceCommitIndex'],
  'commits-by-majority': ['advanceCommitIndex'],
  'counts-its-own-term': ['advanceCommitIndex'],
  'counts-successes-of-its-term': ['advanceCommitIndex'],
  'commits-what-the-leader-committed': ['learnCommitIndex'],
  'follower-learns-what-is-committed': ['learnCommitIndex'],
  'commits-what-it-has': ['learnCommitIndex', 'advanceCommitIndex'],
  'leader-commits-first': ['learnCommitIndex', 'advanceCommitIndex'],
  'applies-all-that-is-committed': ['takeCommitted'],
  'applies-once-in-order': ['takeCommitted'],
  'applies-what-is-committed': ['takeCommitted'],
  'applies-its-log': ['takeCommitted'],
  'last-applied-up-to-commit-index': ['takeCommitted', 'learnCommitIndex', 'advanceCommitIndex'],
  // Elections.
  'candidate-enters-a-new-term': ['becomeCandidate'],
  'resets-its-timer-when-it-stands': ['becomeCandidate'],
  'keeps-its-vote-for-itself': ['becomeCandidate'],
  'voter-answers-by-the-rules': ['handleRequestVote'],
  'votes-for-up-to-date-logs': ['handleRequestVote'],
  'one-vote': ['handleRequestVote'],
  'refuses-earlier-terms': ['handleRequestVote', 'handleAppendEntries'],
  'resets-its-election-timer': ['handleRequestVote'],
  'counts-votes': COUNTING,
  'leads-by-majority': COUNTING,
  'no-leader-without-a-majority': COUNTING,
  'candidate-wins-with-a-majority': COUNTING,
};

/** Rules that a server breaks when a later term does not get through to its state. */
const OF_LATER_TERMS: ReadonlySet<RuleId> = new Set<RuleId>([
  'enters-later-terms', 'adopts-later-terms', 'follows-in-a-later-term',
]);

/**
 * Undefined if it may be any.
 *
 * @param thrownIn the function in which an error was thrown.
 */
export function functionsBehind(
  parts: Partial<FailureParts>, thrownIn?: string,
): Behind | undefined {
  const {rule, form = '', field, functions} = parts;
  // It takes an index from nextIndex, which others set: nobody can tell whose mistake it is.
  if (rule === 'survives-every-input' && thrownIn === 'appendEntriesFor') return {functions: []};
  if (thrownIn !== undefined) return {functions: [thrownIn]};
  if (functions !== undefined) return {functions: functions.map(name => name.split('.').at(-1)!)};
  if (rule === undefined) return undefined;
  if (OF_LATER_TERMS.has(rule)) return {functions: LEARNING, entries: HANDLERS};
  if (rule === 'remembers-the-vote-it-tells') {
    return {functions: [form === 'RequestVote' ? 'becomeCandidate' : 'handleRequestVote']};
  }
  const found = OF_MESSAGES.has(rule) && MAKING[form] !== undefined ? [MAKING[form]]
    : BEHIND[rule] ?? (field === undefined ? undefined : SETTING[field]);
  return found === undefined ? undefined : {functions: found};
}
