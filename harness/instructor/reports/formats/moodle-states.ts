/**
 * The states of a worksheet's row in which a grade does harm, or reaches no student.
 *
 * Promises: a reopened row gets points only once staff have confirmed them for that attempt.
 * Read next: moodle.ts; commands/course-confirm.ts.
 */
import type {Table} from '../../inputs/lists/table';
import {saysReopened} from '../../journal/worksheets';
import {oneLine} from '../../model/plain-text';
import {HOW_TO_CONFIRM} from '../../points/confirmations';
import type {Subject} from '../items/item';
import {listShown, summarizeSubjects} from '../items/make';
import {readStatus} from './moodle-status';
import {readSubmissionTimes} from './moodle-times';
import type {GradePart, ReportContext} from './report-maker';
import {labsOfPart, numberInCell} from './upload';
import type {Cell, Upload} from './upload';

export const REOPENED_ROW = 'points for a reopened attempt';

/** A grade in such a row goes to the new, empty attempt, and may make Moodle open another. */
export class ReopenedRows {
  private readonly items: Subject[] = [];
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
    const item = {shown, submission: grade?.submission, ...labsOfPart(part)};
    const doubt = {kind: REOPENED_ROW, facts: [points, this.times[student.row]]};
    const open = context.unlessConfirmed?.(item, doubt) ?? [item];
    this.items.push(...open);
    return open.length > 0;
  }

  /** The list is never cut short, because Moodle may have reopened the whole class. */
  raise(upload: Upload, again: string): void {
    const {items} = this;
    if (items.length === 0) return;
    const how = this.context.course === undefined
      ? 'enter them in Moodle' : `run ${HOW_TO_CONFIRM} with the codes of those to send, ${again}`;
    upload.warn('leaves out these points, because a grade would use up a reopened attempt: ' +
      listShown(items).join('; '), {
      ...summarizeSubjects(items, 'cell-refused'),
      confirmsAs: REOPENED_ROW,
      // The file is right for everybody else, and the advice to upload counts these rows.
      isHarmless: true,
      remedy: 'If Moodle has these points already, or you expect new work, upload without them. ' +
        `Otherwise ${how}`,
    });
  }
}

/** Under marking workflow, Moodle takes a grade but hides it until its state is "Released". */
export function warnOfWorkflow(
  upload: Upload, table: Table, filledRows: readonly number[], part: GradePart,
): void {
  const column = table.columnOf('Marking workflow state');
  const hidden = filledRows.filter(row => !/^released$/i.test(table.cell(row, column).trim()));
  if (column < 0 || hidden.length === 0) return;
  upload.warn('this assignment uses marking workflow, so students see no grade or feedback until ' +
    'you release them in Moodle', {
    confirmsAs: 'marking workflow',
    kind: 'workflow',
    about: [],
    remedy: 'After the upload, select the students, and change their marking state to "Released"',
    isHarmless: true,
    ...labsOfPart(part),
  });
}
