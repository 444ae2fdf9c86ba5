/**
 * Lists the marks that somebody must settle, with the changes that each choice makes.
 *
 * Promises: a dispute comes before a doubt about the submission, and settling it confirms nothing.
 * A choice is found again only while everything that it showed is unchanged.
 * Read next: marking-items.ts, which lists the same under "Before you upload".
 */
import crypto from 'node:crypto';
import {earnedPoints, settledPoints} from '../../../grade/model/grade';
import type {Side} from '../../points/marks/entries';
import {findTogetherIdOfSide} from '../../points/marks/made-together';
import {findSuppliedWork} from '../../points/supplied-work';
import type {Changes} from '../changes';
import {countLackingPoints} from '../mark-basis';
import type {SeenWork} from '../mark-basis';
import {nameMarker} from '../marking-words';
import {findOutdatedMark, hasDoubledAdjustment, OUTDATED_WORDS} from '../outdated-marks';
import type {OutdatedMark} from '../outdated-marks';
import {entryInWords} from './entry-values';
import type {MarkedLab, Owner} from './marked-lab';
import {
  describeField, listFields, listSides, locate, makeSentence, readValue,
} from './page-entries';
import type {Field} from './page-entries';
import {RUBRIC_KEY} from './protocol';
import type {Doubt} from './protocol';

export interface Decision {
  readonly label: string;
  readonly summary: string;
  /** The entries that it changes. */
  readonly fields: readonly Field[];
  /** True if the partners get it even when the marker saves for one student. */
  readonly isForGroup?: boolean;
  apply(changes: Changes): unknown;
  /** Does the same to a partner's entry. Without this, the partner needs the very same choice. */
  readonly applyToCounterpart?: (changes: Changes, counterpart: Field) => unknown;
}

interface Row {
  readonly text: string;
  readonly decisions: readonly Decision[];
}

interface Question extends Pick<Doubt, 'kind' | 'text'> {
  readonly rows: readonly Row[];
}

export function listDoubts(marked: MarkedLab, owner: Owner): readonly Doubt[] {
  const {key: subject, label} = owner;
  const doubts = listQuestions(marked, owner).map((question): Doubt => ({
    ...question, subject, label,
    rows: question.rows.map(({text, decisions}) => ({
      text,
      choices: decisions.map(decision => ({
        label: decision.label,
        settling: {type: 'settle', subject, choice: digestChoice(text, decision)},
      })),
    })),
  }));
  if (subject !== RUBRIC_KEY) return doubts;
  // The twins of an item may all have the same dispute.
  return [...new Map(doubts.map(doubt => [JSON.stringify(doubt), doubt])).values()];
}

/** Equal marks have the same choices, also those of partners. */
export function findDecisions(
  marked: MarkedLab, owner: Owner, choice: string,
): readonly Decision[] {
  return listQuestions(marked, owner)
    .flatMap(({rows}) => rows)
    .flatMap(({text, decisions}) => decisions.filter(own => digestChoice(text, own) === choice));
}

export function findOutdatedIn(
  {marked, owner: {student}, stored}: Field,
): OutdatedMark | undefined {
  if (student === undefined || stored?.lab !== marked.lab) return undefined;
  return findOutdatedMark(marked.grades, student, stored);
}

function digestChoice(text: string, {label, summary, fields}: Decision): string {
  const shown = fields.map(field => {
    const {marked: {lab}, owner: {checksum, student}} = field;
    const values = listSides(field).map(side => readValue(field, side));
    return [describeField(field), values, checksum, student && earnedPoints(student.grade, lab)];
  });
  return crypto.hash('sha256', JSON.stringify([text, label, summary, shown])).slice(0, 24);
}

function listQuestions(marked: MarkedLab, owner: Owner): readonly Question[] {
  const fields = listFields(marked, owner);
  const agreed = fields.filter(field => listSides(field).length === 1);
  const older = agreed.filter(field => findOutdatedIn(field)?.cause === 'other submission');
  const adjusting = agreed
    .filter(({stored}) => !stored!.isRemoved && ['adjustment', 'use'].includes(stored!.kind));
  return [
    ...fields.filter(field => listSides(field).length > 1).map(askAboutDispute),
    askAboutResubmission(older),
    ...adjusting.map(askAboutExcess),
    askAboutScore(marked, owner),
  ].filter(question => question !== undefined);
}

function askAboutDispute(field: Field): Question {
  const stored = field.stored!;
  const sides = listSides(field);
  const summary = `Settled the dispute about ${describeField(field)}`;
  const keep = (label: string, [first, ...others]: readonly Side[]): Decision => ({
    label, summary, fields: [field],
    apply(changes) {
      const {lab} = first!.parts.at(-1)!;
      changes.keep({...stored, lab}, recallWork(field, first!), first);
      for (const side of others) {
        const origin = {together: findTogetherIdOfSide(side)};
        changes.set({...locate(field), origin}, side, recallWork(field, side));
      }
    },
  });
  const rows = sides.map(side => ({
    text: `${nameMarker(side)}: ${entryInWords(readValue(field, side)) || '(removed)'}`,
    decisions: [keep('Keep this', [side])],
  }));
  const written = sides.filter(({isRemoved}) => !isRemoved);
  if (stored.kind === 'comment' && written.length > 1) {
    const label = sides.length === 2 ? 'Keep both' : 'Keep all';
    rows.push({text: '', decisions: [keep(label, written)]});
  }
  const text =
    `${describeField(field)} has ${sides.length} versions, and the top one counts for now`;
  return {kind: 'dispute', text: makeSentence(text), rows};
}

/** Returns the work that a side's author saw. */
function recallWork({marked: {grades, lab}, owner: {student}}: Field, {parts}: Side): SeenWork {
  const {checksum, pointsLacking = 0} = parts[0]!.basis ?? {};
  const hasRisen = student && countLackingPoints(grades, student.grade, lab) < pointsLacking;
  return {checksum, showsCurrentPoints: hasRisen !== true};
}

function askAboutResubmission(fields: readonly Field[]): Question | undefined {
  if (fields.length === 0) return undefined;
  // A student may have several twins of one item, which are one mark to the reader.
  const twins = Map.groupBy(fields, field =>
    (field.stored!.kind === 'use' ? makeMarkRow(field).text : field));
  const rows = [...twins.values()].map(([first, ...others]) => makeMarkRow(first!, others));
  if (twins.size > 1) rows.push({text: '', decisions: keepOrRemove(fields)});
  const marks = twins.size > 1 ? 'These marks were' : 'This mark was';
  return {kind: 'other submission', text: `${marks} given on another submission.`, rows};
}

function askAboutExcess(field: Field): Question | undefined {
  const {marked: {lab, pointsMax}, owner: {student}, stored} = field;
  const kind = findOutdatedIn(field)?.cause;
  if (kind === 'risen' || kind === 'above maximum') {
    return {kind, text: `This mark ${OUTDATED_WORDS[kind]}.`, rows: [makeMarkRow(field)]};
  }
  const parts = stored!.kind === 'use' ? [stored!] : stored!.parts;
  const adjustments = (student!.grade.adjustments ?? [])
    .filter(own => parts.some(part => part.text === own.reason && part.points === own.points));
  const isDoubled = hasDoubledAdjustment({...student!.grade, adjustments}, lab);
  if (kind !== undefined || !isDoubled) return undefined;
  const points = settledPoints(student!.grade, lab) ?? 0;
  if (points <= pointsMax) return undefined;
  const text = `The same adjustment was entered twice, which makes ${points} of ${pointsMax}.`;
  // "Keep" settles this by joining the parts into one.
  const row = makeMarkRow(field);
  const decisions = row.decisions.filter(({label}) => parts.length > 1 || label !== 'Keep');
  return {kind: 'entered twice', text, rows: [{...row, decisions}]};
}

/** A comment that names the submission's checksum settles this, as with `course adjust`. */
function askAboutScore(marked: MarkedLab, owner: Owner): Question | undefined {
  const {grades, lab} = marked;
  const {subject, student, checksum} = owner;
  const work = student &&
    findSuppliedWork({...grades, grades: [student.grade]}).find(own => own.lab === lab);
  if (work === undefined) return undefined;
  const files = work.files.join(', ');
  const cause = work.lackingCount > 0
    ? `may need an addition that the stand-ins for ${files} cannot keep`
    : `shares ${files} with a broken earlier lab`;
  const text = `Lab ${lab}${work.part} ${cause}, so read that code, and adjust the score if ` +
    'it is too high or too low.';
  const comment = {text: `The staff have checked the score of submission ${checksum}.`};
  const decision: Decision = {
    label: 'I have checked it', summary: 'Confirmed the score', fields: [], isForGroup: true,
    apply: changes => changes.set({subject, lab, kind: 'comment'}, comment),
  };
  return {kind: 'unsure score', text, rows: [{...comment, decisions: [decision]}]};
}

function makeMarkRow(field: Field, twins: readonly Field[] = []): Row {
  const title = makeSentence(describeField(field).replace(/^the (mark for )?/, ''), ':');
  const decisions = keepOrRemove([field, ...twins], {isOneMark: true});
  return {text: `${title} ${entryInWords(readValue(field))}`, decisions};
}

function keepOrRemove(fields: readonly Field[], {isOneMark = false} = {}): readonly Decision[] {
  const all = isOneMark ? '' : ' all';
  const marks = isOneMark ? describeField(fields[0]!) : `${fields.length} marks`;
  return [
    {
      label: `Keep${all}`, summary: `Confirmed ${marks}`, fields,
      apply: changes => fields.map(({stored}) => changes.keep(stored!)),
      applyToCounterpart: (changes, {stored}) => changes.keep(stored!),
    },
    {
      label: `Remove${all}`, summary: `Removed ${marks}`, fields,
      apply: changes => fields.map(({stored}) => changes.remove(stored!)),
      applyToCounterpart: (changes, {stored}) => changes.remove(stored!),
    },
  ];
}
