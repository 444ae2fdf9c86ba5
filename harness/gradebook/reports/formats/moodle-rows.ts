/**
 * The students of a worksheet that Moodle exported, and what Moodle calls their downloads.
 *
 * Promises: the number in a download's name is a participant's or a group's, and is only taken for
 * what the worksheet itself says it is.
 * Read next: moodle.ts, which fills in grades; moodle-times.ts.
 */
import type {Table} from '../../inputs/lists/table';
import {HIDDEN_NAME} from '../../../grade/intake/platforms/moodle';
import {findGroupNamesOfFolder} from '../../model/group-names';
import {isSameName} from '../../model/name-keys';
import type {StudentRow} from './match-students';

export const WORKSHEET = {what: 'the Moodle worksheet', titles: ['Identifier', 'Grade']};
const ID_TITLES = ['Email address', 'ID number', 'Username'];

export interface MoodleRow extends StudentRow {
  /** The group that hands in together, if the assignment has groups. */
  readonly group: string;
}

/** The identifier is 'Participant 1234'. */
export function moodleRows(table: Table): readonly MoodleRow[] {
  const [identifier, name] = [table.columnOf('Identifier'), table.columnOf('Full name')];
  const ids = ID_TITLES.map(title => table.columnOf(title));
  const group = table.columnOf('Group');
  return table.rows.map((_, row) => {
    const participant = table.cell(row, identifier);
    const shown = name < 0 ? participant : table.cell(row, name);
    const [email = '', id = '', login = ''] = ids.map(column => table.idCell(row, column));
    return {
      row, shown, student: {name: table.cell(row, name), email, id, logins: [login, participant]},
      number: /\d+$/.exec(participant)?.[0] ?? '', group: table.cell(row, group),
    };
  });
}

/** While Moodle hides names, its worksheet has no column that says who a student is. */
export function hidesNames(table: Table): boolean {
  return ['Full name', ...ID_TITLES].every(title => table.columnOf(title) < 0);
}

/**
 * Moodle names a download 'Ada Lovelace_501_assignsubmission_file', and 'Participant_501_…' if
 * names are hidden; but a group's 'Team 3_501_…', with the number of the group, or
 * 'Default group_…'.
 *
 * @param isPseudonym is true if the name has another language's word for 'Participant'.
 */
export function rowsOfDownload(
  rows: readonly MoodleRow[], submission: string, {isPseudonym = false} = {},
): readonly MoodleRow[] {
  const [, name, number] = /^(.+?)(?:_(\d+))?_assignsubmission_/.exec(`${submission}_`) ?? [];
  if (name === undefined) return [];
  if (rows.some(({group}) => group !== '')) {
    const groups = findGroupNamesOfFolder(name, rows.map(({group}) => group));
    return groups.length === 1 ? rows.filter(({group}) => group === groups[0]) : [];
  }
  // With another name this number is a group's, and nobody has told its members.
  const found = rows.filter(row => row.number === number && (isPseudonym || name === HIDDEN_NAME ||
    row.student.name === '' || isSameName(row.shown, name)));
  return found.length === 1 ? found : [];
}
