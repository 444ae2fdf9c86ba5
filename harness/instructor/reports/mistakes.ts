/**
 * Names the mistakes that a student has made, and ranks them for a class.
 */
import {groupedBy} from '../../system/grouped-by';
import type {Grade, LabGrade, ScenarioGrade} from '../points/grade';
import {gradedSymptom} from './graded-problems';

/** The failures of one student's lab that have the same name. */
export interface OwnMistake {
  /** The lab and the rule, such as '4/counts-its-own-term'. A regrade keeps it. */
  readonly id: string;
  readonly failures: readonly ScenarioGrade[];
}

export interface ClassMistake {
  readonly id: string;
  /** One sentence for staff. It may quote a hidden test. */
  readonly title: string;
  /** Everybody who made it. */
  readonly grades: readonly Grade[];
}

/** The result depends on this lab's failures alone. The worst mistake comes first. */
export function findMistakes(lab: LabGrade): readonly OwnMistake[] {
  const failures = lab.scenarios
    .filter(({verdict, cause}) => verdict === 'failed' && cause !== 'grader');
  const groups = groupedBy(failures, test => `${lab.lab}/${gradedSymptom(lab.lab, test).rule}`);
  return [...groups].map(([id, own]) => ({id, failures: own}));
}

/** The most common mistake comes first. */
export function rankClassMistakes(grades: readonly Grade[], lab: number): readonly ClassMistake[] {
  const made = grades.flatMap(grade => grade.labs.filter(own => own.lab === lab)
    .flatMap(findMistakes).map(mistake => ({grade, mistake})));
  return [...groupedBy(made, ({mistake}) => mistake.id)]
    .map(([id, own]) => ({
      id, title: own[0]!.mistake.failures[0]!.title, grades: own.map(({grade}) => grade),
    }))
    .sort((a, b) => b.grades.length - a.grades.length);
}
