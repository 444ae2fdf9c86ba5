/**
 * Hints for a decoder that takes a length or a body from the wrong bytes.
 *
 * Promises: a hint comes from the first wrong frame, and not from the purpose of the test.
 * Read next: framing-script.ts.
 */
import {Buffer, isDeepStrictEqual} from '../../harness/host/surroundings';
import type {Frame} from '../../harness/raft';
import {firstUnequalPosition} from './first-difference';
import {message} from './frame-stream';
import {OFFSET_HINT} from './framing-rules';

const LENGTH_BYTES = 4;

/** Returns undefined if the frames show no such mistake. */
export function hintForMisreading(
  found: readonly Frame[], awaited: readonly Frame[], {isSplit}: {readonly isSplit: boolean},
): string | undefined {
  const position = firstUnequalPosition(found, awaited);
  const [wrong, right] = [found[position], awaited[position]];
  if (right === undefined || !('message' in right)) return undefined;
  if (!isSplit && position > 0 && isDeepStrictEqual(wrong, awaited[0])) {
    return `The first frame came again. From which bytes is a later one read? ${OFFSET_HINT}`;
  }

  const {error} = Object(wrong) as {readonly error?: {readonly bytes?: unknown} | null};
  const header = Buffer.from(message(right.message).bytes.subarray(0, LENGTH_BYTES));
  const announced = header.readUInt32BE();
  // A decoder that has lost its place in a bad frame needs the hint about that frame.
  const followsError = awaited.slice(0, position).some(frame => 'error' in frame);
  if (typeof error?.bytes !== 'number' || error.bytes === announced || followsError) {
    return undefined;
  }
  const finding = `The error has the length ${error.bytes}, but that frame announces ${announced}.`;
  if (error.bytes === header.readUInt32LE()) {
    return `${finding} Which byte of the length comes first?`;
  }
  const question = isSplit
    ? 'Does the decoder keep the first bytes of a length, and wait until it has all four?'
    : 'From which four bytes is the length read?';
  return `${finding} ${question} ${OFFSET_HINT}`;
}
