/**
 * The digest of a submission, and the short checksum that students see of it.
 *
 * Promises: both depend only on the names and bytes of the graded files. So `hand-in` and the
 * grader show the same checksum, however the files were wrapped on the way.
 * Read next: hand-in-zip.ts.
 */
import {hexDigest} from '../../host/surroundings';
import {addToHash} from './zip-format';

export {checksumOf, RECEIPT_FILE, sortedByName} from './zip-format';

/** The graded files in UTF-8, by their path within the skeleton. */
export type GradedTexts = ReadonlyMap<string, Buffer>;

export function submissionDigest(texts: GradedTexts): string {
  const pieces: Uint8Array[] = [];
  addToHash({update: bytes => pieces.push(bytes)}, texts);
  return hexDigest('sha256', pieces);
}
