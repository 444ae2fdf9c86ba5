/**
 * Ranks the functions of a lab by how likely each is to hold the mistake.
 *
 * The clues of a function are weighed and added. A softmax turns the sums into probabilities. The
 * weights were fitted to 700 mutants that a machine made, of all labs together, and are measured
 * on others: see docs/figures.md.
 * Promises: names as few functions as it takes to be nearly sure, and none if four are not enough.
 * Read next: clues.ts.
 */
import {cluesOf} from './clues';
import type {Clue, Evidence} from './clues';
import type {SourceFunction} from './functions';

const WEIGHTS: Readonly<Record<Clue, number>> = {
  /** Its file is new in the lab or the part that fails. */
  ofPart: 3.9,
  /** It has many statements. */
  size: 1.2,
  /** The share of the failures that ran one of its statements, and whether that is all of them. */
  inFailures: 3.0, inAllFailures: 4.3,
  /** Its most suspicious statement, beside that of the other functions. */
  spectrum: 1.5,
  /** Few tests that pass have run the statement that the failures have in common. */
  rareInPassing: 3.3,
  /** One of its statements never ran. */
  deadCode: 0.3,
  /** It declares a name that it never uses. */
  unusedName: 2.4,
  /** The broken rule is its task: in all failures, and in the first. */
  task: 1.8, firstTask: 0.8,
  /** The function whose task it is calls this one. */
  helper: 2.5,
  /** It wrote the state, or its link of the chain is missing. */
  origin: 1.5,
  /** It threw, it was on the stack, or a function on the stack had just called it. */
  thrown: 2.6, onStack: 2.2, calledThere: 2.7,
  /** It ran in the last input. */
  lastInput: 0.9,
  /** It uses a field or a function that the failure speaks of. */
  words: 2.3,
};

const SUSPECTS_MOST = 4;
/** No further function is named once those before it are so likely together. */
const SURE_ENOUGH = 0.97;
/** No function is named if all suspects together are less likely: a wrong name does harm. */
const LIKELY_ENOUGH = 0.82;

/** The most likely function comes first. */
export function rankedSuspects(evidence: Evidence): readonly SourceFunction[] {
  const ranked = [...cluesOf(evidence)].map(([suspect, clues]) => ({
    suspect, odds: Math.exp((Object.keys(WEIGHTS) as Clue[])
      .reduce((sum, clue) => sum + WEIGHTS[clue] * clues[clue], 0)),
  })).sort((a, b) => b.odds - a.odds);
  const allOdds = ranked.reduce((sum, {odds}) => sum + odds, 0);
  const suspects: SourceFunction[] = [];
  let likelihood = 0;
  for (const {suspect, odds} of ranked.slice(0, SUSPECTS_MOST)) {
    if (likelihood >= SURE_ENOUGH) break;
    suspects.push(suspect);
    likelihood += odds / allOdds;
  }
  return likelihood >= LIKELY_ENOUGH ? suspects : [];
}
