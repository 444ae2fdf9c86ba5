/**
 * Tables of frames: what a message becomes, what a stream gives, in one chunk and in any.
 *
 * Source: the framing of lab.ts. A row's stream is written as the frames that it is made of.
 */
import {lab, section, table} from '../../harness/scenario';
import type {Row} from '../../harness/scenario/language';
import type {Json} from '../../harness/raft';
import {EncodingScript} from './encoding-script';
import {
  announced, beginning, broken, byteByByte, inOneChunk, inTwoEverywhere, message, oversize,
  streamOf,
} from './frame-stream';
import type {Part} from './frame-stream';
import {ANY_CHUNKS, COSTS_NO_OTHER, DECODED, LIMIT_HINT, OFFSET_HINT} from './framing-rules';
import {FramingScript} from './framing-script';
import {hinting} from './rules';
import type {Rule} from './rules';

/** The decoder's limit, unless a row has its own. */
const FRAME_BYTES_MAX = 70_002;

interface MessageCase extends Row {
  readonly value: Json;
}

const messages: readonly MessageCase[] = [
  {value: {term: 1}, because: 'the message is an object'},
  {value: null, because: 'null is a message, too'},
  {value: 'ä', because: 'the character ä takes two bytes'},
  {value: '🚀', because: 'an emoji takes four bytes'},
  {value: 'x'.repeat(300), because: 'the length is above 255'},
  {value: 'x'.repeat(70_000), because: 'the length is above 65,535'},
  {value: 'x'.repeat(630_000), because: 'the message has 630,000 characters'},
];

interface StreamCase extends Row {
  readonly parts: readonly Part[];
  readonly hint?: string;
  /** A first frame can go wrong in many ways, so its hint depends on the way. */
  readonly hints?: Rule['hints'];
  readonly limit?: number;
}

const streams: readonly StreamCase[] = [
  {parts: [message({term: 1})], because: 'one frame',
    hints: {
      fewer: 'Does push() return a frame as soon as its last byte arrives? Does it read the ' +
        'length from the first four bytes, the most significant first?',
      more: 'What does the decoder reset when a frame is complete?',
      other: `Which bytes does push() decode, and does it return {message}? ${OFFSET_HINT}`,
    }},
  {parts: [message('a'), message('b'), message('c')], because: 'three frames back to back',
    hint: 'When a frame is complete, what happens to the bytes after it in the same chunk?'},
  {parts: [message(null), message(false), message(0), message('')],
    because: 'null, false, 0 and "" are messages',
    hint: 'How does your code tell "no message" from `false`, `0` or `\'\'`?'},
  {parts: [message('ä🚀'), message('x'.repeat(300))],
    because: 'the length counts bytes, not characters'},
  {parts: [beginning(message('a'), 6)], because: 'an incomplete frame is not returned yet',
    hint: 'Does your code treat the end of a chunk as the end of a frame?'},
  {parts: [broken(''), message('next')], because: 'an empty frame is not valid JSON',
    hint: 'When is a frame of 0 bytes complete, and what happens to the rest of the chunk?'},
  {parts: [broken('{"term":'), message('next')], because: 'half an object is not valid JSON',
    hint: 'What happens to the rest of the chunk when JSON.parse throws?'},
  {parts: [broken([0x22, 0xff, 0x22]), message('next')],
    because: 'a frame has a byte that is not valid UTF-8',
    hint: 'What does a text decoder do with bytes that are not valid UTF-8, unless told to be ' +
      'strict?'},
  {parts: [message('x'.repeat(70_000)), message('next')],
    because: 'a frame exactly at the size limit is allowed', hint: LIMIT_HINT},
  {parts: [oversize(FRAME_BYTES_MAX + 1), message('next')],
    because: 'a frame one byte above the limit is oversize',
    hint: 'How many bytes are skipped, and what happens to the rest of the chunk?'},
  {parts: [message('a'), announced(2 ** 32 - 1)],
    because: 'a length of almost 4 GiB must not be read as a negative number',
    hint: 'Is the length read as unsigned, and checked before any memory is allocated?'},
  {parts: [broken([0x31, 0xc3]), message('next')],
    because: 'a frame ends in the middle of a character',
    hint: 'Does your text decoder keep bytes of one frame for the next?'},
  {parts: [message('x'.repeat(630_000))], limit: 1_000_000, because: 'a chunk can be very large',
    hint: 'What does push(...bytes) do with very many bytes?'},
];

const splits: readonly StreamCase[] = [
  {parts: [message({term: 1})], because: 'inside the length or the body'},
  {parts: [message('ä🚀')], because: 'in the middle of a character'},
  {parts: [message('x'.repeat(258))], because: 'inside a length above 255'},
  {parts: [message('a'), message('b')], because: 'between two frames'},
  {parts: [broken(''), broken('{'), message('next')],
    because: 'around frames that are not valid JSON'},
];

/** Its limit is low, so that a frame above it can be cut everywhere. */
const oversizeSplits: readonly StreamCase[] = [
  {parts: [message('a'), oversize(9), message('next')], because: 'it is between two valid frames'},
  {parts: [oversize(9), oversize(40), message('next')], because: 'another one follows it'},
];

lab(2, 'network', () => {
  section('framing', 'encoding', () => {
    table('a frame holds the length and then the message', {
      points: 0.25, module: 'framing', name: 'encode',
    }, messages, async (scene, {value}) => {
      await new EncodingScript(scene).expectEncoded(value);
    });
  });

  section('framing', 'decoding', () => {
    table('the decoder reads all frames in one chunk', {
      points: 0.4, module: 'framing', name: 'chunk',
    }, streams, async (scene, {parts, hint, hints, limit = FRAME_BYTES_MAX}) => {
      const stream = streamOf(parts);
      const rule = hints === undefined ? hinting(DECODED, hint) : {...DECODED, hints};
      await new FramingScript(scene, limit).expectFrames(stream, [inOneChunk(stream)], rule);
    });

    table('the frames are the same wherever the stream is split', {
      points: 0.45, module: 'framing', name: 'split',
    }, splits, async (scene, {parts}) => {
      const stream = streamOf(parts);
      await new FramingScript(scene, FRAME_BYTES_MAX)
        .expectFrames(stream, [...inTwoEverywhere(stream), byteByByte(stream)], ANY_CHUNKS);
    });

    table('an oversize frame is skipped, wherever the stream is split', {
      points: 0.2, module: 'framing', name: 'oversize-split',
    }, oversizeSplits, async (scene, {parts}) => {
      const stream = streamOf(parts);
      await new FramingScript(scene, 8)
        .expectFrames(stream, [...inTwoEverywhere(stream), byteByByte(stream)], COSTS_NO_OTHER);
    });
  });
});
