/**
 * Whose submissions these are, and when they were handed in: by a platform, and by the roster,
 * which counts more. `grade` and `grade-one` ask alike.
 *
 * Promises: who is missing on either side is told.
 * Read next: rosters/roster.ts; rosters/platform-export.ts; points/policy-notes.ts.
 */
import path from 'node:path';
import {stemOf} from '../../grade/intake/open-file-tree';
import {numberedBeside} from '../../grade/intake/platforms/canvas';
import type {Submission} from '../../grade/intake/submission';
import {makeDueDateLister} from '../inputs/lists/yearless-times';
import {CourseClock} from '../model/course-clock';
import type {Grade} from '../../grade/model/grade';
import {lateRuleInWords} from '../../grade/model/late-rule';
import type {Policy} from '../../grade/model/policy';
import {GIVE_WORKSHEET, hasMoodleName} from './moodle-download';
import {naming} from './name-list';
import {withAttemptTimes} from './rosters/attempt-times';
import {withPlatformExport} from './rosters/platform-export';
import {withRoster} from './rosters/roster';
import type {Listed} from './rosters/roster';
import {namesOnlyTeam} from './team-uploads';
import type {GradedCourse} from './team-uploads';

export interface WhoIsWho extends Pick<Listed, 'submissions' | 'unknown' | 'absent' | 'elsewhere'> {
  readonly notes: readonly string[];
  readonly timeColumns?: Listed['timeColumns'];
  readonly yearless?: Listed['yearless'];
  readonly unused?: Listed['unused'];
}

export interface Sources extends Pick<GradedCourse, 'classList'> {
  /** Where the submissions lie, and what a platform wrote beside them. */
  readonly folder: string;
  readonly roster: string | undefined;
  readonly policy: Policy;
  /** The labs whose due dates give a time its year. An exam has none, and uses no times. */
  readonly labs?: readonly number[];
}

export function whoIsWho(
  submissions: readonly Submission[], {folder, roster, policy, labs, classList = []}: Sources,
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
  const listed = withRoster(known, roster, clock, labs && makeDueDateLister(policy, labs));
  const ofTeams = listed.absent.filter(line => namesOnlyTeam(line, classList));
  notes.push(...listed.notes, ...naming(`${roster}: these lines were ignored, because they name ` +
    'a team and no submission (correct the column "file")', ofTeams.map(({name}) => name)));
  return {...listed, absent: listed.absent.filter(line => !ofTeams.includes(line)), notes};
}

/** Who unpacks a second download over the first would grade the older files, and not see it. */
export function notesOnCopies(submissions: readonly Submission[]): readonly string[] {
  const ofNumbered = naming('Not graded, since the same name without its number is there (unpack ' +
    'each download into a folder of its own)', submissions.flatMap(({name, uploads = []}) =>
    numberedBeside(uploads.map(upload => upload.name)).map(file => `${file} of ${name}`)));
  const twins = [...Map.groupBy(submissions, ({name}) => stemOf(name)).values()]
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
