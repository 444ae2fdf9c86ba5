/** Mistakes in reads.ts that compare rounds as text, where "10" comes before "9". */
import {mutantsOf} from '../mutants-of';

const COUNTING = `    let followers = 0;
    for (const round of this.answered.values()) if (round >= this.round) followers++;
    if (2 * (followers + 1) <= this.server.servers.length) return;`;

const MEDIAN_OF_ALL = `    const {self, servers} = this.server;
    const rounds = servers.map(id => id === self ? this.round : this.answered.get(id) ?? 0);
    rounds.sort().reverse();
    if (rounds[Math.floor(servers.length / 2)]! < this.round) return;`;

export const mutants = mutantsOf(6, 'reads.ts', {
  'sorts-rounds-as-text': {
    mistake: 'Takes the median of all rounds, after sort() without a compare function.',
    harms: 'data',
    edits: [[COUNTING, MEDIAN_OF_ALL]],
    caughtBy: ['read-round-10'],
    says: /^S\d allowed a read, but nobody had responded since the read arrived/,
    golden: true,
  },
  'sorts-rounds-from-10-as-text': {
    mistake: 'Counts rounds from 10, and sorts them without a compare function.',
    harms: 'data',
    edits: [[COUNTING, MEDIAN_OF_ALL], ['  private round = 0;', '  private round = 10;']],
    caughtBy: ['read-round-10'],
    says: /^S\d allowed a read, but nobody had responded since the read arrived/,
  },
  'sorts-answers-as-text': {
    mistake: 'Sorts the rounds of its followers without a compare function.',
    harms: 'progress',
    edits: [[COUNTING, `    const needed = Math.floor(this.server.servers.length / 2);
    const rounds = [...this.answered.values()].sort().reverse();
    if (needed > 0 && (rounds[needed - 1] ?? 0) < this.round) return;`]],
    caughtBy: ['read-round-10'],
    says: /^No answer to the read/,
    hint: /compared as numbers/,
  },
});
