/**
 * Presents the entries of a student, a mistake or the rubric as a page shows them.
 *
 * Read next: points/marks/entries.ts; conflicts.ts, which compares an entry with what a marker saw.
 */
import {earnedPoints} from '../../../grade/model/grade';
import type {Address, Entry as StoredEntry, Side} from '../../points/marks/entries';
import {findSlot} from '../../points/marks/entries';
import {readTyped, withoutEscapes} from '../../points/marks/typed-text';
import {formatLatePenalty} from '../mark-basis';
import {offersColumn} from '../personal-marks';
import {takesComments, withSign} from './entry-values';
import type {MarkedLab, Owner} from './marked-lab';
import {RUBRIC_KEY} from './protocol';
import type {Entry, EntryAddress, EntryValue} from './protocol';

/** One entry of one owner, which need not exist yet. */
export interface Field {
  readonly marked: MarkedLab;
  readonly owner: Owner;
  readonly address: EntryAddress;
  /** It may be a removed one. */
  readonly stored: StoredEntry | undefined;
}

export function findField(marked: MarkedLab, owner: Owner, address: EntryAddress): Field {
  const {entries} = marked.grades;
  const field = {marked, owner, address, stored: undefined};
  if (!takesComments(address)) return {...field, stored: entries.at(locate(field))};
  const stored = entries.find(owner.subject, address.id ?? '');
  return stored !== undefined && isCommentOfLab(stored, marked) ? {...field, stored} : field;
}

/** Removed comments are listed too, because a removal can be disputed. */
export function listFields(marked: MarkedLab, owner: Owner): readonly Field[] {
  const comments = marked.grades.entries.all(owner.subject)
    .filter(stored => isCommentOfLab(stored, marked))
    .map(stored => ({marked, owner, stored, address: findAddress(stored)}));
  if (owner.student === undefined) return comments;
  const columns = marked.columns
    .filter(({name}) => offersColumn(marked.grades, owner.subject, name))
    .map(({name}) => findField(marked, owner, {kind: 'column', name}));
  return [...columns, findField(marked, owner, {kind: 'adjustment'}), ...comments];
}

export function listEntries(marked: MarkedLab, owner: Owner): readonly Entry[] {
  const {entries} = marked.grades;
  return listFields(marked, owner)
    .filter(({address, stored}) => !takesComments(address) || !stored!.isRemoved)
    .filter(({stored}) => stored?.kind !== 'item' || entries.twinsOf(stored)[0] === stored)
    .map(field => readEntry(withFormerLine(field)));
}

/** `listFields` does not tell former lines apart, because that reads the student's files. */
export function withFormerLine(field: Field): Field {
  const {marked, owner, address, stored} = field;
  const isFormer = address.kind === 'line' && stored?.place !== undefined &&
    !marked.isInPlace(owner, stored.place);
  return isFormer ? {...field, address: {...address, kind: 'former line'}} : field;
}

export function locate({marked: {lab}, owner: {key, subject}, address}: Field): Address {
  if (address.kind === 'column') return {subject, lab, kind: 'column', column: address.name};
  if (address.kind === 'adjustment') return {subject, lab, kind: 'adjustment'};
  return {subject, lab, kind: key === RUBRIC_KEY ? 'item' : 'comment'};
}

export function readEntry(field: Field): Entry {
  const {marked, owner: {student, checksum}, address, stored} = field;
  const value = readValue(field);
  const acts = listSides(field).flatMap(({parts}) => parts.map(({act}) => act.id));
  const testPoints = student && earnedPoints(student.grade, marked.lab);
  const reach = stored?.kind === 'item' &&
    {studentCount: marked.grades.entries.usersOf(stored).length};
  const latePenalty = student && formatLatePenalty(student.grade, marked.lab);
  const points = {...testPoints !== undefined && {testPoints}, ...latePenalty && {latePenalty}};
  const seen = {...value, checksum, acts, ...reach, ...points};
  return {address, ...value, seen, ...stored?.item !== undefined && {item: stored.item}};
}

/** The side that counts comes first. */
export function listSides({stored}: Field): readonly Side[] {
  return stored === undefined ? [] : [stored, ...stored.rivals];
}

export function readValue(field: Field, side: Side | undefined = field.stored): EntryValue {
  const {text = '', points, place} = side?.isRemoved === false ? side : {};
  const number = String(points ?? '');
  if (field.address.kind === 'column' && text === '') return {value: number};
  if (!takesComments(field.address)) return {value: number, reason: text};
  if (points !== undefined) return {value: text, points: withSign(number)};
  if (field.owner.student === undefined) return {value: text};
  return {value: place === undefined ? withoutEscapes(text) : readTyped(text)};
}

/** Returns a text such as 'the comment on log.ts:31'. */
export function describeField({marked, owner, address, stored}: Field): string {
  const isOfRubric = owner.key === RUBRIC_KEY || stored?.item !== undefined;
  const comment = isOfRubric ? 'the rubric item' : 'the comment';
  switch (address.kind) {
    case 'comment': return comment;
    case 'adjustment': return 'the adjustment';
    case 'column':
      return `the mark for ${marked.columns.find(({name}) => name === address.name)!.title}`;
    case 'line':
    case 'former line':
      return `${comment} on ${address.file}:${address.line}`;
  }
}

export function makeSentence(words: string, end = '.'): string {
  return words.charAt(0).toUpperCase() + words.slice(1) + end;
}

function isCommentOfLab(stored: StoredEntry, {lab}: MarkedLab): boolean {
  return stored.lab === lab && findSlot(stored) === undefined;
}

function findAddress(stored: StoredEntry): EntryAddress {
  const {id, isRemoved, rivals} = stored;
  const place = isRemoved ? rivals[0]?.place : stored.place;
  if (place === undefined) return {kind: 'comment', id};
  return {kind: 'line', file: place.file, line: place.line, id};
}
