/**
 * From a grade to what its student may see of it.
 *
 * Promises: pure; what is not revealed is not in what comes out, nor can it be worked out from the
 * points that are. A hidden test never shows its source, and has no token, since students have no
 * such scenario.
 * Read next: docs/policy.md, "What students see".
 */
import {definedFields} from '../../host/json';
import {roundPoints, sumOf} from '../../grade/model/grade';
import type {Grade, LabGrade, Lateness, ScenarioGrade, StaffComment} from '../../grade/model/grade';
import type {Attempt, LabAccount} from '../../grade/model/lab-account';
import type {Visibility} from '../../grade/model/policy';
import {NEEDS_BETTER_SANDBOX, waitsForSandbox} from '../../grade/model/sandbox-identity';
import {scoreSheet} from '../../grade/model/score-sheet';
import {withoutConfirmations} from '../points/confirmations';
import {findAnswered, findMistakes} from '../points/own-mistakes';
import {inSafetyOrder} from '../../grade/model/safety';

/** What is visible once the course is over: all but what stays hidden. */
export const IN_THE_END: ReadonlySet<Visibility> =
  new Set(['visible', 'after_due_date', 'after_published']);
export const AT_ONCE: ReadonlySet<Visibility> = new Set(['visible']);

/** The folder that no student has. */
const HIDDEN_TESTS = 'tests/hidden/';
const GRADER_FAILED =
  'the grader itself failed, which costs no points; your instructor has been told';
const NOT_JUDGED = 'this test could not judge your code; your instructor has been told';

/**
 * For a reader who shows every test it is given: a page, a file. A lab with tests that may not be
 * seen is shown without them and without their points.
 * @param seen the tests that may be seen by now: one stage, and all stages before it.
 */
export function feedbackOf(grade: Grade, seen: ReadonlySet<Visibility> = IN_THE_END): Grade {
  const whole = revealed(grade, seen);
  if (!hasUnseenTests(whole, seen)) return whole;
  const labs = whole.labs.map(lab => scoreSeenTests(lab, seen));
  const late = whole.late.map(one => scoreSeenLateness(one, whole, seen));
  const {earned: points, total, pointsMost} = scoreSheet({...whole, labs, late});
  return {...whole, labs, late, points, pointsMost, total};
}

export function hasUnseenTests({labs}: Grade, seen: ReadonlySet<Visibility> = IN_THE_END): boolean {
  return labs.some(({scenarios}) => scenarios.some(({visibility}) => !seen.has(visibility)));
}

/** Says what a student's feedback lacks. The words never depend on the unseen tests' verdicts. */
export function describeUnseenTests(whole: Grade, seen: Grade): string | undefined {
  const points = roundPoints(sumOf(whole.labs, 'pointsMost') - sumOf(seen.labs, 'pointsMost'));
  const mayBeCapped = seen.labs.some(({mayBeCappedLater}) => mayBeCappedLater);
  if (points <= 0 && !mayBeCapped) return undefined;
  const sentences = points <= 0 ? ['Some tests are not shown here.'] : [
    `Tests that are not shown here are worth ${points} further points.`,
    'The points on this page are without them.',
  ];
  if (countTestsWithStep(seen) < countTestsWithStep(whole)) {
    sentences.push('They also lack any step points that depend on those tests.');
  }
  if (mayBeCapped) {
    sentences.push('If one of those tests finds that your code can lose data, the safety cap ' +
      'applies, and the lab may earn fewer points than are shown here.');
  }
  return sentences.join(' ');
}

function countTestsWithStep({labs}: Grade): number {
  return labs.flatMap(lab => lab.scenarios).filter(({step}) => step !== undefined).length;
}

/** Takes a penalty from the seen tests alone, because its size could give away the others. */
export function scoreSeenLateness(
  {pointsOwed, ...late}: Lateness, {labs}: Grade, seen: ReadonlySet<Visibility>,
): Lateness {
  const lab = labs.find(graded => graded.lab === late.lab);
  if (lab === undefined) return {...late, points: 0};
  const {points} = scoreSeenTests(lab, seen);
  if (points === lab.points) return late;
  if (late.penalty !== undefined) {
    const base = late.penalty.of === 'earned' ? points : lab.pointsMost;
    return {...late, points: Math.min(points, roundPoints(late.penalty.share * base))};
  }
  if (pointsOwed !== undefined) return {...late, points: Math.min(points, pointsOwed)};
  const takesAll = late.points > 0 && late.points === lab.points;
  return {...late, points: takesAll ? points : Math.min(late.points, points)};
}

/** Grades that students may see at all: the instructor holds back the others. */
export function releasedOf(grades: readonly Grade[]): readonly Grade[] {
  return grades.filter(({held}) => held === undefined);
}

/**
 * For a platform that itself holds back what is not visible yet: every test, told as allowed.
 *
 * @param seen the tests that comments may speak of. No platform holds back a comment.
 */
export function revealed(whole: Grade, seen: ReadonlySet<Visibility> = AT_ONCE): Grade {
  const {comments: all = [], ...grade} = whole;
  const comments = all
    .map(comment => ({...comment, text: withoutConfirmations(comment.text)}))
    .filter(comment => comment.text !== '' && mayShowComment(whole, comment, seen));
  const hiddenTests =
    grade.labs.flatMap(({lab, scenarios}) => scenarios.filter(({isHidden}) => isHidden)
      .map(({name}) => `${lab}-${name}`));
  return {
    ...comments.length === 0 ? {} : {comments},
    ...grade, slips: grade.slips.map(slipForStudent),
    ...definedFields({accounts: grade.accounts?.map(account => accountForStudent(account, seen))}),
    labs: grade.labs.map(lab => revealLab(lab, seen, hiddenTests)),
  };
}

/** A student must not learn of a partner's excuse, or whose date applied. */
function accountForStudent(whole: LabAccount, seen: ReadonlySet<Visibility>): LabAccount {
  const {forStaff: _forStaff, ...account} = whole;
  if (account.visibilities.every(visibility => seen.has(visibility))) return account;
  return {...account, attempts: account.attempts.map(withoutPoints)};
}

/** The reasons that compare two attempts' points go too. */
function withoutPoints({result: _result, ...attempt}: Attempt): Attempt {
  return attempt.standing === 'fewer points' ? {...attempt, standing: 'no gain'} : attempt;
}

function slipForStudent(slip: string): string {
  return waitsForSandbox(slip) ? NEEDS_BETTER_SANDBOX : GRADER_FAILED;
}

/** A comment on a mistake names its failure, so the student must be allowed to read one. */
export function mayShowComment(
  {labs}: Grade, comment: StaffComment, seen: ReadonlySet<Visibility> = IN_THE_END,
): boolean {
  if (comment.mistake === undefined) return true;
  return labs.filter(({lab}) => lab === comment.lab)
    .map(lab => findMistakes(scoreSeenTests(lab, seen)))
    .flatMap(mistakes => findAnswered(comment, mistakes)?.failures ?? [])
    .some(({reveal}) => reveal !== 'nothing');
}

/** @param hiddenTests has the submission's hidden tests, which are numbered in this order. */
function revealLab(
  {pastedCode: _forStaff, ...lab}: LabGrade, seen: ReadonlySet<Visibility>,
  hiddenTests: readonly string[],
): LabGrade {
  const scenarios =
    lab.scenarios.map(test => toldOf(test, hiddenTests.indexOf(`${lab.lab}-${test.name}`) + 1));
  // An earlier lab is called broken only if the student may see a test that says so.
  const brokenEarlier = lab.brokenEarlier?.filter(({visibility}) => seen.has(visibility));
  const earlierStage = lab.earlierStage && revealLab(lab.earlierStage, seen, hiddenTests);
  return withBroken({...lab, ...definedFields({brokenEarlier, earlierStage})}, scenarios);
}

/** Names only those broken rules that the scenarios tell of. */
function withBroken(
  {safetyBroken: _ofAll, ...lab}: LabGrade, scenarios: readonly ScenarioGrade[],
): LabGrade {
  const broken = inSafetyOrder(scenarios.flatMap(({broke = []}) => broke));
  return {...lab, scenarios, ...broken.length === 0 ? {} : {safetyBroken: broken}};
}

/** Returns a lab as if it had no other tests, with the run, step points and cap that they give. */
export function scoreSeenTests(lab: LabGrade, seen: ReadonlySet<Visibility>): LabGrade {
  if (lab.scenarios.every(test => seen.has(test.visibility))) return lab;
  // Students who share a stage may have handed in different files.
  return scoreSeenTests({...lab.earlierStage!, ...definedFields({checksum: lab.checksum})}, seen);
}

/** @param number of a hidden test, among the submission's. */
function toldOf(scenario: ScenarioGrade, number: number): ScenarioGrade {
  const {
    text, card, picture, recording, token, seedFailed, cause, broke, rule, form, reason, isRuleOnly,
    isLucky, isMasked, isOfLoading, ...verdict
  } = scenario;
  if (scenario.reveal === 'nothing') return bare(verdict, number);
  // The text of such an error quotes the test's code.
  if (scenario.isHidden && cause === 'grader') {
    return {...verdict, ...definedFields({broke}), cause, reason: NOT_JUDGED};
  }
  const claim = {
    ...verdict, ...definedFields({cause, reason, broke, rule, form, isRuleOnly, isLucky, isMasked}),
    ...isOfLoading && {isOfLoading},
    ...token === undefined || scenario.isHidden ? {} : {token},
    ...seedFailed === undefined || scenario.isHidden ? {} : {seedFailed},
  };
  if (scenario.reveal === 'claim') return claim;
  if (!scenario.isHidden) return {...claim, ...definedFields({text, card, picture, recording})};
  // A whole run, and the uncut facts and calls, would show more of the test than its text does.
  const advice = card && {...card, facts: [], snippet: undefined};
  return {
    ...claim, ...definedFields({picture, card: advice, text: text && withoutSource(text, token)}),
  };
}

/** Passed or not, and of a hidden test not even what it tests. */
function bare(verdict: ScenarioGrade, number: number): ScenarioGrade {
  const seedsPassed = verdict.verdict === 'passed' ? 1 : 0;
  const shown = {...verdict, seedsRun: 1, seedsPassed};
  if (!verdict.isHidden) return shown;
  return {
    ...shown, name: `hidden-${number}`, section: '', group: 'hidden tests',
    title: `hidden test ${number}`,
  };
}

/** Lines with the source go, and so do commands, since each command names the run by its token. */
function withoutSource(text: string, token = HIDDEN_TESTS): string {
  return text.split('\n').filter(line => !line.includes(HIDDEN_TESTS) && !line.includes(token))
    .join('\n');
}
