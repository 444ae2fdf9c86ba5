/**
 * Warns of doubtful pushes and ignored attempts in a class's download.
 *
 * Read next: grader/unread-pushes.ts; download-findings.ts, which keeps a course's warnings.
 */
import {describeIgnoredWork} from '../grader/intake/misplaced-work';
import {openLooseUploads} from '../grader/intake/uploads';
import {describeUnreadPushes} from '../grader/unread-pushes';
import {oneLine} from '../reports/formats/plain-text';
import {joinedMatter} from '../reports/matters';
import type {Setup} from './grade-setup';

export async function withUnreadPushes(setup: Setup): Promise<Setup> {
  const lines: string[] = [];
  for (const submission of setup.submissions) {
    if (setup.run.only?.has(submission.name) === false) continue;
    const remarks = [
      ...await describeUnreadPushes(submission, setup.run),
      ...await describeIgnoredWork(openLooseUploads(submission.ignoredLast ?? [])),
    ];
    lines.push(...remarks.map(remark => oneLine(`${submission.name}: ${remark}`)));
  }
  return {
    ...setup,
    notes: [...setup.notes, ...lines],
    warnings: [...setup.warnings, ...lines],
    files: {...setup.files, matters: joinedMatter(lines, 'the download')},
  };
}
