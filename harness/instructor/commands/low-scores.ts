/**
 * Lists the written labs that fail most of their tests, because one small slip can cause that.
 *
 * Only a person can tell a slip from missing work, so no points are added.
 * Promises: one matter per lab, and none stands in the way of an upload. A confirmation holds for
 * the files that it was given for, whoever joins or leaves the list.
 * Read next: result-matters.ts; course-confirm.ts; points/marked-by-hand.ts.
 */
import {roundPoints} from '../../scenario/points';
import {groupedBy} from '../../system/grouped-by';
import type {ClassGrades} from '../points/class-grades';
import {canConfirm, HOW_TO_CONFIRM} from '../points/confirmations';
import {sumOf} from '../points/grade';
import type {Grade, LabGrade, ScenarioGrade} from '../points/grade';
import {findMarkedLabs} from '../points/marked-by-hand';
import type {Matter} from '../reports/formats/report-maker';
import {
  asHarmless, findTeam, listingMatter, offerConfirmation, summarizeItems, unlessConfirmed,
} from '../reports/matters';
import type {CountedWords, MatterItem} from '../reports/matters';
import {notLoaded} from '../reports/not-loaded';

const KIND = 'low score';
const ADVICE = 'One small slip can cost that much, so read the code';
const REMEDY_IN_COURSE = `${ADVICE} with course open, and use the rubric to give points back. ` +
  `A mark takes a student off this list. To accept all these scores, run ${HOW_TO_CONFIRM}`;
const REMEDY_ELSEWHERE = `${ADVICE}. In a course, you can use the rubric to give points back`;

interface LowScore extends MatterItem {
  readonly lab: number;
  readonly isMarked: boolean;
}

export function findLowScores(grades: ClassGrades): readonly Matter[] {
  const scores = grades.grades.flatMap(grade =>
    grade.labs.flatMap(lab => findUnconfirmed(grade, lab, grades)));
  const byLab = groupedBy(scores.toSorted((a, b) => a.lab - b.lab), ({lab}) => lab);
  return asHarmless([...byLab].flatMap(([lab, ofLab]) => listScoresOfLab(lab, ofLab, grades)));
}

function findUnconfirmed(grade: Grade, graded: LabGrade, grades: ClassGrades): readonly LowScore[] {
  const {submission} = grade;
  const {lab, checksum = submission} = graded;
  const parts = describeLowParts(graded);
  if (parts.length === 0) return [];
  const item = {submission, labs: [lab], shown: `${submission} (${parts.join(', ')})`};
  const isMarked = findMarkedLabs(grades, grade).includes(lab);
  // The doubt names no people, so that a new id or a new partner does not bring it back.
  const doubt = {kind: KIND, people: [], concerns: findTeam(item, grades), facts: [checksum]};
  return unlessConfirmed(item, doubt, grades)
    .filter(({code}) => code === undefined || !wasEverConfirmed(code, grade, grades))
    .map(coded => ({...coded, lab, isMarked}));
}

/** Before schema 12 a confirmation was a comment, so a marker may have typed over it since. */
function wasEverConfirmed(code: string, grade: Grade, grades: ClassGrades): boolean {
  const entries = grades.rowOf(grade)?.people.flatMap(person => grades.entries.all(person)) ?? [];
  return entries.some(({history}) => history.some(({text}) => text.includes(code)));
}

/** Returns texts such as '0.74 of 10' and '7b: 1.2 of 7'. They have the points before the cap. */
function describeLowParts({lab, scenarios, stepGains = []}: LabGrade): readonly string[] {
  return [...groupedBy(scenarios, ({part}) => part)].flatMap(([part, tests]) => {
    const hasStepPoints = tests.some(({step}) => step !== undefined);
    if (!hasStepPoints || !tests.every(hasJudgedWrittenCode)) return [];
    const passed = sumOf(tests.filter(({verdict}) => verdict === 'passed'), 'pointsMost');
    const gain = sumOf(stepGains.filter(one => one.part === part), 'points');
    const earned = roundPoints(passed + gain);
    const most = roundPoints(sumOf(tests, 'pointsMost'));
    if (2 * earned >= most) return [];
    const place = part === undefined ? '' : `${lab}${part}: `;
    return [`${place}${earned} of ${most}`];
  });
}

/** Code that does not compile and an error of the grader have flags of their own. */
function hasJudgedWrittenCode(test: ScenarioGrade): boolean {
  return test.verdict !== 'not written' && test.cause !== 'grader' && notLoaded(test) === undefined;
}

/** The matter's code confirms each submission by itself, also those that a mark hides. */
function listScoresOfLab(
  lab: number, scores: readonly LowScore[], grades: ClassGrades,
): readonly Matter[] {
  const listed = scores.filter(({isMarked}) => !isMarked).map(({code: _code, ...item}) => item);
  const what = `In lab ${lab}, these compile and meet no todo, but earn less than half of the ` +
    'tests\' points';
  const words: CountedWords = [
    `submission without a todo earns less than half in lab ${lab}`,
    `submissions without a todo earn less than half in lab ${lab}`,
  ];
  const remedy = canConfirm(grades) ? REMEDY_IN_COURSE : REMEDY_ELSEWHERE;
  const {codedItems = []} = summarizeItems(scores, words);
  const doubt = {kind: KIND, lab, facts: [codedItems.map(({code}) => code).sort()]};
  return listingMatter(what, listed, words, remedy)
    .flatMap(matter => offerConfirmation({...matter, codedItems}, doubt, grades));
}
