/**
 * Mistakes in lab 12's own reference: at least one for each rule that only this lab has.
 *
 * The mutants of labs 3 to 7b are tried on this lab, too: see ../wrapped/.
 */
import {mutantsOf} from '../mutants-of';

const SAVE_AND_SEND = `
    durable.save();
    for (const {to, message} of this.outbox.splice(0)) environment.send(to, message);`;
const RESTORE_VOTE = '      this.setVote(currentTerm, votedFor);';
const STEP_DOWN = '    if (this.role.name === \'leader\') this.resetElectionTimer();';
const ENTER_TERM = '    if (message.term > this.durable.currentTerm) this.enterTerm(message.term);';

export const mutants = mutantsOf(12, 'own-raft/raft.ts', {
  'W-counts-old-terms': {
    mistake: 'Commits an entry of an earlier term by counting its copies (Figure 8).',
    harms: 'data', caughtBy: ['figure-8', 'figure-8-long'], golden: true,
    says: /^(State Machine Safety|Leader Completeness) is broken: /,
    edits: [[' && durable.termAt(index) === durable.currentTerm', '']],
  },
  'W-forgets-its-vote': {
    mistake: 'Starts again without its vote.',
    harms: 'data', caughtBy: ['forgotten-vote', 'later-vote'], golden: true,
    says: /^Election Safety is broken: S\d and S\d are both leaders of term/,
    edits: [[RESTORE_VOTE, '      this.setVote(currentTerm, votedFor && null);']],
  },
  'W-counts-old-answers': {
    mistake: 'Counts an answer of an earlier term.',
    harms: 'data', caughtBy: ['late-answers'], says: /which has reached at most 2 of 5 servers/,
    edits: [['(message.term === ', '(message.type === \'Stored\' || message.term === ']],
  },
  'W-sends-before-it-saves': {
    mistake: 'Sends, and then saves.',
    harms: 'data', caughtBy: ['forgotten-vote', 'follower-crashes'], says: / is broken: /,
    edits: [[SAVE_AND_SEND, `
    for (const {to, message} of this.outbox.splice(0)) environment.send(to, message);
    durable.save();`]],
  },
  'W-never-syncs': {
    mistake: 'Appends its records, and never syncs.',
    harms: 'data', caughtBy: ['persist-1'], says: /which at most 0 of 3 servers had synced/,
    edits: [['      disk.sync();\n', '']],
  },
  'W-forgets-its-term': {
    mistake: 'Starts again in the term before its own.',
    harms: 'data', caughtBy: ['persist-1'], says: /answered a leader in term 1, but restarted/,
    edits: [[RESTORE_VOTE, '      this.setVote(currentTerm - 1, votedFor);']],
  },
  'W-goes-back-in-terms': {
    mistake: 'Enters any other term, also an earlier one.',
    harms: 'data', caughtBy: ['twelve-terms'], says: /went back from term \d+ to term \d+/,
    edits: [[ENTER_TERM, ENTER_TERM.replace(' > ', ' !== ')]],
  },
  'W-term-from-requests-only': {
    mistake: 'Does not look at the term of a refusal.',
    harms: 'progress', caughtBy: ['twelve-terms'], says: /is still in term \d+ after an answer/,
    edits: [['if (message.term > this', 'if (message.type !== \'Refused\' && message.term > this']],
  },
  'W-obeys-without-the-term': {
    mistake: 'Takes the entries of a later leader, and stays in its own term.',
    harms: 'data', caughtBy: ['stale-tail'], says: /applied a command of term 2, but is in term 1/,
    edits: [[ENTER_TERM, `
    if (message.type === 'AppendEntries' && message.term > this.durable.currentTerm) {
      this.dispatch(from, message);
      for (const sent of this.outbox) sent.message.term = message.term;
      return this.finishInput();
    }
${ENTER_TERM}`]],
  },
  'W-follows-old-leaders': {
    mistake: 'Becomes a follower before it sees that a request is of an earlier term.',
    harms: 'progress', caughtBy: ['twelve-terms'],
    says: /stopped leading term \d+ because of a request/,
    edits: [['      this.send(from, \'Refused\', {prevLogIndex: -1', `
      this.followLeader();
      this.send(from, 'Refused', {prevLogIndex: -1`]],
  },
  'W-half-is-enough': {
    mistake: 'Takes half of the servers for a majority.',
    harms: 'data', caughtBy: ['half'], says: /leads term 1, which S3 and S4 never|both leaders/,
    edits: [['Math.floor(servers.length / 2) + 1', 'Math.ceil(servers.length / 2)']],
  },
  'W-leads-by-itself': {
    mistake: 'Counts its own vote twice.',
    harms: 'data', caughtBy: ['calm'], says: /says that it leads term 1, which .* never entered/,
    edits: [['\'candidate\', votes: new Set()}', '\'candidate\', votes: new Set([\'me\'])}']],
  },
  'W-keeps-its-vote': {
    mistake: 'Keeps its vote in a later term.',
    harms: 'progress', caughtBy: ['next-term'], says: /^S2 does not lead term 2 — it has asked S3/,
    edits: [['.setVote(term, null)', '.setVote(term, this.durable.votedFor)']],
  },
  'W-one-timeout': {
    mistake: 'Always waits for the same time.',
    harms: 'progress', caughtBy: ['timeouts'], says: /waited between 300ms and 300ms/,
    edits: [['(1 + Math.random())', '1']],
  },
  'W-timer-only-for-fitting-requests': {
    mistake: 'Does not restart its election timer for a request that it refuses.',
    harms: 'progress', caughtBy: ['lost-answers'], says: /stood for election \d+ms after it heard/,
    edits: [
      ['leaderCommit} = request;\n    this.followLeader();', 'leaderCommit} = request;'],
      ['    // A late request must', '    this.followLeader();\n    // A late request must'],
    ],
  },
  'W-keeps-its-heartbeat-timer': {
    mistake: 'Keeps its heartbeat timer as its election timer when it steps down.',
    harms: 'progress', caughtBy: ['deposed-by-answer', 'deposed-by-candidate'], golden: true,
    says: /^S1 stood for election \d+ms after .* made it step down/,
    edits: [[STEP_DOWN, '']],
  },
  'W-no-timer-after-leading': {
    mistake: 'Stops its heartbeat timer when it steps down, and starts no election timer.',
    harms: 'progress', caughtBy: ['deposed-by-answer', 'deposed-by-candidate'],
    says: /made it step down, and did not stand for election/,
    edits: [[STEP_DOWN, '    if (this.role.name === \'leader\') clearTimeout(this.roleTimer);']],
  },
  'W-no-heartbeats': {
    mistake: 'Sends only when it has entries.',
    harms: 'progress', caughtBy: ['calm', 'heartbeats'], says: /entered term|nothing for \d+ms/,
    edits: [['if (this.sendNews(follower, progress)) continue;',
      'if (this.sendNews(follower, progress) || this.commitIndex >= 0) continue;']],
  },
  'W-cuts-always': {
    mistake: 'Cuts its log after the last entry of every request.',
    harms: 'data', caughtBy: ['late-requests'], says: /threw TypeError| is broken: /,
    edits: [['    const matchIndex = prevLogIndex + entries.length;', `
    const matchIndex = prevLogIndex + entries.length;
    durable.replaceFrom(matchIndex + 1, []);`]],
  },
  'W-commits-its-own-tail': {
    mistake: 'Bounds leaderCommit by its own log, and not by what the request confirms.',
    harms: 'data', caughtBy: ['stale-tail'], says: /^State Machine Safety is broken: /,
    edits: [['Math.min(leaderCommit, matchIndex)', 'Math.min(leaderCommit, durable.lastIndex)']],
  },
  'W-answers-the-next-index': {
    mistake: 'Answers start with the index after the command.',
    harms: 'data', caughtBy: ['basic-agree'], says: /at index 2 — start\(\) returned index 3 for/,
    edits: [['    return this.durable.lastIndex;', '    return this.durable.lastIndex + 1;']],
  },
  'W-answers-its-commit-index': {
    mistake: 'Answers start with the index after its commitIndex.',
    harms: 'data', caughtBy: ['large'], says: /gave out index 3 after index 3/,
    edits: [['    return this.durable.lastIndex;', '    return this.commitIndex + 1;']],
  },
  'W-anybody-starts': {
    mistake: 'Takes a command also as a follower.',
    harms: 'data', caughtBy: ['leader-failure'],
    says: /from start\(\), but says that it does not lead/,
    edits: [['    if (this.role.name !== \'leader\') return null;\n', '']],
  },
  'W-applies-a-number': {
    mistake: 'Applies the term of an entry in place of its command.',
    harms: 'data', caughtBy: ['calm'], says: /applied 1 — a command is the string that start/,
    edits: [['(this.lastApplied)!.command)', '(this.lastApplied)!.term as never)']],
  },
  'W-applies-after-a-restore': {
    mistake: 'Applies the last entry of a snapshot once more.',
    harms: 'data', caughtBy: ['snapshot-install'], says: /applied index (\d+) after index \1 /,
    edits: [['      environment.restore(lastIncludedIndex, data);', `
      environment.restore(lastIncludedIndex, data);
      environment.apply(lastIncludedIndex, null);`]],
  },
  'W-never-restores': {
    mistake: 'Goes on after its snapshot, and does not give it to the service.',
    harms: 'data', caughtBy: ['snapshot-init'], says: /skipped index \d+, where S\d applied/,
    edits: [['      environment.restore(lastIncludedIndex, data);', '      void data;']],
  },
  'W-restores-every-snapshot': {
    mistake: 'Gives the service every snapshot that arrives, also an old one.',
    harms: 'data', caughtBy: ['snapshot-again'], says: /restored a snapshot of index \d+ after it/,
    edits: [['    if (lastIncludedIndex > this.commitIndex) {', `
    if (lastIncludedIndex < this.commitIndex) this.environment.restore(lastIncludedIndex, data);
    if (lastIncludedIndex > this.commitIndex) {`]],
  },
  'W-snapshot-of-now': {
    mistake: 'Takes a snapshot for the state after lastApplied, whatever its index is.',
    harms: 'data', caughtBy: ['old-state'], says: /no service has handed over a snapshot for that/,
    edits: [['    durable.compact({lastIncludedIndex: index,', `
    index = this.lastApplied;
    durable.compact({lastIncludedIndex: index,`]],
  },
  'W-keeps-its-log': {
    mistake: 'Ignores the snapshots of its service.',
    harms: 'progress', caughtBy: ['log-goes', 'snapshot-basic'], says: /^Too many bytes stored/,
    edits: [['if (index <= durable.snapshot.lastIncludedIndex) return;', 'if (index > 0) return;']],
  },
  'W-waits-for-the-heartbeat': {
    mistake: 'Sends a new command with the next heartbeat.',
    harms: 'nothing', caughtBy: ['target-commit'], says: /^Too many milliseconds: \d+, at most 20/,
    edits: [[
      '    for (const [follower, progress] of this.followers) this.sendNews(follower, progress);\n',
      '',
    ]],
  },
});
