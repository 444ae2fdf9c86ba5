/**
 * The answers of each row of a class, found by the names in the lists of an exam and a hunt.
 *
 * A line may name a submission, also one of an earlier download, or else a student by id, email or
 * full name. A group has one row, so its members share what any of them has, except that a line
 * called 'team1 / s17' is that member's alone.
 * Promises: pure. A name that may be two students is nobody's, and `strangers` has it.
 * Read next: settle.ts, which makes points of it; ../exams/extra-points.ts, which reads a file.
 */
import {EXTRAS} from './extras';
import type {ExtraAnswers, ExtraKind} from './extras';
import type {Student} from './grade';
import type {Policy, ExtraLine} from './policy';
import {isFullName, platformNameIn} from '../people/identity-keys';
import {areSimilarIds} from '../people/lists/saved-ids';
import {CERTAIN, StudentIndex} from '../people/student-index';
import type {Named} from './student-rules';

export type AnswersByKind = {readonly [kind in ExtraKind]?: ExtraAnswers};

export class ExtraResults {
  /** Names that fit nobody, or several students. */
  readonly strangers: {[kind in ExtraKind]?: readonly string[]} = {};
  /** Descriptions of the lines that contradict themselves or each other. */
  readonly conflicts: {[kind in ExtraKind]?: readonly string[]} = {};
  private readonly answers = new Map<Named | Student, AnswersByKind>();

  /** @param all everybody in the class: only they show whether a name is one student's. */
  constructor(policy: Pick<Policy, ExtraKind>, all: readonly Named[]) {
    for (const {kind} of EXTRAS) {
      const lines = policy[kind]?.lines ?? [];
      if (lines.length === 0) continue;
      const index = new StudentIndex(all.flatMap(row =>
        [{}, ...row.students].map(student => [row, student, row.names] as const)));
      this.strangers[kind] = lines
        .filter(line => !this.give(kind, line, findOwners(index, line.names)))
        .map(({names}) => names[0] ?? '');
      this.conflicts[kind] = [...findMixedLines(index, lines), ...findRivalLines(index, lines)];
    }
  }

  /** @param member adds the lines of this member of the row. */
  of(row: Named | Student, member?: Student): AnswersByKind {
    return {...this.answers.get(row), ...member === undefined ? {} : this.answers.get(member)};
  }

  hasOwnLine(member: Student): boolean {
    return this.answers.has(member);
  }

  /** The best of several lines for one row counts. */
  private give(
    kind: ExtraKind, {right, questions}: ExtraLine, rows: readonly (Named | Student)[],
  ): boolean {
    for (const row of rows) {
      const former = this.of(row)[kind];
      if (former === undefined || former.right / former.questions < right / questions) {
        this.answers.set(row, {...this.of(row), [kind]: {right, questions}});
      }
    }
    return rows.length > 0;
  }
}

/** A line names two students if one column was sorted without the others. */
function findMixedLines(
  index: StudentIndex<Named>, lines: readonly ExtraLine[],
): readonly string[] {
  return lines.flatMap(({names}) => {
    const owners = findOwners(index, names);
    const students = owners.flatMap(owner => ('students' in owner ? owner.students : owner));
    const isOwner = (row: Named): boolean =>
      owners.includes(row) || row.students.some(student => students.includes(student));
    const stranger = names.find(name => {
      if (students.some(({id = ''}) => areSimilarIds(id, name))) return false;
      const rows = findRows(index, name);
      return rows.length > 0 && !rows.some(isOwner);
    });
    if (stranger === undefined) return [];
    return `the line of ${names[0]} also names ${stranger}, who gets nothing from it`;
  });
}

/** A group may have several lines, but one student should have one result. */
function findRivalLines(
  index: StudentIndex<Named>, lines: readonly ExtraLine[],
): readonly string[] {
  const firstLines = new Map<Named | Student, ExtraLine>();
  return lines.flatMap(line => findOwners(index, line.names).flatMap(owner => {
    if ('students' in owner && owner.students.length > 1) return [];
    const first = firstLines.get(owner) ?? line;
    firstLines.set(owner, first);
    if (first.right / first.questions === line.right / line.questions) return [];
    return `${first.names[0]} and ${line.names[0]} are one student, whose better line counts`;
  }));
}

function findOwners(
  index: StudentIndex<Named>, names: readonly string[],
): readonly (Named | Student)[] {
  const member = names.flatMap(name => findMember(index, name) ?? [])[0];
  if (member !== undefined) return [member];
  const [first, ...others] = names.map(name => ({name, rows: findRows(index, name)}))
    .filter(({rows}) => rows.length > 0);
  if (first === undefined) return [];
  // A spreadsheet may have turned the id into another student's. The rest of the line tells.
  const hasSimilarId = (row: Named): boolean => !first.rows.includes(row) &&
    row.students.some(({id = ''}) => areSimilarIds(id, first.name));
  return (others.find(({rows}) => rows.every(hasSimilarId)) ?? first).rows;
}

function findMember(index: StudentIndex<Named>, name: string): Student | undefined {
  const [, word] = / \/ (.+)$/.exec(name) ?? [];
  if (word === undefined) return undefined;
  const members = findRows(index, word).flatMap(({students}) => students);
  return new StudentIndex(members.map(member => [member, member]))
    .findOne(word, [...CERTAIN, ['name']]);
}

function findRows(index: StudentIndex<Named>, name: string): readonly Named[] {
  // Members of a group that has changed since have a row each.
  const handedIn = index.find(name, [['submission']]);
  if (handedIn.length > 0) return handedIn;
  const word = platformNameIn(name)?.name ?? name;
  const row =
    index.findOne(word, [['id', 'account', 'number'], isFullName(word) ? ['joined name'] : []]);
  return row === undefined ? [] : [row];
}
