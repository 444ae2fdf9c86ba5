/**
 * A state as a few letters: whoever has the same code gets to the same state by them.
 *
 * Read next: play/play-command.ts, which takes it.
 */
import zlib from 'node:zlib';
import {readStory} from '../protocols';
import {UnreadableStory, writeStory} from '../stories/story';
import type {AnyAct, Story} from '../stories/story';

const START = 'state-';
/** Of text. Nobody plays for so long, and few letters can stand for a lot. */
const TEXT_MOST = 1_000_000;

export function addressOf(story: Story<AnyAct>): string {
  return START + zlib.deflateRawSync(writeStory(story), {level: 9}).toString('base64url');
}

/** Undefined if it is something else. @throws UnreadableStory if a part of it is missing. */
export function storyAt(address: string): Story<AnyAct> | undefined {
  if (!address.startsWith(START)) return undefined;
  let text: string;
  try {
    const packed = Buffer.from(address.slice(START.length), 'base64url');
    text = zlib.inflateRawSync(packed, {maxOutputLength: TEXT_MOST}).toString('utf8');
  } catch {
    throw new UnreadableStory('this address of a state is cut off or mistyped');
  }
  return readStory(text);
}
