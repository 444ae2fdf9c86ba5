/**
 * Generated mutants of lab 3 that pass their own step.
 *
 * Read next: ../late-mutants.ts.
 */
import type {LateGroup} from '../late-mutants';

export const groups: readonly LateGroup[] = [];
