/**
 * Finds the functions of a step in the student's files, wherever they have moved.
 *
 * Read next: ../../step-mentions.ts; ../editor.ts.
 */
import {typescriptLanguage} from '@codemirror/lang-javascript';
import type {Mention, Texts} from '../../site-data';

const NAME_NODES = ['VariableDefinition', 'PropertyDefinition'];
const DECLARATIONS = ['FunctionDeclaration', 'MethodDeclaration', 'ClassDeclaration'];
const TODO = /\btodo\(/;
/** A function that earlier steps already call has only this comment until it is written. */
const QUIET_TODO = /\bTODO\(/;
const NO_STATEMENTS = ['{', 'LineComment', 'BlockComment'];
const FIRST_LINES = /.*(\n.*){0,2}/;

type SyntaxNode = ReturnType<typeof typescriptLanguage.parser.parse>['topNode'];

export interface Target {
  readonly file: string;
  readonly name: string;
  /** The position of its comment, which is its specification. */
  readonly from: number;
  readonly signature: number;
  /** The position where the first three lines of its statements end. */
  readonly openingEnd: number;
  /** The position of its `todo`, or else of its name. */
  readonly cursor: number;
  readonly isWritten: boolean;
}

export function listTargets(mentions: readonly Mention[], texts: Texts): readonly Target[] {
  return mentions.flatMap(({files, names}) => {
    const defined = files.flatMap(file => listFunctions(file, texts[file] ?? ''));
    return names.flatMap(name => defined.filter(target => target.name === name));
  });
}

/** The editor opens at the first function that is still to be written. */
export function chooseTarget(targets: readonly Target[]): Target | undefined {
  return targets.find(target => !target.isWritten) ?? targets[0];
}

function listFunctions(file: string, text: string): readonly Target[] {
  const targets: Target[] = [];
  const walk = typescriptLanguage.parser.parse(text).cursor();
  while (walk.next()) {
    if (!NAME_NODES.includes(walk.name)) continue;
    const declaration = walk.node.parent!;
    const isArrow = declaration.getChild('ArrowFunction') !== null;
    if (!DECLARATIONS.includes(declaration.name) && !isArrow) continue;
    const name = text.slice(walk.from, walk.to);
    const method = chooseMethod(declaration, text);
    const nameAt = method?.getChild('PropertyDefinition')?.from ?? walk.from;
    targets.push({file, name, ...locateFunction(method ?? declaration, text, nameAt)});
  }
  return targets;
}

/** A class opens at its first member that is still to be written, or else at its first method. */
function chooseMethod(declaration: SyntaxNode, text: string): SyntaxNode | undefined {
  const body = declaration.getChild('ClassBody');
  if (body === null) return undefined;
  const methods = body.getChildren('MethodDeclaration');
  const members = [...methods, ...body.getChildren('PropertyDeclaration')];
  return members.find(({from, to}) => TODO.test(text.slice(from, to))) ?? methods[0];
}

function locateFunction(
  declaration: SyntaxNode, text: string, nameAt: number,
): Omit<Target, 'file' | 'name'> {
  const isExported = declaration.parent?.name === 'ExportDeclaration';
  const whole = isExported ? declaration.parent! : declaration;
  const before = whole.prevSibling;
  const statementsAt = findFirstStatement(declaration);
  const isEmpty = text[statementsAt] === '}';
  const todoAt = text.slice(whole.from, whole.to).search(isEmpty ? QUIET_TODO : TODO);
  const isWritten = todoAt === -1;
  const [opening] = FIRST_LINES.exec(text.slice(statementsAt, whole.to))!;
  return {
    isWritten,
    from: before?.name === 'BlockComment' ? before.from : whole.from,
    signature: whole.from,
    openingEnd: statementsAt + opening.length,
    cursor: isWritten ? nameAt : whole.from + todoAt,
  };
}

/** Gives the function's own position if it has no braces. */
function findFirstStatement(declaration: SyntaxNode): number {
  const body = (declaration.getChild('ArrowFunction') ?? declaration).lastChild;
  if (body?.name !== 'Block') return declaration.from;
  let child = body.firstChild;
  while (child !== null && NO_STATEMENTS.includes(child.name)) child = child.nextSibling;
  return (child ?? body).from;
}
