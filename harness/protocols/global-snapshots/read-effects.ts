/**
 * Where what a server of lab 8 says enters the typed world: it is held against its shape here.
 *
 * The given half does so before; but a process that was taken over writes what it likes.
 * Promises: what is of no known shape ends the run, and the server that said it is to blame.
 * Read next: protocols/raft/cluster/read-effects.ts, the same of Raft.
 */
import type {Part} from '#solution/global-snapshots/snapshots';
import {refuseBox} from '../../cluster/refuse-box';
import type {Speaker} from '../../cluster/refuse-box';
import type {Message} from '../../guests/global-snapshots/links';
import type {BoxId, WireText} from '../../host/box';
import {acrossBox, isCount, isRecord} from '../../host/json';

export interface Changed {
  readonly tokens?: number;
  /** Parts of snapshots that were finished, by the snapshots' names. */
  readonly parts: readonly (readonly [snapshot: string, part: Part])[];
}

/** @throws LabFailure */
export function readMessage(text: WireText, to: BoxId, speaker: Speaker): Message {
  const message: unknown = JSON.parse(text);
  if (isRecord(message) && isCount(message['number'])) {
    const {type, count, snapshot} = message;
    if (type === 'Tokens' && isCount(count)) return acrossBox<Message>(message);
    if (type === 'Marker' && typeof snapshot === 'string') return acrossBox<Message>(message);
  }
  return refuseBox(speaker, {
    did: `sent ${to}`, what: message, rule: 'servers send tokens and markers only',
  });
}

/** @throws LabFailure */
export function readChanged(text: WireText, speaker: Speaker): Changed {
  const changed: unknown = JSON.parse(text);
  if (!isRecord(changed)) return refuse(changed, speaker);
  const {tokens} = changed;
  const parts = Object.entries(changed).filter(([name]) => name.startsWith('snapshot '))
    .map(([name, part]) => [name.slice('snapshot '.length), part] as const);
  const isRight = (tokens === undefined || Number.isSafeInteger(tokens)) &&
    parts.every((named): named is readonly [string, Part] => isPart(named[1]));
  if (!isRight) return refuse(changed, speaker);
  return {
    ...tokens === undefined ? {} : {tokens: tokens as number},
    parts,
  };
}

export function isPart(part: unknown): part is Part {
  if (!isRecord(part) || !isCount(part['tokens'])) return false;
  const {underWay} = part;
  return isRecord(underWay) && Object.values(underWay).every(messages =>
    Array.isArray(messages) && messages.every(isCount));
}

function refuse(what: unknown, speaker: Speaker): never {
  return refuseBox(speaker, {
    did: 'reported', what, rule: 'its tokens are a whole number, and so is all in a snapshot',
    cause: 'fault',
  });
}
