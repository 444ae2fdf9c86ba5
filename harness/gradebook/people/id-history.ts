/**
 * Follows each student's id through the lists of a term, and gives every line the id that counts.
 *
 * A spreadsheet may change an id in any list, and an instructor may correct one in the class list.
 * Promises: two ids in one list are two students. A changed id is followed only if it leads to one
 * student whose name fits. An id that a spreadsheet has changed never replaces its original.
 * Read next: register.ts, which then compares ids as they are; inputs/lists/saved-ids.ts.
 */
import {lessChangedId, SimilarIds} from '../inputs/lists/saved-ids';
import type {Student} from '../../grade/model/grade';
import {haveNoNameInCommon, isSameName, plainKey} from '../model/name-keys';
import {PLACEHOLDER} from './identity-keys';

export interface StudentList {
  readonly students: readonly Student[];
  readonly isClassList: boolean;
}

/** One student, as far as ids tell. */
interface Holder {
  id: string | undefined;
  /** The class list is the instructor's own word, so no roster changes its spelling. */
  readonly isInClassList: boolean;
}

interface Line {
  readonly student: Student;
  readonly holder: Holder;
}

export class IdHistory {
  private readonly holderByLine = new Map<string, Holder>();
  private readonly linesById = new Map<string, Line[]>();
  private readonly linesByAccount = new Map<string, Line[]>();
  private readonly linesBySimilarId = new SimilarIds<Line>();
  /** Pairs of similar ids that some list has side by side. */
  private readonly differentIds = new Set<string>();

  /** @param lists the class lists first, and of each kind the newest first. */
  constructor(lists: readonly StudentList[]) {
    for (const {students} of lists) this.noteDifferentIds(students);
    for (const list of lists) this.read(list);
  }

  withCurrentId(student: Student): Student {
    const holder = this.holderByLine.get(lineKey(student)) ?? this.sureHolder(student) ??
      onlyHolder(this.linesWithSimilarId(student));
    const id = holder?.id;
    return id === undefined || plainKey(id) === idKey(student) ? student : {...student, id};
  }

  private noteDifferentIds(students: readonly Student[]): void {
    if (students.length < 2) return;
    const ids = [...new Set(students.map(idKey))];
    const similar = new SimilarIds(ids.map(id => [id, id]));
    for (const id of ids) {
      const others = similar.find(id).filter(other => other !== id);
      for (const other of others) this.differentIds.add(`${id}\0${other}`);
    }
  }

  private read({students, isClassList}: StudentList): void {
    const named = students.filter(student => isClassList || idKey(student) !== '');
    const sureHolders = named.map(student =>
      this.holderByLine.get(lineKey(student)) ?? this.sureHolder(student));
    const taken = new Set(sureHolders);
    const sharedAccounts = isClassList ? findSharedAccounts(students) : new Set<string>();
    const isFree = ({holder}: Line): boolean => !taken.has(holder);
    const lines = named.map((student, index) => {
      const holder = sureHolders[index] ??
        this.holderOfChangedId(student, {isClassList, sharedAccounts, isFree}) ??
        {id: idKey(student) === '' ? undefined : student.id, isInClassList: isClassList};
      taken.add(holder);
      return {student, holder};
    });
    for (const line of lines) this.add(line, isClassList);
  }

  /** The id is unchanged, and nothing speaks against it. */
  private sureHolder(student: Student): Holder | undefined {
    const lines = this.linesById.get(idKey(student)) ?? [];
    const line = lines.find(other => haveSameName(other.student, student)) ??
      this.lineWithFormerId(student) ??
      lines.find(other => mayHaveSameName(other.student, student));
    return line?.holder;
  }

  /** Such a line has one of the student's accounts, and their id in its column `former id`. */
  private lineWithFormerId(student: Student): Line | undefined {
    const id = idKey(student);
    const accounts = accountKeys(student).filter(account => account !== id);
    return this.linesByAccount.get(id)?.find(({student: other}) =>
      mayHaveSameName(other, student) && accountKeys(other).some(key => accounts.includes(key)));
  }

  private holderOfChangedId(student: Student, {isClassList, sharedAccounts, isFree}: {
    isClassList: boolean; sharedAccounts: ReadonlySet<string>; isFree: (line: Line) => boolean;
  }): Holder | undefined {
    const withAccount = (accounts: readonly string[]): readonly Line[] => accounts
      .filter(account => isClassList && !sharedAccounts.has(account))
      .flatMap(account => this.linesByAccount.get(account) ?? []).filter(isFree);

    // The instructor has written the former id into the student's new line.
    const corrected = onlyHolder(withAccount([idKey(student)])
      .filter(line => !haveNoNameInCommon(line.student.name ?? '', student.name ?? '')));
    if (corrected !== undefined) return corrected;

    const respelled = onlyHolder(this.linesWithSimilarId(student).filter(isFree));
    if (respelled !== undefined) {
      const mayChoose = isClassList || !respelled.isInClassList;
      if (mayChoose) respelled.id = lessChangedId(respelled.id!, student.id!);
      return respelled;
    }

    const byAccount = onlyHolder(withAccount(accountKeys(student))
      .filter(line => mayHaveSameName(line.student, student)));
    if (byAccount !== undefined) {
      if (idKey(student) !== '') byAccount.id ??= student.id;
      return byAccount;
    }

    // The student has another name now.
    return this.linesById.get(idKey(student))?.[0]?.holder;
  }

  private linesWithSimilarId(student: Student): readonly Line[] {
    const id = idKey(student);
    return this.linesBySimilarId.find(id).filter(({student: other}) =>
      !this.differentIds.has(`${id}\0${idKey(other)}`) && mayBeOneStudent(other, student));
  }

  private add(line: Line, isClassList: boolean): void {
    const key = lineKey(line.student);
    if (this.holderByLine.has(key)) return;
    this.holderByLine.set(key, line.holder);
    const id = idKey(line.student);
    if (id !== '') append(this.linesById, id, line);
    this.linesBySimilarId.add(id, line);
    if (!isClassList) return;
    for (const account of accountKeys(line.student)) append(this.linesByAccount, account, line);
  }
}

function append(linesByKey: Map<string, Line[]>, key: string, line: Line): void {
  linesByKey.set(key, [...linesByKey.get(key) ?? [], line]);
}

function onlyHolder(lines: readonly Line[]): Holder | undefined {
  const holders = new Set(lines.map(({holder}) => holder));
  return holders.size === 1 ? lines[0]!.holder : undefined;
}

/** Returns '' for a student without an id. */
function idKey({id = ''}: Student): string {
  return PLACEHOLDER.test(id) ? '' : plainKey(id);
}

function lineKey(student: Student): string {
  const {name, email, canvasId, moodleId, logins} = student;
  return JSON.stringify([idKey(student), name, email, canvasId, moodleId, logins]);
}

/** The e-mail, the logins and a platform's number, which all stay when an id is corrected. */
export function accountKeys({email, canvasId, moodleId, logins = []}: Student): readonly string[] {
  const words = [...email === undefined ? [] : [email], ...logins];
  const keys = words.map(word => plainKey(word).replace(/^#/, ''));
  if (canvasId !== undefined) keys.push(`canvas ${canvasId}`);
  if (moodleId !== undefined) keys.push(`moodle ${moodleId}`);
  return [...new Set(keys)];
}

function findSharedAccounts(students: readonly Student[]): ReadonlySet<string> {
  const uses = Map.groupBy(students.flatMap(accountKeys), account => account);
  return new Set([...uses].filter(([, all]) => all.length > 1).map(([account]) => account));
}

function haveSameName(one: Student, other: Student): boolean {
  return isSameName(one.name ?? '', other.name ?? '');
}

export function mayHaveSameName(one: Student, other: Student): boolean {
  return one.name === undefined || other.name === undefined || haveSameName(one, other);
}

/** An equal e-mail outweighs another name, and an equal name outweighs another e-mail. */
function mayBeOneStudent(one: Student, other: Student): boolean {
  if (one.email === undefined || other.email === undefined) return mayHaveSameName(one, other);
  return plainKey(one.email) === plainKey(other.email) || haveSameName(one, other);
}
