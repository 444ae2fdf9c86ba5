/**
 * Warns of doubtful pushes, ignored attempts and newly added lookalikes in a class's download.
 *
 * Read next: grader/unread-pushes.ts; download-findings.ts, which keeps a course's warnings.
 */
import {earlierRounds} from '../grader/earlier-attempts';
import {chosenOf} from '../grader/grade-class';
import {describeIgnoredWork} from '../grader/intake/misplaced-work';
import {Refused, takenOrRefused} from '../grader/intake/submission';
import type {Submission} from '../grader/intake/submission';
import {openLooseUploads} from '../grader/intake/uploads';
import {describeUnreadPushes} from '../grader/unread-pushes';
import {HandIns} from '../journal/hand-ins';
import {journalFile} from '../journal/journal';
import {oneLine} from '../reports/formats/plain-text';
import {joinedMatter} from '../reports/matters';
import type {Setup} from './grade-setup';

export async function withDownloadWarnings(setup: Setup): Promise<Setup> {
  const {outFolder, run} = setup;
  const handIns = new HandIns();
  handIns.read(journalFile(outFolder));
  if (run.shard !== undefined) handIns.read(journalFile(outFolder, run.shard));
  const lines: string[] = [];
  for (const submission of chosenOf(setup.submissions, run)) {
    const remarks = [
      ...await describeUnreadPushes(submission, run),
      ...await describeIgnoredWork(openLooseUploads(submission.ignoredLast ?? [])),
      ...await findNewRemarks(submission, setup, handIns),
    ];
    lines.push(...remarks.map(remark => oneLine(`${submission.name}: ${remark}`)));
  }
  const warnings = [...setup.warnings, ...lines];
  return {
    ...setup,
    notes: [...setup.notes, ...lines],
    warnings,
    files: {...setup.files, matters: joinedMatter(warnings, 'the download')},
  };
}

/**
 * Finds the remarks of intake that an earlier submission lacks. A grade has only the remarks of one
 * grading, and an earlier one may be reused or may still count.
 */
async function findNewRemarks(
  submission: Submission, {run}: Setup, handIns: HandIns,
): Promise<readonly string[]> {
  const earlierLists = handIns.of(submission.name)
    .filter(({asked}) => run.labs.some(({number}) => asked.includes(number)))
    .flatMap(({grading}) => grading ?? [])
    .map(({unclearFiles = []}) => unclearFiles);
  if (earlierLists.length === 0 && submission.attempts === undefined) return [];
  const taken = await takenOrRefused(submission);
  if (taken instanceof Refused || taken.unclear.length === 0) return [];
  for (const {submissions} of await earlierRounds([submission], run)) {
    const earlier = await takenOrRefused(submissions[0]!);
    if (!(earlier instanceof Refused)) earlierLists.push(earlier.unclear);
  }
  return taken.unclear.filter(remark => earlierLists.some(list => !list.includes(remark)));
}
