/**
 * The words that tests of FrameDecoder are written in: chunks go in, frames come out.
 *
 * Promises: a failure shows the stream, the chunks that it came in, and what each of them gave.
 * Read next: frame-stream.ts, frame-words.ts; 07-frames.spec.ts.
 */
import {isDeepStrictEqual} from '../../harness/host/surroundings';
import type {Frame} from '../../harness/raft';
import type {Scene} from '../../harness/scenario/definition';
import {canonical} from '../1-log/log-notation';
import {cutInto, message} from './frame-stream';
import type {Cutting, Stream} from './frame-stream';
import {
  bytesOf, contrastFrames, cuttingWords, framesIn, framesWords, hexWords, pushFacts,
} from './frame-words';
import {LIMIT_HINT} from './framing-rules';
import {hintForMisreading} from './misread-frames';
import {symptomOf} from './network-words';
import {RecordedScript} from './recorded-script';
import type {BrokenRule, ToldOperation} from './recorded-script';
import {hinting} from './rules';
import type {Rule} from './rules';

const LENGTH_BYTES = 4;

export class FramingScript extends RecordedScript {
  /** @param frameBytesMax the decoders' limit; their own default if absent. */
  constructor(scene: Scene, private readonly frameBytesMax?: number) {
    super(scene);
  }

  makeDecoder(as: string): void {
    const {frameBytesMax} = this;
    const limits = frameBytesMax === undefined ? {} : {arguments: [{frameBytesMax}]};
    this.add({
      operation: {construct: 'FrameDecoder', as, ...limits}, told: `creates ${as}`, silent: true,
    });
  }

  /** Names bytes, so that a test can change them afterwards. */
  keepBytes(as: string, bytes: Uint8Array): void {
    this.add({
      operation: {make: bytesOf(bytes), as}, told: `creates ${as} of ${bytes.length} bytes`,
    });
  }

  /** Overwrites kept bytes, as a socket does that uses its buffer again. */
  overwrite(name: string): void {
    this.add({
      operation: {call: 'fill', on: name, arguments: [0x2a], as: 'filled'},
      told: `fills ${name} with other bytes`,
    });
  }

  /** Pushes bytes, kept ones or others, and judges what this push alone gives. */
  async expectPush(
    decoder: string, chunk: Uint8Array | string, awaited: readonly Frame[], rule: Rule,
  ): Promise<void> {
    const found = framesIn(await this.ask(pushing(decoder, chunk)));
    if (isDeepStrictEqual(found, awaited)) return;
    const sides = contrastFrames(found, awaited);
    this.break(rule, {
      what: {
        text: `FrameDecoder.push returned ${sides.found}`,
        storedAs: `FrameDecoder.push gave ${framesWords(found)}`,
      },
      facts: [
        {who: 'this chunk', what: `returned ${sides.found}`},
        {who: 'expected', what: sides.awaited},
      ],
      ...this.classify(found, awaited, rule),
    });
  }

  /** Feeds a stream to a new decoder for each cutting, and judges all that comes out. */
  async expectFrames(stream: Stream, cuttings: readonly Cutting[], rule: Rule): Promise<void> {
    const said = cuttings.length === 1 ? '' : `, cut in ${cuttings.length} ways`;
    this.scene.world.act(`the stream ${hexWords(stream.bytes)}${said}`, {kind: 'stream', cuttings});
    for (const cutting of cuttings) {
      this.makeDecoder('decoder');
      for (const chunk of cutInto(stream, cutting)) {
        this.add({...pushing('decoder', chunk), silent: true});
      }
    }
    const answers = [...await this.runAll()];
    const runs = cuttings.map(cutting =>
      ({cutting, pushes: answers.splice(0, 1 + cutting.length).slice(1).map(framesIn)}));
    const wrong = runs.filter(({pushes}) => !isDeepStrictEqual(pushes.flat(), stream.frames));
    const [first] = wrong;
    if (first === undefined) return;
    // A cutting that only loses a message must not hide one in which the stream is misread.
    const misread = wrong.find(({pushes}) => !staysInStep(pushes.flat(), stream.frames));
    const {cutting, pushes} = misread ?? first;
    const {hint} = this.classify(first.pushes.flat(), stream.frames, rule);
    const isSplit = first.cutting.filter(length => length > 0).length > 1;
    const seen = hintForMisreading(first.pushes.flat(), stream.frames, {isSplit});
    this.refuse(stream, cutting, {pushes, rule: hinting(rule, seen ?? hint)});
  }

  private refuse(
    stream: Stream, cutting: Cutting,
    {pushes, rule}: {readonly pushes: readonly (readonly Frame[])[]; readonly rule: Rule},
  ): never {
    const found = pushes.flat();
    const chunks = cutting.length === 1 ? 'in one chunk' : `cut into ${cuttingWords(cutting)}`;
    const input = `${stream.bytes.length} bytes ${chunks}`;
    const sides = contrastFrames(found, stream.frames);
    this.break(rule, {
      what: {
        text: `FrameDecoder returned ${sides.found} for ${input}`,
        storedAs: `FrameDecoder gave ${framesWords(found)} for ${input}`,
      },
      facts: [
        ...pushFacts(cutInto(stream, cutting), pushes),
        {who: 'in total', what: sides.found},
        {who: 'expected', what: sides.awaited},
      ],
      ...this.classify(found, stream.frames, rule),
    });
  }

  /** Chooses the hint for wrong frames, and the form that says what they harm. */
  private classify(
    found: readonly Frame[], awaited: readonly Frame[], rule: Rule,
  ): Pick<BrokenRule, 'compared' | 'hint' | 'form'> {
    const compared = {actual: found, expected: awaited};
    const hint = rule.hints?.[symptomOf(found.map(canonical), awaited.map(canonical))];
    // No message is harmed if only the reports of errors differ.
    if (haveSameMessages(found, awaited)) return {compared, hint, form: 'errors'};
    const notRefused = awaited.filter((frame, n) => !this.isRefusedAtLimit(frame, found[n]));
    if (haveSameMessages(found, notRefused)) return {compared, hint: LIMIT_HINT, form: 'limit'};
    if (!staysInStep(found, awaited)) return {compared, hint};
    const isRefusing = found.some(frame => !awaited.some(right => isDeepStrictEqual(frame, right)));
    return {compared, hint, form: isRefusing ? 'refused' : 'lost'};
  }

  /** A frame is at the limit if it fills it, with or without the four bytes of its length. */
  private isRefusedAtLimit(awaited: Frame, found: Frame | undefined): boolean {
    const {frameBytesMax} = this;
    if (frameBytesMax === undefined || !('message' in awaited)) return false;
    const {error} = Object(found) as {readonly error?: {readonly reason?: unknown} | null};
    return error?.reason === 'oversize' && message(awaited.message).bytes.length >= frameBytesMax;
  }

  /** Pushes kept bytes many times into an oversize frame, and weighs what the decoder holds. */
  async expectSkipped(
    decoder: string, chunk: string, {times, bytesAtMost, rule}: {
      readonly times: number; readonly bytesAtMost: number; readonly rule: Rule;
    },
  ): Promise<void> {
    this.scene.world.act(`${decoder}.push(${chunk}) ${times} times`, {kind: 'push', times});
    for (let n = 0; n < times; n++) this.add({...pushing(decoder, chunk), silent: true});
    const told = (await this.runAll()).slice(-times).flatMap(framesIn);
    const held = await this.weigh(decoder);
    if (told.length === 0 && held <= bytesAtMost) return;
    this.break(rule, {
      what: told.length > 0
        ? `FrameDecoder gave ${framesWords(told)} for bytes that it skips`
        : `FrameDecoder holds ${held} bytes in the middle of an oversize frame`,
      facts: [
        {who: decoder, what: `returned ${framesWords(told)} and holds ${held} bytes`},
        {who: 'expected', what: `no frame, and at most ${bytesAtMost} bytes held`},
      ],
      hint: rule.hints?.other,
    });
  }

  private async weigh(decoder: string): Promise<number> {
    const answer = await this.ask({
      operation: {weigh: decoder}, told: `weighs ${decoder}`, silent: true,
    });
    return 'value' in answer ? Number(answer.value) : NaN;
  }
}

/**
 * True if the decoder only leaves out or refuses whole frames. An error of any other size shows
 * that it has lost its place in the stream, so it may take a part of a message for a message.
 */
function staysInStep(found: readonly Frame[], awaited: readonly Frame[]): boolean {
  let next = 0;
  return found.every(frame => {
    const position = awaited.findIndex((right, n) => n >= next && standsFor(frame, right));
    next = position + 1;
    return position !== -1;
  });
}

function standsFor(found: Frame, awaited: Frame): boolean {
  if (isDeepStrictEqual(found, awaited)) return true;
  const {error} = Object(found) as {readonly error?: {readonly bytes?: unknown} | null};
  const bytes = 'error' in awaited
    ? awaited.error.bytes : message(awaited.message).bytes.length - LENGTH_BYTES;
  return error?.bytes === bytes;
}

function haveSameMessages(found: readonly Frame[], awaited: readonly Frame[]): boolean {
  const [mine, right] = [found, awaited].map(all => all.filter(one => !('error' in Object(one))));
  return isDeepStrictEqual(mine, right);
}

/** @param chunk bytes, or the name of kept ones. */
function pushing(decoder: string, chunk: Uint8Array | string): ToldOperation {
  const isName = typeof chunk === 'string';
  return {
    operation: {
      call: 'push', on: decoder, arguments: [isName ? {$ref: chunk} : bytesOf(chunk)],
    },
    told: `${decoder}.push(${isName ? chunk : hexWords(chunk)})`,
  };
}
