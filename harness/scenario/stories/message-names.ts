/**
 * Messages as stories name them: by what they are, and a short digest of the rest.
 *
 * 'AppendEntries t3 prev 1/1 [2/3] #9f2c' is of term 3 and carries entry 2/3 behind entry 1/1.
 * Promises: if the code was changed, and no message has the digest any more, the oldest one that is
 * described alike is meant.
 * Read next: play-story.ts.
 */
import {ruleBrokenByMessage} from '../../raft/given/contract';
import type {RaftMessage} from '../../raft/messages';
import type {Notation} from '../../world/notation';
import {escapeControls, toAscii} from '../../world/text-layout';
import {digestOf} from './story';

export function nameOfMessage(message: RaftMessage): string {
  return `${describe(message)} #${digestOf(JSON.stringify(message))}`;
}

/** This tells identical messages apart, and still fits when other code sends another message. */
export interface SendingTime {
  readonly atMs: number;
  /** Counts from 0 among the link's messages of that time that are still under way. */
  readonly position: number;
}

export function nameBySendingTime({atMs, position}: SendingTime): string {
  return `message ${position + 1} sent at ${atMs} ms`;
}

export function readSendingTime(name: string): SendingTime | undefined {
  const found = /^message (\d+) sent at (\d+) ?ms$/.exec(name);
  if (found === null) return undefined;
  return {atMs: Number(found[2]), position: Number(found[1]) - 1};
}

/** Describes a message as the page and the terminal list it. */
export function screenText(
  {from, message}: {readonly from: string; readonly message: RaftMessage},
  notation: Notation | undefined,
): string {
  return notation?.message({...message}, from) ?? JSON.stringify(message);
}

/** Compares two descriptions. Spaces and the terminal's ASCII spellings make no difference. */
export function isSameScreenText(one: string, other: string): boolean {
  const comparable = (text: string): string => toAscii(escapeControls(text)).replaceAll(' ', '');
  return comparable(one) === comparable(other);
}

/** How well a message fits a name: 2 exactly, 1 but for its digest, 0 not at all. */
export function fits(message: RaftMessage, name: string): 0 | 1 | 2 {
  const words = name.trim().replace(/\s+/g, ' ');
  const own = nameOfMessage(message);
  // The digest stands for the whole message, however much of it the name tells.
  const [digest] = / #\w{4}$/.exec(words) ?? [];
  const isSameType = words.split(' ')[0] === message.type;
  if (own === words || (digest !== undefined && isSameType && own.endsWith(digest))) return 2;
  return withoutDigest(own) === withoutDigest(words) ? 1 : 0;
}

/** Leaves the digest out of a message's name, or of a line that ends with one. */
export function withoutDigest(name: string): string {
  return name.replace(/ #\w+$/, '');
}

/** What of a name stays the same if terms and logs become other ones. */
const LASTING = ['granted', 'refused', 'success', '[]'];

/**
 * How much a message does what the named one did, in another term or elsewhere in the log: 2 the
 * same, 1 the same but that one of them carries entries, 0 something else.
 */
export function likeness(message: RaftMessage, name: string): 0 | 1 | 2 {
  if (name.trim().split(' ')[0] !== message.type) return 0;
  const own = describe(message);
  const differs = LASTING.filter(word => own.includes(word) !== name.includes(word));
  return differs.length === 0 ? 2 : differs.join() === '[]' ? 1 : 0;
}

function describe(message: RaftMessage): string {
  const {type, term} = message;
  // A message of lab 12 may have the name of one of the kit's, and other fields.
  if (ruleBrokenByMessage(message) !== undefined) return withFields(message);
  switch (message.type) {
    case 'AppendEntries': {
      const {prevLogIndex, prevLogTerm, entries} = message;
      const places = entries.map((entry, n) => `${prevLogIndex + 1 + n}/${entry.term}`);
      return `${type} t${term} prev ${prevLogIndex}/${prevLogTerm} [${places.join(' ')}]`;
    }
    case 'AppendEntriesResults':
      return `${type} t${term} ` + (message.success
        ? `success ${message.matchIndex}` : `refused ${message.prevLogIndex}`);
    case 'RequestVoteResults':
      return `${type} t${term} ${message.voteGranted ? 'granted' : 'refused'}`;
    default:
      return term === undefined ? withFields(message) : `${type} t${term}`;
  }
}

/** Longer values say nothing to a person, and the digest tells them apart. */
const VALUE_LENGTH_MOST = 60;

/** Of another protocol: 'Prepare number=3'. */
function withFields({type, ...fields}: object & {readonly type: string}): string {
  return [type, ...Object.entries(fields).map(([name, value]) => {
    const text = typeof value === 'string' ? value : JSON.stringify(value);
    return `${name}=${text.length > VALUE_LENGTH_MOST ? '…' : text}`;
  })].join(' ');
}
