/**
 * Makes a subject of the reference with one mutant laid over it.
 *
 * Read next: mutants.long.spec.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../../harness/host/folders.js';
import {compileAhead, root} from '../../../harness/host/register.js';
import type {Subject} from '../../../harness/scenario/subject';
import {editedText} from './edited-text';
import type {Mutant} from './mutant';
import {writeSharedFile} from '../../../harness/system/cache-file.js';

/** A table, or a file for one alone. */
type MutantFile = {readonly mutants: readonly Mutant[]} | {readonly mutant: Mutant};

/** All mutants, by folder and file. */
export function allMutants(): readonly Mutant[] {
  return fs.readdirSync(__dirname, {withFileTypes: true})
    .filter(entry => entry.isDirectory() && /^\d+-/.test(entry.name))
    .flatMap(entry => fs.readdirSync(path.join(__dirname, entry.name))
      .filter(file => file.endsWith('.ts')).sort()
      .flatMap(file => {
        const found = require(path.join(__dirname, entry.name, file)) as MutantFile;
        return 'mutants' in found ? found.mutants : [found.mutant];
      }));
}

/**
 * For whoever runs many: compiled together they take little longer than one. What does not fit is
 * told when it is laid over.
 */
export function compileAll(mutants: readonly Mutant[]): void {
  compileAhead(mutants.flatMap(mutant => {
    try {
      return Object.values(layOver(mutant).overlay ?? {});
    } catch {
      return [];
    }
  }));
}

/** @throws Error, one line, if an edit's text does not stand exactly once in the reference. */
export function layOver(mutant: Mutant): Subject {
  const reference = path.join(root, 'reference');
  const text = editedText(
    fs.readFileSync(path.join(reference, mutant.file), 'utf8'),
    mutant.edits.map(({find, replace}) => [find, replace]),
    `${mutant.id} does not fit reference/${mutant.file}`);
  const file = path.join(buildFolder, 'mutants', `${mutant.lab}-${mutant.id}`, mutant.file);
  writeSharedFile(file, text);
  return {name: 'skeleton', folder: reference, overlay: {[mutant.file]: file}};
}
