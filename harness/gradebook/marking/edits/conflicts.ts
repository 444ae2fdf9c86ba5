/**
 * Tells whether an entry has changed since a marker saw it, and who or what has changed it.
 *
 * Promises: a marker is shown every value that their edit would replace. A new submission that
 * leaves the lab's work as it was is no conflict.
 * Read next: save-edit.ts.
 */
import {counted} from '../../../world/text-layout';
import type {ActLine} from '../../journal/acts';
import {oneLine} from '../../model/plain-text';
import {nameMarker} from '../marking-words';
import {isOnOtherWork} from '../outdated-marks';
import {isSameValue} from './entry-values';
import {RUBRIC_OWNER} from './marked-lab';
import {
  describeField, findField, listEntries, makeSentence, readEntry, readValue,
} from './page-entries';
import type {Field} from './page-entries';
import type {Conflict, EntryValue, Seen, Setting} from './protocol';

export type Clash = Pick<Conflict, 'cause' | 'text' | 'theirs'>;
type Explanation = Omit<Clash, 'theirs'>;

/** @param mine is no conflict if the entry has that value already. */
export function findClash(field: Field, seen: Seen, mine: EntryValue): Clash | undefined {
  const current = readValue(field);
  const now = {...readEntry(field).seen, acts: seen.acts};
  const theirs = {...current, seen: now};
  if (hasOtherWork(field, seen)) {
    const text = `The submission of ${field.owner.label} has changed since you began this.`;
    return {cause: 'resubmission', text, theirs};
  }
  const {studentCount = 0} = now;
  if (studentCount > (seen.studentCount ?? studentCount)) {
    const text = `This change would now reach ${counted(studentCount, 'student')}.`;
    return {cause: 'colleague', text, theirs};
  }
  if (!isSameValue(current, seen) && !isSameValue(current, mine)) {
    return {...explainChange(field, seen), theirs};
  }
  // A merge in git may bring an older value, which the edit would overrule unseen.
  const rival = field.stored?.rivals.find(({act}) => !seen.acts.includes(act.id));
  if (rival === undefined) return undefined;
  const acts = [...seen.acts, rival.act.id];
  return {...blame(rival.act, field), theirs: {...readValue(field, rival), seen: {...now, acts}}};
}

/** An item that has changed since the marker chose it must not come back beside its new self. */
export function findChangedItem(
  {marked}: Field, {item, seen}: Setting, mine: EntryValue,
): Clash | undefined {
  if (item === undefined) return undefined;
  if (listEntries(marked, RUBRIC_OWNER).some(listed => isSameValue(listed, mine))) return undefined;
  const current = readValue(findField(marked, RUBRIC_OWNER, {kind: 'comment', id: item}));
  const change = current.value === '' ? 'been removed from' : 'changed in';
  const text = `This item has ${change} the rubric since you chose it.`;
  return {cause: 'item', text, theirs: {...current, seen}};
}

export function explainUndo(field: Field): Explanation {
  const text = `A change of ${describeField(field)} was taken back with course undo.`;
  return {cause: 'undo', text};
}

export function hasOtherWork({marked, owner, address}: Field, {checksum}: Seen): boolean {
  if (owner.student === undefined || checksum === owner.checksum) return false;
  if (isOnOtherWork(marked.grades, owner.student, {lab: marked.lab, checksum})) return true;
  if (address.kind !== 'line') return false;
  // The page also shows files that are not the lab's own.
  const [before, now] = [checksum, owner.checksum]
    .map(submission => marked.readFiles(submission)?.get(address.file));
  return before === undefined || now?.equals(before) !== true;
}

function explainChange(field: Field, seen: Seen): Explanation {
  const {marked: {grades}, stored} = field;
  const newest = stored?.history.at(-1)?.act;
  if (newest === undefined) return explainUndo(field);
  const hasSeenNewer = grades.listHistory()
    .some(({id, at}) => seen.acts.includes(id) && at >= newest.at);
  if (!hasSeenNewer) return blame(newest, field);
  if (stored?.item === undefined) return explainUndo(field);
  return {cause: 'colleague', text: 'This item of the rubric has changed.'};
}

function blame(act: ActLine, field: Field): Explanation {
  const change = `${nameMarker({act})} has changed ${describeField(field)}`;
  const sheet = act.type === 'edit' ? act.sheet : undefined;
  if (sheet === undefined) return {cause: 'colleague', text: makeSentence(change)};
  return {cause: 'sheet', text: makeSentence(`${change} in the sheet ${oneLine(sheet.source)}`)};
}
