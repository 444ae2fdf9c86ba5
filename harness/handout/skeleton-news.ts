/**
 * Finds what a course's skeleton would give to students for the first time.
 *
 * Promises: every line is news unless the kit's skeleton or an earlier release has it. That covers
 * a solution in a comment, in a helper, or in front of a `todo`.
 * Read next: own-skeleton.ts; gradebook/commands/handout/given-code.ts, which asks the instructor.
 */
import type TypeScript from 'typescript';
import type {KitPath} from '../parts/declaration';
import {listKitFiles, readKitFile} from '../parts/kit-files';
import {isTypeScriptSource} from '../system/source-names';
import {isUnlocked} from './choice';
import type {Choice} from './choice';
import type {CopyFiles} from './copy-files';
import {courseSkeleton, isLabFile} from './course-skeleton';
import {parseText} from './finished-files';
import {requireTypeScript} from './lazy-typescript';
import {readInKit} from './own-skeleton';
import {readAhead, TokenWindows} from './token-windows';

export interface SkeletonFunction {
  /** A method has a name such as 'RaftLog.append'. */
  readonly name: string;
  /** This is its body without comments and layout. */
  readonly code: string;
  /** This lab asks for the function. It is undefined if no `todo` is left to reach. */
  readonly lab: number | undefined;
}

export interface FileNews {
  readonly file: string;
  readonly newLineCount: number;
  readonly hasNewCode: boolean;
  /** Students had to write these so far. Each is the kit's function, so it has its lab. */
  readonly given: readonly SkeletonFunction[];
  /** These are the other functions with new code, such as a helper or a begun one. */
  readonly changed: readonly SkeletonFunction[];
  /** The file has pieces of these files of the reference. */
  readonly quoted: readonly KitPath[];
}

/** @param released the files of the last release. */
export function findSkeletonNews(choice: Choice, released: CopyFiles): readonly FileNews[] {
  return [...choice.ownSkeleton ?? []].flatMap(([file, text]) => {
    const ofKit = isLabFile(file) ? String(readInKit(file)) : '';
    const inCopy = isUnlocked(choice, file) ? [] : ['skeleton', 'revised']
      .flatMap(folder => released.get(`${folder}/${file}`) ?? []).map(String);
    const known = [ofKit, ...courseSkeleton().get(file)?.courseTexts ?? [], ...inCopy];
    const knownLines = new Set(known.flatMap(splitLines));
    const newLineCount = splitLines(text).filter(line => !knownLines.has(line)).length;
    const {given, changed} = compareFunctions(text, known);
    if (newLineCount === 0 && given.length === 0 && changed.length === 0) return [];
    const hasNewCode = !known.map(printCode).includes(printCode(text));
    return {file, newLineCount, hasNewCode, given, changed, quoted: findQuoted(file, text, known)};
  });
}

/** A function inside another one counts as part of that. */
function listFunctions(text: string): readonly SkeletonFunction[] {
  const ts = requireTypeScript();
  const source = parseText(text);
  const printer = ts.createPrinter({removeComments: true});
  const functions: SkeletonFunction[] = [];
  const visit = (node: TypeScript.Node, className: string): void => {
    const body = ts.isFunctionLike(node) && 'body' in node ? node.body : undefined;
    if (body === undefined) {
      const inner = ts.isClassDeclaration(node) ? `${node.name?.text ?? ''}.` : className;
      return ts.forEachChild(node, child => visit(child, inner));
    }
    const name = ts.isConstructorDeclaration(node) ? 'constructor'
      : ts.getNameOfDeclaration(node as TypeScript.Declaration)?.getText() ?? 'an unnamed function';
    const code = printer.printNode(ts.EmitHint.Unspecified, body, source).replace(/\s+/g, ' ');
    functions.push({name: className + name, code, lab: findOpenTodo(body)});
  };
  visit(source, '');
  return functions;
}

/** Lists the kit's unwritten functions that a text still leaves to students. */
export function listLeftToWrite(ofKit: string, text: string): readonly SkeletonFunction[] {
  const own = listFunctions(text);
  return listFunctions(ofKit).filter(({name, lab}) =>
    lab !== undefined && own.some(one => one.name === name && one.lab !== undefined));
}

/** @param known begins with the kit's text. */
function compareFunctions(
  text: string, known: readonly string[],
): Pick<FileNews, 'given' | 'changed'> {
  const ofKit = known[0]!;
  const isLeftIn = (one: string): (function_: SkeletonFunction) => boolean => {
    const left = listLeftToWrite(ofKit, one).map(({name}) => name);
    return ({name}) => left.includes(name);
  };
  const [isLeftNow, wasLeft] = [isLeftIn(text), known.map(isLeftIn)];
  const given = listFunctions(ofKit)
    .filter(asked => !isLeftNow(asked) && wasLeft.every(isLeft => isLeft(asked)));
  const before = known.flatMap(listFunctions);
  const changed = listFunctions(text).filter(({name, code}) =>
    !given.some(one => one.name === name) &&
    !before.some(one => one.name === name && one.code === code));
  return {given, changed};
}

/** A `todo` after a `return` is only left over from trying the lab. */
function findOpenTodo(body: TypeScript.Node): number | undefined {
  const ts = requireTypeScript();
  const find = (node: TypeScript.Node): number | undefined => {
    if (ts.isCallExpression(node) && node.expression.getText() === 'todo') {
      return Number(node.arguments[0]?.getText());
    }
    return ts.forEachChild(node, find);
  };
  if (!ts.isBlock(body)) return find(body);
  const end = body.statements.findIndex(ts.isReturnStatement);
  const reached = end === -1 ? body.statements : body.statements.slice(0, end + 1);
  return reached.map(find).find(lab => lab !== undefined);
}

function findQuoted(file: string, text: string, known: readonly string[]): readonly KitPath[] {
  const read = (place: KitPath): ReadonlyMap<KitPath, string> => new Map(
    listKitFiles(place).filter(isTypeScriptSource).map(name => [name, readKitFile(name)]));
  const [solutions, skeleton] = [read('reference'), read('skeleton')];
  readAhead(new Map([...solutions, ...skeleton]));
  return [...solutions].filter(([source, solution]) => {
    const windows = new TokenWindows();
    windows.add(source, solution);
    for (const allowed of [...skeleton.values(), ...known]) windows.allow(file, allowed);
    return windows.findIn(file, text) !== undefined;
  }).map(([source]) => source);
}

function printCode(text: string): string {
  return requireTypeScript().createPrinter({removeComments: true}).printFile(parseText(text))
    .replace(/\s+/g, ' ');
}

function splitLines(text: string): readonly string[] {
  return text.split('\n').map(line => line.trim()).filter(line => line !== '');
}
