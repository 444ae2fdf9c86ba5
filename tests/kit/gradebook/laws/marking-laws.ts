/**
 * The three rules of docs/marking.md, as arithmetic on what each marker saw and typed.
 *
 * 1. An act changes only what its author saw and changed.
 * 2. No text or points vanish, unless somebody removes them or runs `undo`.
 * 3. Different changes of one thing that did not see each other are listed until somebody decides.
 *
 * It imports nothing of the kit, and does not know whether a page, a sheet or a command was used.
 * Read next: trials/drawn-marking.ts.
 */

/** A thing is compared by identity. */
export interface Thing {
  /** A student's id, 'mistake' or 'rubric'. */
  readonly row: string;
  readonly kind: 'adjustment' | 'review' | 'comment' | 'item' | 'use';
  readonly line?: number;
  readonly item?: Thing;
}

export interface Value {
  readonly text: string;
  /** It is empty if there are none. */
  readonly points: string;
}

export interface Typed extends Value {
  readonly thing: Thing;
  /** The earlier changes of the thing that its author knew. */
  readonly saw: readonly Typed[];
  /** For an item, the changes of its uses that the author knew. */
  readonly uses: readonly Typed[];
  /** Counts the student's resubmissions that its author knew. */
  readonly submission: number;
  /** `course adjust` adds points to a lab, and replaces nothing. */
  readonly isAdded?: boolean;
  /** True if an item's box has removed this use. */
  readonly isUnticked?: boolean;
}

export interface Deed {
  readonly time: number;
  /** The id of its act in the journal. */
  readonly id: string;
  readonly changes?: readonly Typed[];
  readonly undoes?: Deed;
  readonly resubmitter?: string;
}

export const EMPTY: Value = {text: '', points: ''};

export function isSameValue(one: Value, other: Value): boolean {
  return one.text === other.text && one.points === other.points;
}

function addUp(parts: readonly Value[]): Value {
  const numbers = parts.filter(({points}) => points !== '').map(({points}) => Number(points));
  return {
    text: parts.map(({text}) => text).join('\n').trim(),
    points: numbers.length === 0 ? '' : String(numbers.reduce((sum, points) => sum + points)),
  };
}

/** The deeds that a clone, a sheet or a browser's tab knows. It never changes. */
export class Knowledge {
  readonly deeds: readonly Deed[];
  private readonly changes: readonly Typed[];

  constructor(deeds: readonly Deed[] = []) {
    this.deeds = [...new Set(deeds)].sort((a, b) => a.time - b.time);
    const counting = this.listCounting().flatMap(({changes = []}) => changes);
    // An item outlasts the undo of its first use, if it has another one.
    const isUsedItem = ({thing, saw}: Typed): boolean =>
      saw.length === 0 && counting.some(use => use.thing.item === thing && use.text !== '');
    this.changes = this.deeds
      .flatMap(({changes = []}) => changes)
      .filter(change => counting.includes(change) || isUsedItem(change));
  }

  with(...deeds: readonly Deed[]): Knowledge {
    return new Knowledge([...this.deeds, ...deeds]);
  }

  listCounting(): readonly Deed[] {
    return this.deeds.filter(deed => this.deeds.every(({undoes}) => undoes !== deed));
  }

  listThings(row: string): readonly Thing[] {
    return [...new Set(this.changes.map(({thing}) => thing))].filter(thing => thing.row === row);
  }

  listShown(row: string, kind: Thing['kind']): readonly Thing[] {
    return this.listThings(row).filter(thing => thing.kind === kind && this.isShown(thing));
  }

  history(thing: Thing): readonly Typed[] {
    return this.changes.filter(change => change.thing === thing);
  }

  /** Ticking an item again brings back the uses that its box has removed last. */
  listUnticked(row: string, item: Thing): readonly Thing[] {
    const isUse = ({thing}: Typed): boolean => thing.row === row && thing.item === item;
    const {changes = []} = this.listCounting().findLast(deed => deed.changes?.some(isUse)) ?? {};
    return changes
      .filter(change => isUse(change) && change.isUnticked && !this.isDisputed(change.thing))
      .map(({thing}) => thing);
  }

  submission(row: string): number {
    return this.deeds.filter(({resubmitter}) => resubmitter === row).length;
  }

  /** Rule 1: the change knows nothing that has happened elsewhere or since. */
  type(thing: Thing, {text, points}: Value): Typed {
    return {
      thing, text, points,
      saw: this.history(thing),
      uses: this.listUses(thing),
      submission: this.submission(thing.row),
    };
  }

  /** Each side is a list of changes that add up. The newest side comes first, and counts. */
  sides(thing: Thing): readonly (readonly Typed[])[] {
    const standing = this.listStanding(thing);
    const added = standing.filter(({isAdded}) => isAdded);
    const sides = standing
      .filter(({isAdded}) => !isAdded)
      .reverse()
      .filter((change, n, all) => all.findIndex(other => isSameValue(other, change)) === n)
      .map(change => [change, ...added]);
    if (sides.length === 1 && sides[0]![0]!.text === '' && this.hasUnseenUse(thing)) {
      return [...sides, [this.history(thing).findLast(({text}) => text !== '')!]];
    }
    return sides.length > 0 ? sides : [added];
  }

  value(thing: Thing, side = 0): Value {
    return addUp(this.sides(thing)[side]!);
  }

  /** Rule 1: an adjustment has two cells, and the one that is untouched keeps today's value. */
  completeCells(change: Typed, shown: Value): Typed {
    if (change.thing.kind !== 'adjustment') return change;
    const parts = this.sides(change.thing)[0]!;
    const today = addUp(parts.filter(part => !part.isAdded || change.saw.includes(part)));
    return {
      ...change,
      text: change.text === shown.text ? today.text : change.text,
      points: change.points === shown.points ? today.points : change.points,
    };
  }

  isShown(thing: Thing): boolean {
    return !this.hasLostItem(thing) && !isSameValue(this.value(thing), EMPTY);
  }

  /** Rule 3. */
  isDisputed(thing: Thing): boolean {
    return !this.hasLostItem(thing) && this.sides(thing).length > 1;
  }

  isOutdated(thing: Thing): boolean {
    return this.isShown(thing) && this.markedSubmission(thing) < this.submission(thing.row);
  }

  /** Returns the oldest submission of a side's parts. Added points confirm what they saw. */
  markedSubmission(thing: Thing, side = 0): number {
    const listLooks = (part: Typed): readonly number[] => this.history(thing)
      .filter(change => change === part || change.saw.includes(part))
      .map(({submission}) => submission);
    return Math.min(...this.sides(thing)[side]!
      .filter(part => !isSameValue(part, EMPTY))
      .map(part => Math.max(...listLooks(part))));
  }

  private listUses(item: Thing): readonly Typed[] {
    return this.changes.filter(({thing}) => thing.item === item);
  }

  /** Rule 3: giving an item and removing it are different changes. */
  private hasUnseenUse(item: Thing): boolean {
    const known = this.history(item).filter(({text}) => text === '').flatMap(({uses}) => uses);
    return this.listUses(item)
      .map(({thing}) => this.sides(thing)[0]![0]!)
      .some(use => use.text !== '' && !known.includes(use));
  }

  private hasLostItem({item}: Thing): boolean {
    return item !== undefined && !this.isShown(item);
  }

  /** Rule 2: a change stands until somebody who saw it replaces it. */
  private listStanding(thing: Thing): readonly Typed[] {
    const history = this.history(thing);
    const replaced = new Set(history.flatMap(({saw, isAdded}) => (isAdded ? [] : saw)));
    for (const change of replaced) {
      for (const earlier of change.isAdded ? [] : change.saw) replaced.add(earlier);
    }
    return history.filter(change => !replaced.has(change));
  }
}
