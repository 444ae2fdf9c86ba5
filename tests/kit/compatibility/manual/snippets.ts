/**
 * Finds the code blocks and the inline code of the manuals, and sorts the blocks by kind.
 *
 * Read next: blocks.long.spec.ts, which refuses a block of no known kind.
 */
import {marked} from 'marked';
import type {Token, Tokens} from 'marked';
import {computedOnce} from '../../../../harness/system/computed-once';
import {distinct, isMarkdown, manualFiles} from './pages';
import type {Excerpt} from './pages';

export interface Snippet extends Excerpt {
  /** A block's language, which may be empty, or 'inline'. */
  readonly language: string;
  /** The inline code since the previous block. */
  readonly namedBefore: readonly string[];
  /** In a table, the first cell of the row. */
  readonly rowTitle?: string;
  readonly columnTitle?: string;
}

export type BlockKind =
  'own lab' | 'step example' | 'code' | 'java' | 'json' | 'csv' | 'dialogue' | 'session' |
  'illustration';

export const OWN_LAB_PAGE = 'docs/own-lab.md';

/** A line for a shell. */
export const SHELL_LINE =
  /^(\w+=\S+ )*(npm|npx|node|git|gh|cd|kill -9|docker run --rm|docs\/examples\/\S+) /;
/** A line for a running cluster or job. */
export const ORDER_LINE =
  /^(redis-cli |(S\d )?(set|get|strlen) |(kill|pause|repeat) \w|(status|stop)\b)/;

/** protocols/own-raft/java-starter.long.spec.ts compiles the blocks in Java. */
const KINDS_BY_LANGUAGE: Readonly<Record<string, BlockKind>> =
  {ts: 'code', js: 'code', java: 'java', json: 'json', csv: 'csv', text: 'illustration'};

/** Drawings are indented or have columns. Output opens with a time or with a sentence. */
const ILLUSTRATION = /^( |.*\S {3,}[^\s#/]|\S+\/\n {2}|\d\d:\d\d|[A-Z][\w']* |.* — )/;

export function snippetsOn(page: Excerpt): readonly Snippet[] {
  const snippets: Snippet[] = [];
  const titlesByToken = new Map<Token, CellTitles>();
  let namedBefore: readonly string[] = [];
  void marked.walkTokens(marked.lexer(page.text), token => {
    if (token.type === 'table') noteTitles(token as Tokens.Table, titlesByToken);
    if (token.type !== 'code' && token.type !== 'codespan') return;
    const text: string = token.text;
    const language: string = token.type === 'code' ? token.lang ?? '' : 'inline';
    snippets.push({...page, text, language, namedBefore, ...titlesByToken.get(token)});
    namedBefore = token.type === 'code' ? [] : [...namedBefore, text];
  });
  return snippets;
}

type CellTitles = Pick<Snippet, 'rowTitle' | 'columnTitle'>;

function noteTitles({header, rows}: Tokens.Table, titlesByToken: Map<Token, CellTitles>): void {
  for (const row of rows) {
    for (const [column, cell] of row.entries()) {
      const titles = {rowTitle: row[0]!.text, columnTitle: header[column]!.text};
      for (const token of cell.tokens) titlesByToken.set(token, titles);
    }
  }
}

/** Whether inline code is a line of a story. */
export function isAction({columnTitle, text}: Snippet): boolean {
  return columnTitle === 'action' || /^(S\d: |run for )/.test(text);
}

export function isBlock({language}: Snippet): boolean {
  return language !== 'inline';
}

const allSnippets = computedOnce(async (): Promise<readonly Snippet[]> => {
  const files = await manualFiles();
  return files.filter(isMarkdown).flatMap(snippetsOn);
});

export async function inlineCode(): Promise<readonly Snippet[]> {
  const snippets = await allSnippets();
  return distinct(snippets.filter(snippet => !isBlock(snippet)));
}

export async function allBlocks(): Promise<readonly Snippet[]> {
  const snippets = await allSnippets();
  return distinct(snippets.filter(isBlock), ({language, text}) => `${language}\n${text}`);
}

export async function blocksOfKind(kind: BlockKind): Promise<readonly Snippet[]> {
  const blocks = await allBlocks();
  return blocks.filter(block => kindOfBlock(block) === kind);
}

/** Lists each version of a page whose blocks differ from those of the others. */
export async function versionsOfPage(file: string): Promise<readonly Excerpt[]> {
  const files = await manualFiles();
  const pages = files.filter(page => page.file === file);
  return distinct(pages, page => snippetsOn(page).filter(isBlock).map(({text}) => text).join());
}

export function kindOfBlock(
  {file, language, text}: Pick<Snippet, 'file' | 'language' | 'text'>,
): BlockKind | undefined {
  if (file === OWN_LAB_PAGE && isWholeFile(language, text)) return 'own lab';
  if (language === 'ts' && isStepExample(file, text)) return 'step example';
  if (language !== '') return KINDS_BY_LANGUAGE[language];
  if (text.startsWith('→ {')) return 'dialogue';
  const lines = text.split('\n');
  if (lines.some(line => SHELL_LINE.test(line)) || ORDER_LINE.test(text)) return 'session';
  return ILLUSTRATION.test(text) ? 'illustration' : undefined;
}

/** A source file opens with its head comment. The examples of a protocol are only excerpts. */
function isWholeFile(language: string, block: string): boolean {
  return language === 'md' || (language === 'ts' && block.startsWith('/**'));
}

/** Such a block shows a result, and has no imports. house/step-examples.spec.ts runs it. */
export function isStepExample(file: string, block: string): boolean {
  const showsResult = /\/\/ (→|throws)|^expect\(/m.test(block);
  return /^labs\/[1-7]-/.test(file) && showsResult && !block.startsWith('import ');
}

/** Lists the lines of a session that a person types, without comments. */
export function typedLines(session: Excerpt): readonly Excerpt[] {
  // Output is indented, or it is a sentence, which may go on after a semicolon.
  return session.text.replace(/ *\\\n */g, ' ').replaceAll(';\n', '; ').split('\n')
    .filter(line => !/^( |$|[A-Z][a-z]+ )/.test(line))
    .map(line => ({...session, text: line.replace(/ +# .*| {2,}\(.*/, '')}));
}
