/**
 * Shows a lab's due date, and each graded attempt with the reason why it counts or does not.
 *
 * Promises: all times are by the course's clock. It shows whatever the account has, so a student's
 * page must get the grade that feedback.ts has made.
 * Read next: grade/model/lab-account.ts; staff-account.ts.
 */
import {DATE_ORIGINS, NEVER_DUE} from '../../../model/due-day';
import {roundPoints} from '../../../../grade/model/grade';
import type {Grade} from '../../../../grade/model/grade';
import type {
  Attempt, AttemptResult, LabAccount, Standing,
} from '../../../../grade/model/lab-account';
import {courseMoment, coveredTime, daysInWords, labClock} from '../../../model/lateness';
import type {LabClock} from '../../../model/lateness';
import {pointsAfterLateness} from '../../../../grade/model/score-sheet';
import {labsInWords} from '../../remarks';
import type {Content} from '../markup';
import {NOTHING, brief, countOf, html, pointsText} from '../markup';
import {folded} from '../page';
import {staffAccount} from './staff-account';

const REASONS: Readonly<Record<Standing, string>> = {
  'only': 'It is the only submission that can count.',
  'first of equals': 'The other submissions only repeat it.',
  'last': 'It is the last submission, apart from any that only repeat it.',
  'last on time': 'The last submission on time counts, unless a late one raises the total.',
  'best without order': 'Only some submissions have a time, so the better of the last ones counts.',
  'best late': 'No other submission gives a higher total, even after lateness.',
  'best undated': 'No other submission that can count has more points.',
  'not better': 'The submission that counts has at least as many points.',
  'forfeited': 'No submission was on time, and none raises the total.',
  'replaced': 'A later submission that was not late replaced it, whatever the points.',
  'unordered': 'Only some submissions have a time, so the better of the last ones counts.',
  'beaten by late': 'A late submission gives at least the same total, even after lateness.',
  'fewer points': 'After lateness, it has fewer points than the submission that counts.',
  'no gain': 'It is late, and counting it would not raise the total over all labs.',
  'repeated': 'It repeats an earlier submission, with the same files and points for this lab.',
  'withdrawn': 'The staff withdrew it.',
  'excused': 'This lab is excused.',
};

export function attemptList(grade: Grade, lab: number): Content {
  const account = grade.accounts?.find(candidate => candidate.lab === lab);
  if (account === undefined) return NOTHING;
  const {attempts, because, forStaff} = account;
  const clock = labClock(grade, lab);
  const items = attempts.map(attempt => attemptItem(attempt, grade, lab));
  const isPlain = because === undefined &&
    attempts.every(({standing, delay}) => standing === 'only' && delay === undefined);
  const hidden = attempts.every(({result}) => result !== undefined) ? NOTHING
    : html`<p class="quiet">Their points are not shown, because some tests are hidden.</p>`;
  return folded(`Due date and submissions of lab ${lab}`, [
    html`<p>${dueDateInWords(account, clock)}</p>`,
    items.length === 0 ? NOTHING : html`<ol class="attempts">${items}</ol>`,
    hidden,
    forStaff ? staffAccount(forStaff, clock) : NOTHING,
  ], {isOpen: !isPlain});
}

/** Returns a text such as 'attempt 2 of lab 4 (16 November 2026, 02:12 UTC+01:00)'. */
export function nameChargedAttempt(grade: Grade): string | undefined {
  for (const {lab, attempts} of grade.accounts ?? []) {
    const position = attempts.findIndex(({isChargedForTypes}) => isChargedForTypes);
    if (position < 0) continue;
    const time = timeInWords(attempts[position]!, labClock(grade, lab));
    return `submission ${position + 1} of lab ${lab} (${time})`;
  }
  return undefined;
}

function dueDateInWords({dueAt, because}: LabAccount, clock: LabClock): string {
  if (dueAt === undefined) return 'This lab has no due date, so no submission is late.';
  if (dueAt === NEVER_DUE) return 'An override in Moodle removed the due date, so nothing is late.';
  const origin = because === undefined ? 'the date of the class' : DATE_ORIGINS[because];
  return `Due ${brief(courseMoment(dueAt, clock), 60)}: ${origin}.`;
}

function attemptItem(attempt: Attempt, grade: Grade, lab: number): Content {
  const clock = labClock(grade, lab);
  const {isCounted, standing, result} = attempt;
  const verdict = isCounted
    ? html`<b class="passed">✔ Counts.</b>` : html`<b>Does not count.</b>`;
  const facts = [
    delayInWords(attempt, clock),
    result === undefined ? '' : resultInWords(result),
    typeErrorsInWords(attempt),
  ];
  return html`<li><b>${timeInWords(attempt, clock)}</b>
<div>${facts.filter(fact => fact !== '').join(' ')}</div>
<div>${verdict} ${REASONS[standing]}${rivalLabsInWords(attempt, grade, lab)}</div></li>`;
}

/** A late attempt with more points may lose, because a later lab has a use for the same days. */
function rivalLabsInWords({standing, result}: Attempt, {late}: Grade, lab: number): string {
  const spentHere = coveredTime(late.find(lateness => lateness.lab === lab));
  if (standing !== 'no gain' || coveredTime(result?.late) <= spentHere) return '';
  const rivals = late.filter(lateness => lateness.lab > lab && coveredTime(lateness) > 0);
  if (rivals.length === 0) return '';
  return ` The time that costs nothing went to ${labsInWords(rivals.map(rival => rival.lab))}.`;
}

function timeInWords(attempt: Attempt, clock: LabClock): string {
  const {submittedAt, isTimeUnknown, isByFileTimes} = attempt;
  if (isTimeUnknown === true) return 'Marked late by Canvas, which gives no time';
  if (submittedAt === undefined) return 'No time is known';
  const moment = brief(courseMoment(submittedAt, clock), 60);
  return isByFileTimes === true ? `${moment}, by the files' own times` : moment;
}

function delayInWords(attempt: Attempt, {dueAt}: LabClock): string {
  const {delay, result, submittedAt, isCounted} = attempt;
  if (dueAt === undefined || attempt.isLatenessUnknown) return '';
  if (delay === undefined) return submittedAt === undefined ? 'It counts as on time.' : 'On time.';
  const {daysLate, hoursLate} = delay;
  const unit = hoursLate === undefined ? 'day' : 'hour';
  const length = `${countOf(hoursLate ?? daysLate, unit)} late.`;
  const late = result?.late;
  if (late === undefined) return length;
  if (late.isForfeited === true || late.daysMost !== undefined) return `${daysInWords(late)}.`;
  const covered = coveredTime(late);
  if (covered === 0) return length;
  const verb = covered === 1 ? 'costs' : 'cost';
  const spare = countOf(covered, `late ${unit}`);
  return `${length} ${spare} ${isCounted ? verb : 'would cost'} nothing.`;
}

function resultInWords({points, late}: AttemptResult): string {
  const earned = `${pointsText(points)} ${roundPoints(points) === 1 ? 'point' : 'points'}`;
  if (late === undefined) return `${earned}.`;
  const after = pointsAfterLateness({points, late});
  return `${earned} before lateness, and ${pointsText(after)} after it.`;
}

function typeErrorsInWords({typeErrorCount, isChargedForTypes}: Attempt): string {
  if (typeErrorCount === undefined) return '';
  const errors = `It has ${countOf(typeErrorCount, 'type error')}.`;
  return isChargedForTypes === true ? `${errors} The type penalty comes from it.` : errors;
}
