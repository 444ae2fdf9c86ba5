/**
 * Finds the bracket whose partner was forgotten, with the help of the indentation.
 *
 * If an inner block lacks its }, it takes that of the block around it, and so on outwards. The
 * compiler sees only that the outermost block stays open. This follows the chain back inwards: a
 * block that has taken another one's } is indented more than that }.
 * Promises: the result is a likely place, and no proof.
 * Read next: syntax-error.ts, which words it.
 */
import type {CodeLine, Mark, Outline} from './source-outline';

export type UnmatchedBracket =
  /** The block's lines suggest that it should end after `lastLine`. */
  | {readonly kind: 'never closed'; readonly bracket: Mark; readonly lastLine: number}
  /** `head` is set if the lines above the bracket are indented like a block that begins there. */
  | {readonly kind: 'never opened'; readonly bracket: Mark; readonly head: CodeLine | undefined}
  | {readonly kind: 'wrong kind'; readonly bracket: Mark; readonly opener: Mark};

interface Block {
  readonly opener: Mark;
  /** The indentation of its statement, which may have begun on an earlier line. */
  readonly indent: number;
  readonly inner: ClosedBlock[];
}

interface ClosedBlock extends Block {
  readonly closer: Mark;
  readonly closerIndent: number;
}

const OPENERS = '([{';
const CLOSERS = ')]}';

export function partnerOf(bracket: string): string {
  return (CLOSERS + OPENERS)[(OPENERS + CLOSERS).indexOf(bracket)]!;
}

/** Returns undefined if there are as many opening brackets of each kind as closing ones. */
export function findUnmatchedBracket(outline: Outline): UnmatchedBracket | undefined {
  const {brackets, codeLines} = outline;
  const count = (text: string): number => brackets.filter(mark => mark.text === text).length;
  const isTooMany = ({text}: Mark): boolean => count(text) > count(partnerOf(text));
  const outermost: ClosedBlock[] = [];
  const open: Block[] = [];
  const indentsByLine = new Map<number, number>();
  for (const bracket of brackets) {
    const lineIndent = codeLines.get(bracket.line)!.indent;
    const indent = indentsByLine.get(bracket.line) ?? lineIndent;
    const block = open.at(-1);
    if (OPENERS.includes(bracket.text)) {
      open.push({opener: bracket, indent, inner: []});
    } else if (block?.opener.text === partnerOf(bracket.text)) {
      open.pop();
      indentsByLine.set(bracket.line, Math.min(indent, block.indent));
      (open.at(-1)?.inner ?? outermost).push({...block, closer: bracket, closerIndent: lineIndent});
    } else if (block !== undefined && isTooMany(block.opener)) {
      const isWrongKind = isTooMany(bracket);
      return isWrongKind ? {kind: 'wrong kind', bracket, opener: block.opener}
        : findNeverClosed(block, outline);
    } else {
      if (!isTooMany(bracket)) return undefined;
      return findNeverOpened(bracket, block?.inner ?? outermost, outline);
    }
  }
  return open.length === 0 ? undefined : findNeverClosed(open.at(-1)!, outline);
}

function findNeverClosed(unclosed: Block, {codeLines}: Outline): UnmatchedBracket {
  const findTaker = ({opener, indent, inner}: Block): Block | undefined => inner.find(block =>
    block.opener.text === opener.text && block.closerIndent < block.indent &&
    block.closerIndent <= indent);
  let block = unclosed;
  for (let taker = findTaker(block); taker !== undefined; taker = findTaker(block)) block = taker;
  let lastLine = block.opener.line;
  for (const {line, indent} of codeLines.values()) {
    if (line <= block.opener.line) continue;
    if (indent <= block.indent) break;
    lastLine = line;
  }
  return {kind: 'never closed', bracket: block.opener, lastLine};
}

/** A closing bracket without a partner ends the block around it too early, and so on outwards. */
function findNeverOpened(
  stray: Mark, blocksBefore: readonly ClosedBlock[], {codeLines}: Outline,
): UnmatchedBracket {
  const indentOf = ({line}: Mark): number => codeLines.get(line)!.indent;
  const findEndedEarly = (closer: Mark, blocks: readonly ClosedBlock[]): ClosedBlock | undefined =>
    blocks.findLast(block => block.closer.text === closer.text &&
      block.closerIndent > block.indent && block.indent <= indentOf(closer));
  const startsLine = (mark: Mark): boolean => codeLines.get(mark.line)!.first === mark;
  let bracket = stray;
  let early = startsLine(stray) ? findEndedEarly(stray, blocksBefore) : undefined;
  while (early !== undefined) {
    bracket = early.closer;
    early = startsLine(bracket) ? findEndedEarly(bracket, early.inner) : undefined;
  }
  const above = [...codeLines.values()].filter(({line}) => line < bracket.line);
  const head = above.findLast(({indent}) => indent <= indentOf(bracket));
  const hasBody = startsLine(bracket) && head !== above.at(-1);
  return {kind: 'never opened', bracket, head: hasBody ? head : undefined};
}
