/**
 * The labs from which rosters excuse each student.
 *
 * Promises: pure. The newest roster that speaks of a student counts. Her own line is for her alone,
 * and a group's line is for the owners of its submission.
 * Read next: points/reach.ts.
 */
import {isDeepStrictEqual} from 'node:util';
import type {HandIns} from '../journal/hand-ins';
import type {Member, PeopleLine, RunLine} from '../journal/journal';
import {inTime, runsWithMembers} from '../journal/telling-runs';
import type {People} from './people';
import type {Person} from './register';

interface RosterLine {
  readonly member: Member;
  readonly list: RunLine | PeopleLine;
  readonly labs: readonly number[];
}

type Excuses = ReadonlyMap<Person, readonly number[]>;

export function findRosterExcuses(
  people: People, journal: Pick<HandIns, 'runs' | 'lists'>,
): Excuses {
  return new Map(listRosterExcuses(people, journal).flatMap(excuses => [...excuses]));
}

/** Lists what each roster says, the newest last. */
export function listRosterExcuses(
  people: People, {runs, lists}: Pick<HandIns, 'runs' | 'lists'>, {withRepeats = false} = {},
): readonly Excuses[] {
  const partsByName = Map.groupBy(people.parts, ({handIn}) => handIn.submission);
  const findStudents = ({member, list, labs}: RosterLine): readonly Person[] => {
    const named = people.behind(member, list);
    if (named.length < 2) return named;
    const owners = (partsByName.get(member.name) ?? [])
      .filter(({handIn}) => handIn.assignment.some(lab => labs.includes(lab)))
      .flatMap(part => part.owners);
    const isSameTeam = named.some(person => owners.includes(person));
    return isSameTeam ? [...new Set(owners)] : named;
  };
  const excuses: Excuses[] = [];
  const known = new Set<Person>();
  const lastByName = new Map<string, RosterLine>();
  for (const list of inTime([...runsWithMembers(runs), ...lists])) {
    const ofList = new Map<Person, readonly number[]>();
    const decided = new Set<Person>();
    for (const member of list.members.filter(({excused}) => excused !== undefined)) {
      const line = {member, list, labs: (list.kind === 'run' ? list.labs : member.labs) ?? []};
      if (isCarriedOver(line, lastByName.get(member.name))) continue;
      lastByName.set(member.name, line);
      for (const person of findStudents(line)) {
        ofList.set(person, [...ofList.get(person) ?? [], ...member.excused!]);
        if (member.repeatsExcuse !== true || !known.has(person)) decided.add(person);
      }
    }
    // Another clone may have changed what a line repeats.
    excuses.push(new Map([...ofList].filter(([person]) => withRepeats || decided.has(person))));
    for (const person of decided) known.add(person);
  }
  return excuses;
}

/** Older kits copied a folder's excuses into each later run, whoever had that folder by then. */
function isCarriedOver({member, list, labs}: RosterLine, last: RosterLine | undefined): boolean {
  if (last === undefined || list.kind !== 'run' || list.hasOwnExcuses === true) return false;
  const isOfOtherLabs = !labs.some(lab => last.labs.includes(lab));
  return isOfOtherLabs && isDeepStrictEqual(member.excused, last.member.excused);
}
