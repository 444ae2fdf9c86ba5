/**
 * Prints items for a terminal: each in two short lines, or with its cause and choices.
 *
 * Promises: only the long form offers `course confirm`, and only after the other choices.
 * Read next: commands/course/course-status.ts; fit-lines.ts, which breaks the long lines.
 */
import {countColumns, cutToColumns, STATUS_COLUMNS} from './fit-lines';
import {ALL_LABS, namedLabs} from './item';
import type {Item, Subject} from './item';
import {ITEM_KINDS} from './kinds';
import type {ItemKind} from './kinds';
import type {NameSubject} from './subject-names';
import {isNote} from './withholding';
import {
  asSentence, describeLabs, fillRow, findNextCommand, headlineOf, introduceOffers, listCauses,
  listChoices, listOffers, writeConfirmCommand,
} from './wording';
import type {Offer} from './wording';

const COMMAND_COLUMN = 70;
const NAMES_MARGIN = ' '.repeat(6);

/** Returns each headline once, with its next command and a line with the names that fit. */
export function summarizeItems(items: readonly Item[], name: NameSubject): readonly string[] {
  const groups = Map.groupBy(items, item => `${writeHeadline(item)} ${findNextCommand(item)}`);
  return [...groups.values()].flatMap(alike => {
    const line = writeFirstLine(alike[0]!);
    const about = alike.flatMap(item => item.about);
    const names = fitNames(about.map(name), STATUS_COLUMNS - NAMES_MARGIN.length);
    return names === '' ? [line] : [line, NAMES_MARGIN + names];
  });
}

function writeFirstLine(item: Item): string {
  const command = findNextCommand(item);
  const start = cutToColumns(writeHeadline(item), STATUS_COLUMNS - command.length - 2);
  const column = Math.min(COMMAND_COLUMN, STATUS_COLUMNS - command.length);
  return start + ' '.repeat(Math.max(2, column - countColumns(start))) + command;
}

function writeHeadline(item: Item): string {
  return `  [${item.kind}] ${headlineOf(item)}${describePlace(item)}`;
}

/** Other items are listed under their labs. */
function describePlace(item: Item): string {
  if (isNote(item)) return namedLabs(item.labs).length === 0 ? '' : ` (${describeLabs(item.labs)})`;
  return item.file === undefined || headlineOf(item).includes(item.file) ? '' : ` (${item.file})`;
}

function fitNames(all: readonly string[], columns: number): string {
  const names = [...new Set(all)].filter(name => name !== '');
  const describeRest = (count: number): string =>
    (count < names.length ? ` and ${names.length - count} more` : '');
  const join = (count: number): string => names.slice(0, count).join(', ') + describeRest(count);
  let count = 1;
  while (count < names.length && countColumns(join(count + 1)) <= columns) count++;
  const rest = describeRest(count);
  return cutToColumns(names.slice(0, count).join(', '), columns - rest.length) + rest;
}

/** @param items are all of this kind. Without any, the lines only explain it. */
export function explainItems(
  kind: ItemKind, items: readonly Item[], name: NameSubject,
): readonly string[] {
  const offers = items.flatMap(item => describeOffers(item, name));
  const labs = items.length === 1 ? items[0]!.labs : ALL_LABS;
  return [
    fillRow(ITEM_KINDS[kind].explanation, {kind, labs}), '',
    ...items.length === 0 ? [`No item of the kind ${kind} is open.`, ''] : [],
    ...items.flatMap(item => [...describeCause(item, name), '']),
    'What you can do:',
    ...listChoices(kind, items).map(choice => `  - ${asSentence(choice)}`),
    ...offers.length === 0 ? [] : [`  - ${introduceOffers({kind, labs})}`, ...new Set(offers)],
  ];
}

/** @internal */
export function describeCause(item: Item, name: NameSubject): readonly string[] {
  const hasSeveralLabs = namedLabs(item.labs).length !== 1;
  const offered = new Set(listOffers(item).map(({code}) => code));
  const describe = (subject: Subject): string => {
    const {labs, detail, code = ''} = subject;
    const place = hasSeveralLabs && namedLabs(labs).length > 0 ? `, ${describeLabs(labs)}` : '';
    return `    - ${name(subject)}${place}${detail === undefined ? '' : `: ${detail}`}` +
      (offered.has(code) ? ` [${code}]` : '');
  };
  return [
    `[${item.kind}] ${headlineOf(item)} (${describeEffect(item)})`,
    ...listCauses(item).map(cause => `  ${asSentence(cause)}`),
    ...new Set(item.about.filter(subject => name(subject) !== '').map(describe)),
    ...item.remedy === undefined ? [] : [`  ${asSentence(item.remedy)}`],
    ...item.page === undefined ? [] : [`  See results/report/${item.page}`],
  ];
}

function describeEffect(item: Item): string {
  const {labs, file} = item;
  const place = namedLabs(labs).length === 0 ? '' : `${describeLabs(labs)}; `;
  if (isNote(item)) return `${place}withholds nothing`;
  if (file !== undefined) return `${place}withholds ${file}`;
  if (labs !== ALL_LABS && labs.length === 0) return 'withholds only the files that hold it';
  return `withholds ${describeLabs(labs)}`;
}

/** @internal */
export function describeOffers(item: Item, name: NameSubject): readonly string[] {
  const describe = (offer: Offer): string => {
    const start = NAMES_MARGIN + writeConfirmCommand(offer);
    const place = namedLabs(offer.labs).length === 0 ? [] : [describeLabs(offer.labs)];
    const columns = STATUS_COLUMNS - `${start}    for ${place.join()}: `.length;
    const whose = [...place, fitNames(offer.about.map(name), columns)].filter(Boolean).join(': ');
    return whose === '' ? start : `${start}    for ${whose}`;
  };
  return listOffers(item).map(describe);
}
