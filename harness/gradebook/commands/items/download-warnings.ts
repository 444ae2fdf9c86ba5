/**
 * Warns of doubtful pushes, ignored attempts and newly added lookalikes in a class's download.
 *
 * Read next: grading/unread-pushes.ts; download-findings.ts, which keeps the warnings.
 */
import {earlierRounds} from '../../grading/earlier-attempts';
import {chosenOf} from '../../grading/grade-class';
import {describeUnreadPushes} from '../../grading/unread-pushes';
import {describeIgnoredWork} from '../../../grade/intake/misplaced-work';
import {Refused, takenOrRefused} from '../../../grade/intake/submission';
import type {Submission} from '../../../grade/intake/submission';
import {openLooseUploads} from '../../../grade/intake/uploads';
import {HandIns} from '../../journal/hand-ins';
import {journalFile} from '../../journal/journal';
import {oneLine} from '../../model/plain-text';
import type {Setup} from '../grade/grade-setup';

export async function withDownloadWarnings(setup: Setup): Promise<Setup> {
  const {outFolder, run} = setup;
  const handIns = new HandIns();
  handIns.read(journalFile(outFolder));
  if (run.shard !== undefined) handIns.read(journalFile(outFolder, run.shard));
  const notes = [...setup.notes];
  const warnings = [...setup.warnings];
  // These warnings replace the download's earlier ones, so they cover more than --only does.
  const {only, ...wholeRun} = run;
  for (const submission of chosenOf(setup.submissions, wholeRun)) {
    const withName = (remark: string): string => oneLine(`${submission.name}: ${remark}`);
    const remarks = [
      ...await describeIgnoredWork(openLooseUploads(submission.ignoredLast ?? [])),
      ...await findNewRemarks(submission, setup, handIns),
    ];
    warnings.push(...remarks.map(withName));
    if (only?.has(submission.name) === false) continue;
    // The reports find doubtful pushes in the record of attempts, by the newest due dates.
    const ofPushes = await describeUnreadPushes(submission, run);
    notes.push(...[...ofPushes, ...remarks].map(withName));
  }
  return {...setup, notes, warnings};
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
  const {labs, policy} = run;
  for (const {submissions} of await earlierRounds([submission], {labs, policy})) {
    const earlier = await takenOrRefused(submissions[0]!);
    if (!(earlier instanceof Refused)) earlierLists.push(earlier.unclear);
  }
  return taken.unclear.filter(remark => earlierLists.some(list => !list.includes(remark)));
}
