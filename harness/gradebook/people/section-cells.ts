/**
 * Reads the tutor groups in one cell of a list, where a platform may have joined several.
 *
 * Brightspace writes "A,B". Canvas sorts the names, and writes "A and B" or "A, B, and C".
 * Promises: pure. A name of the policy is never cut, whether it is the whole cell or a part of it.
 * Read next: listed-sections.ts, for a student's cells; points/time/due-dates.ts.
 */
import type {Policy} from '../../grade/model/policy';

export type NamedSections = Pick<Policy, 'sections'>;

const BRIGHTSPACE = /(?<=\S),(?=\S)/;
const SEPARATOR = /(, and | and |, |(?<=\S),(?=\S))/;

interface Piece {
  /** The first piece has no separator before it. */
  readonly separator: string;
  readonly text: string;
}

/** Whether a roster's word for a tutor group is the policy's. */
export function isSameSection(one: string, other: string): boolean {
  const keyOf = (text: string): string =>
    text.normalize('NFC').trim().replace(/\s+/g, ' ').toLowerCase();
  return keyOf(one) === keyOf(other);
}

export function isSectionOfPolicy(section: string, {sections = {}}: NamedSections): boolean {
  return Object.keys(sections).some(name => isSameSection(name, section));
}

/** Version 3 of the rules knew only a whole cell, and the parts between Brightspace's commas. */
export function hasGroupNewInVersion4(cell: string, policy: NamedSections): boolean {
  const former = [cell, ...cell.split(BRIGHTSPACE)];
  return listGroupsIn(cell, policy)
    .some(group => isSectionOfPolicy(group, policy) && !former.includes(group));
}

export function listGroupsIn(cell: string, policy: NamedSections): readonly string[] {
  if (!SEPARATOR.test(cell) || isSectionOfPolicy(cell, policy)) return [cell];
  const pieces = cutAroundNames(cell, policy);
  const isSeries = pieces.some(({separator}) => separator === ', and ');
  const separators = isSeries ? [', ', ', and '] : [' and '];
  const parts = joinPieces(pieces, (_, {separator}) => [',', ...separators].includes(separator));
  // "Theory and Practice" is not in Canvas's order, so only the policy can make it two groups.
  const ordered = joinPieces(parts, (before, {separator, text}) =>
    [',', ', and '].includes(separator) || before <= text ||
    isSectionOfPolicy(before, policy) || isSectionOfPolicy(text, policy));
  // A series has at least three groups, whatever their order is.
  const groups = isSeries && ordered.length < 3 ? parts : ordered;
  return [...new Set(groups.map(({text}) => text))];
}

/** Cuts at every separator outside the policy's names. The longest name wins. */
function cutAroundNames(cell: string, policy: NamedSections): readonly Piece[] {
  // Texts have the even positions, and separators the odd ones.
  const tokens = cell.split(SEPARATOR);
  const sizeMax = Math.max(1,
    ...Object.keys(policy.sections ?? {}).map(name => name.toLowerCase().split(SEPARATOR).length));
  const pieces: Piece[] = [];
  for (let start = 0; start < tokens.length;) {
    const textUpTo = (end: number): string => tokens.slice(start, end).join('');
    let end = Math.min(start + sizeMax, tokens.length);
    while (end > start + 1 && !isSectionOfPolicy(textUpTo(end), policy)) end -= 2;
    pieces.push({separator: tokens[start - 1] ?? '', text: textUpTo(end)});
    start = end + 1;
  }
  return pieces;
}

function joinPieces(
  pieces: readonly Piece[], startsGroup: (before: string, piece: Piece) => boolean,
): readonly Piece[] {
  const joined: Piece[] = [];
  for (const piece of pieces) {
    const last = joined.at(-1);
    if (last === undefined || startsGroup(last.text, piece)) joined.push(piece);
    else joined[joined.length - 1] = {...last, text: last.text + piece.separator + piece.text};
  }
  return joined;
}
