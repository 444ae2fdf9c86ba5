/**
 * The answers of each row of a class, found by the names in the lists of an exam and a hunt.
 *
 * A line may name a submission, also one of an earlier download, or else a student by id, email or
 * full name. A group has one row, so its members share what any of them has, except that a line
 * called 'team1 / s17' is that member's alone.
 * Promises: pure. A name that may be two students is nobody's, and `strangers` has it.
 * Read next: settle.ts, which makes points of it; ../lists/extra-points.ts, which reads a file.
 */
import {EXTRAS} from '../extras';
import type {ExtraAnswers, ExtraKind} from '../extras';
import type {Student} from '../grade';
import {stemOf} from '../intake/open-file-tree';
import type {Policy, ExtraLine} from '../policy';
import {plainKey} from '../reports/formats/name-keys';
import {oneLine} from '../reports/formats/plain-text';
import {fullNameKey, isFullName, platformNameIn} from './identity-keys';
import type {Named} from './student-rules';

export type AnswersByKind = {readonly [kind in ExtraKind]?: ExtraAnswers};

export class ExtraResults {
  /** Names that fit nobody, or several students. */
  readonly strangers: {[kind in ExtraKind]?: readonly string[]} = {};
  private readonly answers = new Map<Named | Student, AnswersByKind>();

  /** @param all everybody in the class: only they show whether a name is one student's. */
  constructor(policy: Pick<Policy, ExtraKind>, all: readonly Named[]) {
    for (const {kind} of EXTRAS) {
      const lines = policy[kind]?.lines ?? [];
      if (lines.length === 0) continue;
      const rows = new RowsByName(all);
      this.strangers[kind] = lines.filter(line => !this.give(kind, line, rows.called(line.names)))
        .map(({names}) => names[0] ?? '');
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

/** The surest kind of name decides. */
class RowsByName {
  private readonly bySubmission = new Map<string, Set<Named>>();
  private readonly byNumber = new Map<string, Set<Named>>();
  private readonly byFullName = new Map<string, Set<Named>>();

  constructor(all: readonly Named[]) {
    for (const row of all) {
      for (const name of row.names) add(this.bySubmission, submissionKey(name), row);
      for (const {id, email, canvasId, name = ''} of row.students) {
        for (const key of [id, email, canvasId]) {
          if (key !== undefined) add(this.byNumber, plainKey(key), row);
        }
        if (isFullName(name)) add(this.byFullName, fullNameKey(name), row);
      }
    }
  }

  called(names: readonly string[]): readonly (Named | Student)[] {
    const member = names.flatMap(name => this.memberCalled(name))[0];
    if (member !== undefined) return [member];
    return names.map(name => this.rowsCalled(name)).find(rows => rows.length > 0) ?? [];
  }

  private memberCalled(name: string): readonly Student[] {
    const [, word] = / \/ (.+)$/.exec(name) ?? [];
    if (word === undefined) return [];
    const members = this.rowsCalled(word).flatMap(({students}) => students).filter(student =>
      [student.id, student.email, student.name]
        .some(one => plainKey(one ?? '') === plainKey(word)));
    return members.length === 1 ? members : [];
  }

  private rowsCalled(name: string): readonly Named[] {
    // Members of a group that has changed since have a row each.
    const handedIn = this.bySubmission.get(submissionKey(name));
    if (handedIn !== undefined) return [...handedIn];
    const person = platformNameIn(name)?.name ?? name;
    const found = this.byNumber.get(plainKey(person)) ??
      (isFullName(person) ? this.byFullName.get(fullNameKey(person)) : undefined);
    return found?.size === 1 ? [...found] : [];
  }
}

/** As a list has it: without the ending of an archive, and with what cells cannot hold replaced. */
function submissionKey(name: string): string {
  return plainKey(oneLine(stemOf(name)));
}

function add(rows: Map<string, Set<Named>>, key: string, row: Named): void {
  rows.set(key, (rows.get(key) ?? new Set()).add(row));
}
