/**
 * A student's whole grade: how the labs add up, and which files were graded in which way.
 *
 * Promises: every point can be followed from the labs' tabs to the total.
 * Read next: lab-points.ts.
 */
import {checksumOf} from '../../../../runner/submission/checksum';
import {gradedExtras} from '../../../../grade/model/extras';
import {settledPoints} from '../../../../grade/model/grade';
import type {Grade} from '../../../../grade/model/grade';
import {momentInWords} from '../../../model/lateness';
import {isChange, isScaled, scaledMaximum, scoreSheet} from '../../../../grade/model/score-sheet';
import type {ScoreLine} from '../../../../grade/model/score-sheet';
import {describeScope, listCells} from '../../assignment-part';
import type {AssignmentPart} from '../../assignment-part';
import {joinLines, wordLine} from '../../formats/line-words';
import {surePoints} from '../../formats/match-students';
import {refusalSentences} from '../../lab-states';
import {
  adjustmentsInWords, checksumLines, commentPoints, remarksOn, withoutRubric,
} from '../../remarks';
import type {Content} from '../markup';
import {NOTHING, brief, briefLines, countOf, html, pointsText, signedText} from '../markup';
import {factList, folded} from '../page';
import {staffNote} from '../prose';
import {attemptList, nameChargedAttempt} from './attempt-list';
import {sumRow} from './lab-points';
import type {Reader} from './reader';

const QUOTE_MAX = {lines: 5, columns: 200};
const TYPE_ERRORS_SHOWN = 100;
const FILES_SHOWN = 500;

export function totalTab(grade: Grade, reader: Reader): Content {
  const remarks = [...listRemarks(grade), ...describeScaling(grade, reader)]
    .map(line => html`<li>${brief(line, 600)}</li>`);
  return html`<div class="story"><p class="over">All labs</p>
<h2><bdi translate="no">${reader.studentName}</bdi>: <span class="count">${
  pointsText(grade.total)} of ${pointsText(grade.pointsMost)}</span></h2>
${sumTable(grade)}${remarks.length === 0 ? NOTHING : html`<ul>${remarks}</ul>`}
${notesWithoutTab(grade)}${attemptsWithoutTab(grade)}${typeErrors(grade)}${gradedFiles(grade)}
${howItWasGraded(grade, reader)}</div>`;
}

/**
 * This tab replaces the total on an assignment's page. It has the points of a lab without a tab.
 *
 * @param seen is the part as its student may see it.
 */
export function detailsTab(part: AssignmentPart, seen: Grade, {studentName}: Reader): Content {
  const cells = listCells(part, seen)
    .filter(cell => seen.labs.every(({lab}) => lab !== cell.lab))
    .map(({lab, points}) => html`<p class="over">Lab ${lab}</p>
<h2><bdi translate="no">${studentName}</bdi>: <span class="count">${pointsText(points)}</span> ${
  points === 1 ? 'point' : 'points'}</h2>`);
  const remarks = listRemarks(seen).map(line => html`<p>${brief(line, 600)}</p>`);
  const marks = gradedExtras(seen).map(({heading, points, pointsMost, result}) =>
    staffNote(`${heading}: ${pointsText(points)} of ${pointsText(pointsMost)}`, result));
  return html`<div class="story">${cells.length === 0 ? html`<h2>Details</h2>` : cells}
${remarks}${marks}${notesWithoutTab(seen)}<p class="quiet">${describeScope(part)}</p>
${attemptsWithoutTab(seen)}${typeErrors(seen)}${seen.digest === '' ? NOTHING : gradedFiles(seen)}
</div>`;
}

/** The page gives the scaled total only if a gradebook gets that very number. */
function describeScaling(grade: Grade, {lacksTests = false}: Reader): readonly string[] {
  if (!isScaled(grade) || settledPoints(grade) === undefined) return [];
  const uploaded = lacksTests ? undefined : surePoints(grade, {});
  if (uploaded === undefined) {
    return ['In a gradebook, the whole total is scaled to make up for the excuse.'];
  }
  const scaled = `${uploaded} of ${scaledMaximum(grade)}`;
  return [`Scaled to make up for the excuse, the total is ${scaled}. A gradebook's column for ` +
    'the total gets this number.'];
}

/** The labs' tabs tell of step points, caps, adjustments and comments. Refusals are above them. */
function listRemarks({comments: _comments, ...grade}: Grade): string[] {
  const told = [...refusalSentences(grade), ...adjustmentsInWords(grade)];
  const labs = grade.labs.map(({capped: _capped, stepGains: _gains, ...lab}) => lab);
  return remarksOn({...grade, labs}).filter(line => !told.includes(line));
}

/** Staff may write about a lab that has no grade. */
function notesWithoutTab(grade: Grade): Content {
  const {labs, adjustments = [], comments = []} = withoutRubric(grade);
  const hasNoTab = (note: {readonly lab: number}): boolean =>
    labs.every(({lab}) => lab !== note.lab);
  return [
    adjustments.filter(hasNoTab).map(({lab, points, reason}) =>
      staffNote(`Lab ${lab}: ${signedText(points)} from your instructor`, reason)),
    comments.filter(hasNoTab).map(comment => {
      const {lab, text, writtenOn} = comment;
      const points = commentPoints(comment, signedText);
      const submission = writtenOn === undefined ? '' : ` (${writtenOn})`;
      return staffNote(`From your instructor${points}, on lab ${lab}${submission}`, text);
    }),
  ];
}

/** A lab has no tab if it was missed or is excused, or if all its attempts were withdrawn. */
function attemptsWithoutTab(grade: Grade): Content {
  const {accounts = [], labs} = grade;
  return accounts
    .filter(account => labs.every(({lab}) => lab !== account.lab))
    .map(({lab}) => attemptList(grade, lab));
}

/** The penalty of a grading before schema 8 is for the submission that the grade describes. */
function typePenaltySource(grade: Grade): Content {
  const {accounts, digest} = grade;
  if (accounts === undefined) return NOTHING;
  const source = nameChargedAttempt(grade) ?? `the submission with checksum ${checksumOf(digest)}`;
  return html`<div class="quiet reason">From ${source}</div>`;
}

function sumTable(grade: Grade): Content {
  const lines = scoreSheet(grade).lines.filter(({state}) => state !== 'open');
  if (lines.length === 0) return NOTHING;
  const changes =
    lines.filter(line => isChange(line) && (line.points !== 0 || line.kind === 'override'));
  const linesByTitle = new Map(changes.map(line => [wordLine(line).title, line]));
  const rows = [
    ...lines.filter(line => !isChange(line)).map(line => sumRow(nameRow(line, grade), outOf(line))),
    ...[...joinLines(changes, 'title')].map(([title, points]) =>
      sumRow(nameRow(linesByTitle.get(title)!, grade), signedText(points))),
  ];
  return html`<table class="sums"><tbody>${rows}</tbody>
<tfoot>${sumRow('Total', outOf({...grade, points: grade.total}))}</tfoot></table>`;
}

function outOf({points, pointsMost}: Pick<ScoreLine, 'points' | 'pointsMost'>): string {
  return pointsText(points) + (pointsMost === undefined ? '' : ` of ${pointsText(pointsMost)}`);
}

function nameRow(line: ScoreLine, grade: Grade): Content {
  const {title} = wordLine(line);
  if (line.kind === 'tests') return html`<a href="#lab-${line.reason.lab}">${title}</a>`;
  if (line.kind === 'type errors') return html`${title}${typePenaltySource(grade)}`;
  if (line.kind !== 'extra') return title;
  return html`${title}
<div class="quiet reason">${line.reason.result}</div>`;
}

function typeErrors({typeErrors: errors, typeErrorQuote, typePenalty}: Grade): Content {
  if (errors.length === 0) return NOTHING;
  const quote = typeErrorQuote === undefined ? NOTHING
    : html`<pre class="block" translate="no">${briefLines(typeErrorQuote, QUOTE_MAX)}</pre>`;
  const items = errors.slice(0, TYPE_ERRORS_SHOWN).map((error, position) =>
    html`${brief(error, 400)}${position === 0 ? quote : NOTHING}`);
  return folded(countOf(errors.length, 'type error'), shortenedList(items, errors.length),
    {isOpen: typePenalty > 0});
}

function gradedFiles({files, passedOver, digest, labs}: Grade): Content {
  const names = (all: readonly string[]): Content =>
    shortenedList(all.slice(0, FILES_SHOWN).map(file => brief(file, 200)), all.length);
  return folded('Which files were graded', [
    checksumLines({digest, labs}).map(line => html`<p>${brief(line, 200)}</p>`),
    html`<p>${countOf(files.length, 'file was', 'files were')} graded.</p>${names(files)}`,
    passedOver.length === 0 ? NOTHING : html`<p>These were ignored:</p>${names(passedOver)}`,
  ]);
}

function shortenedList(items: readonly Content[], fullCount: number): Content {
  if (fullCount === 0) return NOTHING;
  const more = fullCount > items.length ? html`<li>and ${fullCount - items.length} more</li>` : '';
  const lines = items.map(item => html`<li>${item}</li>`);
  return html`<ul class="mono" translate="no">${lines}${more}</ul>`;
}

function howItWasGraded({submission, sandbox, kit, times}: Grade, {isStaff}: Reader): Content {
  const facts: (readonly [string, Content])[] = [
    ['Kit', kit],
    ['Sandbox', `tier ${sandbox.tier}, ${sandbox.name}${sandbox.isSecure ? '' : ' (not secure)'}`],
  ];
  if (isStaff) facts.push(['Submission', brief(submission, 200)]);
  if (isStaff && times !== undefined) {
    const began = momentInWords(brief(times.startedAt, 40));
    facts.push(['Graded', `${began}, in ${Math.round(times.wallSeconds)} s`]);
  }
  return folded('How it was graded', factList(facts));
}
