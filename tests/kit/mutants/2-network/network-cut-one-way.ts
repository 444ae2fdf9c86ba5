/** Mistakes in cutOneWay of network.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(2, 'network.ts', {
  'cuts-links-from-strangers': {
    mistake: 'cuts links from servers that do not exist',
    harms: 'nothing',
    edits: [
      [`
    this.requireServer(from);
    this.requireServer(to);`, '    this.requireServer(to);'],
    ],
    caughtBy: ['refused-5'],
    says: /The call cutOneWay\("S9", "S1"\) was accepted/,
  },
  'cuts-links-to-strangers': {
    mistake: 'cuts links to servers that do not exist',
    harms: 'nothing',
    edits: [
      [`
    this.requireServer(from);
    this.requireServer(to);`, '    this.requireServer(from);'],
    ],
    caughtBy: ['refused-4'],
    says: /The call cutOneWay\("S1", "S9"\) was accepted/,
  },
  'one-way-backwards': {
    mistake: 'a one-way cut cuts the other way',
    harms: 'progress',
    edits: [
      [`
    this.requireServer(to);
    this.cut(from, to);`, `
    this.requireServer(to);
    this.cut(to, from);`],
    ],
    caughtBy: ['one-way', 'cut-when-1', 'cut-when-5'],
    says: /S1 reached S1, S2, S3|S2 received "a" from S1/,
  },
  'one-way-cuts-both': {
    mistake: 'a one-way cut cuts both ways',
    harms: 'progress',
    edits: [
      [`
    this.requireServer(to);
    this.cut(from, to);`, `
    this.requireServer(to);
    this.cut(from, to);
    this.cut(to, from);`],
    ],
    caughtBy: ['one-way'],
    says: /S2 reached S2, S3/,
  },
});
