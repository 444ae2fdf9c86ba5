/**
 * Follows Moodle's list of an assignment's grades, which alone has the unreleased ones.
 *
 * Moodle cannot give one student's entry. So after the first request, the list asks only for what
 * was saved since, because an upload looks at it twice for each student.
 * Read next: holdings.ts.
 */
import type {GradeAnswer} from './answers';
import type {Assignment} from './assignment';

/** A save may reach Moodle's database a moment after the time that it carries. */
const OVERLAP_SECONDS = 5;

export class GradeList {
  private readonly gradeByUser = new Map<number, GradeAnswer>();
  private newestSeconds = 0;

  constructor(private readonly assignment: Assignment) {}

  /** Returns each user's grade as it is now. @throws WrongUse */
  async read(): Promise<ReadonlyMap<number, GradeAnswer>> {
    const {site, id} = this.assignment;
    const since = Math.max(0, this.newestSeconds - OVERLAP_SECONDS);
    const {assignments} = await site.call('mod_assign_get_grades', {'assignmentids[0]': id, since});
    for (const grade of assignments.flatMap(({grades}) => grades)) {
      // Answers can overtake each other.
      const known = this.gradeByUser.get(grade.userid);
      if (known !== undefined && isOlder(grade, known)) continue;
      this.gradeByUser.set(grade.userid, grade);
      this.newestSeconds = Math.max(this.newestSeconds, grade.timemodified);
    }
    return this.gradeByUser;
  }
}

/** Looking at a student makes a grade without a grader, perhaps in the second of the save. */
function isOlder(grade: GradeAnswer, known: GradeAnswer): boolean {
  if (grade.timemodified !== known.timemodified) return grade.timemodified < known.timemodified;
  return grade.id === known.id && grade.grader < 0;
}
