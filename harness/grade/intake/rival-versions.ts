/**
 * Names the files of one upload that are other versions of a file that is graded.
 *
 * An example is a draft of log.ts beside a zip with the finished one.
 * Promises: this only adds remarks, and never changes which files are graded. The untouched
 * skeleton is no such version, and nor is a copy that differs only in comments and layout.
 * Read next: misplaced-work.ts, which finds work under any name for a file that is unfinished.
 */
import {allLabs} from '../../scenario/labs';
import type {GradedTexts} from '../../runner/submission/checksum';
import {isProgramFile, LAB_FILES, splitPath} from '../../scenario/course/file-rule';
import {listOf, shownName} from '../../runner/submission/intake/choose';
import {isArchive} from '../../runner/submission/intake/file-tree';
import {withImportedPaths} from '../../runner/submission/intake/flat-files';
import {holdsWordsOf, nearName, UPLOAD_MARK} from '../../runner/submission/intake/near-names';
import {Allowance} from '../../runner/submission/intake/parts';
import type {OpenedTree} from '../../runner/submission/intake/parts';
import type {Taken} from '../../runner/submission/intake/taken';
import {codeDigest, isAsReleased, textDigest} from '../model/untouched';
import {
  isVersionOfFile, listKitRoots, listOwnItems, readOwnFiles, unlessRefused,
} from './misplaced-work';
import type {OtherFile} from './misplaced-work';
import {openWithin} from './uploads';

/** The labs' tests have files that are named after the files which they test. */
const OF_LAB_TESTS = /(?:^|\/)tests\/[^/]+\//;
const IN_SKELETON = /(?:^|\/)skeleton\//;

/** @param trees are those of one attempt. @param taken has that attempt's own files. */
export async function describeRivalVersions(
  {texts, unclear, isComplete}: Taken, trees: readonly OpenedTree[],
): Promise<readonly string[]> {
  const used = withImportedPaths([...LAB_FILES], texts);
  const counting = [...texts.keys()].filter(name => used.has(name) || isProgramFile(name));
  // The student has tested the files of `hand-in` together, so none of them stands for another.
  const known = isComplete ? [...texts.values()] : counting.map(name => texts.get(name)!);
  const others: OtherFile[] = [];
  for (const tree of [...trees, ...await openArchivesBeside(trees)]) {
    others.push(...(await readOwnFiles(tree)).filter(({name, text}) =>
      text !== undefined && !OF_LAB_TESTS.test(name) && !known.some(own => own.equals(text))));
  }
  return counting.filter(name => !isMentioned(name, unclear)).flatMap(name => {
    const rivals = others.filter(other => mayBe(other, name) && differs(other, name, texts));
    if (rivals.length === 0) return [];
    const names = new Set(rivals.map(rival =>
      (rival.name === name ? `another ${shownName(name)}` : shownName(rival.name))));
    return `the upload has different versions of ${shownName(splitPath(name).file)}, and ${
      listOf(names).join(' and ')} ${names.size === 1 ? 'was' : 'were'} not graded`;
  });
}

/** An archive in a working copy or in skeleton/ is an earlier hand-in or a backup. */
async function openArchivesBeside(trees: readonly OpenedTree[]): Promise<readonly OpenedTree[]> {
  const allowance = new Allowance();
  const isOpen = (name: string): boolean => trees.some(({archive}) => archive === shownName(name));
  const opened: OpenedTree[] = [];
  for (const {tree, archive} of trees) {
    const names = (await listOwnItems(tree)).map(({name}) => name)
      .filter(name => isArchive(name) && !isOpen(name) && !IN_SKELETON.test(name));
    if (names.length === 0 || listKitRoots(await tree.list()).length > 0) continue;
    for (const name of names) {
      const inner = await unlessRefused(() => {
        allowance.takeArchives(1);
        return openWithin(tree, name, allowance);
      });
      if (inner === undefined) continue;
      opened.push({tree: inner, archive: archive === '' ? name : `${archive}/${name}`});
    }
  }
  return opened;
}

function isMentioned(name: string, remarks: readonly string[]): boolean {
  const {file} = splitPath(name);
  return remarks.some(remark => remark.split(/[ ,:]/).some(word => splitPath(word).file === file));
}

/** Only a lab's file has near names, because 'step1.ts' and 'step2.ts' may be two helpers. */
function mayBe(other: OtherFile, name: string): boolean {
  const [file, otherFile] = [splitPath(name).file, splitPath(other.name).file];
  if (otherFile === file || otherFile.replace(UPLOAD_MARK, '') === file) return true;
  const labFile = allLabs().flatMap(({files}) => files).find(own => own.file === name);
  const [near, otherNear] = [nearName(file), nearName(otherFile)];
  if (labFile === undefined || near === undefined || otherNear === undefined) return false;
  return near.key === otherNear.key ||
    holdsWordsOf(near, otherNear) && isVersionOfFile(other, labFile);
}

function differs({text, code}: OtherFile, name: string, texts: GradedTexts): boolean {
  if (code.trim() === '' || isAsReleased(name, text!)) return false;
  const digest = isProgramFile(name) ? textDigest : codeDigest;
  return digest(String(text)) !== digest(String(texts.get(name)));
}
