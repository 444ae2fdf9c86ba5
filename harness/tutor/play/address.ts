/**
 * Packs a story into an address, which leads anyone with the same code to the same state.
 *
 * An address is `state-v2-`, the deflated story in base64url, and a checksum. The first version had
 * only `state-` and the story. No deflated text begins with 'v2', so the two cannot be confused.
 * Read next: play/play-command.ts and extras/site/engine/live-cluster.ts, which take it.
 */
import {Inflate, deflateSync, strToU8} from 'fflate';
import {Buffer, hexDigest} from '../../host/surroundings';
import {readStory} from '../../protocols';
import {UnreadableStory, durationOfActs, writeStory} from '../../scenario/stories/story';
import type {AnyAct, Story} from '../../scenario/stories/story';

const START = 'state-';
const VERSION = 'v2-';
const CHECKSUM_LENGTH = 8;
/** A story's text is limited, because a short address can inflate to a huge one. */
const TEXT_MOST = 1_000_000;
const DURATION_MS_MAX = 3_600_000;
/** Deflate expands by about 1,000 at most, so one piece cannot go far beyond the limit. */
const PIECE_BYTES = 1_000;

const DAMAGED = 'this address of a state is cut off or mistyped';
export const TOO_LONG = 'this address holds a run that is too long to repeat';

export function addressOf(story: Story<AnyAct>): string {
  const packed = Buffer.from(deflateSync(strToU8(writeStory(story)), {level: 9}));
  // The browser's Buffer reads base64url, but cannot write it.
  const letters = packed.toString('base64')
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');
  return START + VERSION + letters + checksum(letters);
}

/** Undefined if it is something else. @throws UnreadableStory if it is damaged or too long. */
export function storyAt(address: string): Story<AnyAct> | undefined {
  if (!address.startsWith(START)) return undefined;
  if (address.length > TEXT_MOST) throw new UnreadableStory(TOO_LONG);
  const letters = checkedLetters(address.slice(START.length));
  const story = readStory(inflateText(Buffer.from(letters, 'base64')));
  // The first version had no limit on time, and its addresses must still open.
  if (!address.startsWith(START + VERSION)) return story;
  if (durationOfActs(story.acts) > DURATION_MS_MAX) throw new UnreadableStory(TOO_LONG);
  return story;
}

function checksum(letters: string): string {
  return hexDigest('sha256', [letters]).slice(0, CHECKSUM_LENGTH);
}

function checkedLetters(body: string): string {
  if (!body.startsWith(VERSION)) return body;
  const letters = body.slice(VERSION.length, -CHECKSUM_LENGTH);
  if (!body.endsWith(checksum(letters))) throw new UnreadableStory(DAMAGED);
  return letters;
}

function inflateText(packed: Uint8Array): string {
  const pieces: Buffer[] = [];
  let bytes = 0;
  const inflate = new Inflate(piece => {
    pieces.push(Buffer.from(piece));
    bytes += piece.length;
  });
  for (let start = 0; start < packed.length; start += PIECE_BYTES) {
    const end = start + PIECE_BYTES;
    try {
      inflate.push(packed.subarray(start, end), end >= packed.length);
    } catch {
      throw new UnreadableStory(DAMAGED);
    }
    if (bytes > TEXT_MOST) throw new UnreadableStory(TOO_LONG);
  }
  const text = Buffer.concat(pieces).toString('utf8');
  if (!text.startsWith('lab ')) throw new UnreadableStory(DAMAGED);
  return text;
}
