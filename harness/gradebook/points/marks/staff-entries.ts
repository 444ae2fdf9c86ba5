/**
 * The comments, marks and rubrics that the journal's acts give to a class.
 *
 * Promises: an entry is one student's own, also in a group. It follows its student when a roster
 * joins or splits people, so two joined marks in one column are a dispute. Items of a lab with the
 * same text and points are twins, and count as one item for as long as they are equal.
 * Read next: entries.ts; former-marks.ts; staff-comments.ts; marking/changes.ts.
 */
import {definedFields} from '../../../host/json';
import {computedOnce} from '../../../system/computed-once';
import type {ActLine, Adjustment, CellName} from '../../journal/acts';
import type {Change, Owner} from '../../journal/edits';
import type {People} from '../../people/people';
import type {Person} from '../../people/register';
import {addUp, buildEntries, compareActs, findSlot, listIds, listLineage, RUBRIC} from './entries';
import type {Address, Entry, Subject, Version} from './entries';
import {FormerMarks} from './former-marks';
import type {FormerCell, FormerLine} from './former-marks';

interface ChangeLine {
  readonly act: ActLine;
  readonly entry: Change;
}

type Line = ChangeLine | FormerLine;

/** A page makes new grades after each save, but most students' lines stay the same. */
const lastBuildByPerson = new WeakMap<Person, {
  readonly lines: readonly Line[];
  readonly entries: readonly Entry[];
}>();

export class StaffEntries {
  private readonly linesBySubject = new Map<Subject, Line[]>();
  private readonly entriesBySubject = new Map<Subject, readonly Entry[]>();
  private readonly basisById = new Map<string, Change['basis']>();
  private readonly twinsById = computedOnce(() => this.joinItems());

  constructor(acts: readonly ActLine[], private readonly people: Pick<People, 'find'>) {
    for (const act of acts.toSorted(compareActs)) {
      if (act.type === 'edit') {
        for (const entry of act.changes) this.addLine({act, entry});
      } else if (act.type === 'adjust' || act.type === 'mark') {
        for (const entry of act.entries) this.addLine({act, entry});
      }
    }
  }

  get subjects(): readonly Subject[] {
    return [...this.linesBySubject.keys()];
  }

  findSubjects({who, mistake = RUBRIC, basis}: Owner & Pick<Change, 'basis'>): readonly Subject[] {
    return who === undefined ? [mistake] : this.people.find(who, basis?.checksum);
  }

  /** Lists the entries of all labs, including the removed ones. The oldest comes first. */
  all(subject: Subject): readonly Entry[] {
    const entries = this.entriesBySubject.get(subject) ??
      this.withItems(this.build(subject)).map(entry => this.withUnseenUse(entry));
    this.entriesBySubject.set(subject, entries);
    return entries;
  }

  standing(subject: Subject): readonly Entry[] {
    return this.all(subject).filter(({isRemoved}) => !isRemoved);
  }

  /** Finds an adjustment or a column's mark, even a removed one. */
  at(address: Address): Entry | undefined {
    const slot = findSlot(address);
    if (slot === undefined) return undefined;
    return this.all(address.subject).find(entry => findSlot(entry) === slot);
  }

  /** Finds today's state of an entry by the id of any of its versions. */
  find(subject: Subject, id: string): Entry | undefined {
    return this.all(subject)
      .find(({history}) => history.some(version => listLineage(version).includes(id)));
  }

  /** Leaves out the versions that were undone, or that this clone does not have yet. */
  versions(subject: Subject, ids: readonly string[]): readonly Version[] {
    return this.all(subject)
      .flatMap(({history}) => history)
      .filter(version => listIds(version).some(id => ids.includes(id)));
  }

  /** The entries as they were for somebody who saw these versions. */
  asSeen(subject: Subject, ids: readonly string[]): readonly Entry[] {
    return this.withItems(buildEntries(subject, this.versions(subject, ids)));
  }

  disputes(): readonly Entry[] {
    return this.subjects.flatMap(subject => this.all(subject))
      .filter(({rivals}) => rivals.length > 0);
  }

  /** The oldest of an item's twins stands for them all. */
  rubric(lab: number): readonly Entry[] {
    return this.standing(RUBRIC).filter(item => item.lab === lab && this.twinsOf(item)[0] === item);
  }

  /** Lists the items that change with this one, including itself. The oldest comes first. */
  twinsOf(item: Entry): readonly Entry[] {
    return this.twinsById().get(item.id) ?? [item];
  }

  /** Lists a student's first use of each item, because an item counts once. */
  countingUses(subject: Subject): readonly Entry[] {
    return this.standing(subject)
      .filter(({kind}) => kind === 'use')
      .filter((use, n, uses) => uses.findIndex(({item}) => item === use.item) === n);
  }

  usersOf(entry: Entry): readonly Subject[] {
    const {id} = this.twinsOf(entry)[0]!;
    return this.subjects.filter(subject => this.standing(subject).some(({item}) => item === id));
  }

  /** Lists everybody's uses as they were recorded, whatever has become of the item. */
  usesOf(item: string): readonly Entry[] {
    return this.subjects.flatMap(subject => this.build(subject)).filter(use => use.item === item);
  }

  /** Lists all points by hand. The rubric's come last, and otherwise the oldest comes first. */
  adjustmentsFor(person: Person): readonly Adjustment[] {
    const marks = this.standing(person)
      .filter(entry => findSlot(entry) !== undefined)
      .flatMap(({parts}) => parts.filter(({isRemoved}) => !isRemoved))
      .sort((a, b) => compareActs(a.act, b.act));
    return [...marks, ...this.countingUses(person)]
      .map(({lab, column, item, points = 0, text: reason}) => (column === undefined
        ? {lab, points, reason, ...definedFields({item})} : {column, points, reason}));
  }

  /** The values that older kits gave a cell, the oldest first. Their sheets hold only a hash. */
  formerCells(
    {subject, lab, cell}: Pick<Address, 'subject' | 'lab'> & {readonly cell: CellName},
  ): readonly FormerCell[] {
    const lines = this.linesBySubject.get(subject) ?? [];
    return new FormerMarks(lines.filter(isFormer)).history(lab, cell);
  }

  /** Removed items stay twins if one act has removed them, so that they come back together. */
  private joinItems(): ReadonlyMap<string, readonly Entry[]> {
    const groups = Map.groupBy(this.all(RUBRIC), ({lab, text, points, isRemoved, act}) =>
      JSON.stringify(isRemoved ? [act.id] : [lab, text, points]));
    return new Map([...groups.values()].flatMap(twins => twins.map(({id}) => [id, twins])));
  }

  /** Gives each use the text and the points that its item has today, and its oldest twin's id. */
  private withItems(entries: readonly Entry[]): readonly Entry[] {
    return entries.map(entry => {
      if (entry.item === undefined) return entry;
      const item = this.find(RUBRIC, entry.item);
      if (item === undefined || item.isRemoved) return {...entry, isRemoved: true, rivals: []};
      const content = {text: item.text, points: item.points};
      const rivals = entry.rivals.map(side => ({...side, ...content}));
      return {...entry, ...content, rivals, item: this.twinsOf(item)[0]!.id};
    });
  }

  /** An item's removal is disputed by a use that its author did not know. The removal counts. */
  private withUnseenUse(entry: Entry): Entry {
    if (entry.kind !== 'item' || !entry.isRemoved || entry.rivals.length > 0) return entry;
    const known = new Set(entry.history.flatMap(({uses = []}) => uses));
    const unseen = this.usesOf(entry.id)
      .find(({isRemoved, parts}) => !isRemoved && !known.has(parts[0]!.id));
    const last = entry.history.findLast(({isRemoved}) => !isRemoved);
    return unseen && last ? {...entry, rivals: [addUp([{...last, act: unseen.act}])]} : entry;
  }

  private build(subject: Subject): readonly Entry[] {
    const lines = this.linesBySubject.get(subject) ?? [];
    if (typeof subject === 'string') return buildEntries(subject, listVersions(lines));
    const last = lastBuildByPerson.get(subject);
    const isSame = last?.lines.length === lines.length &&
      last.lines.every(({entry}, n) => entry === lines[n]!.entry);
    const entries = isSame ? last.entries : buildEntries(subject, listVersions(lines));
    lastBuildByPerson.set(subject, {lines, entries});
    return entries;
  }

  /** A removal is about the same submission as the version that it removes. */
  private noteBasis({id, basis, replaces = []}: Change): Change['basis'] {
    this.basisById.set(id, basis);
    return basis ?? this.basisById.get(replaces.at(-1) ?? '');
  }

  private addLine(line: Line): void {
    const basis = isFormer(line) ? line.entry.basis : this.noteBasis(line.entry);
    for (const subject of this.findSubjects({...line.entry, ...basis && {basis}})) {
      const lines = this.linesBySubject.get(subject) ?? [];
      lines.push(line);
      this.linesBySubject.set(subject, lines);
    }
  }
}

function isFormer(line: Line): line is FormerLine {
  return line.act.type !== 'edit';
}

function listVersions(lines: readonly Line[]): readonly Version[] {
  const former = new FormerMarks(lines.filter(isFormer)).listVersions();
  const versionById = new Map(former.map(version => [version.id, version]));
  for (const line of lines) {
    if (isFormer(line)) continue;
    const {id, isFromList, replaces} = line.entry;
    // A later act may repeat a version, as each use does with its item.
    const known = versionById.get(id);
    if (known === undefined) versionById.set(id, {...line.entry, act: line.act});
    else if (isFromList === true && replaces !== undefined) {
      // Two clones have got this line, and only one may have had the line that it corrects.
      const all = new Set([...known.replaces ?? [], ...replaces]);
      versionById.set(id, {...known, replaces: [...all]});
    }
  }
  return [...versionById.values()];
}
