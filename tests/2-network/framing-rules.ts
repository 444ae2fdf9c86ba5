/**
 * The rules of framing that tests hold it to.
 *
 * Source: harness/raft/network-interface.ts and the doc comments of framing.ts.
 * Read next: framing-script.ts.
 */
import type {Rule} from './rules';

const SOURCE = 'framing.ts';

export const LIMIT_HINT = 'Is the length compared with > or with >=, and without its own four ' +
  'bytes?';

export const OFFSET_HINT = 'If you use bytes.buffer, as for a DataView, add bytes.byteOffset. A ' +
  'Buffer or a subarray may begin in the middle of its buffer.';

export const ENCODED: Rule = {
  id: 'frames-have-length-and-json',
  rule: 'a frame is the length of the JSON in bytes (four bytes, big-endian), followed by the JSON',
  why: 'The receiver reads these four bytes first, and then waits for exactly that many bytes. ' +
    'If the length is off by one, no later frame can be read.',
  source: SOURCE,
};

export const KEEPS_ITS_BYTES: Rule = {
  id: 'frames-keep-their-bytes',
  rule: 'a frame must not change when the next one is encoded',
  why: 'A socket may send a frame long after encodeFrame has returned.',
  source: SOURCE,
  hints: {other: 'Do two frames share one buffer?'},
};

export const NO_JSON_TEXT: Rule = {
  id: 'frames-refuse-what-is-no-json',
  rule: 'a value that JSON cannot encode must cause a TypeError',
  why: 'The receiver would get a frame that it cannot read, and nobody would know where it came ' +
    'from.',
  source: SOURCE,
};

export const DECODED: Rule = {
  id: 'frames-come-back-in-order',
  rule: 'the decoder must return each frame once, in order, and an error for each invalid one',
  why: 'A connection is a stream of bytes. Only the lengths say where one message ends and the ' +
    'next begins.',
  source: SOURCE,
};

export const COSTS_NO_OTHER: Rule = {
  id: 'frames-cost-no-others',
  rule: 'only the oversize frame may be lost, no matter how the stream is split',
  why: 'One bad message may come from a bug or an attacker. The messages after it are still valid.',
  source: SOURCE,
  hints: {
    fewer: 'How many bytes of a chunk belong to the oversize frame, and what becomes of the rest?',
    more: 'Do you return the error again for every chunk of the frame?',
    other: 'Are all bytes of an oversize frame skipped before the next length is read?',
  },
};

export const ANY_CHUNKS: Rule = {
  id: 'frames-in-any-chunks',
  rule: 'the same frames must come out, no matter how the stream is split',
  why: 'TCP delivers bytes as they arrive: half a length, a part of a character, or three frames ' +
    'and the beginning of a fourth. This is rare on one machine, and common under load.',
  source: SOURCE,
  hints: {
    fewer: 'What does the decoder remember when a chunk ends in the middle of a length, or of a ' +
      'body?',
    more: 'What does the decoder reset when a frame is complete?',
    other: 'Are bytes turned into text before all bytes of the frame are there?',
  },
};

export const AT_ONCE: Rule = {
  id: 'frames-at-once',
  rule: 'push() must return each frame as soon as it is complete',
  why: 'A follower that holds a complete message back until more bytes come may wait for a ' +
    'leader that waits for its answer.',
  source: SOURCE,
  hints: {fewer: 'Does a complete frame wait for the bytes that follow it?'},
};

export const REFUSED_AT_ONCE: Rule = {
  id: 'frames-too-long-are-refused-at-once',
  rule: 'an oversize frame must be reported once, as soon as its length is known',
  why: 'A decoder that waits for the body either stores bytes that it is going to reject, or ' +
    'waits forever.',
  source: SOURCE,
  hints: {
    fewer: 'Do you compare the length with the limit before the body has arrived?',
    more: 'Do you return the error again for every chunk that is skipped?',
  },
};

export const NOT_KEPT: Rule = {
  id: 'frames-too-long-are-not-kept',
  rule: 'the bytes of an oversize frame must be counted and skipped, not stored',
  why: 'Anybody who can connect could fill the server\'s memory by announcing a frame of 4 GiB.',
  source: SOURCE,
  hints: {other: 'What happens to a chunk that lies wholly inside an oversize frame?'},
};

export const OWN_MEMORY: Rule = {
  id: 'frames-own-their-memory',
  rule: 'the caller may reuse a chunk\'s memory',
  why: 'Sockets reuse their buffers. If you keep only a view of half a frame, the next chunk ' +
    'overwrites it.',
  source: SOURCE,
  hints: {
    other: 'Are the bytes of an unfinished frame a copy, or a view (subarray) of the chunk?',
    fewer: 'Are the bytes of an unfinished frame a copy, or a view (subarray) of the chunk?',
  },
};

export const OWN_STATE: Rule = {
  id: 'decoders-share-nothing',
  rule: 'decoders of different connections must not share state',
  why: 'A server has a connection to every other server, and their chunks arrive interleaved.',
  source: SOURCE,
  hints: {
    other: 'Do you keep anything outside the class, or in a static field?',
    fewer: 'Do you keep anything outside the class, or in a static field?',
    more: 'Do you keep anything outside the class, or in a static field?',
  },
};
