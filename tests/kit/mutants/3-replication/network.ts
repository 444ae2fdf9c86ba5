/** Mistakes in network.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(3, 'network.ts', {
  // receive
  'network-mixes-up-senders': {
    mistake: 'carries messages over a network that names the receiver as the sender',
    harms: 'data',
    edits: [
      ['{from: packet.from, message: JSON.parse(packet.text) as Json}',
       '{from: packet.to, message: JSON.parse(packet.text) as Json}'],
    ],
    caughtBy: ['own-network'],
    says: /RaftNetwork gave S\d+ a message that was never sent/,
  },

  // heal
  'network-never-heals': {
    mistake: 'carries messages over a network whose links stay cut',
    harms: 'progress',
    edits: [['    this.cutFrom.clear();\n', '']],
    caughtBy: ['own-network'],
    says: /has commands \["x = \d+","lost"\]/,
  },

  // dispatch
  'network-throws': {
    mistake: 'carries messages over a network that throws when a link is cut',
    harms: 'progress',
    edits: [
      [`
    if (this.isCut(packet)) {
      this.tell('cut', packet);
    } else if (this.happens`, `
    if (this.isCut(packet)) {
      throw new Error('the link is cut');
    } else if (this.happens`],
    ],
    caughtBy: ['own-network'],
    says: /RaftNetwork threw Error: the link is cut/,
  },
});
