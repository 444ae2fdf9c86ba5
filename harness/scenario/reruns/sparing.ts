/**
 * A random world in which only some of its acts and faults happen, and all else as before.
 *
 * Acts are what the scenario does to hurt its servers, to ask them for something, or to let time
 * pass; a fault is a message that is lost, late, doubled or held back. Both are counted in order.
 * Promises: the same numbers spare the same things, so a token can hold them.
 * Read next: token.ts; short-run.ts, which finds the numbers.
 */
import type {World} from '../../world/world';
import type {ScenarioDefinition} from '../definition';

/** Of the first so many only these happen; whatever comes later happens. */
export interface Kept {
  readonly upTo: number;
  readonly kept: readonly number[];
}

export interface Spared {
  /** Kinds of fault, by their place among those of the scenario. */
  readonly kinds: readonly number[];
  readonly acts: Kept;
  readonly faults: Kept;
}

export const ALL: Kept = {upTo: 0, kept: []};

/** Names of the faults of these kinds. */
export function kindsOff(
  {options: {faults = []}}: ScenarioDefinition, {kinds}: Pick<Spared, 'kinds'>,
): readonly string[] {
  return kinds.flatMap(kind => faults[kind] ?? []);
}

/** Answers in place of verbs, by their names. */
export type Spares = Readonly<Record<string, (...given: string[]) => unknown>>;

const nothing = (): undefined => undefined;
const soon = (): Promise<null> => Promise.resolve(null);

/** Verbs that hurt somebody. */
const HARMS: Spares = {
  crash: nothing, crashAfter: nothing, pause: nothing, isolate: nothing, partition: nothing,
  cutOneWay: nothing, answerLate: nothing, driftClock: nothing, connect: nothing,
};

class Counter {
  seen = 0;
  private readonly kept: ReadonlySet<number>;

  constructor(private readonly which: Kept) {
    this.kept = new Set(which.kept);
  }

  /** Whether the next one does not happen. */
  isNextSpared(): boolean {
    const number = this.seen++;
    return number < this.which.upTo && !this.kept.has(number);
  }
}

/** For one run. */
export class Sparing {
  readonly acts: Counter;
  readonly faults: Counter;
  /** For the run's token. */
  readonly code: string;

  constructor(spared: Spared) {
    this.acts = new Counter(spared.acts);
    this.faults = new Counter(spared.faults);
    this.code = writeSpared(spared);
  }

  /** Of the next fault of a message. */
  isFaultSpared(): boolean {
    return this.faults.isNextSpared();
  }

  /**
   * Verbs as the scenario sees them. Servers that never crashed need no restart.
   *
   * @param own what verbs of one protocol answer if they are spared.
   */
  verbs<T extends object>(all: T, world: World, own: Spares = {}): T {
    const spares: Spares = {...HARMS, runFor: soon, ...own};
    const able: Readonly<Record<string, (box: string) => boolean>> = {
      restart: box => !world.isUp(box), resume: box => world.isPaused(box),
    };
    return new Proxy(all, {
      get: (target, name): unknown => {
        const value: unknown = Reflect.get(target, name, target);
        if (typeof value !== 'function' || typeof name !== 'string') return value;
        const [spare, isAble] = [spares[name], able[name]];
        return (...given: string[]): unknown => {
          if (spare !== undefined && this.acts.isNextSpared()) return spare(...given);
          const named = isAble === undefined ? given : given.filter(isAble);
          // It is not called for nobody.
          if (isAble !== undefined && named.length === 0) return Promise.resolve();
          return Reflect.apply(value, target, named);
        };
      },
    });
  }
}

/** '012_4k.3.9_0': kinds, acts, faults. */
export function writeSpared({kinds, acts, faults}: Spared): string {
  const numbers = ({upTo, kept}: Kept): string =>
    [upTo, ...kept].map(number => number.toString(36)).join('.');
  return [kinds.map(kind => kind.toString(36)).join(''), numbers(acts), numbers(faults)].join('_');
}

/** Undefined if it says nothing. */
export function readSpared(code: string): Spared | undefined {
  const [kinds, acts, faults, ...more] = code.split('_');
  if (kinds === undefined || acts === undefined || faults === undefined || more.length > 0) {
    return undefined;
  }
  const numbers = (text: string): Kept => {
    const [upTo = 0, ...kept] = text.split('.').map(number => parseInt(number, 36));
    return {upTo, kept};
  };
  const read = {kinds: [...kinds].map(kind => parseInt(kind, 36)), acts: numbers(acts),
    faults: numbers(faults)};
  const all = [...read.kinds, read.acts.upTo, ...read.acts.kept, read.faults.upTo,
    ...read.faults.kept];
  return all.some(number => Number.isNaN(number)) ? undefined : read;
}
