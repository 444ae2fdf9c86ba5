/**
 * Groups a class's failures by the mistake behind them, and adds up what each mistake cost.
 *
 * A mistake is known by the first test that it fails, because plain tests come before random ones.
 * A later failure belongs to it if most submissions that fail the first test fail the later one.
 * Promises: pure. The costs add up to the points that failures and the safety cap took.
 * Read next: talking-points.ts.
 */
import {withoutNames} from '../../../world/broken-rule';
import type {Grade, LabGrade, ScenarioGrade} from '../../points/grade';
import {shareOfCap} from '../remarks';
import {notLoaded} from './not-loaded';

export interface Mistake {
  readonly lab: LabGrade;
  /** The first failure, in the first submission that has the mistake. */
  readonly example: ScenarioGrade;
  /** The positions of the submissions in the class. */
  readonly positions: number[];
  /** The function to fix first, for each submission in which one is known. */
  readonly suspects: string[];
  /** This includes `lostToCap`. */
  lost: number;
  lostToCap: number;
}

/** An error of the grader is nobody's failure. */
export function failuresIn({scenarios}: LabGrade): readonly ScenarioGrade[] {
  return scenarios.filter(({verdict, cause}) => verdict === 'failed' && cause !== 'grader');
}

/**
 * One text for failures that differ only in numbers, values and names. Results of
 * earlier versions name no rule, and some verdicts have none: these are compared by their words.
 */
export function messageOf({rule, form, reason, title}: ScenarioGrade): string {
  return rule === undefined ? withoutNames(reason ?? title) : [rule, form].join(' ');
}

/** 'a server votes once in a term: it voted for nobody' is one row of a claim's table. */
export function claimOf({title}: ScenarioGrade): string {
  return title.split(': ', 1)[0]!;
}

/** The most costly comes first. A file that cannot be loaded says nothing about Raft. */
export function rankMistakes(
  grades: readonly Grade[], labs: readonly number[],
): readonly Mistake[] {
  return labs.flatMap(lab => mistakesInLab(grades, lab)).sort((a, b) => b.lost - a.lost);
}

function mistakesInLab(grades: readonly Grade[], number: number): readonly Mistake[] {
  const positionsBySymptom = new Map<string, Set<number>>();
  // A class may be graded by two kits that word a title differently. A name never changes.
  const claimsByName = new Map<string, string>();
  const failing = grades.flatMap((grade, position) => {
    const lab = grade.labs.find(graded => graded.lab === number);
    if (lab === undefined) return [];
    const failures = failuresIn(lab).filter(test => notLoaded(test) === undefined).map(test => {
      const claim = claimsByName.get(test.name) ?? claimOf(test);
      claimsByName.set(test.name, claim);
      const symptom = `${claim} ${test.rule ?? messageOf(test)}`;
      positionsBySymptom.set(symptom, (positionsBySymptom.get(symptom) ?? new Set()).add(position));
      return {test, symptom};
    });
    return [{lab, position, failures}];
  });
  const explains = (first: string, later: string): boolean => {
    const positions = [...positionsBySymptom.get(first)!];
    const others = positionsBySymptom.get(later)!;
    return 2 * positions.filter(position => others.has(position)).length > positions.length;
  };
  const mistakes = new Map<string, Mistake>();
  for (const {lab, position, failures} of failing) {
    const testsBySymptom = new Map<string, ScenarioGrade[]>();
    for (const {test, symptom} of failures) {
      const first = [...testsBySymptom.keys()].find(known => explains(known, symptom)) ?? symptom;
      testsBySymptom.set(first, [...testsBySymptom.get(first) ?? [], test]);
    }
    for (const [symptom, tests] of testsBySymptom) {
      const example = tests[0]!;
      const mistake = mistakes.get(symptom) ??
        {lab, example, positions: [], suspects: [], lost: 0, lostToCap: 0};
      mistakes.set(symptom, mistake);
      mistake.positions.push(position);
      const {fixFirst} = lab;
      if (fixFirst?.scenarios.includes(example.name) === true && !fixFirst.otherPlaces) {
        mistake.suspects.push(fixFirst.place.split(' (')[0]!);
      }
      const lostToCap = shareOfCap(lab, tests, [...testsBySymptom.values()]);
      mistake.lostToCap += lostToCap;
      mistake.lost += tests.reduce((sum, {pointsMost}) => sum + pointsMost, lostToCap);
    }
  }
  return [...mistakes.values()];
}
