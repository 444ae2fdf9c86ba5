/**
 * Says whom a word or a line means, for commands, lists, marking sheets, rosters and the policy.
 *
 * An id, an e-mail or a login means that student, except in a column of submissions. A team's name
 * means its members in the lab. Without a lab, it means everybody who has ever used it.
 * Promises: pure. A word that fits several students is nobody's. It reports the cells of a line
 * that disagree, and the caller refuses new input or lists stored input.
 * Read next: student-index.ts, which compares the words; find-student.ts, for commands.
 */
import type {Student} from '../../grade/model/grade';
import {nameKey} from '../model/name-keys';
import {oneLine} from '../model/plain-text';
import {isFullName} from './identity-keys';
import {nameList} from './name-list';
import type {People} from './people';
import type {Person} from './register';
import {nameCopies} from './rosters/member-lines';
import {CERTAIN, StudentIndex} from './student-index';
import type {Ranks} from './student-index';
import {studentLabel} from './student-label';

/** `student` is any column that names a student. `number` has Canvas's numbers of users. */
export type Column = 'id' | 'email' | 'login' | 'number' | 'name' | 'student' | 'submission';

export interface Cell {
  readonly word: string;
  /** A word in a command or in the policy has no column. */
  readonly column?: Column | undefined;
}

export interface Context {
  readonly lab?: number | undefined;
  /** Also accepts a first name, the start of an e-mail, and an id that a spreadsheet changed. */
  readonly acceptsShortForms?: boolean;
}

/** One use of a submission's name. A student who works alone is a team of one. */
export interface TeamName<Item> {
  readonly name: string;
  readonly members: readonly Item[];
  readonly labs?: readonly number[];
}

export interface Meaning<Item> {
  readonly kind: 'student' | 'team' | 'several' | 'nobody';
  /** For `several`, these are the candidates, and the word means none of them. */
  readonly people: readonly Item[];
  /** True if the team's name was used in the lab that was asked for. */
  readonly isOfLab?: boolean;
  /** True if the name has had different members, and the lab has not decided between them. */
  readonly hasChangedMembers?: boolean;
}

/** A cell, and the students whom it means. */
export interface Claim<Item> {
  readonly cell: Cell;
  readonly people: readonly Item[];
}

export interface LineMeaning<Item> extends Meaning<Item> {
  /** The cell that has decided. */
  readonly cell?: Cell;
  /** A sentence that names two cells which mean different students. */
  readonly contradiction?: string | undefined;
}

const NAMES: Ranks = [['name'], ['joined name']];
const SHORT_FORMS: Ranks = [['mailbox'], ['part of name']];

/** A cell contradicts its line only as the kind of word that its column holds. */
const COLUMNS: Readonly<Record<Column, {readonly title: string; readonly ranks: Ranks}>> = {
  id: {title: 'the id', ranks: CERTAIN},
  email: {title: 'the e-mail', ranks: [['account']]},
  login: {title: 'the login', ranks: [['account']]},
  number: {title: 'the Canvas number', ranks: [['number']]},
  name: {title: 'the name', ranks: NAMES},
  student: {title: 'the word', ranks: [...CERTAIN, ['number'], ...NAMES]},
  submission: {title: 'the submission', ranks: []},
};

export class Resolver<Item> {
  private readonly studentByItem: ReadonlyMap<Item, Student>;
  private readonly students: StudentIndex<Item>;
  private readonly teams: StudentIndex<TeamName<Item>>;

  constructor(
    students: readonly (readonly [Item, Student])[], teams: readonly TeamName<Item>[] = [],
  ) {
    this.studentByItem = new Map(students);
    this.students = new StudentIndex(students);
    this.teams = new StudentIndex(teams.map(team => [team, {}, [team.name]]));
  }

  resolve({word, column}: Cell, {lab, acceptsShortForms}: Context = {}): Meaning<Item> {
    const shortForms = acceptsShortForms === true ? SHORT_FORMS : [];
    const own = this.findStudents(word, ranksBeforeTeams(column, shortForms));
    if (own.length > 0 || column === 'number') return asStudents(own);
    const uses = this.teams.find(word, [['submission']]);
    const team = asTeam(column === undefined ? withoutLookalikes(uses, word) : uses, lab);
    if (team.kind === 'team') return team;
    const others = this.findStudents(word, [...COLUMNS.student.ranks, ...shortForms]);
    if (others.length > 0 || acceptsShortForms !== true) return asStudents(others);
    const similar = this.students.findSimilar(word);
    return similar.length > 0 ? asStudents(similar) : asTeam(this.teams.findSimilar(word), lab);
  }

  /**
   * The first cell that means a student or a team decides. A line that names a team and one of its
   * members means the member.
   */
  resolveLine(cells: readonly Cell[], context: Context = {}): LineMeaning<Item> {
    const meanings = cells.map(cell => ({...this.resolve(cell, context), cell}));
    const first = meanings.find(({kind}) => kind === 'student' || kind === 'team');
    if (first === undefined) return meanings.find(({kind}) => kind === 'several') ?? asStudents([]);
    const meaning = meanings
      .find(({kind, people}) => kind === 'student' && first.people.includes(people[0]!)) ?? first;
    const stranger = this.findStranger(cells.filter(cell => cell !== first.cell), meaning.people);
    if (stranger === undefined) return meaning;
    return {...meaning, contradiction: `${this.describe(meaning)}, but ${this.describe(stranger)}`};
  }

  /** Finds the first cell that means other students, and none of those who are meant. */
  findStranger(cells: readonly Cell[], meant: readonly Item[]): Claim<Item> | undefined {
    for (const cell of cells) {
      const {word, column = 'student'} = cell;
      const people = column === 'submission'
        ? this.resolve(cell).people : this.findStudents(word, COLUMNS[column].ranks);
      const fits = meant.some(item => people.includes(item) || this.isOwnWord(word, item));
      if (people.length > 0 && !fits) return {cell, people};
    }
    return undefined;
  }

  /** Returns a clause such as 'the id "s2" means Kim Lee (s2)'. */
  describe({cell, people}: Claim<Item>): string {
    const labels = people.map(item =>
      studentLabel({student: this.studentByItem.get(item) ?? {}}, [cell.word]));
    return `${quoteCell(cell)} means ${oneLine(nameList(labels))}`;
  }

  /** 'Kim' is Kim Lee's own word, even if it is all that the list has of another student's name. */
  private isOwnWord(word: string, item: Item): boolean {
    const {name = ''} = this.studentByItem.get(item) ?? {};
    const parts = nameKey(name).split(' ');
    return nameKey(word).split(' ').every(part => parts.includes(part));
  }

  /** The letters of one word, such as 'Leeanna', may spell the name of Anna Lee by chance. */
  private findStudents(word: string, ranks: Ranks): readonly Item[] {
    const mayBeJoined = isFullName(word) || !/\p{Script=Latin}/u.test(word);
    return this.students
      .find(word, ranks.filter(kinds => mayBeJoined || !kinds.includes('joined name')));
  }
}

export function quoteCell({word, column = 'student'}: Cell): string {
  return `${COLUMNS[column].title} "${oneLine(word)}"`;
}

function ranksBeforeTeams(column: Column | undefined, shortForms: Ranks): Ranks {
  if (column === undefined) return CERTAIN;
  const {ranks} = COLUMNS[column];
  if (column === 'submission' || column === 'number') return ranks;
  return [...ranks, ...CERTAIN, ...column === 'name' ? shortForms : []];
}

function asStudents<Item>(people: readonly Item[]): Meaning<Item> {
  if (people.length === 0) return {kind: 'nobody', people};
  return {kind: people.length === 1 ? 'student' : 'several', people};
}

/** If 'kim' and 'Kim' are the folders of different students, the exact spelling decides. */
function withoutLookalikes<Item>(
  uses: readonly TeamName<Item>[], word: string,
): readonly TeamName<Item>[] {
  const meant = new Set(uses.filter(({name}) => name === word).flatMap(({members}) => members));
  return meant.size === 0 ? uses : uses.filter(({members}) => members.some(one => meant.has(one)));
}

/** A name that nobody has used in the lab is read as if there were no lab. */
function asTeam<Item>(all: readonly TeamName<Item>[], lab: number | undefined): Meaning<Item> {
  const ofLab = all.filter(({labs = []}) => lab !== undefined && labs.includes(lab));
  const teams = ofLab.length > 0 ? ofLab : all;
  const people = [...new Set(teams.flatMap(({members}) => members))];
  if (people.length === 0) return {kind: 'nobody', people};
  const hasChangedMembers =
    teams.some(({labs, members}) => labs !== undefined && members.length < people.length);
  return {kind: 'team', people, isOfLab: ofLab.length > 0, hasChangedMembers};
}

/** Lists the cells of a line, the surest first. */
export function cellsOfStudent(
  {id, email, canvasId, name, logins = []}: Student,
): readonly Cell[] {
  const cells: readonly (readonly [Column, string | undefined])[] = [
    ['id', id], ['email', email], ['number', canvasId],
    ...logins.map(login => ['login', login] as const), ['name', name],
  ];
  return cells.flatMap(([column, word]) => (word ? {word, column} : []));
}

/** Lists the names of all submissions, of their copies on Canvas, and of the declared teams. */
export function listTeamNames(
  {owners, teams}: Pick<People, 'owners' | 'teams'>,
): readonly TeamName<Person>[] {
  return [
    ...[...owners].map(([{submission, assignment}, members]) =>
      ({name: submission, members, labs: assignment})),
    ...[...owners].flatMap(([{submission, assignment}, team]) =>
      nameCopies(submission, team, ({student}) => student)
        .map(copy => ({...copy, labs: assignment}))),
    ...teams.all.map(({name, members, lab}) => ({name, members, labs: [lab]})),
  ];
}

/** Builds the resolver of everybody who was ever in the class. */
export function classResolver(
  people: People, moreTeams: readonly TeamName<Person>[] = [],
): Resolver<Person> {
  const everybody = [...people.everybody];
  const inLists = everybody.flatMap(([person, names]) =>
    names.map(name => ({name, members: [person]})));
  return new Resolver(everybody.map(([person]) => [person, person.student ?? {}]),
    [...listTeamNames(people), ...moreTeams, ...inLists]);
}
