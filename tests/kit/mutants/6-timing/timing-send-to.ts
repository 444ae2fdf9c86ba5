/** Mistakes in timing.ts about which requests make a follower busy. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(6, 'timing.ts', {
  'one-entry-waits-for-the-timer': {
    mistake: 'Takes a follower that lacks only the last entry for one that lacks nothing.',
    harms: 'nothing',
    edits: [['      if (!this.isWaitingFor(follower)) this.sendTo(follower);', `
      const {nextIndex, log} = this.server.state;
      const isBehind = (nextIndex[follower] ?? 0) < log.lastIndex;
      if (isBehind && !this.isWaitingFor(follower)) this.sendTo(follower);`]],
    caughtBy: ['speed'],
    says: /for 200 commands, one after the other/,
  },
  'replies-to-every-answer': {
    mistake: 'Sends a request after every answer, even to a follower that lacks nothing.',
    harms: 'progress',
    edits: [['if (hasMore && !this.isWaitingFor(from))', 'if (!this.isWaitingFor(from))']],
    caughtBy: ['calm', 'idle'],
    says: /reacts to every answer with a new request, though S\d lacks nothing/,
    hint: /^Does resultsReceived send only if the follower lacks entries/,
  },
  'one-entry-is-no-batch': {
    mistake: 'Does not count a follower as busy if it was sent only one entry.',
    harms: 'nothing',
    edits: [['firstIndex <= log.lastIndex ?', 'firstIndex < log.lastIndex ?']],
    caughtBy: ['burst'],
    says: /^Too many entries/,
  },
  'second-batch-is-no-batch': {
    mistake: 'Does not count a follower as busy if its entries left right after an answer.',
    harms: 'nothing',
    edits: [['this.sendTo(from);', 'this.server.sendAppendEntries(from);']],
    caughtBy: ['steady-commands'],
    says: /^Too many entries/,
  },
  'heartbeat-makes-busy': {
    mistake: 'Takes a follower for busy after a request without entries.',
    harms: 'nothing',
    edits: [
      ['firstIndex <= log.lastIndex ? firstIndex : 0;', 'log.lastIndex > 0 ? firstIndex : 0;'],
    ],
    caughtBy: ['gathered'],
    says: /took \d+ms for/,
  },
  'heartbeats-carry-entries': {
    mistake: 'Sends its heartbeats with sendAppendEntries, also to a busy follower.',
    harms: 'progress',
    edits: [['this.server.sendHeartbeat(follower);', 'this.server.sendAppendEntries(follower);']],
    caughtBy: ['slow-entries'],
    says: /No entry at index \d+ applied by|Too many entries/,
    golden: true,
  },
  'stops-at-a-busy-follower': {
    mistake: 'Returns from entriesAppended at the first busy follower, so the others wait.',
    harms: 'nothing',
    edits: [['if (!this.isWaitingFor(follower))', 'if (this.isWaitingFor(follower)) return;']],
    caughtBy: ['one-is-busy'],
    says: /5 commands while S\d is busy/,
  },
  'heartbeat-keeps-it-busy': {
    mistake: 'Restarts the wait for a busy follower with each heartbeat, so the wait never ends.',
    harms: 'progress',
    edits: [
      ['      else this.sendTo(follower);', `
      else this.sendTo(follower);
      this.conversations.get(follower)!.sentAtMs = Date.now();`],
    ],
    caughtBy: ['lost', 'never-gives-up'],
    says: /No entry at index \d+ applied by|No agreement/,
    golden: true,
  },
});
