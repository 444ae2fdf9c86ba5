/**
 * The mutants that a machine makes: each file of the reference with one small change.
 *
 * Promises: a mutant is named by its function, its change and the text of its statement, so that
 * the name stays the same when other lines move.
 * Read next: changes.ts for the changes, made-run.ts for what becomes of them.
 */
import crypto from 'node:crypto';
import path from 'node:path';
import ts from 'typescript';
import {root} from '../../../../harness/host/register.js';
import {allLabs} from '../../../../harness/scenario/labs';
import {changesAt, inOneLine} from './changes';
import type {Change} from './changes';
import {typedProgram} from './typed-program';

/** How a survivor is named in the list. */
export interface MutantName {
  /** 'becomeLeader', 'RaftLog.append'; '' for what stands in no function. */
  readonly inside: string;
  readonly change: string;
  readonly statement: string;
}

export interface MadeMutant extends MutantName, Change {
  /** A file of the reference: 'election.ts'. */
  readonly file: string;
  readonly lab: number;
  /** From 1. */
  readonly line: number;
  /** The whole file with the change. */
  readonly text: string;
}

/** A function of the reference, with all that a machine makes wrong in it. */
export interface MadeFunction {
  readonly file: string;
  readonly inside: string;
  /** Changes with the function's text and with each mutant of it. */
  readonly digest: string;
  readonly mutants: readonly MadeMutant[];
}

const reference = path.join(root, 'reference');
/** Characters of a statement that are enough to know it. */
const STATEMENT_MOST = 60;

export function referenceOptions(): ts.CompilerOptions {
  return ts.getParsedCommandLineOfConfigFile(
    path.join(root, 'tsconfig.reference.json'), {},
    {...ts.sys, onUnRecoverableConfigFileDiagnostic: ({messageText}) => {
      throw new Error(String(messageText));
    }})!.options;
}

/**
 * @param isChosen which files are changed; all if absent.
 * @param folder holds these files, if they are not the reference's.
 */
export function makeMutants(
  isChosen: (file: string) => boolean = () => true, folder = reference,
): readonly MadeFunction[] {
  const options = referenceOptions();
  // Tests from outside cannot see every small change of a whole server. See ../wrapped/ instead.
  const labs = allLabs().filter(({isFromScratch}) => isFromScratch !== true);
  const files = labs.flatMap(({number, files: ofLab}) => ofLab
    .filter(({file}) => !file.startsWith('tests/') && isChosen(file))
    .map(({file}) => ({file, lab: number})));
  const program = typedProgram(files.map(({file}) => path.join(folder, file)), options);
  const checker = program.getTypeChecker();
  return files.flatMap(({file, lab}) =>
    functionsOf({file, lab}, program.getSourceFile(path.join(folder, file))!, checker));
}

function functionsOf(
  {file, lab}: {readonly file: string; readonly lab: number}, source: ts.SourceFile,
  checker: ts.TypeChecker,
): readonly MadeFunction[] {
  const functions = new Map<string, {texts: string[]; mutants: MadeMutant[]}>();
  for (const [node, inside] of functionNodes(source)) {
    const found = functions.get(inside) ?? {texts: [], mutants: []};
    functions.set(inside, found);
    found.texts.push(node.getText());
    const names = new Map<string, number>();
    for (const {statement, change, ...place} of changesIn(node, checker)) {
      const {line} = source.getLineAndCharacterOfPosition(place.from);
      const times = (names.get(`${change} ${statement}`) ?? 0) + 1;
      names.set(`${change} ${statement}`, times);
      found.mutants.push({
        ...place, file, lab, inside, statement, line: line + 1,
        change: times === 1 ? change : `${change} (${times})`,
        text: source.text.slice(0, place.from) + place.replace + source.text.slice(place.to),
      });
    }
  }
  return [...functions].filter(([, {mutants}]) => mutants.length > 0)
    .map(([inside, {texts, mutants}]) => ({
      file, inside, mutants, digest: digestOf([...texts, ...mutants.map(({change}) => change)]),
    }));
}

/** Functions and methods with their names; a function in a function belongs to the outer one. */
export function functionNodes(source: ts.SourceFile): readonly (readonly [ts.Node, string])[] {
  return source.statements.flatMap((statement): (readonly [ts.Node, string])[] => {
    if (ts.isFunctionDeclaration(statement)) return [[statement, statement.name?.text ?? '']];
    if (!ts.isClassDeclaration(statement)) return [[statement, '']];
    return statement.members.map(member =>
      [member, `${statement.name?.text}.${member.name?.getText() ?? 'constructor'}`]);
  });
}

/** Every change of a function, each with the text of its statement. */
export function changesIn(
  top: ts.Node, checker: ts.TypeChecker,
): readonly (Change & {readonly statement: string})[] {
  const found: (Change & {readonly statement: string})[] = [];
  const seen = new Set<string>();
  const visit = (node: ts.Node, statement: ts.Node): void => {
    if (ts.isTypeNode(node) || ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node) ||
      ts.isImportDeclaration(node) || ts.isTemplateExpression(node)) return;
    const nearest = ts.isStatement(node) && !ts.isBlock(node) ? node : statement;
    for (const change of changesAt(node, checker)) {
      const key = JSON.stringify([change.from, change.to, change.replace]);
      if (!seen.has(key)) found.push({...change, statement: shortText(nearest)});
      seen.add(key);
    }
    // The words of an error are for people.
    if (!ts.isThrowStatement(node)) ts.forEachChild(node, child => visit(child, nearest));
  };
  visit(top, top);
  return found;
}

/** The head of a statement that holds others, and at most so much as fits in a line. */
function shortText(statement: ts.Node): string {
  const [head = ''] = inOneLine(statement).split(/(?<=\)|=>|else) \{ /);
  return head.length <= STATEMENT_MOST ? head : `${head.slice(0, STATEMENT_MOST - 1)}…`;
}

export function digestOf(texts: readonly string[]): string {
  return crypto.createHash('sha256').update(texts.join('\0')).digest('hex').slice(0, 16);
}
