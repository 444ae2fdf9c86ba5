/**
 * Stops a release or a site whose skeleton somebody has filled in, in the kit's own folder.
 *
 * The search for leaks cannot see such work, because it is no piece of the reference.
 * Promises: comments and layout may change freely. Code that students have already stops nothing.
 * Read next: grade/model/untouched.ts, which knows the given code.
 */
import {listTodos} from '../../../host/loading/parsed-source';
import {readKitFile} from '../../../parts/kit-files';
import {warmUp} from '../../../scenario/labs';
import type {LabFile} from '../../../scenario/labs';
import {WrongUse} from '../../../system/wrong-use';
import type {Choice} from '../../../handout/choice';
import type {CopyFiles} from '../../../handout/copy-files';
import {codeDigest, isAsGiven} from '../../../grade/model/untouched';
import {nameList} from '../../people/name-list';

const DIGESTS_BY_FILE = require('../../../grade/model/given-files.json') as object;

/** @param released the files of the last release. @throws WrongUse */
export function refuseFilledSkeleton(choice: Choice, released: CopyFiles = new Map()): void {
  // The TODOs of an unlocked lab's file say which functions belong to a later lab.
  const labs = new Set([warmUp, ...choice.labs, ...choice.unlocked.map(({lab}) => lab)]);
  const filled = [...labs].flatMap(({files}) => files)
    .filter(labFile => !isUnwritten(labFile) && !isReleased(labFile, released))
    .map(({file}) => `skeleton/${file}`);
  if (filled.length === 0) return;
  throw new WrongUse(`students would get code that was written into the kit's ${
    nameList(filled)}: save that work elsewhere, and undo it in the kit. If students should get ` +
    `it, first move each file into your course, as in: npx flotilla course edit ${filled[0]}`);
}

function isUnwritten({file, functions}: LabFile): boolean {
  const text = readKitFile(`skeleton/${file}`);
  if (isAsGiven(file, Buffer.from(text))) return true;
  if (Object.hasOwn(DIGESTS_BY_FILE, file)) return false;
  // An instructor's own lab has no digests, and its list may name classes and methods.
  const todos = listTodos(text).map(withoutClass);
  const classes = Array.from(text.matchAll(/\bclass (\w+)/g), ([, name]) => name);
  return functions.every(name =>
    (classes.includes(name) ? todos.length > 0 : todos.includes(withoutClass(name))));
}

function withoutClass(name: string): string {
  return name.replace(/^\w+\./, '');
}

function isReleased({file}: LabFile, released: CopyFiles): boolean {
  const code = codeDigest(readKitFile(`skeleton/${file}`));
  return ['skeleton', 'revised']
    .flatMap(folder => released.get(`${folder}/${file}`) ?? [])
    .some(text => codeDigest(text.toString('utf8')) === code);
}
