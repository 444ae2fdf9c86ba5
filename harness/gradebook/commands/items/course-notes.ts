/**
 * Finds where the submissions of a course do not fit its class list or its policy.
 *
 * Read next: course-items.ts; people/people.ts.
 */
import type {ClassGrades} from '../../points/class-grades';
import {canConfirm} from '../../points/confirmations';
import {SubmissionEntries} from '../../points/named-entries';
import {namedStudents} from '../../journal/acts';
import {isFetched} from '../../journal/worksheets';
import {GIVE_WORKSHEET, hasMoodleName, listOwnerOptions} from '../../people/moodle-download';
import {areSamePeople} from '../../people/declared-teams';
import {nameList, naming} from '../../people/name-list';
import type {Person} from '../../people/register';
import {findUnknownTimes} from '../../points/time/unknown-times';
import type {UnknownTime} from '../../points/time/unknown-times';
import {isAnonymous} from '../../reports/anonymous-view';
import {isUnmatched, isWithdrawnWhole, NO_TERM} from '../../reports/senders';
import {nameTimesRoster, notesOnRosterRows} from '../../reports/times-roster';
import {findLab} from '../../../scenario/labs';
import {isArchive} from '../../../grade/intake/open-file-tree';
import {settledPoints, studentsOf} from '../../../grade/model/grade';
import {worthOf} from '../../../grade/model/policy';
import {pointsAfterLateness} from '../../../grade/model/score-sheet';
import {studentLabel} from '../../people/student-label';
import {findHiddenStudents} from '../../points/hidden-students';
import {notesOnStudents} from '../../points/policy-notes';
import {ALL_LABS, joinLabs, namedLabs} from '../../reports/items/item';
import type {Item, Subject} from '../../reports/items/item';
import {
  asHarmless, confirmableByLab, joinedItem, listingItem, unlessConfirmed, withCause,
} from '../../reports/items/make';
import {itemTexts} from '../../reports/items/wording';
import {findMatchItems, notesOnSuggestions} from './match-items';
import {findNamesakeSenders, listOwnLabs} from './namesake-items';

const RESTORED_IDS =
  'A spreadsheet seems to have changed ids in students.csv, so the earlier ones still count';

/** @param names of the submissions that a run has just graded. */
export function notesOnClass(grades: ClassGrades, names?: ReadonlySet<string>): readonly string[] {
  return [
    ...itemTexts(findListItems(grades, names)),
    ...names === undefined ? [] : notesOnSuggestions(grades, names),
    ...itemTexts(findRestoredIds(grades)),
    ...notesOnPolicyNames(grades),
    ...notesOnEndings(grades, names),
  ];
}

/** Older reports showed each of these archives as a student of its own. */
function notesOnEndings({people}: ClassGrades, names?: ReadonlySet<string>): readonly string[] {
  const matches = [...people.owners]
    .filter(([{submission, stated}]) => isArchive(submission) && !stated.students?.length)
    .filter(([{submission}]) => names?.has(submission) !== false)
    .flatMap(([{submission}, owners]) => owners.filter(({student}) => student !== undefined)
      .map(owner => `${submission} as ${studentLabel(owner, [])}`));
  return naming('Matched without the archive\'s ending', [...new Set(matches)]);
}

export function findClassItems(grades: ClassGrades): readonly Item[] {
  return [
    ...findListItems(grades), ...findMatchItems(grades),
    ...asHarmless(findRestoredIds(grades)),
    ...joinedItem(notesOnPolicyNames(grades, {onlyDoubts: true}),
      {kind: 'settings', labs: ALL_LABS}),
  ];
}

function findListItems(grades: ClassGrades, names?: ReadonlySet<string>): readonly Item[] {
  const {people} = grades;
  const withActs = grades.acts.flatMap(namedStudents).flatMap(who => people.find(who));
  const owners = new Set([...[...people.owners.values()].flat(), ...withActs]);
  const graded = [...people.everybody]
    .filter(([person, own]) => owners.has(person) && own.some(name => names?.has(name) !== false))
    .map(([person]) => person);
  const hidden = findHiddenStudents(grades);
  const namesakes = findNamesakeSenders(people);
  const unlisted = graded.filter(person => people.isUnlisted(person) && !hidden.has(person) &&
    !namesakes.has(person) && !isWithdrawnWhole(grades.gradeOf(person)));
  const {anonymous = [], unknown = []} = Object.groupBy(unlisted, person => {
    const grade = grades.gradeOf(person);
    return grade !== undefined && isUnmatched(grade) ? 'anonymous' : 'unknown';
  });
  return [
    ...people.listed.size === 0 ? describeEmptyList() : [],
    ...describeUnknownSenders(unknown, grades),
    ...describeAnonymous(anonymous, grades),
    ...describeHidden(graded.filter(person => hidden.has(person)), grades),
    ...findLeavers(graded.filter(person => people.removed.has(person)), grades),
  ];
}

function describeSender(person: Person, grades: ClassGrades): Subject & {readonly shown: string} {
  return {
    shown: studentLabel(person, grades.people.namesOf(person)),
    submission: grades.gradeOf(person)?.submission, labs: listOwnLabs([person], grades),
  };
}

function describeEmptyList(): readonly Item[] {
  const note = 'students.csv lists nobody, so the class is whoever has handed in';
  const remedy = 'Save your class list as students.csv';
  return asHarmless(joinedItem([note], {kind: 'class-list', labs: ALL_LABS}, remedy));
}

function describeUnknownSenders(senders: readonly Person[], grades: ClassGrades): readonly Item[] {
  const subjects = senders.map(person => describeSender(person, grades))
    .map(subject => ({...subject, name: subject.shown}));
  const advice = 'Add them there, repeat course grade with ' +
    `${listOwnerOptions(grades)} to name their students, or run: course withdraw NAME LAB`;
  const what = 'In no gradebook, because they are not in students.csv';
  return listingItem(what, subjects, 'unknown-sender')
    .map(item => ({...item, text: `${item.text}. ${advice}. ${NO_TERM}`}));
}

/** A roster would end the anonymity, so the remedy is not that of an unknown sender. */
function describeAnonymous(senders: readonly Person[], grades: ClassGrades): readonly Item[] {
  const subjects = senders.map(person => describeSender(person, grades));
  const isOfMoodle = hasMoodleName(subjects.map(({submission = ''}) => submission));
  const remedy = isOfMoodle ? `Grade the download again, and give ${GIVE_WORKSHEET}`
    : 'Once Canvas shows the names, download the submissions and grade them again';
  const what = 'These submissions are anonymous, so no gradebook takes their points yet';
  return listingItem(what, subjects, 'anonymous', remedy)
    .map(item => ({...item, text: `${item.text}. ${NO_TERM}`}));
}

function describeHidden(students: readonly Person[], grades: ClassGrades): readonly Item[] {
  const subjects = students.map(person => describeSender(person, grades));
  const what = 'Moodle hides the names of these students, so only its worksheet takes their points';
  const remedy = 'Once Moodle shows the names, run: course report LAB --moodle WORKSHEET';
  return asHarmless(listingItem(what, subjects, 'anonymous', remedy))
    .map(item => ({...item, text: `${item.text}. ${NO_TERM}`}));
}

function findLeavers(removed: readonly Person[], grades: ClassGrades): readonly Item[] {
  const subjects = removed.filter(person => !isKnownToHaveLeft(person, grades)).flatMap(person => {
    const people = [person];
    // A student who hands in another lab on his own may not have left after all.
    const own = [...grades.people.owners].filter(([, team]) => areSamePeople(team, people));
    const facts = [...new Set(own.flatMap(([{assignment}]) => assignment))].sort();
    const {shown: name, labs} = describeSender(person, grades);
    // The stored confirmation has no lab.
    return unlessConfirmed({name, labs: ALL_LABS}, {kind: 'left', people, facts}, grades)
      .map(subject => ({...subject, labs}));
  });
  const cause = 'Taken off students.csv, and so in no report';
  const what = `${cause} (put them back, or see course status left)`;
  return withCause(listingItem(what, subjects, 'left'), cause);
}

/** An empty entry in the policy's students, "ID": {}, says so too. */
function isKnownToHaveLeft(person: Person, {run, people}: ClassGrades): boolean {
  const named = {names: people.everybody.get(person) ?? [], students: [person.student ?? {}]};
  return new SubmissionEntries(run.policy, [named]).settingsFor(named.names[0] ?? '')
    .some(entry => Object.keys(entry).length === 0);
}

function findRestoredIds({people}: ClassGrades): readonly Item[] {
  const subjects =
    people.restoredIds.map(({listed, id}) => ({name: id, detail: `now ${listed}`, labs: ALL_LABS}));
  return listingItem(RESTORED_IDS, subjects, 'class-list',
    'Write the earlier ids into students.csv again, or export the list again');
}

function notesOnPolicyNames(grades: ClassGrades, options = {onlyDoubts: false}): readonly string[] {
  const {teams, currentIds} = grades.people;
  const all = grades.grades.map(grade => {
    const declared = grades.peopleOf(grade).flatMap(person => teams.listNames(person));
    const names = [...new Set([...grades.standingOf(grade).names, ...declared])];
    return {names, students: studentsOf(grade)};
  });
  return notesOnStudents(grades.run.policy, all, currentIds, options);
}

/** @param isMeant chooses the submissions. By default all are listed. */
export function findTimeItems(
  grades: ClassGrades, isMeant: (unknown: UnknownTime) => boolean = () => true,
): readonly Item[] {
  const byExtension =
    Map.groupBy(findUnknownTimes(grades).filter(isMeant), ({hasExtension}) => String(hasExtension));
  return [...byExtension.values()].flatMap(own => {
    const {hasExtension} = own[0]!;
    const guess = hasExtension
      ? 'their extension was assumed to cover it' : 'they count as just after the deadline';
    return [...Map.groupBy(own, ({lab}) => lab)].sort(([a], [b]) => a - b).flatMap(([lab, all]) => {
      const wanted = new Set(all.filter(time => time.needsTime).map(({grade}) => grade.submission));
      if (wanted.size === 0) return [];
      const subjects = all.map(time => ({
        shown: `${time.grade.submission} (lab ${lab})`, submission: time.grade.submission,
        labs: [lab], facts: listTimeFacts(time, grades),
      }));
      const again = canConfirm(grades) ? 'repeat course grade' : 'grade again';
      const how = all.some(({grade}) => isAnonymous(grade)) ? `${again} with --at`
        : `fill in ${nameTimesRoster(lab, grades)}, and ${again} with --roster or --at`;
      const cause = `Canvas marks these late but gives no time, so ${guess}`;
      const rows = notesOnRosterRows(lab, grades);
      const what = [`${cause} (to give the times, ${how})`, ...rows].join('. ');
      const kind = 'guessed-time';
      const remedy = canConfirm(grades) ? `To give the times, ${how}` : undefined;
      // A stored confirmation also has the students whose time is not worth a look.
      return confirmableByLab('unknown time', subjects, {what, kind}, grades).map(item => {
        const about = item.about.filter(({submission = ''}) => wanted.has(submission));
        return {...item, ...listingItem(what, about, kind, remedy)[0], details: [cause, ...rows]};
      });
    });
  });
}

/** A confirmation holds for one deadline. Kits before 0.13.0 confirmed their marks without one. */
function listTimeFacts(
  {grade, lab, hasExtension, versions}: UnknownTime, grades: ClassGrades,
): readonly unknown[] {
  const facts = [hasExtension, grade.labs.find(graded => graded.lab === lab)?.checksum];
  if (versions.every(({isFormerMark}) => isFormerMark)) return facts;
  return [...facts, grades.findDeadlineMs(grades.standingOf(grade), lab)];
}

/** Lists the newest submissions that would earn more if their times were wrong. */
export function findOutranked(classGrades: ClassGrades): readonly Item[] {
  const {grades} = classGrades;
  const subjects = grades.flatMap(grade => grade.labs.flatMap(({lab, points, handIns = []}) => {
    const newest = handIns.at(-1);
    const counted = pointsAfterLateness({points, late: grade.late.find(late => late.lab === lab)});
    if (newest === undefined || newest.isCounted || newest.points <= counted) return [];
    const {submission} = grade;
    const detail = `the newest would earn ${newest.points} in lab ${lab}`;
    const subject = {shown: `${submission} (lab ${lab})`, submission, detail, labs: [lab]};
    const doubt = {kind: 'outranked', facts: [newest.submittedAt, newest.points]};
    return unlessConfirmed(subject, doubt, classGrades);
  }));
  const cause = 'An earlier submission counts, although the newest one would earn more on time';
  const isExact = subjects.flatMap(({labs}) => namedLabs(labs))
    .every(lab => isFetched(classGrades.acts, lab));
  const what = isExact ? cause : `${cause} (--at corrects a time)`;
  const items = listingItem(what, subjects, 'other-attempt');
  return withCause(items, cause);
}

/** More than a lab's points may be a bonus, or an adjustment that was entered twice. */
export function notesOnExcess({grades, run: {policy}}: ClassGrades): readonly string[] {
  const excess = grades.flatMap(grade => [...new Set(grade.adjustments?.map(({lab}) => lab))]
    .flatMap(lab => {
      const [points = 0, worth] = [settledPoints(grade, lab), worthOf(policy, findLab(`${lab}`))];
      const shown = `${grade.submission} has ${points} of ${worth} points in lab ${lab}`;
      return points <= worth ? [] : shown;
    }));
  return excess.length === 0 ? [] : [`With adjustments, ${nameList(excess)}`];
}

export function findOverriddenAdjustments(grades: ClassGrades): readonly Item[] {
  const subjects = grades.grades.flatMap(grade => {
    const {submission, override, adjustments = [], columns = []} = grade;
    const hidden = [...adjustments, ...columns].map(({points}) => points).filter(Boolean);
    if (override === undefined || hidden.length === 0) return [];
    const doubt = {kind: 'override', people: grades.peopleOf(grade), facts: [hidden.sort()]};
    const detail = `total ${override.points}, by hand ${hidden.join(' and ')}`;
    const labs = joinLabs([adjustments.flatMap(({lab, points}) => (points ? lab ?? [] : []))]);
    // The stored confirmation has no lab.
    return unlessConfirmed({submission, detail, labs: ALL_LABS}, doubt, grades)
      .map(subject => ({...subject, labs}));
  });
  const what = 'An override in course.json keeps the total, despite points by hand';
  return listingItem(what, subjects, 'override');
}
