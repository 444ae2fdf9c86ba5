/**
 * Holds what your functions return against the types in paxos.ts, before anything is sent.
 *
 * Promises: a value of the wrong shape never leaves the server that made it. The failure names the
 * function, the value and the rule. Whether the answer is right is for the tests to say.
 * Given. You need not change this file.
 */
import type {
  Accept, Accepted, Learn, Prepare, Promised, Refused,
} from '#solution/paxos/paxos';
import {ContractError} from '../../host/guest';

export type PaxosMessage = Prepare | Promised | Accept | Accepted | Refused | Learn;

interface Rule {
  accepts(value: unknown): boolean;
  readonly rule: string;
}

const BALLOT: Rule = {
  accepts: value => Number.isSafeInteger(value) && (value as number) > 0,
  rule: 'a ballot is a whole number from 1 on',
};
const VALUE: Rule = {accepts: value => typeof value === 'string', rule: 'a value is a text'};
const PROPOSAL: Rule = {
  accepts: value => value === null || isRecord(value) && Object.keys(value).length === 2 &&
    BALLOT.accepts(value['ballot']) && VALUE.accepts(value['value']),
  rule: 'accepted is {ballot, value}, or null',
};

/** The fields of each message beside its type. */
export const FIELDS: Readonly<Record<PaxosMessage['type'], Readonly<Record<string, Rule>>>> = {
  Prepare: {ballot: BALLOT},
  Promised: {ballot: BALLOT, accepted: PROPOSAL},
  Accept: {ballot: BALLOT, value: VALUE},
  Accepted: {ballot: BALLOT},
  Refused: {ballot: BALLOT, promised: BALLOT},
  Learn: {value: VALUE},
};

/**
 * @param types of the messages that this function may return; undefined: it need not return any.
 * @throws ContractError
 */
export function requireMessage<M extends PaxosMessage | undefined>(
  name: string, returned: M, types: readonly (PaxosMessage['type'] | undefined)[],
): M {
  const value: unknown = returned;
  if (value === undefined && types.includes(undefined)) return returned;
  const type = isRecord(value) ? types.find(one => one === value['type']) : undefined;
  if (type === undefined || !isRecord(value)) {
    return refuse(name, value, `it returns ${types.map(String).join(' or ')}`);
  }
  const fields = FIELDS[type];
  for (const [field, {accepts, rule}] of Object.entries(fields)) {
    if (!accepts(value[field])) return refuse(name, value, rule);
  }
  const extra = Object.keys(value).find(field => field !== 'type' && !Object.hasOwn(fields, field));
  if (extra !== undefined) return refuse(name, value, `${type} has no field ${extra}`);
  return returned;
}

/**
 * An acceptor refuses only because of a later ballot; a Prepare that comes twice, also because of
 * the first. @throws ContractError
 */
export function requireReason(asked: Prepare | Accept, answer: PaxosMessage): void {
  if (answer.type !== 'Refused') return;
  const {ballot} = asked;
  if (answer.promised > ballot) return;
  if (asked.type === 'Accept') {
    refuse('handleAccept', answer, `only a promise to a later ballot than ${ballot} is a ` +
      'reason to refuse');
  }
  if (answer.promised < ballot) {
    refuse('handlePrepare', answer, `a promise to an earlier ballot than ${ballot} is no reason ` +
      'to refuse');
  }
}

/** A ballot has one value. @throws ContractError */
export function requireSameValue(
  before: Accept | undefined, accept: Accept | undefined,
): Accept | undefined {
  if (accept === undefined || accept.ballot !== before?.ballot || accept.value === before.value) {
    return accept;
  }
  return refuse('receivePromised', accept,
    `ballot ${accept.ballot} has a value already, "${before.value}", and keeps it`);
}

/** For functions that return nothing. @throws ContractError */
export function requireNothing(name: string, returned: unknown): void {
  if (returned !== undefined) refuse(name, returned, 'it returns nothing');
}

/** @throws ContractError */
export function requireDelay(name: string, returned: number): number {
  if (typeof returned === 'number' && returned >= 1 && returned <= 60_000) return returned;
  return refuse(name, returned, 'it must return between 1 and 60,000 ms');
}

/** The state is plain JSON, so that it can be compared and copied. @throws ContractError */
export function requirePlain(name: string, state: object): void {
  const place = findOdd(state, 'state');
  if (place === undefined) return;
  throw new ContractError(
    `${name} was the last to run, and now ${place}: a state is plain JSON.`, culpritOf(name),
    true);
}

/** What JSON would lose or bend, and where it is. */
function findOdd(value: unknown, path: string): string | undefined {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return undefined;
  if (typeof value === 'number') {
    return Number.isFinite(value) ? undefined : `${path} is ${value}`;
  }
  if (typeof value !== 'object') return `${path} is ${typeof value}`;
  const kind: unknown = Object.getPrototypeOf(value);
  if (kind !== Object.prototype && kind !== Array.prototype) {
    return `${path} is a ${value.constructor.name}`;
  }
  return Object.entries(value).map(([key, inner]) => findOdd(inner, `${path}.${key}`))
    .find(found => found !== undefined);
}

function refuse(name: string, value: unknown, rule: string): never {
  throw new ContractError(`${name} returned ${show(value)}: ${rule} (paxos.ts).`, culpritOf(name));
}

function culpritOf(name: string): {readonly module: string; readonly function: string} {
  return {module: '#solution/paxos/paxos', function: name};
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function show(value: unknown): string {
  if (value instanceof Promise) return 'a promise, as async functions do';
  if (typeof value !== 'object') return String(value);
  const text = JSON.stringify(value);
  return text.length <= 100 ? text : `${text.slice(0, 99)}…`;
}
