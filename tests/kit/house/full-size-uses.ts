/**
 * Finds the tests of a file that run only with FULL_SIZE=1, without loading the file.
 *
 * It does not follow a size through a variable or into another function.
 * Read next: full-size-only.spec.ts.
 */
import ts from 'typescript';

export interface FullSizeUses {
  /** The titles that `itAtFullSize` gets, as they are written between their quotes. */
  readonly titles: readonly string[];
  /** The lines in which the size decides in another way whether a test runs. */
  readonly unlistedLines: readonly number[];
}

const DECLARER = 'itAtFullSize';
const SIZES = ['IS_FULL_SIZE', 'FULL_SIZE', 'bySize', 'oneOfEachKind'];
const TEST_WORDS = ['it', 'describe', 'skip', 'skipBecause'];

export function findFullSizeUses(text: string): FullSizeUses {
  const source = ts.createSourceFile('spec.ts', text, ts.ScriptTarget.Latest, true);
  const titles: string[] = [];
  const lines = new Set<number>();
  for (const node of listNodes(source)) {
    const title = readTitle(node);
    if (title !== undefined) titles.push(title);
    if (isAlias(node) || choosesTestsBySize(node)) {
      lines.add(source.getLineAndCharacterOfPosition(node.getStart()).line + 1);
    }
  }
  return {titles, unlistedLines: [...lines]};
}

function readTitle(node: ts.Node): string | undefined {
  if (!ts.isCallExpression(node) || !isWord(node.expression, [DECLARER])) return undefined;
  const [title] = node.arguments;
  if (title === undefined) return undefined;
  if (ts.isStringLiteralLike(title)) return title.text;
  return ts.isTemplateExpression(title) ? title.getText().slice(1, -1) : undefined;
}

function isAlias(node: ts.Node): boolean {
  if (!isWord(node, [DECLARER])) return false;
  if (ts.isImportSpecifier(node.parent)) return node.parent.propertyName !== undefined;
  return readTitle(node.parent) === undefined;
}

function choosesTestsBySize(node: ts.Node): boolean {
  const choice = findChoice(node);
  if (choice === undefined || !hasWord(choice, SIZES)) return false;
  if (hasWord(choice, ['casesToTest'])) return false;
  return hasWord(node, TEST_WORDS) || ts.isIfStatement(node) && canEmptyFunction(node);
}

/** Such a branch returns no value at once, or it is all that its function does. */
function canEmptyFunction({thenStatement, elseStatement, parent}: ts.IfStatement): boolean {
  const [first] = ts.isBlock(thenStatement) ? thenStatement.statements : [thenStatement];
  if (first !== undefined && ts.isReturnStatement(first)) return first.expression === undefined;
  const isBody = ts.isBlock(parent) && ts.isFunctionLike(parent.parent);
  return isBody && parent.statements.length === 1 && elseStatement === undefined;
}

/** Returns the condition of a branch, the list of a loop, or the function of a call. */
function findChoice(node: ts.Node): ts.Node | undefined {
  if (ts.isIfStatement(node) || ts.isForOfStatement(node)) return node.expression;
  if (ts.isCallExpression(node)) return node.expression;
  return ts.isConditionalExpression(node) ? node.condition : undefined;
}

function hasWord(node: ts.Node, words: readonly string[]): boolean {
  return listNodes(node).some(inner => isWord(inner, words));
}

function isWord(node: ts.Node, words: readonly string[]): boolean {
  return (ts.isIdentifier(node) || ts.isStringLiteral(node)) && words.includes(node.text);
}

function listNodes(top: ts.Node): readonly ts.Node[] {
  const nodes = [top];
  top.forEachChild(child => {
    nodes.push(...listNodes(child));
  });
  return nodes;
}
