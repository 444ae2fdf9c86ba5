/** Mistakes in reads.ts about which reads are over. */
import {mutantsOf} from '../mutants-of';

const FORGETS = '    this.confirmed = this.confirmed.filter(({index}) => index > lastApplied);\n';

export const mutants = mutantsOf(6, 'reads.ts', {
  'keeps-answered-reads': {
    mistake: 'Keeps every read that it has answered.',
    harms: 'progress',
    edits: [[FORGETS, '']],
    caughtBy: ['read-forgotten'],
    says: /^Reads keeps something of each of 20000 reads/,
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
});
