/**
 * The values and the scale of one world. A scenario with `isVaried` gets awkward values and the
 * scale of its seed. Any other gets back the plain values that it names.
 *
 * Promises: the draws have a stream of their own, so they move nothing else in the world. No value
 * comes twice before all have come.
 * Read next: scale.ts; guests/awkward-values.ts; past.ts.
 */
import {DEALT_TEXTS, DEALT_VALUES} from '../guests/awkward-values';
import type {Json} from '../raft/messages';
import {Chance} from '../world/chance';
import type {FailureParts} from '../world/lab-failure';
import type {ScenarioOptions} from './definition';
import {scaleFor} from './scale';
import type {Scale} from './scale';

const PLAIN: Scale = {count: 0, firstNumber: 1, outageMs: 0};

export class Variation {
  readonly isVaried: boolean;
  readonly scale: Scale;
  private readonly values: Json[] = [];
  private readonly texts: string[] = [];
  private readonly namesByPlain = new Map<string, string>();

  constructor(
    {isVaried = false}: Pick<ScenarioOptions, 'isVaried'>, private readonly seed: number,
    private readonly dealtValues: readonly Json[] = DEALT_VALUES,
  ) {
    this.isVaried = isVaried;
    this.scale = isVaried ? scaleFor(seed) : PLAIN;
  }

  /** The next command or message. */
  value(plain: Json): Json {
    return this.isVaried ? this.deal(this.values, this.dealtValues) : plain;
  }

  /** The next value, where values are texts. */
  text(plain: string): string {
    return this.isVaried ? this.deal(this.texts, DEALT_TEXTS) : plain;
  }

  /** A key: the same plain one always gets the same text. */
  key(plain: string): string {
    const key = this.namesByPlain.get(plain) ?? this.text(plain);
    this.namesByPlain.set(plain, key);
    return key;
  }

  /** Adds to a failure how this world differs from the plain ones. */
  toldIn(parts: FailureParts): FailureParts {
    if (!this.isVaried || parts.kind === 'kit') return parts;
    const {count, firstNumber, outageMs} = this.scale;
    const what = `unusual values, size ${count}, numbers starting at ${firstNumber}, outage of ` +
      `${outageMs}ms`;
    return {
      hint: 'If the plain tests pass: which limit, timeout or comparison in your code works only ' +
        'for small numbers, short waits or ordinary values?',
      ...parts, facts: [...parts.facts ?? [], {who: 'this run', what}],
    };
  }

  private deal<Value>(deck: Value[], all: readonly Value[]): Value {
    if (deck.length === 0) deck.push(...new Chance(this.seed, 'awkward values').shuffle(all));
    return deck.pop()!;
  }
}
