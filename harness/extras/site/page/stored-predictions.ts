/**
 * The choices that a reader has made in the chapters' predictions, as the browser stores them.
 *
 * Read next: chapter/prediction-form.ts, which writes them; steps/marks.ts, which ticks a step.
 */
import type {Tally} from '../../../feedback/progress/standing';
import type {Texts} from '../site-data';
import type {MirroredStorage} from './versions/mirrored-storage';

/** A choice's words are stored under this, followed by the prediction's id. */
export const PREDICTION = 'prediction-1/';

/** Keeps the entries of an object that can be choices. */
export function selectChoices(value: unknown): Texts {
  const entries = Object.entries<unknown>(Object(value) as object & Record<string, unknown>);
  return Object.fromEntries(entries.flatMap(([id, choice]) =>
    typeof choice === 'string' ? [[id, choice] as const] : []));
}

export class StoredPredictions {
  constructor(private readonly storage: MirroredStorage) {}

  get choicesById(): Texts {
    return selectChoices(Object.fromEntries(this.storage.readAll(PREDICTION)));
  }

  choose(id: string, choice: string): void {
    this.storage.write(PREDICTION + id, choice);
  }

  forget(id: string): void {
    this.storage.free(PREDICTION + id);
  }

  /** A choice that was made in this browser wins over one in a backup. */
  addMissing(choicesById: Texts): void {
    const known = this.choicesById;
    for (const [id, choice] of Object.entries(choicesById)) {
      if (known[id] === undefined) this.choose(id, choice);
    }
  }

  /** A wrong choice counts like a right one. */
  stateOf(ids: readonly string[]): Tally['state'] {
    const known = this.choicesById;
    const count = ids.filter(id => known[id] !== undefined).length;
    if (count === 0) return 'waiting';
    return count === ids.length ? 'done' : 'begun';
  }
}
