/**
 * Settles a grade for each student of a class, and remembers whose it is.
 *
 * A run without a course shows the equal grades of partners as one result, and so does the page in
 * a group's feedback.zip.
 * Promises: a group's result decides no points, because each member's grade is settled first.
 * Read next: student-grade.ts; reports/formats/shared-feedback.ts, for partners whose grades
 * differ.
 */
import {isDeepStrictEqual} from 'node:util';
import type {Grade} from '../../grade/model/grade';
import type {Person} from '../people/register';
import {studentsAmong} from '../people/standings';
import type {Standing} from '../people/standings';
import {gradeOf} from './student-grade';
import type {Class} from './student-grade';

export class GradeBook {
  private readonly standingsByGrade = new WeakMap<Grade, readonly Standing[]>();

  constructor(private readonly of: Class, private readonly standings: readonly Standing[]) {}

  readonly standingOf = (grade: Grade): Standing => this.listStandings(grade)[0]!;

  readonly peopleOf = (grade: Grade): readonly Person[] =>
    this.listStandings(grade).map(({person}) => person);

  readonly findGroupResult = (members: readonly Grade[]): Grade | undefined => {
    const [first, ...others] = members;
    if (first === undefined || others.length === 0) return first;
    const {constantTeam, teamName: submission} = this.standingOf(first);
    const isEqual = (other: Grade): boolean =>
      this.standingOf(other).constantTeam === constantTeam &&
      isDeepStrictEqual(withoutStudent(other), withoutStudent(first));
    if (members.length < constantTeam.length || !others.every(isEqual)) return undefined;
    if (members.some(member => this.hasOwnPoints(member))) return undefined;
    const standings = constantTeam.map(person => this.of.people.standingOf(person)!);
    const result = asGroupResult(first, {submission, students: studentsAmong(constantTeam)});
    return this.remember(result, standings);
  };

  /** @param unchanged has the grades that need not be settled again. */
  settleAll(unchanged?: ReadonlyMap<Person, Grade>): readonly Grade[] {
    const grades = this.standings.map(standing =>
      this.remember(unchanged?.get(standing.person) ?? gradeOf(standing, this.of), [standing]));
    if (this.of.isCourse) return grades;
    return [...Map.groupBy(grades, grade => this.standingOf(grade).constantTeam).values()]
      .flatMap(members => this.findGroupResult(members) ?? members)
      .sort((a, b) => (a.submission < b.submission ? -1 : 1));
  }

  private hasOwnPoints(grade: Grade): boolean {
    const {adjustments = [], columns} = grade;
    return columns !== undefined || adjustments.some(({points}) => points !== 0) ||
      this.of.extras.hasOwnLine(this.standingOf(grade).person);
  }

  private remember(grade: Grade, standings: readonly Standing[]): Grade {
    this.standingsByGrade.set(grade, standings);
    return grade;
  }

  private listStandings(grade: Grade): readonly Standing[] {
    const standings = this.standingsByGrade.get(grade);
    if (standings === undefined) throw new Error(`${grade.submission} is no grade of this class`);
    return standings;
  }
}

/** Gives a member's grade the name and the students of her group's result. */
export function asGroupResult(
  grade: Grade, {submission, students = []}: Pick<Grade, 'submission' | 'students'>,
): Grade {
  return {...grade, submission, ...students.length > 1 && {student: students[0]!, students}};
}

/** A lab's account names the members, with the student herself first. */
function withoutStudent(grade: Grade): object {
  return {...grade, submission: undefined, student: undefined, accounts: undefined};
}
