/**
 * Lists what is unfinished in the marking by hand, for `course status` and the class page.
 *
 * Read next: commands/course/course-reports.ts, which collects all items.
 */
import {findLab} from '../../scenario/labs';
import {counted} from '../../world/text-layout';
import {stateOf} from '../../grade/model/cells';
import {columnsOfClass} from '../../grade/model/extras';
import {settledPoints} from '../../grade/model/grade';
import {oneLine} from '../model/plain-text';
import {worthOf} from '../../grade/model/policy';
import {nameList} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';
import {findOpen} from '../points/confirmations';
import {haveSameSides} from '../points/marks/entries';
import type {Entry} from '../points/marks/entries';
import {listClassRows} from '../reports/anonymous-view';
import {advisingItem} from '../reports/items/advising-item';
import type {Item, ItemLabs, Subject} from '../reports/items/item';
import {asRepeated, offerConfirmation, summarizeSubjects} from '../reports/items/make';
import {isWaitingSender} from '../reports/senders';
import {MarkedLab} from './edits/marked-lab';
import {makeUnmarkedRule, needsMarks} from './edits/unmarked';
import {findLackingMembers} from './lacking-entries';
import {
  describeDispute, describeSides, describeSubject, KIND_WORDS, quoteValue,
} from './marking-words';
import {findOutdatedMarks, hasDoubledAdjustment} from './outdated-marks';
import type {OutdatedMark} from './outdated-marks';
import {RISEN} from './risen-adjustments';
import {countingChecksum, listSheetStudents} from './sheet-students';
import type {SheetStudent} from './sheet-students';

export function findMarkingItems(grades: ClassGrades): readonly Item[] {
  return [...findUnmarked(grades), ...asRepeated(findUnsettledMarks(grades))];
}

export function findUnsettledMarks(grades: ClassGrades): readonly Item[] {
  const outdated = findOutdatedMarks(grades);
  const listOutdated = (cause: OutdatedMark['cause']): readonly Subject[] => {
    const marks = outdated.filter(mark => mark.cause === cause);
    return [...Map.groupBy(marks, ({student, lab}) => `${lab} ${student.label}`).values()]
      .map(own => describeOutdatedRow(grades, own));
  };
  const excess = listSheetStudents(grades).flatMap(student => listExcess(grades, student));
  const advice = 'change or keep them with course open, or in a new sheet';
  const stale = 'These marks still count, but were given on another submission';
  const high = 'These marks now take a lab or a column above its maximum';
  return [
    ...findDisputedMarks(grades),
    ...advisingItem({cause: stale, advice}, listOutdated('other submission'), 'stale-mark'),
    ...listRisen(grades, outdated),
    ...advisingItem({cause: high, advice}, [...listOutdated('above maximum'), ...excess],
      'above-maximum'),
  ];
}

/** One command's adjustments share a code, which confirms each of them by itself. */
function listRisen(grades: ClassGrades, marks: readonly OutdatedMark[]): readonly Item[] {
  const risen = marks.flatMap(({student, lab, risenParts = []}) =>
    risenParts.map(own => ({...own, student, lab})));
  return [...Map.groupBy(risen, ({part, lab}) => `${part.act.id} ${lab}`).values()].flatMap(own => {
    const {lab} = own[0]!;
    const pointsMax = worthOf(grades.run.policy, findLab(String(lab)));
    const coded = own.map(({student: {grade, label}, part, code, confirms}) => {
      const detail = `+${part.points}, which makes ${settledPoints(grade, lab)} of ${pointsMax}`;
      const shown = `${label} (${detail})`;
      return {submission: grade.submission, shown, detail, labs: [lab], code, confirms};
    });
    const {codedItems = []} = summarizeSubjects(coded, 'refunded-twice');
    const doubt = {kind: RISEN, lab, facts: own.map(({code}) => code).sort()};
    return advisingItem({
      cause: `The points of lab ${lab} have risen since these adjustments, which may have been a ` +
        'refund',
      advice: 'change or keep them with course open, or in a new sheet',
    }, coded.map(({code: _code, ...subject}) => subject), 'refunded-twice')
      .flatMap(item => offerConfirmation({...item, codedItems}, doubt, grades));
  });
}

/** Lists a bonus that was entered twice, and marks in a column whose maximum was lowered since. */
function listExcess(grades: ClassGrades, {grade, label}: SheetStudent): readonly Subject[] {
  const {submission, columns = []} = grade;
  const doubled = grades.labs.flatMap(({lab, pointsMost}) => {
    const points = settledPoints(grade, lab) ?? 0;
    if (points <= pointsMost || !hasDoubledAdjustment(grade, lab)) return [];
    const score = `${points} of ${pointsMost} points in lab ${lab}`;
    const why = 'an adjustment was entered twice; see course history';
    const shown = `${label} has ${score} (${why})`;
    return {submission, shown, detail: `${score}: ${why}`, labs: [lab]};
  });
  const lowered = columns.filter(({points, pointsMost}) => points > pointsMost).map(column => {
    const {name, title, points, pointsMost} = column;
    const detail = `${oneLine(title)} is ${points} of ${pointsMost}, and cannot be kept`;
    return {submission, shown: `${label} (${detail})`, detail, labs: findColumnLabs(grades, name)};
  });
  return [...doubled, ...lowered];
}

function findColumnLabs({run}: ClassGrades, name: string): readonly number[] {
  const lab = run.policy.columns?.[name]?.lab;
  return lab === undefined ? [] : [lab];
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
  const detail = oneLine([...new Set(words)].join('; '), Infinity);
  const shown = oneLine(`${label} in lab ${lab} (${detail})`, Infinity);
  return {submission: grade.submission, shown, detail, labs: [lab]};
}

export function findUnmarked(grades: ClassGrades): readonly Item[] {
  const ofLabs = grades.labs
    .flatMap(({lab}) => [...findGroupGaps(grades, lab), ...findRubricGaps(grades, lab)]);
  return [...findColumnGaps(grades), ...ofLabs];
}

function findGroupGaps(grades: ClassGrades, lab: number): readonly Item[] {
  const subjects = findLackingMembers(grades, lab).flatMap(({member, entries}) => {
    const {grade, label, person} = member;
    const ids = entries.map(({id}) => id).sort();
    const lacking = new Set(entries.map(entry => `${KIND_WORDS[entry.kind]} ${quoteValue(entry)}`));
    const detail = oneLine([...lacking].join('; '), Infinity);
    const shown = oneLine(`${label} (${detail})`, Infinity);
    const former = [['lacking', [], lab, [label, ...ids]], ['lacking', lab, label, ...ids]];
    const open = findOpen({kind: 'lacking', people: [person], lab, facts: ids, former}, grades);
    if (open === undefined) return [];
    return {submission: grade.submission, shown, detail, labs: [lab], ...open};
  });
  return advisingItem({
    cause: `In lab ${lab}, these students lack entries that their group has`,
    advice: 'give them on the student\'s page in course open',
  }, subjects, 'unmarked').map(item => ({...item, topic: 'work that their group has marks for'}));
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
    .filter(({grade}) => begun.every(({name}) => stateOf(grade, name) !== 'open'))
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
  const details = [`The rubric of lab ${lab} is in use, but nobody has marked this work`];
  return [{kind: 'unmarked', topic: 'the rubric', labs: [lab], about, text, details, ...open}];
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
    const labs = findColumnLabs(grades, name);
    const [lab] = labs;
    const unmarked = listSheetStudents(grades)
      .filter(({grade}) => (lab === undefined ? !grade.isUnlisted : rows.hasRow(grade, lab)))
      .filter(({grade}) => !isWaitingSender(grade))
      .filter(({grade}) => lab === undefined || needsMarks(grade, lab, rows))
      .filter(({grade}) => stateOf(grade, name) === 'open');
    if (unmarked.length === 0) return [];
    const verb = unmarked.length === 1 ? 'has' : 'have';
    const column = lab === undefined ? oneLine(title) : `lab ${lab}'s ${oneLine(title)}`;
    const headline = `${counted(unmarked.length, 'student')} ${verb} no mark for ${column}`;
    const text = `${headline}, so their totals leave it out (enter a mark or 0 with course ` +
      `open or course sheet): ${nameBySection(unmarked)}`;
    const details = [`Others have a mark for ${column}. Until these students have one, their ` +
      'totals leave it out'];
    const about = listSubjects(unmarked, labs);
    return {kind: 'unmarked', topic: `"${oneLine(title)}"`, labs, about, text, details} as const;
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
  const findOwnLab = ({column, lab}: Entry): number | undefined =>
    (column === undefined ? lab : columns[column]?.lab);
  return [...Map.groupBy(disputes, findOwnLab)]
    .map(([lab, own]) => describeDisputes(grades, lab, own));
}

/** @param lab is undefined for the columns of no lab. */
function describeDisputes(
  grades: ClassGrades, lab: number | undefined, disputes: readonly Entry[],
): Item {
  const labs = lab === undefined ? [] : [lab];
  const about = disputes.map((entry): Subject => {
    const {subject} = entry;
    const grade = typeof subject === 'string' ? undefined : grades.gradeOf(subject);
    const who = grade ? {submission: grade.submission} : {name: describeSubject(grades, subject)};
    return {...who, detail: describeSides(grades, entry), labs};
  });
  const cells = disputes.length === 1 ? 'cell' : `${disputes.length} cells`;
  const cause = `Two people changed the same ${cells}, and only one value counts`;
  // A column of the whole course can be settled in any lab.
  const sheetLab = lab ?? grades.labs[0]?.lab ?? 1;
  const isInSheet = disputes.every(({kind}) => kind !== 'item');
  const inSheet = isInSheet ? `, or in a new sheet for lab ${sheetLab}` : '';
  const text = `${cause} (settle it with course open${inSheet}): ${
    nameList(disputes.map(entry => describeDispute(grades, entry)))}`;
  return {kind: 'disputed', labs, about, text, details: [cause]};
}

/** Each assistant looks for their own group, so the full list names it if there are several. */
function listSubjects(students: readonly SheetStudent[], labs: ItemLabs): readonly Subject[] {
  const sectionByName = new Map(students.map(({grade, person}) =>
    [grade.submission, oneLine(person.student?.section ?? '')]));
  const hasSections = new Set(sectionByName.values()).size > 1;
  return [...sectionByName].map(([submission, section]) =>
    ({submission, labs, ...hasSections && {detail: section || 'no group'}}));
}
