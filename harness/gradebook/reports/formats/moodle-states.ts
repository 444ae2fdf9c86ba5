/**
 * The states of a worksheet's row in which a grade does harm, or reaches no student.
 *
 * Promises: a reopened row gets points only once staff have confirmed them for that attempt.
 * Read next: moodle.ts; commands/course/course-confirm.ts.
 */
import type {Table} from '../../inputs/lists/table';
import {saysReopened} from '../../journal/worksheets';
import {oneLine} from '../../model/plain-text';
import type {Subject} from '../items/item';
import {listShown} from '../items/make';
import {labsOfPart, summarizeCells, unlessInCourse} from './file-items';
import {readStatus} from './moodle-status';
import {readSubmissionTimes} from './moodle-times';
import type {GradePart, ReportContext} from './report-maker';
import {numberInCell} from './upload';
import type {Cell, Upload} from './upload';

export const REOPENED_ROW = 'points for a reopened attempt';

/** A grade in such a row goes to the new, empty attempt, and may make Moodle open another. */
export class ReopenedRows {
  private readonly subjects: Subject[] = [];
  /** The time in a reopened row is that of the reopening, so it tells the attempts apart. */
  private readonly times: readonly string[];

  constructor(private readonly table: Table, private readonly context: ReportContext) {
    this.times = readSubmissionTimes(table);
  }

  /** Returns true if the row must be left out. It gets an item, unless it has these points. */
  withhold({student, grade, part, mark}: Cell, points: number): boolean {
    const {table, context} = this;
    if (!saysReopened(readStatus(table.cell(student.row, table.columnOf('Status'))))) return false;
    if (numberInCell(mark) === points) return true;
    const shown = `${points} for ${oneLine(student.shown)}`;
    const detail = `${points} points`;
    const subject = {shown, detail, submission: grade?.submission, labs: labsOfPart(part)};
    const doubt = {kind: REOPENED_ROW, facts: [points, this.times[student.row]]};
    const open = context.unlessConfirmed?.(subject, doubt) ?? [subject];
    this.subjects.push(...open);
    return open.length > 0;
  }

  /** The list is never cut short, because Moodle may have reopened the whole class. */
  raise(upload: Upload, {lab}: GradePart): void {
    const {subjects} = this;
    if (subjects.length === 0) return;
    const how = unlessInCourse(this.context, 'enter them in Moodle') ??
      `confirm those to send, and run: course report ${lab ?? 'LABS'} --moodle fresh.csv`;
    const why = 'leaves out these points, because a grade would use up a reopened attempt';
    upload.warn(`${why}: ${listShown(subjects).join('; ')}`, {
      ...summarizeCells(subjects, 'cell-refused'),
      confirmsAs: REOPENED_ROW,
      // The file is right for everybody else, and the advice to upload counts these rows.
      isHarmless: true,
      details: [`The worksheet ${why}`],
      remedy: 'If Moodle has these points already, or you expect new work, upload without them. ' +
        `Otherwise ${how}`,
    });
  }
}

/** Under marking workflow, Moodle takes a grade but hides it until its state is "Released". */
export function warnOfWorkflow(
  upload: Upload,
  {table, filledRows, part}: {table: Table; filledRows: readonly number[]; part: GradePart},
  context: ReportContext,
): void {
  const column = table.columnOf('Marking workflow state');
  const hidden = filledRows.filter(row => !/^released$/i.test(table.cell(row, column).trim()));
  if (column < 0 || hidden.length === 0) return;
  upload.warn('this assignment uses marking workflow, so students see no grade or feedback until ' +
    'you release them in Moodle', {
    confirmsAs: 'marking workflow',
    kind: 'workflow',
    about: [],
    labs: labsOfPart(part),
    remedy: unlessInCourse(context,
      'After the upload, select the students, and change their marking state to "Released"'),
  });
}
