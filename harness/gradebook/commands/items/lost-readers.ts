/**
 * Lists the comments on mistakes that reach fewer students after a regrade.
 *
 * Read next: course/course-regrade.ts; points/marks/staff-comments.ts.
 */
import type {Grade, StaffComment} from '../../../grade/model/grade';
import {oneLine} from '../../model/plain-text';
import {findMistakes} from '../../points/own-mistakes';
import {mayShowComment} from '../../reports/feedback';
import {gradeLabel} from '../replay-choice';
import {sendersInWords} from '../../reports/senders';

const QUOTE_LENGTH_MAX = 80;

interface Loss {
  readonly comment: StaffComment;
  /** The student's grade after the regrade. */
  readonly grade: Grade;
}

export function notesOnLostReaders(
  before: readonly Grade[], after: readonly Grade[], {isPreview = false} = {},
): readonly string[] {
  const formerBySubmission = new Map(before.map(grade => [grade.submission, grade]));
  const losses = after.flatMap(grade => {
    const kept = new Set(readableComments(grade).map(({mistake}) => mistake));
    return readableComments(formerBySubmission.get(grade.submission))
      .filter(({mistake}) => !kept.has(mistake))
      .map(comment => ({comment, grade}));
  });
  const verb = isPreview ? 'would no longer reach' : 'no longer reaches';
  return [...Map.groupBy(losses, ({comment}) => comment.mistake!)].flatMap(([mistake, lost]) => {
    const quote = oneLine(lost[0]!.comment.text, QUOTE_LENGTH_MAX);
    const readers = sendersInWords(lost.map(({grade}) => grade));
    return [
      `The comment on ${oneLine(mistake)} ("${quote}") ${verb} ${readers}:`,
      ...lost.map(describeReader),
    ];
  });
}

function readableComments(grade: Grade | undefined): readonly StaffComment[] {
  return grade?.comments
    ?.filter(comment => comment.mistake !== undefined && mayShowComment(grade, comment)) ?? [];
}

function describeReader({comment, grade}: Loss): string {
  const ids = grade.labs.filter(({lab}) => lab === comment.lab)
    .flatMap(findMistakes)
    .map(({id}) => id);
  const now = ids.length === 0 ? `with no mistake in lab ${comment.lab}`
    : `under ${ids.join(', ')}`;
  return `  ${oneLine(`${gradeLabel(grade)}, now ${now}`)}`;
}
