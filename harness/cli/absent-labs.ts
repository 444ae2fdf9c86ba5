/**
 * Labs that this copy of the kit was made without: who asks for one is told so, and not that there
 * is no such lab.
 *
 * Hides: that package.json of a copy keeps all words that name them.
 * Read next: scenario/labs.ts.
 */
import {copySettings} from '../scenario/course/course';
import {absentFiles, allLabs, folderOf} from '../scenario/labs';
import {WrongUse} from '../system/wrong-use';

/** @throws WrongUse if a word names a lab, a part or a file of a lab that was left out. */
export function refuseAbsentLabs(words: readonly string[]): void {
  const named = words.map(absentLabNamed).find(lab => lab !== undefined);
  if (named === undefined) return;
  const here = allLabs().map(folderOf).join(', ');
  throw new WrongUse(`lab ${named} is not part of this copy, which has ${here}`);
}

/** As one says it: '5 (election)'. */
function absentLabNamed(word: string): string | undefined {
  const labs = Object.entries(copySettings().absentLabs ?? {});
  const files = absentFiles();
  const ofFile = files.get(word) ?? files.get(`${word}.ts`);
  const [number, names] = labs.find(([lab, all]) =>
    Number(lab) === ofFile || all.includes(word.toLowerCase())) ?? [];
  return number === undefined ? undefined : `${number} (${names?.[0]})`;
}
