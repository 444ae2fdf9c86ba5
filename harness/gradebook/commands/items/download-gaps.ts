/**
 * Lists the work in earlier downloads that may count under today's policy, but was not graded.
 *
 * Promises: all of it is computed from the journal, and each item names the command that ends it.
 * Read next: grading/lacking-attempts.ts; download-findings.ts, for warnings that are stored.
 */
import {allLabs} from '../../../scenario/labs';
import {LabAttempts} from '../../grading/lacking-attempts';
import type {HandIn} from '../../journal/hand-ins';
import type {Grade} from '../../../grade/model/grade';
import {oneLine} from '../../model/plain-text';
import {worthOf} from '../../../grade/model/policy';
import type {Person} from '../../people/register';
import type {ClassGrades} from '../../points/class-grades';
import {canConfirm} from '../../points/confirmations';
import {advisingItem} from '../../reports/items/advising-item';
import type {Item} from '../../reports/items/item';
import {joinedItem, listShown, summarizeSubjects, unlessConfirmed} from '../../reports/items/make';
import {listGradings} from './download-findings';
import type {GradingAct} from './download-findings';

interface StudentLab {
  readonly grade: Grade;
  readonly lab: number;
  readonly attempts: LabAttempts;
}

interface Gap extends Pick<StudentLab, 'grade' | 'lab'> {
  readonly why: string;
  /** This line came from the download that has the work. */
  readonly line: HandIn;
}

const LACKING = 'By today\'s policy, a submission may count that is not graded with its time yet';
const UNRECORDED = 'An older kit did not record all submissions, so another one may count';
const LEFT_OUT = 'The lab was worth 0 points when the download was graded';

/** @param listsAllOlder also lists an older download's students who have a punctual result. */
export function findDownloadGaps(
  grades: ClassGrades, {listsAllOlder = false} = {},
): readonly Item[] {
  const gradings = listGradings(grades);
  const gaps = grades.grades.flatMap(grade => findLeftOutLabs(grade, grades, gradings));
  for (const {attempts, ...where} of listStudentLabs(grades)) {
    const lacking = attempts.findLacking();
    if (lacking !== undefined) gaps.push({...where, why: LACKING, line: lacking});
    const older = attempts.findUnrecorded();
    if (older !== undefined && (listsAllOlder || attempts.lacksPunctualResult())) {
      gaps.push({...where, why: UNRECORDED, line: older});
    }
  }
  const isCourse = canConfirm(grades);
  const advised = gaps.map(gap => ({...gap, advice: describeRemedy(gap, gradings, isCourse)}));
  return [...Map.groupBy(advised, ({why, advice}) => `${why} ${advice}`).values()].flatMap(own => {
    const {why: cause, advice} = own[0]!;
    const subjects = own.flatMap(({grade, lab, line}) => {
      const doubt = {kind: 'gap', facts: [line.digest, dueDateOf(grade, lab, grades)]};
      return unlessConfirmed({submission: grade.submission, labs: [lab]}, doubt, grades);
    });
    return advisingItem({cause, advice}, subjects, 'not-graded')
      .map(item => (isCourse ? {...item, remedy: `To grade it, ${advice}`} : item));
  });
}

export function findDoubtfulPushes(grades: ClassGrades): readonly Item[] {
  const pushes = listStudentLabs(grades).flatMap(({grade: {submission}, lab, attempts}) =>
    attempts.listDoubts().map(doubt => ({submission, lab, ...doubt})));
  // One push may count for several labs.
  const byText = Map.groupBy(pushes, ({submission, why}) => oneLine(`${submission}: ${why}`));
  const subjects = [...byText].flatMap(([shown, own]) => {
    const {submission, why} = own[0]!;
    const labs = [...new Set(own.map(({lab}) => lab))];
    const facts = [...new Set(own.map(({push}) => push))].sort();
    const subject = {submission, shown, detail: oneLine(why), labs};
    return unlessConfirmed(subject, {kind: 'push', facts}, grades);
  });
  const summary = summarizeSubjects(subjects, 'odd-time');
  const details = ['These pushes may have a wrong time, or may not be meant to count'];
  const remedy = 'Correct or delete such a push in the download, and grade that again';
  return joinedItem(listShown(subjects), summary, canConfirm(grades) ? remedy : undefined)
    .map(item => ({...item, ...summary, details, text: `${item.text}. ${remedy}`}));
}

function dueDateOf({ownDueDates = []}: Grade, lab: number, {run}: ClassGrades): string | undefined {
  return ownDueDates.find(date => date.lab === lab)?.dueAt ?? run.policy.labs[lab]?.due;
}

function describeRemedy(
  {lab, line}: Gap, gradings: readonly GradingAct[], isCourse: boolean,
): string {
  const ofLab = gradings.filter(({labs, labsLeftOut = []}) =>
    labs.includes(lab) || labsLeftOut.includes(lab));
  const {source = 'DOWNLOAD'} = findGrading(line, ofLab) ?? {};
  const download = /^[\w.+-]+$/.test(source) ? source : `"${source}"`;
  const command = isCourse ? `course grade ${lab} ${download}` : `grade ${download} --lab ${lab}`;
  return `run, with the path, options and times that you gave before: ${command}`;
}

/** A line of a compacted journal no longer names its act. */
function findGrading(
  {actIds, at = ''}: HandIn, gradings: readonly GradingAct[],
): GradingAct | undefined {
  return gradings.find(({id}) => id === actIds[0]) ?? gradings.findLast(act => act.at <= at);
}

function findLeftOutLabs(
  grade: Grade, grades: ClassGrades, gradings: readonly GradingAct[],
): readonly Gap[] {
  if (gradings.every(({labsLeftOut}) => labsLeftOut === undefined)) return [];
  const {excused = [], withdrawn = []} = grade;
  const {handIns} = grades.standingOf(grade);
  const settled = [...excused, ...withdrawn, ...handIns.flatMap(({assignment}) => assignment)];
  const open = allLabs()
    .filter(lab => worthOf(grades.run.policy, lab) > 0 && !settled.includes(lab.number));
  return open.flatMap(({number: lab}) => {
    const line = handIns.findLast(handIn =>
      handIn.refused === undefined && findGrading(handIn, gradings)?.labsLeftOut?.includes(lab));
    return line === undefined ? [] : [{grade, lab, line, why: LEFT_OUT}];
  });
}

function listStudentLabs(grades: ClassGrades): readonly StudentLab[] {
  const {people, run: {policy}} = grades;
  const linesByPerson = new Map<Person | undefined, HandIn[]>();
  for (const [line, owners] of people.owners) {
    for (const owner of owners) linesByPerson.set(owner, [...linesByPerson.get(owner) ?? [], line]);
  }
  return grades.grades.flatMap(grade => {
    const lines = linesByPerson.get(grades.standingOf(grade).person) ?? [];
    if (lines.every(({stated}) => stated.attemptAt === undefined)) return [];
    const {excused = []} = grade;
    return grades.labs.filter(({lab}) => !excused.includes(lab)).map(({lab}) => {
      const dueAt = dueDateOf(grade, lab, grades);
      const ofLab = lines.filter(({assignment}) => assignment.includes(lab));
      const isWithdrawn = (line: HandIn): boolean => people.isWithdrawn(line, lab);
      const attempts = new LabAttempts(ofLab, {lab, policy, dueAt}, isWithdrawn);
      return {grade, lab, attempts};
    });
  });
}
