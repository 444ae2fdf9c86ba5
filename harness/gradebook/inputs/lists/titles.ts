/**
 * What people call the columns of a list.
 *
 * Promises: case, spaces, hyphens and underscores make no difference; a word is only taken for a
 * column that it cannot but mean.
 * Read next: people/rosters/roster.ts.
 */

/** 'Submitted At', 'submitted_at' and 'SUBMITTED-AT' are one title. */
export function titleKey(title: string): string {
  return title.normalize('NFKC').toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '');
}

/** Columns of a roster, each with what else it is called, in German too. */
export const ROSTER_TITLES = {
  file: ['file', 'submission', 'file name', 'submission file', 'folder', 'Datei', 'Dateiname',
    'Ordner'],
  id: ['id', 'student id', 'student number', 'student no', 'id number', 'SID', 'SIS user ID',
    'matriculation number', 'Matrikelnummer', 'Matrikelnr', 'Matr.-Nr.', 'ID-Nummer',
    'OrgDefinedId', 'SIS ID', 'student SIS ID'],
  name: ['name', 'full name', 'student name', 'student', 'Vollständiger Name'],
  firstName: ['first name', 'given name', 'Vorname'],
  lastName: ['last name', 'surname', 'family name', 'Nachname', 'Familienname'],
  email: ['email', 'email address', 'mail', 'mail address', 'student email', 'E-Mail-Adresse'],
  submittedAt: ['submitted at', 'submitted on', 'submission time', 'submission date',
    'time submitted', 'date submitted', 'handed in at', 'Abgegeben am',
    'Abgabezeitpunkt'],
  excused: ['excused', 'excused labs', 'excused from'],
  section: ['section', 'group', 'tutor group', 'tutorial group', 'tutorial', 'Tutorium'],
} as const;

export type RosterColumn = keyof typeof ROSTER_TITLES;

export interface RosterTitle {
  readonly column: RosterColumn;
  /** The number of a lab that has the column to itself: 'submitted_at_5'. */
  readonly lab?: string;
}

const COLUMNS = new Map<string, RosterColumn>(Object.entries(ROSTER_TITLES)
  .flatMap(([column, titles]) => titles.map(title => [titleKey(title), column as RosterColumn])));

/** What a column of a roster holds; undefined if its title does not say so. */
export function rosterColumn(title: string): RosterTitle | undefined {
  const key = titleKey(title);
  const column = COLUMNS.get(key);
  if (column !== undefined) return {column};
  const [, own, lab] = /^(.+?)(?:lab)?(\d+)$/.exec(key) ?? [];
  return lab !== undefined && COLUMNS.get(own ?? '') === 'submittedAt'
    ? {column: 'submittedAt', lab: String(Number(lab))} : undefined;
}
