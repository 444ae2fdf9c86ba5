/**
 * Every rule of the kit, by what it protects.
 *
 * - data: breaking it loses, doubles or changes a write, gives a stale or wrong answer, or makes
 *   two leaders or two holders of a lock. The policy may cap the lab's points.
 * - progress: the system stops, or it runs out of time or memory one day.
 * - nothing: the slip costs a round or a few bytes, or it is only bookkeeping.
 *
 * A rule is listed by the harm that breaking it does alone. Other rules report what may follow.
 * The compiler refuses a rule of the kit that is missing here: see tsconfig.rules.json.
 * Read next: protection.ts.
 */
import type {Protection} from '../world/lab-failure';

export const RULE_TABLE = [
  // Raft, in every lab
  {
    data: [
      'answers-with-a-fitting-outcome', 'appends-after-a-match', 'applies-its-log',
      'applies-once-in-order', 'applies-what-is-committed', 'candidate-enters-a-new-term',
      'commits-by-majority', 'commits-what-it-has', 'commits-what-the-leader-committed',
      'confirmed-match-index', 'confirms-a-snapshot-it-has', 'confirms-an-installed-snapshot',
      'confirms-what-it-has', 'confirms-what-was-sent', 'counts-its-own-term', 'enters-later-terms',
      'entries-stay-as-they-are', 'ignores-earlier-leaders', 'keeps-acknowledged-entries',
      'keeps-commands-over-a-restart', 'keeps-committed-entries', 'keeps-entries-over-a-restart',
      'last-applied-up-to-commit-index', 'leader-commits-first', 'leader-completeness',
      'leader-only-appends', 'leads-by-majority', 'linearizable-history',
      'log-changes-by-the-leader', 'log-matching', 'names-its-last-entry',
      'names-the-last-included-entry', 'names-the-previous-entry', 'never-goes-back',
      'no-leader-without-a-majority', 'one-leader', 'one-vote', 'own-client-id',
      'reads-are-confirmed-by-a-majority', 'reads-show-what-was-applied', 'refuses-earlier-terms',
      'remembers-its-term', 'remembers-its-vote', 'remembers-the-vote-it-tells',
      'remembers-what-it-synced', 'removes-only-conflicts', 'same-command-at-an-index',
      'same-command-everywhere', 'sends-its-commit-index', 'sends-the-entries-that-follow',
      'snapshot-is-the-state', 'snapshot-keeps-what-follows', 'snapshot-knows-its-last-term',
      'snapshot-never-changes', 'snapshot-never-goes-back', 'snapshot-of-applied-entries',
      'stores-what-was-sent', 'success-means-equal-logs', 'synced-before-counted',
      'synced-before-sent', 'true-match-index', 'votes-for-up-to-date-logs',
    ],
    progress: [
      'agreement-in-time', 'all-logs-become-equal', 'answers-end-an-exchange',
      'candidate-wins-with-a-majority', 'client-gets-an-answer', 'gets-there-in-time',
      'holds-what-it-must', 'known-shapes', 'leader-takes-commands', 'long-logs-are-replicated',
      'names-itself', 'no-storm-of-messages', 'one-term-among-connected', 'sends-its-current-term',
      'sends-nothing-to-itself', 'sends-what-its-role-sends', 'servers-come-to-rest',
      'state-is-well-formed',
    ],
    nothing: [
      'history-too-long-to-judge', 'match-index-rises', 'next-index-beyond-match-index',
    ],
  },
  // Any code
  {
    data: [
      'keeps-data-at-the-extremes', 'same-commands-same-state',
    ],
    progress: [
      'events-come-to-an-end', 'few-effects-of-an-input', 'files-are-there', 'files-can-be-read',
      'finishes-each-input', 'handles-its-rejections', 'imports-what-it-may', 'keeps-the-contract',
      'needs-only-messages-disk-and-clock', 'object-answers', 'only-the-kit-answers',
      'process-answers', 'process-of-tests-answers', 'process-of-tests-goes-on',
      'results-of-tests-can-be-read', 'sends-to-known-servers', 'survives-every-input',
      'tests-are-steady', 'tests-finish', 'tests-finish-on-a-broken-log',
      'timers-do-not-multiply', 'timers-take-time',
      'works-at-the-extremes', 'worlds-reach-their-goals',
    ],
    nothing: [
      'error-of-the-kit',
    ],
  },
  // Lab 0: States
  {
    data: [
      'one-road-has-red',
    ],
    progress: [
      'all-deadlocks', 'all-reachable-states', 'colours-change-with-ticks',
      'colours-last-as-long-as-agreed', 'crossing-begins-with-green', 'crossing-comes-round',
      'crossing-has-few-states', 'deadlocks-are-final', 'explores-any-model',
      'exploring-throws-nothing', 'green-yellow-red', 'next-state-is-a-function',
      'no-way-where-none-is', 'only-reachable-states', 'somebody-may-go', 'states-are-a-list',
      'states-are-json', 'states-have-two-colours', 'way-is-a-list-of-events', 'way-is-found',
      'way-leads-into-a-trap', 'way-leads-to-the-goal',
    ],
    nothing: [
      'each-state-once', 'nearest-states-first', 'no-question-twice', 'shortest-way',
      'states-begin-with-the-first',
    ],
  },
  // Lab 1: The log
  {
    data: [
      'all-entries-are-added', 'answers-follow-from-entries', 'conflict-cuts-the-rest',
      'consistency-check', 'entries-are-added-once', 'entries-are-stored-as-they-came',
      'entries-from-is-an-array', 'leader-wins-a-conflict', 'log-changes-by-its-methods',
      'log-gives-the-right-answer', 'log-has-no-hole', 'log-holds-what-it-must',
      'methods-of-the-log-agree', 'new-entries-are-added', 'only-a-conflict-cuts',
      'refusal-changes-nothing', 'returned-arrays-are-the-callers',
    ],
    progress: [
      'log-refuses-bad-arguments', 'log-throws-nothing', 'quick-answers-in-a-long-log',
      'takes-a-long-request',
    ],
    nothing: [
      'entries-have-two-fields', 'log-names-bad-arguments', 'tests-accept-correct-logs',
      'tests-accept-correct-logs-again', 'tests-find-any-broken-log', 'tests-find-broken-logs',
    ],
  },
  // Lab 2: The network
  {
    data: [
      'decoders-share-nothing', 'frames-come-back-in-order', 'frames-cost-no-others',
      'frames-in-any-chunks', 'frames-keep-their-bytes', 'frames-own-their-memory',
      'network-former-endpoint-is-dead', 'network-gives-own-copies', 'network-invents-nothing',
      'network-sends-what-it-was',
    ],
    progress: [
      'frames-at-once', 'frames-have-length-and-json', 'frames-too-long-are-not-kept',
      'frames-too-long-are-refused-at-once', 'network-asks-twice',
      'network-cannot-cut-what-arrived', 'network-controls-hold-from-then-on',
      'network-cuts-add-up', 'network-cuts-at-sending', 'network-cuts-links',
      'network-cuts-one-way', 'network-cuts-outlive-restarts', 'network-decides-when-due',
      'network-delivers-once', 'network-draws-each-on-its-own', 'network-draws-for-each-message',
      'network-hands-out-json', 'network-heals', 'network-heals-links-only',
      'network-is-asynchronous', 'network-is-calm-again', 'network-keeps-nothing-for-the-absent',
      'network-keeps-the-order', 'network-leaves-nothing-to-chance',
      'network-leaves-the-unnamed-alone', 'network-refused-changes-nothing', 'network-reorders',
      'network-repeatable', 'network-restart-begins-afresh', 'network-sets-no-timer',
      'network-takes-any-json', 'network-takes-its-chance', 'network-throws-nothing',
      'networks-share-nothing',
    ],
    nothing: [
      'frames-refuse-what-is-no-json', 'network-copies-have-own-delays',
      'network-copies-its-settings', 'network-delays-are-uniform', 'network-log-adds-up',
      'network-log-is-replaced', 'network-refuses-bad-arguments', 'network-tells-the-log',
    ],
  },
  // Lab 3: Replication
  {
    data: [
      'confirms-what-the-request-named', 'entries-leave-no-gap', 'holds-what-the-leader-sent',
      'keeps-what-it-acknowledged', 'own-network-carries-raft', 'refuses-an-earlier-leader',
      'refuses-entries-without-a-match', 'refuses-heartbeats-without-a-match',
    ],
    progress: [
      'accepts-from-the-beginning', 'accepts-what-matches', 'adopts-later-terms',
      'answers-its-leader', 'counts-successes-of-its-term', 'follows-in-a-later-term',
      'hears-from-its-leader', 'hints-are-true', 'match-index-by-successes',
      'names-what-it-refuses', 'next-index-by-refusals', 'one-vote-for-each-term',
      'sends-from-next-index-on', 'stays-what-it-is',
    ],
    nothing: [
      'answers-in-its-term', 'few-append-entries', 'forgets-what-belongs-to-a-term',
      'hints-only-with-a-refusal', 'late-refusals-change-nothing', 'new-leader-begins-with-a-guess',
      'remembers-the-leader-of-its-term', 'sends-all-entries',
    ],
  },
  // Lab 4: Commit
  {
    data: [],
    progress: [
      'applies-all-that-is-committed', 'follower-learns-what-is-committed',
      'leader-commits-in-time', 'possible-winner',
    ],
    nothing: [],
  },
  // Lab 5: Election
  {
    data: [
      'keeps-its-vote-for-itself', 'sends-as-an-elected-leader',
    ],
    progress: [
      'counts-votes', 'resets-its-election-timer', 'resets-its-timer-when-it-stands',
      'some-leader-stays', 'voter-answers-by-the-rules',
    ],
    nothing: [
      'asks-only-for-missing-votes',
    ],
  },
  // Lab 6: Timing
  {
    data: [
      'applies-by-majority-only', 'commands-follow-each-other', 'leader-keeps-its-commands',
      'only-leaders-allow-reads',
    ],
    progress: [
      'election-timer-starts-afresh', 'few-timers-ring', 'heartbeats-in-time',
      'leader-allows-reads', 'leader-is-never-silent', 'leader-stays', 'no-read-waits-for-ever',
      'nobody-stands-beside-a-leader', 'process-lives-long', 'quick-commands', 'reads-are-answered',
      'reads-are-forgotten', 'reads-wait-side-by-side', 'timeouts-are-drawn-anew',
      'timeouts-in-range',
    ],
    nothing: [
      'few-messages', 'heartbeats-at-once', 'reads-add-no-entries', 'timeouts-are-spread',
    ],
  },
  // Lab 7: The key/value system
  {
    data: [
      'appends-once', 'client-id-for-each-life', 'client-repeats-its-question',
      'commands-survive-restarts', 'committed-commands-stay', 'driver-keeps-silent-without-disk',
      'driver-sends-in-order', 'driver-syncs-first', 'driver-takes-one-input-at-a-time',
      'driver-writes-in-order', 'enters-the-term-of-a-snapshot', 'follows-no-replaced-leader',
      'has-the-last-included-entry', 'indexes-survive-crashes-of-all',
      'keeps-what-follows-the-snapshot', 'last-applied-is-true', 'log-goes-on-behind-a-snapshot',
      'no-write-is-lost', 'no-write-is-lost-at-all', 'one-outcome-of-one-request',
      'operations-have-their-outcome', 'refuses-snapshots-of-a-replaced-leader',
      'restarts-behind-its-snapshot', 'service-does-not-do', 'service-never-goes-back',
      'state-survives-restarts', 'transport-invents-nothing', 'transport-keeps-connections-apart',
      'transport-knows-who-speaks', 'two-of-five-decide-nothing',
    ],
    progress: [
      'agreement-on-all-commands', 'all-entries-reach-the-service', 'answers-a-snapshot',
      'applies-the-snapshot', 'client-asks-again', 'client-does-not-flood',
      'cluster-answers-in-time', 'confirms-the-snapshot', 'consistency-check-behind-a-snapshot',
      'driver-fails-once', 'driver-loses-no-input', 'driver-rings-in-time',
      'driver-sends-after-the-sync', 'driver-stops', 'driver-sync-is-due',
      'driver-takes-inputs-in-order', 'driver-waits-for-its-start', 'each-request-times-out',
      'follows-who-sends-a-snapshot',
      'late-answers-count', 'little-on-the-disk', 'log-begins-behind-the-snapshot',
      'log-forgets-what-it-discards', 'log-refuses-what-it-cannot-discard', 'no-snapshot-each-time',
      'outcome-in-time', 'replaced-leader-resets-no-timer', 'restarts-as-a-follower',
      'restored-by-a-snapshot', 'service-forgets-old-requests', 'service-leaves-other-keys-alone',
      'snapshot-resets-the-timer', 'snapshot-up-to-the-right-index', 'snapshots-pay-for-themselves',
      'snapshots-throw-nothing', 'stores-little', 'transport-bounds-its-queue', 'transport-closes',
      'transport-delivers-once-in-order', 'transport-forgets-connections',
      'transport-keeps-nothing-for-the-absent', 'transport-opens-by-a-message',
      'transport-reads-any-pieces', 'transport-sends-long-messages', 'transport-skips-bad-frames',
      'transport-speaks-one-way', 'transport-speaks-the-format', 'transport-takes-long-messages',
      'transport-tries-again',
    ],
    nothing: [
      'answers-a-replaced-leader-in-its-term', 'answers-a-snapshot-in-its-term',
      'client-follows-each-hint', 'client-reads-add-no-entries', 'client-stays-with-the-leader',
      'client-stays-with-who-answered', 'driver-one-sync-for-many', 'driver-sends-at-once',
      'few-effects', 'few-snapshots', 'knows-who-sent-the-snapshot', 'little-work-for-the-disk',
      'no-snapshot-below-the-limit', 'quick-operations', 'refusals-name-the-leader',
      'results-count-for-their-leader', 'small-snapshots', 'transport-one-connection',
      'transport-pauses',
    ],
  },
  // Lab 8: Global snapshots
  {
    data: [
      'marker-comes-first', 'no-token-is-lost', 'part-has-its-tokens-at-the-cut',
      'part-has-what-was-under-way', 'part-of-a-known-snapshot', 'part-waits-for-all-markers',
    ],
    progress: [
      'marker-of-a-known-snapshot', 'one-part-of-a-server', 'snapshot-comes-to-an-end',
    ],
    nothing: [
      'one-marker-on-a-link',
    ],
  },
  // Lab 9: Paxos
  {
    data: [
      'asks-after-promises-of-a-majority', 'keeps-its-promise', 'learns-by-majority',
      'learns-no-value-too-early', 'learns-what-is-chosen', 'new-ballot-number',
      'one-value-in-a-ballot', 'one-value-is-chosen', 'one-value-is-learned', 'own-ballot-numbers',
      'same-value-is-learned', 'takes-over-accepted-values', 'tells-what-it-accepted',
      'value-was-proposed',
    ],
    progress: [
      'acceptor-answers', 'asks-for-the-right-value', 'ballots-come-to-a-value',
      'starts-later-ballots',
    ],
    nothing: [],
  },
  // Lab 10: MapReduce
  {
    data: [
      'each-split-counts-once', 'partition-is-a-number', 'reduce-after-all-maps',
      'result-of-one-program', 'workers-agree-on-partitions',
    ],
    progress: [
      'job-comes-to-an-end', 'nobody-is-idle',
    ],
    nothing: [
      'keys-are-spread', 'no-task-done-twice', 'one-task-at-a-time', 'time-to-answer',
    ],
  },
  // Lab 11: Shards
  {
    data: [
      'begun-is-finished', 'command-done-once', 'drop-after-arrival', 'finds-what-was-done',
      'gives-back-its-own', 'hands-on-what-it-got', 'next-before-current', 'one-group-serves',
      'one-holder-at-a-time', 'operation-done-once', 'repeat-changes-nothing',
      'same-answer-to-each-mover', 'tells-the-outcome',
    ],
    progress: [
      'arrives-before-current', 'done-when-current', 'each-shard-has-a-group',
      'late-movers-get-nothing', 'mover-makes-progress', 'next-before-moves',
      'numbers-go-up-by-one', 'right-group-is-asked', 'same-for-everybody', 'shard-is-served',
    ],
    nothing: [
      'asks-now-and-then', 'few-moves', 'forgets-what-left', 'nobody-keeps-what-left',
      'spread-evenly',
    ],
  },
  // Lab 12: Your own Raft
  {
    data: [
      'all-apply-the-same', 'applied-indexes-rise', 'applies-what-a-majority-synced',
      'applies-where-it-was-promised', 'leader-gives-out-new-indexes',
      'leader-has-what-was-applied', 'only-a-leader-starts', 'reported-term-only-grows',
      'restores-nothing-older', 'restores-what-was-handed-over',
      'term-survives-a-crash', 'leader-has-a-majority-in-its-term',
    ],
    progress: [
      'heard-leader-stays', 'keeps-the-contract-of-lab-12', 'snapshot-frees-the-disk',
      'program-repeats', 'program-speaks-the-protocol', 'old-elections-end',
    ],
    nothing: [
      'beaten-candidate-follows', 'deserved-votes-elect', 'leader-sends-to-everybody',
      'meets-the-target', 'old-leaders-unseat-nobody', 'random-timeouts-in-range',
      'takes-up-a-later-term', 'waits-a-whole-timeout',
    ],
  },
] as const;

export type KitRuleId = (typeof RULE_TABLE)[number]['data' | 'progress' | 'nothing'][number];

/** A way to break a rule that harms more or less than the rule's other ways do. */
interface SpecialForm {
  readonly rules: readonly KitRuleId[];
  /** Patterns for these two fields of a failure. */
  readonly form?: RegExp;
  readonly found?: RegExp;
  readonly protects: Protection;
  /** The condition as docs/rules.md prints it. */
  readonly when: string;
}

export const SPECIAL_FORMS: readonly SpecialForm[] = [
  {
    rules: ['sends-its-current-term'], form: /Results$/, protects: 'nothing',
    when: 'the message is an answer',
  },
  {
    rules: ['never-goes-back'], form: /^commitIndex$/, protects: 'nothing',
    when: 'it is commitIndex that falls',
  },
  {
    rules: ['answers-with-a-fitting-outcome', 'operations-have-their-outcome'], form: /^set\b/,
    protects: 'nothing', when: 'it is about the outcome of a set, which no client reads',
  },
  {
    rules: ['frames-come-back-in-order', 'frames-cost-no-others', 'frames-in-any-chunks'],
    form: /^errors$/, protects: 'nothing',
    when: 'all messages come out, and only an error is reported wrongly',
  },
  {
    rules: ['client-repeats-its-question'], form: /^(?:server |skips$)/, protects: 'nothing',
    when: 'the client only asks another server, or skips a serial',
  },
  {
    rules: ['log-refuses-bad-arguments'], form: /index$/i, protects: 'nothing',
    when: 'the argument is an index',
  },
  {
    rules: ['late-movers-get-nothing'], form: /^dropped$/, protects: 'nothing',
    when: 'the group hands on a copy that it should have dropped',
  },
  {
    rules: ['keeps-the-contract'], protects: 'nothing',
    form: /^(?:set resolved|answer sent .* twice|handle\w+ returned .* reason to refuse)/,
    when: 'a set has an outcome, a message is sent twice, or a refusal is needless',
  },
  {
    rules: ['one-vote'], form: /^leader$/, protects: 'nothing',
    when: 'the server only notes a vote for the leader that it follows already',
  },
  {
    rules: ['transport-invents-nothing'], form: /^overtaken$/, protects: 'nothing',
    when: 'messages only arrive in another order, as they may in any network',
  },
  {
    rules: ['state-survives-restarts'], form: / more$/, protects: 'progress',
    when: 'the server forgets nothing, and only comes back in a later term or with an old vote',
  },
  {
    rules: ['follower-learns-what-is-committed'], form: /^too far$/, protects: 'data',
    when: 'the follower commits too much',
  },
  {
    rules: ['voter-answers-by-the-rules'], form: /^voted for$/, protects: 'data',
    when: 'a vote is given that must be refused',
  },
  {
    rules: ['one-vote-for-each-term'], form: /votedFor S .* null$/, protects: 'data',
    when: 'a vote is forgotten within its term',
  },
  {
    rules: ['holds-what-it-must'], found: /^(?:role leader|votedFor null)$/, protects: 'data',
    when: 'a server leads although it must not, or has forgotten its vote',
  },
  {
    rules: ['consistency-check-behind-a-snapshot'], form: / true$/, protects: 'data',
    when: 'the log accepts entries that it must refuse',
  },
  {
    rules: ['refusals-name-the-leader'], found: /\{"…":true,/, protects: 'data',
    when: 'a server that does not lead answers with an outcome',
  },
  {
    rules: ['keeps-the-contract'], protects: 'data',
    form: /^(?:runMap|handleRequest answered|(?:acquire|get|delete|append|compareAndSet) resolved)/,
    when: 'a client or a job would get a wrong result',
  },
  {
    rules: ['keeps-the-contract'], form: /^\w+ was the last to run\b/, protects: 'data',
    when: 'the servers of a group come to different states',
  },
  {
    rules: ['keeps-the-contract'], form: /has a value already/, protects: 'data',
    when: 'a ballot asks for a second value',
  },
  {
    rules: ['snapshot-up-to-the-right-index'], form: /^gap$/, protects: 'data',
    when: 'some entries are neither in the snapshot nor in the log',
  },
  {
    rules: ['state-is-well-formed'], form: /^votesGranted$| at a restart$/, protects: 'data',
    when: 'a candidate counts votes that nobody gave, or a server restores nonsense',
  },
  {
    rules: ['survives-every-input'], form: / at a restart$/, protects: 'data',
    when: 'a server cannot start again from what it has saved',
  },
];
