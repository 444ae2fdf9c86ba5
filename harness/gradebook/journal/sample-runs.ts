/**
 * Recognises the kit's own samples in a journal, so that they never count in a real class.
 *
 * Read next: hand-ins.ts, which drops them; ../grading/make-samples.ts.
 */
import type {RunLine} from './journal';

/** The names that samples have had in any release. */
export const SAMPLE_NAMES: ReadonlySet<string> = new Set([
  'ada-complete', 'ben-untouched', 'cleo-drops-zeros', 'cleo-votes-for-everybody',
  'dara-endless-loop', 'eli-throws', 'finn-does-not-compile', 'gita-log-only',
  'hugo-commits-by-counting', 'hugo-never-syncs', 'ines-all-labs', 'jon-checks-last-entry',
  'kim-commits-one-by-one',
]);

const SAMPLE_COUNT = 8;

/** Runs before schema 4 do not say so, but they list all samples and nobody else. */
export function isSampleRun({schema, isSample, members}: RunLine): boolean {
  return schema >= 4 ? isSample === true
    : members.length === SAMPLE_COUNT && members.every(({name}) => SAMPLE_NAMES.has(name));
}
