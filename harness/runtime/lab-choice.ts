/**
 * Decides whether `flotilla cluster` runs the servers of lab 7, or those of lab 12.
 *
 * Read next: cluster-command.ts.
 */
import {findLab, labNumbered} from '../scenario/labs';
import {WrongUse} from '../system/wrong-use';
import {KV_LAB, OWN_LAB} from './own-servers';

interface LabFlags {
  readonly lab: string | undefined;
  readonly program: string | undefined;
  readonly groups: number | undefined;
}

/** @throws WrongUse, UnknownLab */
export function chooseLab({lab: named, program, groups}: LabFlags): number {
  const isOwnMeant = program !== undefined || labNumbered(KV_LAB) === undefined;
  const {number} = findLab(named ?? String(isOwnMeant ? OWN_LAB : KV_LAB));
  if (number !== KV_LAB && number !== OWN_LAB) {
    throw new WrongUse(`a real cluster runs the servers of lab ${KV_LAB} or of lab ${OWN_LAB}, ` +
      `not those of lab ${number}`);
  }
  if (number === KV_LAB && program !== undefined) {
    throw new WrongUse(`only lab ${OWN_LAB} runs a program: leave out --lab or --program`);
  }
  if (number === OWN_LAB && groups !== undefined) {
    throw new WrongUse(`--groups runs on the Raft of labs 1 to 7, not on that of lab ${OWN_LAB}`);
  }
  return number;
}

/** Returns a sentence for somebody who has skipped lab 7, and may have meant lab 12. */
export function adviseOwnLab(refusal: string): string {
  const isUnwritten = /is not written yet \(lab [1-7]\)$/.test(refusal);
  if (!isUnwritten || labNumbered(OWN_LAB) === undefined) return '';
  return `. To run your own Raft, add --lab ${OWN_LAB}`;
}
