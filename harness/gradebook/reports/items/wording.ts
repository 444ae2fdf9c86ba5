/**
 * Puts an item into the words of its kind, for the terminal, the class page and the manual.
 *
 * Read next: kind-row.ts; item-lines.ts.
 */
import {HOW_TO_CONFIRM} from '../../points/confirmations';
import {ALL_LABS, joinLabs, namedLabs, touchesLab} from './item';
import type {Item, ItemLabs, Subject} from './item';
import {EXPLAIN} from './kind-row';
import {ITEM_KINDS} from './kinds';
import type {ItemKind} from './kinds';

/** One way to confirm an item, or a part of it. */
export interface Offer {
  readonly code: string;
  readonly labs: ItemLabs;
  readonly about: readonly Partial<Subject>[];
}

type Topic = Pick<Item, 'kind' | 'topic'> & Partial<Pick<Item, 'labs'>>;

/** Fills the placeholders of a row. A word in capitals stands for what the item leaves open. */
export function fillRow(text: string, {kind, labs, topic = 'TITLE'}: Topic): string {
  const [lab, ...others] = namedLabs(labs);
  const values: Readonly<Record<string, string>> =
    {kind, topic, lab: lab === undefined || others.length > 0 ? 'LAB' : String(lab)};
  return text.replace(/\{(kind|topic|lab)\}/g, (_whole, name: string) => values[name]!);
}

export function headlineOf(item: Topic): string {
  return fillRow(ITEM_KINDS[item.kind].headline, item);
}

/** Sorts by lab. An item that can change anybody comes first, because it may end the others. */
export function sortItems(items: readonly Item[]): readonly Item[] {
  const rankLab = ({labs}: Item): number => (labs === ALL_LABS ? -1 : labs[0] ?? Number.MAX_VALUE);
  const rankKind = ({kind}: Item): number => Number(ITEM_KINDS[kind].withholds !== 'labs');
  return items.toSorted((a, b) => rankLab(a) - rankLab(b) || rankKind(a) - rankKind(b));
}

/** The kind's command may not help an item that has a remedy of its own. */
export function findNextCommand(item: Item): string {
  const {next} = ITEM_KINDS[item.kind];
  const lacksLab = next.includes('{lab}') && namedLabs(item.labs).length !== 1;
  const needsReading = next === EXPLAIN || lacksLab || item.remedy !== undefined;
  return needsReading ? findExplainCommand(item) : fillRow(next, item);
}

export function findExplainCommand({code, kind}: Item): string {
  return EXPLAIN.replace('{kind}', code ?? kind);
}

/** Returns the sentences about the cause in this course. */
export function listCauses({text, details = [text]}: Item): readonly string[] {
  return details;
}

/** @param items are all of one kind. */
export function listChoices(kind: ItemKind, items: readonly Item[]): readonly string[] {
  const topics = new Set(items.map(({topic}) => topic));
  const topic = topics.size === 1 ? items[0]!.topic : undefined;
  const labs = joinLabs(items.map(item => item.labs));
  const {choices, fetchChoices = choices} = ITEM_KINDS[kind];
  return (items.length > 0 && items.every(({isOfFetch}) => isOfFetch) ? fetchChoices : choices)
    .map(choice => fillRow(choice, {kind, labs, ...topic !== undefined && {topic}}));
}

/** Returns the words before the commands that confirm an item, such as 'If it is right, run:'. */
export function introduceOffers(item: Topic): string {
  const {confirmIf = 'you have checked this, and it is right'} = ITEM_KINDS[item.kind];
  return `If ${fillRow(confirmIf, item)}, run:`;
}

export function listOffers({code, codedItems = [], labs, about}: Item): readonly Offer[] {
  const subjectsByCode = Map.groupBy(about, subject => subject.code);
  const parts = [...Map.groupBy(codedItems, part => part.code)].map(([partCode, own]) => ({
    code: partCode, labs: joinLabs(own.map(part => part.labs ?? labs)),
    about: subjectsByCode.get(partCode) ?? own.filter(({submission}) => submission !== undefined),
  }));
  if (code === undefined) return parts;
  if (parts.length === 1) return [{code, labs, about}];
  return [...parts.filter(part => part.code !== code), {code, labs, about}];
}

export function writeConfirmCommand({code}: Pick<Offer, 'code'>): string {
  return HOW_TO_CONFIRM.replace('CODE', code);
}

/** Returns the part of an item that a code confirms, or none if the item lacks that code. */
export function narrowToCode(item: Item, code: string): readonly Item[] {
  if (item.code === code) return [item];
  const {code: _ofWhole, codedItems = [], ...rest} = item;
  const parts = codedItems.filter(part => part.code === code);
  if (parts.length === 0) return [];
  const own = item.about.filter(subject => subject.code === code ||
    subject.code === undefined && parts.some(({submission}) => submission === subject.submission));
  const labs = joinLabs(parts.map(part => part.labs ?? item.labs));
  return [{...rest, labs, codedItems: parts, about: own.length > 0 ? own : item.about}];
}

/** Returns the item as the list of one of its labs shows it. */
export function narrowToLab(item: Item, lab: number): Item {
  if (item.labs === ALL_LABS) return item;
  return {...item, labs: [lab], about: item.about.filter(({labs}) => touchesLab(labs, lab))};
}

/** Returns words such as 'lab 2', 'labs 1, 2' or 'all labs'. */
export function describeLabs(labs: ItemLabs): string {
  if (labs === ALL_LABS) return 'all labs';
  return labs.length === 0 ? 'no lab' : `${labs.length === 1 ? 'lab' : 'labs'} ${labs.join(', ')}`;
}

/** Returns all that an item says of this course, as one line. */
export function describeItem({text, remedy}: Item): string {
  return remedy === undefined ? text : `${text.replace(/\.$/, '')}. ${remedy}`;
}

export function itemTexts(items: readonly Item[]): readonly string[] {
  return items.map(({text}) => text);
}

export function asSentence(text: string): string {
  return /[.:?!]$/.test(text) ? text : `${text}.`;
}
