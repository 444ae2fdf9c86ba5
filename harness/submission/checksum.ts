/**
 * The digest of a submission, and the short checksum that students see of it.
 *
 * Promises: both depend only on the names and bytes of the graded files. So `hand-in` and the
 * grader show the same checksum, however the files were wrapped on the way.
 * Read next: hand-in-zip.ts.
 */
import crypto from 'node:crypto';

const CHECKSUM_DIGITS = 12;

/** `hand-in` puts this file into the zip's skeleton. It holds the checksum. */
export const RECEIPT_FILE = 'hand-in.json';

/** The graded files in UTF-8, by their path within the skeleton. */
export type GradedTexts = ReadonlyMap<string, Buffer>;

export function sortedByName(texts: GradedTexts): GradedTexts {
  return new Map([...texts].sort(([a], [b]) => (a < b ? -1 : 1)));
}

export function submissionDigest(texts: GradedTexts): string {
  const hash = crypto.createHash('sha256');
  for (const [name, text] of sortedByName(texts)) {
    hash.update(`${name}\0${text.length}\0`).update(text);
  }
  return hash.digest('hex');
}

export function checksumOf(digest: string): string {
  return digest.slice(0, CHECKSUM_DIGITS);
}
