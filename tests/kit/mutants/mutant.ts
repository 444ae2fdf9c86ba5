/**
 * A mutant, a broken copy of the reference: one mistake, and the scenarios that must catch it.
 *
 * It is text laid over one file of the reference, so it stays small and is found to be stale when
 * the reference moves on. Those of one file stand in a table in the folder of their lab; a file
 * there may also hold one alone: `export const mutant: Mutant = {…}`.
 * Read next: mutants-of.ts, lay-over.ts.
 */
import type {Protection} from '../../../harness/world/lab-failure';

export interface Edit {
  /** Text that stands exactly once in the file. */
  readonly find: string;
  readonly replace: string;
}

export interface Mutant {
  /** Short, unique; the mistake list's number in front where it has one: 'E1-votes-twice'. */
  readonly id: string;
  /** One sentence: what this server does wrong. */
  readonly mistake: string;
  /**
   * The worst that the mistake can harm, judged by the mistake and not by the rules that catch it.
   * In labs 0 and 2, a wrong answer counts as 'progress'. So does a whole message that is dropped,
   * because Raft sends it again. `mutants --points` fails if only this or only the cap says 'data'.
   */
  readonly harms?: Protection;
  readonly lab: number;
  /** Of the reference: 'election.ts'. */
  readonly file: string;
  readonly edits: readonly Edit[];
  /**
   * Names of scenarios of the lab (as in tokens), hidden ones too, each of which must fail on its
   * default seeds.
   */
  readonly caughtBy: readonly string[];
  /** What the failure's claim must say, so that a catch for the wrong reason is no catch. */
  readonly says: RegExp;
  /** A pattern of the hint, where the kit chooses the hint by what happened in the run. */
  readonly hint?: RegExp;
  /** Whether the whole failure text is kept as a golden file. */
  readonly golden?: boolean;
}
