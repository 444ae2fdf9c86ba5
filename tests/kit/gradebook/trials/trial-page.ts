/** A marker's page of a trial course. It saves through the model, without a server. */
import {expect} from 'chai';
import crypto from 'node:crypto';
import {
  CourseChange, reportedCourse,
} from '../../../../harness/gradebook/commands/course/course-reports';
import {CourseJournal} from '../../../../harness/gradebook/course-folder/course-journal';
import {listCodeChanges} from '../../../../harness/gradebook/marking/edits/code-changes';
import {sharePlace} from '../../../../harness/gradebook/marking/edits/entry-values';
import {describeLab, describeMarks} from '../../../../harness/gradebook/marking/edits/lab-marking';
import type {MarkingSource} from '../../../../harness/gradebook/marking/edits/marked-lab';
import {RUBRIC_KEY} from '../../../../harness/gradebook/marking/edits/protocol';
import type {
  CodeChange, Edit, EditAnswer, EntryAddress, EntryValue, LabMarking, ListedItem, Saved, Setting,
  SubjectMarks,
} from '../../../../harness/gradebook/marking/edits/protocol';
import {saveEdit} from '../../../../harness/gradebook/marking/edits/save-edit';
import {computedOnce} from '../../../../harness/system/computed-once';
import {printedBy} from './trial-course';
import type {TrialCourse} from './trial-course';

export const COMMENT: EntryAddress = {kind: 'comment'};
export const ADJUSTMENT: EntryAddress = {kind: 'adjustment'};
export const REVIEW_MARK: EntryAddress = {kind: 'column', name: 'review'};

export const onLine = (line: number, file = 'log.ts'): EntryAddress => ({kind: 'line', file, line});

export function expectSaved(answer: EditAnswer): Saved {
  expect(answer.outcome, JSON.stringify(answer)).to.equal('saved');
  return answer as Saved;
}

/** One reading of a course. Its pages do not follow a later change. */
export class PageView {
  readonly describe = computedOnce((): LabMarking => describeLab(this.source));

  constructor(readonly source: MarkingSource) {}

  /** @param word a part of a student's label, 'rubric', or 'mistake' for the first mistake. */
  open(word: string): SubjectMarks {
    if (word === RUBRIC_KEY) return describeMarks(this.source, RUBRIC_KEY)!;
    const {students, mistakes} = this.describe();
    const student = students.find(({label}) => label.includes(word));
    const {key} = (word === 'mistake' ? mistakes[0] : student)!;
    return describeMarks(this.source, key)!;
  }
}

export class TrialPage {
  constructor(private readonly trial: Pick<TrialCourse, 'open'>, private readonly lab = 1) {}

  load(): PageView {
    return new PageView(this.readCourse().source);
  }

  describe(): LabMarking {
    return this.load().describe();
  }

  open(word: string): SubjectMarks {
    return this.load().open(word);
  }

  read(word: string, address: EntryAddress): string {
    return findEntry(this.open(word), address)?.value ?? '';
  }

  /** Opens the page, and saves at once. At a place with comments, it changes the first. */
  set(word: string, address: EntryAddress, typed: string | EntryValue): EditAnswer {
    return this.send(makeEdit(this.open(word), address, typed));
  }

  /** Writes a new comment. With points, it joins the rubric. */
  add(word: string, place: EntryAddress, typed: string | EntryValue): EditAnswer {
    return this.set(word, {...place, id: crypto.randomUUID()}, typed);
  }

  /** Gives the student the item with this text, or takes it away if they have it. */
  tick(word: string, text: string): EditAnswer {
    return this.send(this.makeTick(word, text));
  }

  makeTick(word: string, text: string): Edit {
    const {key: subject, entries, checksum} = this.open(word);
    const {address: {id: item = ''}, seen} = this.findItem(text);
    const places = entries.filter(entry => entry.item === item).map(({address}) => address);
    const isGiven = places.length === 0;
    const id = crypto.randomUUID();
    return {type: 'tick', id, subject, item, isGiven, places, seen: {...seen, checksum}};
  }

  editItem(text: string, typed: EntryValue): EditAnswer {
    return this.set(RUBRIC_KEY, this.findItem(text).address, typed);
  }

  findItem(text: string): ListedItem {
    return this.describe().rubric.find(({value}) => value === text)!;
  }

  compareCode(word: string): readonly CodeChange[] {
    const view = this.load();
    return listCodeChanges(view.source, view.open(word).key);
  }

  /** Presses a button of the first doubt, in the first row that has it and this text. */
  settle(word: string, button: string, text = ''): EditAnswer {
    const {settling} = this.open(word).doubts[0]!.rows
      .filter(row => row.text.includes(text))
      .flatMap(({choices}) => choices)
      .find(({label}) => label === button)!;
    return this.send({...settling, id: crypto.randomUUID()});
  }

  send(edit: unknown): EditAnswer {
    const {journal, source} = this.readCourse();
    return saveEdit(source, JSON.parse(JSON.stringify(edit)), act => {
      journal.record(act);
      return journal.recordedGrades()!;
    });
  }

  /** Brings results/ up to date, as the command does a while after a save. */
  writeReports(): Promise<string> {
    const change = new CourseChange(this.trial.open());
    return printedBy(() => change.finish(change.record(), 'Saved.'));
  }

  private readCourse(): {journal: CourseJournal; source: MarkingSource} {
    const course = this.trial.open();
    const journal = new CourseJournal(course);
    const {readFiles} = reportedCourse(course);
    return {journal, source: {grades: journal.currentGrades(), lab: this.lab, readFiles}};
  }
}

/** @param marks what the marker has on the screen. */
export function makeEdit(
  marks: SubjectMarks, place: EntryAddress, typed: string | EntryValue,
): Edit & Setting {
  const {address, seen} = findEntry(marks, place) ?? {address: place, seen: marks.seenOnEmptyLine};
  const value = typeof typed === 'string' ? {value: typed} : typed;
  return {id: crypto.randomUUID(), type: 'set', subject: marks.key, address, seen, ...value};
}

function findEntry(
  {entries}: SubjectMarks, address: EntryAddress,
): SubjectMarks['entries'][number] | undefined {
  if (address.id !== undefined) return entries.find(entry => entry.address.id === address.id);
  return entries.find(entry => entry.item === undefined && sharePlace(entry.address, address));
}
