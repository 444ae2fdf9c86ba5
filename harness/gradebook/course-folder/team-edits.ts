/**
 * Finds the graded submissions that an edit of the teams gives to other students.
 *
 * Somebody may overwrite the file of teams when the pairs change, which would rewrite earlier labs.
 * Promises: pure. A renamed team, or a student who has left the class, changes no owners.
 * Read next: course-journal.ts, which refuses to record such an edit; commands/items/team-items.ts.
 */
import {WrongUse} from '../../system/wrong-use';
import type {Member, RunLine} from '../journal/journal';
import {classListsIn, inTime} from '../journal/telling-runs';
import {areSamePeople, DeclaredTeams} from '../people/declared-teams';
import type {Source} from '../people/declared-teams';
import type {People} from '../people/people';
import type {Person} from '../people/register';

export interface OwnerChange {
  readonly submission: string;
  readonly lab: number;
  readonly before: readonly Person[];
  readonly after: readonly Person[];
  /** False if the lab had no teams before the edit. */
  readonly wasDeclared: boolean;
}

/** A student who returns to the class list changes the teams too, even if she now has none. */
export function mayChangeTeams(formerLists: readonly RunLine[], list: readonly Member[]): boolean {
  const lists = [...formerLists.map(({members}) => members), list];
  if (!lists.some(members => members.some(({teams}) => teams))) return false;
  return JSON.stringify(lists.at(-2)) !== JSON.stringify(list);
}

/** @param people the class after the edit. @param formerLists the class lists before it. */
export function findOwnerChanges(
  people: People, formerLists: readonly RunLine[], parts = people.sightings.parts,
): readonly OwnerChange[] {
  const former = new DeclaredTeams(formerLists, (member, list) => people.behind(member, list));
  const findOwners = (teams: DeclaredTeams, source: Source, lab: number): readonly Person[] =>
    teams.findOwners(source, lab).filter(person => !people.removed.has(person));
  const changes = new Map<string, OwnerChange>();
  for (const {handIn: {submission, assignment, at}, sighting} of parts) {
    const source = {sighting, named: people.register.peopleBehind(sighting), at};
    for (const lab of assignment) {
      const before = findOwners(former, source, lab);
      const after = findOwners(people.teams, source, lab);
      if (areSamePeople(before, after)) continue;
      const wasDeclared = former.isDeclared(lab);
      changes.set(`${lab} ${submission}`, {submission, lab, before, after, wasDeclared});
    }
  }
  return [...changes.values()].sort((a, b) => a.lab - b.lab);
}

/**
 * Finds the work that was graded with other teams, if nobody has accepted that. One clone may edit
 * the teams of a lab while another grades it, so that neither has a reason to stop.
 */
export function findUnseenOwnerChanges(people: People): readonly OwnerChange[] {
  const all = inTime(people.runs.filter(({isClassList}) => isClassList === true));
  if (!all.some(({members}) => members.some(({teams}) => teams))) return [];
  const own = classListsIn(all);
  const accepted = own.findLast(({hasNewOwners}) => hasNewOwners === true);
  const findList = ({at = '', mergedFrom}: RunLine): RunLine | undefined => {
    if (accepted !== undefined && accepted.at! >= at) return accepted;
    const earlier = all.filter(list => list.at! <= at);
    return earlier.findLast(list => list.mergedFrom === mergedFrom) ??
      earlier.findLast(list => own.includes(list));
  };
  const gradings = inTime(people.runs.filter(({isClassList}) => isClassList !== true));
  const partsByRun = Map.groupBy(people.sightings.parts, ({handIn: {at = '', assignment}}) =>
    gradings.findLast(run => (run.at ?? '') <= at && run.labs.includes(assignment[0]!)));
  return [...partsByRun].flatMap(([run, parts]) => {
    const list = run && findList(run);
    if (list === undefined || describeTeams(list) === describeTeams(own.at(-1)!)) return [];
    return findOwnerChanges(people, [...own.filter(other => other.at! < list.at!), list], parts);
  });
}

function describeTeams({members}: RunLine): string {
  return JSON.stringify(members.flatMap(({name, teams}) => (teams ? [name, teams] : [])));
}

export function summarizeOwnerChanges(changes: readonly OwnerChange[]): string {
  const labs = [...new Set(changes.map(({lab}) => lab))];
  const graded = labs.length === 1 ? `lab ${labs[0]}` : `labs ${labs.join(', ')}`;
  return `edit of the teams changes who owns graded work in ${graded}`;
}

/** @throws WrongUse if there are any. */
export function refuseOwnerChanges(changes: readonly OwnerChange[]): void {
  if (changes.length === 0) return;
  throw new WrongUse(`your ${summarizeOwnerChanges(changes)}. See its moves with course status. ` +
    'Then take it back, or accept it with: course report --anyway');
}
