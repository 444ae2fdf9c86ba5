/**
 * Words the matters that staff should settle before they upload.
 *
 * Read next: formats/report-maker.ts; commands/course-matters.ts, which collects them.
 */
import {countOf} from '../../report/markup';
import type {HandIn} from '../journal/hand-ins';
import {nameList} from '../people/name-list';
import type {Person} from '../people/register';
import type {Standing} from '../people/standings';
import type {ClassGrades} from '../points/class-grades';
import {canConfirm, findOpen, HOW_TO_CONFIRM} from '../points/confirmations';
import type {Confirmable, Doubt} from '../points/confirmations';
import {teamIn} from '../points/reach';
import type {Matter, ReportContext} from './formats/report-maker';

/** The words after the count in a headline: ['submission is late', 'submissions are late']. */
export type CountedWords = readonly [singular: string, plural: string];

/** One of the things that a matter lists. */
export interface MatterItem {
  /** The default is the submission's name. It never quotes a student's code or file names. */
  readonly shown?: string;
  readonly submission?: string | undefined;
  /** The default is all labs. */
  readonly labs?: readonly number[];
  /** Lists show it in brackets: 'ada [4be07a]'. */
  readonly code?: string;
  readonly confirms?: Confirmable['confirms'];
  /** A confirmation of the whole matter ends when these change. */
  readonly facts?: Doubt['facts'];
  /** A list that has this item for every member of the team shows it once, with this name. */
  readonly team?: {readonly name: string; readonly size: number};
}

/** Its lab is the item's first one. By default its people are the item's team in that lab. */
type ItemDoubt = Omit<Doubt, 'lab'>;

/** The remedy of a matter whose text already says what to do. */
export const IN_TEXT = undefined;

/** Lists say this of a harmless matter. */
export const NO_OBSTACLE = 'puts no grade in doubt';

export function summarizeItems(
  items: readonly MatterItem[], words: CountedWords,
): Pick<Matter, 'headline' | 'labs' | 'submissions' | 'codedItems' | 'facts'> {
  const submissions = [...new Set(items.flatMap(({submission}) => submission ?? []))];
  const labs = [...new Set(items.flatMap(item => item.labs ?? []))].sort((a, b) => a - b);
  const isOfLabs = items.every(item => item.labs !== undefined) && labs.length > 0;
  const codedItems = items.flatMap(({code, confirms = [], submission, labs: own}) =>
    (code === undefined ? [] : {code, confirms, submission, labs: own}));
  const facts = items.flatMap(item => (item.facts ? JSON.stringify(item.facts) : [])).sort();
  return {
    headline: countOf(listShown(items).length, ...words),
    ...isOfLabs ? {labs} : {},
    ...submissions.length === 0 ? {} : {submissions: submissions.map(name => [name])},
    ...codedItems.length === 0 ? {} : {codedItems},
    ...facts.length === 0 ? {} : {facts},
  };
}

/** Gives an item its code, and returns no item once staff have confirmed it. */
export function unlessConfirmed(
  item: MatterItem, doubt: ItemDoubt, grades: ClassGrades,
): readonly MatterItem[] {
  const lab = item.labs?.[0];
  const team = doubt.people ?? findTeam(item, grades);
  // Former codes had no people, so they count only in the team's own texts.
  const own = [...new Set(team.flatMap(person => grades.gradeOf(person) ?? []))];
  const open = findOpen({...doubt, people: team, lab}, grades, own);
  if (open === undefined) return [];
  // Results without a course show no code, because no command takes it.
  return [withTeam(canConfirm(grades) ? {...item, ...open} : item, grades)];
}

/** Marks an item that is about a student's work, which her partners may share. */
export function withTeam<Item extends MatterItem>(item: Item, grades: ClassGrades): Item {
  const {teamName: name = '', constantTeam = []} = findStanding(item, grades) ?? {};
  return constantTeam.length < 2 ? item : {...item, team: {name, size: constantTeam.length}};
}

function findStanding({submission}: MatterItem, grades: ClassGrades): Standing | undefined {
  const grade = grades.grades.find(one => one.submission === submission);
  return grade && grades.standingOf(grade);
}

/** Lets a format ask which of its items staff have confirmed. */
export function confirmationsOf(grades: ClassGrades): Pick<ReportContext, 'unlessConfirmed'> {
  return {unlessConfirmed: (item, doubt) => unlessConfirmed(item, doubt, grades)};
}

/** Returns the students of an item's submission, and their partners in its first lab. */
export function findTeam(item: MatterItem, grades: ClassGrades): readonly Person[] {
  const standing = findStanding(item, grades);
  if (standing === undefined) return [];
  const lab = item.labs?.[0];
  return lab === undefined ? standing.constantTeam : teamIn(standing, lab, grades.people);
}

/** The item links to the page of the submission's first owner. */
export function describeHandIn(handIn: HandIn, {people, gradeOf}: ClassGrades): MatterItem {
  const [owner] = people.ownersOf(handIn);
  const submission = owner && gradeOf(owner)?.submission;
  return {shown: handIn.submission, submission, labs: handIn.assignment};
}

/** Gives a matter one code, and returns no matter once staff have confirmed it. */
export function confirmableMatter(
  matter: Matter, open: Confirmable | undefined,
): readonly Matter[] {
  if (open === undefined) return [];
  const {code} = open;
  const fillIn = (text: string): string => text.replace(HOW_TO_CONFIRM, confirmCommand(code));
  const remedy = matter.remedy === undefined ? IN_TEXT : fillIn(matter.remedy);
  return [{...matter, text: fillIn(matter.text), remedy, ...open}];
}

/** Does the same, but leaves the matter as it is in results without a course. */
export function offerConfirmation(
  matter: Matter, doubt: Doubt, grades: ClassGrades,
): readonly Matter[] {
  return canConfirm(grades) ? confirmableMatter(matter, findOpen(doubt, grades)) : [matter];
}

/** Lists the items of each lab as a matter with one code. */
export function confirmableByLab(
  kind: string, items: readonly (MatterItem & Pick<Doubt, 'facts'>)[],
  {what, words}: {readonly what: string; readonly words: CountedWords}, grades: ClassGrades,
): readonly Matter[] {
  const byLab = Map.groupBy(items, ({labs}) => labs?.[0] ?? 0);
  return [...byLab].sort(([a], [b]) => a - b).flatMap(([, own]) => {
    const matter = listingMatter(what, own.map(item => withTeam(item, grades)), words, IN_TEXT)[0]!;
    const people = [...new Set(own.flatMap(item => findTeam(item, grades)))];
    const facts = [...new Set(own.map(item => JSON.stringify([item.labs, item.facts])))].sort();
    return offerConfirmation(matter, {kind, people, lab: matter.labs?.[0], facts}, grades);
  });
}

function confirmCommand(code: string): string {
  return HOW_TO_CONFIRM.replace('CODE', code);
}

/** Returns the command that confirms a whole matter, unless its words already have a code. */
export function findConfirmCommand(matter: Matter): string | undefined {
  const {text, remedy = '', code, codedItems} = matter;
  if (code === undefined || codedItems !== undefined) return undefined;
  if (`${text} ${remedy}`.includes(code)) return undefined;
  return confirmCommand(code);
}

/** Returns all that a list says of a matter, as one line. */
export function describeMatter(matter: Matter): string {
  const {text, remedy} = matter;
  const line = remedy === undefined ? text : `${text.replace(/\.$/, '')}. ${remedy}`;
  const command = findConfirmCommand(matter);
  return command === undefined ? line : `${line} [to accept that, run: ${command}]`;
}

export function asHarmless(matters: readonly Matter[]): readonly Matter[] {
  return matters.map(matter => ({...matter, isHarmless: true}));
}

export function asRepeated(matters: readonly Matter[]): readonly Matter[] {
  return matters.map(matter => ({...matter, isRepeated: true}));
}

/** Returns the matters that can change a grade in these labs. The default is all labs. */
export function listDoubts(
  matters: readonly Matter[], labs?: readonly number[],
): readonly Matter[] {
  const touchesLabs = (matter: Matter): boolean => labs === undefined ||
    matter.labs === undefined || matter.labs.some(lab => labs.includes(lab));
  return matters.filter(matter => matter.isHarmless !== true && touchesLabs(matter));
}

export function countDoubts(doubts: readonly Matter[]): string {
  return `${countOf(doubts.length, 'item')} can still change a grade`;
}

/** Returns no matter if there are no items. @param what is the text before their names. */
export function listingMatter(
  what: string, items: readonly MatterItem[], words: CountedWords, remedy: Matter['remedy'],
): readonly Matter[] {
  if (items.length === 0) return [];
  const text = `${what}: ${nameList(listShown(items))}`;
  return [{text, remedy, quotesNobody: true, ...summarizeItems(items, words)}];
}

/** Makes one matter of several notes. @param subject ends the headline, as in 'students.csv'. */
export function joinedMatter(
  notes: readonly string[], subject: string, remedy: Matter['remedy'],
): readonly Matter[] {
  if (notes.length === 0) return [];
  const sentences = notes.map((note, position) =>
    (position === notes.length - 1 || note.endsWith('.') ? note : `${note}.`));
  const headline = `${countOf(notes.length, 'warning')} about ${subject}`;
  return [{text: sentences.join(' '), remedy, headline}];
}

export function matterTexts(matters: readonly Matter[]): readonly string[] {
  return matters.map(({text}) => text);
}

export function listShown(items: readonly MatterItem[]): readonly string[] {
  const describe = ({submission = '', shown = submission, code}: MatterItem): string =>
    (code === undefined ? shown : `${shown} [${code}]`);
  const describeForTeam = (item: MatterItem): string =>
    describe(item).replace(item.submission ?? '', name => item.team?.name ?? name);
  const texts = [...Map.groupBy(items, describeForTeam)].flatMap(([text, own]) => {
    const memberCount = new Set(own.map(({submission}) => submission)).size;
    return memberCount === own[0]!.team?.size ? text : own.map(describe);
  });
  return [...new Set(texts)];
}
