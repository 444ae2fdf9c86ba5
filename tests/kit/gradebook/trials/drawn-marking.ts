/**
 * Marks a lab in two clones, on pages, in sheets and by commands, and notes what each marker saw.
 *
 * Every new text is a word such as 'note17', so a test can find it wherever the kit shows it.
 * Read next: laws/any-marking.long.spec.ts.
 */
import {expect} from 'chai';
import crypto from 'node:crypto';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {mergeIntoCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {undoInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {journalFile} from '../../../../harness/gradebook/journal/journal';
import type {
  DoubtChoice, EntryAddress, SubjectMarks,
} from '../../../../harness/gradebook/marking/edits/protocol';
import {historyIn} from '../../../../harness/gradebook/upkeep/undo';
import type {HistoryEntry} from '../../../../harness/gradebook/upkeep/undo';
import {git} from './course-clones';
import {EMPTY, isSameValue, Knowledge} from '../laws/marking-laws';
import type {Deed, Thing, Typed, Value} from '../laws/marking-laws';
import {printedBy} from './trial-course';
import type {TrialCourse} from './trial-course';
import {
  ADJUSTMENT, COMMENT, expectSaved, makeEdit, onLine, REVIEW_MARK, TrialPage,
} from './trial-page';
import {BREAKS, REASON, REVIEW, TrialSheet} from './trial-sheet';

/** Both have made the class's one mistake. */
export const STUDENTS = ['s100', 's101'];
const MARKS: readonly Thing[] = STUDENTS.flatMap(row =>
  [{row, kind: 'adjustment'}, {row, kind: 'review'}] as const);
const USED: Value = {text: 'used', points: ''};

export interface Wish {
  readonly row: string;
  readonly kind: 'adjustment' | 'review' | 'new comment' | 'old comment';
  /** It chooses among the values, the lines, the comments, the sheets or the acts. */
  readonly choice: number;
  readonly removes: boolean;
}

interface Clone {
  readonly folder: string;
  known: Knowledge;
  readonly sheets: {readonly csv: TrialSheet; known: Knowledge; readonly own: Deed[]}[];
  readonly tabByRow: Map<string, {readonly marks: SubjectMarks; readonly known: Knowledge}>;
}

function choose<Item>(items: readonly Item[], choice: number): Item | undefined {
  return items[choice % items.length];
}

export function findNotes(text: string): string[] {
  return text.match(/note\d+/g) ?? [];
}

function withPlace({thing: {line}, text}: Typed): string {
  return line === undefined ? text : `log.ts:${line} ${text}`;
}

export class DrawnMarking {
  readonly page: TrialPage;
  /** The output of the last command that has advised what to do next. */
  printed = '';
  private readonly clones: readonly Clone[];
  private clone: Clone;
  private count = 10;

  constructor(readonly trial: TrialCourse, readonly events: Set<string>) {
    this.page = new TrialPage(trial);
    this.clones = [trial.folder, trial.at('assistant')]
      .map(folder => ({folder, known: new Knowledge(), sheets: [], tabByRow: new Map()}));
    this.clone = this.clones[0]!;
    git(trial.folder, 'init', '-q');
    commit(trial.folder);
    git(trial.folder, 'clone', '-q', '.', trial.at('assistant'));
  }

  get known(): Knowledge {
    return this.clone.known;
  }

  goTo(clone: number): void {
    this.clone = this.clones[clone]!;
    this.trial.folder = this.clone.folder;
    this.printed = '';
  }

  async save(wish: Wish): Promise<void> {
    this.clone.tabByRow.set(wish.row, {marks: this.page.open(wish.row), known: this.known});
    await this.saveInOldTab(wish);
  }

  /** The page may refuse this, but only if something has happened since it was loaded. */
  async saveInOldTab(wish: Wish): Promise<void> {
    const tab = this.clone.tabByRow.get(wish.row);
    const change = tab && this.draft(wish, tab.known);
    if (tab === undefined || change === undefined) return;
    const {thing, text, points} = change;
    const isStale = tab.known !== this.known;
    if (isStale && isSameValue(change, this.known.value(thing))) return;
    const value = thing.kind === 'comment' ? text : points;
    const typed = thing.kind === 'adjustment' ? {value, reason: text} : value;
    const edit = makeEdit(tab.marks, findAddress(thing, tab.marks, tab.known), typed);
    const answer = this.page.send(edit);
    if (isStale && answer.outcome === 'conflict') {
      this.events.add('conflict');
      return;
    }
    expectSaved(answer);
    // An old tab may save if it still shows today's value.
    expect(tab.known.value(thing), 'the replaced value').to.deep.equal(this.known.value(thing));
    this.note({changes: [this.known.type(thing, change)]});
  }

  async adjust(wish: Wish): Promise<void> {
    const kind = wish.kind === 'old comment' ? 'new comment' : wish.kind;
    const draft = this.draft({...wish, kind, removes: false}, this.known);
    if (draft === undefined || wish.row === 'mistake') return;
    const added = {text: this.newNote(), points: '-0.25', isAdded: true};
    const change = kind === 'adjustment' ? {...draft, ...added} : draft;
    this.printed = await printedBy(() => adjustPoints(this.trial.open(), {
      student: wish.row,
      part: kind === 'review' ? 'review' : '1',
      points: change.points || '0',
      reason: withPlace(change),
    }));
    this.note({changes: [change]});
  }

  async writeSheet(): Promise<void> {
    const csv = await TrialSheet.write(this.trial, {out: this.trial.at(`${this.count++}.csv`)});
    this.clone.sheets.push({csv, known: this.known, own: []});
  }

  async giveSheet(wish: Wish, {isTouched = true} = {}): Promise<void> {
    const {sheets} = this.clone;
    if (sheets.length === 0) await this.writeSheet();
    const sheet = choose(sheets, wish.choice)!;
    const change = isTouched ? this.draft(wish, sheet.known) : undefined;
    const isTyped = change !== undefined && typeIntoSheet(sheet.csv, change, sheet.known);
    this.printed = await sheet.csv.correct();
    if (!isTyped) return;
    const whole = this.known.completeCells(change, sheet.known.value(change.thing));
    const deed = this.note({changes: [whole]});
    sheet.known = sheet.known.with(deed);
    sheet.own.push(deed);
    // A file is used again only if it shows all that it has recorded.
    if (!isSameValue(whole, change)) sheets.splice(sheets.indexOf(sheet), 1);
  }

  async keepInSheet({row, choice}: Wish): Promise<void> {
    await this.writeSheet();
    const {sheets} = this.clone;
    const sheet = choose(sheets.filter(({own}) => own.length === 0), choice)!;
    const {csv, known} = sheet;
    const open = known.listThings(row)
      .filter(thing => known.isDisputed(thing) || known.isOutdated(thing));
    // The rules leave open whether `keep` brings back a value that was undone meanwhile.
    const isUndone = (change: Typed): boolean => !this.known.history(change.thing).includes(change);
    if (open.length === 0 || open.some(thing => known.history(thing).some(isUndone))) return;
    sheets.splice(sheets.indexOf(sheet), 1);
    this.printed = await csv.set(row, {'to settle': 'keep'}).give();
    this.note({changes: open.map(thing => known.type(thing, known.value(thing)))});
    this.events.add('keep');
  }

  /** Decides a row's only dispute, or else keeps or removes all its outdated marks. */
  async settle({row, choice, removes}: Wish): Promise<void> {
    const {known} = this;
    const disputed = known.listThings(row).filter(thing => known.isDisputed(thing));
    const outdated = known.listThings(row).filter(thing => known.isOutdated(thing));
    const {doubts} = this.page.open(row);
    if (disputed.length === 1) {
      const thing = disputed[0]!;
      const dispute = doubts.find(({kind}) => kind === 'dispute')!;
      const rows = dispute.rows.filter(({choices}) => choices[0]!.label === 'Keep this');
      expect(rows, 'the sides').to.have.length(known.sides(thing).length);
      const side = choice % rows.length;
      this.press(rows[side]!.choices[0]!);
      const submission = known.markedSubmission(thing, side);
      this.note({changes: [{...known.type(thing, known.value(thing, side)), submission}]});
      this.events.add('decision');
    }
    if (disputed.length === 0 && outdated.length > 0) {
      const buttons = doubts.flatMap(({rows}) => rows).flatMap(({choices}) => choices);
      const label = `${removes ? 'Remove' : 'Keep'}${outdated.length > 1 ? ' all' : ''}`;
      this.press(buttons.find(button => button.label === label)!);
      const decide = (thing: Thing): Value => (removes ? EMPTY : known.value(thing));
      this.note({changes: outdated.map(thing => known.type(thing, decide(thing)))});
      this.events.add('settled resubmission');
    }
  }

  /** Gives the student a new item or a known one, or takes a known one away. */
  async tick({row, choice}: Wish): Promise<void> {
    if (row === 'mistake') return;
    const {known} = this;
    const use = (item: Thing): Typed => known.type({row, kind: 'use', item}, USED);
    const item = known.listShown('rubric', 'item')[choice % 2];
    if (item === undefined) {
      const made = known.type({row: 'rubric', kind: 'item'}, {text: this.newNote(), points: '-1'});
      expectSaved(this.page.add(row, COMMENT, {value: made.text, points: made.points}));
      this.note({changes: [made, use(made.thing)]});
      return;
    }
    const uses = known.listShown(row, 'use').filter(thing => thing.item === item);
    if (uses.some(thing => known.isDisputed(thing))) return;
    expectSaved(this.page.tick(row, known.value(item).text));
    const removals = uses.map(thing => ({...known.type(thing, EMPTY), isUnticked: true}));
    const restored = known.listUnticked(row, item).map(thing => known.type(thing, USED));
    const given = restored.length > 0 ? restored : [use(item)];
    this.note({changes: uses.length > 0 ? removals : given});
  }

  async editItem({choice, removes}: Wish): Promise<void> {
    const item = choose(this.known.listShown('rubric', 'item'), choice);
    if (item === undefined) return;
    const {text, points} = removes ? EMPTY : {text: this.newNote(), points: '-0.5'};
    expectSaved(this.page.editItem(this.known.value(item).text, {value: text, points}));
    this.note({changes: [this.known.type(item, {text, points})]});
    this.events.add('edited item');
  }

  async undo({choice}: Wish): Promise<void> {
    const deed = choose(this.known.listCounting().filter(({changes}) => changes).reverse(), choice);
    if (deed === undefined) return;
    const {number} = this.history().find(({act}) => act.id === deed.id)!;
    this.printed = await printedBy(() => undoInCourse(this.trial.open(), number));
    this.note({undoes: deed});
    // Giving such a sheet again would bring its values back, which any-sheets.long.spec.ts tries.
    for (const {sheets} of this.clones) {
      const position = sheets.findIndex(({own}) => own.includes(deed));
      if (position >= 0) sheets.splice(position, 1);
    }
    this.events.add('undo');
  }

  async merge(way: 'git' | 'course merge'): Promise<void> {
    const other = this.clones.find(clone => clone !== this.clone)!;
    if (way === 'git') {
      for (const {folder} of this.clones) commit(folder);
      git(this.clone.folder, 'pull', '-q', '--no-edit', '--no-rebase', other.folder);
    } else await printedBy(() => mergeIntoCourse(this.trial.open(), [other.folder]));
    this.clone.known = this.known.with(...other.known.deeds);
  }

  /** Only the instructor grades. The new submission of Ada earns what her first one did. */
  async resubmit(): Promise<void> {
    this.goTo(0);
    const day = this.known.submission('s100') + 1;
    this.trial.handIn(`again-${day}/s100`, 8, {day, version: `${BREAKS}\n// ${day}`});
    this.printed = await this.trial.grade(1, `again-${day}/s100`);
    this.note({resubmitter: 's100'});
  }

  /** Returns undefined if the wish would change nothing that the marker sees. */
  private draft({row, kind, choice, removes}: Wish, known: Knowledge): Typed | undefined {
    const mark = MARKS.find(thing => thing.row === row && thing.kind === kind);
    const thing = mark ?? choose(known.listShown(row, 'comment'), choice);
    if (kind === 'new comment' || thing === undefined) {
      const place = row === 'mistake' || choice % 2 === 0 ? {} : {line: 1};
      return known.type({row, kind: 'comment', ...place}, {text: this.newNote(), points: ''});
    }
    const value = removes ? EMPTY : this.drawValue(thing, choice % 3);
    return isSameValue(value, known.value(thing)) ? undefined : known.type(thing, value);
  }

  /** Marks have few values, so that two markers often agree. */
  private drawValue({kind}: Thing, size: number): Value {
    if (kind === 'comment') return {text: this.newNote(), points: ''};
    if (kind === 'review' || size === 0) return {text: '', points: String(size)};
    return {text: `note${size}`, points: String(-size)};
  }

  private newNote(): string {
    return `note${this.count++}`;
  }

  private press({settling}: DoubtChoice): void {
    expectSaved(this.page.send({...settling, id: crypto.randomUUID()}));
  }

  private note(details: Omit<Deed, 'time' | 'id'>): Deed {
    const deed = {...details, time: this.count++, id: this.history().at(-1)!.act.id};
    this.clone.known = this.known.with(deed);
    return deed;
  }

  private history(): readonly HistoryEntry[] {
    return historyIn(journalFile(this.trial.open().resultsFolder));
  }
}

function commit(folder: string): void {
  git(folder, 'add', '-A');
  git(folder, 'commit', '-qm', 'Work', '--allow-empty');
}

function findAddress(thing: Thing, {entries}: SubjectMarks, known: Knowledge): EntryAddress {
  if (thing.kind === 'adjustment') return ADJUSTMENT;
  if (thing.kind === 'review') return REVIEW_MARK;
  const {text} = known.value(thing);
  if (text !== '') return entries.find(({value}) => findNotes(value).includes(text))!.address;
  return {...thing.line === undefined ? COMMENT : onLine(thing.line), id: crypto.randomUUID()};
}

/** Returns false for a second general comment, because in a cell it could continue the first. */
function typeIntoSheet(csv: TrialSheet, change: Typed, known: Knowledge): boolean {
  const {thing, text, points} = change;
  if (thing.kind !== 'comment') {
    const isReview = thing.kind === 'review';
    csv.set(thing.row, isReview ? {[REVIEW]: points} : {adjustment: points, [REASON]: text});
    return true;
  }
  const lines = csv.row(thing.row)['comment']!.split('\n');
  const position = lines.findIndex(line => findNotes(line).includes(known.value(thing).text));
  if (position >= 0) lines.splice(position, 1, ...text === '' ? [] : [withPlace(change)]);
  else if (thing.line === undefined && lines.some(line => line.startsWith('note'))) return false;
  else lines.push(withPlace(change));
  csv.set(thing.row, {comment: lines.join('\n').trim()});
  return true;
}
