/**
 * What a grade says beside its points, in words for its student and its instructor.
 *
 * Promises: plain sentences, one fact each, none where there is nothing to say. They may quote why
 * a submission was refused, so they are text and never markup.
 * Read next: formats/summary.ts and html/student/total-tab.ts, which tell them.
 */
import {groupIntoProblems} from '../../feedback/report/problems';
import {checksumOf} from '../../runner/submission/checksum';
import {counted} from '../../world/text-layout';
import {DATE_ORIGINS, NEVER_DUE} from '../model/due-day';
import {isExcusedFromEveryLab, listExcusedExtras} from '../../grade/model/cells';
import {gradedExtras} from '../../grade/model/extras';
import type {
  Capped, Grade, LabAdjustment, LabGrade, OwnDueDate, ScenarioGrade, StaffComment,
} from '../../grade/model/grade';
import {courseMoment, freeTime} from '../model/lateness';
import {gradedSymptom} from '../../grade/model/graded-problems';
import {needsUnwrittenCode} from '../points/missing-files';
import {inSafetyOrder} from '../../grade/model/safety';
import {findNamedLines, fitsFile} from '../points/marks/staff-text';
import {isKnownToHaveNothing, refusalSentences} from './lab-states';
import {listStepSentences} from './step-gains';

/** A stored claim has up to 1,000 characters. Feedback shows it whole, with a few words before. */
export const CLAIM_LENGTH_MAX = 1_100;
/** This captures a function with its place. A run on stand-ins names none. */
const UNWRITTEN = /^not written yet: (.+)/;

/** Says why a submission has no grade of its own, if it has none. */
export function troubleOf({refused, slips}: Grade): string | undefined {
  if (refused !== undefined) return `refused: ${refused}`;
  return slips.length > 0 ? `look at it: ${slips[0]}` : undefined;
}

/** Numbers of labs whose tests saw a rule broken that protects data. */
export function unsafeLabs({labs}: Grade): readonly number[] {
  return labs.filter(({safetyBroken}) => safetyBroken !== undefined).map(({lab}) => lab);
}

/** 'lab 5, lab 7'; '' for none. */
export function labsInWords(labs: readonly number[] = []): string {
  return labs.map(lab => `lab ${lab}`).join(', ');
}

interface WorstProblem {
  readonly lab: LabGrade;
  readonly test: ScenarioGrade;
  /** The text after "Begin with lab 4": its harm and its claim, as far as they may be told. */
  readonly details: string;
}

/** Feedback begins with this problem. Public tests come first, because students can run them. */
export function findWorstProblem({labs}: Pick<Grade, 'labs'>): WorstProblem | undefined {
  const all = labs.flatMap(lab => lab.scenarios
    .filter(test => test.verdict === 'failed' && test.cause !== 'grader')
    .map(test => ({lab, test, isExplained: lab.fixFirst?.scenarios.includes(test.name) === true})));
  // A mistake in an older hand-in may have been repaired since.
  const newest = all.filter(({lab}) => lab.checksum === all.at(-1)?.lab.checksum);
  const inPublic = newest.filter(({test}) => !test.isHidden);
  const explainedFirst = (inPublic.length > 0 ? inPublic : newest)
    .toSorted((a, b) => Number(b.isExplained) - Number(a.isExplained));
  const [worst] = groupIntoProblems(explainedFirst, ({lab, test}) => gradedSymptom(lab.lab, test));
  if (worst === undefined) return undefined;
  const {lab, test} = worst.failures[0];
  const harm = worst.harm === 'data' ? ', which can lose data or give wrong answers' : '';
  const mayTell = test.reveal !== 'nothing' && test.reason !== undefined;
  const details = mayTell ? `${harm}: ${test.reason}` : '.';
  return {lab, test, details};
}

/** Names the unwritten functions that a lab's tests have met. The list has one sentence or none. */
export function unwrittenInWords({lab, scenarios}: LabGrade): readonly string[] {
  const waiting = scenarios.filter(needsUnwrittenCode);
  if (waiting.length === 0) return [];
  const functions = new Set(waiting.flatMap(({reason = ''}) => UNWRITTEN.exec(reason)?.[1] ?? []));
  const list = functions.size === 0 ? '' : `: ${[...functions].join(', ')}`;
  return [`Lab ${lab} needs code that is not written yet${list}.`];
}

/** The mistakes that broke safety in a lab, or in one of its parts, share its cap equally. */
export function shareOfCap(
  {capped}: Pick<LabGrade, 'capped'>, tests: readonly ScenarioGrade[], all = [tests],
): number {
  if (capped === undefined) return 0;
  let share = 0;
  for (const cap of capped.parts ?? [{...capped, part: undefined}]) {
    const unsafe = all.filter(own => own.some(({broke, part = ''}) =>
      broke !== undefined && part === (cap.part ?? part)));
    if (unsafe.includes(tests)) share += (cap.points - cap.atMost) / unsafe.length;
  }
  return share;
}

/** Returns 'lab 1, review', or '' for a student without an excuse. */
export function excusesInWords(grade: Grade, name: 'key' | 'title'): string {
  const extras = listExcusedExtras(grade).map(cell => cell[name]);
  return [labsInWords(grade.excused), ...extras].filter(Boolean).join(', ');
}

export function remarksOn(grade: Grade): readonly string[] {
  const {labs, handedInNothing} = grade;
  const {unit, left} = freeTime(grade);
  const {ownDueDates = [], withdrawn = []} = grade;
  const excuses = excusesInWords(grade, 'title');
  const {renamedFiles = [], unclearFiles = [], fileOrigins = []} = grade;
  return [
    ...handedInNothing === true && withdrawn.length === 0 ? remarksOnNoWork(grade) : [],
    ...withdrawn.map(lab => `The staff withdrew a submission for lab ${lab}.`),
    ...refusalSentences(grade),
    ...unclearFiles.map(text => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`),
    ...[...renamedFiles, ...fileOrigins].map(text => `${text}.`),
    ...grade.release === undefined ? [] : [`Written in release ${grade.release} of the labs.`],
    ...labs.flatMap(explainLabPoints),
    ...ownDueDates.map(date => dueDateInWords(date, grade)),
    ...adjustmentsInWords(withoutRubric(grade)),
    ...excuses === '' ? [] : [`Excused, and not counted: ${excuses}.`],
    ...remarksOnMissed(grade),
    ...remarksOnUngraded(grade),
    ...gradedExtras(grade).filter(({answers}) => answers === undefined)
      .map(one => `${one.heading}: 0 of ${one.pointsMost} points, because ${one.whyNothing}.`),
    ...left === undefined || labs.length === 0 ? [] : [
      `${counted(left, unit)} left that cost nothing.`,
    ],
  ];
}

/** A missed lab and an excuse have remarks of their own. */
function remarksOnNoWork(grade: Grade): readonly string[] {
  if (grade.missed !== undefined || isExcusedFromEveryLab(grade)) return [];
  return [isKnownToHaveNothing(grade) ? 'Nothing was handed in.' : 'No submission is graded yet.'];
}

function remarksOnMissed({missed = [], adjustments = []}: Grade): readonly string[] {
  if (missed.length === 0) return [];
  const source = adjustments.some(({lab}) => missed.includes(lab)) ? ' from the tests' : '';
  return [`Not handed in, and so 0 points${source}: ${labsInWords(missed)}.`];
}

/** Says how the labs count that have no grade and were not missed. */
function remarksOnUngraded(grade: Grade): readonly string[] {
  const {labs, notGraded = [], overdue = [], missed = []} = grade;
  if (labs.length === 0) return [];
  const ungraded = notGraded.filter(lab => !missed.includes(lab));
  const inMaximum = labsInWords(ungraded.filter(lab => overdue.includes(lab)));
  const leftOut = labsInWords(ungraded.filter(lab => !overdue.includes(lab)));
  const remarks: string[] = [];
  if (inMaximum !== '') remarks.push(`No points yet, but due and so in the maximum: ${inMaximum}.`);
  if (leftOut !== '') remarks.push(`Never graded, and not in the total: ${leftOut}.`);
  return remarks;
}

/** Says which labs a stopped grading lacks, and why. */
export function unfinishedLines({unfinished, slips}: Grade): readonly string[] {
  if (unfinished === undefined) return [];
  const {labs, loop, seconds, latePushes} = unfinished;
  if (seconds === undefined && slips.length > 0) {
    return [`The grader failed before it had finished ${labsInWords(labs)}. That is not your ` +
      'fault: tell your instructor. All finished labs count.'];
  }
  const stopped = seconds === undefined ? 'was stopped' : `reached its limit of ${seconds} seconds`;
  if (latePushes !== undefined) {
    const pushes = latePushes === 1 ? '1 late push' : `${latePushes} late pushes`;
    return [
      `Grading ${stopped} with ${pushes} left to try for ${labsInWords(labs)}.`,
      'Everything that was on time is graded. If a late push may earn more, tell your instructor.',
    ];
  }
  return [
    `Grading ${stopped} before it had finished ${labsInWords(labs)}. All finished labs count.`,
    loop === undefined
      ? 'If your tests are slow locally too, speed up your code. Otherwise tell your instructor.'
      : `Your code has an endless loop in ${loop}. Fix it, and hand in again.`,
  ];
}

/** The first line has a checksum that counts. Labs that count from other files follow. */
export function checksumLines({digest, labs}: Pick<Grade, 'digest' | 'labs'>): readonly string[] {
  if (digest === '') return [];
  const newest = checksumOf(digest);
  const counting = labs.map(({checksum = newest}) => checksum);
  const leading = counting.includes(newest) ? newest : counting.at(-1) ?? newest;
  const others = new Set(counting.filter(checksum => checksum !== leading));
  return [
    `Checksum ${leading}: npx flotilla hand-in prints the same for the same files.`,
    ...[...others].map(other => `The submission with checksum ${other} counts for ${
      labsInWords(labs.filter(({checksum}) => checksum === other).map(({lab}) => lab))}.`),
    ...leading === newest ? [] : [`The submission with checksum ${newest} does not count.`],
  ];
}

export function adjustmentsInWords({adjustments = []}: Grade): readonly string[] {
  return adjustments.map(adjustmentInWords);
}

export function adjustmentInWords({lab, points, reason}: LabAdjustment): string {
  return `Lab ${lab}: ${signed(points)} from the instructor${reason === '' ? '' : ` (${reason})`}.`;
}

/** A report that shows the comments gives the rubric's points there, and not a second time. */
export function withoutRubric(grade: Grade): Grade {
  const {adjustments = []} = grade;
  return {...grade, adjustments: adjustments.filter(({isRubric}) => isRubric !== true)};
}

/** Returns a text such as ' (-1)', or '' for a comment without points. */
export function commentPoints({points}: StaffComment, format = signed): string {
  return points === undefined ? '' : ` (${format(points)})`;
}

/** The text of a rubric's comment lacks its place and its points, so this adds them. */
export function commentInWords(comment: StaffComment): string {
  const {text, place} = comment;
  const lacksPlace = place !== undefined &&
    !findNamedLines(text).some(({file, line}) => line === place.line && fitsFile(file, place.file));
  return `${lacksPlace ? `${place.file}:${place.line} ` : ''}${text}${commentPoints(comment)}`;
}

export function signed(points: number): string {
  return points > 0 ? `+${points}` : String(points);
}

/** Also where nothing was late: the date of the class would mislead its reader. */
function dueDateInWords({lab, dueAt, because}: OwnDueDate, {timeZone}: Grade): string {
  if (dueAt === NEVER_DUE) return `Lab ${lab} has no due date: an override in Moodle removed it.`;
  return `Lab ${lab} was due ${courseMoment(dueAt, {timeZone})}: ${DATE_ORIGINS[because]}.`;
}

/** The rule that broke is left out where its test may not tell. */
/** Says why a lab's points are not the sum of its passed tests. */
export function explainLabPoints(lab: LabGrade): readonly string[] {
  return [...listStepSentences(lab), ...capInWords(lab)];
}

function capInWords({lab, capped, safetyBroken = [], scenarios}: LabGrade): readonly string[] {
  if (capped === undefined) return [];
  const sentence = (name: string, {points, atMost}: Capped, broken: readonly string[]): string =>
    `Lab ${name} earns at most ${atMost} points, because its tests saw this broken: ` +
    `${broken.join(', ') || 'a safety property'}. Otherwise it would have ${points}.`;
  return capped.parts?.map(cap => sentence(`${lab}${cap.part}`, cap, inSafetyOrder(
    scenarios.flatMap(({part = '', broke = []}) => (part === cap.part ? broke : [])),
  ))) ?? [sentence(String(lab), capped, safetyBroken)];
}

/** A student reads this while their program waits for a better sandbox. */
export const NOT_GRADED_YET = 'Your submission for lab 12 is not graded yet, which costs you ' +
  'no points. It is not in TypeScript, so your instructor must grade it on another machine.';
