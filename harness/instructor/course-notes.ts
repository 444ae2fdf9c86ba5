/**
 * Notes on how the submissions of a course fit its class list and its policy.
 *
 * Read next: course-status.ts; grade/run/people.ts.
 */
import {settledPoints, studentsOf} from '../grade/grade';
import {worthOf} from '../grade/policy';
import type {ClassGrades} from '../grade/run/class-grades';
import {studentLabel} from '../grade/run/point-changes';
import {naming, notesOnStudents} from '../grade/run/who-is-who';
import {findLab} from '../scenario/labs';

/** @param names of the submissions that a run has just graded. */
export function notesOnClass(grades: ClassGrades, names?: ReadonlySet<string>): readonly string[] {
  const {listed, removed, everybody} = grades.people;
  const graded = [...everybody].filter(([, own]) => own.some(name => names?.has(name) !== false));
  const owners = new Set([...grades.people.owners.values()].flat());
  const labels = (isMeant: (person: typeof graded[number][0]) => boolean): readonly string[] =>
    graded.filter(([person]) => owners.has(person) && isMeant(person))
      .map(([person, own]) => studentLabel(person, own));
  return [
    ...listed.size === 0 ? ['students.csv lists nobody, so the class is whoever has handed in']
      : naming('Handed in, but not in students.csv',
        labels(person => !listed.has(person) && !removed.has(person))),
    ...naming('Taken off students.csv, and so in no report', labels(person => removed.has(person))),
    ...names === undefined ? [] : notesOnSuggestions(grades, names),
    ...notesOnStudents(grades.run.policy,
      grades.grades.map(grade => ({names: grades.namesOf(grade), students: studentsOf(grade)}))),
  ];
}

/** More than a lab's points may be a bonus, or an adjustment that was entered twice. */
export function notesOnExcess({grades, run: {policy}}: ClassGrades): readonly string[] {
  return grades.flatMap(grade => [...new Set(grade.adjustments?.map(({lab}) => lab))]
    .flatMap(lab => {
      const [points = 0, worth] = [settledPoints(grade, lab), worthOf(policy, findLab(`${lab}`))];
      return points <= worth ? []
        : `With adjustments, ${grade.submission} has ${points} of ${worth} points in lab ${lab}`;
    }));
}

/** A name alone is only a suggestion, so the instructor gets to see each match. */
export function notesOnSuggestions(
  {people}: ClassGrades, names: ReadonlySet<string>,
): readonly string[] {
  const newest = new Map(people.sightings.parts.map(part => [part.handIn.submission, part]));
  const matches = [...newest].filter(([name]) => names.has(name)).flatMap(([name, part]) => {
    const owners = people.owners.get(part.handIn) ?? [];
    const isByName = part.sighting.isSuggested === true ||
      owners.some(({matchedByName}) => matchedByName.has(name));
    return isByName ? [`  ${name}: ${owners.map(one => studentLabel(one, [])).join(', ')}`] : [];
  });
  return matches.length === 0 ? []
    : ['Matched by name alone (if one is wrong, grade again with --roster):', ...matches];
}
