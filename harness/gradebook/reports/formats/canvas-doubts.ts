/**
 * Warns of the cells in canvas.csv that Canvas may treat otherwise than staff expect.
 *
 * Promises: no points change. A setting of Canvas holds for a whole assignment, so one confirmation
 * settles a doubt about it for the lab.
 * Read next: canvas-column.ts, which fills the cells; canvas-work.ts.
 */
import type {Item, Subject} from '../items/item';
import type {ItemKind} from '../items/kinds';
import {confirmableItem} from '../items/make';
import {summarizeCells, unlessInCourse} from './file-items';
import {isTotal, listed} from './match-students';
import type {CanvasColumn, GradePart, ReportContext} from './report-maker';
import {EXCUSED, numberInCell, partInWords, toSubject} from './upload';
import type {Cell} from './upload';

export interface FilledColumn {
  readonly column: CanvasColumn;
  readonly cells: readonly Cell[];
  /** These cells have a lower mark than the kit's, and Canvas marks their work LATE. */
  readonly lowered: readonly Subject[];
}

interface Doubt {
  readonly what: string;
  readonly subjects: readonly Subject[];
  readonly kind: ItemKind;
  readonly remedy: string | undefined;
}

const INDIVIDUAL_BOX = '"Assign Grades to Each Student Individually"';

export function warnOfCanvasRules(filled: FilledColumn, context: ReportContext): void {
  const {column} = filled;
  const {canvas, canvasWork} = context;
  const forLab = (kind: string, doubt: Doubt): readonly Item[] => {
    // Only a course can confirm a doubt.
    if (canvas?.isForTerm !== true || canvasWork === undefined) return toItems(doubt);
    const former = [[kind, [], undefined, [partInWords(column)]], [kind, partInWords(column)]];
    const identity = {kind, lab: column.lab, facts: [column.extra ?? column.column], former};
    return toItems(doubt).flatMap(item => confirmableItem(item, canvasWork.findOpen(identity)));
  };
  const warn = (kind: string, doubt: Doubt): void => {
    for (const {text, ...gist} of forLab(kind, doubt)) {
      (context.warn ?? context.tell)(text, {...gist, file: 'canvas.csv', confirmsAs: kind});
    }
  };
  warn('graded individually', findUnequalPartners(filled, context));
  warn('late policy of Canvas', describeLowered(filled));
}

/** Returns undefined for a cell that is left alone. */
export function textForCanvas({decision}: Cell): string | undefined {
  if (decision.kind === 'points') return String(decision.points);
  return {'excused': EXCUSED, 'cleared': '', 'left alone': undefined}[decision.kind];
}

/** True if Canvas's own late policy may be why the export has this mark instead of the points. */
export function mayBeLatePolicy(
  {grade, part, mark, decision}: Cell, context: ReportContext,
): boolean {
  return isAssignmentOfWork(part, context) && decision.kind === 'points' &&
    numberInCell(mark) < decision.points &&
    context.canvasWork?.isMarkedLate(grade!, part.lab) === true;
}

function toItems({what, subjects, kind, remedy}: Doubt): readonly Item[] {
  if (subjects.length === 0) return [];
  const names = listed([...new Set(subjects.map(({shown}) => shown!))]);
  const cause = `canvas.csv: ${what}`;
  const text = `${cause}: ${names}`;
  return [{text, details: [cause], remedy, ...summarizeCells(subjects, kind)}];
}

/** Students hand nothing in to the assignments for an exam or for the total of a term. */
function isAssignmentOfWork(column: GradePart, {canvas}: ReportContext): boolean {
  return column.lab !== undefined || isTotal(column) && canvas?.isForTerm !== true;
}

/** The text that a cell should have after the upload, with one spelling for each number. */
function markAfterUpload(cell: Cell): string {
  const mark = textForCanvas(cell) ?? cell.mark.toUpperCase();
  return Number.isNaN(numberInCell(mark)) ? mark : String(numberInCell(mark));
}

/**
 * A number or an empty cell reaches every partner who is not excused, even one without a row. A row
 * that the file has for another column repeats the export here, so any cell may be sent.
 */
function listOverwritten(team: readonly Cell[]): readonly Cell[] {
  const reached = team.filter(cell => markAfterUpload(cell) !== EXCUSED);
  const released = reached.filter(({grade}) => grade?.held === undefined);
  // A grade that is held back has no points to compare, but its mark must not be cleared.
  const partners = released.some(cell => markAfterUpload(cell) === '') ? reached : released;
  return new Set(partners.map(markAfterUpload)).size < 2 ? [] : partners;
}

function findUnequalPartners({column, cells}: FilledColumn, context: ReportContext): Doubt {
  const {canvasWork} = context;
  const isInDoubt = isAssignmentOfWork(column, context) &&
    canvasWork?.isGradedIndividually(column.lab) === false;
  const cellsByName = Map.groupBy(cells, ({grade}) => grade?.submission);
  const subjects = (isInDoubt ? canvasWork.listPartners(column.lab) : [])
    .map(team => team.flatMap(({submission}) => cellsByName.get(submission) ?? []))
    .flatMap(listOverwritten)
    .map(cell => {
      const detail = `has ${markAfterUpload(cell) || 'none'}`;
      return toSubject(cell, {detail, shown: `${cell.student.shown} ${detail}`});
    });
  return {
    what: `partners have different points in ${partInWords(column)}. Unless the box ` +
      `${INDIVIDUAL_BOX} is ticked, Canvas gives a whole group the points of its last row`,
    subjects,
    kind: 'group-box',
    remedy: unlessInCourse(context, 'Tick that box in the assignment before you upload'),
  };
}

function describeLowered({column, lowered}: FilledColumn): Doubt {
  return {
    what: `replaces lower marks of LATE students in ${partInWords(column)}. These may come from ` +
      'Canvas\'s own late policy, which would take its penalty off again after the upload',
    subjects: lowered,
    kind: 'foreign-mark',
    remedy: 'Use the late policy of Canvas or of the kit, and not both',
  };
}
