/**
 * A freedom: the reference, or an alternative, changed in a way that the paper and handouts allow.
 *
 * Mutants show that tests catch mistakes; freedoms show that tests refuse nothing else. Tables of
 * them stand in this folder, by what they change.
 * Read next: lay-over.ts, then timing.ts for an example.
 */

import type {Edit} from '../mutants/edited-text';

export interface Freedom {
  /** Short, and unique among all freedoms. */
  readonly id: string;
  /** The difference, in one sentence. */
  readonly change: string;
  /** Changes by file of the reference. */
  readonly edits: Readonly<Record<string, readonly Edit[]>>;
  /** The alternative that is changed, such as '6-timing/ticker', if it is not the reference. */
  readonly of?: string;
  /** Other freedoms, which make no difference beside this one: they run apart. */
  readonly hides?: readonly string[];
  /** Another freedom that a server cannot take beside this one, and the sentence that says so. */
  readonly excludes?: Sentence & {readonly id: string};
  /** A later lab that replaces this design, and tells the student to take it out. */
  readonly takenOutIn?: number;
  /** The sentence that students read which allows it, unless offers.ts has it. */
  readonly allowedBy?: Sentence;
  /** The sentence that forbids it after all: only then may it lose points. */
  readonly forbiddenBy?: Sentence;
}

/** A page or a skeleton file, and words of it; how its lines break makes no difference. */
export interface Sentence {
  readonly page: string;
  readonly says: string;
}
