/** Mistakes in receive of network.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(2, 'network.ts', {
  'cut-takes-what-has-arrived': {
    mistake: 'a server that is cut off does not receive what has arrived',
    harms: 'progress',
    edits: [
      ['    if (!this.network.isCurrent(this)) return undefined;', `
    if (!this.network.isCurrent(this)) return undefined;
    if (this.arrived[0] !== undefined && this.network.isCut(this.arrived[0])) return undefined;`],
      ['  private isCut(', '  isCut('],
    ],
    caughtBy: ['arrived-before-cut', 'random-network'],
    says: /S2 received nothing|once healed and with all faults at 0, the/,
  },
  'the-dead-receive': {
    mistake: 'an endpoint that was replaced still receives',
    harms: 'progress',
    edits: [['    if (!this.network.isCurrent(this)) return undefined;\n', '']],
    caughtBy: ['replaced-endpoint'],
    says: /Former S1 received "waiting" from S2/,
  },
  'receive-only-looks': {
    mistake: 'receive() leaves the message where it is',
    harms: 'progress',
    edits: [['    const packet = this.arrived.shift();', '    const packet = this.arrived[0];']],
    caughtBy: ['asynchronous'],
    says: /test.s step "S2 receives everything that has arrived"/,
  },
  'takes-the-newest': {
    mistake: 'receive() takes the newest message first',
    harms: 'progress',
    edits: [['    const packet = this.arrived.shift();', '    const packet = this.arrived.pop();']],
    caughtBy: ['in-order'],
    says: /S2 received "f" from S1, "e" from S1, "d"/,
  },
  'names-the-receiver': {
    mistake: 'says a message is from its receiver',
    harms: 'data',
    edits: [['    return packet && {from: packet.from,', '    return packet && {from: packet.to,']],
    caughtBy: ['asynchronous'],
    says: /S2 received "hello" from S2/,
  },
  'receive-gives-null': {
    mistake: 'receive() gives null when nothing waits',
    harms: 'progress',
    edits: [
      ['    return packet && {from', '    return packet === undefined ? null as never : {from'],
    ],
    caughtBy: ['asynchronous'],
    says: /test.s step "S2 receives everything that has arrived"/,
  },
});
