/**
 * Makes items from their subjects, and gives them the codes with which staff confirm them.
 *
 * Read next: item.ts; commands/items/course-items.ts, which collects them.
 */
import type {HandIn} from '../../journal/hand-ins';
import {nameList} from '../../people/name-list';
import type {Person} from '../../people/register';
import type {Standing} from '../../people/standings';
import type {ClassGrades} from '../../points/class-grades';
import {canConfirm, findOpen} from '../../points/confirmations';
import type {Confirmable, Doubt} from '../../points/confirmations';
import {teamIn} from '../../points/reach';
import type {ReportContext} from '../formats/report-maker';
import {joinLabs, namedLabs} from './item';
import type {Item, Subject} from './item';
import type {ItemKind} from './kinds';

/** Its lab is the subject's first one. By default its people are the subject's team in that lab. */
type SubjectDoubt = Omit<Doubt, 'lab'>;

type Named = Partial<Subject>;

/** Returns the part of an item that follows from its subjects. */
export function summarizeSubjects(
  subjects: readonly Subject[], kind: ItemKind,
): Pick<Item, 'kind' | 'labs' | 'about' | 'codedItems' | 'facts'> {
  const codedItems = subjects.flatMap(({code, confirms = [], submission, labs}) =>
    (code === undefined ? [] : {code, confirms, submission, labs}));
  const facts = subjects.flatMap(own => (own.facts ? JSON.stringify(own.facts) : [])).sort();
  return {
    kind, labs: joinLabs(subjects.map(({labs}) => labs)), about: subjects,
    ...codedItems.length === 0 ? {} : {codedItems},
    ...facts.length === 0 ? {} : {facts},
  };
}

/** Returns no item if there are no subjects. @param what is the text before their names. */
export function listingItem(
  what: string, subjects: readonly Subject[], kind: ItemKind, remedy?: string,
): readonly Item[] {
  if (subjects.length === 0) return [];
  const text = `${what}: ${nameList(listShown(subjects))}`;
  const summary = summarizeSubjects(subjects, kind);
  return [{text, details: [what], remedy, quotesNobody: true, ...summary}];
}

/** Makes one item of several notes, and none if there are no notes. */
export function joinedItem(
  notes: readonly string[], {kind, labs}: Pick<Item, 'kind' | 'labs'>, remedy?: string,
): readonly Item[] {
  if (notes.length === 0) return [];
  const sentences = notes.map((note, position) =>
    (position === notes.length - 1 || note.endsWith('.') ? note : `${note}.`));
  return [{kind, labs, about: [], text: sentences.join(' '), details: notes, remedy}];
}

/** Gives a subject its code, and returns no subject once staff have confirmed it. */
export function unlessConfirmed(
  subject: Subject, doubt: SubjectDoubt, grades: ClassGrades,
): readonly Subject[] {
  const [lab] = namedLabs(subject.labs);
  const team = doubt.people ?? findTeam(subject, grades);
  // Former codes had no people, so they count only in the team's own texts.
  const own = [...new Set(team.flatMap(person => grades.gradeOf(person) ?? []))];
  const open = findOpen({...doubt, people: team, lab}, grades, own);
  if (open === undefined) return [];
  // Results without a course show no code, because no command takes it.
  return [withTeam(canConfirm(grades) ? {...subject, ...open} : subject, grades)];
}

/** Marks a subject that is a student's work, which her partners may share. */
export function withTeam<Own extends Named>(subject: Own, grades: ClassGrades): Own {
  const {teamName: name = '', constantTeam = []} = findStanding(subject, grades) ?? {};
  return constantTeam.length < 2 ? subject : {...subject, team: {name, size: constantTeam.length}};
}

function findStanding({submission}: Named, grades: ClassGrades): Standing | undefined {
  const grade = grades.grades.find(one => one.submission === submission);
  return grade && grades.standingOf(grade);
}

/** Lets a format ask which of its subjects staff have confirmed. */
export function confirmationsOf(grades: ClassGrades): Pick<ReportContext, 'unlessConfirmed'> {
  return {unlessConfirmed: (subject, doubt) => unlessConfirmed(subject, doubt, grades)};
}

/** Returns the students of a subject's submission, and their partners in its first lab. */
export function findTeam(subject: Named, grades: ClassGrades): readonly Person[] {
  const standing = findStanding(subject, grades);
  if (standing === undefined) return [];
  const [lab] = namedLabs(subject.labs);
  return lab === undefined ? standing.constantTeam : teamIn(standing, lab, grades.people);
}

/** The subject links to the page of the submission's first owner. */
export function describeHandIn(handIn: HandIn, {people, gradeOf}: ClassGrades): Subject {
  const [owner] = people.ownersOf(handIn);
  const submission = owner && gradeOf(owner)?.submission;
  return {shown: handIn.submission, submission, labs: handIn.assignment};
}

/** Returns a subject for each owner. A text shows them as the one submission. */
export function describeOwners(handIn: HandIn, {people, gradeOf}: ClassGrades): readonly Subject[] {
  const {submission: shown, assignment: labs} = handIn;
  const names = new Set(people.ownersOf(handIn).flatMap(owner => gradeOf(owner)?.submission ?? []));
  if (names.size === 0) return [{name: shown, labs}];
  return [...names].map(submission => ({shown, submission, labs}));
}

/** Gives the cause alone to items whose text also has advice or names. */
export function withCause(items: readonly Item[], ...details: readonly string[]): readonly Item[] {
  return items.map(item => ({...item, details}));
}

/** Gives an item one code, and returns no item once staff have confirmed it. */
export function confirmableItem(item: Item, open: Confirmable | undefined): readonly Item[] {
  return open === undefined ? [] : [{...item, ...open}];
}

/** Does the same, but leaves the item as it is in results without a course. */
export function offerConfirmation(item: Item, doubt: Doubt, grades: ClassGrades): readonly Item[] {
  return canConfirm(grades) ? confirmableItem(item, findOpen(doubt, grades)) : [item];
}

/** Lists the subjects of each lab as an item with one code. */
export function confirmableByLab(
  confirmsAs: string, subjects: readonly (Subject & Pick<Doubt, 'facts'>)[],
  {what, kind}: {readonly what: string; readonly kind: ItemKind}, grades: ClassGrades,
): readonly Item[] {
  const byLab = Map.groupBy(subjects, ({labs}) => namedLabs(labs)[0] ?? 0);
  return [...byLab].sort(([a], [b]) => a - b).flatMap(([, own]) => {
    const item = listingItem(what, own.map(subject => withTeam(subject, grades)), kind)[0]!;
    const people = [...new Set(own.flatMap(subject => findTeam(subject, grades)))];
    const facts = [...new Set(own.map(one => JSON.stringify([one.labs, one.facts])))].sort();
    const [lab] = namedLabs(item.labs);
    return offerConfirmation(item, {kind: confirmsAs, people, lab, facts}, grades);
  });
}

export function asHarmless(items: readonly Item[]): readonly Item[] {
  return items.map(item => ({...item, isHarmless: true}));
}

export function asRepeated(items: readonly Item[]): readonly Item[] {
  return items.map(item => ({...item, isRepeated: true}));
}

export function listShown(subjects: readonly Named[]): readonly string[] {
  const describe = ({submission = '', name = submission, detail, shown, code}: Named): string => {
    const text = shown ?? (detail === undefined ? name : `${name} (${detail})`);
    return code === undefined ? text : `${text} [${code}]`;
  };
  const describeForTeam = (subject: Named): string =>
    describe(subject).replace(subject.submission ?? '', name => subject.team?.name ?? name);
  const texts = [...Map.groupBy(subjects, describeForTeam)].flatMap(([text, own]) => {
    const memberCount = new Set(own.map(({submission}) => submission)).size;
    return memberCount === own[0]!.team?.size ? text : own.map(describe);
  });
  return [...new Set(texts)];
}
