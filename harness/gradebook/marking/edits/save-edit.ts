/**
 * Turns one edit on a page into an act, a conflict or a refusal.
 *
 * Promises: an edit makes at most one act, however often it is sent. A conflict or a refusal
 * records nothing. The caller holds the folder's lock, and gives the grades of today's journal.
 * Read next: set-entry.ts; tick-item.ts; group-saves.ts; doubts.ts; conflicts.ts.
 */
import crypto from 'node:crypto';
import {WrongUse} from '../../../system/wrong-use';
import {newActId} from '../../journal/acts';
import type {ActLine} from '../../journal/acts';
import type {Edit as Recorded} from '../../journal/edits';
import {settledPoints} from '../../../grade/model/grade';
import type {ClassGrades} from '../../points/class-grades';
import {agree, haveSameSides, listCountingIds} from '../../points/marks/entries';
import {Changes} from '../changes';
import {notesOnMarking} from '../mark-notes';
import {explainUndo, findChangedItem, findClash} from './conflicts';
import {findDecisions} from './doubts';
import {isEdit} from './edit-shape';
import {entryInWords, takesComments} from './entry-values';
import {addForPartners, changeForPartners, isPersonalField, settleForPartners} from './group-saves';
import type {Plan} from './group-saves';
import {describeOwner} from './lab-marking';
import {MarkedLab} from './marked-lab';
import type {MarkingSource, Owner} from './marked-lab';
import {describeField, findField, makeSentence, readEntry} from './page-entries';
import type {Field} from './page-entries';
import {RUBRIC_KEY} from './protocol';
import type {Conflict, Edit, EditAnswer, EntryValue, Setting, Settling} from './protocol';
import {setField, tidyValue} from './set-entry';
import type {Saving} from './set-entry';
import {planTicking} from './tick-item';

/** Writes an act into the journal, and returns the grades that count afterwards. */
export type Recorder = (act: ActLine) => ClassGrades;

/** @param request is what the page has sent, and is not trusted. @throws what `record` throws */
export function saveEdit(source: MarkingSource, request: unknown, record: Recorder): EditAnswer {
  if (!isEdit(request)) return {outcome: 'refused', text: 'This is no edit, so reload the page.'};
  const {grades, lab} = source;
  const marked = new MarkedLab(source);
  const owner = marked.find(request.subject);
  if (owner === undefined) {
    return {outcome: 'refused', text: `Lab ${lab} no longer has this student or mistake.`};
  }
  // A page that reuses an id for another text must not be told that the text is saved.
  const id = crypto.hash('sha256', JSON.stringify(request)).slice(0, 24);
  const isThisEdit = (act: ActLine): boolean => act.type === 'edit' && act.save?.id === id;
  const changes = new Changes(grades);
  const notes: string[] = [];
  const plan = {
    marked, owner, changes, notes,
    isForGroup: request.isForGroup === true,
    wasUndone: grades.listHistory().some(isThisEdit),
  };
  const summary = grades.acts.some(isThisEdit) ? '' : planEdit(plan, request);
  if (typeof summary !== 'string') return summary;
  if (changes.list.length === 0) {
    return {outcome: 'saved', marks: describeOwner(marked, owner), notes};
  }
  const act = changes.toAct({lab, save: {id, summary}});
  const after = new MarkedLab({...source, grades: record(act)});
  const ownerAfter = after.find(owner.key)!;
  notes.push(...listNotes(after, ownerAfter, act));
  return {outcome: 'saved', marks: describeOwner(after, ownerAfter), notes};
}

/** Returns the summary of the changes, or the answer if there must be none. */
function planEdit(plan: Plan, edit: Edit): string | EditAnswer {
  try {
    if (edit.type === 'set') return planSetting(plan, edit);
    if (plan.wasUndone) throw new WrongUse('this was taken back with course undo');
    return edit.type === 'tick' ? planTicking(plan, edit) : planSettling(plan, edit);
  } catch (error) {
    if (!(error instanceof WrongUse)) throw error;
    return {outcome: 'refused', text: makeSentence(error.message)};
  }
}

function planSetting(plan: Plan, setting: Setting): string | Conflict {
  const {marked, owner} = plan;
  const {address, seen} = setting;
  if (owner.student === undefined && address.kind !== 'comment') {
    throw new WrongUse(`${owner.label} takes only a comment, and not on a line`);
  }
  if (address.kind === 'column' && marked.columns.every(({name}) => name !== address.name)) {
    throw new WrongUse(`lab ${marked.lab} has no such column`);
  }
  const field = findField(marked, owner, address);
  const mine = tidyValue(field, setting);
  const clash = plan.wasUndone ? {...explainUndo(field), theirs: readEntry(field)}
    : findClash(field, seen, mine) ?? findChangedItem(field, setting, mine);
  if (clash !== undefined) {
    return {outcome: 'conflict', ...clash, mine, marks: describeOwner(marked, owner)};
  }
  if (owner.key === RUBRIC_KEY) setItem(plan, field, {...mine, seen});
  else setForGroup(plan, field, {...mine, seen, isPutBack: setting.isPutBack === true});
  return summarizeSetting(field, mine);
}

function setForGroup(plan: Plan, field: Field, mine: Saving & Pick<Setting, 'isPutBack'>): void {
  const {address, stored} = field;
  const fillsEmptyField = !takesComments(address) && stored?.isRemoved === true && !mine.isPutBack;
  const isNew = stored === undefined || fillsEmptyField;
  const origin = {together: newActId(), ...isNew && {isPersonal: false}};
  const isForGroup = plan.isForGroup && !isPersonalField(field);
  const saving = isForGroup ? {...mine, origin} : mine;
  setField(plan.changes, field, saving);
  if (!isForGroup || plan.changes.list.length === 0) return;
  if (isNew) addForPartners(plan, field, saving);
  else changeForPartners(plan, field, saving);
}

/** A twin's dispute stays listed, unless the marker has seen the same one in this field. */
function setItem({marked: {grades, lab}, changes, notes}: Plan, field: Field, mine: Saving): void {
  const twins = field.stored === undefined ? [] : grades.entries.twinsOf(field.stored);
  setField(changes, field, mine);
  const [change] = changes.list;
  if (change === undefined) return;
  for (const twin of twins.filter(other => other !== field.stored)) {
    const seen = haveSameSides(twin, field.stored!) ? twin.seen : listCountingIds(twin);
    changes.set({...twin, seen}, change);
  }
  const joins = grades.entries.rubric(lab)
    .some(item => !twins.includes(item) && agree(item.parts[0]!, change));
  if (joins) notes.push('Two equal items are now one. To part them, run course undo.');
}

function summarizeSetting(field: Field, mine: EntryValue): string {
  const entry = describeField(field);
  if (entryInWords(mine) === '') return `Removed ${entry}`;
  if (!takesComments(field.address) && mine.value !== '') return `Set ${entry} to ${mine.value}`;
  const points = mine.points ? ` (${mine.points})` : '';
  return `${field.stored?.isRemoved === false ? 'Changed' : 'Added'} ${entry}${points}`;
}

function planSettling(plan: Plan, {choice}: Settling): string {
  const {marked, owner, changes} = plan;
  const decisions = findDecisions(marked, owner, choice);
  const [first] = decisions;
  if (first === undefined) throw new WrongUse('this has changed meanwhile, so look at it again');
  // The twins of an item have the same dispute, and the page shows it once.
  for (const decision of owner.key === RUBRIC_KEY ? decisions : [first]) decision.apply(changes);
  settleForPartners(plan, first, choice);
  return first.summary;
}

/** @param marked the lab after the act. */
function listNotes(marked: MarkedLab, owner: Owner, act: Recorded): readonly string[] {
  const notes: string[] = [];
  const members = [owner, ...marked.listPartners(owner)];
  for (let note of notesOnMarking(marked.grades, act)) {
    // These notes were made for a terminal, and would tell who is behind an anonymous submission.
    for (const {student, label} of members) {
      if (student !== undefined) note = note.replaceAll(student.label, () => label);
    }
    notes.push(note.endsWith('.') ? note : `${note}.`);
  }
  const {lab, pointsMax} = marked;
  const points = owner.student && settledPoints(owner.student.grade, lab);
  const isAdjusted = act.changes.some(({kind}) => kind === 'adjustment' || kind === 'use');
  if (isAdjusted && points !== undefined && points > pointsMax) {
    notes.push(`With this adjustment, lab ${lab} has ${points} of ${pointsMax} points.`);
  }
  return notes;
}
