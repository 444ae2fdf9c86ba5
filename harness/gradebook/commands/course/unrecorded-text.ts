/**
 * Finds the text in a list of points that `course adjust` does not record.
 *
 * Such text may be a marker's private note, so it is named, and never given to the student.
 * Read next: course-adjust.ts.
 */
import {namingColumns} from '../../course-folder/class-list';
import type {Table} from '../../inputs/lists/table';
import {ROSTER_TITLES} from '../../inputs/lists/titles';

interface ReadColumns {
  readonly points: number;
  /** This is -1 if the list has no reasons. */
  readonly reason: number;
  readonly isForLab: boolean;
}

/** Returns one line, or undefined if every text is recorded. */
export function describeUnrecorded(table: Table, read: ReadColumns): string | undefined {
  const {header, rows} = table;
  const used = [read.points, read.reason, ...listStudentColumns(table)];
  const skipped = rows
    .filter(({cells}) => !cells[read.points] && Boolean(cells[read.reason]))
    .map(({line}) => line);
  const unread = header
    .filter((title, column) =>
      title !== '' && !used.includes(column) && rows.some(({cells}) => Boolean(cells[column])))
    .map(title => `"${title}"`);
  const untitled = rows
    .filter(({cells}) => cells.some((cell, column) => cell !== '' && !header[column]))
    .map(({line}) => line);
  const places = [
    ...namePlaces('line', skipped, 'no points'),
    ...namePlaces('the column', unread, 'only one column, "reason", is read for text'),
    ...namePlaces('line', untitled, 'a cell without a title'),
  ];
  if (places.length === 0) return undefined;
  // In a column of the course's own, 0 would replace the mark.
  const advice = read.isForLab && skipped.length > 0
    ? ' To show a reason to the student as a comment, give it 0 points.' : '';
  return `this text was not recorded: ${places.join('; ')}.${advice}`;
}

function listStudentColumns(table: Table): readonly number[] {
  const {id, canvasId, accounts} = namingColumns(table);
  const {name, firstName, lastName, email, section} = ROSTER_TITLES;
  const facts = [name, firstName, lastName, email, section];
  return [id, canvasId, ...accounts, ...facts.map(titles => table.columnOf(...titles))];
}

function namePlaces(
  kind: string, places: readonly (string | number)[], why: string,
): readonly string[] {
  if (places.length === 0) return [];
  return [`${kind}${places.length === 1 ? '' : 's'} ${places.join(', ')} (${why})`];
}
