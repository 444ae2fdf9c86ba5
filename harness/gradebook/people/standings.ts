/**
 * Gives each student a standing, which is the only unit of points.
 *
 * Promises: pure. A student has one standing, and no two standings have the same name.
 * Read next: people.ts, which finds the hand-ins; points/student-grade.ts.
 */
import type {HandIn} from '../journal/hand-ins';
import type {Student} from '../../grade/model/grade';
import type {Person} from './register';

/** One student's term. An anonymous or waiting sender counts as one student. */
export interface Standing {
  readonly person: Person;
  /** Reports call her by this name: the title, with her own name if others have that title too. */
  readonly name: string;
  /** The name of her newest submission, or of its declared team. */
  readonly title: string;
  /** Her submissions' names, the newest first. An older name that others now have is left out. */
  readonly names: readonly string[];
  /** Her hand-ins, the newest last. */
  readonly handIns: readonly HandIn[];
  /** This has her, and the partners with whom she has handed in everything. */
  readonly constantTeam: readonly Person[];
  /** Lists for staff, and a group's one result, call the constant team by this name. */
  readonly teamName: string;
  /** The names of other senders whose work may be hers. Only a roster can tell. */
  readonly maybeAlso: readonly string[];
}

type Work = Pick<Standing, 'title' | 'names' | 'handIns' | 'constantTeam'>;

const TELLING_KEYS = ['name', 'id', 'email', 'canvasId'] as const;

/** A policy's word about '01' is meant for the students who have that name now. */
export function makeStandings(all: readonly Work[]): readonly Standing[] {
  const newestNames = new Set(all.map(({names}) => names[0]));
  const workByTitle = Map.groupBy(all, ({title}) => title);
  const nameByPerson = new Map([...workByTitle].flatMap(([title, same]) => {
    const people = same.flatMap(({constantTeam}) => constantTeam);
    return people.map(person => [person, nameApart(title, person, people)] as const);
  }));
  return all.flatMap(work => {
    const names = work.names.filter((name, n) => n === 0 || !newestNames.has(name));
    const maybeAlso = work.constantTeam
      .flatMap(person => [...person.maybeAlso].flatMap(other => nameByPerson.get(other) ?? []));
    const teamName = workByTitle.get(work.title)!.length === 1
      ? work.title : nameByPerson.get(work.constantTeam[0]!)!;
    return work.constantTeam.map(person =>
      ({...work, person, name: nameByPerson.get(person)!, names, teamName, maybeAlso}));
  }).sort((a, b) => (a.name < b.name ? -1 : 1));
}

export function studentsAmong(people: readonly Person[]): readonly Student[] {
  return people.flatMap(({student}) => student ?? []);
}

function nameApart(title: string, person: Person, sharing: readonly Person[]): string {
  if (sharing.length < 2) return title;
  const isHersAlone = (key: keyof Student): boolean =>
    sharing.every(other => other === person || other.student?.[key] !== person.student?.[key]);
  const [word] = TELLING_KEYS.filter(isHersAlone).flatMap(key => person.student?.[key] ?? []);
  if (word !== undefined) return `${title} (${word})`;
  return person === sharing[0] ? title : `${title} (${sharing.indexOf(person) + 1})`;
}
