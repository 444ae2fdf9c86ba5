/**
 * Files in a student's copy that students need not write: unlocked, compiled, or only declared.
 *
 * An unlocked file is the reference's, in which functions that a later lab asks for are still to be
 * written. A compiled one belongs to a lab that is left out and that a later lab runs on; of any
 * file that is left out, TypeScript has the declarations.
 * Read next: copy-files.ts; sealed/sealed-build.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type TypeScript from 'typescript';
import {cachedOnDisk, root} from '../host/register.js';
import {folderOf, labsUsedBy} from '../scenario/labs';
import {absentLabs} from './choice';
import type {Choice, OwnedFile} from './choice';
import {readTypeScriptVersion, requireTypeScript} from './lazy-typescript';
import {sealedBuild} from './sealed/sealed-build';
import {lacksSnapshots} from './snapshot-tests';

/** A function that is not written in the skeleton: where its body is, and who asks for it. */
interface Unwritten {
  readonly name: string;
  readonly lab: number;
  readonly body: string;
}

/** The reference's file, without what is asked for by labs that are not unlocked. */
export function unlockedFile(file: string, choice: Choice): string {
  return referenceWithout(file, leftUnwritten(file, choice));
}

/** The reference's file as a student leaves it: she has written no TODO of an absent lab. */
export function solvedFile(file: string, choice: Choice): string {
  const absent = absentLabs(choice).map(({number}) => number);
  const unwritten = unwrittenIn(parse('skeleton', file));
  return referenceWithout(file, unwritten.filter(({lab}) => absent.includes(lab)));
}

/** The reference's file, in which the named functions are as unwritten as in the skeleton. */
export function referenceLeaving(file: string, names: readonly string[]): string {
  return referenceWithout(file,
    unwrittenIn(parse('skeleton', file)).filter(({name}) => names.includes(name)));
}

function referenceWithout(file: string, later: readonly Unwritten[]): string {
  const reference = parse('reference', file);
  if (later.length === 0) return reference.text;
  const bodies = new Map(later.map(({name, body}) => [name, body]));
  const edits: {readonly start: number; readonly end: number; readonly body: string}[] = [];
  eachFunction(reference, (name, body) => {
    const put = bodies.get(name);
    if (put !== undefined) edits.unshift({start: body.getStart(), end: body.end, body: put});
  });
  const text = edits.reduce(
    (all, {start, end, body}) => all.slice(0, start) + body + all.slice(end), reference.text);
  return text.replace(/^import /m, 'import {todo} from \'#raft\';\nimport ');
}

/** What an unlocked file leaves to write: 'RaftLog.discardThrough'. */
export function stillToWrite(file: string, choice: Choice): readonly string[] {
  return leftUnwritten(file, choice).map(({name}) => name);
}

function leftUnwritten(file: string, choice: Choice): readonly Unwritten[] {
  return unwrittenIn(parse('skeleton', file))
    .filter(one => !isAskedBy(one, choice) && !isNeededWhole(one.lab, choice));
}

/** Says whether the copy's tests run all of an absent lab, so that none of its TODOs may stay. */
function isNeededWhole(number: number, {labs}: Choice): boolean {
  const chosen = labs.map(lab => lab.number);
  if (chosen.includes(number) || lacksSnapshots(chosen)) return false;
  return labs
    .filter(({needs}) => needs?.isOnRaft === true)
    .flatMap(labsUsedBy)
    .some(used => used.number === number);
}

/** A later part of a lab is unlocked if its handout asks for the function. */
function isAskedBy({name, lab}: Unwritten, {unlocked}: Choice): boolean {
  return unlocked.some(({lab: known, part}) => {
    if (known.number !== lab) return false;
    if (part === undefined) return true;
    const handout = path.join(root, 'labs', folderOf(known), part.handout);
    const [, own = name] = name.split('.');
    return fs.readFileSync(handout, 'utf8').includes(`\`${own}\``);
  });
}

/** What a file of a lab that is left out declares: the given half of a server speaks of it. */
export function declarationsOf(file: string): string {
  const text = fs.readFileSync(path.join(root, 'skeleton', file), 'utf8');
  const options = {fileName: file, compilerOptions: {removeComments: true, strict: true}};
  const inputs = ['declarations', readTypeScriptVersion(), JSON.stringify(options), text];
  const outputText = cachedOnDisk(inputs,
    () => requireTypeScript().transpileDeclaration(text, options).outputText);
  return `/** What ${file} declares. Its lab is not part of this copy. */\n${outputText}`;
}

/** A lab's file that nobody needs to read, for later labs to run on. */
export function compiledFile({file, lab}: OwnedFile): string {
  return `// @ts-nocheck
/**
 * Lab ${lab.number}, finished and compiled: no part of this copy, but a later lab runs on it.
 */
${sealedBuild(file)}`;
}

function unwrittenIn(source: TypeScript.SourceFile): readonly Unwritten[] {
  const found: Unwritten[] = [];
  eachFunction(source, (name, body) => {
    const lab = /\btodo\((\d+),/.exec(body.getText())?.[1];
    if (lab !== undefined) found.push({name, lab: Number(lab), body: body.getText()});
  });
  return found;
}

/** Every function and method that has a body: 'becomeFollower', 'RaftLog.append'. */
function eachFunction(
  source: TypeScript.SourceFile, tell: (name: string, body: TypeScript.Block) => void,
): void {
  const ts = requireTypeScript();
  const visit = (node: TypeScript.Node, within: string): void => {
    const inner = ts.isClassDeclaration(node) ? `${node.name?.text ?? ''}.` : within;
    const isNamed = ts.isFunctionDeclaration(node) || ts.isMethodDeclaration(node) ||
      ts.isGetAccessorDeclaration(node);
    if (isNamed && node.body !== undefined) tell(within + (node.name?.getText() ?? ''), node.body);
    else ts.forEachChild(node, child => visit(child, inner));
  };
  visit(source, '');
}

function parse(folder: string, file: string): TypeScript.SourceFile {
  return parseText(fs.readFileSync(path.join(root, folder, file), 'utf8'));
}

export function parseText(text: string): TypeScript.SourceFile {
  const ts = requireTypeScript();
  return ts.createSourceFile('file.ts', text, ts.ScriptTarget.Latest, true);
}
