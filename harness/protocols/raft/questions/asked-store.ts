/**
 * Lab 7c: commands that the key/value store applies, some of them for the second time.
 *
 * Promises: a client's late copy of an earlier command has any outcome that the store likes, so
 * only the value of the key is asked for.
 * Paper: §8.
 * Read next: harness/raft/kv-messages.ts, the commands; harness/tutor/quiz/ask-call.ts.
 */
import type {Answer, Operation} from '../../../guests/scripted/script';
import type {KvCommand, KvOperation} from '../../../raft/kv-messages';
import type {AskedCall, AskedObject, NearCall} from '../../../scenario/asked-object';
import type {Chance} from '../../../world/chance';
import {kvCommand} from '../describe-kv';

const CLIENTS = ['C1', 'C2'];
const KEYS = ['x', 'y'];
const READ_ALL = KEYS.map((key): Operation => ({call: 'read', on: 'store', arguments: [key]}));
const [APPLIED_LEAST, APPLIED_MOST] = [3, 5] as const;
const CALLS = 6;
/** Another server goes on from a snapshot of the store. */
const WITH_SNAPSHOT = 0.3;

export function askedStore(chance: Chance): AskedObject {
  const serials = new Map(CLIENTS.map(client => [client, 0]));
  const applied = Array.from({length: chance.between(APPLIED_LEAST, APPLIED_MOST)}, (_, n) =>
    nextCommand(chance, serials, n));
  const isRestored = chance.happens(WITH_SNAPSHOT);
  const copies = applied.map(command => ({command, isCopy: true}));
  const news = Array.from({length: 3}, (_, n) =>
    ({command: nextCommand(chance, new Map(serials), applied.length + n), isCopy: false}));
  const next = new Map([...copies, ...news].map(one => [textOf(one.command), one]));
  const calls = chance.shuffle([...next]).slice(0, CALLS);
  return {
    module: 'kv-store',
    before: [
      {construct: 'KvStore', as: 'store'}, ...applied.map(apply),
      ...isRestored ? restored() : [],
    ],
    picture: [
      'The store has applied:', ...applied.map(command => `  ${textOf(command)}`),
      ...isRestored ? ['A new store is restored from its snapshot.'] : [],
    ],
    asksWhich: 'One of these commands is applied next. For which one does the change affect what ' +
      'the store holds?',
    asksWhichGives: answer =>
      `The store applies one of these commands next, and then holds ${answer}. Which one is it?`,
    calls: calls.map(([text, {command, isCopy}]): AskedCall => {
      return {
        // A new command must sometimes be the subject, or "nothing changes" would always be right.
        isAboutIdea: isCopy || chance.happens(0.4), guesses: [],
        text, operations: [apply(command), ...READ_ALL],
        told: answers => told(answers.slice(1)),
        asks: `The ${isRestored ? 'new ' : ''}store applies ${text} next. What do x and y hold ` +
          'then?',
        near: mistakenCalls(command),
      };
    }),
  };
}

function mistakenCalls(command: KvCommand): readonly NearCall[] {
  const instead = (operation: Operation, because: string): NearCall =>
    ({operations: [operation, ...READ_ALL], because: `Your choice assumes that ${because}.`});
  return [
    instead(apply({...command, session: null}), 'the store treats the command as new'),
    instead({make: null, as: 'nothing'}, 'the store treats it as a duplicate'),
    ...KEYS.filter(key => key !== command.operation.key).map(key => instead(
      apply({session: null, operation: {...command.operation, key}}), `the command is for ${key}`)),
  ];
}

/** Clients number their commands, and a letter stands for each. */
function nextCommand(chance: Chance, serials: Map<string, number>, n: number): KvCommand {
  const clientId = chance.pick(CLIENTS);
  const serial = serials.get(clientId)! + 1;
  serials.set(clientId, serial);
  const key = chance.happens(0.7) ? KEYS[0]! : KEYS[1]!;
  const value = String.fromCharCode('a'.charCodeAt(0) + n);
  const operation: KvOperation = chance.happens(0.65) ? {op: 'append', key, value}
    : chance.pick<KvOperation>([{op: 'set', key, value}, {op: 'delete', key}]);
  return {session: {clientId, serial}, operation};
}

function textOf(command: KvCommand): string {
  return kvCommand(command) ?? '';
}

function apply(command: KvCommand): Operation {
  return {call: 'apply', on: 'store', arguments: [command], as: 'nothing'};
}

function restored(): readonly Operation[] {
  return [
    {call: 'snapshot', on: 'store', as: 'saved'}, {construct: 'KvStore', as: 'store'},
    {call: 'restore', on: 'store', arguments: [{$ref: 'saved'}], as: 'nothing'},
  ];
}

function told(answers: readonly Answer[]): string | undefined {
  const values = answers.map(answer => 'value' in answer ? answer.value : undefined);
  if (values.includes(undefined)) return undefined;
  return KEYS.map((key, n) => `${key} = ${JSON.stringify(values[n])}`).join(', ');
}
