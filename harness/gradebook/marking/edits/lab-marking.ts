/**
 * Describes a lab, and one of its students or mistakes, for a page that is open for marking.
 *
 * Promises: nothing is written. The description of a lab reads no student's files.
 * Read next: protocol.ts; save-edit.ts.
 */
import {settledPoints} from '../../../grade/model/grade';
import {oneLine} from '../../model/plain-text';
import {listTutorGroupsOf} from '../../people/listed-sections';
import {isAnonymous} from '../../reports/anonymous-view';
import {listSheetMistakes} from '../sheet-mistakes';
import {sortForMarking} from '../sheet-students';
import {listDoubts} from './doubts';
import {MarkedLab, RUBRIC_OWNER} from './marked-lab';
import type {MarkingSource, Owner, StudentOwner} from './marked-lab';
import {findField, listEntries, listFields, readEntry, readValue} from './page-entries';
import type {
  EarlierText, LabMarking, ListedItem, ListedStudent, SubjectKey, SubjectMarks,
} from './protocol';
import {findProblem, makeUnmarkedRule} from './unmarked';
import type {UnmarkedRule} from './unmarked';

const EARLIER_TEXTS_MAX = 500;

export function describeLab(source: MarkingSource): LabMarking {
  const marked = new MarkedLab(source);
  const {grades, lab, pointsMax, columns} = marked;
  const rule = makeUnmarkedRule(marked);
  const owners = sortForMarking(grades, marked.students(), lab)
    .map(student => marked.ownerOfStudent(student));
  const students = owners.map(owner => listStudent(marked, owner, rule));
  const mistakes = listSheetMistakes(grades, lab).map(({id, title, count}) => {
    const comments = listEntries(marked, marked.ownerOfMistake(id));
    return {key: id, title: oneLine(title), studentCount: count, comments};
  });
  const everybody = [...mistakes.map(({key}) => marked.ownerOfMistake(key)), ...owners];
  return {
    lab, pointsMax, columns, students, mistakes,
    unmarkedRule: rule.text,
    sections: [...new Set(students.flatMap(({sections}) => sections))],
    rubric: listItems(marked),
    earlierTexts: listEarlierTexts(marked, everybody),
    doubts: [RUBRIC_OWNER, ...everybody].flatMap(owner => listDoubts(marked, owner)),
  };
}

/** Returns undefined if the lab has no such student or mistake. */
export function describeMarks(source: MarkingSource, key: SubjectKey): SubjectMarks | undefined {
  const marked = new MarkedLab(source);
  const owner = marked.find(key);
  return owner && describeOwner(marked, owner);
}

export function describeOwner(marked: MarkedLab, owner: Owner): SubjectMarks {
  const {key, label, checksum, student} = owner;
  const marks = {
    key, label, checksum,
    entries: listEntries(marked, owner),
    seenOnEmptyLine: readEntry(findField(marked, owner, {kind: 'comment'})).seen,
    doubts: listDoubts(marked, owner),
    partners: marked.listPartners(owner).map(partner => ({key: partner.key, label: partner.label})),
  };
  if (student === undefined) return marks;
  const points = settledPoints(student.grade, marked.lab);
  return {
    ...marks,
    student: listStudent(marked, {...owner, student}, makeUnmarkedRule(marked)),
    ...points !== undefined && {points},
  };
}

function listItems(marked: MarkedLab): readonly ListedItem[] {
  return listEntries(marked, RUBRIC_OWNER)
    .map(item => ({...item, studentCount: item.seen.studentCount!}));
}

function listStudent(marked: MarkedLab, owner: StudentOwner, rule: UnmarkedRule): ListedStudent {
  const {key, label, student} = owner;
  const problem = findProblem(marked, owner);
  const file = marked.pagesByGrade().get(student.grade);
  return {
    key, label,
    submission: student.grade.submission,
    sections: isAnonymous(student.grade) ? []
      : listTutorGroupsOf(student.person.student, marked.grades.run.policy),
    isUnmarked: rule.isUnmarked(owner),
    ...file !== undefined && {file},
    ...problem !== undefined && {problem},
  };
}

/** A newer text comes before an older one that is as frequent. */
function listEarlierTexts(marked: MarkedLab, owners: readonly Owner[]): readonly EarlierText[] {
  const tally = new Map<string, EarlierText & {readonly at: string}>();
  for (const field of owners.flatMap(owner => listFields(marked, owner))) {
    const {stored} = field;
    if (stored?.kind !== 'comment' && stored?.kind !== 'adjustment') continue;
    const kind = stored.kind === 'comment' ? 'comment' : 'reason';
    const text = kind === 'comment' ? readValue(field).value : stored.text;
    if (text === '') continue;
    const {count = 0, at = ''} = tally.get(`${kind} ${text}`) ?? {};
    const newest = at > stored.act.at ? at : stored.act.at;
    tally.set(`${kind} ${text}`, {kind, text, count: count + 1, at: newest});
  }
  return [...tally.values()]
    .sort((a, b) => b.count - a.count || Number(b.at > a.at) - Number(b.at < a.at))
    .slice(0, EARLIER_TEXTS_MAX)
    .map(({kind, text, count}) => ({kind, text, count}));
}
