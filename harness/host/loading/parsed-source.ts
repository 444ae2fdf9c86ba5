/**
 * Answers questions about a student's file with TypeScript's parser.
 *
 * Promises: nothing is compiled or run. A file with syntax errors is read as far as the parser can
 * recover. The work on any text is limited.
 * Read next: parsed-imports.ts.
 */
import type TypeScript from 'typescript';
import {kitModules, scripts} from '../surroundings';

/** The site's worker has only a part of the package, which must include these names. */
export const PARSER_NAMES = [
  'createSourceFile', 'forEachChild', 'getCombinedModifierFlags', 'isBindingElement', 'isBlock',
  'isCallExpression', 'isExportDeclaration', 'isExportSpecifier', 'isExternalModuleReference',
  'isFunctionDeclaration', 'isFunctionLike', 'isIdentifier', 'isImportClause',
  'isImportDeclaration', 'isImportSpecifier', 'isImportTypeNode', 'isLiteralTypeNode',
  'isNamedExports', 'isNamespaceImport', 'isParameter', 'isPropertyAccessExpression',
  'isQualifiedName', 'isShorthandPropertyAssignment', 'isSourceFile', 'isStringLiteralLike',
  'isTypeOfExpression', 'isTypeQueryNode', 'isVariableDeclaration', 'ModifierFlags',
  'ScriptTarget', 'SyntaxKind',
] as const;

export type Parser = Pick<typeof TypeScript, (typeof PARSER_NAMES)[number]>;

/** A finder's own code names its cached answers, so it must use nothing but its arguments. */
type Finder<Answer> = new (ts: Parser, nodes: readonly TypeScript.Node[]) => {find(): Answer};

/** Ordinary code is read a few times. Some nestings make the parser backtrack exponentially. */
const READS_PER_CHARACTER_MAX = 50;
const READS_FREE = 100_000;

/**
 * Returns null if the text is nested too deeply to be parsed. The answer is cached as JSON, because
 * loading the parser takes longer than a short test run.
 */
export function findInSource<Answer>(text: string, finder: Finder<Answer>): Answer | null {
  const json = scripts.cached([String(finder), text], () => {
    const ts = kitModules.load('typescript') as Parser;
    const file = parseWithinLimits(ts, text);
    if (file === undefined) return 'null';
    const nodes: TypeScript.Node[] = [file];
    // The loop also visits the nodes that it adds.
    for (const node of nodes) ts.forEachChild(node, child => void nodes.push(child));
    return JSON.stringify(new finder(ts, nodes).find());
  });
  return JSON.parse(json) as Answer | null;
}

/** The parser has no limit of its own, so it gets a text that counts how often it is read. */
function parseWithinLimits(ts: Parser, text: string): TypeScript.SourceFile | undefined {
  let readsLeft = READS_FREE + READS_PER_CHARACTER_MAX * text.length;
  const counted = (position: number): number => {
    readsLeft--;
    if (readsLeft < 0) throw new RangeError('the parser has read too much');
    return position;
  };
  const countedText = Object.assign(text, {
    charCodeAt: (position: number) => text.charCodeAt(counted(position)),
    codePointAt: (position: number) => text.codePointAt(counted(position)),
  });
  try {
    return ts.createSourceFile('own.ts', countedText, ts.ScriptTarget.Latest, true);
  } catch {
    // The parser clears its state only when it reaches the end of a file.
    ts.createSourceFile('empty.ts', '', ts.ScriptTarget.Latest);
    return undefined;
  }
}

export function isNestedTooDeeply(text: string): boolean {
  return findInSource(text, TodoFinder) === null;
}

/** Lists the names in calls such as `todo(5, 'becomeLeader')`, in the order of the text. */
export function listTodos(text: string): readonly string[] {
  if (!/\btodo\s*\(/.test(text)) return [];
  return findInSource(text, TodoFinder) ?? [];
}

class TodoFinder {
  constructor(private readonly ts: Parser, private readonly nodes: readonly TypeScript.Node[]) {}

  find(): readonly string[] {
    const {ts} = this;
    const calls = this.nodes.filter(ts.isCallExpression).sort((a, b) => a.pos - b.pos);
    return calls.flatMap(({expression, arguments: [, name]}) => {
      const isTodo = ts.isIdentifier(expression) && expression.text === 'todo';
      return isTodo && name !== undefined && ts.isStringLiteralLike(name) ? name.text : [];
    });
  }
}
