/**
 * `flotilla course upload`: sends a lab's grades and pages to Moodle, and reads them back.
 *
 * Promises: it sends no grade that an item can change, and nothing that it has not shown.
 * Read next: moodle/upload.ts; upload-advice.ts.
 */
import {leave, print} from '../../../cli/leave';
import {takeMoodleToken} from '../../../system/moodle-token';
import {progress} from '../../../system/progress';
import {WrongUse} from '../../../system/wrong-use';
import {counted} from '../../../world/text-layout';
import {openCourse} from '../../course-folder/course';
import type {CourseFolder, CourseOption} from '../../course-folder/course';
import {CourseJournal} from '../../course-folder/course-journal';
import {labNamesIn} from '../../../handout/choice';
import {studentsOf} from '../../../grade/model/grade';
import {oneLine} from '../../model/plain-text';
import {worthOf} from '../../../grade/model/policy';
import {findAssignment} from '../../moodle/assignment';
import {describeParticipant} from '../../moodle/participants';
import {listSettingsToChange} from '../../moodle/settings';
import {connect} from '../../moodle/site';
import {hasOtherPoints, LabUpload} from '../../moodle/upload';
import type {Comparison, Outcome, Row} from '../../moodle/upload';
import type {ClassGrades} from '../../points/class-grades';
import {findOwnPart} from '../../reports/assignment-part';
import {assignmentPage} from '../../reports/html/html-report';
import {findWithheld} from '../../reports/items/changed-students';
import type {Item} from '../../reports/items/item';
import {summarizeItems} from '../../reports/items/item-lines';
import {nameSubjects} from '../../reports/items/subject-names';
import {countDoubts} from '../../reports/items/withholding';
import {areReportsBehind} from '../../reports/writing/report-stamp';
import {retryWhileInUse} from '../../reports/writing/reports-lock';
import {refuseUngraded, reportCourse} from './course-report';
import {findAllItems, reportedCourse} from './course-reports';
import {labsAsked} from '../grade-options';
import {writeTakeOver} from '../items/others-marks';
import {isConfirmed} from '../run-checks';

interface UploadOptions extends CourseOption {
  readonly dryRun?: boolean;
  readonly yes?: boolean;
}

export interface UploadRequest extends UploadOptions {
  readonly lab: string;
  readonly token: string;
  /** It is absent without a terminal. */
  readonly ask?: ((question: string) => Promise<boolean>) | undefined;
}

const HAS_CHANGED = 'has changed meanwhile, so nothing was sent: run this command again';

export async function courseUploadCommand(lab: string, options: UploadOptions): Promise<void> {
  const ask = process.stdin.isTTY && process.stdout.isTTY ? isConfirmed : undefined;
  const request = {...options, lab, token: takeMoodleToken(), ask};
  await leave(await uploadCourse(openCourse(options), request));
}

/** Returns the exit code: 1 if a grade in Moodle still differs. @throws WrongUse */
export async function uploadCourse(course: CourseFolder, request: UploadRequest): Promise<number> {
  const {upload, journal, grades, lab, title, doubts} = await prepareUpload(course, request);
  const {dryRun = false, yes = false, ask} = request;
  const name = nameSubjects(grades);
  print(...summarizeItems(doubts, name));
  const withheld = `${countDoubts(doubts)}, so nothing is sent. Settle that first`;
  if (doubts.length > 0 && !dryRun) throw new WrongUse(withheld);
  let comparison = await upload.compare();
  const due = comparison.rows.filter(isDue);
  print(`Lab ${lab} goes to ${title} in Moodle.`, ...describeComparison(comparison, lab));
  if (dryRun) {
    print(`${countChanges(due)}. This was a dry run${doubts.length > 0 ? `. ${withheld}` : ''}.`);
    return 0;
  }
  if (due.length > 0 && !yes) {
    if (ask === undefined) throw new WrongUse(`${countChanges(due)}. To send that, add --yes`);
    if (!await ask(`${countChanges(due)}. Send?`)) {
      print('Nothing was sent.');
      return 0;
    }
    // The question may have waited for long, while a tutor marked on.
    comparison = await upload.compare();
    if (listChanges(comparison.rows.filter(isDue)) !== listChanges(due)) {
      throw new WrongUse(`Moodle ${HAS_CHANGED}`);
    }
  } else if (due.length > 0) print(`${countChanges(due)}.`);
  if (course.isOutdated() || journal.currentGrades().acts.length !== grades.acts.length) {
    throw new WrongUse(`the course ${HAS_CHANGED}`);
  }
  return tellOutcome(comparison, await upload.send(comparison.rows), lab);
}

/** @throws WrongUse */
async function prepareUpload(course: CourseFolder, request: UploadRequest): Promise<{
  upload: LabUpload; journal: CourseJournal; grades: ClassGrades; lab: number; title: string;
  doubts: readonly Item[];
}> {
  const [lab, ...others] = labsAsked(labNamesIn(request.lab));
  if (lab === undefined || others.length > 0) throw new WrongUse('upload one lab at a time');
  const site = connect(course.settings.moodle?.course, request.token);
  const journal = new CourseJournal(course);
  refuseUngraded([lab.number], journal.currentGrades());
  progress.show('Reading Moodle');
  const assignment = await findAssignment(site, course, [lab]);
  const settings = await listSettingsToChange(assignment, lab.number, worthOf(course.policy, lab));
  if (settings.length > 0) throw new WrongUse(settings.join('. '));
  const isBehind = journal.hasUnrecordedEdits() ||
    areReportsBehind(course.resultsFolder, journal.recordedGrades());
  if (isBehind && request.dryRun !== true) reportCourse(course);
  const grades = journal.currentGrades();
  const context = {course: reportedCourse(course), kit: grades.run.kit};
  const {ofLab, itemsByGrade} = findWithheld(findAllItems(course, grades), grades, lab.number);
  const upload = new LabUpload(assignment, {
    grades, lab: lab.number,
    findWait: grade => describeWait(itemsByGrade.get(grade) ?? []),
    makePage: grade => Buffer.from(assignmentPage(
      findOwnPart(grades.whole(grade), [lab.number], grades.standingOf(grade).handIns), context)),
    record: lines => retryWhileInUse(() => journal.recordGiven(lines)),
  });
  return {upload, journal, grades, lab: lab.number, title: assignment.shown, doubts: ofLab};
}

function describeWait(items: readonly Item[]): string | undefined {
  if (items.length === 0) return undefined;
  const kinds = [...new Set(items.map(({kind}) => kind))];
  return `that can still change, so see: ${kinds.map(kind => `course status ${kind}`).join(', ')}`;
}

function isDue({step}: Row): boolean {
  return step.kind === 'send';
}

function listChanges(rows: readonly Row[]): string {
  return rows.map(describeChange).join('\n');
}

function nameOf({participant}: Pick<Row, 'participant'>): string {
  return oneLine(describeParticipant(participant));
}

function showPoints(points: number | undefined): string {
  return Number.isNaN(points) ? 'a hidden grade' : String(points ?? 'no grade');
}

function describeChange(row: Row): string {
  const {holding, wanted: {points}} = row;
  const ofPage = points === undefined ? 'the page is removed' : `${points}, with a new page`;
  return `  ${nameOf(row)}: ${
    hasOtherPoints(row) ? `${showPoints(holding.points)} -> ${showPoints(points)}` : ofPage}`;
}

function describeDifference(row: Row): string {
  return `  ${nameOf(row)}: ${showPoints(row.holding.points)} in Moodle, ${
    showPoints(row.wanted.points)} here`;
}

function describeLeft(row: Row, lab: number): readonly string[] {
  const {step, grade, othersMark: points} = row;
  if (step.kind !== 'left alone') return [];
  const command = points === undefined ? undefined : writeTakeOver(grade, {lab, points});
  return [
    `${describeDifference(row)}, but ${step.reason}`,
    ...command === undefined ? [] : [`    To take Moodle's mark over: ${command}`],
  ];
}

function describeLost(row: Row): string {
  const ofPage = hasOtherPoints(row) ? '' : ', but the page differs';
  const cause = row.isUnanswered ? '. The save got no answer, so run this command again' : '';
  return describeDifference(row) + ofPage + cause;
}

function describeComparison(
  {rows, unlisted, waiting, departed}: Comparison, lab: number,
): readonly string[] {
  const left = [
    ...rows.flatMap(row => describeLeft(row, lab)),
    ...waiting.map(participant =>
      `  ${nameOf({participant})}: the grade is held back or in doubt, so Moodle keeps its own`),
    ...unlisted.map(grade => `  ${oneLine(studentsOf(grade)[0]?.name ?? grade.submission)}: ` +
      'has points here, but Moodle does not list this student, who may be suspended'),
    ...departed.map(participant =>
      `  ${nameOf({participant})}: has a grade from the kit, but is no longer in students.csv`),
  ];
  return [
    ...rows.filter(isDue).map(describeChange), ...left.length === 0 ? [] : ['Left alone:', ...left],
  ];
}

/** Moodle notifies of every save, even with "Notify students" off, unless it is unreleased. */
function countChanges(due: readonly Row[]): string {
  const notifiedCount = due.filter(({holding}) => holding.unreleased === undefined).length;
  return `That changes the grade or page of ${counted(due.length, 'student')}, and Moodle ` +
    `notifies ${notifiedCount}`;
}

function tellOutcome(
  {rows, unlisted, waiting}: Comparison, {arrived, lost}: Outcome, lab: number,
): number {
  const dueCount = rows.filter(isDue).length;
  const left = rows.filter(({step}) => step.kind === 'left alone');
  const differingCount = lost.length + unlisted.length + left.filter(hasOtherPoints).length;
  const graded = rows.filter(row => row.points !== undefined && !left.includes(row));
  const unreleasedCount = graded.filter(({holding}) => holding.unreleased !== undefined).length;
  const hiddenCount = graded.filter(({holding}) => holding.isHidden).length;
  if (!lost.every(isDue)) print('Not sent:', ...lost.flatMap(row => describeLeft(row, lab)));
  if (lost.some(isDue)) print('Sent, but Moodle does not show it:');
  print(...lost.filter(isDue).map(describeLost));
  if (unreleasedCount > 0) {
    print(`Students see ${counted(unreleasedCount, 'grade')} only once you change their marking ` +
      'state to "Released".');
  }
  if (hiddenCount > 0) print(`The gradebook hides ${counted(hiddenCount, 'grade')} from students.`);
  const recalculatedCount = [...arrived, ...rows.filter(({step}) => step.kind === 'same')]
    .filter(({holding}) => holding.isRecalculated).length;
  if (recalculatedCount > 0) {
    print(`The gradebook shows other points for ${counted(recalculatedCount, 'grade')}: check ` +
      'the "Offset" and the "Multiplicator" of its grade item.');
  }
  const sent = dueCount === 0 ? 'Nothing was sent.'
    : `Sent and read back: ${dueCount - lost.length} of ${dueCount}.`;
  const rest = waiting.length === 0 ? '' : `, apart from ${counted(waiting.length, 'open grade')}`;
  print(`${sent} ${differingCount === 0 ? `Moodle has lab ${lab} as totals.csv has it${rest}.`
    : `Moodle differs from totals.csv for ${counted(differingCount, 'student')}.`}`);
  return differingCount === 0 ? 0 : 1;
}
