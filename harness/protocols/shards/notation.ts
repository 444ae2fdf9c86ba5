/**
 * How messages of this lab are told: `freeze shard 0 for 2`, `3: G1 G1 G2`.
 *
 * Read next: world/plain-notation.ts.
 */
import type {Configuration, Configurations, ShardsMessage} from '../../guests/shards/messages';
import {kvModel} from '../../linearizability/kv-model';
import {fieldsOf, shortValue} from '../../world/notation';
import type {Fields, Notation} from '../../world/notation';
import {plainNotation} from '../../world/plain-notation';
import {kvOperationText} from '../raft/describe-kv';
import {raftNotation} from '../raft/notation';

const tableTitle = 'Who holds which shard';

export const notation: Notation = {
  ...plainNotation, tableTitle, command: performed,
  message: message => told(message as object as ShardsMessage),
};

/** Tells worlds in which groups have servers, too: these speak Raft, and their fronts ask them. */
export const notationWithServers: Notation = {
  ...raftNotation, tableTitle,
  message: (message, from) => told(message as object as ShardsMessage) ?? passedOn(message) ??
    raftNotation.message(message, from),
};

/** The arguments of a client's `perform`: 'append "a" to x, in shard 0'. */
function performed(given: unknown): string | null {
  const {shard, operation} = Object(given) as Fields;
  return operation === undefined ? null
    : `${kvOperationText(operation)}, in shard ${shortValue(shard)}`;
}

function passedOn({type, serial, operation, outcome}: Fields): string | null {
  const {question} = Object(operation) as {readonly question?: ShardsMessage};
  if (type === 'KvRequest' && question !== undefined) {
    return `#${shortValue(serial)} for the log: ${told(question) ?? shortValue(question)}`;
  }
  const answer = type === 'KvResults' && typeof outcome === 'string' ? fieldsOf(outcome) : null;
  return answer === null ? null
    : `#${shortValue(serial)} ${told(answer as object as ShardsMessage) ?? shortValue(outcome)}`;
}

function told(message: ShardsMessage): string | null {
  switch (message.type) {
    case 'Read': return 'read';
    case 'Stands': return `${valueInWords(message.value)} (version ${message.version})`;
    case 'Write': return `write ${valueInWords(message.value)}, if version ${message.version}`;
    case 'Written': return message.isWritten ? 'written' : 'not written: it has another version';
    case 'Do': {
      const {shard, session, operation} = message;
      const who = session === null ? '' : ` (${session.clientId}, command ${session.serial})`;
      return `shard ${shard}: ${kvModel.describeInput(operation)}${who}`;
    }
    case 'Done': return message.ok ? `done: ${shortValue(message.outcome)}` : 'not served here';
    case 'Freeze': return `freeze shard ${message.shard} for ${message.number}`;
    case 'Frozen': return message.data === null ? 'nothing to hand over' : shortValue(message.data);
    case 'Install': return `install shard ${message.shard} for ${message.number}`;
    case 'Installed': return 'installed';
    case 'Drop': return `drop shard ${message.shard} for ${message.number}`;
    case 'Dropped': return 'dropped';
    default: return null;
  }
}

/** Tells the value of the register: the id of a client, or configurations. */
function valueInWords(value: unknown): string {
  const {current, next} = Object(value) as Partial<Configurations>;
  if (current === undefined) return value === null ? 'nobody' : String(value);
  return `current ${inWords(current)}${next === undefined || next === null ? ''
    : `, next ${inWords(next)}`}`;
}

/** `2: G1 G2`; of many shards, those of each group: `2: G1 0 2 4, G2 1 3 5`. */
export function inWords({number, shards}: Configuration): string {
  if (shards.length <= SHOWN_IN_ORDER) return `${number}: ${shards.join(' ')}`;
  const groups = [...new Set(shards)].sort();
  return `${number}: ${groups.map(group => [
    group, ...shards.flatMap((one, shard) => one === group ? [shard] : []),
  ].join(' ')).join(', ')}`;
}

const SHOWN_IN_ORDER = 4;
