/**
 * Can the search still get past the next operation whose output tells the whole state?
 *
 * An append keeps what it finds as the beginning of the new value. So if a read returned a value
 * that does not begin with the present one, something must replace the value before that read. If
 * nothing is left that could, no order that begins like this one is of any use.
 * Promises: a position is called hopeless only if it is. Nothing is said of positions from which
 * the next such operation is at or behind a limit: explaining a violation needs them (furthest.ts).
 * Read next: part-search.ts.
 */
import type {Model} from './model';
import {REFUSED, UNKNOWN} from './model';
import type {Part} from './history-part';

export class LookAhead<Input, Output, State> {
  /** For each known operation the first from there on that tells the state, or `knownCount`. */
  private readonly next: Int32Array;
  /** For each that tells the state: all before this one are taken when the search looks at it. */
  private readonly from: Int32Array;
  /** For each known operation when the first of it and those behind it was invoked. */
  private readonly invokedFrom: Float64Array;
  /** For each that tells the state, what could replace the value in time, in order of numbers. */
  private readonly ways: (readonly number[] | undefined)[] = [];

  constructor(
    private readonly model: Model<Input, Output, State>,
    private readonly part: Part<Input, Output>, private readonly isTaken: Uint8Array,
  ) {
    const {knownCount, invokedAt, returnedAt} = part;
    this.next = new Int32Array(knownCount + 1).fill(knownCount);
    this.invokedFrom = new Float64Array(knownCount + 1).fill(Infinity);
    for (let n = knownCount - 1; n >= 0; n--) {
      const {input, output} = part.at(n);
      const tells = model.tellsState(input, output as Output);
      this.next[n] = tells ? n : this.next[n + 1] ?? knownCount;
      this.invokedFrom[n] = Math.min(this.invokedFrom[n + 1] ?? Infinity, invokedAt[n] ?? 0);
    }
    this.from = new Int32Array(knownCount);
    let [first, latest] = [0, 0];
    for (let n = this.next[0] ?? 0; n < knownCount; n = this.next[n + 1] ?? knownCount) {
      // The one before it was taken while something invoked later had not returned.
      while ((returnedAt[first] ?? Infinity) <= latest) first++;
      this.from[n] = first;
      latest = Math.max(latest, invokedAt[n] ?? 0);
    }
  }

  /** @param end the number of the first operation that is not to be looked at */
  isHopeless(state: State, first: number, end: number): boolean {
    const {next, isTaken, model, part} = this;
    const limit = Math.min(end, part.knownCount);
    let telling = next[first] ?? limit;
    while (telling < limit && isTaken[telling] === 1) telling = next[telling + 1] ?? limit;
    if (telling >= limit) return false;
    const {input, output} = part.at(telling);
    if (model.mayReturn(state, input, output as Output)) return false;
    const ways = this.ways[telling] ??= this.waysTo(telling);
    for (let n = ways.length - 1; n >= 0; n--) {
      const way = ways[n] ?? 0;
      if (way < first) return true;
      if (isTaken[way] === 0) return false;
    }
    return true;
  }

  private waysTo(telling: number): readonly number[] {
    const {model, part: {count, knownCount, invokedAt, returnedAt}, invokedFrom} = this;
    const limit = returnedAt[telling] ?? Infinity;
    const inTime: number[] = [];
    for (let n = this.from[telling] ?? 0; (invokedFrom[n] ?? Infinity) < limit; n++) {
      if (n !== telling && (invokedAt[n] ?? 0) < limit) inTime.push(n);
    }
    for (let n = knownCount; n < count && (invokedAt[n] ?? 0) < limit; n++) inTime.push(n);
    return inTime.filter(way => {
      const left = model.replacement(...this.seen(way));
      return left !== UNKNOWN && this.leads(left, telling, inTime);
    });
  }

  /** It may be what was told, or the beginning of it with what one of these makes of it. */
  private leads(from: State, telling: number, inTime: readonly number[]): boolean {
    const {model} = this;
    const told = this.seen(telling);
    if (!model.mayReturn(from, ...told)) return false;
    return model.step(from, ...told) !== REFUSED || inTime.some(number => {
      const seen = this.seen(number);
      if (model.replacement(...seen) !== UNKNOWN) return false;
      const next = model.step(from, ...seen);
      return next !== REFUSED && model.stateKey(next) !== model.stateKey(from)
        && model.mayReturn(next, ...told);
    });
  }

  private seen(number: number): readonly [Input, Output | typeof UNKNOWN] {
    const {input, output} = this.part.at(number);
    return [input, number < this.part.knownCount ? output as Output : UNKNOWN];
  }
}
