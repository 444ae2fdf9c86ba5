/** Mistakes in reads.ts about which reads are over, and which answers end them. */
import {mutantsOf} from '../mutants-of';

const FORGETS = '    this.confirmed = this.confirmed.filter(({index}) => index > lastApplied);\n';
const KEEPS_OLD_ANSWERS = [
  ['    this.answered.clear();', ''],
  ['this.answered.set(from, Math.max(round, this.answered.get(from) ?? 0));',
   'if (round === this.round && this.confirming.length) this.answered.set(from, Infinity);'],
  ['    this.entriesApplied();', '    this.answered.clear();\n    this.entriesApplied();'],
] as const;
/** This second mistake harms no data, but a short story would let it hide a stale read. */
const WAITS_FOR_ALL = ['2 * (followers + 1) <= this', 'followers + 1 < this'] as const;

export const mutants = mutantsOf(6, 'reads.ts', {
  'keeps-half-a-majority': {
    mistake: 'Forgets who has answered only when a round is confirmed.',
    harms: 'data',
    edits: KEEPS_OLD_ANSWERS,
    caughtBy: ['read-two-minorities'],
    says: /only S\d had responded/,
  },
  'keeps-answers-and-waits-for-all': {
    mistake: 'Forgets who has answered only when a round is confirmed, and waits for all servers.',
    harms: 'data',
    edits: [...KEEPS_OLD_ANSWERS, WAITS_FOR_ALL],
    caughtBy: ['read-two-minorities'],
    says: /only S\d had responded/,
  },
  'takes-any-round-and-waits-for-all': {
    mistake: 'Counts an answer to an old round for the present one, and waits for all servers.',
    harms: 'data',
    edits: [
      ['Math.max(round, this.answered.get(from) ?? 0)', 'this.round'],
      WAITS_FOR_ALL,
    ],
    caughtBy: ['read-old-answer'],
    says: /Linearizability is broken/,
  },
  'keeps-answered-reads': {
    mistake: 'Keeps every read that it has answered.',
    harms: 'progress',
    edits: [[FORGETS, '']],
    caughtBy: ['read-forgotten'],
    says: /^The class Reads still holds data for each of 20000 answered reads/,
    golden: true,
  },
  'forgets-who-must-wait': {
    mistake: 'Forgets the reads that must go on waiting, and keeps the others.',
    harms: 'progress',
    edits: [[FORGETS, FORGETS.replace('index > lastApplied', 'index <= lastApplied')]],
    caughtBy: ['read-waits-on'],
    says: /^No answer to 1 of 2 reads/,
    golden: true,
  },
  'forgets-all-that-wait': {
    mistake: 'Forgets all reads when it has answered one.',
    harms: 'progress',
    edits: [[FORGETS, '    this.confirmed = [];\n']],
    caughtBy: ['read-waits-on'],
    says: /^No answer to 1 of 2 reads/,
  },
  'splices-while-it-loops': {
    mistake: 'Removes answered reads from the list that it loops over, and skips every second one.',
    harms: 'progress',
    edits: [[`${FORGETS}    for (const {allow} of allowed) allow(true);`, `
    this.confirmed.forEach(({index, allow}, position) => {
      if (index > lastApplied) return;
      allow(true);
      this.confirmed.splice(position, 1);
    });`]],
    caughtBy: ['read-all-waiting'],
    says: /allowed 5 of 10 waiting reads/,
    golden: true,
  },
  'leaves-a-lost-round-behind': {
    mistake: 'begins a round for each new read, and forgets reads whose round was not answered',
    harms: 'progress',
    edits: [
      ['      if (this.confirming.length === 0) this.beginRound();', `
      if (this.confirming.length === 0 || Date.now() > this.beganAtMs) this.beginRound();`],
      ['    this.round++;', '    this.round++;\n    this.beganAtMs = Date.now();'],
      ['  private round = 0;', '  private round = 0;\n  private beganAtMs = 0;'],
    ],
    caughtBy: ['read', 'read-lost'],
    says: /S\d never answered the read that arrived at t=\d+ms — it must, because it is the leader/,
    golden: true,
  },
  'tallies-answers': {
    mistake: 'counts the answers to a round, so one follower that answers twice counts twice',
    harms: 'data',
    edits: [
      ['  private firstIndexOfTerm = 0;', '  private firstIndexOfTerm = 0;\n  private tally = 0;'],
      ['    this.answered.set(from, Math.max(round, this.answered.get(from) ?? 0));',
       '    this.tally += Number(round === this.round);'],
      ['    this.round++;', '    this.round++;\n    this.tally = 0;'],
      ['    let followers = 0;', '    let followers = this.tally;'],
    ],
    caughtBy: ['read-majority'],
    says: /allowed a read, but only S\d had responded since the read arrived/,
  },
  'drops-reads-when-deposed': {
    mistake: 'Empties its lists of reads when it steps down, and refuses none of them.',
    harms: 'progress',
    edits: [['    for (const {allow} of waiting) allow(false);\n', '']],
    caughtBy: ['lost', 'gathered'],
    says: /S\d never answered the read that arrived at t=\d+ms/,
    hint: /does leadershipEnded resolve each of them to false/,
    golden: true,
  },
});
