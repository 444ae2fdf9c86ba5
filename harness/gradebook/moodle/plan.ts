/**
 * Decides what an upload does for one student, from the course, the journal and Moodle's holding.
 *
 * Promises: pure. It replaces only a mark and a page that the kit has put there.
 * Read next: holdings.ts; sent-grades.ts; reports/formats/cells.ts, which decides for files.
 */
import type {SentGrade} from '../journal/given';
import {oneLine} from '../model/plain-text';
import {isEqualTo, PAGE_NAME} from './holdings';
import type {Holding} from './holdings';

/** A grade that was taken back has neither field. */
export type Wanted = Pick<SentGrade, 'points' | 'page'>;

/** All that the kit may have put into a student's cell. */
export interface OwnHistory {
  /** The last grade that was read back, if any, and then those that a killed run was sending. */
  readonly sent: readonly SentGrade[];
  /** The points that worksheets have had since. Their pages came in feedback.zip. */
  readonly worksheetPoints: readonly number[];
}

export type Step =
  | {readonly kind: 'same' | 'send'}
  | {readonly kind: 'left alone'; readonly reason: string};

export function planStep(wanted: Wanted, holding: Holding, history: OwnHistory): Step {
  const {points, frozen, lockingState, unreleased} = holding;
  if (frozen !== undefined) return leaveAlone(`the grade is ${frozen} in Moodle's gradebook`);
  if (isHeld(wanted, holding, history)) return {kind: 'same'};
  if (findOthersMark(wanted, holding, history) !== undefined) {
    return leaveAlone('somebody else has set this mark');
  }
  if (lockingState !== undefined && !isEqualTo(points)(wanted.points)) {
    // The kit cannot save in review either, because Moodle then hides the comment.
    return leaveAlone(`Moodle locks a grade whose marking state is "${lockingState}": set it to ` +
      '"In review", correct it there, release it, and upload again for the page');
  }
  if (unreleased !== undefined) {
    const isUntouched = [0, history.sent[0]?.savedSeconds].includes(unreleased.savedSeconds);
    return !Number.isNaN(points) && isUntouched ? {kind: 'send'}
      : leaveAlone('Moodle hides what staff may have saved there, until you release the grade');
  }
  if (Number.isNaN(points)) return leaveAlone('Moodle does not show the assignment\'s own grade');
  const files = [...holding.otherFiles, ...hasOwnPage(wanted, holding, history) ? [] : [PAGE_NAME]];
  if (files.length === 0) return {kind: 'send'};
  return leaveAlone(`a save would delete somebody else's file: ${oneLine(files.join(', '))}`);
}

/** Returns the points that somebody else has given her in Moodle, if they differ from the kit's. */
export function findOthersMark(
  wanted: Wanted, {points, frozen}: Holding, history: OwnHistory,
): number | undefined {
  if (points === undefined || Number.isNaN(points) || frozen === 'locked') return undefined;
  const earlier = frozen === 'overridden' ? []
    : [...history.sent.map(sent => sent.points), ...history.worksheetPoints];
  return [wanted.points, ...earlier].some(isEqualTo(points)) ? undefined : points;
}

export function leaveAlone(reason: string): Step {
  return {kind: 'left alone', reason};
}

/** True if Moodle has the wanted grade and page, as far as it shows them. */
export function isHeld(wanted: Wanted, holding: Holding, {sent}: OwnHistory): boolean {
  const {points, page, unreleased} = holding;
  if (unreleased === undefined) return isEqualTo(points)(wanted.points) && page === wanted.page;
  const last = sent.at(-1);
  const isSaved = last?.isRead === true || unreleased.savedSeconds !== (sent[0]?.savedSeconds ?? 0);
  // One request saves both, so the page has arrived if its grade has.
  const known = isSaved ? last : sent.find(({isRead}) => isRead);
  return isEqualTo(points)(wanted.points) && known?.page === wanted.page;
}

function hasOwnPage(wanted: Wanted, holding: Holding, history: OwnHistory): boolean {
  const {page, isOfEarlierAttempt, isKitsPage} = holding;
  // A save goes to the newest attempt, and leaves the files of earlier ones.
  if (page === undefined || isOfEarlierAttempt) return true;
  if (isKitsPage && history.worksheetPoints.length > 0) return true;
  return [wanted, ...history.sent].some(own => own.page === page);
}
