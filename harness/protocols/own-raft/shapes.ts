/**
 * Holds each effect of a server against the contract, before anything else reads it.
 *
 * Read next: guests/own-raft/contract.ts.
 */
import type {BoxId, Effect, Input} from '../../host/box';
import {TIMING_RULE, readTiming} from '../../scenario/programs/chosen-timing';
import {LabFailure} from '../../world/lab-failure';
import {fieldsOf} from '../../world/notation';
import type {Fields} from '../../world/notation';
import type {Observer} from '../../world/observer';
import {cut} from '../../world/text-layout';

/** No test has a tenth as many entries. */
const INDEX_MAX = 100_000;
const CHARACTERS_SHOWN = 120;
const INDEX_RULE = `an index is a whole number from 1 to ${INDEX_MAX}`;

/** The first half of a claim, and the rule that it runs into. */
type Mistake = readonly [did: string, rule: string];

export function effectShapes(now: () => number): Observer {
  const haveReported = new Set<BoxId>();
  return {
    crashed: box => { haveReported.delete(box); },
    effect: (box, effect, input) => {
      const mistake = mistakeIn(effect, input, !haveReported.has(box));
      if (effect.kind === 'changed') haveReported.add(box);
      if (mistake === undefined) return;
      const did = cut(mistake[0], CHARACTERS_SHOWN);
      throw new LabFailure({
        kind: 'contract', rule: 'keeps-the-contract-of-lab-12', form: mistake[1], cause: 'fault',
        claim: `${box} ${did} — ${mistake[1]}.`,
        facts: [{who: box, what: did, atMs: now()}],
        why: {
          source: 'labs/12-own-raft/README.md',
          text: 'The tests know a server only by the few values that the contract names.',
        },
      });
    },
  };
}

function mistakeIn(effect: Effect, input: Input, isFirstReport: boolean): Mistake | undefined {
  switch (effect.kind) {
    case 'send':
      return hasType(effect.message) ? undefined
        : [`sent ${effect.message}`, 'a message is an object with a string in its field "type"'];
    case 'apply':
      if (!isIndex(effect.index)) return [`applied index ${effect.index}`, INDEX_RULE];
      return effect.command === 'null' || effect.command.startsWith('"') ? undefined
        : [`applied ${effect.command}`, 'a command is the string that start was given, or null'];
    case 'restore':
      return isIndex(effect.index) ? undefined : [`restored index ${effect.index}`, INDEX_RULE];
    case 'changed':
      return mistakeInState(effect.fields, isFirstReport);
    case 'result': {
      const isStart = input.kind === 'call' && input.method === 'start';
      return !isStart || effect.value === 'null' || isIndex(JSON.parse(effect.value)) ? undefined
        : [`answered start with ${effect.value}`, `${INDEX_RULE}, and a refusal is null`];
    }
    default:
      return undefined;
  }
}

function mistakeInState(text: string, isFirstReport: boolean): Mistake | undefined {
  const fields = fieldsOf(text) ?? {};
  const {chosenTiming} = fields;
  if (chosenTiming !== undefined && readTiming(chosenTiming) === undefined) {
    return [`chose the timing ${JSON.stringify(chosenTiming)}`, TIMING_RULE];
  }
  if (isState(fields, isFirstReport)) return undefined;
  return [
    `reported the state ${text}`,
    'its term is a whole number from 0 on, and isLeader is true or false',
  ];
}

/** Most messages begin with their type, and need not be parsed. */
function hasType(message: string): boolean {
  return message.startsWith('{"type":"') || typeof fieldsOf(message)?.['type'] === 'string';
}

function isIndex(value: unknown): boolean {
  return Number.isInteger(value) && (value as number) >= 1 && (value as number) <= INDEX_MAX;
}

/** Later reports have only the fields that changed. */
function isState({term, isLeader}: Fields, isFirstReport: boolean): boolean {
  const isTerm = Number.isSafeInteger(term) && (term as number) >= 0;
  return (isTerm || term === undefined && !isFirstReport) &&
    (typeof isLeader === 'boolean' || isLeader === undefined && !isFirstReport);
}
