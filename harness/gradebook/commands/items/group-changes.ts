/**
 * Lists the submissions whose group in Moodle has changed since they were handed in.
 *
 * Promises: a lab has one item and one code, however many groups have changed. It leaves out a
 * version that counts for nobody, and one whose owners a roster has named.
 * Read next: people/fetched-owners.ts, which keeps the owners.
 */
import {checksumOf} from '../../../runner/submission/checksum';
import type {HandIn} from '../../journal/hand-ins';
import type {WorksheetEntry} from '../../journal/worksheets';
import {oneLine} from '../../model/plain-text';
import {findFirstFetch} from '../../people/fetched-owners';
import type {GroupFetch, GroupVersion} from '../../people/fetched-owners';
import type {People} from '../../people/people';
import type {Person} from '../../people/register';
import {studentLabel} from '../../people/student-label';
import type {ClassGrades} from '../../points/class-grades';
import {findOpen, makeCode} from '../../points/confirmations';
import type {Item} from '../../reports/items/item';
import {asRepeated, listingItem} from '../../reports/items/make';

interface Change {
  readonly text: string;
  /** It has the owners, and whoever may belong in their place. */
  readonly people: readonly Person[];
  readonly facts: readonly unknown[];
}

const GROUP_CHANGED = 'group changed';
/** Moodle saves the members' rows one after the other, each with its own look at the clock. */
const SAVE_MS_MAX = 60_000;

export function findGroupChanges(grades: ClassGrades): readonly Item[] {
  return asRepeated(grades.labs.flatMap(({lab}) => findInLab(lab, grades)));
}

function findInLab(lab: number, grades: ClassGrades): readonly Item[] {
  const changes = [...findCountingVersions(lab, grades)]
    .filter(([version]) => !grades.people.sightings.fetched.findCorrection(version, lab))
    .flatMap(([version, handIn]) => findChange(version, handIn, grades.people) ?? [])
    .flatMap(change => {
      const open = findOpen({kind: GROUP_CHANGED, lab, ...change}, grades);
      return open === undefined ? [] : {...change, confirms: open.confirms};
    });
  const subjects = changes.flatMap(({text, people}) => people.flatMap(person => {
    const submission = grades.gradeOf(person)?.submission;
    return submission === undefined ? [] : {submission, shown: text, detail: text, labs: [lab]};
  }));
  const code = makeCode({
    kind: GROUP_CHANGED, lab, people: changes.flatMap(({people}) => people),
    facts: changes.map(({facts}) => JSON.stringify(facts)).sort(),
  }, grades.people);
  const remedy = 'Each submission stays with the students for whom it counts. For other owners, ' +
    `give its name and theirs in a roster, and run: course grade ${lab} --roster roster.csv`;
  return listingItem(`Groups in Moodle have changed since they handed in lab ${lab}`, subjects,
    'team-differs', remedy)
    .map(item => ({...item, code, confirms: changes.flatMap(({confirms}) => confirms)}));
}

function findCountingVersions(lab: number, grades: ClassGrades): ReadonlyMap<GroupVersion, HandIn> {
  const {fetched} = grades.people.sightings;
  return new Map(grades.grades.flatMap(grade => {
    const own = grades.standingOf(grade).handIns.filter(({assignment}) => assignment.includes(lab));
    if (!own.some(handIn => fetched.versionOf(handIn))) return [];
    const checksum = grade.labs.find(graded => graded.lab === lab)?.checksum;
    const handIn = own.findLast(({digest}) => checksumOf(digest) === checksum) ?? own.at(-1)!;
    const version = fetched.versionOf(handIn);
    return version === undefined ? [] : [[version, handIn] as const];
  }));
}

function findChange(version: GroupVersion, handIn: HandIn, people: People): Change | undefined {
  const owners = people.ownersOf(handIn);
  const findPeople = (rows: readonly WorksheetEntry[] = []): readonly Person[] =>
    rows.flatMap(({who}) => people.find(who));
  const today = findMembers(version.fetches.at(-1)!, people);
  const members = today.membersByGroup.get(version.group) ?? [];
  const joined = members.filter(person => !owners.includes(person));
  // An owner whom Moodle no longer lists has no other group.
  const left = owners.filter(person => today.listed.has(person) && !members.includes(person));
  const strangers = findPeople(listUnstampedRows(version)).filter(one => owners.includes(one));
  const differences = [
    ...joined.length + left.length === 0 ? [] : [`its group now has ${listLabels(members)}`],
    ...strangers.length === 0 ? []
      : [`${listLabels(strangers)} may have joined its group after it was handed in`],
  ];
  if (differences.length === 0) return undefined;
  return {
    text: `${oneLine(handIn.submission)} counts for ${listLabels(owners)}, but ` +
      differences.join(', and '),
    people: [...owners, ...joined],
    facts: [version.group, version.savedMs, joined.length, left.length, strangers.length],
  };
}

interface Members {
  readonly membersByGroup: ReadonlyMap<number | undefined, readonly Person[]>;
  readonly listed: ReadonlySet<Person>;
}

const membersByFetch = new WeakMap<GroupFetch, Members>();

function findMembers(fetch: GroupFetch, people: People): Members {
  return membersByFetch.getOrInsertComputed(fetch, ({rowsByGroup}) => {
    const membersByGroup = new Map([...rowsByGroup]
      .map(([group, rows]) => [group, rows.flatMap(({who}) => people.find(who))]));
    return {membersByGroup, listed: new Set([...membersByGroup.values()].flat())};
  });
}

/** Moodle stamps each member's own row when the group saves, so a later member lacks that stamp. */
function listUnstampedRows(version: GroupVersion): readonly WorksheetEntry[] {
  const {stamps, rowsByGroup} = findFirstFetch(version) ?? {};
  if (stamps === undefined) return [];
  return rowsByGroup!.get(version.group)!.filter(({fetched}) => {
    const {ownSavedAt, status, attempts} = fetched!;
    // Her own row belongs to the newest attempt.
    const isNewest = ['submitted', 'draft'].includes(status) &&
      Date.parse(attempts.at(-1)?.at ?? '') === version.savedMs;
    if (!isNewest || ownSavedAt === undefined) return false;
    return ownSavedAt === null ||
      stamps === 'each save' && Math.abs(Date.parse(ownSavedAt) - version.savedMs!) > SAVE_MS_MAX;
  });
}

function listLabels(people: readonly Person[]): string {
  return people.map(person => oneLine(studentLabel(person, []))).join(' and ') || 'nobody';
}
