/**
 * Questions that a group answers: those of movers and clients, as in the tests, and some that only
 * a real cluster has.
 *
 * Promises: a question that is not understood, or asks for a shard that there is not, never comes
 * into the log. There it would stop every server of the group.
 * Read next: ../../../guests/shards/messages.ts; group-service.ts, which answers.
 */
import type {Answer, Question} from '../../../guests/shards/messages';
import {isCount} from '../../../host/json';
import type {Json} from '../../../raft/messages';
import {RefusedRequest} from '../redis/command';
import {shardOfKey, SHARDS} from './slots';

/** Data of a shard that is too long for one entry of the log comes in parts: JSON in Base64. */
export type HeldPart = {
  readonly type: 'Hold';
  readonly shard: number;
  readonly number: number;
  /** Parts with the same name belong together. */
  readonly transfer: string;
  readonly position: number;
  readonly text: string;
};

export type GroupQuestion = Question | HeldPart
  /** As Install, with the data that is held. */
  | {
    readonly type: 'InstallHeld'; readonly shard: number; readonly number: number;
    readonly transfer: string; readonly parts: number;
  }
  | {readonly type: 'CountKeys'}
  /** Some keys from this shard on, and the first shard that has more. */
  | {readonly type: 'ListKeys'; readonly from: number; readonly count: number};

export type GroupAnswer = Answer
  | {readonly type: 'Held'}
  /** Some parts are not here any more: send them again. */
  | {readonly type: 'NotHeld'}
  | {readonly type: 'Counted'; readonly count: number}
  | {readonly type: 'Listed'; readonly keys: readonly string[]; readonly next: number | null};

type Fields = Readonly<Record<string, unknown>>;
/** Says of each field whether a value is right. */
type FieldRules = Readonly<Record<string, (value: unknown) => boolean>>;

const isText = (value: unknown): boolean => typeof value === 'string';
const isShard = (value: unknown): boolean => isCount(value) && Number(value) < SHARDS;
const isObject = (value: unknown): boolean => typeof value === 'object' && value !== null;

/** The fields that each operation of a client has beside its key. */
const OPERATIONS: Readonly<Record<string, FieldRules>> = {
  get: {}, delete: {}, set: {value: isText}, append: {value: isText},
  compareAndSet: {value: isText, expected: value => value === null || isText(value)},
};

const FIELDS: Readonly<Record<string, FieldRules>> = {
  Read: {},
  Write: {value: isConfigurations, version: isCount},
  Do: {shard: isShard, session: isSession, operation: isOperation},
  Freeze: {shard: isShard, number: isCount},
  Install: {shard: isShard, number: isCount, data: isObject},
  Drop: {shard: isShard, number: isCount},
  Hold: {shard: isShard, number: isCount, transfer: isText, position: isCount, text: isText},
  InstallHeld: {shard: isShard, number: isCount, transfer: isText, parts: isCount},
};

function fits(value: unknown, fields: FieldRules): boolean {
  return isObject(value) &&
    Object.entries(fields).every(([name, isRight]) => isRight((value as Fields)[name]));
}

function isSession(value: unknown): boolean {
  return value === null || fits(value, {clientId: isText, serial: isCount});
}

function isOperation(value: unknown): boolean {
  const {op, key} = Object(value) as Fields;
  const fields = Object.hasOwn(OPERATIONS, String(op)) ? OPERATIONS[String(op)] : undefined;
  return fields !== undefined && isText(key) && fits(value, fields);
}

function isConfigurations(value: unknown): boolean {
  const isOne = (one: unknown): boolean => fits(one, {
    number: isCount,
    shards: shards => Array.isArray(shards) && shards.length === SHARDS && shards.every(isText),
  });
  return fits(value, {current: isOne, next: next => next === null || isOne(next)});
}

/** @throws RefusedRequest if a group could not answer it. */
export function questionIn(text: string): Question {
  let question: Fields;
  try {
    question = Object(JSON.parse(text)) as Fields;
  } catch {
    throw new RefusedRequest('ERR a question to a group is JSON');
  }
  const fields = FIELDS[String(question['type'])];
  if (fields === undefined || !Object.hasOwn(FIELDS, String(question['type'])) ||
    !fits(question, fields)) {
    throw new RefusedRequest('ERR no group understands this question');
  }
  const known = question as object as Question;
  if (known.type === 'Do' && shardOfKey(known.operation.key) !== known.shard) {
    throw new RefusedRequest(`ERR this key is not in shard ${known.shard}`);
  }
  return known;
}

export function changesNothing({type}: GroupQuestion): boolean {
  return ['Read', 'CountKeys', 'ListKeys'].includes(type);
}

/** In the log of a group. */
export type GroupEntry = {
  /** No other entry has it, so that the right client is answered. */
  readonly id: string;
  /** When it was asked, by the clock of the server that led. */
  readonly atMs: number;
  readonly characters: number;
  readonly question: Json;
};
