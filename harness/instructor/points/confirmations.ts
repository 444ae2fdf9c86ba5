/**
 * Lets staff settle a doubt that has turned out to be harmless, and so has no cause to remove.
 *
 * Such a doubt has a code, which `course confirm` puts into a comment. A code also counts in the
 * reason of an adjustment.
 * Promises: pure. The code changes with the facts, so a new doubt is listed again.
 * Read next: commands/course-matters.ts; reports/html/flags.ts.
 */
import crypto from 'node:crypto';
import type {ClassGrades} from './class-grades';
import type {Grade} from './grade';

type StaffTexts = Pick<Grade, 'adjustments' | 'comments'>;

export const HOW_TO_CONFIRM = 'course confirm CODE';

const CONFIRMATION = /^checked [0-9a-f]{6}$\n*/gm;

/** Only a course has a command that confirms a doubt. */
export function canConfirm({journal}: Pick<ClassGrades, 'journal'>): boolean {
  return journal?.runs.some(({isClassList}) => isClassList) === true;
}

/** Ends a remedy with words such as '; otherwise run course confirm CODE', but only in a course. */
export function adviseConfirming(condition: string, grades: ClassGrades): string {
  return canConfirm(grades) ? `; ${condition} run ${HOW_TO_CONFIRM}` : '';
}

/** Results without a course show no code, because no command takes it. */
export function withCode(text: string, code: string, grades: ClassGrades): string {
  return canConfirm(grades) ? `${text} [${code}]` : text;
}

export function confirmationText(code: string): string {
  return `checked ${code}`;
}

/** Returns the codes in a text that only confirms doubts. Any other text has none. */
export function listConfirmedCodes(text: string): readonly string[] {
  if (withoutConfirmations(text) !== '') return [];
  return [...new Set(text.match(/\b[0-9a-f]{6}\b/g))];
}

/** Removes the lines that only confirm a doubt. They are no mark, and tell a student nothing. */
export function withoutConfirmations(text: string): string {
  return text.replace(CONFIRMATION, '').trimEnd();
}

/** Returns the code of a doubt, or undefined once staff have confirmed it. */
export function doubtCode(grade: StaffTexts, facts: readonly unknown[]): string | undefined {
  const code = crypto.createHash('sha256').update(JSON.stringify(facts)).digest('hex').slice(0, 6);
  return hasConfirmed(grade, code) ? undefined : code;
}

export function hasConfirmed({adjustments = [], comments = []}: StaffTexts, code: string): boolean {
  const texts = [...adjustments.map(({reason}) => reason), ...comments.map(({text}) => text)];
  return texts.some(text => text.includes(code));
}

/** Returns the code of a doubt about the whole class, or undefined once any student has it. */
export function classDoubtCode(
  grades: readonly Grade[], facts: readonly unknown[],
): string | undefined {
  return doubtCode({
    adjustments: grades.flatMap(({adjustments = []}) => adjustments),
    comments: grades.flatMap(({comments = []}) => comments),
  }, facts);
}
