/**
 * What clients and servers of the key/value store say to each other, in a few words.
 *
 * Paper: §8. A client's n-th operation is written '#n', so that a retry is seen to be one.
 * Promises: describes whatever was sent, however wrong; never throws.
 * Read next: notation.ts, which uses it.
 */
import {isRecord} from '../../host/json';
import type {Fields} from '../../world/notation';
import {shortValue} from '../../world/notation';
import {cut} from '../../world/text-layout';

const VALUE_SHOWN = 30;

/** 'KvRequest #3 append "a" to x (C1-k3f9)'. */
export function kvRequest(message: Fields): string {
  return `KvRequest #${shortValue(message['serial'])} ${kvOperationText(message['operation'])} ` +
    `(${shortValue(message['clientId'])})`;
}

/** 'KvResults #3: 5 (C1-k3f9)', or 'KvResults #3: refused, names S2 (C1-k3f9)'. */
export function kvResults({clientId, serial, ok, outcome, leaderHint}: Fields): string {
  const known = leaderHint === null || leaderHint === undefined
    ? 'knows no leader' : `names ${shortValue(leaderHint)}`;
  const said = ok === true ? quoted(outcome) : `refused, ${known}`;
  return `KvResults #${shortValue(serial)}: ${said} (${shortValue(clientId)})`;
}

/** 'append "a" to x (C1-k3f9 #3)' for a command of the key/value store, null for any other. */
export function kvCommand(command: unknown): string | null {
  if (!isRecord(command) || !isRecord(command['operation'])) return null;
  const {session} = command;
  const who = !isRecord(session) ? 'no session'
    : `${shortValue(session['clientId'])} #${shortValue(session['serial'])}`;
  return `${kvOperationText(command['operation'])} (${who})`;
}

/** 'append "a" to x'. */
export function kvOperationText(given: unknown): string {
  if (!isRecord(given)) return shortValue(given);
  const {op, expected} = given;
  const key = shortValue(given['key']);
  const value = quoted(given['value']);
  switch (op) {
    case 'set': return `set ${key} = ${value}`;
    case 'append': return `append ${value} to ${key}`;
    case 'compareAndSet': return `set ${key} = ${value} if it is ${quoted(expected)}`;
    default: return `${shortValue(op)} ${key}`;
  }
}

/** Outcomes and values as JSON: null is an absent key, and "1" is not 1. */
function quoted(value: unknown): string {
  return cut(JSON.stringify(value) ?? '?', VALUE_SHOWN);
}
