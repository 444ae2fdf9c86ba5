/**
 * Makes the items of a file for upload from their subjects.
 *
 * Promises: a list shows each student once. A confirmation keeps its identity when an item's labs
 * are narrowed.
 * Read next: ../items/upload-code.ts, which makes their codes; upload.ts.
 */
import {ALL_LABS, joinLabs, namedLabs} from '../items/item';
import type {FileItem, ItemLabs, Subject} from '../items/item';
import type {ItemKind} from '../items/kinds';
import {summarizeSubjects} from '../items/make';
import type {GradePart, ReportContext} from './report-maker';

/** Every lab can change the total, and none changes an exam or one of the course's own columns. */
export function labsOfPart({lab, extra, column}: GradePart): ItemLabs {
  if (lab !== undefined) return [lab];
  return (extra ?? column) === undefined ? ALL_LABS : [];
}

/** The subjects may be several cells of one student. */
export function summarizeCells(
  subjects: readonly Subject[], kind: ItemKind,
): Pick<FileItem, 'kind' | 'labs' | 'about' | 'codedItems' | 'facts' | 'isConfirmedWithoutLabs'> {
  const byPerson = Map.groupBy(subjects, ({submission, name, code}) =>
    JSON.stringify([submission, name, code]));
  const hasOtherColumn = subjects.some(({labs}) => namedLabs(labs).length === 0);
  return {
    ...summarizeSubjects(subjects, kind), about: [...byPerson.values()].map(joinCells),
    ...hasOtherColumn && {isConfirmedWithoutLabs: true},
  };
}

function joinCells(cells: readonly Subject[]): Subject {
  const {shown: _ofOneCell, facts: _inItem, ...first} = cells[0]!;
  const detail = [...new Set(cells.flatMap(cell => cell.detail ?? []))].join('; ');
  return {...first, ...detail !== '' && {detail}, labs: joinLabs(cells.map(({labs}) => labs))};
}

/** A course shows the choices of the item's kind instead, which need its commands. */
export function unlessInCourse({course}: ReportContext, remedy: string): string | undefined {
  return course === undefined ? remedy : undefined;
}
