/**
 * Stories of a decoder over time: when it gives a frame, what it keeps, what it shares.
 *
 * Source: the framing of lab.ts.
 */
import {Buffer} from '../../harness/host/surroundings';
import type {Json} from '../../harness/raft';
import {lab, scenario, section} from '../../harness/scenario';
import {EncodingScript} from './encoding-script';
import {announced, message, streamOf} from './frame-stream';
import {
  ANY_CHUNKS, AT_ONCE, KEEPS_ITS_BYTES, NOT_KEPT, OWN_MEMORY, OWN_STATE, REFUSED_AT_ONCE,
} from './framing-rules';
import {FramingScript} from './framing-script';

const first = message({term: 1}).bytes;
const second = message({term: 2}).bytes;
const LONG_TEXT = 'x'.repeat(300);
const long = message(LONG_TEXT).bytes;
const MIB = 1024 * 1024;

function cutAt(bytes: Uint8Array, position: number): readonly Uint8Array[] {
  return [bytes.subarray(0, position), bytes.subarray(position)];
}

/**
 * Checks a test's preparation: these chunks give their messages while nothing disturbs the decoder.
 * A frame that is missing afterwards was not merely dropped.
 */
function expectUndisturbed(
  framing: FramingScript, messages: readonly Json[], chunks: readonly Uint8Array[],
): Promise<void> {
  const cutting = chunks.map(chunk => chunk.length);
  return framing.expectFrames(streamOf(messages.map(message)), [cutting], ANY_CHUNKS);
}

lab(2, 'network', () => {
  section('framing', 'a stream over time', () => {
    scenario('a frame is returned with the chunk that completes it', {
      points: 0.1, module: 'framing', name: 'at-once',
    }, async scene => {
      const framing = new FramingScript(scene);
      framing.makeDecoder('decoder');

      const oneAndAHalf = Buffer.concat([first, second.subarray(0, 7)]);
      await framing.expectPush('decoder', oneAndAHalf, [{message: {term: 1}}], AT_ONCE);
      await framing.expectPush('decoder', new Uint8Array(), [], AT_ONCE);
      await framing.expectPush('decoder', second.subarray(7), [{message: {term: 2}}], AT_ONCE);
    });

    scenario('reusing the memory of a chunk does not change a frame', {
      points: 0.15, module: 'framing', name: 'memory-reused',
    }, async scene => {
      const framing = new FramingScript(scene);
      const oneAndAHalf = Buffer.concat([first, second.subarray(0, 7)]);
      await expectUndisturbed(framing, [{term: 1}, {term: 2}], [oneAndAHalf, second.subarray(7)]);
      framing.makeDecoder('decoder');
      framing.keepBytes('socketBuffer', oneAndAHalf);
      await framing.expectPush('decoder', 'socketBuffer', [{message: {term: 1}}], OWN_MEMORY);

      framing.overwrite('socketBuffer');

      await framing.expectPush('decoder', second.subarray(7), [{message: {term: 2}}], OWN_MEMORY);
    });

    scenario('two connections do not mix', {
      points: 0.1, module: 'framing', name: 'two-connections',
    }, async scene => {
      const framing = new FramingScript(scene);
      await expectUndisturbed(framing, [{term: 1}, {term: 1}, LONG_TEXT], [
        ...cutAt(first, -1), ...cutAt(first, 6), ...cutAt(long, 3),
      ]);
      await expectUndisturbed(framing, [{term: 2}, {term: 2}, {term: 2}], [
        ...cutAt(second, -1), second, second,
      ]);
      framing.makeDecoder('one');
      framing.makeDecoder('other');

      await framing.expectPush('one', first.subarray(0, -1), [], OWN_STATE);
      await framing.expectPush('other', second.subarray(0, -1), [], OWN_STATE);
      await framing.expectPush('one', first.subarray(-1), [{message: {term: 1}}], OWN_STATE);
      await framing.expectPush('other', second.subarray(-1), [{message: {term: 2}}], OWN_STATE);

      await framing.expectPush('one', first.subarray(0, 6), [], OWN_STATE);
      await framing.expectPush('other', second, [{message: {term: 2}}], OWN_STATE);
      await framing.expectPush('one', first.subarray(6), [{message: {term: 1}}], OWN_STATE);

      // The two lengths differ in their third byte.
      await framing.expectPush('one', long.subarray(0, 3), [], OWN_STATE);
      await framing.expectPush('other', second, [{message: {term: 2}}], OWN_STATE);
      await framing.expectPush('one', long.subarray(3), [{message: LONG_TEXT}], OWN_STATE);
    });

    scenario('an oversize frame is refused once its length is known, and is not stored', {
      points: 0.15, module: 'framing', name: 'oversize-not-kept',
    }, async scene => {
      const framing = new FramingScript(scene, 1024);
      const chunk = new Uint8Array(MIB / 4);
      const {bytes} = announced(8 * MIB);
      framing.makeDecoder('decoder');
      framing.keepBytes('quarter', chunk);

      await framing.expectPush('decoder', bytes.subarray(0, 3), [], REFUSED_AT_ONCE);
      await framing.expectPush(
        'decoder', bytes.subarray(3), [{error: {reason: 'oversize', bytes: 8 * MIB}}],
        REFUSED_AT_ONCE);
      await framing.expectSkipped(
        'decoder', 'quarter', {times: 31, bytesAtMost: MIB, rule: NOT_KEPT});
      await framing.expectPush('decoder', 'quarter', [], NOT_KEPT);
      await framing.expectPush('decoder', first, [{message: {term: 1}}], NOT_KEPT);

      await expectUndisturbed(framing, [{term: 1}], [first]);
      framing.makeDecoder('other');
      await framing.expectPush(
        'decoder', bytes, [{error: {reason: 'oversize', bytes: 8 * MIB}}], REFUSED_AT_ONCE);
      await framing.expectPush('other', first, [{message: {term: 1}}], OWN_STATE);
    });
  });

  section('framing', 'what is sent', () => {
    scenario('a value that JSON cannot express is not sent', {
      points: 0.05, module: 'framing', name: 'no-json-text',
    }, async scene => {
      await new EncodingScript(scene).expectNotEncoded({$special: 'undefined'});
    });

    scenario('a new frame does not change an earlier one', {
      points: 0.05, module: 'framing', name: 'frames-apart',
    }, async scene => {
      await new EncodingScript(scene).expectKeepsBytes({term: 1}, {term: 2}, KEEPS_ITS_BYTES);
    });
  });
});
