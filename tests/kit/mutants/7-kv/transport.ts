/** Mistakes in transport.ts, except those in functions with a file of their own. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'transport.ts', {
  // close
  'd-leaves-the-accepted': {
    mistake: 'closes the connections that it opened, and not those of others',
    harms: 'nothing',
    edits: [['    for (const connection of this.accepted) connection.close();\n', '']],
    caughtBy: ['transport-closed'],
    says: /^S1 left a connection with S2 open/,
  },

  // accept
  'd-accepts-after-close': {
    mistake: 'still takes connections after it was closed',
    harms: 'nothing',
    edits: [
      [`
    if (this.isClosed) {
      connection.close();
      return;
    }
    this.accepted`, '    this.accepted'],
    ],
    caughtBy: ['transport-closed'],
    says: /^S1 left a connection with S2 open/,
  },
  'd-decoder-a-piece': {
    mistake: 'begins again with every piece of bytes',
    harms: 'progress',
    edits: [
      ['    const decoder = new FrameDecoder({frameBytesMax: this.parts.frameBytesMax});',
       '    const {frameBytesMax} = this.parts;'],
      ['decoder.push(bytes)', 'new FrameDecoder({frameBytesMax}).push(bytes)'],
    ],
    caughtBy: ['transport-pieces', 'transport-arrives'],
    says: /never received/,
  },
  'd-decoder-for-all': {
    mistake: 'reads all connections with one decoder',
    harms: 'data',
    edits: [
      ['    const decoder = new FrameDecoder({frameBytesMax: this.parts.frameBytesMax});',
       '    const {decoder} = this;'],
      [`
  private isClosed = false;

  /**
   * Listens`, `
  private isClosed = false;
  private readonly decoder = new FrameDecoder();

  /**
   * Listens`],
    ],
    caughtBy: ['halves-apart', 'connections-apart'],
    says: /^S1 (never )?received /,
  },
  'd-own-limit': {
    mistake: 'takes frames of any length that the decoder allows by itself',
    harms: 'progress',
    edits: [['new FrameDecoder({frameBytesMax: this.parts.frameBytesMax})', 'new FrameDecoder()']],
    caughtBy: ['bad-frame-4'],
    says: /^S1 received /,
  },
  'd-name-of-the-last': {
    mistake: 'notes who speaks in one place for all connections',
    harms: 'data',
    edits: [
      [`
    let from: ServerId | undefined;
    let isRefused`, `
    let isIntroduced = false;
    let isRefused`],
      [`
      if (from === undefined) {
        from = this.introducedBy(frame);
        isRefused = from === undefined;`, `
      if (!isIntroduced) {
        this.speaker = this.introducedBy(frame) ?? '';
        isIntroduced = true;
        isRefused = this.speaker === '';`],
      ['deliver(from, frame.message)', 'deliver(this.speaker, frame.message)'],
      [`
  private isClosed = false;

  /**
   * Listens`, `
  private isClosed = false;
  private speaker: ServerId = '';

  /**
   * Listens`],
    ],
    caughtBy: ['connections-apart'],
    says: /^S\d (never )?received /,
  },
  'd-delivers-after-close': {
    mistake: 'delivers what has arrived although it was closed',
    harms: 'nothing',
    edits: [['      if (this.isClosed || isRefused) return;', '      if (isRefused) return;']],
    caughtBy: ['transport-closed'],
    says: /^S1 received "3" from S2 when nothing was expected/,
  },
  'd-refuses-the-second': {
    mistake: 'takes one connection from each server and refuses the next',
    harms: 'progress',
    edits: [
      ['        isRefused = from === undefined;', `
        isRefused = from === undefined || this.known.has(from);
        if (from !== undefined) this.known.add(from);`],
      [`
  private isClosed = false;

  /**
   * Listens`, `
  private isClosed = false;
  private readonly known = new Set<ServerId>();

  /**
   * Listens`],
    ],
    caughtBy: ['connections-apart', 'restarted'],
    says: /never received/,
  },
  'd-second-chance': {
    mistake: 'takes the next frame for the introduction if the first is none',
    harms: 'data',
    edits: [
      [`
        isRefused = from === undefined;
        if (isRefused) connection.close();`, '        isRefused = false;'],
    ],
    caughtBy: ['introduction-1'],
    says: /^S1 received "forged, too"/,
  },
  'd-answers-on-theirs': {
    mistake: 'sends on a connection that the other server has opened',
    harms: 'progress',
    edits: [
      ['        if (isRefused) connection.close();', `
        if (isRefused) connection.close();
        else this.theirs.set(from ?? '', connection);`],
      ['    let link = this.links.get(to);', `
    if (this.theirs.has(to)) {
      this.theirs.get(to)?.write(encodeFrame(message));
      return;
    }
    let link = this.links.get(to);`],
      [`
  private isClosed = false;

  /**
   * Listens`, `
  private isClosed = false;
  private readonly theirs = new Map<ServerId, Connection>();

  /**
   * Listens`],
    ],
    caughtBy: ['transport-wire'],
    says: /^S1 wrote on a connection that S2 had opened/,
  },
  'd-strangers-stay': {
    mistake: 'does not close a connection that nobody introduces',
    harms: 'progress',
    edits: [['        if (isRefused) connection.close();\n', '']],
    caughtBy: ['introduction-1'],
    says: /^S1 kept a connection open/,
    golden: true,
  },
  'd-bad-frame-delivered': {
    mistake: 'delivers a frame that is no message',
    harms: 'progress',
    edits: [
      [`
      } else if ('message' in frame) {
        this.parts.deliver(from, frame.message);
      }`, `
      } else {
        this.parts.deliver(from, 'message' in frame ? frame.message : null);
      }`],
    ],
    caughtBy: ['bad-frame-3'],
    says: /^S1 received null from S2 when "behind" was expected/,
  },
  'd-bad-frame-ends-all': {
    mistake: 'closes a connection on which a frame is no message',
    harms: 'progress',
    edits: [
      [`
      } else if ('message' in frame) {
        this.parts.deliver(from, frame.message);
      }`, `
      } else if ('message' in frame) {
        this.parts.deliver(from, frame.message);
      } else {
        connection.close();
      }`],
    ],
    caughtBy: ['bad-frame-1'],
    says: /^S1 never received/,
  },
  'd-bad-frame-throws': {
    mistake: 'throws when a frame is no message',
    harms: 'progress',
    edits: [
      [`
      } else if ('message' in frame) {
        this.parts.deliver(from, frame.message);
      }`, `
      } else if ('message' in frame) {
        this.parts.deliver(from, frame.message);
      } else {
        throw new Error(frame.error.reason);
      }`],
    ],
    caughtBy: ['bad-frame-2'],
    says: /^S1 threw Error: not JSON/,
  },
  'd-one-frame-a-piece': {
    mistake: 'looks at the first frame of each piece only',
    harms: 'progress',
    edits: [['decoder.push(bytes).forEach(take)', 'decoder.push(bytes).slice(0, 1).forEach(take)']],
    caughtBy: ['transport-pieces'],
    says: /received .* when .* was expected|never received/,
  },

  // introducedBy
  'd-anybody-may-speak': {
    mistake: 'believes whatever name the first frame has',
    harms: 'data',
    edits: [
      ['    return servers.find(server => server === from && server !== self);', `
    void [servers, self];
    return from;`],
    ],
    caughtBy: ['introduction-2', 'introduction-3'],
    says: /^S1 received "forged"/,
  },

  // waitingBytes
  'd-keeps-for-later': {
    mistake: 'keeps what it could not send until the server is back',
    harms: 'progress',
    edits: [
      ['  private waitingBytes = 0;', `
  private waitingBytes = 0;
  private readonly kept: Uint8Array[] = [];`],
      ['    if (this.waiting === undefined) this.tryToOpen();', `
    this.kept.push(frame);
    if (this.waiting === undefined) this.tryToOpen();`],
      ['    for (const frame of frames) connection.write(frame);',
       '    for (const frame of [frames[0]!, ...this.kept.splice(0)]) connection.write(frame);'],
    ],
    caughtBy: ['piled-up-1'],
    says: /^S1 had \d+ bytes queued for S2/,
  },
  'd-sends-again': {
    mistake: 'sends the last message again on a new connection',
    harms: 'data',
    edits: [
      ['  private waitingBytes = 0;', `
  private waitingBytes = 0;
  private last: Uint8Array | undefined;`],
      [`
  send(frame: Uint8Array): void {
    const {queuedBytesMax} = this.parts;`, `
  send(frame: Uint8Array): void {
    const {queuedBytesMax} = this.parts;
    const {last} = this;
    this.last = frame;`],
      ['    if (this.waiting === undefined) this.tryToOpen();', `
    if (this.waiting === undefined) this.tryToOpen();
    if (this.waiting?.length === 1 && last !== undefined) this.waiting.push(last);`],
    ],
    caughtBy: ['transport-faults'],
    says: /^S\d received .* (a second time|after a later message)/,
  },

  // tryToOpen
  'd-asks-while-asking': {
    mistake: 'opens another connection while one is being opened, as often as it sends',
    harms: 'nothing',
    edits: [
      ['    if (nowMs - this.triedAtMs < reconnectMs) return;', '    void reconnectMs;'],
      ['    if (this.waiting === undefined) this.tryToOpen();', '    this.tryToOpen();'],
    ],
    caughtBy: ['paced-2'],
    says: /^S1 tried to reach S2 again after 5ms/,
  },
  'd-asks-without-pause': {
    mistake: 'opens a connection for each message to a server that is down',
    harms: 'nothing',
    edits: [['    if (nowMs - this.triedAtMs < reconnectMs) return;', '    void reconnectMs;']],
    caughtBy: ['paced-1'],
    says: /^S1 tried to reach S2 again after 5ms/,
    golden: true,
  },
  'd-no-introduction': {
    mistake: 'sends messages without saying who speaks',
    harms: 'progress',
    edits: [
      ['    this.waiting = [encodeFrame({...introduction})];', `
    void introduction;
    this.waiting = [];`],
    ],
    caughtBy: ['transport-wire'],
    says: /^S2 read \{"term":1\} in frame 1 where \{"from":"S1"\} was expected/,
    golden: true,
  },
  'd-introduces-the-receiver': {
    mistake: 'puts the name of the other server into its introduction',
    harms: 'progress',
    edits: [['Introduction = {from: self};', 'Introduction = {from: this.to};\n    void self;']],
    caughtBy: ['transport-wire', 'transport-arrives', 'restarted'],
    says: /^S2 read \{"from":"S2"\} in frame 1|never received/,
    hint: /^Which name does your code put into the introduction/,
  },
  'd-gives-up': {
    mistake: 'never tries again when nobody answered',
    harms: 'progress',
    edits: [[', () => { this.waiting = undefined; });', ', () => undefined);']],
    caughtBy: ['reached-again-1', 'reached-again-2'],
    says: /^S1 never reached S2 again/,
  },

  // opened
  'd-opens-after-close': {
    mistake: 'keeps a connection whose opening was under way when it was closed',
    harms: 'nothing',
    edits: [
      [`
    if (this.isClosed) {
      connection.close();
      return;
    }
    this.connection`, '    this.connection'],
    ],
    caughtBy: ['transport-closed'],
    says: /^S1 left a connection with S3 open/,
  },
  'd-keeps-the-dead': {
    mistake: 'goes on writing to a connection that is over',
    harms: 'progress',
    edits: [['    connection.onClose(() => { this.connection = undefined; });\n', '']],
    caughtBy: ['reached-again-3', 'whole-servers'],
    says: /^S1 never reached S2 again|^No answer to/,
  },
  'd-pause-only-after-refusals': {
    mistake: 'rests when it was refused, and not when a connection ends at once',
    harms: 'nothing',
    edits: [
      ['    connection.onClose(() => { this.connection = undefined; });', `
    connection.onClose(() => {
      this.connection = undefined;
      this.triedAtMs = -Infinity;
    });`],
    ],
    caughtBy: ['paced-3'],
    says: /^S1 tried to reach S2 again after \d+ms/,
  },
  'd-refusal-unhandled': {
    mistake: 'Does not say what is to happen when no connection can be opened.',
    harms: 'progress',
    edits: [
      ['.then(connection => this.opened(connection), () => { this.waiting = undefined; });',
       '.then(connection => this.opened(connection));'],
    ],
    caughtBy: ['reached-again-1'],
    says: /S1 left a promise rejected with Error: S2 \w+.* \(skeleton\/transport\.ts:137\)/,
    golden: true,
  },
});
