/**
 * Takes a stream of bytes apart into its messages.
 *
 * This is done here a second time, on purpose: what a test awaits must not come from the code under
 * test.
 * Read next: d-wire.ts; d-undelivered.ts.
 */
import {Buffer} from '../../harness/host/surroundings';
import type {Json} from '../../harness/raft';

const LENGTH_BYTES = 4;
export const HALF = 'half a frame';
export const NO_JSON = 'no JSON';

/** The messages in a stream; HALF or NO_JSON where there is no message. */
export function messagesIn(stream: string): readonly Json[] {
  const bytes = Buffer.from(stream, 'latin1');
  const messages: Json[] = [];
  for (let at = 0; at < bytes.length;) {
    const length = at + LENGTH_BYTES > bytes.length ? Infinity : bytes.readUInt32BE(at);
    const end = at + LENGTH_BYTES + length;
    if (end > bytes.length) return [...messages, HALF];
    messages.push(parsed(bytes.toString('utf8', at + LENGTH_BYTES, end)));
    at = end;
  }
  return messages;
}

function parsed(text: string): Json {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return NO_JSON;
  }
}
