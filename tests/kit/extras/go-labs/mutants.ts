/** Typical mistakes of the Go labs, as edits of solution/raft.go. */
export type Edit = readonly [from: string, to: string];

export interface GoMutant {
  readonly name: string;
  readonly edits: readonly Edit[];
  /** The name of a test that fails on its usual seeds. */
  readonly test: string;
  readonly says: RegExp;
  /** The failure names the line that has this text. */
  readonly at?: string;
  /** The failure needs a delay at the line that has this text. Without it, it needs none. */
  readonly heldAt?: string;
}

export const UNSAVED_VOTE: Edit = ['args.CandidateId\n\t\trf.persist()', 'args.CandidateId'];
/** These edits are harmless: a request for a vote has another name for its term. */
export const RENAMED_TERM: readonly Edit[] = [
  ['struct{ Term, CandidateId,', 'struct{ Epoch, CandidateId,'],
  ['rf.is(candidate, args.Term)', 'rf.is(candidate, args.Epoch)'],
  ['args.Term)\n\treply.Term = rf.currentTerm\n\tlastTerm',
    'args.Epoch)\n\treply.Term = rf.currentTerm\n\tlastTerm'],
  ['args.Term == rf.currentTerm && isFree', 'args.Epoch == rf.currentTerm && isFree'],
];
const HELD = '// Held.';
const HELD_LOCK = `\trf.mu.Lock() ${HELD}\n\tdefer rf.mu.Unlock()\n`;

/** Each heartbeat gets a goroutine, which locks again and then runs this code. */
function heartbeatsInGoroutines(code: string): Edit {
  return ['\t\trf.replicateToAll()\n\t\trf.mu.Unlock()\n', `rf.mu.Unlock()
    for server := range rf.servers {
      if server == rf.me { continue }
      go func() {\n${HELD_LOCK}${code} }()
    }\n`];
}

const APPLIES_BATCHES: Edit = [
  'message := rf.nextToApply()\n\t\trf.mu.Unlock()\n\t\tapplyCh <- message',
  `messages := []raftapi.ApplyMsg{}
  for rf.lastApplied < rf.commitIndex { messages = append(messages, rf.nextToApply()) }
  rf.mu.Unlock()
  for _, message := range messages { applyCh <- message }`,
];

/** This correct solution differs from two of the mutants only by their mistakes. */
export const CAREFUL_GOROUTINES: readonly Edit[] = [
  APPLIES_BATCHES, heartbeatsInGoroutines('if rf.is(leader, term) { rf.replicate(server) }'),
];

/** A snapshot goes to the service in a goroutine of its own, which the next entry can overtake. */
export const LATE_SNAPSHOT: readonly Edit[] = [
  ['type Raft struct {', 'type Raft struct { service chan raftapi.ApplyMsg'],
  ['&Raft{', '&Raft{service: applyCh, '],
  ['rf.commit(args.LastIncludedIndex)', `rf.commitIndex = args.LastIncludedIndex
    message := rf.nextToApply()
    go func() { // Starts late.
      rf.service <- message
    }()`],
  // This edit is harmless: the entries follow a snapshot at once, and not with the next heartbeat.
  ['\t\trf.advanceCommitIndex()', `rf.advanceCommitIndex()
    if method == "Raft.InstallSnapshot" { rf.replicate(server) }`],
];

/** A heartbeat is sent after its leader has lost office, and a helper takes the lock for it. */
export const LATE_HEARTBEAT_WITH_HELPER: readonly Edit[] = [
  heartbeatsInGoroutines('rf.replicate(server)'),
  [`rf.mu.Lock() ${HELD}`, 'rf.lock() // Calls the helper.'],
  ['type Raft struct {', 'func (rf *Raft) lock() { rf.mu.Lock() }\ntype Raft struct {'],
];

/** Only the scheduler finds or explains these. */
export const GOROUTINE_MUTANTS: readonly GoMutant[] = [{
  name: 'checks the term of a vote, unlocks, and then leads',
  edits: [['\t\t\trf.becomeLeader()\n', `go func() {\n${HELD_LOCK}rf.becomeLeader()\n}()\n`]],
  test: 'search-elections-three', says: /Election Safety is broken|leads/, heldAt: HELD,
}, {
  name: 'holds the mutex while it applies',
  edits: [['rf.mu.Unlock()\n\t\tapplyCh <- message\n\t\trf.mu.Lock()', 'applyCh <- message']],
  test: 'snapshots-three', at: 'applyCh <- message',
  says: /deadlocked: a goroutine waits for a channel while it holds a mutex/,
}, {
  name: 'returns without unlocking',
  edits: [['rf.mu.Lock()\n\t\tif !rf.is(leader, term) {\n\t\t\trf.mu.Unlock()',
    'rf.mu.Lock() // Stays locked.\nif !rf.is(leader, term) {']],
  test: 're-election', says: /ended without unlocking/, at: 'Stays locked',
}, {
  name: 'reads beyond the end of the log',
  edits: [['index <= rf.lastIndex() && rf.termAt', 'rf.termAt']],
  test: 'basic-agree', says: /panicked: runtime error: index out of range/, at: ') termAt(',
}, {
  name: 'sends a heartbeat after it has lost office',
  edits: [heartbeatsInGoroutines('rf.replicate(server)')],
  test: 'search-busy-leaders', says: /is broken|panicked/, heldAt: HELD,
}, {
  name: 'lets a snapshot overtake a batch of commands',
  edits: [
    APPLIES_BATCHES,
    ['type Raft struct {', 'type Raft struct { service chan raftapi.ApplyMsg'],
    ['&Raft{', '&Raft{service: applyCh, '],
    ['rf.commit(args.LastIncludedIndex)', `rf.commitIndex = args.LastIncludedIndex
      message := rf.nextToApply()
      go func() { rf.service <- message }()`],
  ],
  test: 'search-busy-services', says: /after index|skipped index/, heldAt: 'applyCh <- message',
}];

export const FURTHER_MUTANTS: readonly GoMutant[] = [{
  name: 'sends a new command after it has lost office',
  edits: [
    ['rf.replicateToAll()\n\treturn', `go func() {\n${HELD_LOCK}rf.replicateToAll() }()\nreturn`],
  ],
  test: 'search-busy-leaders', says: /is broken|panicked/, heldAt: HELD,
}, {
  name: 'applies each batch in a goroutine of its own',
  edits: [
    APPLIES_BATCHES,
    ['for _, message := range', 'go func() { for _, message := range'],
    ['<- message }', '<- message } }()'],
  ],
  test: 'search-busy-leaders', says: /after index|skipped index/, heldAt: 'applyCh <- message',
}, {
  name: 'sets lastApplied after a send, although a snapshot has come meanwhile',
  edits: [
    ['applyCh <- message\n\t\trf.mu.Lock()', `applyCh <- message
      rf.mu.Lock()
      rf.lastApplied = max(rf.lastApplied, rf.lastIncludedIndex)`],
  ],
  test: 'search-busy-services', says: /after index|skipped index/, heldAt: 'applyCh <- message',
}, {
  name: 'locks twice',
  edits: [['\trf.role = leader\n', '\trf.role = leader\nrf.mu.Lock() // Again.\n']],
  test: 'calm', says: /waits for a mutex while it holds a mutex/, at: 'Again.',
}, {
  name: 'waits in a loop while it holds the mutex',
  edits: [['rf.committed.Wait()', '']],
  test: 'calm', says: /loop that does not end/, at: 'for rf.lastApplied >=',
}, {
  name: 'misspells a handler',
  edits: [['"Raft.RequestVote"', '"Raft.RequestVotes"']],
  test: 'calm', says: /no such RPC handler/, at: 'RequestVotes',
}, {
  name: 'counts a vote of an earlier term',
  edits: [['rf.is(candidate, args.Term)', 'rf.role == candidate']],
  test: 'late-vote', says: /leader|leads/,
}, {
  name: 'counts a vote of an earlier term, among delays that do not matter',
  edits: [['rf.is(candidate, args.Term)', 'rf.role == candidate']],
  test: 'search-elections-three', says: /leader|leads/,
}, {
  name: 'believes a reply of an earlier term',
  edits: [['if !rf.is(leader, term) {\n\t\treturn', 'if rf.role != leader {\n\t\treturn']],
  test: 'late-answers', says: /is broken|panicked/,
}, {
  name: 'does not save its vote',
  edits: [UNSAVED_VOTE],
  test: 'forgotten-vote', says: /Election Safety is broken/,
}, {
  name: 'commits an entry of an earlier term by counting',
  edits: [[' && rf.termAt(index) == rf.currentTerm', '']],
  test: 'figure-8', says: /is broken/,
}, {
  name: 'has a field in lower case, which gob does not send',
  edits: [['VoteGranted', 'voteGranted']],
  test: 'calm', says: /the field voteGranted/,
}];
