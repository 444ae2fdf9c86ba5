/**
 * Finds the due dates that fetches from Moodle give to a lab and to its students.
 *
 * Promises: pure. No date is stored in a policy, so an undo or a merge needs no further step. The
 * course's own date for a lab always stays. A worksheet's file takes no fetched date away.
 * Read next: due-dates.ts, which applies a student's dates; commands/items/fetch-items.ts, which
 * asks.
 */
import {definedFields} from '../../../host/json';
import type {ActLine} from '../../journal/acts';
import {listWorksheets, worksheetIn} from '../../journal/worksheets';
import type {WorksheetRecord} from '../../journal/worksheets';
import {NEVER_DUE} from '../../model/due-day';
import type {Policy} from '../../../grade/model/policy';
import type {People} from '../../people/people';
import type {Person} from '../../people/register';
import {findClassDate, hasWorkBefore} from './class-date';
import {hashFacts} from '../confirmations';
import {listOwnGroups} from './moved-members';

/** The kind of the item whose confirmation takes Moodle's date. */
export const MOODLE_DATE = 'due date from Moodle';

/** Before this schema, nobody was late in a lab that had no date in the course. */
const TAKING_SCHEMA = 13;

export interface MoodleDate {
  /** It is null if only overrides give students a date. */
  readonly dueAt: string | null;
  /** A confirmation refers to these. */
  readonly facts: readonly unknown[];
  /** It is absent if the date counts in a lab that has none in the course. */
  readonly doubt?: 'earlier kit' | 'nobody punctual';
}

export interface FetchedDates {
  /** It replaces the date of her class and of her tutor group. */
  readonly override?: string;
  readonly extendedTo?: string;
}

/** Returns undefined if the lab was never fetched, or if Moodle has no date for anybody. */
export function findMoodleDate(acts: readonly ActLine[], lab: number): MoodleDate | undefined {
  const fetches = listFetches(acts, lab);
  const newest = fetches.at(-1);
  if (newest === undefined) return undefined;
  const dueAt = findClassDate(newest);
  const dates =
    dueAt === null ? newest.entries.flatMap(({fetched}) => fetched!.dueAt ?? []) : [dueAt];
  if (dates.length === 0) return undefined;
  const date = {dueAt, facts: [dueAt && Date.parse(dueAt)]};
  const facts = hashFacts(date.facts);
  const isConfirmed = acts.some(act => act.type === 'confirm' &&
    act.items.some(item => item.kind === MOODLE_DATE && item.lab === lab && item.facts === facts));
  if (isConfirmed) return date;
  const gradings = acts.filter(act => act.type === 'grade' && act.labs.includes(lab));
  if (gradings.some(({schema}) => schema < TAKING_SCHEMA)) return {...date, doubt: 'earlier kit'};
  // A course that was restored in Moodle may still have last year's dates.
  const dueMs = Math.max(...dates.map(Date.parse));
  const hasPunctualWork = fetches.some(record => hasWorkBefore(record, dueMs));
  return hasPunctualWork ? date : {...date, doubt: 'nobody punctual'};
}

/** Gives Moodle's date to each lab that has none. It returns the same policy if nothing changes. */
export function withMoodleDates(policy: Policy, acts: readonly ActLine[]): Policy {
  const fetchedLabs = acts.map(worksheetIn).flatMap(record => (record?.fetched ? record.labs : []));
  const dated = [...new Set(fetchedLabs)].flatMap(lab => {
    if (policy.labs[lab]?.due !== undefined) return [];
    const {dueAt, doubt} = findMoodleDate(acts, lab) ?? {};
    return dueAt && doubt === undefined ? [[lab, {...policy.labs[lab], due: dueAt}]] : [];
  });
  if (dated.length === 0) return policy;
  return {...policy, labs: {...policy.labs, ...Object.fromEntries(dated)}};
}

/**
 * Each student has the dates of the newest fetch that showed her. But an override may be a group's,
 * so hers stays as it was once she has left the group whose work she owns.
 */
export function findFetchedDates(
  acts: readonly ActLine[], people: People, lab: number, policy: Policy,
): ReadonlyMap<Person, FetchedDates> {
  const datesByPerson = new Map<Person, FetchedDates>();
  for (const record of listFetches(acts, lab)) {
    const {entries, fetched: assignment} = record;
    const classDate = findClassDate(record, policy.labs[lab]?.due);
    for (const {who, fetched} of entries) {
      const {dueAt, extendedTo, group} = fetched!;
      if (dueAt === undefined) continue;
      for (const person of people.find(who)) {
        const earlier = datesByPerson.get(person);
        const ownGroups = listOwnGroups(person, assignment!.assignment, people);
        const hasMoved = earlier && ownGroups.length > 0 && !ownGroups.includes(group);
        const today = dueAt === classDate ? undefined : dueAt ?? NEVER_DUE;
        const override = hasMoved ? earlier.override : today;
        datesByPerson.set(person, definedFields({override, extendedTo}));
      }
    }
  }
  return datesByPerson;
}

function listFetches(acts: readonly ActLine[], lab: number): readonly WorksheetRecord[] {
  return listWorksheets(acts, lab).filter(({fetched}) => fetched !== undefined);
}
