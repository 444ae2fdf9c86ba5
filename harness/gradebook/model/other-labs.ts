/**
 * Recognizes an upload that was meant for another assignment.
 *
 * Promises: only the names of its files decide, so an untouched skeleton is never such an upload.
 * Read next: points/settle.ts, which passes it over; commands/items/wrong-uploads.ts, which lists
 * it.
 */
import {allLabs} from '../../scenario/labs';
import {belongsToLab} from '../../grade/model/lab-files';

/** @param assignment has the numbers of the labs for which the files were handed in. */
export function isOfOtherLabs(files: readonly string[], assignment: readonly number[]): boolean {
  return assignment.every(number => {
    // A journal may have a lab that the kit no longer has.
    const lab = allLabs().find(other => other.number === number);
    return lab !== undefined && !files.some(file => belongsToLab(lab, file));
  });
}
