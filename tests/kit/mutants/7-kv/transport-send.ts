/** Mistakes in send of transport.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'transport.ts', {
  'd-connection-a-message': {
    mistake: 'opens a connection for each message',
    harms: 'nothing',
    edits: [
      [`
    if (this.connection !== undefined) {
      if`, `
    this.connection?.close();
    this.triedAtMs = -Infinity;
    this.connection = undefined;
    if (this.connection !== undefined) {
      if`],
      [`
      if (this.connection.bytesQueued <= queuedBytesMax) this.connection.write(frame);
      return;`, '      return;'],
    ],
    caughtBy: ['transport-wire'],
    says: /^S1 opened \d+ connections to S2/,
  },
  'd-cuts-messages': {
    mistake: 'writes as much of a message as the queue has room for',
    harms: 'progress',
    edits: [
      ['      if (this.connection.bytesQueued <= queuedBytesMax) this.connection.write(frame);', `
      const room = queuedBytesMax - this.connection.bytesQueued;
      this.connection.write(frame.subarray(0, Math.max(0, room)));`],
    ],
    caughtBy: ['slow-reader'],
    says: /^S2 read bytes that are not a valid frame/,
  },
  'd-gives-up-the-slow': {
    mistake: 'writes nothing more to a server that was slow once',
    harms: 'progress',
    edits: [
      ['      if (this.connection.bytesQueued <= queuedBytesMax) this.connection.write(frame);', `
      this.isSlow ||= this.connection.bytesQueued > queuedBytesMax;
      if (!this.isSlow) this.connection.write(frame);`],
      ['  private waitingBytes = 0;', `
  private waitingBytes = 0;
  private isSlow = false;`],
    ],
    caughtBy: ['slow-reader'],
    says: /^S1 sent nothing more after S2 began to read/,
  },
  'd-no-long-messages': {
    mistake: 'throws away what is longer than the queue may be',
    harms: 'progress',
    edits: [
      ['      if (this.connection.bytesQueued <= queuedBytesMax) this',
       '      if (this.connection.bytesQueued + frame.length <= queuedBytesMax) this'],
    ],
    caughtBy: ['long-message'],
    says: /^S1 never sent a message longer than queuedBytesMax/,
  },
  'd-queues-without-end': {
    mistake: 'writes whether the other side reads or not',
    harms: 'progress',
    edits: [
      ['      if (this.connection.bytesQueued <= queuedBytesMax) this.connection.write(frame);',
       '      this.connection.write(frame);'],
    ],
    caughtBy: ['slow-reader'],
    says: /^S1 had \d+ bytes queued for S2/,
  },
  'd-waits-without-end': {
    mistake: 'lets any number of messages wait for a connection',
    harms: 'progress',
    edits: [
      ['    if (this.waiting === undefined || this.waitingBytes > queuedBytesMax) return;',
       '    if (this.waiting === undefined) return;'],
    ],
    caughtBy: ['piled-up-2'],
    says: /^S1 had \d+ bytes queued for S2/,
  },
  'd-drops-while-opening': {
    mistake: 'throws away what is sent before the connection is open',
    harms: 'progress',
    edits: [
      [`
    this.waiting.push(frame);
    this.waitingBytes += frame.length;
`, ''],
    ],
    caughtBy: ['transport-opening'],
    says: /^S2 never got frame 2, where/,
  },

});
