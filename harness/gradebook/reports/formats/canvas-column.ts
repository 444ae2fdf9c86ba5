/**
 * Fills in one column of canvas.csv, or omits it, and names the marks that stay different.
 *
 * Promises: a column in which the kit has never had points is not written, even for an excuse,
 * because its empty cells would clear the marks that were set since the export.
 * Read next: cells.ts, which decides each cell; canvas-labs.ts; canvas-doubts.ts.
 */
import {allLabs} from '../../../scenario/labs';
import type {Grade} from '../../../grade/model/grade';
import {worthOf} from '../../../grade/model/policy';
import type {Subject} from '../items/item';
import {mayBeLatePolicy, textForCanvas, warnOfCanvasRules} from './canvas-doubts';
import {labsOfPart, unlessInCourse} from './file-items';
import {surePoints} from './match-students';
import type {CanvasColumn, ReportContext} from './report-maker';
import {
  describeCell, EXCUSED, hasOtherMark, numberInCell, staysDifferent, toSubject,
} from './upload';
import type {Cell, Upload} from './upload';

export interface ExportedColumn {
  readonly column: CanvasColumn;
  /** The title in the export, which has the assignment's number. */
  readonly title: string;
  /** Canvas exported the column while its assignment was anonymous, so every cell is N/A. */
  readonly isHidden: boolean;
  readonly cells: readonly Cell[];
  /** The grades of the whole class. */
  readonly grades: readonly Grade[];
}

export function fillColumn(upload: Upload, exported: ExportedColumn, context: ReportContext): void {
  const {column} = exported;
  const cells = exported.cells.filter(isAssigned);
  raiseSkipped(upload, exported, context);
  if (!cells.some(isInUse)) {
    const differing = cells.filter(cell => staysDifferent(cell) && !hasExcuse(cell));
    if (isGradedHere(column, context)) upload.raiseDiffering(differing, advise(differing, column));
    return;
  }
  const isOmitted = omits({...exported, cells}, context);
  const differing = cells.filter(staysDifferent);
  const lowered: Subject[] = [];
  for (const cell of cells) {
    const text = textForCanvas(cell);
    if (text === undefined) continue;
    const isLowered = mayBeLatePolicy(cell, context);
    if (!isOmitted) upload.fill(cell, text, isLowered ? lowered : undefined);
    else if (!hasOtherMark(cell)) continue;
    else if (isLowered) lowered.push(describeCell(cell, cell.mark));
    else differing.push(cell);
  }
  warnOfCanvasRules({column, cells, lowered}, context);
  upload.raiseDiffering(differing, advise(differing, column));
}

/** A hidden column shows neither its marks nor who is assigned, so it cannot be filled safely. */
function raiseSkipped(
  upload: Upload, {column, title, isHidden, cells}: ExportedColumn, context: ReportContext,
): void {
  const skipped = cells.filter(cell => !isAssigned(cell) && hasPoints(cell));
  if (!isHidden) {
    const why = `Canvas would skip the points, because "${column.title}" is not assigned to`;
    const subjects = skipped.map(cell => toSubject(cell, {shown: cell.student.shown}));
    upload.raise(why, subjects, {
      kind: 'cell-refused', confirmsAs: 'not assigned in Canvas', details: [`${why} them`],
      remedy: unlessInCourse(context,
        'Assign it to them in Canvas, and export the gradebook again'),
    });
  } else if (skipped.length > 0) {
    const labs = labsOfPart(column);
    const line = `has no points for "${title}", because the gradebook was exported while Canvas ` +
      'hid the names';
    upload.warn(line, {
      kind: 'anonymous', confirmsAs: 'hidden in Canvas', facts: [title], labs,
      about: [{name: title, labs}],
      remedy: 'Once anonymous grading is turned off in Canvas, export the gradebook again',
    });
  }
}

function isAssigned({mark}: Cell): boolean {
  return mark.toUpperCase() !== 'N/A';
}

function hasExcuse({mark}: Cell): boolean {
  return mark.toUpperCase() === EXCUSED;
}

function hasPoints({grade, part}: Cell): boolean {
  return grade !== undefined && surePoints(grade, part) !== undefined;
}

function isInUse(cell: Cell): boolean {
  return hasPoints(cell) || cell.known.mayHaveNewerMark || cell.known.exported === 'own mark';
}

/** Staff may mark a lab that is worth nothing here on Canvas alone. */
function isGradedHere({lab}: CanvasColumn, {policy}: ReportContext): boolean {
  return allLabs().every(one => one.number !== lab || worthOf(policy, one) > 0);
}

function omits({column: {lab}, title, cells}: ExportedColumn, context: ReportContext): boolean {
  const {canvas, canvasLabs} = context;
  if (lab === undefined || canvas === undefined || canvasLabs === undefined) return false;
  const written = cells.filter(cell => textForCanvas(cell) !== undefined);
  const lines = written.map(cell => `${cell.student.number} ${textForCanvas(cell)}`);
  return canvasLabs.omits(lab, {
    cells: [title, ...lines.sort()].join('\n'), exported: canvas.text,
    isExportBehind: written.some(cell => !hasArrived(cell) && !hasOtherMark(cell)),
  });
}

function hasArrived(cell: Cell): boolean {
  const {decision, mark} = cell;
  if (decision.kind === 'points') return numberInCell(mark) === decision.points;
  return mark.toUpperCase() === textForCanvas(cell);
}

function advise(differing: readonly Cell[], {lab}: CanvasColumn): string {
  const toKeep = lab !== undefined && differing.some(hasExcuse)
    ? `To excuse a student, add "ID": {"excused": [${lab}]} to the policy's students`
    : 'To keep a mark, adjust the points';
  return `${toKeep}. Otherwise correct these cells in Canvas, and export the gradebook again`;
}
