/**
 * Splits a file into coloured lines, and finds its functions, as the site's editor does.
 *
 * Promises: the lines have the file's text, whatever it is. A file in a language without a parser
 * here, or one that the parser gives up on, has no colours and no functions.
 * Read next: code-file.ts.
 */
import type {Parser, Tree} from '@lezer/common';
import type {Content} from '../markup';
import {constant, html} from '../markup';

/** Both ends are line numbers, counted from 1, and belong to the range. */
export interface LineRange {
  readonly first: number;
  readonly last: number;
}

export interface ColouredCode {
  linesIn(range: LineRange): readonly Content[];
  /** Functions within functions are left out. */
  readonly functions: readonly LineRange[];
}

/** Many commands write no code, so a parser is loaded only when a file needs it. */
const PARSERS: readonly (readonly [RegExp, () => Parser])[] = [
  [/\.[cm]?[jt]s$/, () => (require('@codemirror/lang-javascript') as
    typeof import('@codemirror/lang-javascript')).typescriptLanguage.parser],
  [/\.py$/, () => (require('@lezer/python') as typeof import('@lezer/python')).parser],
  [/\.go$/, () => (require('@lezer/go') as typeof import('@lezer/go')).parser],
  [/\.java$/, () => (require('@lezer/java') as typeof import('@lezer/java')).parser],
];
const FUNCTION_TYPES = new Set([
  'FunctionDeclaration', 'MethodDeclaration', 'ArrowFunction', 'FunctionExpression',
  'FunctionDefinition', 'FunctionDecl', 'MethodDecl', 'ConstructorDeclaration',
]);
/** The site's style colours only these classes, and the others would double a page's size. */
const COLOURED_CLASS = /\btok-(?:comment|keyword|string|number|bool|typeName|className)/;

export function colourCode(name: string, text: string): ColouredCode {
  const plain: ColouredCode =
    {linesIn: ({first, last}) => text.split('\n').slice(first - 1, last), functions: []};
  const [, loadParser] = PARSERS.find(([ending]) => ending.test(name)) ?? [];
  if (loadParser === undefined) return plain;
  try {
    const tree = loadParser().parse(text);
    return {linesIn: colourLines(text, tree), functions: findFunctions(text, tree)};
  } catch (error) {
    // Brackets that are nested thousands deep overflow the stack.
    if (error instanceof RangeError) return plain;
    throw error;
  }
}

function colourLines(text: string, tree: Tree): ColouredCode['linesIn'] {
  const escaped = escapeLines(text, tree);
  return ({first, last}) => escaped.slice(first - 1, last).map(constant);
}

/** A report may keep a whole class's code, and slices of one text take the least memory. */
function escapeLines(text: string, tree: Tree): readonly string[] {
  const {classHighlighter, highlightCode} =
    require('@lezer/highlight') as typeof import('@lezer/highlight');
  const lines: Content[][] = [[]];
  const addPiece = (piece: string, classes: string): void => {
    const [look] = COLOURED_CLASS.exec(classes) ?? [];
    lines.at(-1)!.push(look === undefined ? piece : html`<span class="${look}">${piece}</span>`);
  };
  highlightCode(text, tree, classHighlighter, addPiece, () => lines.push([]));
  return lines.map(pieces => html`${pieces}`).join('\n').split('\n');
}

function findFunctions(text: string, tree: Tree): readonly LineRange[] {
  const lineEnds = Array.from(text.matchAll(/\n/g), ({index}) => index);
  let linesPassed = 0;
  // The functions come in the order of the text, so the count only moves forward.
  const lineAt = (position: number): number => {
    while ((lineEnds[linesPassed] ?? Infinity) < position) linesPassed++;
    return linesPassed + 1;
  };
  const functions: LineRange[] = [];
  tree.iterate({
    enter({name, from, to}) {
      if (!FUNCTION_TYPES.has(name)) return true;
      functions.push({first: lineAt(from), last: lineAt(to - 1)});
      return false;
    },
  });
  return functions;
}
