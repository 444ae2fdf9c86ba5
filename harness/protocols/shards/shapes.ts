/**
 * Shapes of all messages between the boxes of this lab.
 *
 * Read next: cluster/shape-watch.ts, which holds it against this; guests/shards/messages.ts.
 */
import type {FieldRule, Shapes} from '../../cluster/shape-watch';
import type {Configurations} from '../../guests/shards/messages';
import {isCount} from '../../host/json';

const isText = (value: unknown): value is string => typeof value === 'string';

const ID: FieldRule = {accepts: isText, rule: 'each question has an id'};
const NUMBER: FieldRule = {accepts: isCount, rule: 'configurations and versions are numbered'};
const OBJECT: FieldRule = {
  accepts: value => typeof value === 'object', rule: 'a shard is handed on as an object, or null',
};
const YES_OR_NO: FieldRule = {
  accepts: value => typeof value === 'boolean', rule: 'an answer says yes or no',
};
const OUTCOME: FieldRule = {
  accepts: (value, {ok}) => ok !== true || value === null ||
    ['string', 'number', 'boolean'].includes(typeof value),
  rule: 'an outcome is a text, a number, true, false or null',
};
const SESSION: FieldRule = {
  accepts: value => value === null || isText(Object(value).clientId) &&
    isCount(Object(value).serial),
  rule: 'a session is {clientId, serial}, or null',
};
const OPERATION: FieldRule = {
  accepts: value => isText(Object(value).op) && isText(Object(value).key),
  rule: 'an operation has a name and a key',
};
const HOLDER: FieldRule = {
  accepts: value => value === null || isText(value),
  rule: 'the register of a lock holds the id of a client, or null',
};

/** @param shards how many there are; 0 where the register is that of a lock. */
export function shapesForShards(shards: number): Shapes {
  const shard: FieldRule = {
    accepts: value => isCount(value) && value < shards,
    rule: `there are ${shards} shards, from 0 on`,
  };
  const value: FieldRule = shards === 0 ? HOLDER : {
    accepts: one => areConfigurations(one, shards),
    rule: 'the register holds {current, next}. Each is {number, shards}, with the group of ' +
      `each of the ${shards} shards; next may be null`,
  };
  const id = ID;
  return {
    messages: {
      Read: {id}, Stands: {id, value, version: NUMBER, ageMs: NUMBER},
      Write: {id, value, version: NUMBER}, Written: {id, isWritten: YES_OR_NO},
      Do: {id, shard, session: SESSION, operation: OPERATION},
      Done: {id, ok: YES_OR_NO, outcome: OUTCOME},
      Freeze: {id, shard, number: NUMBER}, Frozen: {id, data: OBJECT},
      Install: {id, shard, number: NUMBER, data: OBJECT}, Installed: {id},
      Drop: {id, shard, number: NUMBER}, Dropped: {id},
    },
    changed: {},
  };
}

function areConfigurations(value: unknown, shards: number): value is Configurations {
  const {current, next} = Object(value) as Partial<Record<keyof Configurations, unknown>>;
  return isConfiguration(current, shards) && (next === null || isConfiguration(next, shards));
}

function isConfiguration(value: unknown, count: number): boolean {
  const {number, shards} = Object(value) as {readonly number?: unknown; readonly shards?: unknown};
  return isCount(number) && Array.isArray(shards) && shards.length === count &&
    shards.every(group => isText(group));
}
