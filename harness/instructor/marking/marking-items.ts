/**
 * Lists what is unfinished in the marking by hand, for `course status` and the class page.
 *
 * Read next: commands/course-reports.ts, which collects all matters.
 */
import {findLab} from '../../scenario/labs';
import {counted} from '../../world/text-layout';
import {columnPoints, columnsOfClass} from '../model/extras';
import {settledPoints} from '../model/grade';
import {oneLine} from '../model/plain-text';
import {worthOf} from '../model/policy';
import {nameList} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';
import {findOpen, HOW_TO_CONFIRM} from '../points/confirmations';
import {haveSameSides} from '../points/entries';
import type {Entry} from '../points/entries';
import {listClassRows} from '../reports/anonymous-view';
import {ALL_LABS} from '../reports/items/item';
import type {Item, ItemLabs, Subject} from '../reports/items/item';
import {asRepeated, listingItem} from '../reports/items/make';
import {isWaitingSender} from '../reports/senders';
import {MarkedLab} from './edits/marked-lab';
import {makeUnmarkedRule} from './edits/unmarked';
import {findLackingMembers} from './lacking-entries';
import {describeDispute, KIND_WORDS, quoteValue} from './marking-words';
import {findOutdatedMarks, hasDoubledAdjustment} from './outdated-marks';
import type {OutdatedMark} from './outdated-marks';
import {countingChecksum, listSheetStudents} from './sheet-students';
import type {SheetStudent} from './sheet-students';

export function findMarkingItems(grades: ClassGrades): readonly Item[] {
  return [...findUnmarked(grades), ...asRepeated(findUnsettledMarks(grades))];
}

export function findUnsettledMarks(grades: ClassGrades): readonly Item[] {
  const outdated = findOutdatedMarks(grades);
  const listItems = (cause: OutdatedMark['cause']): readonly Subject[] => {
    const marks = outdated.filter(mark => mark.cause === cause);
    return [...Map.groupBy(marks, ({student, lab}) => `${lab} ${student.label}`).values()]
      .map(own => describeOutdatedRow(grades, own));
  };
  const excess = listSheetStudents(grades).flatMap(student => listExcess(grades, student));
  const advice = 'change or keep them with course open, or in a new sheet';
  return [
    ...findDisputedMarks(grades),
    ...listingItem(`These marks still count, but were given on another submission (${advice})`,
      listItems('other submission'),
      'stale-mark'),
    ...listingItem(`These marks now take a lab or a column above its maximum (${advice})`,
      [...listItems('above maximum'), ...excess],
      'above-maximum'),
  ];
}

/** Lists a bonus that was entered twice, and marks in a column whose maximum was lowered since. */
function listExcess(grades: ClassGrades, {grade, label}: SheetStudent): readonly Subject[] {
  const {submission, columns = []} = grade;
  const doubled = grades.labs.flatMap(({lab, pointsMost}) => {
    const points = settledPoints(grade, lab) ?? 0;
    if (points <= pointsMost || !hasDoubledAdjustment(grade, lab)) return [];
    const shown = `${label} has ${points} of ${pointsMost} points in lab ${lab} ` +
      '(an adjustment was entered twice; see course history)';
    return {shown, submission, labs: [lab]};
  });
  const lowered = columns.filter(({points, pointsMost}) => points > pointsMost).map(column => {
    const why = `${oneLine(column.title)} is ${column.points} of ${column.pointsMost}`;
    return {shown: `${label} (${why}, and cannot be kept)`, submission, labs: ALL_LABS};
  });
  return [...doubled, ...lowered];
}

/** @param marks those of one student in one lab. */
function describeOutdatedRow(grades: ClassGrades, marks: readonly OutdatedMark[]): Subject {
  const {lab, student: {grade, label}} = marks[0]!;
  const words = marks.map(({kind, column: name, text, points}) => {
    if (kind === 'use') return `${KIND_WORDS.use} ${quoteValue({text, points})}`;
    if (points === undefined) return kind === 'adjustment' ? 'reason' : KIND_WORDS[kind];
    if (name !== undefined) return `${grades.run.policy.columns?.[name]?.title ?? name} ${points}`;
    const pointsMax = worthOf(grades.run.policy, findLab(String(lab)));
    const result = `${settledPoints(grade, lab)} of ${pointsMax}`;
    return `${KIND_WORDS[kind]} ${points}, which makes ${result}`;
  });
  const shown = oneLine(`${label} in lab ${lab} (${[...new Set(words)].join('; ')})`, Infinity);
  return {shown, submission: grade.submission, labs: [lab]};
}

export function findUnmarked(grades: ClassGrades): readonly Item[] {
  const ofLabs = grades.labs
    .flatMap(({lab}) => [...findGroupGaps(grades, lab), ...findRubricGaps(grades, lab)]);
  return [...findColumnGaps(grades), ...ofLabs];
}

function findGroupGaps(grades: ClassGrades, lab: number): readonly Item[] {
  const items = findLackingMembers(grades, lab).flatMap(({member, entries}) => {
    const {grade, label, person} = member;
    const ids = entries.map(({id}) => id).sort();
    const lacking = new Set(entries.map(entry => `${KIND_WORDS[entry.kind]} ${quoteValue(entry)}`));
    const shown = oneLine(`${label} (${[...lacking].join('; ')})`, Infinity);
    const former = [['lacking', [], lab, [label, ...ids]], ['lacking', lab, label, ...ids]];
    const open = findOpen({kind: 'lacking', people: [person], lab, facts: ids, former}, grades);
    return open === undefined ? [] : {shown, submission: grade.submission, labs: [lab], ...open};
  });
  return listingItem(`In lab ${lab}, these students lack entries that their group has (give ` +
    `them on the student's page in course open, or run ${HOW_TO_CONFIRM})`, items,
  'unmarked').map(matter => ({...matter, topic: 'all that the group has'}));
}

/** Leaves out the students who are listed for a column. */
function findRubricGaps(grades: ClassGrades, lab: number): readonly Item[] {
  const {entries} = grades;
  if (entries.rubric(lab).every(item => entries.usersOf(item).length === 0)) return [];
  const marked = new MarkedLab({grades, lab, readFiles: () => undefined});
  const rule = makeUnmarkedRule(marked);
  const begun = columnsOfClass(grades.grades)
    .filter(({name}) => marked.columns.some(column => column.name === name && !column.isShared));
  const students = marked.students().filter(student => marked.hasHandedIn(student));
  const unmarked = students.filter(({grade}) => !isWaitingSender(grade))
    .filter(({grade}) => begun.every(({name}) => columnPoints(grade, name) !== undefined))
    .filter(student => rule.isUnmarked(marked.ownerOfStudent(student)));
  if (unmarked.length === 0) return [];
  // The code stays the same while the marking goes on, and changes with the submissions.
  const work = students.map(({label, grade}) => `${label} ${countingChecksum(grade, lab)}`).sort();
  const former = [['unmarked', [], lab, work], ['unmarked', lab, ...work]];
  const facts = listChecksums(grades, students, lab);
  const open = findOpen({kind: 'unmarked', lab, facts, former}, grades);
  if (open === undefined) return [];
  const verb = unmarked.length === 1 ? 'is' : 'are';
  const headline = `${counted(unmarked.length, 'student')} ${verb} not marked in lab ${lab}`;
  const text = `${headline}, whose rubric is in use (mark them with course open): ${
    nameBySection(unmarked)}`;
  const about = listSubjects(unmarked, [lab]);
  return [{kind: 'unmarked', topic: 'the rubric', labs: [lab], about, text, ...open}];
}

/** Each upload counts once and has no name, so the reveal of names or teams changes nothing. */
function listChecksums(
  {standingOf}: ClassGrades, students: readonly SheetStudent[], lab: number,
): readonly string[] {
  const byUpload = new Map(students.filter(({grade}) => !isWaitingSender(grade)).map(({grade}) => {
    const upload = standingOf(grade).handIns.findLast(({assignment}) => assignment.includes(lab));
    return [upload?.submission ?? grade.submission, countingChecksum(grade, lab)];
  }));
  return [...byUpload.values()].sort();
}

/** A column has been begun once anybody has a mark in it. */
function findColumnGaps(grades: ClassGrades): readonly Item[] {
  const rows = listClassRows(grades);
  return columnsOfClass(grades.grades).flatMap(({name, title}) => {
    const lab = grades.run.policy.columns?.[name]?.lab;
    const unmarked = listSheetStudents(grades)
      .filter(({grade}) => (lab === undefined ? !grade.isUnlisted : rows.hasRow(grade, lab)))
      .filter(({grade}) => !isWaitingSender(grade))
      .filter(({grade}) => lab === undefined || grade.excused?.includes(lab) !== true)
      .filter(({grade}) => columnPoints(grade, name) === undefined);
    if (unmarked.length === 0) return [];
    const verb = unmarked.length === 1 ? 'has' : 'have';
    const column = lab === undefined ? oneLine(title) : `lab ${lab}'s ${oneLine(title)}`;
    const headline = `${counted(unmarked.length, 'student')} ${verb} no mark for ${column}`;
    const text = `${headline}, so it is not in their maximum (enter a mark or 0 with course ` +
      `open or course sheet): ${nameBySection(unmarked)}`;
    const labs = lab === undefined ? ALL_LABS : [lab];
    const about = listSubjects(unmarked, labs);
    return {kind: 'unmarked', topic: `"${oneLine(title)}"`, labs, about, text} as const;
  });
}

/** Each assistant looks for their own group, so each group has its own short list. */
function nameBySection(students: readonly SheetStudent[]): string {
  const bySection = Map.groupBy(students, ({person}) => oneLine(person.student?.section ?? ''));
  return [...bySection].map(([section, own]) => {
    const names = nameList(own.map(({label}) => label));
    return bySection.size === 1 ? names : `${own.length} in ${section || 'no group'}: ${names}`;
  }).join('; ');
}

export function findDisputedMarks(grades: ClassGrades): readonly Item[] {
  const {removed} = grades.people;
  const {columns = {}} = grades.run.policy;
  const repeatsTwin = (entry: Entry): boolean => entry.kind === 'item' &&
    grades.entries.twinsOf(entry).find(twin => haveSameSides(twin, entry))?.id !== entry.id;
  const disputes = grades.entries.disputes()
    .filter(entry => !repeatsTwin(entry))
    .filter(({subject}) => typeof subject === 'string' || !removed.has(subject))
    .filter(({column}) => column === undefined || Object.hasOwn(columns, column));
  if (disputes.length === 0) return [];
  // A column of the whole course can be settled in any lab.
  const anyLab = grades.labs[0]?.lab ?? 1;
  const labs =
    [...new Set(disputes.map(({column = '', lab}) => columns[column]?.lab ?? (lab || anyLab)))];
  const students = listSheetStudents(grades)
    .filter(({person}) => disputes.some(({subject}) => subject === person));
  const headline = `Two people changed the same ${
    disputes.length === 1 ? 'cell' : `${disputes.length} cells`}`;
  const isInSheet = disputes.every(({kind}) => kind !== 'item');
  const inSheet = isInSheet ? `, or in a new sheet for lab ${labs.join(', ')}` : '';
  const text = `${headline}, and only one value counts (settle it with course open${inSheet}): ${
    nameList(disputes.map(entry => describeDispute(grades, entry)))}`;
  return [{kind: 'disputed', labs, about: listSubjects(students, labs), text}];
}

function listSubjects(students: readonly SheetStudent[], labs: ItemLabs): readonly Subject[] {
  return [...new Set(students.map(({grade}) => grade.submission))]
    .map(submission => ({submission, labs}));
}
