/**
 * Reads a roster for the uploads that Canvas has written once per member of a team.
 *
 * A roster may name any member's copy, or several. So each copy is looked up as a submission of its
 * own, and the lines are joined afterwards.
 * Read next: roster.ts; grader/intake/platforms/canvas-copies.ts.
 */
import {definedFields} from '../../../host/json';
import type {PlatformName, Submission} from '../../grader/intake/submission';
import {ListMistake} from './list-mistake';

/** Makes a submission of a name in the journal. The name of a team's upload has its copies. */
export function restoreSubmission(name: string, platformName?: PlatformName): Submission {
  if (platformName?.isCopiedPerMember !== true) return {name, path: name};
  const copies = name.split('+').map(own => {
    const [, canvasId] = /_(\d+)$/.exec(own) ?? [];
    return {name: own, path: own, ...canvasId === undefined ? {} : {student: {canvasId}}};
  });
  return {name, path: name, copies};
}

/** Lists the forms in which a roster may name a submission: as a whole, and by each copy. */
export function listRosterForms(submission: Submission): readonly Submission[] {
  const {copies, path} = submission;
  return copies === undefined ? [submission] : [{name: submission.name, path}, ...copies];
}

/** @param forms are those of `listRosterForms`, with their lines. @throws ListMistake */
export function joinRosterForms(
  submission: Submission, forms: readonly Submission[], roster: string,
): Submission {
  const [whole, ...copies] = forms as readonly [Submission, ...Submission[]];
  if (submission.copies === undefined) return whole;
  const agreed = <Field extends keyof Submission>(field: Field): Submission[Field] | undefined => {
    const values = forms.map(form => form[field]).filter(value => value !== undefined);
    if (new Set(values.map(value => JSON.stringify(value))).size < 2) return values[0];
    throw new ListMistake(`${roster}: ${copies.map(({name}) => name).join(' and ')} are one ` +
      'upload, but their lines have different times or excused labs. Make them agree, ' +
      'and give one member an extension or an excuse in the policy');
  };
  const members = copies.flatMap(({student}) => student ?? []);
  const isNamed = members.some(({id, email, name}) => id ?? email ?? name);
  const students = forms.find(form => form.students !== undefined)?.students ??
    (isNamed ? members : []);
  return {
    ...submission, ...students.length < 2 ? {} : {student: students[0]!, students},
    ...definedFields({
      submittedAt: agreed('submittedAt'), submittedAtByLab: agreed('submittedAtByLab'),
      isTimeByRoster: agreed('isTimeByRoster'), excused: agreed('excused'),
    }),
  };
}
