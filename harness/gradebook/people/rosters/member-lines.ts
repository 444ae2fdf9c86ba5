/**
 * Reads a roster for the uploads that Canvas has written once per member of a team.
 *
 * A roster may name any member's copy, or several. So each copy is looked up as a submission of its
 * own, and the lines are joined afterwards.
 * Read next: roster.ts; grade/intake/platforms/canvas-copies.ts.
 */
import {definedFields} from '../../../host/json';
import type {PlatformName, Submission} from '../../../grade/intake/submission';
import type {HandIn} from '../../journal/hand-ins';
import type {Student} from '../../../grade/model/grade';

/** Makes a submission of a name in the journal. The name of a team's upload has its copies. */
export function restoreSubmission(name: string, platformName?: PlatformName): Submission {
  if (platformName?.isCopiedPerMember !== true) return {name, path: name};
  return {name, path: name, copies: splitCopies(name)};
}

function splitCopies(name: string): readonly Submission[] {
  return name.split('+').map(own => {
    const [, canvasId] = /_(\d+)$/.exec(own) ?? [];
    return {name: own, path: own, ...canvasId === undefined ? {} : {student: {canvasId}}};
  });
}

/** Lists the members' copies behind a hand-in. Other hand-ins than a team's upload have none. */
export function listCopies({submission, stated}: HandIn): readonly Submission[] {
  return restoreSubmission(submission, stated.platformName).copies ?? [];
}

/** Lists the names of the copies in the name of a team's upload, each with its one member. */
export function nameCopies<Member>(
  name: string, team: readonly Member[], studentOf: (member: Member) => Student | undefined,
): readonly {readonly name: string; readonly members: readonly Member[]}[] {
  if (!name.includes('+')) return [];
  return splitCopies(name).flatMap(({name: own, student}) => {
    const members = team.filter(one => student && studentOf(one)?.canvasId === student.canvasId);
    return members.length === 0 ? [] : {name: own, members};
  });
}

/** Lists the forms in which a roster may name a submission: as a whole, and by each copy. */
export function listRosterForms(submission: Submission): readonly Submission[] {
  const {name, copies} = submission;
  return copies === undefined ? [submission] : [{name, path: name}, ...copies];
}

/** @param forms are those of `listRosterForms`, with their lines. */
export function joinRosterForms(submission: Submission, forms: readonly Submission[]): Submission {
  const [whole, ...copies] = forms as readonly [Submission, ...Submission[]];
  if (submission.copies === undefined) return whole;
  const members = copies.flatMap(({student}) => student ?? []);
  const isNamed = members.some(({id, email, name}) => id ?? email ?? name);
  const ofGroup = forms.find(form => form.students !== undefined);
  const students = ofGroup?.students ?? (isNamed ? members : []);
  const timesByLab = Map.groupBy(
    forms.flatMap(({submittedAtByLab = {}}) => Object.entries(submittedAtByLab)), ([lab]) => lab);
  const earliestByLab = [...timesByLab]
    .map(([lab, times]) => [lab, findEarliest(times.map(([, time]) => time))!] as const);
  return {
    ...submission, ...students.length < 2 ? {} : {student: students[0]!, students},
    ...earliestByLab.length === 0 ? {} : {submittedAtByLab: Object.fromEntries(earliestByLab)},
    ...definedFields({
      submittedAt: findEarliest(forms.map(({submittedAt}) => submittedAt)),
      isTimeByRoster: forms.find(({isTimeByRoster}) => isTimeByRoster)?.isTimeByRoster,
      excused: whole.excused ?? ofGroup?.excused,
    }),
  };
}

/** An excuse in the line of one member's copy is her own. */
export function listOwnExcuses(
  [, ...copies]: readonly Submission[],
): readonly Pick<Submission, 'name' | 'student' | 'excused'>[] {
  return copies
    .filter(({excused, students}) => excused !== undefined && students === undefined)
    .map(({name, student, excused}) => ({name, ...definedFields({student, excused})}));
}

export function notesOnTwoTimes(forms: readonly Submission[], roster: string): readonly string[] {
  const times = forms
    .filter(({submittedAt, submittedAtByLab}) => submittedAt ?? submittedAtByLab)
    .map(({submittedAt, submittedAtByLab}) => JSON.stringify([submittedAt, submittedAtByLab]));
  if (new Set(times).size < 2) return [];
  return [`${roster}: ${forms[0]!.name} is one upload, but its members' lines have different ` +
    'times. The earliest counts until you make them agree'];
}

function findEarliest(times: readonly (string | undefined)[]): string | undefined {
  return times.flatMap(time => time ?? []).sort((a, b) => Date.parse(a) - Date.parse(b))[0];
}
