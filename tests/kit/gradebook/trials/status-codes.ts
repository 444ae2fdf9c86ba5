/**
 * Finds codes as staff do, in what `course status` prints. It imports nothing of the kit, so it
 * also serves a release that runs in another process.
 *
 * Read next: status-text.ts.
 */

const CODES = /(?<=\[)[0-9a-f]{6}(?=\])|(?<=course confirm(?: [0-9a-f]{6})* )[0-9a-f]{6}\b/g;
const KINDS = /(?<=^ {2}\[)[a-z][a-z\d-]+(?=\] )/gm;

export function listCodes(text: string): readonly string[] {
  return [...new Set(text.match(CODES))];
}

export function listKinds(overview: string): readonly string[] {
  return [...new Set(overview.match(KINDS))];
}

/** Reads the overview, and then each kind's view. @param status runs `course status WORDS`. */
export async function askForCodes(
  status: (words: readonly string[]) => Promise<string>,
): Promise<readonly string[]> {
  const texts = [await status([])];
  for (const kind of listKinds(texts[0]!)) texts.push(await status([kind]));
  return listCodes(texts.join('\n'));
}
