/**
 * Warns of the pushes in a class's download that cannot be graded.
 *
 * Read next: grader/unread-pushes.ts; download-findings.ts, which keeps a course's warnings.
 */
import {describeUnreadPushes} from '../grader/unread-pushes';
import {oneLine} from '../reports/formats/plain-text';
import type {Setup} from './grade-setup';

export async function withUnreadPushes(setup: Setup): Promise<Setup> {
  const lines: string[] = [];
  for (const submission of setup.submissions) {
    if (setup.run.only?.has(submission.name) === false) continue;
    const remarks = await describeUnreadPushes(submission, setup.run);
    lines.push(...remarks.map(remark => oneLine(`${submission.name}: ${remark}`)));
  }
  return {...setup, notes: [...setup.notes, ...lines], warnings: [...setup.warnings, ...lines]};
}
