/**
 * Adds the teams that course.json declares to the class list: `"teams": {"1-3": "pairs.csv"}`.
 *
 * Promises: a lab has one file at most. A student whom a file does not name works alone.
 * Read next: teams-file.ts; people/declared-teams.ts, which reads the teams from the journal.
 */
import fs from 'node:fs';
import path from 'node:path';
import {findGraded, UnknownLab} from '../../scenario/labs';
import {WrongUse} from '../../system/wrong-use';
import {counted} from '../../world/text-layout';
import {labNamesIn} from '../../handout/choice';
import {COURSE_FILE} from '../inputs/policy-file';
import type {Member} from '../journal/journal';
import {oneLine} from '../model/plain-text';
import type {ClassList} from './class-list';
import type {CourseFolder} from './course';
import {TeamsFile} from './teams-file';
import type {TeamLine, TeamSlip} from './teams-file';

/** Files by their labs, such as '1-3'. */
export type TeamsSetting = Readonly<Record<string, string>>;

export interface TeamRange {
  /** The key in the setting. */
  readonly range: string;
  readonly labs: readonly number[];
  /** An absolute path. */
  readonly file: string;
}

/** Returns absolute paths, also of files that are missing. */
export function listTeamFiles(
  {settings, folder}: Pick<CourseFolder, 'settings' | 'folder'>,
): readonly string[] {
  return [...new Set(Object.values(settings.teams ?? {}).map(name => path.resolve(folder, name)))];
}

/** @throws WrongUse */
export function readTeamRanges(setting: TeamsSetting, folder: string): readonly TeamRange[] {
  const rangeByLab = new Map<number, string>();
  return Object.entries(setting).map(([range, name]) => {
    const labs = readLabs(range);
    for (const lab of labs) {
      const other = rangeByLab.get(lab);
      if (other !== undefined) {
        throw mistakeInSetting(`lab ${lab} is in both "${other}" and "${range}"`);
      }
      rangeByLab.set(lab, range);
    }
    const file = path.resolve(folder, name);
    if (!fs.existsSync(file)) throw mistakeInSetting(`there is no file "${name}" for "${range}"`);
    return {range, labs, file};
  });
}

/** @throws WrongUse */
export function withTeams(list: ClassList, ranges: readonly TeamRange[]): ClassList {
  const members = new Map(list.members.map(member => [member, member]));
  const notes = new Set<string>();
  const teamSlips: TeamSlip[] = [];
  for (const {labs, file} of ranges) {
    const teamsFile = new TeamsFile(file);
    const lines = teamsFile.readLines(list.members, list.staff);
    for (const note of teamsFile.table.notes) notes.add(note);
    teamSlips.push(...teamsFile.findSlips(lines, labs));
    for (const line of lines) {
      members.set(line.member, withLine(members.get(line.member)!, line, labs));
    }
  }
  return {...list, members: [...members.values()], teamNotes: [...notes], teamSlips};
}

/** Returns a text for each range, such as 'labs 1-3: 41 teams of 2, 1 team of 9'. */
export function describeTeamSizes({settings, folder, classList}: CourseFolder): readonly string[] {
  return readTeamRanges(settings.teams ?? {}, folder).map(({range, labs}) => {
    const names = classList().members.flatMap(({teams}) => teams?.[labs[0]!] ?? []);
    const teams = Map.groupBy(names, name => name).values();
    const sizes = [...Map.groupBy([...teams], team => team.length)].sort(([a], [b]) => a - b)
      .map(([size, own]) => `${counted(own.length, 'team')} of ${size}`);
    return `${labs.length > 1 ? 'labs' : 'lab'} ${range}: ${sizes.join(', ') || 'no teams'}`;
  });
}

/** A download of Canvas names the uploader only by her number, which the class list may lack. */
function withLine(member: Member, {team, canvasId}: TeamLine, labs: readonly number[]): Member {
  const student = {...member.student};
  if (canvasId !== undefined) student.canvasId ??= canvasId;
  if (team === undefined) return {...member, student};
  const teams = Object.fromEntries(labs.map(lab => [lab, team]));
  return {...member, student, teams: {...member.teams, ...teams}};
}

function readLabs(range: string): readonly number[] {
  try {
    const names = labNamesIn(range.replace(/\s*[-–]\s*(?=\d)/g, '-'));
    return [...new Set(names.map(findWholeLab))];
  } catch (error) {
    if (!(error instanceof UnknownLab)) throw error;
    throw mistakeInSetting(`"${range}" is no range of labs such as "1-3": ${error.message}`);
  }
}

function findWholeLab(name: string): number {
  const {lab, part} = findGraded(name);
  if (part === undefined) return lab.number;
  throw new UnknownLab(`all parts of lab ${lab.number} have the same teams`);
}

function mistakeInSetting(text: string): WrongUse {
  return new WrongUse(oneLine(`${COURSE_FILE}: teams: ${text}`));
}
