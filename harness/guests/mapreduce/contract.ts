/**
 * Holds what your functions return, and what they ask for, against the types in your files.
 *
 * Promises: a value of the wrong shape never leaves the box that made it. The failure names the
 * function, the value and the rule.
 * Given. You need not change this file.
 */
import type {Task} from '#solution/mapreduce/coordinator';
import type {Pair} from '#solution/mapreduce/worker';
import {ContractError} from '../../host/guest';

export const WORKER = '#solution/mapreduce/worker';
export const COORDINATOR_FILE = '#solution/mapreduce/coordinator';

interface Culprit {
  readonly module: string;
  readonly function: string;
}

export interface Sizes {
  readonly maps: number;
  readonly reduces: number;
}

/** What `runMap` returned. @throws ContractError */
export function requirePartitions(
  value: unknown, reduces: number,
): readonly (readonly Pair[])[] {
  const culprit = {module: WORKER, function: 'runMap'};
  if (!Array.isArray(value) || value.length !== reduces || !value.every(isPairs)) {
    refuse(culprit, `returned ${show(value)}: it returns ${reduces} partitions, an array of ` +
      '[key, value] for each reduce task');
  }
  const partitions = value as readonly (readonly Pair[])[];
  expectKeysApart(partitions, culprit);
  return partitions;
}

/** Each key is in one partition. @throws ContractError */
function expectKeysApart(
  partitions: readonly (readonly Pair[])[], culprit: Culprit,
): void {
  const placeOf = new Map<string, number>();
  for (const [place, pairs] of partitions.entries()) {
    for (const [key] of pairs) {
      const former = placeOf.get(key) ?? place;
      placeOf.set(key, former);
      if (former === place) continue;
      const isOneArray = partitions[former] === pairs;
      refuse(culprit, `put "${key}" into the partitions ${former} and ${place}: ${isOneArray
        ? 'they are the same array, which happens with Array(n).fill([])'
        : 'a key belongs to one reduce task'}`);
    }
  }
}

/** What `runReduce` returned. @throws ContractError */
export function requireOutput(value: unknown): readonly Pair[] {
  if (!isPairs(value)) {
    refuse({module: WORKER, function: 'runReduce'},
      `returned ${show(value)}: it returns an array of [key, value], both of them texts`);
  }
  return value;
}

/** What the coordinator gives to a worker. @throws ContractError */
export function requireTask(value: unknown, sizes: Sizes, caller: string): Task {
  const {kind, number, pairs} = Object(value) as Partial<Record<keyof Task | 'pairs', unknown>>;
  const culprit = {module: COORDINATOR_FILE, function: caller};
  const count = kind === 'map' ? sizes.maps : kind === 'reduce' ? sizes.reduces : 0;
  if (!Number.isInteger(number) || (number as number) < 0 || (number as number) >= count) {
    refuse(culprit, `gives the task ${show(value)}: this job has the map tasks 0 to ` +
      `${sizes.maps - 1} and the reduce tasks 0 to ${sizes.reduces - 1}`);
  }
  if (kind === 'reduce' && !isPairs(pairs)) {
    refuse(culprit, `gives reduce task ${String(number)} without its pairs: they are an array of ` +
      '[key, value]');
  }
  return value as Task;
}

/** What the coordinator ends the job with. @throws ContractError */
export function requireOutputs(
  value: unknown, {reduces}: Sizes, caller: string,
): readonly (readonly Pair[])[] {
  if (!Array.isArray(value) || value.length !== reduces || !value.every(isPairs)) {
    refuse({module: COORDINATOR_FILE, function: caller},
      `finishes with ${show(value)}: that takes what each of the ${reduces} reduce tasks returned`);
  }
  return value as readonly (readonly Pair[])[];
}

function isPairs(value: unknown): value is readonly Pair[] {
  return Array.isArray(value) && value.every(pair => Array.isArray(pair) && pair.length === 2 &&
    pair.every(part => typeof part === 'string'));
}

export function refuse(culprit: Culprit, text: string): never {
  throw new ContractError(`${culprit.function} ${text}.`, culprit);
}

const SHOWN_LENGTH_MAX = 120;

function show(value: unknown): string {
  let text: string | undefined;
  try {
    text = JSON.stringify(value);
  } catch {
    text = 'a value with a cycle';
  }
  if (text === undefined) return String(value);
  return text.length <= SHOWN_LENGTH_MAX ? text : `${text.slice(0, SHOWN_LENGTH_MAX)}…`;
}
