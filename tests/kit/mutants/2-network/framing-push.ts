/** Mistakes in push of framing.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(2, 'framing.ts', {
  'returns-frames-again': {
    mistake: 'returns earlier frames again',
    harms: 'data',
    edits: [
      [`
    const frames: Frame[] = [];
    let rest = chunk;`, `
    const {frames} = this;
    let rest = chunk;`],
      ['  private lengthBytesRead = 0;', `
  private readonly frames: Frame[] = [];
  private lengthBytesRead = 0;`],
    ],
    caughtBy: ['split-1', 'at-once'],
    says: /the same frames must come out|push\(\) must return each frame/,
  },
  'split-frame-lost': {
    mistake: 'forgets an unfinished frame when a chunk ends',
    harms: 'data',
    edits: [
      [`
    const frames: Frame[] = [];
    let rest = chunk;`, `
    const frames: Frame[] = [];
    let rest = chunk;
    this.lengthBytesRead = 0;`],
    ],
    caughtBy: ['split-1', 'at-once', 'random-streams'],
    says: /the same frames must come out|push\(\) must return each frame/,
    golden: true,
  },
  'split-length-lost': {
    mistake: 'forgets the length when a chunk ends in the middle of it',
    harms: 'data',
    edits: [
      [`
    const frames: Frame[] = [];
    let rest = chunk;`, `
    const frames: Frame[] = [];
    let rest = chunk;
    if (this.lengthBytesRead < LENGTH_BYTES) this.lengthBytesRead = 0;`],
    ],
    caughtBy: ['split-1', 'split-3'],
    says: /the same frames must come out, no matter how/,
  },
  'waits-for-the-next-frame': {
    mistake: 'returns a frame when the next one begins',
    harms: 'progress',
    edits: [
      [`
    let rest = chunk;
    while (rest.length > 0) {`, `
    let rest = chunk;
    if (chunk.length > 0 && this.finished !== undefined) frames.push(this.finished);
    if (chunk.length > 0) this.finished = undefined;
    while (rest.length > 0) {`],
      ['    return frames;', `
    if (this.isBetweenFrames()) this.finished = frames.pop();
    return frames;`],
      ['  private isComplete()', `
  private finished: Frame | undefined;

  private isBetweenFrames(): boolean {
    return this.lengthBytesRead === 0 && this.bytesToSkip === 0 && this.finished === undefined;
  }

  private isComplete()`],
    ],
    caughtBy: ['chunk-1', 'at-once'],
    says: /FrameDecoder returned no frame for 14 bytes in|FrameDecoder\.push returned no frame/,
  },
  'oversize-told-again': {
    mistake: 'tells of an oversize frame with every chunk of it',
    harms: 'nothing',
    edits: [
      ['this.bytesToSkip > 0 ? this.skip(rest)', 'this.bytesToSkip > 0 ? this.skip(rest, frames)'],
      ['  private skip(chunk: Uint8Array): number {',
       '  private skip(chunk: Uint8Array, frames: Frame[]): number {'],
      [`
    this.bytesToSkip -= used;
    return used;`,
       '    this.bytesToSkip -= used;\n    if (this.bytesToSkip > 0) frames.push({error: ' +
        '{reason: \'oversize\', bytes: this.bytesToSkip}});\n    return used;'],
    ],
    caughtBy: ['oversize-split-1'],
    says: /FrameDecoder returned "a", oversize \(9 bytes\),/,
  },
  'empty-frame-ignored': {
    mistake: 'says nothing of an empty frame',
    harms: 'nothing',
    edits: [
      ['      if (this.isComplete()) frames.push(this.takeFrame());',
       '      if (this.isComplete()) frames.push(...this.takeFrames());'],
      ['  private takeFrame(): Frame {', `
  private takeFrames(): Frame[] {
    const isEmpty = this.body.length === 0;
    const frame = this.takeFrame();
    return isEmpty ? [] : [frame];
  }

  private takeFrame(): Frame {`],
    ],
    caughtBy: ['chunk-6', 'split-5'],
    says: /must return each frame once|the same frames must come out/,
  },
  'not-json-drops-the-chunk': {
    mistake: 'drops the rest of the chunk after a frame that is no JSON',
    harms: 'data',
    edits: [
      ['      if (this.isComplete()) frames.push(this.takeFrame());', `
      if (this.isComplete()) frames.push(this.takeFrame());
      const last = frames.at(-1);
      if (last !== undefined && 'error' in last) break;`],
    ],
    caughtBy: ['chunk-7'],
    says: /FrameDecoder returned not JSON \(8 bytes\) for 22/,
  },
  'one-frame-a-chunk': {
    mistake: 'reads one frame of a chunk and drops the rest',
    harms: 'data',
    edits: [
      ['      if (this.isComplete()) frames.push(this.takeFrame());', `
      if (this.isComplete()) {
        frames.push(this.takeFrame());
        break;
      }`],
    ],
    caughtBy: ['chunk-2', 'split-4'],
    says: /must return each frame once|the same frames must come out/,
  },
  'drops-falsy-frames': {
    mistake: 'returns no frame for null, false, 0 and the empty text',
    harms: 'progress',
    edits: [
      ['    return frames;',
       '    return frames.filter(frame => \'error\' in frame || Boolean(frame.message));'],
    ],
    caughtBy: ['chunk-3', 'random-streams'],
    says: /must return each frame once|the same frames must come out/,
  },
  'gives-half-frames': {
    mistake: 'takes the end of a chunk for the end of a frame',
    harms: 'data',
    edits: [
      ['    return frames;', `
    if (this.lengthBytesRead === LENGTH_BYTES) frames.push(this.takeFrame());
    return frames;`],
    ],
    caughtBy: ['chunk-5', 'split-1'],
    says: /must return each frame once|the same frames must come out/,
  },
  'only-the-last-frame': {
    mistake: 'returns the last frame of a chunk only',
    harms: 'progress',
    edits: [['    return frames;', '    return frames.slice(-1);']],
    caughtBy: ['chunk-2', 'chunk-4'],
    says: /the decoder must return each frame once, in/,
  },
  'spreads-a-chunk': {
    mistake: 'Gathers bytes with push(...chunk), which throws for a large chunk.',
    harms: 'progress',
    edits: [['this.bodyBytesRead += used;',
      'this.bodyBytesRead += Array<number>().push(...chunk.subarray(0, used));']],
    caughtBy: ['chunk-13'],
    says: /RangeError/,
  },
  'decodes-as-a-stream': {
    mistake: 'Accepts a frame that ends in half a character.',
    harms: 'data',
    edits: [['.decode(body)', '.decode(body, {stream: true})']],
    caughtBy: ['chunk-12'],
    says: /FrameDecoder returned 1, "next"/,
  },
});
