/**
 * Collects the changes of one act, for the page, a sheet and `course adjust` alike.
 *
 * Promises: a change replaces only the versions that its author saw, however old those are.
 * Read next: points/marks/entries.ts, which works out what counts afterwards.
 */
import {definedFields} from '../../host/json';
import {newActAfter, newActId} from '../journal/acts';
import type {ActLine, StudentReference} from '../journal/acts';
import type {Change, Content, Edit, Origin, Owner, Place} from '../journal/edits';
import {oneLine} from '../model/plain-text';
import type {ClassGrades} from '../points/class-grades';
import {agree, compareActs, listLineage, RUBRIC} from '../points/marks/entries';
import type {Address, Entry, Side, Subject, Version} from '../points/marks/entries';
import {findTogetherIdOfSide} from '../points/marks/made-together';
import {STAFF_TEXT_LENGTH_MAX} from '../points/marks/staff-text';
import {makeBasis} from './mark-basis';
import type {SeenWork} from './mark-basis';
import {listMembers, listSheetStudents, referToStudent} from './sheet-students';
import type {SheetStudent} from './sheet-students';

/** An entry is a target, too. A target without `seen` gets a first version. */
export interface Target extends Address {
  readonly seen?: readonly string[] | undefined;
  /** The student's name in the journal, if the caller has it already. */
  readonly who?: StudentReference | undefined;
  readonly origin?: Origin | undefined;
}

export class Changes {
  readonly list: Change[] = [];
  readonly studentByPerson: ReadonlyMap<Subject, SheetStudent>;
  private readonly madeBySubject = new Map<Subject, readonly Change[]>();

  constructor(readonly grades: ClassGrades) {
    this.studentByPerson = new Map(listSheetStudents(grades).map(own => [own.person, own]));
  }

  /** Adds or replaces an entry. Without a text and points, it removes the entry. */
  set(target: Target, content: Content & Pick<Change, 'isRepeat'>, work?: SeenWork): Change {
    const {text, points, place, isRepeat} = content;
    const rest = text === '' && points === undefined ? {isRemoved: true}
      : definedFields({points, place});
    return this.push(target, {text, ...rest, ...definedFields({isRepeat})}, work);
  }

  remove(target: Target): Change {
    return this.set(target, {text: ''});
  }

  /** Confirms an entry for the work that the marker saw, and decides its dispute for one side. */
  keep(entry: Entry, work?: SeenWork, side: Side = entry): Change {
    if (side.isRemoved) return this.remove(entry);
    const target = {...entry, origin: {together: findTogetherIdOfSide(side)}};
    if (entry.item === undefined) return this.set(target, side, work);
    return this.use({...target, item: entry.item}, side.place, work);
  }

  /**
   * Adds points to whatever an adjustment or a column has, in place of the target's `seen`.
   *
   * @param lineId is given if the points come from a list.
   */
  add(
    target: Target, {text, points}: Content, confirms: readonly string[], lineId?: string,
  ): Change {
    const source = lineId === undefined ? {} : {id: lineId, isFromList: true as const};
    const added = {text, points, isAdded: true, ...confirms.length > 0 && {confirms}};
    return this.push(target, {...added, ...source});
  }

  /** Gives a student an item of the rubric. The item may be new in this act. */
  use(
    target: Omit<Target, 'kind'> & {readonly item: string}, place?: Place, work?: SeenWork,
  ): Change {
    const item = this.chooseTwin(target) ?? target.item;
    const {history = []} = this.grades.entries.find(RUBRIC, item) ?? {};
    const first = history.find(({id}) => id === item) ?? history[0];
    if (first !== undefined && this.list.every(({id}) => id !== first.id)) this.repeat(first);
    return this.push({...target, item, kind: 'use'}, {text: '', ...definedFields({place})}, work);
  }

  /** Changes nothing, but keeps a version if the act that made it is undone, in any clone. */
  repeat({act: _act, ...change}: Version): void {
    this.list.push(change);
  }

  referTo(subject: Subject, lab: number): Owner {
    if (typeof subject === 'string') return subject === RUBRIC ? {} : {mistake: subject};
    return {who: referToStudent(this.studentByPerson.get(subject)!, lab)};
  }

  toAct(details: Omit<Edit, 'changes'>): ActLine & Edit {
    const purposeByChange = new Map([...this.madeBySubject].flatMap(([subject, made]) =>
      made.map(change => [change, this.findPurpose(subject, change)] as const)));
    const changes = this.list.map(change => ({...purposeByChange.get(change), ...change}));
    const edit = {...details, changes};
    return Object.assign(newActAfter(this.grades.acts, {type: 'edit', ...edit}), edit);
  }

  /** A change is personal if the student has a partner who does not get the same in this act. */
  private findPurpose(subject: Subject, change: Change): Origin {
    if (typeof subject === 'string') return {};
    const student = this.studentByPerson.get(subject);
    const members = student === undefined ? [] : listMembers(this.grades, student, change.lab);
    const isSame = (other: Change): boolean =>
      other.kind === change.kind && other.column === change.column && agree(other, change);
    return {isPersonal: members.some(member => !this.madeBySubject.get(member)?.some(isSame))};
  }

  /**
   * An undo may part the twins of an item again. So a use stays with the twin that it had, and a
   * new one goes to the twin that has had this text and these points for the longest time.
   */
  private chooseTwin({subject, seen = [], item}: Omit<Target, 'kind'>): string | undefined {
    const {entries} = this.grades;
    const known = entries.find(RUBRIC, item!);
    const twins = known === undefined ? [] : entries.twinsOf(known);
    const before = entries.versions(subject, seen)[0]?.item;
    if (twins.some(({id}) => id === before)) return before;
    const [steadiest] = twins
      .toSorted((a, b) => compareActs(a.act, b.act) || a.history.length - b.history.length);
    return steadiest?.id;
  }

  /** A sheet may show a version that was undone since, which only the history still has. */
  private listAncestors(subject: Subject, seen: readonly string[]): readonly string[] {
    const known = this.grades.entries.versions(subject, seen).flatMap(listLineage);
    if (seen.every(id => known.includes(id))) return known;
    const recorded = this.grades.listHistory()
      .flatMap(act => (act.type === 'edit' ? act.changes : []))
      .filter(({id}) => seen.includes(id));
    return [...recorded.flatMap(({replaces = []}) => replaces), ...known];
  }

  private push(target: Target, content: Content & Partial<Change>, work?: SeenWork): Change {
    const {subject, kind, lab, column, who, origin = {}, seen = []} = target;
    // An entry has the id of its item's oldest twin, and the journal may have another one.
    const item = target.item && (this.chooseTwin(target) ?? target.item);
    const earlier = this.listAncestors(subject, seen);
    const grade = this.studentByPerson.get(subject)?.grade;
    const basis = grade === undefined || lab === 0 || content.isRemoved ? undefined
      : makeBasis(this.grades, grade, {...work, kind, lab, points: content.points});
    const uses = kind === 'item' && content.isRemoved
      ? this.grades.entries.usesOf(earlier[0]!).flatMap(({history}) => history.map(({id}) => id))
      : undefined;
    const change = {
      id: newActId(), kind, lab,
      ...who === undefined ? this.referTo(subject, lab) : {who},
      ...content,
      ...definedFields({column, item, basis, uses, ...origin}),
      ...seen.length > 0 && {replaces: [...new Set([...earlier, ...seen])]},
    };
    this.list.push(change);
    this.madeBySubject.set(subject, [...this.madeBySubject.get(subject) ?? [], change]);
    return change;
  }
}

export function findPointsFault(
  kind: Address['kind'], value: string, pointsMax: number,
): string | undefined {
  const points = Number(value);
  if (!Number.isFinite(points) || String(points) !== value) {
    return `"${oneLine(value, 40)}" is not a number`;
  }
  if (points < 0 && kind === 'column') return `${value} is below 0`;
  if (Math.abs(points) <= pointsMax) return undefined;
  return `${value} is more than the ${pointsMax} points that it is worth`;
}

export function findLengthFault(text: string): string | undefined {
  if (text.length <= STAFF_TEXT_LENGTH_MAX) return undefined;
  return `the text has ${text.length} characters, and the limit is ${STAFF_TEXT_LENGTH_MAX}`;
}
