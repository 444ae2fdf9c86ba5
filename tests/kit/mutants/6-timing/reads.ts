/** Mistakes in reads.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(6, 'reads.ts', {
  // answered
  'counts-answers': {
    mistake: 'Counts answers, not servers: one that answers twice counts twice.',
    harms: 'data',
    edits: [
      ['  private readonly answered = new Map<ServerId, number>();', `
  private readonly answered = new Map<string, number>();
  private answers = 0;`],
      ['    this.answered.set(from, Math.max(round, this.answered.get(from) ?? 0));',
       '    this.answered.set(`${from} ${this.answers++}`, round);'],
    ],
    caughtBy: ['read-majority', 'read-cut-off'],
    says: /only S\d had responded|Linearizability is broken/,
  },

  // leadershipBegan
  'rounds-from-one-again': {
    mistake: 'Counts rounds from 0 when it leads again, and remembers who answered them.',
    harms: 'data',
    edits: [['    this.answered.clear();', '    this.round = 0;']],
    caughtBy: ['read-leads-again'],
    says: /nobody had responded/,
  },
  'no-no-op': {
    mistake: 'A new leader appends nothing, and waits for an entry of its term.',
    harms: 'progress',
    edits: [
      ['    this.firstIndexOfTerm = this.server.append(null);',
       '    this.firstIndexOfTerm = this.server.state.log.lastIndex + 1;'],
    ],
    caughtBy: ['read-no-writes', 'one-server'],
    says: /No answer to the read/,
  },
  'no-op-once': {
    mistake: 'Appends the entry that does nothing only the first time it leads.',
    harms: 'data',
    edits: [
      ['    this.firstIndexOfTerm = this.server.append(null);',
       '    if (this.firstIndexOfTerm === 0) this.firstIndexOfTerm = this.server.append(null);'],
    ],
    caughtBy: ['read-leads-again'],
    says: /Linearizability is broken/,
  },

  // leadershipEnded
  'forgets-the-confirmed': {
    mistake: 'When it is deposed, it forgets the reads that wait to be applied.',
    harms: 'progress',
    edits: [
      ['    const waiting = [...this.queued, ...this.confirming, ...this.confirmed];',
       '    const waiting = [...this.queued, ...this.confirming];'],
    ],
    caughtBy: ['read-deposed'],
    says: /No refusal of 1 of the 3 reads/,
  },
  'forgets-the-queued': {
    mistake: 'When it is deposed, it forgets the reads whose round has not begun.',
    harms: 'progress',
    edits: [
      ['    const waiting = [...this.queued, ...this.confirming, ...this.confirmed];',
       '    const waiting = [...this.confirming, ...this.confirmed];'],
    ],
    caughtBy: ['read-deposed'],
    says: /No refusal of 1 of the 3 reads/,
  },
  'allows-in-the-end': {
    mistake: 'Allows the reads that wait when it is deposed.',
    harms: 'data',
    edits: [
      ['    for (const {allow} of waiting) allow(false);',
       '    for (const {allow} of waiting) allow(true);'],
    ],
    caughtBy: ['read-cut-off', 'read-deposed'],
    says: /Linearizability is broken|nobody had responded/,
  },
  'never-refuses': {
    mistake: 'Says nothing to the reads that wait when it is deposed.',
    harms: 'progress',
    edits: [['    for (const {allow} of waiting) allow(false);', '    waiting.length = 0;']],
    caughtBy: ['read-cut-off', 'read-paused', 'read-deposed'],
    says: /No refusal of/,
    golden: true,
  },

  // read
  'a-follower-says-nothing': {
    mistake: 'A server that does not lead keeps a read waiting, and allows it once it leads.',
    harms: 'data',
    edits: [['    if (state.role !== \'leader\') return Promise.resolve(false);\n', '']],
    caughtBy: ['read-follower', 'read-paused'],
    says: /No refusal of/,
  },
  'everybody-may-read': {
    mistake: 'Lets clients read at any server.',
    harms: 'data',
    edits: [
      ['    if (state.role !== \'leader\') return Promise.resolve(false);',
       '    if (state.role !== \'leader\') return Promise.resolve(true);'],
    ],
    caughtBy: ['read-follower', 'read-paused'],
    says: /allowed a read|Linearizability is broken/,
  },
  'rejects-instead': {
    mistake: 'Rejects the promise where it should resolve it to false.',
    harms: 'progress',
    edits: [
      ['    if (state.role !== \'leader\') return Promise.resolve(false);',
       '    if (state.role !== \'leader\') return Promise.reject(new Error(\'not the leader\'));'],
    ],
    caughtBy: ['read-follower'],
    says: /left a promise rejected/,
  },
  'K6-believes-itself': {
    mistake: 'Lets clients read because it believes that it leads.',
    harms: 'data',
    edits: [
      [`
    const index = Math.max(state.commitIndex, this.firstIndexOfTerm);
    return new Promise(allow => {
      this.queued.push({index, allow});
      if (this.confirming.length === 0) this.beginRound();
    });`, '    return Promise.resolve(true);'],
    ],
    caughtBy: ['read-cut-off', 'read-new-leader'],
    says: /Linearizability is broken/,
    golden: true,
  },
  'an-entry-for-each-read': {
    mistake: 'Puts an entry into the log for every read.',
    harms: 'nothing',
    edits: [
      ['    const index = Math.max(state.commitIndex, this.firstIndexOfTerm);',
       '    const index = this.server.append(null);'],
    ],
    caughtBy: ['read-no-entry'],
    says: /Too many entries: \d+, at most 0 allowed/,
  },
  'no-entry-of-its-term': {
    mistake: 'Does not wait until an entry of its own term is committed.',
    harms: 'data',
    edits: [
      ['    const index = Math.max(state.commitIndex, this.firstIndexOfTerm);',
       '    const index = state.commitIndex;'],
    ],
    caughtBy: ['read-new-leader', 'read-leads-again'],
    says: /Linearizability is broken/,
  },
  'refuses-at-first': {
    mistake: 'A new leader refuses to be read until an entry of its term is committed.',
    harms: 'nothing',
    edits: [
      ['    const index = Math.max(state.commitIndex, this.firstIndexOfTerm);', `
    if (state.commitIndex < this.firstIndexOfTerm) return Promise.resolve(false);
    const index = state.commitIndex;`],
    ],
    caughtBy: ['read-no-writes'],
    says: /refused a read/,
  },
  'a-lease': {
    mistake: 'Lets clients read for T after a majority has answered, by its own clock.',
    harms: 'data',
    edits: [
      ['      this.queued.push({index, allow});', `
      if (Date.now() < this.leaseUntilMs && state.lastApplied >= index) return allow(true);
      this.queued.push({index, allow});`],
      ['    for (const read of this.confirming) this.confirmed.push(read);', `
    this.leaseUntilMs = Date.now() + this.server.settings.electionTimeoutMs;
    for (const read of this.confirming) this.confirmed.push(read);`],
      ['  private firstIndexOfTerm = 0;', `
  private firstIndexOfTerm = 0;
  private leaseUntilMs = 0;`],
    ],
    caughtBy: ['read-majority', 'read-leads-again'],
    says: /nobody had responded/,
  },
  'joins-the-round': {
    mistake: 'A read joins the round that is under way.',
    harms: 'data',
    edits: [
      [`
      this.queued.push({index, allow});
      if (this.confirming.length === 0) this.beginRound();`, `
      if (this.confirming.length > 0) this.confirming.push({index, allow});
      else {
        this.queued.push({index, allow});
        this.beginRound();
      }`],
    ],
    caughtBy: ['read-old-answer'],
    says: /Linearizability is broken/,
    golden: true,
  },
  'waits-for-an-old-round': {
    mistake: 'Begins a round only in read, and only if the last one was answered in this term.',
    harms: 'progress',
    edits: [
      ['      if (this.confirming.length === 0) this.beginRound();', `
      const isOver = this.round === 0 || [...this.answered.values()].includes(this.round);
      if (isOver && this.confirming.length === 0) this.beginRound();`],
    ],
    caughtBy: ['read-no-writes'],
    says: /No answer to the read/,
  },
  'applied-term-from-commit-index': {
    mistake: 'Looks for an entry of its term at commitIndex, and not at lastApplied.',
    harms: 'data',
    edits: [
      ['Math.max(state.commitIndex, this.firstIndexOfTerm);', 'state.commitIndex;'],
      ['    const {lastApplied} = this.server.state;', `
    const {log, commitIndex, currentTerm, lastApplied} = this.server.state;
    if (log.termAt(commitIndex) !== currentTerm) return;`],
      ['this.answered.get(from) ?? 0));', `this.answered.get(from) ?? 0));
    this.entriesApplied();`],
    ],
    caughtBy: ['read-new-leader'],
    says: /Linearizability is broken/,
    hint: /is applied, and not only committed\?$/,
  },
  'a-round-for-each-read': {
    mistake: 'Asks all followers anew for every single read.',
    harms: 'nothing',
    edits: [
      ['      if (this.confirming.length === 0) this.beginRound();', '      this.beginRound();'],
      ['    this.confirming = this.queued;', '    this.confirming.push(...this.queued);'],
    ],
    caughtBy: ['read-many'],
    says: /Too many requests/,
    hint: /share the next round/,
  },

  // currentRound
  'never-says-the-round': {
    mistake: 'Puts no round on its messages.',
    harms: 'progress',
    edits: [
      [`
    return this.round;
  }

  /**
   * A follower has answered`, `
    return 0;
  }

  /**
   * A follower has answered`],
    ],
    caughtBy: ['read', 'read-no-writes'],
    says: /No answer to the read/,
  },
  'says-the-round-once': {
    mistake: 'Puts the round on the first messages that leave, not on those that repeat the ' +
      'question.',
    harms: 'progress',
    edits: [
      [`
    return this.round;
  }

  /**
   * A follower has answered`, `
    if (++this.told > this.server.servers.length - 1) return 0;
    return this.round;
  }

  private told = 0;

  /**
   * A follower has answered`],
      ['    this.round++;', `
    this.round++;
    this.told = 0;`],
    ],
    caughtBy: ['read-lost'],
    says: /No answer to the read/,
  },

  // entriesApplied
  'never-looks-again': {
    mistake: 'Does nothing when entries have been applied.',
    harms: 'progress',
    edits: [
      [`
  entriesApplied(): void {
    const {lastApplied}`, `
  entriesApplied(): void {}

  private allowWhatIsApplied(): void {
    const {lastApplied}`],
      [`
    this.confirming = [];
    this.entriesApplied();`, `
    this.confirming = [];
    this.allowWhatIsApplied();`],
    ],
    caughtBy: ['read-new-leader', 'read-leads-again'],
    says: /No answer to the read/,
  },
  'waits-for-one-more': {
    mistake: 'Waits until something is applied behind what it needs.',
    harms: 'progress',
    edits: [
      ['    const allowed = this.confirmed.filter(({index}) => index <= lastApplied);',
       '    const allowed = this.confirmed.filter(({index}) => index < lastApplied);'],
      ['    this.confirmed = this.confirmed.filter(({index}) => index > lastApplied);',
       '    this.confirmed = this.confirmed.filter(({index}) => index >= lastApplied);'],
    ],
    caughtBy: ['read', 'read-no-writes'],
    says: /No answer to the read/,
  },
  'answers-an-index': {
    mistake: 'Resolves a read to an index instead of true or false.',
    harms: 'progress',
    edits: [
      ['    for (const {allow} of allowed) allow(true);',
       '    for (const {allow} of allowed) (allow as (given: number) => void)(lastApplied);'],
    ],
    caughtBy: ['read'],
    says: /resolved to \d+: it resolves to true, or to false/,
  },

  // beginRound
  'no-op-again-and-again': {
    mistake: 'Appends an entry that does nothing whenever a round begins.',
    harms: 'progress',
    edits: [
      ['    this.round++;', `
    this.round++;
    this.server.append(null);`],
    ],
    caughtBy: ['read-no-entry'],
    says: /Too many entries: \d+, at most 0 allowed/,
  },
  'one-round-for-ever': {
    mistake: 'Every read has the same round: what was confirmed once stays confirmed.',
    harms: 'data',
    edits: [['    this.round++;', '    this.round = 1;']],
    caughtBy: ['read-old-answer', 'read'],
    says: /Linearizability is broken|nobody had responded/,
  },
  'waits-for-a-follower': {
    mistake: 'Concludes a round only when a follower answers: alone it waits for ever.',
    harms: 'progress',
    edits: [
      [`
      if (follower !== self) this.server.sendHeartbeat(follower);
    }
    this.concludeRound();`, `
      if (follower !== self) this.server.sendHeartbeat(follower);
    }`],
    ],
    caughtBy: ['one-server'],
    says: /No answer to the read/,
    hint: /No follower will ever answer/,
  },

  // concludeRound
  'last-round-will-do': {
    mistake: 'Takes answers to the round before for answers to this one.',
    harms: 'data',
    edits: [['if (round >= this.round) followers++;', 'if (round >= this.round - 1) followers++;']],
    caughtBy: ['read-old-answer', 'read'],
    says: /Linearizability is broken|nobody had responded/,
  },
  'counts-itself-twice': {
    mistake: 'Counts itself twice when it counts who follows it.',
    harms: 'data',
    edits: [
      ['    if (2 * (followers + 1) <= this.server.servers.length) return;',
       '    if (2 * (followers + 2) <= this.server.servers.length) return;'],
    ],
    caughtBy: ['read-majority', 'read-cut-off'],
    says: /Linearizability is broken|only S\d had responded/,
  },
  'half-confirm-a-read': {
    mistake: 'Takes half of the servers for a majority when it confirms a read.',
    harms: 'nothing',
    edits: [['2 * (followers + 1) <= this', '2 * (followers + 1) < this']],
    caughtBy: ['two-servers'],
    says: /more than half of 2 servers/,
    hint: /exactly half of the servers/,
  },
  'does-not-count-itself': {
    mistake: 'Leaves itself out when it counts who follows it.',
    harms: 'progress',
    edits: [['2 * (followers + 1) <= this', '2 * followers <= this']],
    caughtBy: ['read-new-leader', 'read-majority'],
    says: /No answer to the read/,
    hint: /does the leader count itself/,
  },
  'needs-all': {
    mistake: 'Waits until every follower has answered.',
    harms: 'progress',
    edits: [
      ['    if (2 * (followers + 1) <= this.server.servers.length) return;',
       '    if (followers + 1 < this.server.servers.length) return;'],
    ],
    caughtBy: ['read-majority'],
    says: /No answer to the read/,
  },
  'three-are-enough': {
    mistake: 'Lets clients read when three servers have answered, however many there are.',
    harms: 'data',
    edits: [
      ['if (2 * (followers + 1) <= this.server.servers.length) return;', `
const needed = Math.floor(this.server.servers.length / 2) + 1;
    if (followers + 1 < Math.min(3, needed)) return;`],
    ],
    caughtBy: ['four-of-seven', 'read-three-of-seven'],
    says: /more than half of 7 servers/,
  },
  'confirmed-is-enough': {
    mistake: 'Allows a read as soon as it is confirmed, applied or not.',
    harms: 'data',
    edits: [
      ['    for (const read of this.confirming) this.confirmed.push(read);',
       '    for (const {allow} of this.confirming) allow(true);'],
    ],
    caughtBy: ['read-new-leader', 'read-leads-again'],
    says: /Linearizability is broken/,
  },
  'rounds-without-end': {
    mistake: 'Begins the next round after each one, even if no read waits for it.',
    harms: 'progress',
    edits: [
      ['    if (this.confirming.length === 0) return;\n', ''],
      ['    if (this.queued.length > 0) this.beginRound();',
        '    if (followers > 0) this.beginRound();'],
    ],
    caughtBy: ['random-three'],
    says: /reacts to every answer with a new round, though no read is waiting/,
    hint: /start the next one only if a read is waiting for it/,
  },
  'forgets-who-came-late': {
    mistake: 'Reads that come while a round is under way are never asked for.',
    harms: 'progress',
    edits: [['    if (this.queued.length > 0) this.beginRound();\n', '']],
    caughtBy: ['read-many'],
    says: /No answer to 199 of the 200 reads/,
  },
});
