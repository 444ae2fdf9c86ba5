/**
 * From a grade to what its student may see of it.
 *
 * Promises: pure; what is not revealed is not in what comes out, nor can it be worked out from the
 * points that are. A hidden test never shows its source, and has no token, since students have no
 * such scenario.
 * Read next: docs/policy.md, "What students see".
 */
import {definedFields} from '../../host/json';
import {NEEDS_BETTER_SANDBOX, waitsForSandbox} from '../grader/sandbox/sandbox-identity';
import {withoutConfirmations} from '../points/confirmations';
import {gradedExtras} from '../points/extras';
import {exactPoints, pointsByHand, roundPoints, sumOf} from '../points/grade';
import type {CappedPart, Grade, LabGrade, ScenarioGrade, StaffComment} from '../points/grade';
import type {Attempt, LabAccount} from '../points/lab-account';
import type {Visibility} from '../points/policy';
import {inSafetyOrder} from '../points/safety';
import {findAnswered, findMistakes} from './mistakes';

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
 * @param seen the tests that may be seen by now.
 */
export function feedbackOf(grade: Grade, seen: ReadonlySet<Visibility> = IN_THE_END): Grade {
  const whole = revealed(grade, seen);
  if (whole.labs.every(lab => lab.scenarios.every(one => seen.has(one.visibility)))) return whole;
  const labs = whole.labs.map(lab => seenOf(lab, seen));
  const late = whole.late.map(one => {
    const seenPoints = labs.find(lab => lab.lab === one.lab)?.points ?? 0;
    // A share of all earned points would give away those of the unseen tests.
    const max = one.penalty?.of === 'earned'
      ? roundPoints(one.penalty.share * seenPoints) : seenPoints;
    return {...one, points: Math.min(one.points, max)};
  });
  const parts = [...labs, ...gradedExtras(whole)];
  const points = roundPoints(sumOf(parts, 'points'));
  const unseen = sum(whole.labs.map((lab, n) => lab.pointsMost - labs[n]!.pointsMost));
  const lost = sumOf(late, 'points') + whole.typePenalty -
    pointsByHand({...whole, labs, late});
  return {
    ...whole, labs, late, points, pointsMost: roundPoints(whole.pointsMost - unseen),
    total: whole.override?.points ?? Math.max(0, roundPoints(points - lost)),
  };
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
  let hidden = 0;
  return {
    ...comments.length === 0 ? {} : {comments},
    ...grade, slips: grade.slips.map(slipForStudent),
    ...definedFields({accounts: grade.accounts?.map(account => accountForStudent(account, seen))}),
    labs: grade.labs.map(({pastedCode: _forStaff, ...lab}) => withBroken(withSeenLabs(lab, seen),
      lab.scenarios.map(one => toldOf(one, one.isHidden ? ++hidden : 0, seen)))),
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
    .flatMap(lab => findAnswered(comment, findMistakes(lab))?.failures ?? [])
    .some(({reveal, visibility}) => reveal !== 'nothing' && seen.has(visibility));
}

/** An earlier lab is called broken only if the student may see a test that says so. */
function withSeenLabs(lab: LabGrade, seen: ReadonlySet<Visibility>): LabGrade {
  const brokenEarlier = lab.brokenEarlier
    ?.filter(({visibilities}) => visibilities.every(visibility => seen.has(visibility)));
  return {...lab, ...definedFields({brokenEarlier})};
}

/** Names only those broken rules that the scenarios tell of. */
function withBroken(
  {safetyBroken: _ofAll, ...lab}: LabGrade, scenarios: readonly ScenarioGrade[],
): LabGrade {
  const broken = inSafetyOrder(scenarios.flatMap(({broke = []}) => broke));
  return {...lab, scenarios, ...broken.length === 0 ? {} : {safetyBroken: broken}};
}

/** As if there were no other tests, also where an unsafe lab earns only so much. */
function seenOf(lab: LabGrade, seen: ReadonlySet<Visibility>): LabGrade {
  const scenarios = lab.scenarios.filter(one => seen.has(one.visibility));
  if (scenarios.length === lab.scenarios.length) return lab;
  const {capped, handIns: _ofAll, ...rest} = withBroken(lab, scenarios);
  const caps = capsAmong(lab, scenarios);
  const earned = capped === undefined ? sumOf(scenarios, 'points')
    : sum(scenarios.map(worthIfPassed));
  const points = roundPoints(earned - sum(caps.map(cap => cap.points - cap.atMost)));
  const parts = caps.map(({part, points: before, atMost}) =>
    ({part, points: roundPoints(before), atMost: roundPoints(atMost)}));
  return {
    ...rest, points, ownPoints: points, standInPoints: null,
    pointsMost: roundPoints(sumOf(scenarios, 'pointsMost')),
    ...caps.length === 0 ? {} : {
      capped: {
        points: roundPoints(earned), atMost: points, ...capped?.parts === undefined ? {} : {parts},
      },
    },
    scenarios: capped === undefined ? scenarios : scenarios.map(one => {
      const cap = caps.find(({part}) => isInPart(one, part, lab));
      const factor = cap === undefined ? 1 : cap.atMost / cap.points;
      return {...one, points: exactPoints(worthIfPassed(one) * factor)};
    }),
  };
}

/** The caps that would take points if the lab had only these scenarios. Nothing is rounded. */
function capsAmong(lab: LabGrade, scenarios: readonly ScenarioGrade[]): readonly CappedPart[] {
  const {capped} = lab;
  if (capped === undefined) return [];
  const worthOf = (some: readonly ScenarioGrade[]): number => sumOf(some, 'pointsMost');
  return (capped.parts ?? [{part: '', ...capped}]).flatMap(({part, atMost: ofAll}) => {
    const all = lab.scenarios.filter(one => isInPart(one, part, lab));
    const seen = all.filter(one => scenarios.includes(one));
    const points = sum(seen.map(worthIfPassed));
    const atMost = worthOf(seen) * ofAll / worthOf(all);
    const isUnsafe = seen.some(({broke}) => broke !== undefined);
    return isUnsafe && atMost < points ? [{part, points, atMost}] : [];
  });
}

/** A cap without parts covers the whole lab. */
function isInPart({part = ''}: ScenarioGrade, letter: string, {capped}: LabGrade): boolean {
  return capped?.parts === undefined || part === letter;
}

function worthIfPassed({verdict, pointsMost}: ScenarioGrade): number {
  return verdict === 'passed' ? pointsMost : 0;
}

/** @param number of a hidden test, among the submission's. */
function toldOf(
  scenario: ScenarioGrade, number: number, seen: ReadonlySet<Visibility>,
): ScenarioGrade {
  const {
    text, card, picture, recording, token, seedFailed, cause, broke, rule, form, reason, isRuleOnly,
    isLucky, isMasked, ...verdict
  } = scenario;
  if (scenario.reveal === 'nothing') return bare(verdict, number);
  // The text of such an error quotes the test's code.
  if (scenario.isHidden && cause === 'grader') {
    return {...verdict, ...definedFields({broke}), cause, reason: NOT_JUDGED};
  }
  const claim = {
    ...verdict, ...definedFields({cause, reason, broke, rule, form, isRuleOnly, isLucky}),
    // The summary counts these tests, and no platform holds it back.
    ...seen.has(scenario.visibility) ? definedFields({isMasked}) : {},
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

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, one) => total + one, 0);
}
