/**
 * Lists the written labs that fail most of their tests, because one small slip can cause that.
 *
 * Only a person can tell a slip from missing work, so no points are added.
 * Promises: one item per lab, and one more for the uploads that lack a file. None stands in the
 * way of an upload of grades. A confirmation holds for the files that it was given for, whoever
 * joins or leaves the list.
 * Read next: result-items.ts; course/course-confirm.ts; points/marks/marked-by-hand.ts.
 */
import {MISSING_FILE} from '../../../scenario/errors/fault-watch';
import {roundPoints} from '../../../scenario/points';
import {sumOf} from '../../../grade/model/grade';
import type {Grade, LabGrade, ScenarioGrade} from '../../../grade/model/grade';
import type {ClassGrades} from '../../points/class-grades';
import {canConfirm, mayConfirmByText} from '../../points/confirmations';
import {findMarkedLabs, LOW_SCORE} from '../../points/marks/marked-by-hand';
import {listUnloadedTests} from '../../points/not-loaded';
import type {Item, Subject} from '../../reports/items/item';
import {
  findTeam, listingItem, offerConfirmation, summarizeSubjects, unlessConfirmed,
} from '../../reports/items/make';
import {describeMissingFiles} from '../../reports/missing-file-words';

const ASK_FOR_FILE = 'The student may still have the file. If it should count, add it to the ' +
  'submission, and grade that with a time just after the original\'s';

interface LowScore extends Subject {
  readonly lab: number;
  readonly isMarked: boolean;
  readonly lacksFile: boolean;
}

export function findLowScores(grades: ClassGrades): readonly Item[] {
  const scores = grades.grades.flatMap(grade =>
    grade.labs.flatMap(lab => findUnconfirmed(grade, lab, grades)));
  const byLab = Map.groupBy(scores.toSorted((a, b) => a.lab - b.lab), ({lab}) => lab);
  return [...byLab].flatMap(([lab, ofLab]) =>
    [...Map.groupBy(ofLab, ({lacksFile}) => lacksFile).values()]
      .flatMap(alike => listScoresOfLab(lab, alike, grades)));
}

function findUnconfirmed(grade: Grade, graded: LabGrade, grades: ClassGrades): readonly LowScore[] {
  const {submission} = grade;
  const {lab, checksum = submission} = graded;
  const parts = describeLowParts(graded);
  if (parts.length === 0) return [];
  const lacksFile = parts.some(({tests}) => tests.some(test => test.rule === MISSING_FILE));
  const missing = lacksFile ? describeMissingFiles(graded) : [];
  const detail = [...parts.map(({text}) => text), ...missing].join(', ');
  const subject = {submission, detail, labs: [lab]};
  const isMarked = findMarkedLabs(grades, grade).includes(lab);
  // The doubt names no people, so that a new id or a new partner does not bring it back.
  const concerns = findTeam(subject, grades);
  const doubt = {kind: LOW_SCORE, people: [], concerns, facts: [checksum]};
  return unlessConfirmed(subject, doubt, grades)
    .filter(({code}) => code === undefined || !wasEverConfirmed(code, grade, grades))
    .map(coded => ({...coded, lab, isMarked, lacksFile}));
}

/** Before schema 12 a confirmation was a comment, so a marker may have typed over it since. */
function wasEverConfirmed(code: string, grade: Grade, grades: ClassGrades): boolean {
  const entries = grades.peopleOf(grade).flatMap(person => grades.entries.all(person));
  return entries.some(({history}) =>
    history.some(({act, text}) => mayConfirmByText(act) && text.includes(code)));
}

interface LowPart {
  /** '0.74 of 10' or '7b: 1.2 of 7'. It has the points before the cap. */
  readonly text: string;
  readonly tests: readonly ScenarioGrade[];
}

/** Code that does not load and an error of the grader have flags of their own. */
function describeLowParts(graded: LabGrade): readonly LowPart[] {
  const {lab, scenarios, stepGains = []} = graded;
  const unloaded = listUnloadedTests(graded);
  const hasJudgedWrittenCode = (test: ScenarioGrade): boolean =>
    test.verdict !== 'not written' && test.cause !== 'grader' && !unloaded.includes(test);
  return [...Map.groupBy(scenarios, ({part}) => part)].flatMap(([part, tests]) => {
    const hasStepPoints = tests.some(({step}) => step !== undefined);
    if (!hasStepPoints || !tests.every(hasJudgedWrittenCode)) return [];
    const passed = sumOf(tests.filter(({verdict}) => verdict === 'passed'), 'pointsMost');
    const gain = sumOf(stepGains.filter(one => one.part === part), 'points');
    const earned = roundPoints(passed + gain);
    const most = roundPoints(sumOf(tests, 'pointsMost'));
    if (2 * earned >= most) return [];
    const place = part === undefined ? '' : `${lab}${part}: `;
    return [{text: `${place}${earned} of ${most}`, tests}];
  });
}

/** The item's code confirms each submission by itself, also those that a mark hides. */
function listScoresOfLab(
  lab: number, scores: readonly LowScore[], grades: ClassGrades,
): readonly Item[] {
  const listed = scores.filter(({isMarked}) => !isMarked)
    .map(({code: _code, ...subject}) => subject);
  const {lacksFile} = scores[0]!;
  const fact = lacksFile ? 'lack a file, and' : 'compile and meet no todo, but';
  const what = `In lab ${lab}, these ${fact} earn less than half of the tests' points`;
  const {codedItems = []} = summarizeSubjects(scores, 'low-score');
  const doubt = {kind: LOW_SCORE, lab, facts: [codedItems.map(({code}) => code).sort()]};
  const onSlips = canConfirm(grades) ? undefined : 'One slip can cost that much, so read the code';
  return listingItem(what, listed, 'low-score', lacksFile ? ASK_FOR_FILE : onSlips)
    .flatMap(item => offerConfirmation({...item, codedItems}, doubt, grades));
}
