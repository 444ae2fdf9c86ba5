/**
 * Notes on how the submissions of a course fit its class list and its policy.
 *
 * Read next: course-status.ts; people/people.ts.
 */
import {settledPoints, studentsOf} from '../points/grade';
import {worthOf} from '../points/policy';
import type {ClassGrades} from '../points/class-grades';
import {namedStudents} from '../journal/acts';
import {nameList} from '../people/name-list';
import {studentLabel} from '../points/point-changes';
import {findUnknownTimes} from '../points/unknown-times';
import type {UnknownTime} from '../points/unknown-times';
import {naming, notesOnStudents} from '../people/who-is-who';
import {findLab} from '../../scenario/labs';
import {groupedBy} from '../../system/grouped-by';

const IF_WRONG = 'if one is wrong, grade again with --roster';
const RESTORED_IDS =
  'A spreadsheet seems to have changed ids in students.csv, so the earlier ones still count';

/** @param names of the submissions that a run has just graded. */
export function notesOnClass(grades: ClassGrades, names?: ReadonlySet<string>): readonly string[] {
  const {listed, removed, everybody} = grades.people;
  const graded = [...everybody].filter(([, own]) => own.some(name => names?.has(name) !== false));
  const withActs = grades.acts.flatMap(namedStudents).flatMap(who => grades.people.find(who));
  const owners = new Set([...[...grades.people.owners.values()].flat(), ...withActs]);
  const labels = (isMeant: (person: typeof graded[number][0]) => boolean): readonly string[] =>
    graded.filter(([person]) => owners.has(person) && isMeant(person))
      .map(([person, own]) => studentLabel(person, own));
  const strangers = labels(person => !listed.has(person) && !removed.has(person));
  return [
    ...listed.size === 0 ? ['students.csv lists nobody, so the class is whoever has handed in']
      : naming('Handed in, but not in students.csv', strangers)
        .map(line => `${line}. Add them there, or name their students with --roster`),
    ...naming('Taken off students.csv, and so in no report', labels(person => removed.has(person))),
    ...names === undefined ? [] : notesOnSuggestions(grades, names),
    ...naming(RESTORED_IDS,
      grades.people.restoredIds.map(({listed: saved, id}) => `${id} (now ${saved})`)),
    ...notesOnStudents(grades.run.policy,
      grades.grades.map(grade => ({names: grades.namesOf(grade), students: studentsOf(grade)})),
      grades.people.currentIds),
  ];
}

/** @param isMeant chooses the hand-ins. By default all are listed. */
export function notesOnUnknownTimes(
  grades: ClassGrades, isMeant: (unknown: UnknownTime) => boolean = () => true,
): readonly string[] {
  const byGuess = groupedBy(findUnknownTimes(grades).filter(isMeant), ({hasExtension}) =>
    (hasExtension ? 'their extension was assumed to cover it' : 'the least lateness was assumed'));
  return [...byGuess].flatMap(([guess, handIns]) => naming(
    `Canvas marks these late but gives no time, so ${guess} (give the times with --roster or --at)`,
    handIns.map(({grade, lab}) => `${grade.submission} (lab ${lab})`)));
}

/** More than a lab's points may be a bonus, or an adjustment that was entered twice. */
export function notesOnExcess({grades, run: {policy}}: ClassGrades): readonly string[] {
  const excess = grades.flatMap(grade => [...new Set(grade.adjustments?.map(({lab}) => lab))]
    .flatMap(lab => {
      const [points = 0, worth] = [settledPoints(grade, lab), worthOf(policy, findLab(`${lab}`))];
      return points <= worth ? []
        : `${grade.submission} has ${points} of ${worth} points in lab ${lab}`;
    }));
  return excess.length === 0 ? [] : [`With adjustments, ${nameList(excess)}`];
}

/** A bonus needs a look only if the same points were entered twice for the same reason. */
export function notesOnDoubledBonus(classGrades: ClassGrades): readonly string[] {
  const grades = classGrades.grades.map(grade => {
    const {adjustments = []} = grade;
    const alike = groupedBy(adjustments, ({lab, points, reason}) => `${lab} ${points} ${reason}`);
    const doubled = [...alike.values()].filter(group => group.length > 1).flat();
    const labs = new Set(doubled.map(({lab}) => lab));
    return {...grade, adjustments: adjustments.filter(({lab}) => labs.has(lab))};
  });
  return notesOnExcess({...classGrades, grades})
    .map(note => `${note}. The same adjustment was entered twice (see: course history)`);
}

/** A name alone is only a suggestion, so the instructor gets to see each match. */
export function notesOnSuggestions(
  {people}: ClassGrades, names: ReadonlySet<string>,
): readonly string[] {
  const newest = new Map(people.sightings.parts.map(part => [part.handIn.submission, part]));
  const graded = [...newest].filter(([name]) => names.has(name));
  const matches = graded.flatMap(([name, {handIn, sighting}]) => {
    const owners = people.owners.get(handIn) ?? [];
    const isByName = sighting.isSuggested === true ||
      sighting.isCarriedOver === true && owners.length > 1 ||
      owners.some(({matchedByName}) => matchedByName.has(name));
    return isByName ? [`  ${name}: ${owners.map(one => studentLabel(one, [])).join(', ')}`] : [];
  });
  // A platform's account is the same student's in every lab.
  const carried = graded.filter(([, {sighting: {isCarriedOver, students, account}}]) =>
    isCarriedOver === true && students.length === 1 && account === undefined);
  return [
    ...naming(`The same students as under these names in another lab (${IF_WRONG})`,
      carried.map(([name]) => name)),
    ...matches.length === 0 ? [] : [`Matched by name alone (${IF_WRONG}):`, ...matches],
  ];
}
