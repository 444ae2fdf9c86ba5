/**
 * Compiles the logs for students' own tests that an instructor has written as classes.
 *
 * The kit's own logs are models (variants.ts). Compiled logs keep their names and places.
 * Read next: tests/1-log/own-tests.ts, which runs them; sealed/sealed-build.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type TypeScript from 'typescript';
import {root} from '../../host/register.js';
import {folderOf} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import type {KitPath} from '../../parts/declaration';
import {requireTypeScript} from './lazy-typescript';
import {buildsOf} from './sealed/sealed-build';
import {listClassVariants} from './variants';

const HEADS: Readonly<Record<string, string>> = {
  correct: 'A correct log, compiled, to run your own tests on: it does all that lab 1 asks for.',
  broken: 'A broken log, compiled, to run your own tests on: the test about it tells its mistake.',
};

/** The compiled logs of a lab, by their places in the kit. */
export function compiledLogs(lab: Lab): ReadonlyMap<KitPath, string> {
  const variants = `tests/${folderOf(lab)}/variants`;
  const files = listClassVariants(lab).map(file => path.join(root, file));
  if (files.length === 0) return new Map();
  const piecesByFile = new Map<string, string>();
  const texts = new Map(files.map(file => [file, inOnePiece(file, piecesByFile)]));
  return new Map([...buildsOf(texts)].map(([file, build]) => {
    const kind = path.basename(path.dirname(file));
    return [`${variants}/${kind}/${path.basename(file)}`, `/** ${HEADS[kind]} */\n${build}`];
  }));
}

/**
 * A file with what it imports from files beside it in front of it, so that all can be mangled.
 *
 * @param piecesByFile earlier results. Nearly all logs import one file, and parsing it is slow.
 */
function inOnePiece(file: string, piecesByFile: Map<string, string>): string {
  const ts = requireTypeScript();
  const known = piecesByFile.get(file);
  if (known !== undefined) return known;
  const text = fs.readFileSync(file, 'utf8');
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  const imports = source.statements.filter(ts.isImportDeclaration);
  const own = imports.filter(one => nameOf(one).startsWith('.'));
  const needed = own.filter(({importClause}) =>
    importClause?.phaseModifier !== ts.SyntaxKind.TypeKeyword)
    .map(one => path.resolve(path.dirname(file), `${nameOf(one)}.ts`));
  const before = needed.map(one => inOnePiece(one, piecesByFile))
    .map(part => part.replace(/^export (?!\{)/gm, ''));
  // Types are of no use to a build: what is left undeclared is left out.
  const dropped = needed.length === 0 ? own : imports;
  const rest = dropped.reduceRight(
    (all, one) => all.slice(0, one.getStart()) + all.slice(one.end), text);
  const piece = [...before, rest].join('\n');
  piecesByFile.set(file, piece);
  return piece;
}

function nameOf({moduleSpecifier}: TypeScript.ImportDeclaration): string {
  const ts = requireTypeScript();
  return ts.isStringLiteral(moduleSpecifier) ? moduleSpecifier.text : '';
}
