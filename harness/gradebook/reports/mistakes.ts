/**
 * Ranks the mistakes of a class by the points that they cost.
 *
 * A mistake is a lab and a rule. So its id survives a regrade, and a comment can belong to it.
 * Promises: the costs of a lab's mistakes add up to the points that it would gain if they were all
 * fixed.
 * Read next: points/own-mistakes.ts; html/class/mistake-list.ts.
 */
import {UNREADABLE} from '../../scenario/errors/fault-watch';
import {addPoints, scorePart} from '../../scenario/points';
import {roundPoints} from '../../grade/model/grade';
import type {Grade, LabGrade, ScenarioGrade} from '../../grade/model/grade';
import {findMistakes} from '../points/own-mistakes';
import type {OwnMistake} from '../points/own-mistakes';
import {countStudents} from './lab-states';
import {shareOfCap} from './remarks';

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
  /** Each member counts, also in a group's one result. */
  readonly cost: number;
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
  const mistakes = [...Map.groupBy(made, ({id}) => id)].map(([id, cases]) => ({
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
