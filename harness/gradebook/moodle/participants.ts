/**
 * Reads who takes part in an assignment, with her group, her extension and her newest attempt.
 *
 * Promises: only a submission's status says whether it has work, because Moodle also makes an
 * empty one when somebody just looks.
 * Read next: download.ts; holdings.ts.
 */
import {WrongUse} from '../../system/wrong-use';
import type {StatusAnswer, SubmissionAnswer} from './answers';
import type {Assignment} from './assignment';
import {MoodleRefusal} from './site';

export interface Participant {
  readonly userId: number;
  /** Her number in this assignment's downloads and worksheets. */
  readonly number: number;
  readonly name: string;
  readonly email: string;
  readonly id: string;
  /** It is absent unless the assignment has groups. The default group's id is 0. */
  readonly group?: {readonly id: number; readonly name: string};
  /** The newest attempt, or that of her group. */
  readonly submission: SubmissionAnswer | undefined;
  /** The end of her extension, or 0. */
  readonly extensionSeconds: number;
}

/** A student who has no number gets one from here on, where Moodle has none of its own. */
const SPARE_NUMBERS = 9_000_000_000;

/** @throws WrongUse */
export async function listParticipants(assignment: Assignment): Promise<readonly Participant[]> {
  const {site, id, shown, teamsubmission} = assignment;
  const ids = {'assignmentids[0]': id};
  const users = await site.call('mod_assign_list_participants',
    {assignid: id, groupid: 0, filter: '', includeenrolments: 0});
  if (users.length === 0) {
    throw new WrongUse(`Moodle shows your login no student in ${shown}: use that of a teacher ` +
      'who may access all groups');
  }
  const submissions = (await site.call('mod_assign_get_submissions', ids))
    .assignments.flatMap(one => one.submissions);
  const flags = new Map((await site.call('mod_assign_get_user_flags', ids))
    .assignments.flatMap(({userflags}) => userflags).map(own => [own.userid, own]));
  const numbers = await readNumbers(assignment);
  return users.map(({id: userId, fullname: name, email = '', idnumber = '', ...user}) => {
    const {groupid = 0, groupname = 'Default group'} = user;
    const hasGroups = teamsubmission !== 0;
    return {
      userId, number: numbers.get(userId) ?? SPARE_NUMBERS + userId, name, email, id: idnumber,
      ...hasGroups && {group: {id: groupid, name: groupname}},
      submission: submissions.find(one =>
        (hasGroups ? one.userid === 0 && one.groupid === groupid : one.userid === userId)),
      extensionSeconds: flags.get(userId)?.extensionduedate ?? 0,
    };
  });
}

/** Only somebody who may reveal hidden names may read these, so a tutor gets none. */
async function readNumbers({site, id}: Assignment): Promise<ReadonlyMap<number, number>> {
  try {
    const {assignments} = await site.call('mod_assign_get_user_mappings', {'assignmentids[0]': id});
    return new Map(assignments.flatMap(({mappings}) => mappings).map(one => [one.userid, one.id]));
  } catch (error) {
    if (error instanceof MoodleRefusal && error.code === 'warning') return new Map();
    throw error;
  }
}

/** Returns her due date with any override, or undefined if a table's filter hides her. */
export async function readDueSeconds(
  {site, id}: Assignment, {userId}: Participant,
): Promise<number | undefined> {
  try {
    return (await site.call('mod_assign_get_participant', {assignid: id, userid: userId})).duedate;
  } catch (error) {
    if (error instanceof MoodleRefusal && error.code === 'userisfilteredout') return undefined;
    throw error;
  }
}

export function readStatus({site, id}: Assignment, {userId}: Participant): Promise<StatusAnswer> {
  return site.call('mod_assign_get_submission_status', {assignid: id, userid: userId});
}

export function hasWork(submission: SubmissionAnswer | undefined): submission is SubmissionAnswer {
  return submission?.status === 'submitted' || submission?.status === 'draft';
}

/** Two students may have the same name. */
export function describeParticipant({name, email}: Participant): string {
  return email === '' ? name : `${name} (${email})`;
}
