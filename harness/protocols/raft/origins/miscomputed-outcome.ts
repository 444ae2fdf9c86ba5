/**
 * Explains a wrong outcome of a server that has applied the right entries.
 *
 * Paper: §8.
 * Promises: the trace does not show what the store returned, so every function that the outcome
 * passes through is named.
 * Read next: wrong-answer.ts, which tries the more specific mistakes first.
 */
import {kvModel, outputOf, valueAfter} from '../../../linearizability/kv-model';
import type {KvOperation} from '../../../raft/kv-messages';
import type {Origin} from '../../../world/lab-failure';
import {describeAnswer, firstCopy, outcomeWith, writesToKey} from './answer-context';
import type {GivenAnswer} from './kv-answers';
import {modelOutcome} from './model-store';
import type {Commands} from './model-store';

const OUTCOME_HINTS = {
  get: 'Does read return the current value, or null for an absent key? Does the server pass that ' +
    'on unchanged?',
  set: 'Does your store return null for a set?',
  delete: 'Does a delete return whether the key was there before?',
  append: 'Does an append return the `length` of the whole new value? That is the old value, or ' +
    '"" for an absent key, followed by the text.',
  compareAndSet: 'Does compareAndSet return whether the old value equals `expected`? An absent ' +
    'key equals null, and no other does. Map.get gives undefined for it, which is not null.',
};

const READING = ['kv-server.@read', 'kv-server.handleRequest'];
const APPLYING = ['kv-store.apply', 'kv-server.apply'];

/** Undefined unless a retry got the wrong outcome, and the operation itself did not. */
export function forgottenOutcome(
  answer: GivenAnswer, commands: Commands, answers: readonly GivenAnswer[],
): Origin | undefined {
  const {command, applied, outcome, restores} = answer;
  const first = firstCopy(command, commands);
  if (command.operation.op === 'get' || first === 0 || first > applied) return undefined;
  const hasSecondEntry = firstCopy(command, commands.slice(first, applied)) > 0;
  const wasAnswered = answers.slice(0, answers.indexOf(answer))
    .some(one => JSON.stringify(one.command) === JSON.stringify(command));
  if (!wasAnswered && !(hasSecondEntry && outcome === null)) return undefined;
  const isRestored = restores.some(({index}) => index >= first);
  return {
    text: `${describeAnswer(answer)}. That was a retry of the entry at index ${first}, whose ` +
      `outcome is ${JSON.stringify(outcomeWith({}, answer, commands))}. The retry got ` +
      `${hasSecondEntry ? 'an' : 'no'} entry of its own.`,
    hint: (isRestored ? 'Does each session keep its outcome through snapshot and restore? ' : '') +
      'Does KvStore.apply note the outcome with the serial? Does ' +
      `${hasSecondEntry ? 'it' : 'outcomeOf'} return that outcome for an equal serial, and does ` +
      `${hasSecondEntry ? 'KvServer.apply' : 'handleRequest'} pass it on?`,
    functions: [
      ...isRestored ? ['kv-store.snapshot', 'kv-store.restore'] : [], 'kv-store.apply',
      'kv-store.outcomeOf', hasSecondEntry ? 'kv-server.apply' : 'kv-server.handleRequest',
    ],
  };
}

/** Undefined if a retry, another client, a snapshot or a skipped entry may explain the outcome. */
export function miscomputedOutcome(
  answer: GivenAnswer, commands: Commands, answers: readonly GivenAnswer[],
): Origin | undefined {
  const {command: {session, operation: {op}}, applied, restores, unawaited} = answer;
  const earlier = answers.slice(0, answers.indexOf(answer));
  const isPlain = restores.length === 0 && unawaited.every(index => commands[index - 1] === null) &&
    [...earlier, answer].every(({command, server}, n) => server === answer.server &&
      command.session?.serial === n + 1 && command.session.clientId === session?.clientId);
  if (!isPlain) return undefined;
  if (op === 'get') return misreadValue(answer, commands);
  return firstCopy(answer.command, commands) === applied
    ? miscomputedWrite(answer, commands, earlier) : undefined;
}

function misreadValue(answer: GivenAnswer, commands: Commands): Origin {
  const index = writesToKey(answer, commands, {after: 0, upTo: answer.applied}).at(-1) ?? 0;
  const write = commands[index - 1]?.operation;
  if (write === undefined) {
    return {
      text: `${describeAnswer(answer)}. No entry has written to that key.`,
      hint: `${OUTCOME_HINTS.get} Can the store take that key for another one, or find it in the ` +
        'prototype of an object?',
      functions: ['kv-store.read', ...READING, 'kv-store.@op'],
    };
  }
  const before = valueAt(index - 1, write, commands);
  const after = valueAfter(before, write);
  const functions = [`kv-store.=${write.op}`, 'kv-store.@op', 'kv-store.read'];
  return {
    text: `${describeAnswer(answer)}. The last write to that key was ` +
      `${kvModel.describeInput(write)}. According to the log, the key ${describeValue(before)} ` +
      `before that write, and ${describeValue(after)} after it.`,
    hint: `What does your ${write.op} leave in the store in that case? ${OUTCOME_HINTS.get}`,
    functions: [...after === '' ? functions.toReversed() : functions, ...READING],
  };
}

function miscomputedWrite(
  answer: GivenAnswer, commands: Commands, earlier: readonly GivenAnswer[],
): Origin {
  const {command: {operation}, applied, outcome} = answer;
  const {op, key} = operation;
  const value = valueAt(applied - 1, operation, commands);
  const previous = earlier.findLast(({command}) => command.operation.key === key)?.command;
  const doubt = key in {} ? ` Does your store find "${key}" in the prototype of an object?`
    : previous === undefined || previous.operation.op === 'get' ? ''
      : ` Did the earlier ${kvModel.describeInput(previous.operation)} take effect?`;
  const lastWrite = earlier.findLast(({command}) => command.operation.op !== 'get');
  const fits = [
    ...outcome === outputOf(valueAfter(value, operation), operation) ? ['performed it twice'] : [],
    ...outcome === lastWrite?.outcome ? ['took it for a retry of the previous write'] : [],
  ];
  const passedOn = outcome !== null ? ''
    : ' Do KvStore.apply and KvServer.apply both pass that outcome on?';
  return {
    text: `${describeAnswer(answer)}. According to the log, the key ${describeValue(value)} ` +
      'before that operation.' +
      (fits.length === 0 ? '' : ` You would also get this if apply ${fits.join(', or ')}.`),
    hint: OUTCOME_HINTS[op] + (passedOn || doubt),
    functions: [`kv-store.=${op}`, 'kv-store.@op', ...APPLYING],
  };
}

function valueAt(index: number, {key}: KvOperation, commands: Commands): string | null {
  const log = commands.slice(0, index);
  return modelOutcome(log, {session: null, operation: {op: 'get', key}}) as string | null;
}

function describeValue(value: string | null): string {
  return value === null ? 'was absent' : `held ${JSON.stringify(value)}`;
}
