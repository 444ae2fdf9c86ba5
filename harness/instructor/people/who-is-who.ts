/**
 * Whose submissions these are, and when they were handed in: by a platform, and by the roster,
 * which counts more. `grade` and `grade-one` ask alike.
 *
 * Promises: who is missing on either side is told, and so is lateness that only the times of files
 * can tell.
 * Read next: lists/roster.ts; lists/platform-export.ts.
 */
import path from 'node:path';
import {isDeepStrictEqual} from 'node:util';
import {studentsOf} from '../points/grade';
import type {Grade} from '../points/grade';
import {isCalled} from '../grader/intake/class-folder';
import {stemOf} from '../grader/intake/open-file-tree';
import {numberedBeside} from '../grader/intake/platforms/canvas';
import type {Submission} from '../grader/intake/submission';
import {lateRuleInWords} from '../points/late-rule';
import {withAttemptTimes} from './lists/attempt-times';
import {CourseClock} from '../points/course-clock';
import {withPlatformExport} from './lists/platform-export';
import {withRoster} from './lists/roster';
import type {Listed} from './lists/roster';
import {withRenamedEntries} from '../points/policy-entries';
import {dueDatesIn} from '../points/policy';
import type {Policy, StudentPolicy} from '../points/policy';
import {withMoodleTimes} from '../reports/formats/moodle-times';
import type {Timed} from '../reports/formats/moodle-times';
import type {MoodleWorksheet} from '../reports/formats/report-maker';
import {idleExtensions} from '../points/due-dates';
import {PolicyNames} from '../points/policy-names';
import {SubmissionEntries} from '../points/named-entries';
import type {Named} from '../points/named-entries';
import type {Lab} from '../../scenario/labs';
import {groupedBy} from '../../system/grouped-by';
import {listTutorGroupsOf} from './listed-sections';
import {GIVE_WORKSHEET, hasMoodleName} from './moodle-download';
import {nameList} from './name-list';
import {isSameSection} from './section-cells';
import {namesOnlyTeam} from './team-uploads';
import type {GradedCourse} from './team-uploads';

export interface WhoIsWho extends Pick<Listed, 'submissions' | 'unknown' | 'absent' | 'elsewhere'> {
  readonly notes: readonly string[];
  readonly timeColumns?: Listed['timeColumns'];
  readonly unused?: Listed['unused'];
}

export interface Sources extends Pick<GradedCourse, 'classList'> {
  /** Where the submissions lie, and what a platform wrote beside them. */
  readonly folder: string;
  readonly roster: string | undefined;
  readonly policy: Policy;
}

export function whoIsWho(
  submissions: readonly Submission[], {folder, roster, policy, classList = []}: Sources,
): WhoIsWho {
  const notes: string[] = [];
  const clock = CourseClock.of(policy);
  const hasLateRule = lateRuleInWords(policy.late).length > 0;
  const exported = withPlatformExport(submissions, folder, line => notes.push(line), {hasLateRule});
  const {submissions: known, notes: ofTimes} = withAttemptTimes(exported, clock);
  notes.push(...ofTimes);
  if (roster === undefined) {
    return {submissions: known, unknown: [], absent: [], elsewhere: [], notes};
  }
  const listed = withRoster(known, roster, clock);
  const ofTeams = listed.absent.filter(line => namesOnlyTeam(line, classList));
  notes.push(...listed.notes, ...naming(`${roster}: these lines were ignored, because they name ` +
    'a team and no submission (correct the column "file")', ofTeams.map(({name}) => name)));
  return {...listed, absent: listed.absent.filter(line => !ofTeams.includes(line)), notes};
}

/** Without due dates nobody is late, so that nobody is asked for the course's clock. */
export function withWorksheet(
  submissions: readonly Submission[], worksheet: MoodleWorksheet | undefined, policy: Policy,
): Timed {
  const clock = CourseClock.of(policy);
  const isNeeded = clock !== undefined ||
    dueDatesIn(policy).length > 0;
  return worksheet === undefined || !isNeeded
    ? {submissions, notes: []} : withMoodleTimes(submissions, worksheet, clock);
}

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
  const due = labs.filter(({number}) => dueDatesIn(policy, number).length > 0);
  const timeless = submissionsWithoutTime(submissions, labs, policy);
  const late = timeless.filter(({isMarkedLate}) => isMarkedLate === true).map(({name}) => name);
  // Without a late rule the kit takes nothing off, so the mark and the time make no difference.
  const isMarkUsed = late.length > 0 && lateRuleInWords(policy.late).length > 0;
  const column = due.length === 1 ? `submitted_at_${due[0]!.number}` : 'submitted_at';
  if (!isMarkUsed) return [];
  return [
    'Canvas\' own mark says who is late, by the due date that is set there. If Canvas has a ' +
      'late policy too, it takes a second penalty off these points: use only one of the two',
    ...naming('Canvas marks these late but gives no time, so they count as late by the least ' +
      'amount, which an extension covers. SpeedGrader shows the time: put it into a roster ' +
      `(file, ${column}) and grade again with --roster, which runs no test again`, late),
  ];
}

/** Who unpacks a second download over the first would grade the older files, and not see it. */
export function notesOnCopies(submissions: readonly Submission[]): readonly string[] {
  const ofNumbered = naming('Not graded, since the same name without its number is there (unpack ' +
    'each download into a folder of its own)', submissions.flatMap(({name, uploads = []}) =>
    numberedBeside(uploads.map(upload => upload.name)).map(file => `${file} of ${name}`)));
  const twins = [...groupedBy(submissions, ({name}) => stemOf(name)).values()]
    .filter(same => same.length > 1)
    .map(same => same.map(({path: place}) => path.basename(place)).join(' and '));
  return [
    ...ofNumbered,
    ...naming('These differ only in their endings, so the newer work may not count (keep one, ' +
      'unpack it if it was refused, and grade again)', twins),
  ];
}

/** A class that was unpacked after a lab was due looks late, and would lose its points. */
export function notesOnLost(
  grades: readonly Pick<Grade, 'submission' | 'late'>[],
  {isOfMoodle = hasMoodleName(grades.map(({submission}) => submission)), isInCourse = false} = {},
): readonly string[] {
  const lost = grades.flatMap(({submission, late}) => late
    .filter(({isByFileTimes, points}) => isByFileTimes === true && points > 0)
    .map(({lab}) => ({submission, lab})));
  const columns = [...new Set(lost.map(({lab}) => `submitted_at_${lab}`))].sort().join(', ');
  const remedy = isOfMoodle
    ? `give ${GIVE_WORKSHEET}, or else the times in a roster, column ${columns}, and grade the ` +
      'download again: no test runs again'
    : `if they were in time, say so in a roster, column ${columns}, and ` +
      `${isInCourse ? 'repeat course grade' : 'grade again'} with --roster: no test runs again`;
  return naming('Lost points for being late by the times of files alone, which unpacking or ' +
    `copying changes (${remedy})`, [...new Set(lost.map(({submission}) => submission))]);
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
    ...naming('In the policy\'s students, but nothing was handed in', listNames('nobody')),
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

export function naming(what: string, names: readonly string[]): readonly string[] {
  return names.length === 0 ? [] : [`${what}: ${nameList(names)}`];
}
