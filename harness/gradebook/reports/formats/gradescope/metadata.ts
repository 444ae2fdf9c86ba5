/**
 * What Gradescope says of a submission (submission_metadata.json): whose it is, when it came in,
 * and when it was due.
 *
 * Promises: nothing in the file can fail a grading; what is missing or odd is left out, and said.
 * Times come from the submission and not from a clock, so a regrade next month is no later.
 * Read next: ../../../commands/grade/grade-one-setup.ts.
 */
import {readGivenFile} from '../../../inputs/lists/given-file';
import {minutesIn, momentWith} from '../../../model/calendar';
import {lastMomentMs, moveDueDate} from '../../../model/due-day';
import type {Student} from '../../../../grade/model/grade';
import {oneLine} from '../../../model/plain-text';
import {dueDatesIn} from '../../../../grade/model/policy';
import type {Policy} from '../../../../grade/model/policy';

export interface SubmissionFacts {
  /** The email if one student handed it in; policies name students by it. */
  readonly name?: string;
  readonly student?: Student;
  /** All members, if a group handed it in. */
  readonly students?: readonly Student[];
  readonly submittedAt?: string;
  /** The student's own date, or else the assignment's. A group has the latest of its members. */
  readonly dueAt?: string;
  /** Present if `dueAt` comes from an extension or from the student's section. */
  readonly ownDate?: {readonly assignmentDueAt: string | undefined};
  /** The times of the earlier submissions that were graded, the oldest first. */
  readonly earlierTimes?: readonly string[];
  /** What could not be made out, a line each. */
  readonly trouble: readonly string[];
}

type Loose = Readonly<Record<string, unknown>>;

const NO_TIME = 'submission_metadata.json does not say when it was handed in';
const ONLY_LATE_DATE = 'The extension on Gradescope moves only the late due date, so lateness ' +
  'still counts from the usual due date';

/** A platform that says nothing of a submission is no reason not to grade it. */
export function readMetadataFile(file: string | undefined): SubmissionFacts {
  if (file === undefined) return {trouble: []};
  try {
    return readMetadata(readGivenFile(file, 'records').toString('utf8'));
  } catch (error) {
    return {trouble: [(error as Error).message]};
  }
}

export function readMetadata(text: string): SubmissionFacts {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch (error) {
    return {trouble: [`submission_metadata.json is not JSON: ${(error as Error).message}`]};
  }
  const metadata = loose(parsed);
  const users = withoutSharedSids(looseList(metadata['users']));
  const createdAt = dateIn(metadata['created_at']);
  const submittedAt = createdAt === undefined ? undefined : new Date(createdAt).toISOString();
  const assignment = loose(metadata['assignment']);
  const dueAt = latestDate('due_date', assignment, users);
  const assignmentDueAt = dateIn(assignment['due_date']);
  const hasOwnDate = !isSameMoment(dueAt, assignmentDueAt);
  const student = studentFrom(users);
  const earlierTimes = listGradedTimes(looseList(metadata['previous_submissions']));
  const id = said(metadata['id']);
  const name = users.length === 1 && student.email !== undefined
    ? student.email : id === undefined ? undefined : `submission ${id}`;
  return {
    ...name === undefined ? {} : {name}, ...users.length === 0 ? {} : {student},
    ...submittedAt === undefined ? {} : {submittedAt}, ...dueAt === undefined ? {} : {dueAt},
    ...users.length < 2 ? {} : {students: users.map(user => studentFrom([user]))},
    ...hasOwnDate ? {ownDate: {assignmentDueAt}} : {},
    ...earlierTimes.length === 0 ? {} : {earlierTimes},
    trouble: [
      ...submittedAt === undefined ? [NO_TIME] : [],
      ...!hasOwnDate && hasOwnLateDate(assignment, users) ? [ONLY_LATE_DATE] : [],
    ],
  };
}

/**
 * Adds Gradescope's dates to the policy. A lab without a date there is due when Gradescope says.
 * Otherwise the student's own date is an extension, so it never makes a lab due earlier.
 */
export function withDueDate(
  policy: Policy, labs: readonly number[], facts: SubmissionFacts,
): Policy {
  const {dueAt, name} = facts;
  if (dueAt === undefined) return policy;
  const datedLabs = labs.map(lab => [lab, {due: dueAt, ...policy.labs[lab]}]);
  const dated = {...policy, labs: {...policy.labs, ...Object.fromEntries(datedLabs)}};
  const extensions = extendedDates(policy, labs, facts);
  if (name === undefined || extensions.size === 0) return dated;

  const entry = policy.students[name] ?? {};
  const ownLabs = {...entry.labs};
  for (const [lab, due] of extensions) {
    const grantedMs = lastMomentMs(ownLabs[lab]?.due ?? '', policy);
    if (grantedMs >= lastMomentMs(due, policy)) continue;
    ownLabs[lab] = {...ownLabs[lab], due};
  }
  return {...dated, students: {...policy.students, [name]: {...entry, labs: ownLabs}}};
}

/**
 * An assignment may cover labs with different dates. The last lab gets the student's own date. An
 * earlier one moves only by the length of the extension, so that two days do not forgive a month.
 */
function extendedDates(
  policy: Policy, labs: readonly number[], {dueAt, ownDate}: SubmissionFacts,
): ReadonlyMap<number, string> {
  const datesByLab = new Map<number, string>();
  if (dueAt === undefined || ownDate === undefined) return datesByLab;
  const ownMs = Date.parse(dueAt);
  const extraMs = ownMs - Date.parse(ownDate.assignmentDueAt ?? dueAt);
  const extend = (moment: string): string =>
    momentWith(Date.parse(moment) + extraMs, minutesIn(moment));
  const usualMs = (lab: number): number => Date.parse(policy.labs[lab]?.due ?? dueAt);
  const lastMs = Math.max(...labs.map(usualMs));
  for (const lab of labs) {
    if (dueDatesIn(policy, lab).length === 0) continue;
    const isLast = usualMs(lab) === lastMs;
    const moved = moveDueDate(policy.labs[lab]?.due ?? dueAt, extend, policy);
    datesByLab.set(lab, isLast || ownMs <= Date.parse(moved) ? dueAt : moved);
  }
  return datesByLab;
}

function listGradedTimes(submissions: readonly Loose[]): readonly string[] {
  return submissions.filter(submission => submission['autograder_error'] !== true)
    .flatMap(submission => dateIn(submission['submission_time']) ?? [])
    .sort((a, b) => Date.parse(a) - Date.parse(b));
}

/** A placeholder such as "n/a" would make two partners one student. */
function withoutSharedSids(users: readonly Loose[]): readonly Loose[] {
  const sids = users.map(user => said(user['sid']));
  return users.map((user, position) => {
    const isShared = sids.filter(sid => sid === sids[position]).length > 1;
    return isShared ? {...user, sid: undefined} : user;
  });
}

/**
 * A group gets all its members' names, and the first member's id. The course's id (`sid`) comes
 * before Gradescope's own number, which then stays as another name.
 */
function studentFrom(users: readonly Loose[]): Student {
  const all = (key: string): readonly string[] =>
    users.map(user => said(user[key])).filter(value => value !== undefined);
  const [id, ...logins] = ['sid', 'id'].flatMap(key => said(users[0]?.[key]) ?? []);
  const [names, emails] = [all('name').join(', '), all('email').join(', ')];
  return {
    ...id === undefined ? {} : {id}, ...names === '' ? {} : {name: names},
    ...emails === '' ? {} : {email: emails}, ...logins.length === 0 ? {} : {logins},
  };
}

/** A student without a date of their own has the assignment's. */
function latestDate(
  field: 'due_date' | 'late_due_date', assignment: Loose, users: readonly Loose[],
): string | undefined {
  const usual = dateIn(assignment[field]);
  const dates = users.flatMap(user => dateIn(loose(user['assignment'])[field]) ?? usual ?? []);
  return dates.sort((a, b) => Date.parse(a) - Date.parse(b)).at(-1) ?? usual;
}

function hasOwnLateDate(assignment: Loose, users: readonly Loose[]): boolean {
  const own = latestDate('late_due_date', assignment, users);
  return !isSameMoment(own, dateIn(assignment['late_due_date']));
}

function isSameMoment(one = '', other = ''): boolean {
  return one === other || Date.parse(one) === Date.parse(other);
}

function loose(value: unknown): Loose {
  return typeof value === 'object' && value !== null ? value as Loose : {};
}

function looseList(value: unknown): readonly Loose[] {
  return Array.isArray(value) ? value.map(loose) : [];
}

function said(value: unknown): string | undefined {
  if (typeof value === 'number') return String(value);
  return typeof value === 'string' && value.trim() !== '' ? oneLine(value, 200) : undefined;
}

/** The date keeps its offset, which shows whether it is 23:59. */
function dateIn(value: unknown): string | undefined {
  return typeof value === 'string' && /^\d{4}-\d\d-\d\dT/.test(value) &&
    !Number.isNaN(Date.parse(value)) ? momentWith(Date.parse(value), minutesIn(value)) : undefined;
}
