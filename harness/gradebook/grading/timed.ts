/**
 * How long the grading of a submission took: the one thing in a grade that no second run repeats.
 *
 * Read next: grade/model/grade.ts.
 */
import type {Times} from '../../grade/model/grade';

export async function timed<Graded extends {readonly times?: Times}>(
  grading: () => Promise<Graded & Pick<Times, 'known'>>,
): Promise<Omit<Graded, 'known'> & {readonly times: Times}> {
  const startedAt = new Date().toISOString();
  const beganMs = performance.now();
  const {known = {}, ...graded} = await grading();
  const wallSeconds = Math.round(performance.now() - beganMs) / 1_000;
  const isNews = Object.keys(known).length > 0;
  return {...graded, times: {startedAt, wallSeconds, ...isNews ? {known} : {}}};
}
