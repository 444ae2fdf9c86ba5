/**
 * Checks a value that a marker has typed, and makes the changes that record it.
 *
 * Promises: a text is stored so that it reads back as typed, or it is refused. Only what nobody
 * can see is changed: blanks at the end of a line, and the kind of a space or of an accent. A tab
 * becomes two spaces.
 * Read next: save-edit.ts; changes.ts, which has the checks.
 */
import {WrongUse} from '../../../system/wrong-use';
import type {Content, Origin, Place} from '../../journal/edits';
import {RUBRIC} from '../../points/marks/entries';
import {cleanStaffText, splitComments} from '../../points/marks/staff-text';
import {readTyped, writeTyped} from '../../points/marks/typed-text';
import {findLengthFault, findPointsFault} from '../changes';
import type {Changes} from '../changes';
import {lookUpLine} from '../comment-anchors';
import {findPersonalMarkFault} from '../personal-marks';
import {readNumber} from '../sheet-cells';
import {isSameValue, normalizeText, takesComments, withSign} from './entry-values';
import {listSides, locate, readEntry, readValue} from './page-entries';
import type {Field} from './page-entries';
import {RUBRIC_KEY} from './protocol';
import type {EntryValue, Seen} from './protocol';

export interface Saving extends EntryValue {
  readonly seen: Seen;
  readonly origin?: Origin;
}

/** Returns the value in the form that the entry will have. @throws WrongUse */
export function tidyValue(field: Field, typed: EntryValue): EntryValue {
  const {address: {kind}, owner: {key, student}} = field;
  if (kind === 'column') return tidyMark(field, typed);
  if (kind === 'adjustment') {
    return {value: tidyPoints(field, typed.value), reason: tidyPlain(field, typed.reason ?? '')};
  }
  const points = withSign(tidyPoints(field, typed.points ?? ''));
  if (points === '' && student !== undefined) return {value: tidyText(field, typed.value)};
  const value = tidyPlain(field, typed.value);
  if (student === undefined && key !== RUBRIC_KEY) {
    if (points !== '') refuse('the answer to a mistake takes no points');
  } else if ((points === '') !== (value === '')) {
    refuse('an item of the rubric needs both a text and points, which may be 0');
  }
  return points === '' ? {value} : {value, points};
}

/** Changes nothing if the entry has this value already. @throws WrongUse */
export function setField(changes: Changes, field: Field, mine: Saving): void {
  const {owner, address, stored} = field;
  const {origin} = mine;
  if (isSameValue(readValue(field), mine) && listSides(field).length < 2) return;
  const content = makeContent(field, mine);
  const now = readEntry(field).seen;
  const hasPenaltyFallen = Number(now.latePenalty ?? 0) < Number(mine.seen.latePenalty ?? 0);
  const work = {showsCurrentPoints: mine.seen.testPoints === now.testPoints && !hasPenaltyFallen};
  if (content.text === '' && content.points === undefined) {
    changes.remove({...stored!, lab: field.marked.lab, origin});
    return;
  }
  const isUse = owner.student !== undefined && mine.points !== undefined;
  const item = isUse ? findOrAddItem(changes, field, content) : undefined;
  // An entry is named after the first id in its lineage, so a new comment gets the page's id.
  let seen = stored?.seen ?? [address.id ?? []].flat();
  if (stored !== undefined && stored.item !== item) {
    changes.remove(stored);
    seen = [];
  }
  if (item === undefined) changes.set({...locate(field), seen, origin}, content, work);
  else changes.use({...locate(field), seen, item, origin}, content.place, work);
}

function findOrAddItem(changes: Changes, {marked: {lab}}: Field, {text, points}: Content): string {
  const added = changes.list.filter(({kind}) => kind === 'item');
  const known = [...changes.grades.entries.rubric(lab), ...added]
    .find(item => item.text === text && item.points === points);
  return (known ?? changes.set({subject: RUBRIC, lab, kind: 'item'}, {text, points})).id;
}

function makeContent(field: Field, {value, reason = '', points}: EntryValue): Content {
  if (!takesComments(field.address)) {
    return {text: reason, points: value === '' ? undefined : Number(value)};
  }
  if (value === '') return {text: ''};
  const place = findPlace(field);
  if (points !== undefined) return {text: value, points: Number(points), place};
  if (field.owner.student === undefined) return {text: value};
  const text = writeTyped(value, place);
  refuse(findLengthFault(text));
  if (splitComments(text).length > 1) {
    refuse('a sheet would read a part of this text as a line of code, so reword that');
  }
  return {text, place};
}

function findPlace({marked: {readFiles}, owner, address, stored}: Field): Place | undefined {
  if (!('file' in address)) return undefined;
  if (address.kind === 'former line') {
    const {place} = stored?.history.findLast(version => version.place !== undefined) ?? {};
    if (place === undefined) refuse('a new comment needs a line of the submission that counts');
    return place;
  }
  const {checksum} = owner;
  const {place, warning} = lookUpLine(address, {checksum, currentChecksum: checksum, readFiles});
  refuse(warning && `the line ${warning}`);
  if (readTyped(writeTyped('x', address)) !== 'x') {
    refuse('a sheet cannot name this file, so write a general comment');
  }
  return place;
}

/** A mark keeps its reason, unless the marker has edited that or emptied the mark. */
function tidyMark(field: Field, typed: EntryValue): EntryValue {
  const value = tidyPoints(field, typed.value);
  if (value === '') return {value};
  refuse(findPersonalMarkFault(field.marked.grades, field.owner.subject, locate(field).column));
  const stored = readValue(field).reason ?? '';
  return {value, reason: typed.reason === undefined ? stored : tidyPlain(field, typed.reason)};
}

function tidyPoints(field: Field, typed: string): string {
  const points = readNumber(typed.trim());
  // A sum of several adjustments may be out of bounds, and its reason must stay editable.
  if (points === '' || points === field.stored?.points?.toString()) return points;
  const {kind, column} = locate(field);
  const {pointsMax} = field.marked.columns.find(({name}) => name === column) ?? field.marked;
  refuse(findPointsFault(kind, points, pointsMax));
  return points;
}

/** Only a student's comment has a notation for a leading space. Pasted code may begin with tabs. */
function tidyPlain(field: Field, typed: string): string {
  const text = tidyText(field, typed.replace(/^\t+/, ''));
  if (text !== text.trimStart()) refuse('this text cannot begin with a space or an empty line');
  return text;
}

function tidyText(field: Field, typed: string): string {
  refuse(findLengthFault(typed));
  const text = normalizeText(typed);
  refuse(findLengthFault(text));
  if (cleanStaffText(text) !== text.trimStart()) {
    refuse('the text has an invisible control character, so type it again without pasting');
  }
  const {filterText} = field.marked.source;
  if (filterText !== undefined && filterText(text) !== text) {
    refuse('the text names a student who was removed with course forget');
  }
  return text;
}

function refuse(fault: string | undefined): void {
  if (fault !== undefined) throw new WrongUse(fault);
}
