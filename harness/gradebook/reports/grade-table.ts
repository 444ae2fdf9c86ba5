/**
 * A class at a glance: one row a submission, one column a lab.
 *
 * Promises: its numbers are those that a gradebook gets. What was never graded is a dash, and
 * no 0.
 * Read next: commands/grade/grade.ts.
 */
import {alignColumns, cut} from '../../world/text-layout';
import type {Lab} from '../../scenario/labs';
import {isAwaitingTime} from '../../grade/model/awaiting-time';
import {isExcusedFromEveryLab, stateOf} from '../../grade/model/cells';
import {columnPoints, columnsOfClass, extrasOfClass} from '../../grade/model/extras';
import type {ExtraKind} from '../../grade/model/extras';
import {finalPoints, settledPoints} from '../../grade/model/grade';
import type {Grade, LabGrade} from '../../grade/model/grade';
import {isScaled, scaleTotal} from '../../grade/model/score-sheet';
import {listChanges, noteLines} from './formats/line-words';
import {mostOf} from './formats/match-students';
import {describeRefusals, isKnownToHaveNothing} from './lab-states';
import {listMissingFileSentences} from './missing-file-words';
import {findWorstProblem, labsInWords, unsafeLabs} from './remarks';

const NOTE_WIDTH = 70;
const NEVER = '-';

/** Rows of text, the header first. */
export function gradeTable(grades: readonly Grade[], all: readonly Lab[]): readonly string[] {
  const isElective = ({elective}: Lab): boolean => elective !== undefined;
  const labs = [...all.filter(lab => !isElective(lab)), ...all.filter(isElective)];
  const extras = extrasOfClass(grades);
  const columns = columnsOfClass(grades);
  const hasScaled = grades.some(grade => isScaled(grade) && finalPoints(grade) !== undefined);
  const totals = [`total /${mostOf(grades, {})}`, ...hasScaled ? ['scaled total'] : []];
  const isUnsafe = grades.some(grade => unsafeLabs(grade).length > 0);
  const nameOf = (lab: Lab): string =>
    `${lab.number} ${lab.name}${isElective(lab) ? ' (elective)' : ''} /${lab.points}`;
  const header = [
    'submission', ...labs.map(nameOf), ...extras.map(one => `${one.kind} /${one.pointsMost}`),
    ...columns.map(({name, pointsMost}) => `${name} /${pointsMost}`), ...totals,
    ...isUnsafe ? ['safety broken'] : [],
  ];
  const rows = grades.map(grade => [
    grade.submission, ...labs.map(lab => showLab(grade, lab.number)),
    ...extras.map(({kind}) => showExtra(grade, kind, extraPoints(grade, kind))),
    ...columns.map(({name}) => showExtra(grade, name, columnPoints(grade, name))),
    String(finalPoints(grade) ?? NEVER), ...hasScaled ? [showScaledTotal(grade)] : [],
    ...isUnsafe ? [labsInWords(unsafeLabs(grade))] : [], noteOn(grade),
  ]);
  return [
    ...alignColumns([header, ...rows],
      ['left', ...[...labs, ...extras, ...columns, ...totals].map(() => 'right' as const), 'left',
        'left']),
    ...grades.some(grade => grade.labs.some(isWithStandIns))
      ? ['* with stand-ins for earlier labs, which gave at least as many points'] : [],
    ...grades.some(grade =>
      grade.labs.length > 0 && grade.notGraded?.length !== grade.missed?.length)
      ? [`${NEVER} was never graded, and adds no points`] : [],
  ];
}

function showLab(grade: Grade, lab: number): string {
  if (grade.excused?.includes(lab)) return 'excused';
  if (isAwaitingTime(grade, lab)) return 'no time';
  const hasStandIns = grade.labs.some(own => own.lab === lab && isWithStandIns(own));
  return `${finalPoints(grade, lab) ?? NEVER}${hasStandIns ? '*' : ''}`;
}

/** A 0 for a missing line reaches no gradebook until the student has a total. */
function extraPoints(grade: Grade, kind: ExtraKind): number | undefined {
  return settledPoints(grade) === undefined ? undefined : grade[kind]?.points;
}

function showExtra(grade: Grade, key: string, points: number | undefined): string {
  return stateOf(grade, key) === 'excused' ? 'excused' : String(points ?? NEVER);
}

function showScaledTotal(grade: Grade): string {
  const scaled = scaleTotal(grade);
  return scaled === 'excused' || finalPoints(grade) !== undefined ? String(scaled) : NEVER;
}

function isWithStandIns({counted}: LabGrade): boolean {
  return counted === 'stand-ins';
}

/** What an instructor wants to know first. */
function noteOn(grade: Grade): string {
  const words = heldBack(grade) ?? newsOf(grade) ??
    [...noteChanges(grade), failuresOf(grade)].filter(one => one !== '').join('; ');
  return cut(words, NOTE_WIDTH);
}

function noteChanges(grade: Grade): readonly string[] {
  const {awaitingTime} = grade;
  return [
    ...awaitingTime === undefined ? [] : [`no submission time for ${labsInWords(awaitingTime)}`],
    ...noteLines(listChanges(grade)),
  ];
}

function heldBack({held}: Grade): string | undefined {
  return held === undefined ? undefined : `held back: ${held}`;
}

/** What is no verdict on the code. */
function newsOf(grade: Grade): string | undefined {
  const {slips, override, refused, refusals, notGraded, handedInNothing} = grade;
  if (slips.length > 0) return `look at it: ${slips[0]}`;
  if (override !== undefined) return `by hand: ${override.why}`;
  if (handedInNothing === true) {
    if (grade.maybeAlso !== undefined) return 'an unmatched submission may be theirs';
    if (isExcusedFromEveryLab(grade)) return undefined;
    if (isKnownToHaveNothing(grade)) return 'nothing was handed in';
    return grade.unwitnessed ? 'no submission, and no 0 yet' : 'no submission is graded yet';
  }
  const isAllRefused = refused !== undefined && refusals?.length === notGraded?.length;
  if (isAllRefused) return `refused: ${refused}`;
  const latest = describeRefusals(grade).at(-1);
  return latest && `refused in ${latest.place}: ${latest.reason}`;
}

function failuresOf({labs, typeErrors}: Grade): string {
  const all = labs.flatMap(lab => lab.scenarios);
  const worst = findWorstProblem({labs});
  const missing = listMissingFileSentences(worst === undefined ? labs : [worst.lab]);
  if (missing.length > 0) return missing.at(-1)!;
  const failed = worst?.test ?? all.find(one => one.verdict === 'failed');
  // A reader takes a failure to be of the last lab, unless it says otherwise.
  const place = worst !== undefined && worst.lab !== labs.at(-1) ? `lab ${worst.lab.lab}: ` : '';
  if (failed !== undefined) return failed.reason === undefined ? '' : place + failed.reason;
  if (all.some(one => one.verdict === 'not written')) return 'not written yet';
  return typeErrors.length > 0 ? `${typeErrors.length} type errors` : '';
}
