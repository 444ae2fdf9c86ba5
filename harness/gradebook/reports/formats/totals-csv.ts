/**
 * totals.csv has one short row for each student, with only the numbers that make up their grade.
 *
 * Promises: a row's numbers add up to its total. Labs and totals are those that a gradebook gets,
 * except that a platform's total is scaled for an excuse.
 * A grade that is held back shows neither points nor reasons. No cell is a formula.
 * Read next: grades-csv.ts, which has the details; grade/model/score-sheet.ts, which has the
 * numbers.
 */
import {stringify} from 'csv-stringify/sync';
import {stepGainInWords} from '../../../scenario/course/step-point-words';
import {counted} from '../../../world/text-layout';
import {awaitedTimeSentences} from '../../../grade/model/awaiting-time';
import {stateOf} from '../../../grade/model/cells';
import {EXTRAS, columnPoints, columnsOfClass, extrasOfClass} from '../../../grade/model/extras';
import {gradebookPoints, roundPoints, settledPoints, studentsOf} from '../../../grade/model/grade';
import type {Grade, LabGrade, Lateness} from '../../../grade/model/grade';
import {courseMoment} from '../../model/lateness';
import {plainCell} from '../../model/plain-text';
import {sumOfLines} from '../../../grade/model/score-sheet';
import type {ScoreLine} from '../../../grade/model/score-sheet';
import {isWaitingSender} from '../senders';
import {isKnownToHaveNothing, refusalSentences} from '../lab-states';
import {listMissingFileSentences} from '../missing-file-words';
import {excusesInWords, labsInWords} from '../remarks';
import {OVERRIDE, TYPE_PENALTY, joinLines, listChanges, wordLine} from './line-words';
import {membersOf} from './match-students';

export const TOTALS_FILE = 'totals.csv';

const STUDENT_FIELDS = ['id', 'name', 'email'] as const;
const FREE_TIME = [['free days left', 'daysLeft'], ['free hours left', 'hoursLeft']] as const;
/** A note may quote several reasons, each of which could fill a usual cell. */
const NOTE_LENGTH_MAX = 2_000;

/** A column whose numbers are added to the total. */
interface Summand {
  readonly title: string;
  pointsOf(grade: Grade): number | undefined;
}

export function totalsCsv(grades: readonly Grade[]): string {
  const students = grades.flatMap(studentsOf);
  const fields = STUDENT_FIELDS.filter(field => students.some(student => student[field]));
  const withTotal = grades.filter(hasTotal);
  const summands = [listLabs, listExtras, listTermChanges].flatMap(list => list(withTotal));
  const columns = columnsOfClass(withTotal).map(({name}) => name);
  const freeTime = FREE_TIME.filter(([, field]) => grades.some(own => own[field] !== undefined));
  const header = [
    'submission',
    ...fields.map(field => `student ${field}`),
    ...summands.map(({title}) => plainCell(title)),
    'total',
    'note',
    'out of',
    ...freeTime.map(([title]) => title),
  ];
  const rows = grades.flatMap(grade => membersOf(grade).map(student => [
    plainCell(grade.submission),
    ...fields.map(field => plainCell(student?.[field] ?? '')),
    ...summands.map(summand => (hasTotal(grade) ? summand.pointsOf(grade) : undefined)),
    gradebookPoints(grade),
    plainCell(listNotes(grade, columns).join(' '), NOTE_LENGTH_MAX),
    gradebookPoints(grade) === undefined ? undefined : grade.pointsMost,
    ...freeTime.map(([, field]) => (grade.held === undefined ? grade[field] : undefined)),
  ]));
  return stringify([header, ...rows]);
}

/** A total that waits for a time counts, so that the student's other labs are shown. */
function hasTotal(grade: Grade): boolean {
  return grade.held === undefined && settledPoints(grade) !== undefined;
}

/** A lab can count before anybody is graded in it, if it was missed or has an adjustment. */
export function listCountingLabs(
  grades: readonly Grade[],
): readonly [number, LabGrade | undefined][] {
  const gradedByLab = new Map<number, LabGrade | undefined>();
  for (const {missed = [], adjustments = []} of grades) {
    for (const lab of missed) gradedByLab.set(lab, undefined);
    for (const {lab} of adjustments) gradedByLab.set(lab, undefined);
  }
  for (const graded of grades.flatMap(({labs}) => labs)) gradedByLab.set(graded.lab, graded);
  return [...gradedByLab].sort(([a], [b]) => a - b);
}

function listLabs(grades: readonly Grade[]): readonly Summand[] {
  return listCountingLabs(grades).map(([lab, graded]) => ({
    title: graded ? `lab ${lab} ${graded.name} (of ${graded.pointsMost})` : `lab ${lab}`,
    pointsOf: grade => gradebookPoints(grade, lab),
  }));
}

function listExtras(grades: readonly Grade[]): readonly Summand[] {
  return [
    ...columnsOfClass(grades).map(({name, pointsMost}): Summand => ({
      title: `${name} (of ${pointsMost})`,
      pointsOf: grade => columnPoints(grade, name),
    })),
    ...extrasOfClass(grades).map(({kind, pointsMost}): Summand => ({
      title: `${kind} (of ${pointsMost})`,
      pointsOf: grade => grade[kind]?.points,
    })),
  ];
}

/** These lines are in no lab's cell, such as the type penalty. Each name gets a column. */
function listTermChanges(grades: readonly Grade[]): readonly Summand[] {
  const changesByGrade = new Map(grades.map(grade => {
    const lines = listChanges(withoutEmptyCells(grade)).filter(({lab}) => lab === undefined);
    return [grade, joinLines(lines, 'name')];
  }));
  const names = new Set(changesByGrade.values().flatMap(changes => changes.keys()));
  const rank = (name: string): number => Number(name === OVERRIDE) - Number(name === TYPE_PENALTY);
  return [...names].sort((a, b) => rank(a) - rank(b)).map(title => ({
    title,
    pointsOf: grade =>
      changesByGrade.get(grade)!.get(title) ?? (title === OVERRIDE ? undefined : 0),
  }));
}

/** An override gives a total even while a lab's cell waits, and the row must still add up. */
function withoutEmptyCells(grade: Grade): Grade {
  const {override, awaitingTime, labs, late, adjustments = []} = grade;
  if (override === undefined || awaitingTime === undefined) return grade;
  const hasCell = ({lab}: {readonly lab: number}): boolean => !awaitingTime.includes(lab);
  return {
    ...grade,
    labs: labs.filter(hasCell),
    late: late.filter(hasCell),
    adjustments: adjustments.filter(hasCell),
  };
}

/** @param columns the course's own columns in which somebody has a mark. */
function listNotes(grade: Grade, columns: readonly string[]): readonly string[] {
  const {held, override, slips, maybeAlso} = grade;
  if (held !== undefined) return ['Held back.'];
  const notes = [
    ...isWaitingSender(grade) ? ['Not in students.csv, and so in no gradebook.'] : [],
    ...describeExcuses(grade),
    ...describeMissingLabs(grade),
    ...refusalSentences(grade),
    ...listMissingFileSentences(grade.labs),
    ...grade.labs.flatMap(lab => [...describeStepPoints(lab), ...describeCaps(lab)]),
    ...describeLabChanges(listChanges(grade).filter(({lab}) => lab !== undefined)),
    ...awaitedTimeSentences(grade),
    ...describeMissingLines(grade),
  ];
  const unmarked = columns
    .filter(name => columnPoints(grade, name) === undefined && stateOf(grade, name) !== 'excused');
  if (unmarked.length > 0) notes.push(`No mark: ${unmarked.join(', ')}.`);
  if (slips.length > 0) notes.push('The grader could not finish, so points may be missing.');
  if (maybeAlso !== undefined) {
    notes.push(`Points may be missing, if this student is also ${maybeAlso.join(' or ')}.`);
  }
  if (override !== undefined) notes.push(`The total is set by an override: ${override.why}`);
  return notes;
}

/** If the cap takes all step points, its own sentence explains the score. */
function describeStepPoints({lab, stepGains = []}: LabGrade): readonly string[] {
  return stepGains.filter(({kept}) => roundPoints(kept) > 0)
    .map(gain => stepGainInWords(lab, gain));
}

function describeCaps({lab, capped}: LabGrade): readonly string[] {
  if (capped === undefined) return [];
  return (capped.parts ?? [{...capped, part: ''}]).map(({part, points, atMost}) =>
    `Lab ${lab}${part} can lose data, so the safety cap cut it from ${points} to ` +
    `${counted(atMost, 'point')}.`);
}

/** Explains the lines that a lab's cell includes. */
function describeLabChanges(lines: readonly ScoreLine[]): readonly string[] {
  const others = lines.filter(({kind}) => kind !== 'lateness' && kind !== 'adjustment');
  return [
    ...lines.flatMap(line => (line.kind === 'lateness' ? describeLateness(line.reason) : [])),
    ...describeAdjustments(lines.filter(({kind}) => kind === 'adjustment')),
    ...others.map(line => wordLine(line).sentence()),
  ];
}

/** The reasons are left out, because they may be long, or accuse the student of copying. */
function describeAdjustments(lines: readonly ScoreLine[]): readonly string[] {
  return [...Map.groupBy(lines, ({lab}) => lab)].flatMap(([lab, own]) => {
    const points = sumOfLines(own);
    if (points === 0) return [];
    const direction = points > 0 ? 'up' : 'down';
    return `Staff adjusted lab ${lab} ${direction} by ${counted(Math.abs(points), 'point')}.`;
  });
}

function describeLateness({lab, daysLate, hours, points, isTimeUnknown}: Lateness): string {
  const delay = hours === undefined ? counted(daysLate, 'day') : counted(hours.late, 'hour');
  const cost = points === 0 ? 'nothing' : counted(points, 'point');
  if (isTimeUnknown === true) return `Canvas marks lab ${lab} as late, which cost ${cost}.`;
  return `Lab ${lab} was ${delay} late, which cost ${cost}.`;
}

/** A student without a line has 0 points, like one whose answers were all wrong. */
function describeMissingLines(grade: Grade): readonly string[] {
  if (!hasTotal(grade)) return [];
  return EXTRAS
    .filter(({kind}) => grade[kind] !== undefined && grade[kind].answers === undefined)
    .map(({kind}) => `No line in the list of the ${kind}.`);
}

function describeExcuses(grade: Grade): readonly string[] {
  const names = excusesInWords(grade, 'key');
  return names === '' ? [] : [`Excused: ${names}.`];
}

/** A lab that was refused is left out, because the refusal explains it. */
function describeMissingLabs(grade: Grade): readonly string[] {
  const {notGraded = [], missed = [], pending = [], withdrawn = []} = grade;
  const refused = (grade.refusals ?? []).map(({lab}) => lab);
  const {unwitnessed = [], notOverdue = [], timeZone} = grade;
  const extended = notOverdue.filter(({lab, extendedTo}) => extendedTo && notGraded.includes(lab));
  const explained = [
    ...missed, ...unwitnessed, ...pending, ...withdrawn, ...refused,
    ...extended.map(({lab}) => lab),
  ];
  const otherReason = isKnownToHaveNothing(grade) ? 'Handed in nothing' : 'No graded submission';
  const labsByReason = new Map([
    ['A submission was withdrawn', withdrawn],
    ['Not handed in', missed.filter(lab => !withdrawn.includes(lab))],
    ['No submission, and no 0 yet', unwitnessed],
    ['Not graded yet', pending],
    [otherReason, notGraded.filter(lab => !explained.includes(lab))],
  ]);
  return [...labsByReason]
    .filter(([, labs]) => labs.length > 0)
    .map(([reason, labs]) => `${reason}: ${labsInWords(labs)}.`)
    .concat(extended.map(({lab, extendedTo}) =>
      `Lab ${lab} is extended until ${courseMoment(extendedTo!, {timeZone})}.`));
}
