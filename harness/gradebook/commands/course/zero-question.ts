/**
 * Asks staff at the end of `course grade` whether the students without work get 0.
 *
 * Promises: one question covers all labs of the grading, and names every student whom a yes gives a
 * 0. It leaves out those whose work may exist, because they have codes of their own.
 * Read next: items/missing-work.ts; course-confirm.ts, which records the same act.
 */
import {counted} from '../../../world/text-layout';
import {labsWorthPoints} from '../../grading/run-line';
import {newActAfter} from '../../journal/acts';
import type {ActLine} from '../../journal/acts';
import type {Grade} from '../../../grade/model/grade';
import type {ClassGrades} from '../../points/class-grades';
import {isWaitingSender} from '../../reports/senders';
import type {Setup} from '../grade/grade-setup';
import {findAbsentees} from '../items/missing-work';

export interface Dialogue {
  say(line: string): void;
  /** Returns true for a yes. */
  readonly ask: (question: string) => Promise<boolean>;
}

/** Returns the act that gives the zeros, if staff have said yes. */
export async function askAboutZeros(
  setup: Setup, grades: ClassGrades, dialogue: Dialogue,
): Promise<ActLine | undefined> {
  if (setup.submissions.length < 2 || setup.run.only !== undefined) return undefined;
  // An unknown sender may be any of the missing students.
  if ([...grades.grades, ...grades.unreached ?? []].some(isUnknownSender)) return undefined;
  const absentees = labsWorthPoints(setup.run).flatMap(lab => findAbsentees(lab, grades) ?? []);
  if (absentees.length === 0) return undefined;
  dialogue.say('');
  for (const {lab, labels} of absentees) {
    dialogue.say(`Lab ${lab} is overdue, and has no work by ${counted(labels.length, 'student')}:`);
    for (const label of labels) dialogue.say(`  ${label}`);
  }
  const labs = absentees.length === 1 ? absentees[0]!.lab : 'LAB';
  dialogue.say('Say no if your download may lack their work, or to excuse somebody first with: ' +
    `course excuse NAME ${labs}`);
  if (!await dialogue.ask('Give them 0?')) return undefined;
  const items = absentees.flatMap(({confirms}) => confirms);
  return newActAfter(grades.acts, {type: 'confirm', items, codes: absentees.map(({code}) => code)});
}

/** A stranger whose work is withdrawn, or whom only a roster names, hides nobody's work. */
function isUnknownSender(grade: Grade): boolean {
  return isWaitingSender(grade) && (grade.labs.length > 0 || grade.notGraded !== undefined);
}
