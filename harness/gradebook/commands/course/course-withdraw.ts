/**
 * `flotilla course withdraw`: one hand-in no longer counts in a lab.
 *
 * Read next: journal/withdrawals.ts.
 */
import {leave} from '../../../cli/leave';
import {openCourse} from '../../course-folder/course';
import type {CourseFolder, CourseOption} from '../../course-folder/course';
import {newAct} from '../../journal/acts';
import type {ClassGrades} from '../../points/class-grades';
import type {FoundStudent} from '../../people/find-student';
import type {HandIn} from '../../journal/hand-ins';
import {identifyHandIn} from '../../journal/withdrawals';
import {checksumOf} from '../../../runner/submission/checksum';
import {WrongUse} from '../../../system/wrong-use';
import {counted} from '../../../world/text-layout';
import {labsWorthPoints} from '../../grading/run-line';
import {naming} from '../../people/name-list';
import {referenceTo, studentLabel} from '../../people/student-label';
import {actInWords} from '../act-words';
import {findAllInClass} from './course-adjust';
import {pointsByStudent} from '../../points/point-changes';
import {CourseChange} from './course-reports';
import {listGiven, listLacking} from '../items/download-findings';
import {wholeLab} from '../grade-options';
import type {Setup} from '../grade/grade-setup';
import {recordOnce} from '../unfinished-acts';

export interface WithdrawRequest {
  readonly student: string;
  readonly lab: string;
  /** The default is the hand-in that counts. */
  readonly checksum?: string | undefined;
}

export async function courseWithdrawCommand(
  ...[student, lab, checksum, options]: [string, string, string | undefined, CourseOption]
): Promise<void> {
  withdrawHandIn(openCourse(options), {student, lab, checksum});
  await leave(0);
}

/** @throws WrongUse */
export function withdrawHandIn(course: CourseFolder, request: WithdrawRequest): void {
  const change = new CourseChange(course);
  const grades = change.journal.currentGrades();
  const {people} = grades;
  const {number: lab} = wholeLab(request.lab, 'withdraw');
  const student = findAllInClass(people, request.student, lab)[0]!;
  recordOnce(change.journal.file, {
    request: ['withdraw', student.label, lab, request.checksum],
    addsUp: true,
    record(id) {
      const handIn = chooseHandIn(grades, student, lab, request.checksum);
      const entries = people.ownersOf(handIn)
        .map(person => ({who: referenceTo(person, people.everybody.get(person) ?? [])}));
      change.record({...newAct({type: 'withdraw', entries, ...identifyHandIn(handIn, lab)}), id});
    },
    finish(act) {
      const after = change.record();
      const sentences = [`${actInWords(act)}.`];
      if (hasMissed(after, request.student, lab)) {
        sentences.push(`Lab ${lab} now counts as not handed in, with 0 points.`);
      }
      change.finish(after, sentences.join(' '), change.scopeOfJournal(pointsByStudent(grades)));
    },
  });
}

function hasMissed({people, gradeOf}: ClassGrades, word: string, lab: number): boolean {
  const {person} = findAllInClass(people, word, lab)[0]!;
  return gradeOf(person)?.missed?.includes(lab) === true;
}

function chooseHandIn(
  {people, gradeOf}: ClassGrades, {person, label}: FoundStudent, lab: number, asked?: string,
): HandIn {
  const grade = gradeOf(person);
  const handIns = people.standingOf(person)?.handIns
    .filter(({assignment}) => assignment.includes(lab)) ?? [];
  if (handIns.length === 0) throw new WrongUse(`${label} has no submission for lab ${lab}`);
  const checksums = handIns.map(({digest}) => (digest === '' ? 'refused' : checksumOf(digest)));
  const counted = grade?.labs.find(graded => graded.lab === lab)?.checksum;
  // If no hand-in counts, the default is the newest one.
  const defaultChecksum = counted ?? checksums.at(-1)!;
  const chosen = handIns[checksums.lastIndexOf(asked ?? defaultChecksum)];
  if (chosen !== undefined) return chosen;
  throw new WrongUse(`name one of the submissions of ${label} for lab ${lab}: ` +
    [...new Set(checksums)].join(', '));
}

/** Names the withdrawn submissions that a download has, and the earlier students whom it lacks. */
export function notesOnDownload(grades: ClassGrades, setup: Setup): readonly string[] {
  const {people} = grades;
  const withdrawn = labsWorthPoints(setup.run).flatMap(lab => naming(
    `Withdrawn from lab ${lab}, and so not counted (see: course history)`,
    listGiven(grades, setup, lab).filter(handIn => people.isWithdrawn(handIn, lab))
      .map(({submission}) => submission)));
  return [...withdrawn, ...notesOnLacking(grades, setup)];
}

function notesOnLacking(grades: ClassGrades, setup: Setup): readonly string[] {
  const {people} = grades;
  if (setup.isOneSubmission === true || setup.run.only !== undefined) return [];
  return labsWorthPoints(setup.run).flatMap(lab => {
    const present = new Set(listGiven(grades, setup, lab).flatMap(given => people.ownersOf(given)));
    const lacking = people.standings
      .filter(({handIns}) => handIns.some(({assignment}) => assignment.includes(lab)))
      .filter(({person}) => !present.has(person))
      .map(({person, names}) => studentLabel(person, names));
    const isMostOfClass = lacking.length > present.size;
    if (isMostOfClass && listLacking(grades, setup, lab).length === 0) {
      return `The earlier submissions of ${counted(lacking.length, 'other student')} still count ` +
        `for lab ${lab}.`;
    }
    return naming(`Not in this download, but an earlier submission for lab ${lab} still counts ` +
      '(course withdraw takes it out)', lacking);
  });
}

/** Returns the checksums of the earlier submissions that a download of the class lacks. */
export function listLeftBehind(grades: ClassGrades, setup: Setup): readonly string[] {
  if (setup.isOneSubmission === true) return [];
  return labsWorthPoints(setup.run).flatMap(lab => listLacking(grades, setup, lab));
}
