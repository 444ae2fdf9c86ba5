/** Mistakes in members/transfer.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(13, 'members/transfer.ts', {
  'HT-to-itself': {
    mistake: 'begins a transfer to itself',
    harms: 'progress',
    edits: [['target === self || ', '']],
    caughtBy: ['transfer-invalid'],
    says: /answered "hand over to S1" with yes — it must be invalid/,
  },
  'HT-to-any-machine': {
    mistake: 'hands over to a machine that is no member',
    harms: 'progress',
    edits: [[' || !configuration.voters.includes(target)', '']],
    caughtBy: ['transfer-invalid'],
    says: /answered "hand over to S4" with yes — it must be invalid/,
  },
  'HT-notes-a-refused-target': {
    mistake: 'notes the target before it checks it',
    harms: 'progress',
    edits: [['    if (target === self', '    this.target = target;\n    if (target === self']],
    caughtBy: ['transfer-invalid'],
    says: /a new command with no/,
  },
  'HT-refuses-a-slow-target': {
    mistake: 'refuses a target that is behind',
    harms: 'progress',
    edits: [[
      '    this.target = target;',
      '    const {matchIndex, log} = this.server.state;\n' +
      '    if (matchIndex[target] !== log.lastIndex) return false;\n' +
      '    this.target = target;',
    ]],
    caughtBy: ['transfer-behind'],
    says: /answered "hand over to S3" with invalid — it must be yes/,
  },
  'HT-looks-only-once': {
    mistake: 'sends TimeoutNow only if the target is ready at the start',
    harms: 'progress',
    edits: [['if (from === this.target) this.sendIfCaughtUp(from);', '']],
    caughtBy: ['transfer-behind'],
    says: /^No takeover by S3/,
  },
  'HT-to-whoever-answers': {
    mistake: 'sends TimeoutNow to every follower that has the whole log',
    harms: 'progress',
    edits: [['from === this.target', 'this.target !== undefined']],
    caughtBy: ['transfer-dead'],
    says: /^S2 has currentTerm/,
  },
  'HT-by-next-index': {
    mistake: 'compares nextIndex with the last index',
    harms: 'progress',
    edits: [[
      'if (matchIndex[target] === log.lastIndex)',
      'if (this.server.state.nextIndex[target]! >= log.lastIndex)',
    ]],
    caughtBy: ['transfer-behind'],
    says: /^S3 has currentTerm 2 — it must be 1/,
  },
  'HT-never-gives-up': {
    mistake: 'waits for its target for ever',
    harms: 'progress',
    edits: [['this.timer = setTimeout(() => this.end(), settings.electionTimeoutMs);', '']],
    caughtBy: ['transfer-dead'],
    says: /a new command with no/,
  },
  'HT-gives-up-early': {
    mistake: 'gives up after rpcTimeoutMs',
    harms: 'progress',
    edits: [['settings.electionTimeoutMs);', 'settings.rpcTimeoutMs);']],
    caughtBy: ['transfer-dead'],
    says: /a new command with yes/,
  },
  'HT-takes-commands': {
    mistake: 'never says that a transfer is running',
    harms: 'progress',
    edits: [['return this.target !== undefined;', 'return false;']],
    caughtBy: ['transfer-dead'],
    says: /a new command with yes/,
  },
  'HT-sends-after-giving-up': {
    mistake: 'still sends TimeoutNow after it has given up',
    harms: 'progress',
    edits: [
      ['    this.target = target;', '    this.target = target;\n    this.lastTarget = target;'],
      ['from === this.target', 'from === this.lastTarget'],
      [
        '  leadershipEnded(): void {',
        '  leadershipEnded(): void {\n    this.lastTarget = undefined;',
      ],
    ],
    caughtBy: ['transfer-dead'],
    says: /^S1 has currentTerm 2 — it must be 1/,
  },
  'HT-outlives-leadership': {
    mistake: 'keeps its transfer when it steps down',
    harms: 'progress',
    edits: [['  leadershipEnded(): void {\n    this.end();', '  leadershipEnded(): void {']],
    caughtBy: ['transfer-back'],
    says: /a new command with no/,
  },
  'HT-obeys-old-terms': {
    mistake: 'stands for a TimeoutNow of any term',
    harms: 'progress',
    edits: [[
      'if (request.term === this.server.state.currentTerm) this.server.standForElection();',
      'this.server.standForElection();',
    ]],
    caughtBy: ['transfer-late'],
    says: /^S3 has currentTerm \d+ — it must be 2/,
  },
});
