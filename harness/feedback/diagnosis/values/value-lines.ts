/**
 * Prints recorded calls as the student's own lines, each with the values that it had.
 *
 * Read next: deciding-calls.ts, which picks the calls for a report.
 */
import type {RanStatement} from './value-recorder';
import type {CallListing, RecordedCall} from './recorded-run';
import {cut, wrap} from '../../../world/text-layout';
import {paintFor, tidy} from '../../report/look';
import type {Look} from '../../report/look';

interface Row {
  readonly line: number;
  readonly statements: RanStatement[];
}

interface Excerpt {
  /** A longer call loses rows after its first. */
  readonly rowsMax?: number;
  /** The kept rows include this line. */
  readonly line?: number | undefined;
}

const WIDTH = 100;
const SOURCE_LENGTH_MAX = 240;
const VALUES_COLUMN = 52;
const WRAPPED_COLUMN = 12;
const ROWS_AFTER_LINE = 5;
/** A later row shows a longer value again only if it has changed. */
const SHORT_TEXT = 16;
const RESULT = '→';

export function callLines(
  {calls, sourceLines}: CallListing, look: Look, excerpt: Excerpt = {},
): readonly string[] {
  return calls.flatMap(call => {
    const told = new Map<string, string>();
    return [
      tidy(`  ${callHeading(call)}`, look),
      ...shortened(rowsOf(call), excerpt).flatMap(row => (row === undefined
        ? [tidy('      …', look)] : rowLines(row, {sourceLines, told}, look))),
    ];
  });
}

function callHeading({inside, box, atMs, statements: [first]}: RecordedCall): string {
  const {statement: {role}, call, innerCall} = first!;
  const part = role === 'entry' ? ''
    : role === 'callback' || call !== innerCall ? 'a callback in ' : 'part of ';
  return `${part}${inside.name} on ${box}, t=${atMs}ms`;
}

/** An `if` and the statement beside it share a row. Another turn of a loop gets its own. */
function rowsOf({statements}: RecordedCall): readonly Row[] {
  const rows: Row[] = [];
  for (const ran of statements) {
    const last = rows.at(-1);
    const isBeside = last?.line === ran.statement.line &&
      last.statements.every(({statement}) => statement !== ran.statement);
    if (isBeside) last.statements.push(ran);
    else rows.push({line: ran.statement.line, statements: [ran]});
  }
  return rows;
}

/**
 * A long call first loses the middle turns of its loops, and then the rows far from the wanted one.
 * `undefined` stands for rows that are left out.
 */
function shortened(
  rows: readonly Row[], {rowsMax = Infinity, line}: Excerpt,
): readonly (Row | undefined)[] {
  if (rows.length <= rowsMax) return rows;
  const lastByLine = new Map(rows.map(row => [row.line, row]));
  const firstByOutcome = new Map(rows.toReversed().map(row => [outcomeKey(row), row]));
  const telling = new Set([...lastByLine.values(), ...firstByOutcome.values()]);
  const folded = rows.filter(row => telling.has(row));
  const wanted = folded.findLastIndex(row => row.line === line);
  const end = wanted === -1 ? Infinity : Math.max(rowsMax, wanted + 1 + ROWS_AFTER_LINE);
  const kept = new Set([rows[0], ...folded.slice(1, end).slice(1 - rowsMax)]);
  return rows.flatMap((row, n) =>
    (kept.has(row) ? [row] : kept.has(rows[n - 1]) ? [undefined] : []));
}

/** A turn of a loop is worth keeping if a line is false for the first time, or true. */
function outcomeKey({line, statements}: Row): string {
  return [line, ...statements.map(({result}) => result === 'false')].join();
}

function rowLines(
  {statements}: Row,
  {sourceLines, told}: Pick<CallListing, 'sourceLines'> & {readonly told: Map<string, string>},
  look: Look,
): readonly string[] {
  const code = codeLines(statements[0]!.statement, sourceLines, look);
  for (const [label, text] of told) if (text.length <= SHORT_TEXT) told.delete(label);
  const notes = tidy(statements.map(ran => noteOn(ran, told)).filter(Boolean).join('; '), look);
  if (notes === '') return code;
  const {cyan} = paintFor(look);
  const padded = `${code.join(' ')}  `.padEnd(VALUES_COLUMN);
  return padded.length + notes.length + 3 <= WIDTH ? [padded + cyan(`// ${notes}`)] : [
    ...code, ...wrap(notes, WIDTH - WRAPPED_COLUMN - 3)
      .map(text => ' '.repeat(WRAPPED_COLUMN) + cyan(`// ${text}`)),
  ];
}

function codeLines(
  {line, lastLine, hasCallback}: RanStatement['statement'], sourceLines: readonly string[],
  look: Look,
): readonly string[] {
  const own = sourceLines.slice(line - 1, lastLine).map(text => text.trim());
  const source = (hasCallback && own.length > 2 ? [own[0], '…', own.at(-1)] : own).join(' ');
  const number = `${String(line).padStart(7)}  `;
  return wrap(tidy(cut(source, SOURCE_LENGTH_MAX), look), WIDTH - number.length)
    .map((text, n) => (n === 0 ? number : ' '.repeat(number.length)) + text);
}

/** @param told the texts that this call has shown so far, by their labels. */
function noteOn(
  {values, result, changed, isResumed, statement}: RanStatement, told: Map<string, string>,
): string {
  const used = isResumed === true ? ['after the wait'] : [];
  for (const {label, text} of values) {
    const isRepeated = told.get(label) === text || (text.length > SHORT_TEXT
      ? text === result || told.get(RESULT) === text
      : text === result && values.length === 1 && statement.role !== 'condition');
    if (!isRepeated) used.push(`${label} = ${text}`);
    told.set(label, text);
  }
  if (result !== undefined) told.set(RESULT, result);
  if (changed !== undefined) told.set(changed.label, changed.text);
  const value = statement.role === 'condition' ? result && `condition ${result}` : result;
  const outcome = [value, changed && `${changed.label} is now ${changed.text}`].filter(Boolean);
  const before = used.join(', ');
  // After `a = false`, an arrow would read as an assignment.
  if (statement.role === 'condition') return [...used, ...outcome].join(', ');
  return outcome.length === 0 ? before : `${before} → ${outcome.join(', ')}`.trimStart();
}
