/**
 * Reads a list of answers: the one that an instructor fills in, a file that a page saved, or the
 * key.
 *
 * Promises: whatever spreadsheets make of such a file is read alike, in any order of columns. What
 * is no answer is said with its line and its student.
 * Read next: marks.ts, which counts them; inputs/lists/table.ts.
 */
import {withoutFormulaMark} from '../inputs/extra-points';
import {readGivenFile} from '../inputs/lists/given-file';
import {ListMistake} from '../inputs/lists/list-mistake';
import {Table} from '../inputs/lists/table';
import type {Row} from '../inputs/lists/table';
import {COLUMNS} from './exam-files';

export interface AnswerRow {
  readonly submission: string;
  /** The exam that they are of; '' in files that do not say it. */
  readonly exam: string;
  /** Letters by the numbers of their questions, from 1. None is empty. */
  readonly letters: ReadonlyMap<number, string>;
  /** Numbers of the questions that the list has columns for. */
  readonly columns: ReadonlySet<number>;
  /** How many choices each question has; only keys say it. */
  readonly choices: readonly number[];
  /** 'answers.csv:3'. */
  readonly place: string;
}

/** @throws ListMistake */
export function readAnswers(file: string): readonly AnswerRow[] {
  const table = Table.read(readGivenFile(file, 'list'), {
    what: file, isHeader: titles => titles.some(title => keyOf(title) === COLUMNS.submission),
  });
  const titles = table.header.map(keyOf);
  const submissionAt = titles.indexOf(COLUMNS.submission);
  if (submissionAt === -1) throw new ListMistake(`${file}: no column is called "submission"`);
  const twice = titles.find((title, n) => title !== '' && titles.indexOf(title) !== n);
  if (twice !== undefined) throw new ListMistake(`${file}: two columns are called "${twice}"`);
  const columns = new Set(titles.filter(title => /^\d+$/.test(title)).map(Number));
  const cellOf = ({cells}: Row, title: string): string => cells[titles.indexOf(title)] ?? '';
  return table.rows.flatMap(row => {
    const place = `${file}:${row.line}`;
    const submission = withoutFormulaMark(row.cells[submissionAt] ?? '');
    const letters = lettersIn(row, titles, `${place}: ${submission}`);
    if (submission === '' && letters.size === 0) return [];
    if (submission === '') throw new ListMistake(`${place}: these answers are nobody's`);
    return [{
      submission, letters, columns, place,
      exam: cellOf(row, COLUMNS.exam).toUpperCase(),
      choices: cellOf(row, COLUMNS.choices).split(' ').filter(count => count !== '').map(Number),
    }];
  });
}

function keyOf(title: string): string {
  return title.trim().toLowerCase();
}

/** Other columns may say what they like, if they have a title. */
function lettersIn(
  {cells}: Row, titles: readonly string[], whose: string,
): ReadonlyMap<number, string> {
  const letters = new Map<number, string>();
  for (const [n, cell] of cells.entries()) {
    const title = titles[n] ?? '';
    if (cell === '' || !/^\d*$/.test(title)) continue;
    const letter = cell.toLowerCase().replace(/^\(?([a-z])[.)]?$/, '$1');
    if (title === '') throw new ListMistake(`${whose}: "${cell}" is in a column without a title`);
    if (!/^[a-z]$/.test(letter)) {
      throw new ListMistake(`${whose}: "${cell}" is not an answer: a letter, or nothing`);
    }
    letters.set(Number(title), letter);
  }
  return letters;
}
