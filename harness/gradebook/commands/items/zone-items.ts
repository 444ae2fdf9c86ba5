/**
 * Lists what may be wrong with a course's time zone, or with the times that another zone has read.
 *
 * A due date follows a corrected zone at once, but a hand-in keeps the offset of its grading. The
 * journal does not say whether a list had that offset, so only grading again can settle it.
 * Promises: pure. No points change.
 * Read next: model/zone-names.ts; course-items.ts, which collects all items.
 */
import type {HandIn} from '../../journal/hand-ins';
import type {RunLine} from '../../journal/journal';
import {inTime} from '../../journal/telling-runs';
import {versionsOf} from '../../journal/versions';
import type {Version} from '../../journal/versions';
import {daysLate, hoursLate, minutesIn} from '../../model/calendar';
import {CourseClock} from '../../model/course-clock';
import {deadlineFor} from '../../model/due-day';
import type {Grade} from '../../../grade/model/grade';
import {lateRuleFrom} from '../../../grade/model/late-rule';
import {dueDatesIn} from '../../../grade/model/policy';
import type {Policy} from '../../../grade/model/policy';
import {findOppositeOffset, isClearZoneName, suggestZone} from '../../model/zone-names';
import {FETCHED_SOURCE, listWorksheetActs, worksheetIn} from '../../journal/worksheets';
import {hasMoodleName} from '../../people/moodle-download';
import type {ClassGrades} from '../../points/class-grades';
import {ALL_LABS, joinLabs} from '../../reports/items/item';
import type {Item} from '../../reports/items/item';
import {listingItem, withCause, withTeam} from '../../reports/items/make';
import {FORMER} from '../../reports/writing/own-files';

const MINUTE_MS = 60_000;

export function findZoneItems(grades: ClassGrades): readonly Item[] {
  return [...findUnclearZone(grades.run.policy), ...findShiftedTimes(grades)];
}

function findUnclearZone(policy: Policy): readonly Item[] {
  const {timeZone = 'UTC'} = policy;
  if (isClearZoneName(timeZone)) return [];
  const offset = findOppositeOffset(timeZone);
  const readAs = offset ?? new Intl.DateTimeFormat('en', {timeZone}).resolvedOptions().timeZone;
  const choice = offset === undefined ? `, such as ${suggestZone(timeZone)}`
    : ` at ${offset} to keep your times, or one at UTC${timeZone.slice('Etc/GMT'.length)} if you ` +
      'meant that';
  const dated = [policy, ...Object.values(policy.sections ?? {})]
    .flatMap(({labs}) => Object.keys(labs).map(Number))
    .filter(lab => dueDatesIn(policy, lab).length > 0);
  return [{
    text: `The timeZone "${timeZone}" in course.json is read as ${readAs}, which may not be ` +
      'what you meant',
    remedy: `Write an area and a city${choice}, and run: course report`,
    kind: 'settings', about: [], quotesNobody: true,
    labs: dated.length === 0 ? ALL_LABS : joinLabs([dated]),
  }];
}

function findShiftedTimes(grades: ClassGrades): readonly Item[] {
  const {timeZone} = grades.run.policy;
  const runs = inTime(grades.journal?.runs ?? []);
  return grades.labs.flatMap(({lab}) => {
    const ofLab = runs.filter(({labs}) => labs.includes(lab));
    if (ofLab.every(({policy}) => policy.timeZone === timeZone)) return [];
    // A fetch has exact times, whatever the course's zone was.
    const fetched = new Set(listWorksheetActs(grades.acts, lab)
      .filter(act => act.type === 'grade' && act.source === FETCHED_SOURCE)
      .flatMap(act => worksheetIn(act)!.entries)
      .flatMap(entry => entry.fetched?.attempts.map(({at}) => at) ?? entry.submittedAt ?? []));
    const subjects = grades.grades.flatMap(grade => {
      const {submission} = grade;
      const times = listShiftedTimes(grade, lab, {grades, runs: ofLab})
        .filter(time => !fetched.has(time));
      if (times.length === 0) return [];
      // This is the time as staff wrote it, so they can give it again without their roster.
      const detail = times.map(time => time.slice(0, 16).replace('T', ' ')).join(' and ');
      return withTeam({submission, detail, labs: [lab]}, grades);
    });
    const what = `Lab ${lab} was graded under another time zone, and its local times were read ` +
      'by that one. The difference changes the lateness of';
    const cause = `Lab ${lab} was graded under another time zone, which changes their lateness`;
    const remedy = `Repeat course grade ${lab} with the same files, and give their times again ` +
      'with --roster, --moodle or --at. If you filled in the kit\'s roster where it was, it is ' +
      `now results/${FORMER}/edited-N/report/missing-times-${lab}.csv, with some number for N`;
    return withCause(listingItem(what, subjects, 'odd-time', remedy), cause);
  });
}

function listShiftedTimes(
  grade: Grade, lab: number, {grades, runs}: {grades: ClassGrades; runs: readonly RunLine[]},
): readonly string[] {
  const {policy} = grades.run;
  const dueAt = grade.ownDueDates?.find(date => date.lab === lab)?.dueAt ?? policy.labs[lab]?.due;
  const today = CourseClock.of(policy);
  if (dueAt === undefined || today === undefined || grade.excused?.includes(lab)) return [];
  const countLate = lateRuleFrom(policy.late).unit === 'hour' ? hoursLate : daysLate;
  const deadline = deadlineFor(dueAt, policy);
  const {handIns} = grades.standingOf(grade);
  const versions = versionsOf(handIns).flat().filter(version => {
    const {found, submittedAt, isUndated} = version;
    if (found.lab !== lab || submittedAt === undefined || isUndated) return false;
    const wallMs = Date.parse(submittedAt) + minutesIn(submittedAt) * MINUTE_MS;
    const shifted = today.momentAt(wallMs);
    if (countLate(shifted, deadline) === countLate(submittedAt, deadline)) return false;
    const readers = listLines(version, handIns).flatMap(line => findReader(line, runs) ?? []);
    // A time with an offset that its grading's zone did not have was no local time.
    const mayBeLocal = ({policy: then}: RunLine): boolean => then.timeZone !== policy.timeZone &&
      isSameMoment(CourseClock.of(then)?.momentAt(wallMs), submittedAt);
    return readers.length > 0 && readers.every(mayBeLocal);
  });
  return [...new Set(versions.map(({submittedAt}) => submittedAt!))];
}

/** Lists the lines that state a version's time. */
function listLines({found, submittedAt}: Version, handIns: readonly HandIn[]): readonly HandIn[] {
  return handIns.filter(({stated}) =>
    isSameMoment(stated.submittedAtByLab?.[found.lab] ?? stated.submittedAt, submittedAt));
}

/**
 * Finds the last run that has read a line's time. A download that has its own times gets no second
 * line for the same ones. But a later run may have lacked the roster or Moodle's worksheet.
 */
function findReader(
  {submission, stated, at = ''}: HandIn, runs: readonly RunLine[],
): RunLine | undefined {
  const isOfList = stated.isTimeByRoster === true || stated.submittedAtByLab !== undefined ||
    hasMoodleName([submission]);
  return runs.findLast(run => (!isOfList || (run.at ?? '') <= at) &&
    run.members.some(({name, handedInNothing}) => name === submission && !handedInNothing));
}

function isSameMoment(one: string | undefined, other: string | undefined): boolean {
  return Date.parse(one ?? '') === Date.parse(other ?? '');
}
