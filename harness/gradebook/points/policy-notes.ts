/**
 * Compares a policy with a download: who lacks a time, and which settings reach nobody.
 *
 * Read next: named-entries.ts; people/who-is-who.ts.
 */
import path from 'node:path';
import {isDeepStrictEqual} from 'node:util';
import type {Lab} from '../../scenario/labs';
import {isCalled} from '../../grade/intake/class-folder';
import {stemOf} from '../../grade/intake/open-file-tree';
import type {Submission} from '../../grade/intake/submission';
import {findMark} from '../journal/hand-in-times';
import {studentsOf} from '../../grade/model/grade';
import {lateRuleInWords} from '../../grade/model/late-rule';
import {dueDatesIn} from '../../grade/model/policy';
import type {Policy, StudentPolicy} from '../../grade/model/policy';
import {withRenamedEntries} from '../model/policy-entries';
import {listTutorGroupsOf} from '../people/listed-sections';
import {naming} from '../people/name-list';
import {isSameSection} from '../people/section-cells';
import {idleExtensions} from './time/due-dates';
import {SubmissionEntries} from './named-entries';
import type {Named} from './named-entries';
import {PolicyNames} from './policy-names';

/** Finds those that no list dates for a lab with a due date. An excused lab needs no time. */
export function submissionsWithoutTime(
  submissions: readonly Submission[], labs: readonly Lab[], policy: Policy,
): readonly Submission[] {
  const due = labs.filter(({number}) => dueDatesIn(policy, number).length > 0);
  const entries = new SubmissionEntries(policy, submissions.map(namedAs));
  return submissions.filter(submission => {
    const {excused, submittedAt, submittedAtByLab = {}} = submission;
    const free = [...excused ?? [],
      ...entries.settingsFor(submission.name).flatMap(entry => entry.excused ?? [])];
    return submittedAt === undefined && due.some(({number}) =>
      submittedAtByLab[number] === undefined && !free.includes(number));
  });
}

/** Explains what Canvas's mark LATE costs, for submissions that have no other time. */
export function notesOnTimes(
  submissions: readonly Submission[], labs: readonly Lab[], policy: Policy,
): readonly string[] {
  const due = labs.filter(({number}) => dueDatesIn(policy, number).length > 0 &&
    submissions.some(submission => findMark(submission, number) === true));
  const timeless = submissionsWithoutTime(submissions, due, policy);
  const late = timeless.filter(({isMarkedLate}) => isMarkedLate === true).map(({name}) => name);
  // Without a late rule the kit takes nothing off, so the mark and the time make no difference.
  const isMarkUsed = late.length > 0 && lateRuleInWords(policy.late).length > 0;
  const column = due.length === 1 ? `submitted_at_${due[0]!.number}` : 'submitted_at';
  if (!isMarkUsed) return [];
  return [
    'Canvas\'s LATE label says who is late, by the due date that is set there. If Canvas has a ' +
      'late policy too, it takes a second penalty off these points: use only one of the two',
    ...naming('Canvas marks these late but gives no time, so they count as just after the ' +
      'deadline, unless they have an extension or are graded before the deadline. SpeedGrader ' +
      `shows the time: put it into a roster (file, ${column}) and grade again with --roster, ` +
      'which runs no test again', late),
  ];
}

/** An instructor may name a submission by any of its files; results name it in one way. */
export function withOwnNames(policy: Policy, submissions: readonly Submission[]): Policy {
  return withRenamedEntries(policy, named => submissionCalled(named, submissions)?.name ?? named);
}

/** Lists the settings that have one value under 'ada' and another under 'ada.zip'. */
export function notesOnLostSettings(
  policy: Policy, submissions: readonly Submission[],
): readonly string[] {
  const joined = withOwnNames(policy, submissions).students;
  const lost = Object.entries(policy.students).flatMap(([named, entry]) => {
    const counted = singleSettings(joined[submissionCalled(named, submissions)?.name ?? named]!);
    return [...singleSettings(entry)]
      .filter(([setting, value]) => !isDeepStrictEqual(value, counted.get(setting)))
      .map(([setting]) => `${setting} of ${named}`);
  });
  return naming('In the policy\'s students, a later entry for the same submission overrules ' +
    'these settings (keep only one)', lost);
}

/** Excused labs are left out, because those of all entries count. */
function singleSettings(
  {labs = {}, excused: _excused, ...others}: StudentPolicy,
): ReadonlyMap<string, unknown> {
  const extensions = Object.entries(labs).map(([lab, value]) => [`labs.${lab}`, value] as const);
  return new Map<string, unknown>([...Object.entries(others), ...extensions]);
}

function submissionCalled(
  named: string, submissions: readonly Submission[],
): Submission | undefined {
  return submissions.find(submission => isCalled(submission, named)) ??
    submissions.find(({path: place}) => stemOf(path.basename(place)) === named);
}

/** As a policy may name whoever handed it in. */
export function namedAs(submission: Pick<Submission, 'name' | 'student' | 'students'>): Named {
  return {names: [submission.name], students: studentsOf(submission)};
}

/** A name that nobody has changes nobody's points, and nobody would see it. */
export function notesOnStudents(
  policy: Policy, all: readonly Named[], currentIds?: ReadonlyMap<string, string>,
  {onlyDoubts = false} = {},
): readonly string[] {
  const names = new PolicyNames(all, currentIds);
  const resolved = new SubmissionEntries(names.rename(policy), all);
  const listNames = (kind: 'nobody' | 'several'): readonly string[] => resolved.entries
    .filter(entry => entry.kind === kind && Object.keys(entry.settings).length > 0)
    .map(({name}) => name);
  const ofMembers = resolved.listOfMembers().filter(({settings}) => settings.alone !== true);
  const ofTeams = resolved.entries
    .filter(({kind, people, settings}) => kind === 'team' && people.length > 1 && settings.alone);
  const known = all.flatMap(({students}) => students)
    .flatMap(student => listTutorGroupsOf(student, policy));
  const strangers = Object.keys(policy.sections ?? {})
    .filter(section => !known.some(one => isSameSection(one, section)));
  return [
    ...naming('In the policy\'s students, but no student or submission has this id or name',
      listNames('nobody')),
    ...naming('In the policy\'s students, an id that the class spells differently was read',
      names.guesses(policy)),
    ...naming('In the policy\'s students, but it may be several students, so it changes nothing',
      listNames('several')),
    ...naming('In the policy\'s students, a member of a group: it counts for the whole group',
      onlyDoubts ? [] : ofMembers.map(({name}) => name)),
    ...naming('In the policy\'s students, "alone" has no effect under a group\'s name (name the ' +
      'student by id)', ofTeams.map(({name}) => name)),
    ...naming('In the policy\'s students, an extension that moves no due date',
      idleExtensions(policy)),
    ...naming('In the policy\'s sections, but the roster has no student of it', strangers),
  ];
}
