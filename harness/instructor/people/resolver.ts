/**
 * Says whom a word or a line means, for commands, lists, marking sheets, rosters and the policy.
 *
 * An id, an e-mail or a login means that student, except in a column of submissions. A team's name
 * means its members in the lab. Without a lab, it means everybody who has ever used it.
 * Promises: pure. A word that fits several students is nobody's. It reports the cells of a line
 * that disagree, and the caller refuses new input or lists stored input.
 * Read next: student-index.ts, which compares the words; find-student.ts, for commands.
 */
import {nameKey} from '../reports/formats/name-keys';
import {oneLine} from '../reports/formats/plain-text';
import type {Student} from '../points/grade';
import {studentLabel} from '../points/point-changes';
import {isFullName} from './identity-keys';
import {nameList} from './name-list';
import type {People} from './people';
import type {Person} from './register';
import {CERTAIN, StudentIndex} from './student-index';
import type {Ranks} from './student-index';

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
  /** True if a team's name has had different members, and no lab has decided between them. */
  readonly hasChangedMembers?: boolean;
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
    const own = this.findStudents(word, COLUMNS[column ?? 'id'].ranks);
    if (own.length > 0 || column === 'number') return asStudents(own);
    const team = asTeam(this.teams.find(word, [['submission']]), lab);
    if (team.kind === 'team') return team;
    const ranks = [...COLUMNS.student.ranks, ...acceptsShortForms === true ? SHORT_FORMS : []];
    const others = this.findStudents(word, ranks);
    if (others.length > 0 || acceptsShortForms !== true) return asStudents(others);
    const similar = this.students.findSimilar(word);
    return similar.length > 0 ? asStudents(similar) : asTeam(this.teams.findSimilar(word), lab);
  }

  /** @param cells the surest first. The first one that means a student or a team decides. */
  resolveLine(cells: readonly Cell[], context: Context = {}): LineMeaning<Item> {
    const meanings = cells.map(cell => ({...this.resolve(cell, context), cell}));
    const meaning = meanings.find(({kind}) => kind === 'student' || kind === 'team') ??
      meanings.find(({kind}) => kind === 'several');
    if (meaning === undefined) return {kind: 'nobody', people: []};
    if (meaning.kind === 'several') return meaning;
    const {cell, people} = meaning;
    const other = this.describeStranger(cells.filter(rest => rest !== cell), people);
    if (other === undefined) return meaning;
    return {...meaning, contradiction: `${this.describe(cell, people)}, but ${other}`};
  }

  /** Describes the first cell that means another student, and none of these. */
  describeStranger(cells: readonly Cell[], meant: readonly Item[]): string | undefined {
    for (const cell of cells) {
      const named = this.findStudents(cell.word, COLUMNS[cell.column ?? 'student'].ranks);
      if (named.length === 0 || named.some(item => meant.includes(item))) continue;
      if (!meant.some(item => this.isOwnWord(cell.word, item))) return this.describe(cell, named);
    }
    return undefined;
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

  private describe({word, column = 'student'}: Cell, people: readonly Item[]): string {
    const labels =
      people.map(item => studentLabel({student: this.studentByItem.get(item) ?? {}}, [word]));
    return oneLine(`${COLUMNS[column].title} "${word}" means ${nameList(labels)}`);
  }
}

function asStudents<Item>(people: readonly Item[]): Meaning<Item> {
  if (people.length === 0) return {kind: 'nobody', people};
  return {kind: people.length === 1 ? 'student' : 'several', people};
}

/** A name that nobody has used in the lab is read as if there were no lab. */
function asTeam<Item>(all: readonly TeamName<Item>[], lab: number | undefined): Meaning<Item> {
  const ofLab = all.filter(({labs = []}) => lab !== undefined && labs.includes(lab));
  const teams = ofLab.length > 0 ? ofLab : all;
  const people = [...new Set(teams.flatMap(({members}) => members))];
  if (people.length === 0) return {kind: 'nobody', people};
  const hasChangedMembers = ofLab.length === 0 &&
    teams.some(({labs, members}) => labs !== undefined && members.length < people.length);
  return {kind: 'team', people, hasChangedMembers};
}

/** Lists the cells of a line, the surest first. */
export function cellsOfStudent(
  {id, email, canvasId, name, logins = []}: Student,
): readonly Cell[] {
  const cells: readonly (readonly [Column, string | undefined])[] = [
    ['id', id], ['email', email], ['number', canvasId],
    ...logins.map(login => ['login', login] as const), ['name', name],
  ];
  return cells.flatMap(([column, word]) => (word === undefined || word === '' ? [] : {word, column}));
}

/** Builds the resolver of everybody who was ever in the class. */
export function classResolver({everybody, owners}: People): Resolver<Person> {
  const handedIn = [...owners].map(([{submission, assignment}, members]) =>
    ({name: submission, members, labs: assignment}));
  const listed = [...everybody].flatMap(([person, names]) =>
    names.map(name => ({name, members: [person]})));
  return new Resolver([...everybody.keys()].map(person => [person, person.student ?? {}]),
    [...handedIn, ...listed]);
}
