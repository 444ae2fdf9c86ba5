/**
 * Finds the students whose total, maximum or scaled total version 5 of the rules has moved.
 *
 * Before that version a column ignored its lab, and no total was scaled. So the earlier numbers
 * follow from the journal, and need no reports.
 * Read next: course-folder/rules-change.ts, which records the moves.
 */
import {definedFields} from '../../host/json';
import {finalPoints} from '../../grade/model/grade';
import type {Grade} from '../../grade/model/grade';
import {scaleTotal} from '../../grade/model/score-sheet';
import type {MovedTotal} from '../journal/former-rules';
import type {ClassGrades} from './class-grades';
import {pointsByStudent} from './point-changes';

export function findCellMoves(grades: ClassGrades): readonly MovedTotal[] {
  const freeColumns = Object.fromEntries(Object.entries(grades.run.policy.columns ?? {})
    .map(([name, {lab: _lab, ...column}]) => [name, column]));
  const mayMove = grades.grades.filter(({excused, missed}) => (excused ?? missed) !== undefined);
  return pointsByStudent({...grades, grades: mayMove}).flatMap(({who, grade}) => {
    const former = grades.gradeWithColumns(grade, freeColumns);
    const [before, after] = [finalPoints(former), finalPoints(grade)];
    const maximum = former.pointsMost === grade.pointsMost
      ? undefined : {before: former.pointsMost, after: grade.pointsMost};
    const scaled = findScaledTotal(grade);
    const moves = definedFields({maximum, scaled: scaled === after ? undefined : scaled});
    if (before === after && Object.keys(moves).length === 0) return [];
    return {who, ...definedFields({before, after}), ...moves};
  });
}

function findScaledTotal(grade: Grade): MovedTotal['scaled'] {
  const scaled = scaleTotal(grade);
  return scaled === 'excused' || finalPoints(grade) !== undefined ? scaled : undefined;
}
