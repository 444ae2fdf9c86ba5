/** Mistakes in framing.ts, except those in functions with a file of their own. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(2, 'framing.ts', {
  // encodeFrame
  'encodes-undefined': {
    mistake: 'encodes what has no JSON text as an empty frame',
    harms: 'nothing',
    edits: [
      [`
  const text = JSON.stringify(message) as string | undefined;
  if (text === undefined) throw new TypeError(\`message is no JSON: \${typeof message}\`);`,
       '  const text = JSON.stringify(message) ?? \'\';'],
    ],
    caughtBy: ['no-json-text'],
    says: /The call encodeFrame\(undefined\) was accepted/,
  },
  'encodes-into-one-buffer': {
    mistake: 'encodes every frame into the same buffer',
    harms: 'data',
    edits: [
      ['  const frame = new Uint8Array(LENGTH_BYTES + body.length);',
       '  const frame = scratch.subarray(0, LENGTH_BYTES + body.length);'],
      ['new DataView(frame.buffer)', 'new DataView(scratch.buffer)'],
      [`
/**
 * The frame of one message:`, `
const scratch = new Uint8Array(FRAME_BYTES_MAX);

/**
 * The frame of one message:`],
    ],
    caughtBy: ['frames-apart'],
    says: /The frame of \{"term":1\} changed when/,
  },
  'length-written-without-byte-offset': {
    mistake: 'writes the length through a DataView of a Buffer, and forgets its byteOffset',
    harms: 'progress',
    edits: [['const frame = new Uint8Array(', 'const frame = Buffer.allocUnsafe(']],
    caughtBy: ['encode-1'],
    says: /announces 0 bytes/,
    hint: /^Where is the length written\?.*byteOffset/,
  },
  'length-counts-characters': {
    mistake: 'counts the characters of a message, not its bytes',
    harms: 'progress',
    edits: [['setUint32(0, body.length);', 'setUint32(0, text.length);']],
    caughtBy: ['encode-3', 'encode-4'],
    says: /a frame is the length of the JSON in bytes \(four bytes,/,
  },
  'length-counts-itself': {
    mistake: 'counts the four bytes of the length as well',
    harms: 'progress',
    edits: [['setUint32(0, body.length);', 'setUint32(0, frame.length);']],
    caughtBy: ['encode-1', 'encode-2'],
    says: /a frame is the length of the JSON in bytes \(four bytes,/,
  },
  'length-of-two-bytes': {
    mistake: 'writes the length into two of the four bytes',
    harms: 'progress',
    edits: [['setUint32(0, body.length);', 'setUint16(2, body.length);']],
    caughtBy: ['encode-6'],
    says: /a frame is the length of the JSON in bytes \(four bytes,/,
  },
  'little-endian': {
    mistake: 'writes and reads the length with its least byte first',
    harms: 'data',
    edits: [
      ['setUint32(0, body.length);', 'setUint32(0, body.length, true);'],
      ['getUint32(0);', 'getUint32(0, true);'],
    ],
    caughtBy: ['encode-1', 'encode-5', 'chunk-1'],
    says: /a frame is the length of|must return each frame once/,
  },
  'ends-with-a-newline': {
    mistake: 'ends a frame with a newline that its length does not count',
    harms: 'progress',
    edits: [
      [`
  frame.set(body, LENGTH_BYTES);
  return frame;`, `
  frame.set(body, LENGTH_BYTES);
  return Buffer.concat([frame, Buffer.from('\\n')]);`],
    ],
    caughtBy: ['encode-1', 'encode-2'],
    says: /a frame is the length of the JSON in bytes \(four bytes,/,
  },

  // body
  'decoders-share': {
    mistake: 'keeps the unfinished frame in a variable of the module',
    harms: 'data',
    edits: [
      ['  private body = new Uint8Array(0);', `
  private get body(): Uint8Array {
    return unfinished.body;
  }

  private set body(body: Uint8Array) {
    unfinished.body = body;
  }
`],
      ['/** Takes the bytes of one connection,', `
const unfinished = {body: new Uint8Array(0)};

/** Takes the bytes of one connection,`],
    ],
    caughtBy: ['two-connections'],
    says: /returned \{"term":2\} — decoders of different connections must not share state\./,
  },
  'decoders-share-their-place': {
    mistake: 'counts the bytes of the unfinished body in a variable of the module',
    harms: 'data',
    edits: [
      ['  private bodyBytesRead = 0;', `
  private get bodyBytesRead(): number {
    return place;
  }

  private set bodyBytesRead(bytes: number) {
    place = bytes;
  }
`],
      ['const LENGTH_BYTES = 4;', 'const LENGTH_BYTES = 4;\nlet place = 0;'],
    ],
    caughtBy: ['two-connections'],
    says: /returned no frame — decoders of different connections must not share state\./,
  },
  'decoders-share-the-length': {
    mistake: 'collects the bytes of a length in an array of the module',
    harms: 'data',
    edits: [
      ['length = new Uint8Array(LENGTH_BYTES);', 'length = scratch;'],
      ['const LENGTH_BYTES = 4;', 'const LENGTH_BYTES = 4;\nconst scratch = new Uint8Array(4);'],
    ],
    caughtBy: ['two-connections'],
    says: /returned not JSON .* — decoders of different connections must not share state\./,
  },
  'decoders-share-what-they-skip': {
    mistake: 'counts the bytes of an oversize frame in a variable of the module',
    harms: 'data',
    edits: [
      ['  private bytesToSkip = 0;', `
  private get bytesToSkip(): number {
    return unread;
  }

  private set bytesToSkip(bytes: number) {
    unread = bytes;
  }
`],
      ['const LENGTH_BYTES = 4;', 'const LENGTH_BYTES = 4;\nlet unread = 0;'],
    ],
    caughtBy: ['oversize-not-kept'],
    says: /returned no frame — decoders of different connections must not share state\./,
  },

  // skip
  'oversize-joined': {
    mistake: 'joins the bytes of an oversize frame until all have come',
    harms: 'progress',
    edits: [
      [`
    this.bytesToSkip -= used;
    return used;`, `
    this.bytesToSkip -= used;
    this.pending = Buffer.concat([this.pending, chunk.subarray(0, used)]);
    if (this.bytesToSkip === 0) this.pending = Buffer.alloc(0);
    return used;`],
      ['  private bytesToSkip = 0;', `
  private bytesToSkip = 0;
  private pending = Buffer.alloc(0);`],
    ],
    caughtBy: ['oversize-not-kept'],
    says: /FrameDecoder holds 8126500 bytes in the/,
  },
  'oversize-kept': {
    mistake: 'keeps the bytes of an oversize frame until all have come',
    harms: 'progress',
    edits: [
      [`
    this.bytesToSkip -= used;
    return used;`, `
    this.bytesToSkip -= used;
    this.kept.push(chunk.slice(0, used));
    if (this.bytesToSkip === 0) this.kept = [];
    return used;`],
      ['  private bytesToSkip = 0;', `
  private bytesToSkip = 0;
  private kept: Uint8Array[] = [];`],
    ],
    caughtBy: ['oversize-not-kept'],
    says: /FrameDecoder holds 8126508 bytes in the/,
  },
  'oversize-kept-by-view': {
    mistake: 'keeps views of the chunks of an oversize frame',
    harms: 'progress',
    edits: [
      [`
    this.bytesToSkip -= used;
    return used;`, `
    this.bytesToSkip -= used;
    this.kept.push(chunk.subarray(0, used));
    if (this.bytesToSkip === 0) this.kept = [];
    return used;`],
      ['  private bytesToSkip = 0;', `
  private bytesToSkip = 0;
  private kept: Uint8Array[] = [];`],
    ],
    caughtBy: ['oversize-not-kept'],
    says: /FrameDecoder holds 8126508 bytes in the/,
  },
  'oversize-takes-the-chunk': {
    mistake: 'skips the whole chunk in which an oversize frame ends',
    harms: 'data',
    edits: [
      [`
    this.bytesToSkip -= used;
    return used;`, `
    this.bytesToSkip -= used;
    return chunk.length;`],
    ],
    caughtBy: ['chunk-10', 'oversize-split-2'],
    says: /must return each frame once|only the oversize frame may be lost/,
  },

  // readLength
  'length-without-byte-offset': {
    mistake: 'reads the length through a DataView of a Buffer, and forgets its byteOffset',
    harms: 'progress',
    edits: [['new DataView(this.length.buffer)', 'new DataView(Buffer.from(this.length).buffer)']],
    caughtBy: ['chunk-1'],
    says: /^FrameDecoder returned not JSON \(0 bytes\)/,
    hint: /length 0, but that frame announces 10\..*byteOffset/,
    golden: true,
  },
  'length-from-the-start-of-the-chunk': {
    mistake: 'reads each length through a DataView of a subarray, and forgets its byteOffset',
    harms: 'progress',
    edits: [[
      'new DataView(this.length.buffer)',
      'new DataView(used === LENGTH_BYTES ? chunk.buffer : this.length.buffer)',
    ]],
    caughtBy: ['chunk-3'],
    says: /must return each frame once/,
    hint: /length 4, but that frame announces 5\..*byteOffset/,
  },
  'length-read-backwards': {
    mistake: 'reads the least significant byte of the length first',
    harms: 'progress',
    edits: [['.getUint32(0);', '.getUint32(0, true);']],
    caughtBy: ['chunk-1'],
    says: /^FrameDecoder returned oversize/,
    hint: /Which byte of the length comes first\?$/,
  },
  'body-without-byte-offset': {
    mistake: 'decodes the whole buffer behind a Buffer, and not only its bytes',
    harms: 'progress',
    edits: [['.decode(body);', '.decode(Buffer.from(body).buffer);']],
    caughtBy: ['chunk-1'],
    says: /^FrameDecoder returned not JSON \(10 bytes\)/,
    hint: /^Which bytes does push\(\) decode.*byteOffset/,
  },
  'length-with-a-sign': {
    mistake: 'reads the length as a number with a sign',
    harms: 'progress',
    edits: [
      ['    const bytes = new DataView(this.length.buffer).getUint32(0);',
       '    const bytes = new DataView(this.length.buffer).getInt32(0);'],
    ],
    caughtBy: ['chunk-11'],
    says: /test.s step "decoder\.push\(00 00 00 03 22 61 22/,
  },
  'limit-includes-the-length': {
    mistake: 'counts the four bytes of the length against the limit',
    harms: 'progress',
    edits: [
      ['    if (bytes > this.limits.frameBytesMax) {',
       '    if (bytes + LENGTH_BYTES > this.limits.frameBytesMax) {'],
    ],
    caughtBy: ['chunk-9'],
    says: /FrameDecoder returned oversize \(70002 bytes\),/,
  },
  'limit-itself-refused': {
    mistake: 'refuses a frame as long as the limit',
    harms: 'progress',
    edits: [
      ['    if (bytes > this.limits.frameBytesMax) {',
       '    if (bytes >= this.limits.frameBytesMax) {'],
    ],
    caughtBy: ['chunk-9'],
    says: /FrameDecoder returned oversize \(70002 bytes\),/,
  },
  'oversize-unnoticed': {
    mistake: 'has no limit at all',
    harms: 'progress',
    edits: [['    if (bytes > this.limits.frameBytesMax) {', '    if (bytes > Infinity) {']],
    caughtBy: ['chunk-10'],
    says: /FrameDecoder returned not JSON \(70003 bytes\),/,
  },
  'oversize-throws': {
    mistake: 'throws at an oversize frame',
    harms: 'progress',
    edits: [
      ['      frames.push({error: {reason: \'oversize\', bytes}});',
       '      throw new RangeError(`a frame of ${bytes} bytes is too large`);'],
    ],
    caughtBy: ['chunk-10'],
    says: /test.s step "decoder\.push\(00 01 11 73 00 00 00/,
  },
  'oversize-told-late': {
    mistake: 'tells of an oversize frame when all of it has come',
    harms: 'nothing',
    edits: [
      [`
      frames.push({error: {reason: 'oversize', bytes}});
      this.bytesToSkip = bytes;`, `
      this.bytesToSkip = bytes;
      this.oversizeBytes = bytes;`],
      ['this.bytesToSkip > 0 ? this.skip(rest)', 'this.bytesToSkip > 0 ? this.skip(rest, frames)'],
      ['  private skip(chunk: Uint8Array): number {', `
  private oversizeBytes = 0;

  private skip(chunk: Uint8Array, frames: Frame[]): number {`],
      [`
    this.bytesToSkip -= used;
    return used;`, `
    this.bytesToSkip -= used;
    if (this.bytesToSkip === 0) {
      frames.push({error: {reason: 'oversize', bytes: this.oversizeBytes}});
    }
    return used;`],
    ],
    caughtBy: ['oversize-not-kept'],
    says: /FrameDecoder\.push returned no frame/,
  },
  'oversize-ends-the-stream': {
    mistake: 'reads nothing any more after an oversize frame',
    harms: 'progress',
    edits: [['      this.bytesToSkip = bytes;', '      this.bytesToSkip = Infinity;']],
    caughtBy: ['chunk-10', 'oversize-split-1'],
    says: /must return each frame once|only the oversize frame may be lost/,
  },
  'oversize-not-skipped': {
    mistake: 'reads the body of an oversize frame as frames',
    harms: 'data',
    edits: [['      this.bytesToSkip = bytes;\n', '']],
    caughtBy: ['oversize-split-1'],
    says: /FrameDecoder returned "a", oversize \(9 bytes\), 0,/,
  },

  // readBody
  'decodes-by-chunk': {
    mistake: 'turns each chunk into text before the frame is complete',
    harms: 'data',
    edits: [
      [`
    const used = copyInto(this.body, this.bodyBytesRead, chunk);
    this.bodyBytesRead += used;
    return used;`, `
    const used = Math.min(this.body.length - this.bodyBytesRead, chunk.length);
    this.text += new TextDecoder().decode(chunk.subarray(0, used));
    this.bodyBytesRead += used;
    return used;`],
      ['  private bodyBytesRead = 0;', `
  private bodyBytesRead = 0;
  private text = '';`],
      ['    const {body} = this;', `
    const body = new TextEncoder().encode(this.text);
    this.text = '';`],
    ],
    caughtBy: ['split-2'],
    says: /FrameDecoder returned "��🚀" for 12 bytes cut into/,
  },
  'keeps-a-view': {
    mistake: 'keeps a view of the chunk for an unfinished frame',
    harms: 'data',
    edits: [
      [`
    const used = copyInto(this.body, this.bodyBytesRead, chunk);
    this.bodyBytesRead += used;
    return used;`, `
    const used = Math.min(this.body.length - this.bodyBytesRead, chunk.length);
    this.views.push(chunk.subarray(0, used));
    this.bodyBytesRead += used;
    return used;`],
      ['  private bodyBytesRead = 0;', `
  private bodyBytesRead = 0;
  private views: Uint8Array[] = [];`],
      ['    const {body} = this;', `
    const body = Buffer.concat(this.views);
    this.views = [];`],
    ],
    caughtBy: ['memory-reused'],
    says: /FrameDecoder\.push returned not JSON \(10 bytes\)/,
  },

  // decodeBody
  'mends-broken-utf8': {
    mistake: 'takes bytes that are no UTF-8 for question marks',
    harms: 'data',
    edits: [['{fatal: true, ignoreBOM: true}', '{fatal: false}']],
    caughtBy: ['chunk-8'],
    says: /FrameDecoder returned "�", "next" for 17 bytes in/,
  },
  'not-json-throws': {
    mistake: 'throws at a frame that is no JSON',
    harms: 'progress',
    edits: [
      ['    return {error: {reason: \'not JSON\', bytes: body.length}};',
       '    throw new SyntaxError(\'a frame is no JSON\');'],
    ],
    caughtBy: ['chunk-7', 'split-5'],
    says: /this is valid, so it must not/,
  },
  'not-json-without-bytes': {
    mistake: 'says of a frame that is no JSON that it has 0 bytes',
    harms: 'nothing',
    edits: [
      ['    return {error: {reason: \'not JSON\', bytes: body.length}};',
       '    return {error: {reason: \'not JSON\', bytes: 0}};'],
    ],
    caughtBy: ['chunk-7', 'chunk-8'],
    says: /FrameDecoder returned not JSON \(0 bytes\), "next"/,
  },
});
