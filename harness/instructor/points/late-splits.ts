/**
 * Finds what students no longer share with a partner, because late work has split their group.
 *
 * Promises: no points change. The kit cannot know for whom an override or a hold was meant.
 * Read next: commands/guess-matters.ts, which lists them.
 */
import {versionsOf} from '../journal/versions';
import {hoursLate} from './calendar';
import type {ClassGrades} from './class-grades';
import type {Grade} from './grade';
import {deadlineFor} from './due-day';

export interface LateSplit {
  readonly submission: string;
  readonly lost: readonly string[];
}

export function findLateSplits(classGrades: ClassGrades): readonly LateSplit[] {
  const {grades, rowOf, people} = classGrades;
  const gradeByPerson = new Map(grades.flatMap(grade =>
    (rowOf(grade)?.people ?? []).map(person => [person, grade] as const)));
  return grades.flatMap(grade => {
    const owners = new Set(rowOf(grade)?.handIns.flatMap(handIn => people.ownersOf(handIn)));
    const partners = [...owners].flatMap(person => gradeByPerson.get(person) ?? []);
    const lost = partners.flatMap(partner => {
      const unshared = listUnshared(grade, partner);
      return unshared.length > 0 && isSplitByLateWork(grade, partner, classGrades) ? unshared : [];
    });
    return lost.length === 0 ? [] : [{submission: grade.submission, lost: [...new Set(lost)]}];
  });
}

function listUnshared(grade: Grade, partner: Grade): readonly string[] {
  const settings = (['override', 'held'] as const)
    .filter(setting => partner[setting] !== undefined && grade[setting] === undefined);
  const excuses = (partner.excused ?? [])
    .filter(lab => grade.excused?.includes(lab) !== true)
    .map(lab => `excused from lab ${lab}`);
  return [...settings, ...excuses];
}

function isSplitByLateWork(grade: Grade, partner: Grade, {rowOf, run}: ClassGrades): boolean {
  const areLate = (own: Grade, other: Grade): readonly boolean[] => {
    const apart = rowOf(own)!.handIns.filter(handIn => !rowOf(other)!.handIns.includes(handIn));
    return versionsOf(apart).flat().map(({found: {lab}, submittedAt = '', isTimeUnknown}) => {
      const ownDate = own.ownDueDates?.find(date => date.lab === lab);
      const dueAt = ownDate?.dueAt ?? run.policy.labs[lab]?.due ?? '';
      return isTimeUnknown === true || hoursLate(submittedAt, deadlineFor(dueAt, run.policy)) > 0;
    });
  };
  const verdicts = [...areLate(grade, partner), ...areLate(partner, grade)];
  return verdicts.length > 0 && verdicts.every(Boolean);
}
