/**
 * Names the mistakes that a student has made, and ranks them for a class.
 *
 * A mistake is a lab and a rule. So its id survives a regrade, and a comment can belong to it.
 * Promises: a student's mistakes follow from their own failures alone. The costs of a lab's
 * mistakes add up to the points that it would gain if they were all fixed.
 * Read next: rules/row.ts, which says how a title is worded; html/class/mistake-list.ts.
 */
import {groupIntoProblems} from '../../report/problems';
import type {Problem} from '../../report/problems';
import {RULE_TABLE} from '../../rules/table';
import {UNREADABLE} from '../../scenario/fault-watch';
import {addPoints, scorePart} from '../../scenario/points';
import {groupedBy} from '../../system/grouped-by';
import {roundPoints} from '../points/grade';
import type {Cause, Grade, LabGrade, ScenarioGrade, StaffComment} from '../points/grade';
import {gradedForm} from '../points/safety';
import {gradedSymptom} from './graded-problems';
import {countStudents} from './lab-states';
import {notLoaded} from './not-loaded';
import {shareOfCap} from './remarks';

/** The failures of one student's lab that have the same name. */
export interface OwnMistake {
  /** The lab and the rule, such as '4/counts-its-own-term'. A regrade keeps it. */
  readonly id: string;
  /** One sentence. It quotes the test if the rule has no title. */
  readonly title: string;
  readonly harm: Problem['harm'];
  /** The first of them is the one to tell. */
  readonly failures: readonly ScenarioGrade[];
}

export interface MadeMistake extends OwnMistake {
  readonly grade: Grade;
  readonly lab: LabGrade;
  /** True if it is the worst of the student's mistakes in this lab. */
  readonly isFirst: boolean;
  /** The points that fixing it adds once the worse ones are fixed, and its share of the cap. */
  readonly cost: number;
}

export interface ClassMistake extends Pick<OwnMistake, 'id' | 'title' | 'harm'> {
  readonly lab: number;
  /** Everybody who made it. */
  readonly grades: readonly Grade[];
  /** These are in the order of `grades`. */
  readonly cases: readonly MadeMistake[];
  /** Each member of a group counts, because a mark may split the group's row at any time. */
  readonly cost: number;
}

interface MistakeName {
  readonly name: string;
  readonly title: string;
}

/** A failure that one of these causes has ended may name no rule. */
const TITLES_BY_CAUSE: Partial<Record<Cause, string>> = {
  time: 'The code takes too long',
  memory: 'The code takes too much memory',
  output: 'The code prints or sends too much',
  process: 'The code ends its process',
  unconfirmed: 'A server behaves differently in a process of its own',
};
const FIRST_WORD = /^[A-Za-z]\w{0,40}/;

/** The result depends on this lab's failures alone. The worst mistake comes first. */
export function findMistakes(lab: LabGrade): readonly OwnMistake[] {
  // An error of the grader is nobody's failure.
  const failures =
    lab.scenarios.filter(({verdict, cause}) => verdict === 'failed' && cause !== 'grader');
  if (failures.length === 0) return [];
  const firstWithoutRule = failures.find(test => nameByRule(test) === undefined);
  const named = worstFirst(lab, failures).map(({test, harm}) =>
    ({test, harm, ...nameAmong(test, failures) ?? nameByTest(firstWithoutRule!)}));
  return [...groupedBy(named, ({name}) => name)].map(([name, own]) => ({
    id: `${lab.lab}/${name}`,
    title: own[0]!.title,
    harm: (own.find(({harm}) => harm === 'data') ?? own[0]!).harm,
    failures: own.map(({test}) => test),
  }));
}

/**
 * Mistakes are ranked by the students whose worst mistake they are, because the others often follow
 * from that one. Code that does not compile says nothing about Raft, and comes last.
 */
export function rankClassMistakes(
  grades: readonly Grade[], ...labs: readonly number[]
): readonly ClassMistake[] {
  const made = grades.flatMap(grade => grade.labs.filter(({lab}) => labs.includes(lab))
    .flatMap(lab => mistakesMadeIn(grade, lab)));
  const mistakes = [...groupedBy(made, ({id}) => id)].map(([id, cases]) => ({
    id, cases,
    title: cases[0]!.title,
    harm: (cases.find(({harm}) => harm === 'data') ?? cases[0]!).harm,
    lab: cases[0]!.lab.lab,
    grades: cases.map(({grade}) => grade),
    cost: cases.reduce((sum, {cost, grade}) => sum + cost * countStudents([grade]), 0),
    firstCount: countStudents(cases.filter(({isFirst}) => isFirst).map(({grade}) => grade)),
  }));
  return mistakes.sort((a, b) => Number(isNotCompiling(a)) - Number(isNotCompiling(b)) ||
    b.firstCount - a.firstCount || b.cost - a.cost || (a.id < b.id ? -1 : 1));
}

export function isNotCompiling({id}: Pick<OwnMistake, 'id'>): boolean {
  return id.endsWith(`/${UNREADABLE}`);
}

/**
 * Returns the student's mistake that a comment answers. A run on stand-ins does not tell a broad
 * rule's field, so a comment on any field may answer it.
 */
export function findAnswered(
  {mistake = ''}: StaffComment, mistakes: readonly OwnMistake[],
): OwnMistake | undefined {
  const lacksField = ({id, failures}: OwnMistake): boolean =>
    mistake.startsWith(`${id}/`) && failures.some(({isRuleOnly}) => isRuleOnly === true);
  return mistakes.find(({id}) => id === mistake) ?? mistakes.find(lacksField);
}

function mistakesMadeIn(grade: Grade, lab: LabGrade): readonly MadeMistake[] {
  const mistakes = findMistakes(lab);
  if (mistakes.length === 0) return [];
  const allFailures = mistakes.map(({failures}) => failures);
  const fixed = new Set<ScenarioGrade>();
  // A cap's stored figures are rounded per part, so they only say how to divide the exact loss.
  const shares = allFailures.map(failures => ({points: shareOfCap(lab, failures, allFailures)}));
  const lostToCap = scoreWithoutCap(lab, fixed) - lab.points;
  const scoreAfter = (fixedCount: number): number => {
    const open = addPoints(shares.slice(fixedCount));
    const stillLost = open === 0 ? 0 : lostToCap * open / addPoints(shares);
    // A student's points are rounded, so exact costs would not add up to the class's loss.
    return roundPoints(scoreWithoutCap(lab, fixed) - stillLost);
  };
  let score = scoreAfter(0);
  return mistakes.map((mistake, position) => {
    const scoreBefore = score;
    for (const test of mistake.failures) fixed.add(test);
    score = scoreAfter(position + 1);
    const cost = roundPoints(score - scoreBefore);
    return {...mistake, grade, lab, cost, isFirst: position === 0};
  });
}

/** Under step points, a failed test may cost nothing, or more than it is worth. */
function scoreWithoutCap({scenarios}: LabGrade, fixed: ReadonlySet<ScenarioGrade>): number {
  const tests = scenarios.map(test => ({
    points: test.pointsMost, part: test.part, step: test.step,
    verdict: fixed.has(test) ? 'passed' : test.verdict,
  }));
  return scorePart(tests, {}).uncapped;
}

/** Public tests come first, because students can run them. Then the order is that of a test run. */
function worstFirst(
  {lab, fixFirst}: LabGrade, failures: readonly ScenarioGrade[],
): readonly {readonly test: ScenarioGrade; readonly harm: Problem['harm']}[] {
  const explained = new Set(fixFirst?.scenarios);
  const explainedFirst =
    failures.toSorted((a, b) => Number(explained.has(b.name)) - Number(explained.has(a.name)));
  return groupIntoProblems(explainedFirst, test => gradedSymptom(lab, test))
    .flatMap(problem => problem.failures.map(test => ({test, harm: problem.harm})))
    .sort((a, b) => Number(a.test.isHidden) - Number(b.test.isHidden));
}

/** A failure on stand-ins has no form. It joins the student's only other mistake of its rule. */
function nameAmong(
  test: ScenarioGrade, failures: readonly ScenarioGrade[],
): MistakeName | undefined {
  if (test.isRuleOnly !== true) return nameByRule(test);
  const others = failures.filter(({rule, isRuleOnly}) => rule === test.rule && isRuleOnly !== true)
    .map(nameByRule);
  const isClear = new Set(others.map(other => other?.name)).size === 1;
  return isClear ? others[0] : nameByRule(test);
}

function nameByRule(test: ScenarioGrade): MistakeName | undefined {
  const {cause = 'rule'} = test;
  const rule = notLoaded(test) === undefined ? test.rule : UNREADABLE;
  if (rule === undefined) {
    const title = TITLES_BY_CAUSE[cause];
    return title === undefined ? undefined : {name: cause, title};
  }
  const row = RULE_TABLE.get(rule);
  const title = row?.title ?? nameByTest(test).title;
  const [word] = row?.isBroad === true ? FIRST_WORD.exec(gradedForm(test)) ?? [] : [];
  if (word === undefined) return {name: rule, title};
  return {name: `${rule}/${word}`, title: `${title} (${word})`};
}

/**
 * Some failures name no rule: those of older kits, and a course's own rules on stand-ins. All such
 * failures of a lab are one mistake, which is named after the first test's table.
 */
function nameByTest({name, title}: ScenarioGrade): MistakeName {
  // 'a server votes once in a term: it voted for nobody' is one row of a table.
  const [claim] = title.split(': ', 1);
  return {name: `test/${name.replace(/-\d+$/, '')}`, title: `The code fails the test “${claim}”`};
}
