/**
 * Tells an instructor where a submission contains a solution from the kit.
 *
 * Read next: handout/pasted/find-pasted.ts; html/flags.ts.
 */
import type {Grade} from '../../grade/model/grade';

/** Returns 'log.ts:3-40, terms.ts:1', or '' if there is no such code. */
export function pastedPlaces({labs}: Grade): string {
  const places = labs.flatMap(lab => lab.pastedCode ?? []).map(({file, firstLine, lastLine}) =>
    (firstLine === lastLine ? `${file}:${firstLine}` : `${file}:${firstLine}-${lastLine}`));
  return [...new Set(places)].join(', ');
}

export function pastedCodeLines(grades: readonly Grade[]): readonly string[] {
  return grades.filter(grade => pastedPlaces(grade) !== '').map(grade =>
    `Needs a look: ${grade.submission} has the kit's compiled or given code in ` +
    pastedPlaces(grade));
}
