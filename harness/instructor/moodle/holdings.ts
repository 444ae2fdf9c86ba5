/**
 * Reads what Moodle holds for each student: her grade, her feedback files and a tutor's comment.
 *
 * The gradebook is what a student sees, so it decides. An unreleased grade is only in the
 * assignment, and Moodle shows neither its comment nor its files.
 * Read next: plan.ts, which compares this with the course.
 */
import crypto from 'node:crypto';
import {WrongUse} from '../../system/wrong-use';
import {listFiles} from './answers';
import type {FileAnswer, GradeAnswer, GradeItemAnswer, StatusAnswer} from './answers';
import type {Assignment} from './assignment';
import {readStatus} from './participants';
import type {Participant} from './participants';
import {mapRequests} from './site';

/** feedback.zip gives the page this name too. */
export const PAGE_NAME = 'feedback.html';
const PAGE_START = /^<!doctype html>\s+<html lang="en">.*"Content-Security-Policy"\s+content=/s;
const PAGE_BYTES_MAX = 64 * 1024 * 1024;

export interface Holding {
  /** It is undefined if she has no grade, and NaN if Moodle does not say which one she has. */
  readonly points: number | undefined;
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
  /** This text changes with her marking state, and with any save that Moodle shows. */
  readonly stamp: string;
}

type Contents = Omit<Holding, 'workflowState' | 'stamp'>;

export function digestPage(content: Uint8Array): string {
  return crypto.hash('sha256', content).slice(0, 16);
}

/** Returns a holding for each participant, in their order. @throws WrongUse */
export async function readHoldings(
  assignment: Assignment, participants: readonly Participant[],
): Promise<readonly Holding[]> {
  const {site, cmid, shown} = assignment;
  if (participants.length === 0) return [];
  // The statuses come first, so any save after the gradebook's answer changes a stamp.
  const statuses = await mapRequests(participants, one => readStatus(assignment, one));
  const {usergrades} =
    await site.call('gradereport_user_get_grade_items', {courseid: site.course.courseId});
  const items = new Map(usergrades.map(({userid, gradeitems}) =>
    [userid, gradeitems.find(item => item.cmid === cmid)]));
  if (participants.every(({userId}) => items.get(userId) === undefined)) {
    throw new WrongUse(`Moodle's gradebook does not show ${shown} to your login: use that of a ` +
      'teacher who may see all grades');
  }
  const grades = statuses.every(status => isReleased(assignment, status))
    ? undefined : await readGrades(assignment);
  return mapRequests([...participants.entries()], async ([position, participant]) => {
    const [status, item = {graderaw: NaN}] = [statuses[position]!, items.get(participant.userId)];
    const workflowState = assignment.markingworkflow === 0 ? '' : status.lastattempt.gradingstatus;
    if (isReleased(assignment, status)) {
      const stamp = makeStamp(status, 0);
      return {...await readReleased(assignment, status, item), workflowState, stamp};
    }
    const grade = grades?.get(participant.userId);
    const stamp = makeStamp(status, findSavedSeconds(grade));
    return {...describeUnreleased(participant, {grade, status, item}), workflowState, stamp};
  });
}

/** Returns the stamp that her holding has now. @throws WrongUse */
export async function readStamp(assignment: Assignment, participant: Participant): Promise<string> {
  const status = await readStatus(assignment, participant);
  return makeStamp(status,
    isReleased(assignment, status) ? 0 : await readSavedSeconds(assignment, participant));
}

/** Returns the time at which her grade was last saved, or 0. @throws WrongUse */
export async function readSavedSeconds(
  assignment: Assignment, {userId}: Participant,
): Promise<number> {
  return findSavedSeconds((await readGrades(assignment)).get(userId));
}

function makeStamp({lastattempt, feedback}: StatusAnswer, savedSeconds: number): string {
  return JSON.stringify([lastattempt.gradingstatus, feedback?.grade?.timemodified,
    readPoints(feedback?.grade), feedback?.plugins, savedSeconds]);
}

function isReleased({markingworkflow}: Assignment, {lastattempt}: StatusAnswer): boolean {
  return markingworkflow === 0 || lastattempt.gradingstatus === 'released';
}

async function readGrades({site, id}: Assignment): Promise<ReadonlyMap<number, GradeAnswer>> {
  const {assignments} = await site.call('mod_assign_get_grades', {'assignmentids[0]': id});
  return new Map(assignments.flatMap(({grades}) => grades).map(grade => [grade.userid, grade]));
}

async function readReleased(
  {site}: Assignment, {feedback, previousattempts = []}: StatusAnswer, item: GradeItemAnswer,
): Promise<Contents> {
  const own = listFiles(feedback?.plugins);
  const points = item.graderaw ?? undefined;
  const isOfEarlierAttempt = previousattempts.length > 0 && points !== undefined &&
    readPoints(feedback?.grade) === undefined;
  const earlier = previousattempts.toSorted((a, b) => b.attemptnumber - a.attemptnumber)
    .find(({feedbackplugins}) => feedbackplugins)?.feedbackplugins;
  const page = own.find(isPage) ?? listFiles(isOfEarlierAttempt ? earlier : []).find(isPage);
  const content = page && await site.download(page);
  return {
    ...describeItem(item), points, isOfEarlierAttempt, page: content && digestPage(content),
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
    isOfEarlierAttempt: false, unreleased: {savedSeconds},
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

function isPage({filename, filepath, filesize}: FileAnswer): boolean {
  return filename === PAGE_NAME && filepath === '/' && filesize <= PAGE_BYTES_MAX;
}
