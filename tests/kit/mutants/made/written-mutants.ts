/**
 * Gives written mutants the form of generated ones, so that "Fix first" can be tried on them.
 *
 * They are misunderstandings more often than slips, and no small edit undoes many of them.
 * Promises: a mutant that changes more than one function is left out.
 * Read next: named-first.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import {root} from '../../../../harness/host/register.js';
import {editedText} from '../edited-text';
import {allMutants} from '../lay-over';
import type {Mutant} from '../mutant';
import {functionNodes} from './made-mutants';
import type {MadeMutant} from './made-mutants';

export function writtenMutants(isChosen: (file: string) => boolean): readonly MadeMutant[] {
  return allMutants().filter(({file}) => isChosen(file)).flatMap(one => inOneFunction(one) ?? []);
}

function inOneFunction({id, file, lab, edits}: Mutant): MadeMutant | undefined {
  const original = fs.readFileSync(path.join(root, 'reference', file), 'utf8');
  const text = editedText(
    original, edits.map(({find, replace}) => [find, replace]), `${id} does not fit ${file}`);
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  const [changed, ...others] =
    functionNodes(source).filter(([node]) => !original.includes(node.getText()));
  if (changed === undefined || others.length > 0) return undefined;
  const [node, inside] = changed;
  if (!ts.isFunctionLike(node)) return undefined;
  const from = Math.max(node.getStart(), text.split('').findIndex((one, n) => one !== original[n]));
  return {
    file, lab, inside, text, change: id, statement: '', from, to: original.length,
    replace: text.slice(from), line: source.getLineAndCharacterOfPosition(from).line + 1,
  };
}
