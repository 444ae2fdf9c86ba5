/**
 * Reads one file of teams, which may be typed by hand or be Canvas's or Moodle's export of groups.
 *
 * Promises: a stranger's line is refused, and so is a student in two teams. Only an export may list
 * strangers without a team, because Moodle also lists the staff.
 * Read next: course-teams.ts, which adds the teams to the class list.
 */
import path from 'node:path';
import {readGivenFile} from '../inputs/lists/given-file';
import {ListMistake} from '../inputs/lists/list-mistake';
import {canvasNumber} from '../inputs/lists/saved-ids';
import {Table} from '../inputs/lists/table';
import {titleKey} from '../inputs/lists/titles';
import type {Member} from '../journal/journal';
import type {Student} from '../../grade/model/grade';
import {groupKey} from '../model/group-names';
import {oneLine} from '../model/plain-text';
import {withLogins} from '../people/class-lookup';
import {certainKeysOf, PLACEHOLDER} from '../people/identity-keys';
import {cellsOfStudent, Resolver} from '../people/resolver';
import {studentLabel} from '../people/student-label';
import {isStudentTitle, namingColumns, studentsInTable} from './class-list';

export interface TeamLine {
  /** The position among the table's rows. */
  readonly row: number;
  readonly member: Member;
  /** Absent for a student who works alone. */
  readonly team: string | undefined;
  readonly canvasId: string | undefined;
}

/** Lines that count as they are written, but may be meant otherwise. */
export interface TeamSlip {
  /** A 'team of one' is only a doubt once one of the members has missed a lab. */
  readonly kind: 'extra cells' | 'team for singles' | 'no pairs' | 'team of one';
  /** The file and the line: 'pairs.csv:4'. */
  readonly place: string;
  readonly fault: string;
  readonly members: readonly Member[];
  readonly labs: readonly number[];
}

/** The first title that a file has counts, because `group` may also be a tutor group. */
const TEAM_TITLES = ['team', 'team name', 'pair', 'group_name', 'group', 'Gruppe'];
const CANVAS_USER = 'canvas_user_id';
/** Moodle lists all students without a group under such a name. */
const NO_GROUP = /^\[?(?:no group|not in a group|default group|keine gruppe|standardgruppe)\]?$/i;
const ALONE = /^(?:solo|alone|single|individual|self|unassigned|no(?:team|partner|pair)?|x|0)$/;

export class TeamsFile {
  /** The file as messages name it. */
  readonly shown: string;
  readonly table: Table;
  readonly teamColumn: number;
  private readonly isFromMoodle: boolean;
  private readonly isExport: boolean;

  /** @throws ListMistake */
  constructor(file: string) {
    this.shown = path.relative(process.cwd(), file);
    const hasStudents = (titles: readonly string[]): boolean =>
      titles.some(title => isStudentTitle(title) || titleKey(title) === titleKey(CANVAS_USER));
    const table = Table.read(readGivenFile(this.shown, 'list'),
      {what: this.shown, isHeader: hasStudents});
    this.table = table;
    this.isFromMoodle = table.columnOf('Grouping', 'Gruppierung') >= 0;
    this.isExport = this.isFromMoodle || table.columnOf(CANVAS_USER) >= 0;
    this.teamColumn = TEAM_TITLES.map(title => table.columnOf(title)).find(at => at >= 0) ?? -1;
    if (!hasStudents(table.header) || this.teamColumn < 0) {
      throw new ListMistake(`${this.shown}: it needs a column "id", "email" or "name", and a ` +
        'column "team", with one line for each student; it has ' +
        (oneLine(table.header.join(', ')) || 'no columns'));
    }
    const {id, accounts} = namingColumns(table);
    table.refuseRoundedIds(this.shown, [id, table.columnOf(CANVAS_USER), ...accounts]);
  }

  /** Returns the lines of the class's students. @throws ListMistake */
  readLines(members: readonly Member[], staff: readonly Member[] = []): readonly TeamLine[] {
    const resolver =
      new Resolver([...members, ...staff].map(member => [member, withLogins(member)]));
    const teams = this.readTeamNames();
    const lines = this.readStudents().flatMap((student, row) => {
      const team = teams[row];
      const member = this.findMember(student, {resolver, row, team});
      if (member === undefined || staff.includes(member)) return [];
      return {row, member, team, canvasId: student.canvasId};
    });
    this.refuseSecondTeams(lines);
    return lines;
  }

  findSlips(lines: readonly TeamLine[], labs: readonly number[]): readonly TeamSlip[] {
    const slips: TeamSlip[] = [];
    const add = (kind: TeamSlip['kind'], own: readonly TeamLine[], fault: string): void => {
      const place = `${this.shown}:${this.table.rows[own[0]?.row ?? 0]?.line ?? 1}`;
      slips.push({kind, labs, members: own.map(({member}) => member), place, fault});
    };
    const longRows = new Set(this.table.findLongRows());
    for (const line of lines.filter(({row}) => longRows.has(this.table.rows[row]!))) {
      add('extra cells', [line], 'it has more cells than the header');
    }
    const teams = [...Map.groupBy(lines.filter(({team}) => team), ({team}) => team!)];
    if (!teams.some(([, own]) => hasPartners(own))) {
      add('no pairs', [], 'no team has two members. Write one line for each student');
      return slips;
    }
    for (const [team, own] of teams) {
      const isForSingles = ALONE.test(groupKey(team));
      if (hasPartners(own) && isForSingles) add('team for singles', own, `"${team}" is one team`);
      if (hasPartners(own) || isForSingles || this.isExport) continue;
      // An empty cell in the next line may mean "as above".
      const below = lines.filter(line => line.row === own[0]!.row + 1 && line.team === undefined);
      add('team of one', [...own, ...below], `"${team}" has only one member, and work is missing`);
    }
    return slips;
  }

  private readStudents(): readonly Student[] {
    const column = this.table.columnOf(CANVAS_USER);
    return studentsInTable(this.table).map(({student, accounts}, row) => {
      const canvasId = canvasNumber(this.table.idCell(row, column));
      return {...student, logins: accounts, ...canvasId === '' ? {} : {canvasId}};
    });
  }

  /** A platform tells its groups apart exactly. In a typed file, 'Otters' is 'otters'. */
  private readTeamNames(): readonly (string | undefined)[] {
    const {table, teamColumn} = this;
    const numberColumn = table.columnOf('canvas_group_id');
    const namesByKey = new Map<string, string>();
    return table.rows.map((_, row) => {
      const cell = oneLine(table.cell(row, teamColumn)).normalize('NFC');
      const name = this.isFromMoodle ? unescapeHtml(cell) : cell;
      const number = table.idCell(row, numberColumn);
      if (number === '' && isNoTeam(name)) return undefined;
      const key = this.isExport ? `${name} ${number}` : groupKey(name);
      if (!namesByKey.has(key)) {
        const isTaken = [...namesByKey.values()].includes(name);
        namesByKey.set(key, isTaken ? `${name} (${number})` : name);
      }
      return namesByKey.get(key);
    });
  }

  private findMember(student: Student, {resolver, row, team}: {
    readonly resolver: Resolver<Member>; readonly row: number; readonly team: string | undefined;
  }): Member | undefined {
    const {canvasId, ...words} = student;
    const number = cellsOfStudent(canvasId === undefined ? {} : {canvasId});
    const cells = [...number, ...cellsOfStudent(words)];
    if (cells.length === 0) {
      // Moodle gives an empty group a line too.
      if (team === undefined || this.isFromMoodle) return undefined;
      throw this.mistake(row, `this line of "${team}" names no student`);
    }
    const {kind, people, cell, contradiction} = resolver.resolveLine(cells);
    if (contradiction !== undefined) throw this.mistake(row, contradiction);
    const [member] = people;
    const isByName = cell?.column === 'name';
    const isFound = kind === 'student' && !(isByName && isNamesake(member!, student));
    if (team === undefined && isFound) return member;
    if (team === undefined && this.isExport) return undefined;
    const label = oneLine(studentLabel({student}, student.logins ?? []));
    if (kind === 'several') {
      throw this.mistake(row, `"${label}" fits several students. Name one by id or e-mail`);
    }
    if (!isFound) {
      throw this.mistake(row, `"${label}" is not in students.csv. Correct this line, or remove ` +
        'it if the student has left');
    }
    if (certainKeysOf(member!.student ?? {}).length === 0) {
      throw this.mistake(row, `to be in a team, "${label}" needs an id or e-mail in students.csv`);
    }
    return member;
  }

  private refuseSecondTeams(lines: readonly TeamLine[]): void {
    const firstLines = new Map<Member, TeamLine>();
    for (const line of lines.filter(({team}) => team !== undefined)) {
      const first = firstLines.get(line.member) ?? line;
      firstLines.set(line.member, first);
      if (first.team === line.team) continue;
      throw this.mistake(line.row, `${studentLabel(line.member, [line.member.name])} is in ` +
        `"${line.team}", and on line ${this.table.rows[first.row]!.line} in "${first.team}". ` +
        (this.isFromMoodle ? 'Export only the grouping of the teams' : 'A student has one team'));
    }
  }

  private mistake(row: number, text: string): ListMistake {
    return new ListMistake(`${this.shown}:${this.table.rows[row]!.line}: ${text}`);
  }
}

/** Moodle escapes the names in a grouping's download, but not in its other lists. */
function unescapeHtml(name: string): string {
  return name.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');
}

function hasPartners(team: readonly TeamLine[]): boolean {
  return team.some(({member}) => member !== team[0]!.member);
}

/** A name of signs, such as an emoji, is a name. A dash is not. */
function isNoTeam(name: string): boolean {
  return NO_GROUP.test(name) || PLACEHOLDER.test(name) && !/\p{So}/u.test(name);
}

/** A line that only fits by its name is another student's if it has another number. */
function isNamesake({student: listed = {}}: Member, student: Student): boolean {
  return (['id', 'canvasId'] as const)
    .some(field => listed[field] !== undefined && student[field] !== undefined);
}
