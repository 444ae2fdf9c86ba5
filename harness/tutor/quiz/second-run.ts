/**
 * Runs a student's servers a second time, and finds out whether they do the same.
 *
 * Promises: a question whose evidence holds has the same answer again, as all that a person is
 * shown and all that is right or wrong was made from these effects. They are compared to the last
 * letter.
 * Read next: make-questions.ts.
 */
import type {BatchEffects, BoxInput, BoxSpec, Effect, Input} from '../../host/box';
import type {WatchedHost} from '../../host/reach';
import type {BoxRecord} from '../../host/recording-host';
import {stepFromOutside} from './lone-server';

/** All that a server was given, and what it did. */
export interface Evidence {
  readonly spec: BoxSpec;
  readonly inputs: readonly Input[];
  /** Its answers, input by input. */
  readonly effects: BatchEffects;
  /** So many inputs came before the moment that is asked about. */
  readonly since: number;
  /** The line without which the last input ran. */
  readonly leftOut?: number | undefined;
}

/** @param since see `Evidence`; all, if nothing is said. */
export function evidenceOf(record: BoxRecord, since = record.inputs.length): Evidence {
  return {
    spec: record.spec, inputs: [...record.inputs], effects: [...record.effects], since,
  };
}

/** Numbers of what ran since the moment. Undefined if a server has done something else. */
export async function runAgain(
  evidence: readonly Evidence[], host: WatchedHost,
): Promise<ReadonlySet<number> | undefined> {
  const boxes = evidence.map(() => host.newBox());
  const give = async (partOf: (one: Evidence) => readonly [number, number]): Promise<boolean> => {
    const inputs: BoxInput[] = [];
    const expected: (readonly Effect[])[] = [];
    for (const [n, one] of evidence.entries()) {
      const [first, end] = partOf(one);
      for (let place = first; place < end; place++) {
        const isWithout = one.leftOut !== undefined && place === one.inputs.length - 1;
        inputs.push({
          box: boxes[n]!, input: one.inputs[place]!, ...place === 0 ? {spec: one.spec} : {},
          ...isWithout ? {leftOut: one.leftOut!} : {},
        });
        expected.push(one.effects[place]!);
      }
    }
    return JSON.stringify(await stepFromOutside(host, inputs)) === JSON.stringify(expected);
  };
  const isSame = await give(({since}) => [0, since]);
  await host.whatRan();
  const isSameSince = isSame && await give(({since, inputs}) => [since, inputs.length]);
  const {ran} = await host.whatRan();
  for (const box of boxes) host.drop(box);
  return isSameSince ? new Set(ran) : undefined;
}
