/**
 * Finds the marks that an upload has met in Moodle and left alone, because somebody else set them.
 *
 * Promises: the item withholds nothing, because the upload never replaces such a mark. It ends when
 * the points agree, when a later upload no longer meets the mark, or by a confirmation.
 * Read next: moodle/sent-grades.ts, which records them; course/course-upload.ts.
 */
import {shellWord} from '../../../system/shell-option';
import {sortGiven} from '../../journal/given';
import {gradebookPoints, roundPoints} from '../../../grade/model/grade';
import type {Grade} from '../../../grade/model/grade';
import {oneLine} from '../../model/plain-text';
import {labLines, sumOfLines} from '../../../grade/model/score-sheet';
import type {Person} from '../../people/register';
import type {ClassGrades} from '../../points/class-grades';
import type {Item, Subject} from '../../reports/items/item';
import {asHarmless, listingItem, unlessConfirmed} from '../../reports/items/make';

interface Mark {
  readonly lab: number;
  readonly points: number;
}

export function findOthersMarks(grades: ClassGrades): readonly Item[] {
  return [...readMarks(grades)].flatMap(([lab, pointsByPerson]) => {
    const subjects = [...pointsByPerson]
      .flatMap(([person, points]) => describeMark(person, {lab, points}, grades));
    return asHarmless(listingItem(`Somebody else has marked lab ${lab} in Moodle`, subjects,
      'marks-stay', `After any of these choices, run: course upload ${lab}`));
  });
}

/** Returns the command after which her points equal the mark. A lab without points has none. */
export function writeTakeOver(grade: Grade, {lab, points}: Mark): string | undefined {
  if (gradebookPoints(grade, lab) === undefined) return undefined;
  // An adjustment must first make up for the points that were raised to 0.
  const lines = labLines(grade, lab).filter(({kind}) => kind !== 'floor');
  const difference = roundPoints(points - sumOfLines(lines));
  if (difference === 0) return undefined;
  const {id, email, name} = grade.student ?? {};
  // A partner's grade has a title such as 'otters (Eva Novak)', which no command takes.
  const word = id ?? email ?? name ?? grade.submission;
  return `course adjust ${shellWord(oneLine(word))} ${lab} ${difference > 0 ? '+' : ''}${
    difference} "marked in Moodle"`;
}

function readMarks(grades: ClassGrades): ReadonlyMap<number, ReadonlyMap<Person, number>> {
  const marksByLab = new Map<number, Map<Person, number>>();
  const lines = grades.journal?.given.filter(line => line.students?.some(({found}) => found)) ?? [];
  for (const {who, found} of sortGiven(lines).flatMap(({students = []}) => students)) {
    if (found === undefined) continue;
    const pointsByPerson = marksByLab.getOrInsert(found.lab, new Map());
    for (const person of who.flatMap(reference => grades.people.find(reference))) {
      if (found.points === undefined) pointsByPerson.delete(person);
      else pointsByPerson.set(person, found.points);
    }
  }
  return marksByLab;
}

function describeMark(person: Person, mark: Mark, grades: ClassGrades): readonly Subject[] {
  const {lab, points} = mark;
  const grade = grades.gradeOf(person);
  if (grade === undefined || grade.held !== undefined) return [];
  const own = gradebookPoints(grade, lab);
  if (own === roundPoints(points)) return [];
  const command = writeTakeOver(grade, mark);
  const detail = `${points} in Moodle, ${own ?? 'no grade'} here` +
    (command === undefined ? '' : `. To take it over: ${command}`);
  const {submission} = grade;
  return unlessConfirmed({submission, shown: submission, detail, labs: [lab]},
    {kind: 'mark in Moodle', people: [person], facts: [points, own]}, grades);
}
