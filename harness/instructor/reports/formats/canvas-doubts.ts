/**
 * Warns of the cells in canvas.csv that Canvas may treat otherwise than staff expect.
 *
 * Promises: no points change. A setting of Canvas holds for a whole assignment, so one confirmation
 * settles a doubt about it for the lab.
 * Read next: canvas.ts, which fills the cells; ../canvas-work.ts.
 */
import {HOW_TO_CONFIRM} from '../../points/confirmations';
import type {Grade} from '../../points/grade';
import {confirmableMatter, summarizeItems} from '../matters';
import type {CountedWords, MatterItem} from '../matters';
import {isTotal, listed, mostOf, surePoints} from './match-students';
import type {StudentRow} from './match-students';
import type {CanvasColumn, Matter, ReportContext} from './report-maker';
import {labsOfPart, numberInCell, partInWords} from './upload';

/** A student's cell, as the export has it. */
export interface ExportedCell {
  readonly student: StudentRow;
  readonly grade: Grade;
  readonly mark: string;
}

export interface FilledColumn {
  readonly column: CanvasColumn;
  readonly cells: readonly ExportedCell[];
  /** These cells have a lower mark than the kit's, and Canvas marks their work LATE. */
  readonly lowered: readonly MatterItem[];
  /** The grades of the whole class. */
  readonly grades: readonly Grade[];
}

interface Doubt {
  readonly what: string;
  readonly items: readonly MatterItem[];
  readonly words: CountedWords;
  readonly remedy: string;
}

interface LabDoubt extends Doubt {
  /** The condition under which staff may confirm it. */
  readonly ifHarmless: string;
}

const INDIVIDUAL_BOX = '"Assign Grades to Each Student Individually"';

export function warnOfCanvasRules(filled: FilledColumn, context: ReportContext): void {
  const {column, grades} = filled;
  const forLab = (name: string, doubt: LabDoubt): readonly Matter[] => {
    // Only a course can confirm a doubt.
    if (context.canvas?.isForTerm !== true) return toMatters(doubt);
    const remedy = `${doubt.remedy}. ${doubt.ifHarmless}, run once for the lab: ${HOW_TO_CONFIRM}`;
    return toMatters({...doubt, remedy}).flatMap(matter =>
      confirmableMatter(matter, {kind: name, facts: [partInWords(column)]}, grades));
  };
  const matters = [
    ...forLab('graded individually', findUnequalPartners(filled, context)),
    ...forLab('late policy of Canvas', describeLowered(filled)),
    ...toMatters(findUnexcused(filled)),
  ];
  for (const {text, ...gist} of matters) (context.warn ?? context.tell)(text, gist);
}

/** True if Canvas's own late policy may be why the export has this mark instead of the points. */
export function mayBeLatePolicy(
  {grade, mark}: ExportedCell, column: CanvasColumn, context: ReportContext,
): boolean {
  return isAssignmentOfWork(column, context) && numberInCell(mark) < surePoints(grade, column)! &&
    context.canvasWork?.isMarkedLate(grade, column.lab) === true;
}

function toMatters({what, items, words, remedy}: Doubt): readonly Matter[] {
  if (items.length === 0) return [];
  const names = listed([...new Set(items.map(({shown}) => shown!))]);
  return [{text: `canvas.csv: ${what}: ${names}`, remedy, ...summarizeItems(items, words)}];
}

/** Students hand nothing in to the assignments for an exam or for the total of a term. */
function isAssignmentOfWork(column: CanvasColumn, {canvas}: ReportContext): boolean {
  return column.lab !== undefined || isTotal(column) && canvas?.isForTerm !== true;
}

function findUnequalPartners({column, cells}: FilledColumn, context: ReportContext): LabDoubt {
  const {canvasWork} = context;
  const written = new Set(cells.filter(({mark}) => !/^(?:EX|N\/A)$/i.test(mark))
    .map(({grade}) => grade.submission));
  const isInDoubt = isAssignmentOfWork(column, context) &&
    canvasWork?.isGradedIndividually(column.lab) === false;
  const items = (isInDoubt ? canvasWork.listPartners(column.lab) : []).flatMap(team => {
    const partners = team.filter(grade =>
      written.has(grade.submission) && surePoints(grade, column) !== undefined);
    if (new Set(partners.map(grade => surePoints(grade, column))).size < 2) return [];
    return partners.map(grade => {
      const {student} = cells.find(cell => cell.grade.submission === grade.submission)!;
      const shown = `${student.shown} has ${surePoints(grade, column)}`;
      return {shown, submission: grade.submission, ...labsOfPart(column)};
    });
  });
  return {
    what: `partners have different points in ${partInWords(column)}. Unless the box ` +
      `${INDIVIDUAL_BOX} is ticked, Canvas gives a whole group the points of its last row`,
    items,
    words: ['student may get a partner\'s points', 'students may get a partner\'s points'],
    remedy: 'Tick that box in the assignment before you upload',
    ifHarmless: 'If it is ticked, or the assignment has no groups in Canvas',
  };
}

function describeLowered({column, lowered}: FilledColumn): LabDoubt {
  return {
    what: `replaces lower marks of LATE students in ${partInWords(column)}. These may come from ` +
      'Canvas\'s own late policy, which would take its penalty off again after the upload',
    items: lowered,
    words: ['lower mark may be from Canvas\'s late policy',
      'lower marks may be from Canvas\'s late policy'],
    remedy: 'Use the late policy of Canvas or of the kit, and not both',
    ifHarmless: 'If Canvas\'s policy explains these marks',
  };
}

function findUnexcused({column: {lab}, cells, grades}: FilledColumn): Doubt {
  const isGraded = lab !== undefined && mostOf(grades, {lab}) > 0;
  const items = (isGraded ? cells : [])
    .filter(({mark, grade}) => mark.toUpperCase() === 'EX' && !grade.excused?.includes(lab!))
    .map(({student, grade: {submission}}) => ({shown: student.shown, submission, labs: [lab!]}));
  return {
    what: `Canvas says EX in lab ${lab}, but the kit does not excuse these students, so the lab ` +
      'counts in their totals',
    items,
    words: ['student is excused only in Canvas', 'students are excused only in Canvas'],
    remedy: `To excuse a student, add "ID": {"excused": [${lab}]} to the students in course.json ` +
      'or the policy. Otherwise remove EX in Canvas, and export the gradebook again',
  };
}
