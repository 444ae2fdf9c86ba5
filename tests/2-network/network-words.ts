/**
 * How received messages and events are written in a failure, and how two lists of them differ.
 *
 * Promises: one notation everywhere: "a" from S1 for what was received, sent S1 → S2 "a" for what
 * a debug log was told.
 * Read next: rules.ts, whose hints go by the symptom.
 */
import {isDeepStrictEqual} from '../../harness/host/surroundings';
import type {Json, NetworkEvent} from '../../harness/raft';
import {canonical} from '../1-log/log-notation';
import {ITEMS_SHOWN} from './first-difference';
import {shown} from './recorded-script';
import type {Symptom} from './rules';

export interface Received {
  readonly from: string;
  readonly message: Json;
}

export function receivedWords(received: Received): string {
  return `${shown(received.message)} from ${String(received.from)}`;
}

/** '"a" from S1, "b" from S1', or 'nothing'; of a long list its first few and its length. */
export function listWords(messages: readonly Received[]): string {
  if (messages.length === 0) return 'nothing';
  const first = messages.slice(0, ITEMS_SHOWN).map(receivedWords).join(', ');
  return messages.length <= ITEMS_SHOWN ? first : `${first} … (${messages.length} messages)`;
}

export function eventWords({what, from, to, message}: NetworkEvent): string {
  return `${what} ${from} → ${to} ${shown(message)}`;
}

/** How two lists of messages differ, or undefined if they do not. */
export function compareLists(
  found: readonly Received[], awaited: readonly Received[],
): Symptom | undefined {
  const [mine, right] = [found.map(senderAndMessage), awaited.map(senderAndMessage)];
  if (isDeepStrictEqual(mine, right)) return undefined;
  return symptomOf(mine.map(canonical), right.map(canonical));
}

/** A network may add fields of its own beside these two. */
export function senderAndMessage({from, message}: Received): Received {
  return {from, message};
}

/** More than awaited, fewer, the same in another order, or something else. */
export function symptomOf(found: readonly string[], awaited: readonly string[]): Symptom {
  const extra = without(found, awaited).length;
  const missing = without(awaited, found).length;
  if (extra === 0 && missing === 0) return 'order';
  if (missing === 0) return 'more';
  return extra === 0 ? 'fewer' : 'other';
}

function without(list: readonly string[], taken: readonly string[]): readonly string[] {
  const left = [...taken];
  return list.filter(one => {
    const at = left.indexOf(one);
    if (at !== -1) left.splice(at, 1);
    return at === -1;
  });
}
