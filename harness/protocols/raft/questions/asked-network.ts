/**
 * Lab 2: messages on a network whose links are cut and healed. Who receives which of them?
 *
 * Promises: nothing is left to chance. Every message takes the same time, and a probability is 0 or
 * 1. No two things happen at the same instant.
 * Paper: §2.
 * Read next: harness/raft/network-interface.ts, the contract; harness/tutor/quiz/ask-call.ts.
 */
import type {Answer, Operation, ScriptValue} from '../../../guests/scripted/script';
import type {AskedCall, AskedObject} from '../../../scenario/asked-object';
import type {Chance} from '../../../world/chance';
import {shortValue} from '../../../world/notation';

const SERVERS = ['S1', 'S2', 'S3'] as const;
/** Odd, and steps are even: no message is due at the instant of a step. */
const DELAY_MS = 9;
const STEP_MS = [2, 4, 6] as const;
/** Each server gets two, so that none is more likely to miss some. Choices are called a to d. */
const SENT = ['u', 'v', 'w', 'x', 'y', 'z'];
/** Each message arrives twice at most. */
const RECEIVED_MOST = 4;
const CHANGED_AFTERWARDS = 0.25;

/** Something that happens, and what would happen in its place if somebody overlooked it. */
interface Step {
  readonly text: string;
  readonly operations: readonly Operation[];
  readonly otherwise?: readonly Operation[];
}

/** The faults that a story has: a cut that is healed, or duplicates and restarts. */
type Focus = 'cuts' | 'copies';

export function askedNetwork(chance: Chance, focus: Focus): AskedObject {
  const steps = drawSteps(chance, focus);
  const times: number[] = [];
  for (const _ of steps) {
    times.push((times.at(-1) ?? 0) + chance.pick(STEP_MS));
  }
  const endMs = Math.ceil((times.at(-1)! + 2 * DELAY_MS) / 10) * 10;
  const history = (other?: Step): readonly Operation[] => [
    ...steps.flatMap((step, n): readonly Operation[] => [
      {advanceMs: times[n]! - (times[n - 1] ?? 0)},
      ...step === other ? step.otherwise! : step.operations,
    ]),
    {advanceMs: endMs - times.at(-1)!},
  ];
  const overlooked = steps.filter(({otherwise}) => otherwise !== undefined);
  return {
    module: 'network', before: connected(),
    picture: [
      `Each message takes ${DELAY_MS} ms. At first there are no faults.`, '',
      ...steps.map(({text}, n) => `t=${times[n]}ms`.padEnd(8) + text),
    ],
    asksWhich: `At t=${endMs}ms each server receives its waiting messages. Whose messages does ` +
      'the change affect?',
    asksWhichGives: answer => `At t=${endMs}ms each server receives its waiting messages. Who ` +
      `receives exactly this: ${answer}?`,
    calls: SERVERS.map((server): AskedCall => ({
      isAboutIdea: true, guesses: ['nothing'],
      text: server, told, operations: [...history(), ...receiveAll(server)],
      asks: `At t=${endMs}ms ${server} receives its waiting messages. What are they?`,
      near: overlooked.map(step => ({
        operations: [...history(step), ...receiveAll(server)],
        because: `Your choice misjudges the step at t=${times[steps.indexOf(step)]}ms: ${
          step.text}.`,
      })),
    })),
  };
}

function connected(): readonly Operation[] {
  return [
    {fixRandom: 0.5, as: 'random'}, {makeSchedule: true, as: 'schedule'},
    {
      construct: 'RaftNetwork', as: 'network',
      arguments: [{servers: SERVERS, random: {$ref: 'random'}, schedule: {$ref: 'schedule'}}],
    },
    control('setDelay', {delayMsMin: DELAY_MS, delayMsMax: DELAY_MS}),
    ...SERVERS.map(server => createEndpoint(server)),
  ];
}

/** Two faults among the messages, or one cut that is taken back. */
function drawSteps(chance: Chance, focus: Focus): readonly Step[] {
  const receivers = chance.shuffle([...SERVERS, ...SERVERS]);
  const steps = SENT.map((letter, n) => {
    const to = receivers[n]!;
    const isChanged = focus === 'copies' && chance.happens(CHANGED_AFTERWARDS);
    return sending(chance.pick(SERVERS.filter(one => one !== to)), {to, letter}, isChanged);
  });
  const first = chance.between(1, 2);
  const faults = focus === 'copies' ? [fault(chance), fault(chance)]
    : [cut(chance), chance.happens(0.75) ? called('heal') : cut(chance)];
  steps.splice(first, 0, faults[0]!);
  steps.splice(chance.between(first + 2, first + 4), 0, faults[1]!);
  return steps;
}

function sending(
  from: string, {to, letter}: {readonly to: string; readonly letter: string}, isChanged: boolean,
): Step {
  const send = (message: ScriptValue): Operation =>
    ({call: 'send', on: from, arguments: [to, message], as: 'nothing'});
  if (!isChanged) {
    return {text: `${from} sends '${letter}' to ${to}`, operations: [send(letter)]};
  }
  return {
    text: `${from} sends ${letter} = ['old'] to ${to}, and then sets ${letter}[0] to 'new'`,
    operations: [
      {make: ['old'], as: letter}, send({$ref: letter}), {set: 'new', at: [0], of: letter},
    ],
    otherwise: [send(['new'])],
  };
}

function fault(chance: Chance): Step {
  const server = chance.pick(SERVERS);
  return chance.pick<Step>([called('setDuplication', 1), {
    text: `${server} restarts: createEndpoint('${server}')`,
    operations: [createEndpoint(server)], otherwise: [],
  }]);
}

function cut(chance: Chance): Step {
  const [one, other, third] = chance.shuffle(SERVERS) as [string, string, string];
  return chance.pick([
    called('cutOff', one), called('cutOneWay', one, other),
    called('partition', [[one, other], [third]]),
  ]);
}

/** A control of the network. Whoever overlooks it thinks that nothing happened. */
function called(method: string, ...given: readonly ScriptValue[]): Step {
  const said = given.map(one => JSON.stringify(one).replaceAll('"', '\'')).join(', ');
  return {text: `${method}(${said})`, operations: [control(method, ...given)], otherwise: []};
}

function control(method: string, ...given: readonly ScriptValue[]): Operation {
  return {call: method, on: 'network', arguments: given, as: 'nothing'};
}

function createEndpoint(server: string): Operation {
  return {call: 'createEndpoint', on: 'network', arguments: [server], as: server};
}

function receiveAll(server: string): readonly Operation[] {
  return Array.from({length: RECEIVED_MOST + 1}, () =>
    ({call: 'receive', on: server, arguments: []}));
}

/** Messages in their order, without their senders. Undefined if there is no end of them. */
function told(answers: readonly Answer[]): string | undefined {
  const received = answers.slice(-RECEIVED_MOST - 1);
  const count = received.findIndex(answer => 'undefined' in answer);
  const messages = received.slice(0, count).map(answer =>
    'value' in answer ? (Object(answer.value) as {readonly message?: unknown}).message : undefined);
  if (count === -1 || messages.includes(undefined)) return undefined;
  return messages.map(shortValue).join(', ') || 'nothing';
}
