/**
 * Finds the students of each submission for an exam, as the class list names them.
 *
 * An id or an email in the download or its roster counts first. Then come the submission's name,
 * the course's results, and a platform's name or number.
 * A submission that names one student is also her declared team's.
 * Promises: pure. A submission is reported if one of its students is not in the list.
 * Read next: exams/examinees.ts; people/class-lookup.ts.
 */
import type {Submission} from '../../grade/intake/submission';
import {findByWholeName, findInClassLists, indexClassList} from '../people/class-lookup';
import type {Member} from '../journal/journal';
import {studentsOf} from '../../grade/model/grade';
import type {Student} from '../../grade/model/grade';
import {findGroupNames} from '../model/group-names';
import type {Named} from '../points/named-entries';

export interface ExamStudents {
  readonly submissions: readonly Submission[];
  readonly strangers: readonly string[];
}

/** @param known are the students in the results, each with her newest submission's name first. */
export function withListedStudents(
  all: readonly Submission[], members: readonly Member[], known: readonly Named[],
): ExamStudents {
  const lists = [indexClassList(members)];
  const lookUp = (word: string): readonly Student[] | undefined =>
    (findInClassLists(lists, word) ?? findByWholeName(lists, word))?.students;
  const listed = members.flatMap(({student}) => student ?? []);
  const inList = ({id, email, canvasId, name}: Student): Student | undefined => {
    // A name is asked only where there is no id, because different ids are different people.
    const words = id === undefined ? [email, name] : [id];
    return listed.find(one => canvasId !== undefined && one.canvasId === canvasId) ??
      words.flatMap(word => (word === undefined ? [] : lookUp(word) ?? []))[0];
  };
  const strangers: string[] = [];
  const submissions = all.map(submission => {
    const {name} = submission;
    const stated = studentsOf(submission);
    const graded = known.filter(({names}) => names[0] === name).flatMap(({students}) => students);
    // Platforms name a group by its title or by one member's number, and give no id with either.
    const isSure = stated.some(({id, email}) => (id ?? email) !== undefined);
    const found = isSure ? stated : lookUp(name) ?? (graded.length > 0 ? graded : stated);
    if (found.length === 0 || !found.every(inList)) strangers.push(name);
    return withStudents(submission, found.map(student => inList(student) ?? student));
  });
  return {submissions, strangers};
}

/** A partner who has a submission of her own in the download is asked about that one. */
export function withDeclaredTeams(
  {submissions, strangers}: ExamStudents, members: readonly Member[], lab: number,
): ExamStudents {
  const teamByStudent = new Map(members.map(({student, teams}) => [student, teams?.[lab]]));
  const names = [...teamByStudent.values()].filter(name => name !== undefined);
  const seated = new Set(submissions.flatMap(studentsOf));
  const known = new Set<string>();
  const withTeams = submissions.map(submission => {
    const stated = studentsOf(submission);
    if (stated.length > 1) return submission;
    const own = stated.filter(student => teamByStudent.has(student));
    const [team, rival] = own.length > 0 ? [teamByStudent.get(own[0])]
      : findGroupNames(stated[0]?.name ?? submission.name, names);
    if (team === undefined || rival !== undefined) return submission;
    const partners = members.flatMap(({student}) => student ?? [])
      .filter(student => teamByStudent.get(student) === team && !seated.has(student));
    for (const partner of partners) seated.add(partner);
    if (partners.length > 0) known.add(submission.name);
    return withStudents(submission, [...own, ...partners]);
  });
  return {submissions: withTeams, strangers: strangers.filter(name => !known.has(name))};
}

function withStudents(submission: Submission, students: readonly Student[]): Submission {
  return students.length === 0 ? submission : {...submission, student: students[0]!, students};
}
