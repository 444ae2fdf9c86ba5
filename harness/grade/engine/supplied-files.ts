/**
 * Gives a submission the files that its course has added to the skeleton, if it lacks them.
 *
 * Promises: a file that was handed in is never replaced. Only released text is supplied.
 * Read next: handout/course-skeleton.ts; compiled-labs.ts, for labs that were left out.
 */
import {hasName, pathsImportedBy} from '../../runner/submission/intake/imported-names';
import {courseSkeleton} from '../../handout/course-skeleton';

/** Only imported files are added, so a helper of a later lab changes no earlier verdict. */
export function withSuppliedFiles(
  handedIn: ReadonlyMap<string, Buffer>,
): ReadonlyMap<string, Buffer> {
  const lacking = new Map([...courseSkeleton()]
    .filter(([name, {isAdded}]) => isAdded && !hasName(handedIn, name)));
  if (lacking.size === 0) return handedIn;
  const texts = new Map(handedIn);
  // Iterating over a map also visits the items that are added meanwhile.
  for (const [importer, text] of texts) {
    for (const name of pathsImportedBy(importer, text)) {
      const file = lacking.get(name);
      if (file !== undefined && !texts.has(name)) texts.set(name, Buffer.from(file.text));
    }
  }
  return texts;
}
