/** Mistakes in transport.ts that do no harm the first time. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'transport.ts', {
  'd-returns-at-a-bad-frame': {
    mistake: 'Drops the frames that follow a bad one in the same piece of bytes.',
    harms: 'progress',
    edits: [['.forEach(take)', '.some(frame => { take(frame); return \'error\' in frame; })']],
    caughtBy: ['bad-frame-1'],
    says: /^S1 never received "same piece"/,
    hint: /or does it return/,
  },
  'd-accepts-short-frames-only': {
    mistake: 'takes queuedBytesMax for the longest frame that it accepts',
    harms: 'progress',
    edits: [
      ['frameBytesMax: this.parts.frameBytesMax', 'frameBytesMax: this.parts.queuedBytesMax'],
    ],
    caughtBy: ['long-message'],
    says: /^S1 never received "sss.* a message may be as long as frameBytesMax/,
  },
  'd-opens-while-it-opens': {
    mistake: 'opens another connection if the other server takes long to accept',
    harms: 'nothing',
    edits: [
      ['    if (this.waiting === undefined) this.tryToOpen();', '    this.tryToOpen();'],
    ],
    caughtBy: ['transport-opening'],
    says: /^S1 opened 2 connections to S2/,
  },
  'd-goes-on-after-a-refusal': {
    mistake: 'accepts a right introduction behind a wrong one, if both arrive together',
    harms: 'data',
    edits: [['if (this.isClosed || isRefused) return;', 'if (this.isClosed) return;']],
    caughtBy: ['introduction-1', 'introduction-4'],
    says: /^S1 received "forged, too" from S2/,
  },
  'd-counts-what-is-gone': {
    mistake: 'goes on counting bytes that waited for an attempt of long ago',
    harms: 'progress',
    edits: [[`
    this.waitingBytes = 0;
    sockets`, '    sockets']],
    caughtBy: ['long-away'],
    says: /^S1 opened a connection to S2 for a message, but never sent/,
    golden: true,
  },
  'd-sends-when-closed': {
    mistake: 'opens a connection after close() to a server that it has never talked to',
    harms: 'nothing',
    edits: [[`
  send(to: ServerId, message: Json): void {
    if (this.isClosed) return;`, '  send(to: ServerId, message: Json): void {']],
    caughtBy: ['transport-closed'],
    says: /^S1 left a connection with S4 open/,
  },
  'd-keeps-connections': {
    mistake: 'keeps connections that are over',
    harms: 'progress',
    edits: [['    connection.onClose(() => this.accepted.delete(connection));\n', '']],
    caughtBy: ['connections-forgotten'],
    says: /^Transport keeps most of 2000 closed connections/,
    golden: true,
  },
  'd-writes-its-backlog-again': {
    mistake: 'keeps the messages that waited for a connection, and writes them on the next one',
    harms: 'data',
    edits: [
      ['  private waitingBytes = 0;', `
  private waitingBytes = 0;
  private readonly backlog: Uint8Array[] = [];`],
      ['    this.waiting.push(frame);', '    this.backlog.push(frame);'],
      ['for (const frame of frames)', 'for (const frame of [...frames, ...this.backlog])'],
    ],
    caughtBy: ['restarted'],
    says: /^S2 received 0 from S1 a second time/,
    hint: /empty that place once it has written them/,
    golden: true,
  },
  'd-delivers-the-introduction': {
    mistake: 'delivers the first frame of a connection as if it were a message',
    harms: 'data',
    edits: [[
      "      } else if ('message' in frame) {",
      "      }\n      if (from !== undefined && 'message' in frame) {",
    ]],
    caughtBy: ['restarted'],
    says: /^S1 received \{"from":"S2"\} from S2, which S2 never sent to it/,
  },
  'd-overtakes-its-backlog': {
    mistake: 'writes the messages that waited for a connection only after the next message',
    harms: 'nothing',
    edits: [
      ['  private waitingBytes = 0;', `
  private waitingBytes = 0;
  private backlog: Uint8Array[] = [];`],
      ['    for (const frame of frames) connection.write(frame);', `
    connection.write(frames[0]!);
    this.backlog = frames.slice(1);`],
      ['this.connection.write(frame);', 'this.connection.write(frame);\n' +
        '      for (const old of this.backlog.splice(0)) this.connection.write(old);'],
    ],
    caughtBy: ['restarted'],
    says: /^S1 received 0 from S2 after a later message/,
  },
  'd-delivers-old-frames-again': {
    mistake: 'collects the frames of a connection, and delivers all of them after each piece',
    harms: 'data',
    edits: [
      ['    connection.onBytes(bytes => decoder.push(bytes).forEach(take));', `
    const frames: Frame[] = [];
    connection.onBytes(bytes => {
      frames.push(...decoder.push(bytes));
      frames.slice(from === undefined ? 0 : 1).forEach(take);
    });`],
    ],
    caughtBy: ['restarted'],
    says: /^S\d received 0 from S\d a second time/,
    hint: /call deliver once for each frame/,
  },
});
