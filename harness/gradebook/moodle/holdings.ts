/**
 * Reads what Moodle holds for each student: her grade, her feedback files and a tutor's comment.
 *
 * The assignment's own grade counts, because the gradebook may add an offset to it. Only the
 * gradebook's user report tells of a lock or an override. While a grade is unreleased, Moodle shows
 * neither its comment nor its files.
 * Promises: a field that Moodle leaves out is unknown, and never taken for "no grade".
 * Read next: plan.ts, which compares this with the course.
 */
import crypto from 'node:crypto';
import {WrongUse} from '../../system/wrong-use';
import {listFiles} from './answers';
import type {FileAnswer, GradeAnswer, GradeItemAnswer, StatusAnswer} from './answers';
import type {Assignment} from './assignment';
import {GradeList} from './grade-list';
import {readStatus} from './participants';
import type {Participant} from './participants';
import {mapRequests} from './site';

/** feedback.zip gives the page this name too. */
export const PAGE_NAME = 'feedback.html';
const PAGE_START = /^<!doctype html>\s+<html lang="en">.*"Content-Security-Policy"\s+content=/s;
const PAGE_BYTES_MAX = 64 * 1024 * 1024;
/** From this release on, a save in these marking states takes the files, but ignores the grade. */
const FIRST_LOCKING_RELEASE = '5.2.4';
const LOCKING_STATES: Readonly<Record<string, string>> =
  {readyforrelease: 'Ready for release', released: 'Released'};

export interface Holding {
  /** It is undefined if she has no grade, and NaN if Moodle does not say which one she has. */
  readonly points: number | undefined;
  /** True if the gradebook has made other points of her grade. */
  readonly isRecalculated: boolean;
  /** The digest of her file called feedback.html, unless she is unreleased. */
  readonly page: string | undefined;
  /** True if that file begins as the kit's pages do. */
  readonly isKitsPage: boolean;
  /** The names of her other feedback files. */
  readonly otherFiles: readonly string[];
  readonly comment: {readonly text: string; readonly format: number} | undefined;
  /** Moodle takes no grade from the assignment while the gradebook's is in this state. */
  readonly frozen: 'overridden' | 'locked' | undefined;
  /** True if her grade and page belong to the attempt before a reopened one. */
  readonly isOfEarlierAttempt: boolean;
  /** True if the gradebook hides the grade from her. */
  readonly isHidden: boolean;
  /**
   * It is present while marking workflow hides her grade. The time is 0 if nobody has saved it, and
   * NaN if Moodle does not say.
   */
  readonly unreleased?: {readonly savedSeconds: number};
  /** It is empty without marking workflow. */
  readonly workflowState: string;
  /** The name of her marking state, if Moodle takes no grade in it. */
  readonly lockingState: string | undefined;
  /** This text changes with her marking state, and with any save that Moodle shows. */
  readonly stamp: string;
}

type Contents = Omit<Holding, 'workflowState' | 'lockingState' | 'stamp'>;

export function digestPage(content: Uint8Array): string {
  return crypto.hash('sha256', content).slice(0, 16);
}

/** Returns a holding for each participant, in their order. @throws WrongUse */
export async function readHoldings(
  assignment: Assignment, participants: readonly Participant[],
): Promise<readonly Holding[]> {
  const answers = await mapRequests(participants, async participant => {
    // The status comes first, so any save after the gradebook's answer changes her stamp.
    const status = await readStatus(assignment, participant);
    return {participant, status, item: await readGradeItem(assignment, participant)};
  }, 'Reading grades in Moodle');
  const isAllReleased = answers.every(({status}) => isReleased(assignment, status));
  const gradeByUser = isAllReleased ? undefined : await new GradeList(assignment).read();
  const mayLock = answers.some(({status}) => findState(assignment, status) in LOCKING_STATES);
  const lockingStates = mayLock && await locksReleasedGrades(assignment) ? LOCKING_STATES : {};
  return mapRequests(answers, async ({participant, status, item}) => {
    const workflowState = findState(assignment, status);
    const state = {workflowState, lockingState: lockingStates[workflowState]};
    if (isReleased(assignment, status)) {
      const stamp = makeStamp(status, 0);
      return {...await readReleased(assignment, status, item), ...state, stamp};
    }
    const grade = gradeByUser?.get(participant.userId);
    const stamp = makeStamp(status, findSavedSeconds(grade));
    return {...describeUnreleased(participant, {grade, status, item}), ...state, stamp};
  }, 'Reading pages in Moodle');
}

/** Returns the stamp that her holding has now. @throws WrongUse */
export async function readStamp(
  assignment: Assignment, participant: Participant, grades: GradeList,
): Promise<string> {
  const status = await readStatus(assignment, participant);
  return makeStamp(status,
    isReleased(assignment, status) ? 0 : await readSavedSeconds(grades, participant));
}

/** Returns the time at which her grade was last saved, or 0. @throws WrongUse */
export async function readSavedSeconds(grades: GradeList, {userId}: Participant): Promise<number> {
  return findSavedSeconds((await grades.read()).get(userId));
}

/** One request for a whole class would outlast a gateway's patience. */
async function readGradeItem(
  {site, cmid, shown}: Assignment, {userId}: Participant,
): Promise<GradeItemAnswer> {
  const {usergrades} = await site.call('gradereport_user_get_grade_items',
    {courseid: site.course.courseId, userid: userId});
  const item = usergrades.find(({userid}) => userid === userId)?.gradeitems
    .find(own => own.cmid === cmid);
  if (item === undefined || item.gradeisoverridden === null) {
    throw new WrongUse(`Moodle's gradebook does not show ${shown} to your login: use that of a ` +
      'teacher who may see all grades');
  }
  if (item.graderaw !== undefined) return item;
  throw new WrongUse('Moodle\'s user report hides grades, so the kit cannot tell which ones are ' +
    'overridden or locked: in the gradebook, open "Course grade settings", and set "Show grades" ' +
    'under "User report" to "Show"');
}

/** A site that does not tell its release may be a new one. */
async function locksReleasedGrades({site}: Assignment): Promise<boolean> {
  const {release = ''} = await site.call('core_webservice_get_site_info');
  const [version = FIRST_LOCKING_RELEASE] = /^\d+(?:\.\d+)+/.exec(release) ?? [];
  return version.localeCompare(FIRST_LOCKING_RELEASE, 'en', {numeric: true}) >= 0;
}

function findState({markingworkflow}: Assignment, {lastattempt}: StatusAnswer): string {
  return markingworkflow === 0 ? '' : lastattempt.gradingstatus;
}

function makeStamp({lastattempt, feedback}: StatusAnswer, savedSeconds: number): string {
  return JSON.stringify([lastattempt.gradingstatus, feedback?.grade?.timemodified,
    readPoints(feedback?.grade), feedback?.plugins, savedSeconds]);
}

function isReleased({markingworkflow}: Assignment, {lastattempt}: StatusAnswer): boolean {
  return markingworkflow === 0 || lastattempt.gradingstatus === 'released';
}

async function readReleased(
  {site}: Assignment, status: StatusAnswer, item: GradeItemAnswer,
): Promise<Contents> {
  const {feedback, previousattempts = []} = status;
  const {frozen, isHidden} = describeItem(item);
  const own = listFiles(feedback?.plugins);
  const shownPoints = item.graderaw ?? undefined;
  const attempts = previousattempts.toSorted((a, b) => b.attemptnumber - a.attemptnumber);
  const isOfEarlierAttempt =
    attempts.length > 0 && shownPoints !== undefined && readPoints(feedback?.grade) === undefined;
  const counting = isOfEarlierAttempt ? attempts : [];
  const ownPoints = [feedback, ...counting].map(attempt => readPoints(attempt?.grade))
    .find(points => points !== undefined);
  const hasGrade = shownPoints !== undefined || !feedback?.grade && status.lastattempt.graded;
  const points = frozen === undefined ? ownPoints ?? (hasGrade ? NaN : undefined) : shownPoints;
  const earlier = counting.find(({feedbackplugins}) => feedbackplugins)?.feedbackplugins;
  const page = own.find(isPage) ?? listFiles(earlier).find(isPage);
  const content = page && await site.download(page);
  return {
    frozen, isHidden, points, isOfEarlierAttempt, page: content && digestPage(content),
    isRecalculated: shownPoints !== undefined && !isEqualTo(shownPoints)(points),
    isKitsPage: content !== undefined && PAGE_START.test(content.toString('utf8', 0, 200)),
    otherFiles: own.filter(file => file !== page).map(({filename}) => filename),
    comment: feedback?.plugins?.find(({type}) => type === 'comments')?.editorfields?.[0],
  };
}

/** Moodle's list of grades lacks the members of a group that has handed in nothing. */
function describeUnreleased({group, submission}: Participant, {grade, status, item}: {
  grade: GradeAnswer | undefined; status: StatusAnswer; item: GradeItemAnswer;
}): Contents {
  const {frozen, isHidden} = describeItem(item);
  const isHiddenMark = grade === undefined && status.lastattempt.graded;
  const points = isHiddenMark ? NaN : readPoints(grade);
  const isListed = group === undefined ||
    status.lastattempt.submission?.attemptnumber === (submission?.attemptnumber ?? 0);
  const savedSeconds = isListed ? findSavedSeconds(grade) : NaN;
  return {
    frozen, isHidden, points: frozen === undefined ? points : item.graderaw ?? undefined,
    page: undefined, isKitsPage: false, otherFiles: [], comment: undefined,
    isOfEarlierAttempt: false, isRecalculated: false, unreleased: {savedSeconds},
  };
}

function findSavedSeconds(grade: GradeAnswer | undefined): number {
  return grade !== undefined && grade.grader > 0 ? grade.timemodified : 0;
}

function describeItem(item: GradeItemAnswer): Pick<Holding, 'frozen' | 'isHidden'> {
  const isHidden = item.gradeishidden === true;
  if (item.locked === true || item.gradeislocked === true) return {frozen: 'locked', isHidden};
  return {frozen: item.gradeisoverridden === true ? 'overridden' : undefined, isHidden};
}

function readPoints(answer: GradeAnswer | undefined): number | undefined {
  const points = parseFloat(answer?.grade ?? '');
  return points >= 0 ? points : undefined;
}

/** Moodle keeps five decimals. */
export function isEqualTo(points: number | undefined): (other: number | undefined) => boolean {
  return other => (points === undefined || other === undefined
    ? points === other : Math.abs(points - other) < 1e-5);
}

function isPage({filename, filepath, filesize}: FileAnswer): boolean {
  return filename === PAGE_NAME && filepath === '/' && filesize <= PAGE_BYTES_MAX;
}
