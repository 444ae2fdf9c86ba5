/** Mistakes in cutOff of network.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(2, 'network.ts', {
  'cut-off-toggles': {
    mistake: 'cutting off a server twice mends it',
    harms: 'progress',
    edits: [
      [`
    this.requireServer(server);
    for (const other`, `
    this.requireServer(server);
    if ((this.cutFrom.get(server)?.size ?? 0) >= this.options.servers.length - 1) {
      this.cutFrom.delete(server);
      for (const unreached of this.cutFrom.values()) unreached.delete(server);
      return;
    }
    for (const other`],
    ],
    caughtBy: ['cuts-add-up', 'random-network'],
    says: /S1 reached S1, S4|a message sent over a cut link must never/,
  },
  'cuts-off-strangers': {
    mistake: 'cuts off servers that do not exist',
    harms: 'nothing',
    edits: [
      [`
    this.requireServer(server);
    for (const other`, '    for (const other'],
    ],
    caughtBy: ['refused-3'],
    says: /The call cutOff\("S9"\) was accepted/,
  },
  'cut-off-from-itself': {
    mistake: 'a server that is cut off does not reach itself',
    harms: 'progress',
    edits: [['      if (other === server) continue;\n', '']],
    caughtBy: ['cut-off'],
    says: /S2 reached nobody/,
  },
  'still-speaks': {
    mistake: 'a server that is cut off still sends',
    harms: 'progress',
    edits: [
      [`
      this.cut(server, other);
      this.cut(other, server);`, '      this.cut(other, server);'],
    ],
    caughtBy: ['cut-off'],
    says: /S2 reached S1, S2, S3/,
  },
  'still-hears': {
    mistake: 'a server that is cut off still receives',
    harms: 'progress',
    edits: [['      this.cut(other, server);\n', '']],
    caughtBy: ['cut-off'],
    says: /S1 reached S1, S2, S3/,
  },
});
