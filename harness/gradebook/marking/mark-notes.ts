/**
 * Tells a marker what the recorded changes do that the sheet or the page does not show.
 *
 * Read next: commands/course/course-mark.ts.
 */
import {isCancelled, undoneIds} from '../journal/acts';
import type {ActLine} from '../journal/acts';
import type {Change, Edit, Topic} from '../journal/edits';
import {naming} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';
import {findSlot} from '../points/marks/entries';
import {StaffEntries} from '../points/marks/staff-entries';
import {mayShowComment} from '../reports/feedback';
import {countMembers, sendersInWords} from '../reports/senders';
import {notesOnExcusedMarks} from './excused-marks';
import {describeEntry, describeSubject, quoteSide, quoteValue} from './marking-words';
import {listMembers, listSheetStudents} from './sheet-students';
import type {SheetStudent} from './sheet-students';

interface StudentChange extends Change {
  readonly student: SheetStudent;
}

/** @param grades those after the act. */
export function notesOnMarking(grades: ClassGrades, edit: Edit): readonly string[] {
  const studentByPerson = new Map(listSheetStudents(grades).map(own => [own.person, own]));
  const changes = edit.changes.flatMap(change => (change.who ? grades.people.find(change.who) : [])
    .map(person => ({...change, student: studentByPerson.get(person)!})));
  const labels = (fits: (change: StudentChange) => boolean): readonly string[] =>
    [...new Set(changes.filter(fits).map(({student}) => student.label))];
  // A page shows a saved comment by itself, and lets the marker choose the whole group.
  const isSheet = edit.sheet !== undefined;
  const isListed = ({kind}: Change): boolean => isSheet && kind === 'comment';
  const isAdjusted = ({kind, points, isRemoved}: Change): boolean =>
    !isRemoved && (kind === 'use' || kind === 'adjustment' && points !== undefined);
  return [
    ...notesOnMistakes(grades, edit),
    ...naming('Comments recorded for', labels(change => isListed(change) && !change.isRemoved)),
    ...naming('Comments removed for', labels(change => isListed(change) && !!change.isRemoved)),
    ...naming('A reason without an adjustment is shown as a comment', labels(change =>
      change.kind === 'adjustment' && !isAdjusted(change) && change.text !== '')),
    ...notesOnExcusedMarks(grades, changes
      .filter(change => isAdjusted(change) || change.kind === 'column' && !change.isRemoved)
      .map(change => ({...change, person: change.student.person, label: change.student.label}))),
    ...naming('An override in course.json keeps the total', labels(({kind, student}) =>
      kind !== 'comment' && student.grade.override !== undefined)),
    ...naming('A row counts only for its own student, so these partners got nothing',
      findSkippedPartners(grades, changes.filter(({isRemoved}) => isSheet && !isRemoved))),
  ];
}

/** Lists the disputes that an undo has ended, and the entries that it could not take back. */
export function notesOnUndo(grades: ClassGrades | undefined, undo: ActLine): readonly string[] {
  if (grades === undefined) return [];
  const history = grades.listHistory().filter(({id}) => id !== undo.id);
  const undone = undoneIds(history);
  const actsBefore = new Map(history.filter(act => !isCancelled(act, undone))
    .map(act => [act.id, act]));
  const before = new StaffEntries([...actsBefore.values()], grades.people);
  const standing = new Set(grades.acts.map(({id}) => id));
  return before.subjects.flatMap(subject => before.all(subject)).flatMap(old => {
    const now = grades.entries.at(old) ?? grades.entries.find(old.subject, old.id);
    if (now === undefined) return [];
    if (old.rivals.length > 0 && now.rivals.length === 0) {
      return `This takes back one side of a dispute, so ${describeEntry(grades, now)} is ${
        quoteSide(now)}.`;
    }
    const isUntouched = old.history.every(({act}) => standing.has(act.id));
    const isSame = now.text === old.text && now.points === old.points;
    const isKeptByUse = now.kind === 'item' && now.history.length === old.history.length;
    if (isUntouched || !isSame || now.isRemoved || isKeptByUse) return [];
    return `Because of change ${history.findLast(({id}) => id === now.act.id)?.number}, ${
      describeEntry(grades, now)} stays ${quoteValue(now)}. To correct it, use course open.`;
  });
}

function notesOnMistakes(grades: ClassGrades, {lab, changes}: Edit): readonly string[] {
  return changes.flatMap(({mistake, text}) => {
    if (mistake === undefined || text === '') return [];
    const made = grades.grades
      .filter(({comments = []}) => comments.some(comment => comment.mistake === mistake));
    const reached = made.filter(grade => mayShowComment(grade, {lab, text, mistake}));
    const hiddenCount = countMembers(made) - countMembers(reached);
    const hidden = hiddenCount === 0 ? ''
      : ` The policy hides that failure from ${hiddenCount} more, so they do not get it.`;
    return `The comment on ${describeSubject(grades, mistake)} reaches ${
      sendersInWords(reached)}.${hidden}`;
  });
}

function findSkippedPartners(
  grades: ClassGrades, changes: readonly StudentChange[],
): readonly string[] {
  const formatTopic = (topic: Topic): string => findSlot(topic) ?? `${topic.kind} ${topic.lab}`;
  const partners = changes.flatMap(change => listMembers(grades, change.student, change.lab)
    .filter(member =>
      grades.entries.standing(member).every(entry => formatTopic(entry) !== formatTopic(change))));
  return [...new Set(partners)].map(partner => describeSubject(grades, partner));
}
