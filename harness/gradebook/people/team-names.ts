/**
 * Renames the declared teams whose names tell a forgotten student, such as 's17+s18'.
 *
 * Promises: the journal and the files of teams get the same new name.
 * Read next: upkeep/forget.ts; course-folder/forget-files.ts; forgotten-filter.ts.
 */
import type {Member} from '../journal/journal';
import type {SoughtStudent} from './forgotten-student';

export function isTellingName(name: string, student: SoughtStudent): boolean {
  return student.withoutMentions(name) !== name;
}

/** @param members a class list that no longer has the student. */
export function withoutTellingTeams(
  members: readonly Member[], isTelling: (name: string) => boolean,
): readonly Member[] {
  const rename = (lab: string, name: string): string => {
    if (!isTelling(name)) return name;
    return `team of ${members.find(({teams}) => teams?.[lab] === name)!.name}`;
  };
  return members.map(member => {
    if (member.teams === undefined) return member;
    const teams = Object.entries(member.teams).map(([lab, name]) => [lab, rename(lab, name)]);
    return {...member, teams: Object.fromEntries(teams) as Record<string, string>};
  });
}
