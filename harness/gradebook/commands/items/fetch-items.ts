/**
 * Says what a fetch from Moodle has decided about due dates and students, or asks staff to decide.
 *
 * Promises: pure. A lab that has its own date gets no question about it.
 * Read next: points/time/fetched-dates.ts, which has the rule; moodle-items.ts, for dates that
 * differ.
 */
import {classListsIn, policyThatStands} from '../../journal/telling-runs';
import {worksheetIn} from '../../journal/worksheets';
import type {Student} from '../../../grade/model/grade';
import {lateRuleInWords} from '../../../grade/model/late-rule';
import {momentInWords} from '../../model/lateness';
import type {ClassGrades} from '../../points/class-grades';
import {findMoodleDate, MOODLE_DATE} from '../../points/time/fetched-dates';
import type {MoodleDate} from '../../points/time/fetched-dates';
import type {Item} from '../../reports/items/item';
import {asHarmless, offerConfirmation} from '../../reports/items/make';
import type {Setup} from '../grade/grade-setup';

const DOUBTS: Readonly<Record<NonNullable<MoodleDate['doubt']>, string>> = {
  'earlier kit': 'an earlier kit has graded this lab without it',
  'nobody punctual': 'nobody handed in before it',
};

export function findDateQuestion(grades: ClassGrades, lab: number): readonly Item[] {
  const date = findOfferedDate(grades, lab);
  if (date?.doubt === undefined) return [];
  const items = offerConfirmation({
    text: `${describeDate(date, lab)}, but ${DOUBTS[date.doubt]}. So it gives no penalty and no ` +
      '0 yet',
    remedy: 'To take it, confirm this item. Otherwise correct it in Moodle and run: course grade ' +
      `${lab}, or set labs.${lab}.due in course.json`,
    kind: 'due-date-differs', labs: [lab], about: [],
  }, {kind: MOODLE_DATE, lab, facts: date.facts}, grades);
  return lateRuleInWords(grades.run.policy.late).length === 0 ? asHarmless(items) : items;
}

export function notesOnFetch(grades: ClassGrades, {run}: Setup): readonly string[] {
  const record = worksheetIn(run.act);
  if (record?.fetched === undefined) return [];
  const ofDates = record.labs.flatMap(lab => {
    const date = findOfferedDate(grades, lab);
    if (date === undefined) return [];
    return `${describeDate(date, lab)}. ${date.doubt === undefined ? 'That date counts.'
      : `It does not count yet, because ${DOUBTS[date.doubt]}.`}`;
  });
  return [...ofDates, ...notesOnMissingKeys(grades, record.entries.map(({who}) => who.student!))];
}

/** Moodle tells a teacher no ID numbers, unless an administrator has allowed that. */
function notesOnMissingKeys(
  {journal}: ClassGrades, fetched: readonly Student[],
): readonly string[] {
  const members = classListsIn(journal?.runs ?? []).at(-1)?.members ?? [];
  const listed = members.flatMap(({student}) => student ?? []);
  const isShared = (key: keyof Student): boolean =>
    [listed, fetched].every(students => students.some(student => student[key] !== undefined));
  if (listed.length === 0 || (['email', 'id', 'moodleId'] as const).some(isShared)) return [];
  const hasEmails = fetched.some(({email}) => email !== undefined);
  return [`Students were matched by their names alone, because Moodle shows your login ${hasEmails
    ? 'no ID numbers that students.csv has: add their e-mails there'
    : 'no e-mails: add their numbers in Moodle to students.csv, in a column "Moodle id"'}.`];
}

/** The grades' own policy already has a date that was taken, so this asks the journal's. */
function findOfferedDate({journal, acts}: ClassGrades, lab: number): MoodleDate | undefined {
  const stated = policyThatStands(journal?.runs ?? [])?.policy.labs[lab]?.due;
  return stated === undefined ? findMoodleDate(acts, lab) : undefined;
}

function describeDate({dueAt}: MoodleDate, lab: number): string {
  return `Lab ${lab} has no due date in course.json. In Moodle it is due ${
    dueAt === null ? 'on the date of each student\'s override' : momentInWords(dueAt)}`;
}
