/**
 * What a student reads first of a grade: points by lab, and whatever is not a test.
 *
 * Promises: plain text of bounded length; tells every point that was given or taken off, and why.
 * Read next: groups.ts.
 */
import {alignColumns, counted} from '../../../world/text-layout';
import {awaitedTimeSentences} from '../../../grade/model/awaiting-time';
import {gradedExtras} from '../../../grade/model/extras';
import type {Grade, LabGrade, Lateness, StaffComment} from '../../../grade/model/grade';
import {datesInWords} from '../../model/lateness';
import {oneLine, plainText} from '../../model/plain-text';
import {waitsForSandbox} from '../../../grade/model/sandbox-identity';
import {STAFF_TEXT_LENGTH_MAX} from '../../points/marks/staff-text';
import {describeScope, listCells, listPartNotices} from '../assignment-part';
import type {AssignmentPart} from '../assignment-part';
import {noticesOnBrokenLabs} from '../broken-earlier';
import {AT_ONCE, scoreSeenLateness, scoreSeenTests} from '../feedback';
import {noticesOnUpload} from '../missing-file-words';
import {
  CLAIM_LENGTH_MAX, NOT_GRADED_YET, adjustmentsInWords, checksumLines,
  commentInWords, findWorstProblem, remarksOn, unfinishedLines, unwrittenInWords,
  withoutRubric,
} from '../remarks';
import {findSearched, suspectLabel} from '../suspects';
import {lateLine, listChanges, wordLine} from './line-words';

const LISTED_MOST = 20;

export interface SummaryOptions {
  /** False while some verdicts are hidden: points would tell them. */
  readonly showsTotal: boolean;
}

export function summaryOf(grade: Grade, {showsTotal}: SummaryOptions): string {
  const {refused, slips, override} = grade;
  if (refused !== undefined) {
    return withOverride(grade, showsTotal, [
      `Nothing was graded: ${oneLine(refused)}.`,
      ...adjustmentsInWords(withoutRubric(grade)).map(paragraph),
      ...commentLines(grade),
    ]);
  }
  const shown = showsTotal ? grade : withoutUnseenFacts(grade);
  return withOverride(grade, showsTotal, [
    ...slips.some(waitsForSandbox) ? [NOT_GRADED_YET, ''] : [],
    ...unfinishedLines(grade).flatMap(line => [oneLine(line), '']),
    ...showsTotal ? pointsByLab(grade) : ['Points are shown later, because some tests are not ' +
      'shown yet.'],
    ...brokenLabLines(shown),
    ...whereToBegin(shown),
    ...override === undefined ? penalties(grade, {showsTotal}) : [],
    ...remarks(shown),
    ...commentLines(grade),
    ...fileLines(grade),
  ]);
}

/** @param seen is the part as its student may see it. */
export function summarizePart(part: AssignmentPart, seen: Grade): string {
  const cells = listCells(part, seen)
    .map(({lab, points}) => `Your points for lab ${lab}: ${points}`);
  return [
    ...listPartNotices(part).flatMap(notice => [notice, '']),
    ...seen.slips.some(waitsForSandbox) ? [NOT_GRADED_YET, ''] : [],
    ...cells, '', ...pointsTable(seen), ...brokenLabLines(seen), ...whereToBegin(seen),
    ...penalties(seen, {showsTotal: true}), ...remarks(seen), ...commentLines(seen),
    '', describeScope(part),
    ...seen.digest === '' && seen.slips.length === 0 ? [] : fileLines(seen),
  ].join('\n');
}

function fileLines(grade: Grade): readonly string[] {
  const {passedOver, slips} = grade;
  return [
    ...typeErrorLines(grade),
    ...listed('Files that are not part of the skeleton, and were not used:', passedOver),
    ...listed('Errors of the grader itself (tell your instructor; they should cost you no points):',
      slips.filter(slip => !waitsForSandbox(slip))),
    '', `Graded by Flotilla ${oneLine(grade.kit)}: ${counted(grade.files.length, 'file')}.`,
    ...checksumLines(grade),
  ];
}

function withOverride(
  {override}: Grade, showsTotal: boolean, lines: readonly string[],
): string {
  if (override === undefined) return lines.join('\n');
  const {points, why} = override;
  const amount = showsTotal ? points : 'your';
  return [`Your instructor has set ${amount} points: ${oneLine(why)}`, '', ...lines].join('\n');
}

function pointsByLab(grade: Grade): readonly string[] {
  return [`${grade.total} of ${grade.pointsMost} points`, '', ...pointsTable(grade)];
}

function pointsTable(grade: Grade): readonly string[] {
  const rows = [...grade.labs.map(lab => [
    `Lab ${lab.lab}`, oneLine(lab.title, 60), `${lab.points} of ${lab.pointsMost}`, countedRun(lab),
  ]), ...gradedExtras(grade).map(({heading, title, points, pointsMost, result}) =>
    [heading, title.toLowerCase(), `${points} of ${pointsMost}`, paragraph(result)])];
  return alignColumns(rows, ['left', 'left', 'right', 'left']);
}

/** An older grading names no lab, and the table of points says all that it knows. */
function brokenLabLines({labs}: Grade): readonly string[] {
  const named = labs.filter(({brokenEarlier}) => brokenEarlier !== undefined);
  return [...noticesOnUpload(labs), ...noticesOnBrokenLabs(named)].flatMap(({headline, advice}) =>
    ['', oneLine(headline), ...advice === '' ? [] : [oneLine(advice)]]);
}

function whereToBegin(grade: Grade): readonly string[] {
  const unwritten = grade.labs.flatMap(unwrittenInWords)
    .map(sentence => oneLine(sentence, CLAIM_LENGTH_MAX));
  return [...unwritten.length === 0 ? [] : ['', ...unwritten], ...worstProblemLines(grade)];
}

function worstProblemLines(grade: Grade): readonly string[] {
  const worst = findWorstProblem(grade);
  if (worst === undefined) return [];
  const {lab, test, details} = worst;
  if (test.card?.brokenFile !== undefined && test.text !== undefined) {
    return ['', `Begin with lab ${lab.lab}:`, ...quoteLines(test.text)];
  }
  const lines = ['', oneLine(`Begin with lab ${lab.lab}${details}`, CLAIM_LENGTH_MAX)];
  const suspect = findSearched(lab, [test]);
  if (suspect === undefined) return lines;
  const others = (suspect.otherPlaces ?? []).map(place => oneLine(place));
  lines.push(`${suspectLabel(suspect)}: ${oneLine(suspect.place)}.`);
  lines.push(...quoteLines(suspect.quote));
  if (others.length > 0) lines.push(`Or else: ${others.join(', ')}.`);
  return lines;
}

/** The quote belongs to the first error, which follows an empty line and the heading. */
function typeErrorLines({typeErrors, typeErrorQuote}: Grade): readonly string[] {
  const lines = listed(`TypeScript finds ${counted(typeErrors.length, 'error')}:`, typeErrors);
  return lines.toSpliced(3, 0, ...quoteLines(typeErrorQuote));
}

function quoteLines(quote: string | undefined): readonly string[] {
  return quote === undefined ? [] : plainText(quote).split('\n').map(line => `    ${line}`);
}

/** One broken lab costs one lab: says so where it helped. */
function countedRun({counted: run, ownPoints, standInPoints}: LabGrade): string {
  return run === 'own' || standInPoints === null
    ? '' : `with stand-ins for earlier labs (with your own: ${ownPoints})`;
}

function penalties(grade: Grade, {showsTotal}: SummaryOptions): readonly string[] {
  const lateLines =
    grade.late.map(late => (showsTotal ? lateLine(late) : lateLineSoFar(late, grade)));
  if (!showsTotal && lateLines.length > 0) {
    lateLines.push('The tests that are not shown yet may change what lateness costs.');
  }
  // The remarks have the adjustments. A floor would tell if the unseen tests have earned little.
  const others = listChanges(showsTotal ? grade : withoutUnseenFacts(grade))
    .filter(({kind}) => kind !== 'lateness' && kind !== 'adjustment')
    .filter(({kind}) => showsTotal || kind !== 'floor')
    .map(line => oneLine(wordLine(line).sentence()));
  const lines = [...lateLines, ...awaitedTimeSentences(grade), ...others];
  return lines.length === 0 ? [] : ['', ...lines];
}

/** The free time that is left may depend on unseen tests. The cap and step points have rows. */
function withoutUnseenFacts({daysLeft: _days, hoursLeft: _hours, ...grade}: Grade): Grade {
  const labs = grade.labs.map(lab => scoreSeenTests(lab, AT_ONCE))
    .map(({capped: _capped, stepGains: _gains, ...lab}) => lab);
  return {...grade, labs};
}

function remarks(grade: Grade): readonly string[] {
  const lines = remarksOn(grade).map(paragraph);
  return lines.length === 0 ? [] : ['', ...lines];
}

function commentLines({comments = []}: Grade): readonly string[] {
  return [...Map.groupBy(comments, ({lab}) => String(lab))].flatMap(([lab, own]) =>
    ['', `Comments from the staff on lab ${lab}:`, ...own.map(commentLine)]);
}

function commentLine(comment: StaffComment): string {
  const {writtenOn} = comment;
  const about = writtenOn === undefined ? '' : `(On ${writtenOn}) `;
  return `  ${about}${paragraph(commentInWords(comment))}`;
}

/** The indent keeps a further line of somebody's text from passing for a line of the summary. */
function paragraph(text: string): string {
  return plainText(text, 2 * STAFF_TEXT_LENGTH_MAX).replace(/\n(?=.)/g, '\n    ');
}

/** Words a lab's lateness as far as the tests that are shown at once decide it. */
export function lateLineSoFar(late: Lateness, grade: Grade): string {
  const lab = grade.labs.find(graded => graded.lab === late.lab);
  if (lab === undefined) return lateLine(late);
  const shown = scoreSeenTests(lab, AT_ONCE);
  if (shown === lab || shown.points > 0) return lateLine(scoreSeenLateness(late, grade, AT_ONCE));
  // A lab without points uses no free time, so the usual line would tell if an unseen test passed.
  return oneLine(`Lab ${late.lab} is late (${datesInWords(late)})`);
}

function listed(heading: string, lines: readonly string[]): readonly string[] {
  if (lines.length === 0) return [];
  const more = lines.length - LISTED_MOST;
  return [
    '', heading, ...lines.slice(0, LISTED_MOST).map(line => `  ${oneLine(line)}`),
    ...more > 0 ? [`  … and ${more} more`] : [],
  ];
}
