/**
 * The globals of a module that is a replicated state machine: no clock, no chance, no timers.
 *
 * Every server applies the same commands, at another time and with other random numbers. What reads
 * either makes replicas differ, and no test could be sure to see it.
 * Promises: whoever asks is refused at that line; a Date of a given time can be made.
 * Read next: environment.ts, for the globals of all other modules.
 */
import {PARAMETERS} from './environment';

/** A state machine asked for something that is another on every server. */
export class NotReplicable extends Error {
  override readonly name = 'NotReplicable';

  constructor(used: string) {
    super(`uses \`${used}\` — the same commands must lead to the same state on every server`);
  }
}

type Anything = (...values: unknown[]) => unknown;

function refuse(name: string): Anything {
  return () => { throw new NotReplicable(name); };
}

/** @param environment the values for PARAMETERS of the box that the module is in. */
export function environmentWithoutChance(environment: readonly unknown[]): readonly unknown[] {
  const values = [...environment];
  const replace = (name: string, make: (own: object) => unknown): void => {
    const place = PARAMETERS.indexOf(name);
    values[place] = make(values[place] as object);
  };
  for (const name of ['setTimeout', 'setInterval', 'setImmediate']) {
    replace(name, () => refuse(name));
  }
  replace('Math', own => Object.create(own, {random: {value: refuse('Math.random')}}) as object);
  replace('crypto', own =>
    Object.create(own, {randomUUID: {value: refuse('crypto.randomUUID')}}) as object);
  replace('performance', own => Object.create(own, {
    now: {value: refuse('performance.now')}, timeOrigin: {get: refuse('performance.timeOrigin')},
  }) as object);
  replace('Date', own => dateOf(own as DateConstructor));
  return values;
}

function dateOf(own: DateConstructor): unknown {
  return new Proxy(own, {
    apply: refuse('Date'),
    construct: (_target, values: unknown[]) => values.length > 0
      ? Reflect.construct(own, values) as object : refuse('new Date')() as never,
    get: (target, key) => key === 'now' ? refuse('Date.now') : Reflect.get(target, key) as unknown,
  });
}
