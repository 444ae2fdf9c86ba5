/**
 * Each bullet of the folds "What the tests allow", word for word, with the freedoms that take it.
 *
 * A freedom here is the smallest edit that a student who takes the bullet literally would make. Do
 * not give it a condition that the bullet lacks. If it fails a test, narrow or delete the bullet.
 * Read next: offers.long.spec.ts, which runs them; permissions.spec.ts, which reads the pages.
 */

/** The bullet restricts or explains, and offers nothing. */
const LIMIT: readonly string[] = [];
/** The reference already does what the bullet offers. */
const REFERENCE: readonly string[] = [];

/** An id such as '7-kv/d-async' names an alternative, for an offer that takes a whole new file. */
type Bullet = readonly [takenBy: readonly string[], text: string];

export const BULLETS_BY_PAGE: Readonly<Record<string, readonly Bullet[]>> = {
  'labs/1-log/README.md': [
    [LIMIT,
      'A request can carry 150,000 entries. `push(...entries)` fails with that many, and a loop ' +
      'does not.'],
    [LIMIT,
      'A request can carry 150,000 entries, so do not copy the whole log for each entry. `slice` ' +
      'copies an array, while `splice(start)` shortens it in place.'],
    [LIMIT,
      'Keep deep copies out of `lastIndex`, `lastTerm` and `termAt`, because a test counts their ' +
      'work.'],
    [LIMIT, 'Do not test an error\'s class or message, or the result of `entriesFrom(0)`.'],
    [LIMIT,
      'A log may return frozen objects. Assigning to one throws, so use `Reflect.set(entry, ' +
      '\'term\', 9)`.'],
    [LIMIT, 'Call only the functions of lab 1, at most 20,000 times per run.'],
    [['tests-import-everything'],
      'Your tests may import `mocha`, `chai`, `sinon`, `#raft`, `#testing` and `#solution/log`.'],
  ],
  'labs/2-network/README.md': [
    [['draws-in-another-order', 'draws-more'],
      'You may draw random numbers in any order, and as often as you like.'],
    [LIMIT,
      'One chunk can hold a whole frame of the largest size. `push(...bytes)` fails with that ' +
      'many bytes.'],
    [LIMIT, 'While a decoder skips a frame that is too large, it holds at most 1 MiB.'],
  ],
  'labs/3-replication/README.md': [
    [['clears-leader-id'], 'If the term stays the same, you may keep `leaderId` or clear it.'],
    [['resets-as-it-steps-down'],
      'This step needs no call of `server.resetElectionTimer()`. The tests tolerate one, unless ' +
      'the server is already a follower and enters a later term.'],
    [['ignores-earlier-terms'],
      'You may refuse a request of an earlier term, or ignore it. To ignore it, return ' +
      '`undefined`.'],
    [LIMIT,
      'Return all those entries, however many there are. The kit shortens a request that is too ' +
      'long for one message.'],
    [['halves-next-index'],
      'Moving back by more than one entry passes too, as long as you do not resend most of a ' +
      'long log. In one test, a follower lacks only the last three of 1,000 entries, and its ' +
      '`nextIndex` must not fall below 400.'],
    [['refuses-without-hint'],
      'The conflict fields that you send must be correct. The tests also pass if you never send ' +
      'them, but your real cluster can then stall while it repairs a log.'],
    [LIMIT, 'A leader must use the conflict fields that it receives.'],
    [['ignores-conflict-term', 'skips-later-terms'],
      'You may ignore `conflictTerm` and use only `conflictIndex`, or skip all of the leader\'s ' +
      'entries whose term is later than `conflictTerm`.'],
    [LIMIT, 'A term can have tens of thousands of entries, so use a loop and no recursion.'],
    [LIMIT,
      'A repair may take three to five requests with conflict fields, and one per entry without ' +
      'them.'],
    [LIMIT,
      'Ten commands of 5,000 bytes to two followers may take 115,000 bytes, not counting ' +
      'results.'],
    [LIMIT, 'Twenty commands that are submitted together take at most four requests.'],
  ],
  'labs/4-commit/README.md': [
    [['leader-has-own-keys'],
      '`advanceCommitIndex` may also give the leader a key of its own in `matchIndex` and ' +
      '`nextIndex`.'],
    [LIMIT,
      'Clusters have one to seven servers. Tens of thousands of entries can be committed at ' +
      'once.'],
    [['commits-all-alone'],
      'In a cluster of one, and only there, you may commit every entry at once.'],
  ],
  'labs/5-election/README.md': [
    [['candidate-fills-indexes'],
      'You may already fill `nextIndex` and `matchIndex` on a candidate.'],
    [['resets-twice', 'resets-more-often'],
      'The election timer has the same limits in every step. You may reset it twice in a row. ' +
      'You may reset it more often on a leader or a candidate.'],
    [LIMIT,
      'But a candidate must not reset it when it asks for a vote, is refused, refuses a rival, ' +
      'or hears from an old leader. These can repeat forever, so it would never time out.'],
    [['ignores-earlier-terms'], 'You may refuse a request of an earlier term, or ignore it.'],
    [['never-says-no'],
      'You may also ignore any other request that gets no vote, once you have observed its term.'],
  ],
  'labs/6-timing/README.md': [
    [['holds-new-entries', 'no-op-later'],
      'In both classes of this lab, you may add fields and methods.'],
    [['ticks-every-10-ms', 'async-timers'],
      'You may use one timer per deadline, or a ticker: a timer that checks the clock every 10 ' +
      'ms. Both work with or without `async`. If you restart a ticker, stop the old one.'],
    [LIMIT,
      'The test fails if more than 40 % of your election timeouts fall into a window of T/10.'],
    [['stands-late'], 'A server may start an election 20 ms late, but never early.'],
    [['asks-once', 'asks-early-now-and-then'],
      'A candidate may ask again for a vote that it has not received, but not sooner than ' +
      '`rpcTimeoutMs` after its last request. The tests only count its requests, so an early one ' +
      'now and then passes.'],
    [['slowest-heartbeats', 'quickest-heartbeats'],
      'Heartbeats need not be exact. A leader sends AppendEntries to each follower at least ' +
      'every 1.5 intervals. On average, it sends each follower at most five requests in four ' +
      'intervals.'],
    [LIMIT,
      'Until you reach steps 4 and 5, their functions stay empty, and `currentRound` returns 0. ' +
      'A call of `todo` would stop a test, so only `read` has one.'],
    [['refuses-beside-a-leader'],
      'A server may refuse its vote while it hears a leader, so that a server that was cut off ' +
      'cannot unseat it. That design has three conditions: - Note the time in `timing.ts`, when ' +
      'the election timer is reset and `leaderId` names another server. Lab 5\'s tests do not ' +
      'run that file, and expect a vote right after a heartbeat. - A leader that does not hear ' +
      'from a majority must step down. Otherwise one server that still hears it can block every ' +
      'election. - A server must also answer an AppendEntries of an earlier term with a refusal. ' +
      'Only that tells the leader that a server has come back with a later term.'],
    [LIMIT,
      'The lab\'s [rules](#rules) say when the cluster must make progress. With other broken ' +
      'links, Raft promises only safety, and no test expects progress. For example, a leader ' +
      'that can send but not receive commits nothing, and its heartbeats keep the others from ' +
      'replacing it.'],
    [['probes-with-heartbeats'],
      'A leader may send nothing but heartbeats until it knows where a follower\'s log matches.'],
    [['holds-new-entries', 'holds-repeats'],
      'It may hold back new entries while a heartbeat is unanswered, and a repeat until any ' +
      'answer comes.'],
    [LIMIT, 'It must never hold back a snapshot (lab 7b) in these ways.'],
    [['no-op-later', 'no-op-with-first-read', 'no-op-only-in-doubt'],
      'A leader may put off its empty entry for up to 5 ms, or until its first read. It then ' +
      'appends only if its log has no entry of its term yet. It can skip the entry if its whole ' +
      'log is committed.'],
    [['round-after-heartbeats'],
      'In a network without faults, a read is answered within 3 intervals.'],
    [['rounds-start-again'], 'The next term can go on counting rounds, or start again.'],
  ],
  'labs/7-kv/a-persistence.md': [
    [['records-as-text'],
      'The tests never look inside your records. But append only what has changed, because lab ' +
      '7b limits the size of the disk.'],
    [LIMIT,
      'In a real cluster a record may hold 100,000 entries, too many for ' +
      '`list.push(...entries)`. No test is that long.'],
    [['syncs-each-record'],
      'A server may sync the vote and the log separately, but not more often.'],
    [['sends-what-needs-no-sync'],
      'A message that depends on nothing new may leave before the sync.'],
    [['leader-syncs-first'],
      'A leader may send its own new entries first or sync them first. [Sending first is ' +
      'faster](a-chapter.md#the-leaders-own-copy).'],
  ],
  'labs/7-kv/b-snapshots.md': [
    [LIMIT, 'A snapshot\'s index can be above two billion.'],
    [['conflict-after-the-snapshot'],
      'If a refusal\'s `conflictTerm` began inside the snapshot, `conflictIndex` may be the ' +
      'snapshot\'s last index or the next one.'],
    [LIMIT,
      'With a snapshot every ten entries and small commands, a disk must hold less than 2,000 ' +
      'bytes.'],
    [['ignores-earlier-terms'], 'You may refuse a snapshot of an earlier term, or ignore it.'],
    [['installs-any-later-snapshot', 'only-answers-a-snapshot', 'snapshot-as-news'],
      'Suppose that a follower could compute the snapshot\'s state by itself. Then it may ' +
      'install the snapshot. Or it may only answer, and learn what is committed from the next ' +
      'AppendEntries. Or it may take the snapshot only as news of what is committed, as etcd ' +
      'does. In each case, `commitIndex` never decreases.'],
    [LIMIT,
      'A leader sends its snapshot to a silent follower at most 17 times in 15 × `rpcTimeoutMs`.'],
  ],
  'labs/7-kv/c-service.md': [
    [REFERENCE, 'For a late copy of a client\'s earlier request, `outcomeOf` can return `null`.'],
    [['logs-every-retry'],
      'If `apply` finds duplicates by itself, `outcomeOf` may always return `undefined`.'],
    [['never-refuses-a-client'],
      'A server that cannot answer may refuse or stay silent. Silence costs the client a ' +
      'timeout.'],
    [['async-service', '7-kv/c-async'],
      'Callbacks, promises and `async` are all fine. That holds for the client too.'],
    [LIMIT,
      'In a network without faults, an operation takes one request and at most 33 ms, once the ' +
      'client has found the leader.'],
    [['waits-after-two-refusals', 'asks-at-random'],
      'From the second refusal of an operation on, a client may ignore `leaderHint` and wait. ' +
      'Whenever it has waited, it can ask any server.'],
    [LIMIT, 'A test restarts one client 40 times.'],
    [LIMIT, 'In two seconds without a leader, a client sends at most 200 requests.'],
    [LIMIT, 'A client that sends more than 500 requests without waiting is stopped.'],
    [['latest-snapshots'],
      'In the first condition, the limit may be anywhere from `snapshotBytes` to twice as much.'],
    [LIMIT,
      'If the state alone exceeds `snapshotBytes`, a server takes at most one snapshot per three ' +
      'entries.'],
    [LIMIT,
      'The cost of applying an entry must not depend on the size of the state. Copy or measure ' +
      'the whole state only when a snapshot may be due.'],
  ],
  'labs/7-kv/d-runtime.md': [
    [['connects-at-once'], 'You may open connections at once, or when the first message is sent.'],
    [['7-kv/d-callbacks', '7-kv/d-async'],
      'You may use callbacks or `async` functions. That holds for the driver too.'],
    [['7-kv/d-callbacks', '7-kv/d-async'], 'Any code that does what the comments say passes.'],
    [['doubles-the-pause'],
      'The pause may grow while attempts keep failing, but to at most 5 seconds, so that a ' +
      'server that comes back is soon reached. A test checks the limit while a server is away ' +
      'for ten to fifteen minutes.'],
    [['doubles-the-pause'],
      'Doubling the pause with each failure passes. Growing it tenfold fails, because a short ' +
      'absence then costs a long wait.'],
    [['holds-all-of-a-batch'],
      'The tests let any message wait for the end of its batch. But hold only those that must ' +
      'wait. In a real cluster, the other servers would otherwise hear nothing from a busy ' +
      'leader, and replace it.'],
    [['syncs-before-a-rewrite', 'holds-all-of-a-batch'],
      'If a sync is due but has not begun when a `rewrite` comes, you need not sync first, ' +
      'because the rewrite replaces all records. The messages that you hold may leave after the ' +
      'rewrite, or after the sync at the end of the batch.'],
    [['timer-ends-a-batch', 'polls-the-clock'],
      'You may put the timer in the queue, or check it after the last input of each batch. You ' +
      'may check the clock every few milliseconds.'],
  ],
  'labs/13-members/README.md': [
    [['start-counts-as-heard'],
      'A server that has just started has heard no leader, so ours can say yes at once. Yours ' +
      'may also count its start as a message from a leader, and say no for the first T.'],
    [['learner-may-stand'],
      '`mayLead` may also return true for a learner or a spare machine, until that server knows ' +
      'that its latest configuration is committed. That is safe, but it can cost an election.'],
    [LIMIT,
      'You can see that cost after `remove leader` in the real cluster. The leader leaves before ' +
      'it has told the others of its last commit, so a learner can stand and win. It commits its ' +
      'first entry and steps down, and clients wait for a second election.'],
  ],
};
