/**
 * Mistakes that show only in one narrow situation, each with the story that aims at it.
 *
 * There are three families: a candidate that counts a late answer, a follower that loses entries
 * which it has acknowledged, and a deposed leader that keeps its heartbeat timer.
 * Read next: paced-mutants.ts.
 */
import type {Edit} from './designs';

export interface AimedBug {
  readonly mistake: string;
  readonly story: string;
  /** These edits fit the designs that are made from the reference. */
  readonly withMessages: readonly Edit[];
  /** These edits fit the design with remote calls. */
  readonly withCalls: readonly Edit[];
}

/** An answer names the term of its request, and each election keeps its own set of votes. */
function countsVotesBy(code: string): readonly Edit[] {
  const isCurrent = '    if (message.term === this.durable.currentTerm)';
  return [
    [isCurrent, `if (message.type === 'Vote') this.onVote(from, message); else${isCurrent}`],
    ['{voteGranted: false}', '{voteGranted: false, askedIn: message.term}'],
    ['\'Vote\', {voteGranted});', '\'Vote\', {voteGranted, askedIn: currentTerm});'],
    ['    this.countVote(self);', `
    this.votesByTerm.set(durable.currentTerm, new Set([self]));
    this.countVote(self);`],
    ['  private countVote(', `  private readonly votesByTerm = new Map();

  private onVote(voter, {term, askedIn, voteGranted}): void {
    const {currentTerm} = this.durable;
    const isCandidate = this.role.name === 'candidate';
    const votes = this.votesByTerm.get(askedIn) ?? new Set();
    ${code}
  }

  private countVote(`],
  ];
}

const COUNT_REPLY = '    if (this.currentTerm === term && reply.success) countVote();';
const TALLY = `      votes++;
      if (this.role === 'candidate' && this.isMajority(votes)) void this.lead();`;
const SHARED_COUNTER: readonly Edit[] = [
  ['    let votes = 0;', '    this.votes = 0;'],
  [TALLY, TALLY.replaceAll('votes', 'this.votes')],
];

/** Every answer that meets the condition makes the candidate look at its election's counter. */
function talliesIf(condition: string, role = 'this.role === \'candidate\''): readonly Edit[] {
  return [
    ['const countVote = (): void', 'const countVote = (isGranted = true): void'],
    [TALLY, `if (isGranted) votes++;\nif (${role} && this.isMajority(votes)) void this.lead();`],
    [COUNT_REPLY, `if (${condition}) countVote(reply.success);`],
  ];
}

const LATE_ANSWERS: readonly AimedBug[] = [{
  mistake: 'looks at the counter of an election that it won, when a late refusal comes',
  story: 'won-before',
  withMessages: countsVotesBy(`if (!isCandidate || term !== currentTerm) return;
    if (voteGranted) votes.add(voter);
    if (votes.size >= this.majority) this.becomeLeader();`),
  withCalls: talliesIf('this.currentTerm === reply.term'),
}, {
  mistake: 'leads again as a follower, when a late refusal comes for an election that it won',
  story: 'won-before',
  withMessages: countsVotesBy(`if (term !== currentTerm) return;
    if (askedIn === term ? !isCandidate : this.role.name !== 'follower') return;
    if (voteGranted) votes.add(voter);
    if (votes.size >= this.majority) this.becomeLeader();`),
  withCalls: talliesIf('this.currentTerm === reply.term',
    'this.role === (this.currentTerm === term ? \'candidate\' : \'follower\')')
    .concat([['    let votes = 0;', '    let votes = 0;\n    const term = this.currentTerm;']]),
}, {
  mistake: 'adds a late vote to the counter of its election, and leads the present term',
  story: 'late-vote',
  withMessages: countsVotesBy(`if (!isCandidate || !voteGranted) return;
    if (votes.add(voter).size >= this.majority) this.becomeLeader();`),
  withCalls: talliesIf('reply.success'),
}, {
  mistake: 'takes a late vote only for an election that it won',
  story: 'won-before',
  withMessages: countsVotesBy(`if (!isCandidate || !voteGranted) return;
    if (askedIn === currentTerm) votes.add(voter);
    if (votes.size >= this.majority) this.becomeLeader();`),
  withCalls: [
    ['const countVote = (): void', 'const countVote = (isCurrent = true): void'],
    ['      votes++;', '      if (isCurrent) votes++;'],
    [COUNT_REPLY, 'if (reply.success) countVote(this.currentTerm === term);'],
  ],
}, {
  mistake: 'adds a late vote to a shared counter',
  story: 'late-vote',
  withMessages: countsVotesBy('if (voteGranted) this.countVote(voter);'),
  withCalls: [...SHARED_COUNTER, [COUNT_REPLY, 'if (reply.success) countVote();']],
}, {
  mistake: 'adds a late refusal to a shared counter',
  story: 'won-before',
  withMessages: countsVotesBy(
    'if (term === currentTerm && (voteGranted || askedIn < term)) this.countVote(voter);'),
  withCalls: [...SHARED_COUNTER, [COUNT_REPLY,
    'if (this.currentTerm === reply.term && (reply.success || term < reply.term)) countVote();']],
}, {
  mistake: 'adds late refusals to the counter of an election that it lost',
  story: 'late-vote',
  withMessages: countsVotesBy(`if (!isCandidate || term !== currentTerm) return;
    if (votes.size >= this.majority || !voteGranted && askedIn === term) return;
    if (votes.add(voter).size >= this.majority) this.becomeLeader();`),
  withCalls: [
    ['      votes++;', '      if (this.isMajority(votes++)) return;'],
    [COUNT_REPLY,
      'if (this.currentTerm === reply.term && (reply.success || term < reply.term)) countVote();'],
  ],
}, {
  mistake: 'repeats its vote for an old request, and counts both answers in a shared counter',
  story: 'vote-twice',
  withMessages: [
    ...countsVotesBy('if (term === currentTerm && voteGranted) this.countVote(voter + askedIn);'),
    ['{voteGranted: false,', '{voteGranted: this.durable.votedFor === from,'],
  ],
  withCalls: [
    ...SHARED_COUNTER,
    [COUNT_REPLY, 'if (this.currentTerm === reply.term && reply.success) countVote();'],
    ['this.currentTerm) return this.reply(false);', `this.currentTerm) {
      return this.reply(request.type === 'RequestVote' && this.votedFor === from);
    }`],
  ],
}];

const FIND_NEW = '    // A late request must not cut off newer entries';
const STORE = '    for (const entry of request.entries) {';

/** The code runs before a follower stores the entries of a request that fits its log. */
function beforeStoring(
  condition: string, {savesCut}: {readonly savesCut: boolean},
): Pick<AimedBug, 'withMessages' | 'withCalls'> {
  return {
    withMessages: [[FIND_NEW, `
    const kept = Math.max(prevLogIndex, this.commitIndex);
    const [end, last] = [prevLogIndex + entries.length, durable.lastIndex];
    const isEmpty = entries.length === 0;
    if (kept < last && ${condition}) {
      durable.replaceFrom(kept + 1, []);
      if (${savesCut}) durable.save();
    }\n${FIND_NEW}`]],
    withCalls: [[STORE, `
    const kept = Math.max(index, this.commitIndex);
    const [end, last] = [index + request.entries.length, this.lastIndex()];
    const isEmpty = request.entries.length === 0;
    if (kept < last && ${condition}) {
      this.log.length = kept - this.firstIndex + 1;
      if (${savesCut}) this.persist();
    }\n${STORE}`]],
  };
}

const MATCH = '    const matchIndex = prevLogIndex + entries.length;';
const SAVE_ENTRIES = '    if (request.entries.length > 0) this.persist();';

const REPEATED_REQUESTS: readonly AimedBug[] = [{
  mistake: 'cuts uncommitted entries for a late request with entries',
  story: 'late-requests', ...beforeStoring('!isEmpty', {savesCut: false}),
}, {
  mistake: 'cuts uncommitted entries for a late heartbeat',
  story: 'late-requests', ...beforeStoring('isEmpty', {savesCut: false}),
}, {
  mistake: 'saves a cut before it stores the entries of a copy again',
  story: 'repeat-crashes', ...beforeStoring('end === last', {savesCut: true}),
}, {
  mistake: 'saves a cut before it stores a request that repeats entries and adds some',
  story: 'repeat-crashes', ...beforeStoring('end > last', {savesCut: true}),
}, {
  mistake: 'cuts only the log on its disk for a late request',
  story: 'repeat-crashes',
  withMessages: [[MATCH, `${MATCH}
    if (entries.length > 0 && matchIndex >= this.commitIndex && matchIndex < durable.lastIndex) {
      durable.save();
      this.environment.append({...durable.recordFrom(matchIndex + 1), entries: []});
      this.environment.sync();
    }`]],
  withCalls: [[SAVE_ENTRIES, `const {log} = this;
    this.log = log.slice(0, Math.max(index, this.commitIndex) - this.firstIndex + 1);
    ${SAVE_ENTRIES}
    this.log = log;`]],
}];

const INSTALL = '      this.durable.compact({lastIncludedIndex, lastIncludedTerm, data});';
const INSTALL_AND_SAVE = '    this.persist();\n    this.commitUpTo(index);';
const TAKE = 'lastIncludedTerm: durable.termAt(index)!, data});';
const TAKE_AND_SAVE = '    this.firstIndex = index;\n    this.persist();\n  }';
/** These lines save the snapshot without the entries after it, which stay in memory. */
const SAVE_BARE = {
  withMessages: `{
    const tail = this.durable.entries.splice(0);
    this.durable.save();
    this.durable.entries = tail;
  }`,
  withCalls: '{ const tail = this.log.splice(1); this.persist(); this.log.push(...tail); }',
};
const SAVE_TAIL = 'this.durable.unsavedFrom = this.durable.snapshot.lastIncludedIndex + 1;';

const SNAPSHOTS: readonly AimedBug[] = [{
  mistake: 'drops the entries after a snapshot that it installs',
  story: 'snapshot-late',
  withMessages: [[INSTALL, `this.durable.entries = [];${INSTALL}`]],
  withCalls: [['request.data}, ...kept]', 'request.data}]']],
}, {
  mistake: 'drops uncommitted entries for a snapshot that it has already',
  story: 'snapshot-again',
  withMessages: [['    if (lastIncludedIndex > this.commitIndex) {', `
    if (lastIncludedIndex <= this.commitIndex) this.durable.replaceFrom(this.commitIndex + 1, []);
    else {`]],
  withCalls: [['    if (index <= this.commitIndex) return this.reply(true);', `
    if (index <= this.commitIndex) {
      this.log.length = this.commitIndex - this.firstIndex + 1;
      return this.reply(true);
    }`]],
}, {
  mistake: 'saves an installed snapshot without the entries after it',
  story: 'snapshot-late',
  withMessages: [[INSTALL, INSTALL + SAVE_BARE.withMessages]],
  withCalls: [[INSTALL_AND_SAVE, `${SAVE_BARE.withCalls}\nthis.commitUpTo(index);`]],
}, {
  mistake: 'saves an installed snapshot, and then the entries after it',
  story: 'snapshot-crashes',
  withMessages: [[INSTALL, INSTALL + SAVE_BARE.withMessages + SAVE_TAIL]],
  withCalls: [[INSTALL_AND_SAVE, SAVE_BARE.withCalls + INSTALL_AND_SAVE]],
}, {
  mistake: 'drops uncommitted entries as a follower, when it takes a snapshot',
  story: 'snapshot-crashes',
  withMessages: [[TAKE, `${TAKE}
    if (this.role.name !== 'leader') durable.replaceFrom(this.commitIndex + 1, []);`]],
  withCalls: [[TAKE_AND_SAVE, `
    if (this.role !== 'leader') this.log.length = this.commitIndex - index + 1;${TAKE_AND_SAVE}`]],
}, {
  mistake: 'saves its own snapshot, and then the entries after it',
  story: 'snapshot-crashes',
  withMessages: [[TAKE, TAKE + SAVE_BARE.withMessages + SAVE_TAIL]],
  withCalls: [[TAKE_AND_SAVE, `this.firstIndex = index; ${SAVE_BARE.withCalls}${TAKE_AND_SAVE}`]],
}];

const STEP_DOWN = '    if (this.role.name === \'leader\') this.resetElectionTimer();\n';
const ENTER = 'this.enterTerm(message.term);';

/** A leader resets its election timer only if the message that deposes it meets the condition. */
function resetsOnlyIf(isRequest: boolean): Pick<AimedBug, 'withMessages' | 'withCalls'> {
  const isVoteRequest = 'message.type === \'RequestVote\'';
  const reset = 'if (this.role === \'leader\') this.resetElectionTimer();';
  const observe = isRequest ? '    this.observeTerm(packet.term);'
    : '    this.observeTerm(reply.term);\n    if (this.role !== \'leader\' ||';
  const term = isRequest ? 'packet.term' : 'reply.term';
  return {
    withMessages: [[STEP_DOWN, ''], [ENTER, `{
      if ((${isVoteRequest}) === ${isRequest}) {${STEP_DOWN}}
      ${ENTER}
    }`]],
    withCalls: [
      [`    ${reset}\n`, ''],
      [observe, `if (${term} > this.currentTerm) ${reset}\n${observe}`],
      ['      await sleep(chosenTiming.heartbeatIntervalMs);', `
      this.timers.electionAtMs = Date.now() + chosenTiming.heartbeatIntervalMs;
      await sleep(chosenTiming.heartbeatIntervalMs);`],
    ],
  };
}

const DEPOSED_LEADERS: readonly AimedBug[] = [{
  mistake: 'keeps its heartbeat timer when an answer deposes it',
  story: 'deposed-by-answer', ...resetsOnlyIf(true),
}, {
  mistake: 'keeps its heartbeat timer when a candidate that it refuses deposes it',
  story: 'deposed-by-candidate', ...resetsOnlyIf(false),
}, {
  mistake: 'has no timer after it is deposed',
  story: 'deposed-by-answer',
  withMessages: [[STEP_DOWN, 'if (this.role.name === \'leader\') clearTimeout(this.roleTimer);']],
  withCalls: [['=== \'leader\') this.resetElectionTimer();',
    '=== \'leader\') this.timers.electionAtMs = Infinity;']],
}];

export const AIMED_BUGS = [...LATE_ANSWERS, ...REPEATED_REQUESTS, ...SNAPSHOTS, ...DEPOSED_LEADERS];
