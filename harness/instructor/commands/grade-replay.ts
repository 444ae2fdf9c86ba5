/**
 * `flotilla grade replay`: a student's failure again, on their files in a folder of submissions.
 *
 * Promises: only files with the checksum of the graded submission are run.
 * Read next: student-replay.ts.
 */
import path from 'node:path';
import {leave} from '../../cli/leave';
import {checksumOf} from '../../submission/checksum';
import type {GradedTexts} from '../../submission/checksum';
import {shellOption, shellWord} from '../../system/shell-option';
import {WrongUse} from '../../system/wrong-use';
import {Refused, takenOrRefused} from '../grader/intake/submission';
import type {Submission} from '../grader/intake/submission';
import {classGradesInFolder} from '../points/class-grades';
import {SUBMISSIONS_PLACEHOLDER} from '../reports/staff-replay';
import {fittingPattern, submissionsNamed} from './class-named';
import {policyHere} from './grade-options';
import {gradeLabel} from './replay-choice';
import {replayStudent} from './student-replay';
import type {ReplayRequest} from './student-replay';

interface ReplayFlags extends Omit<ReplayRequest, 'student' | 'token'> {
  readonly out: string;
  readonly fileNames?: string;
}

export async function gradeReplayCommand(
  ...[folder, student, token, options]: [string, string, string | undefined, ReplayFlags]
): Promise<void> {
  await leave(await replayInFolder(folder, {...options, student, token}));
}

/** Returns the exit code. @throws WrongUse */
export function replayInFolder(
  folder: string, request: ReplayRequest & ReplayFlags,
): Promise<number> {
  if (folder === SUBMISSIONS_PLACEHOLDER) {
    throw new WrongUse(`put the folder that you graded in the place of ${folder}`);
  }
  const resultsFolder = path.resolve(request.out);
  const grades = classGradesInFolder(resultsFolder, {withSamples: true});
  if (grades === undefined) {
    throw new WrongUse(`there are no results in "${request.out}": name their folder with --out`);
  }
  const {policy} = policyHere(undefined, resultsFolder);
  const {fileNames = fittingPattern(folder, policy.fileNames)} = request;
  const submissions = submissionsNamed(folder, path.resolve(folder), undefined, fileNames);
  const places = [shellWord(folder), shellOption('--out', request.out)];
  if (request.fileNames !== undefined) places.push(shellOption('--file-names', request.fileNames));
  return replayStudent({
    grades, policy, resultsFolder,
    command: `npx flotilla grade replay ${places.join(' ')}`,
    regradeCommand: ({lab, grade}) => `npx flotilla grade ${places.join(' ')} ` +
      `--lab ${lab.number} ${shellOption('--only', grade.submission)} --force`,
    async readFiles({grade, graded: {lab, checksum}}) {
      const names = [...grades.people.owners.keys()]
        .filter(({digest}) => checksumOf(digest) === checksum).map(({submission}) => submission);
      const texts = await findFiles(submissions.filter(({name}) => names.includes(name)), checksum);
      if (texts !== undefined) return texts;
      throw new WrongUse(`"${folder}" does not have the files of ${gradeLabel(grade)} that count ` +
        `for lab ${lab} (checksum ${checksum ?? 'unknown'}): name the folder that was graded`);
    },
  }, request);
}

/** An earlier attempt may count, if the last one was late. */
async function findFiles(
  submissions: readonly Submission[], checksum: string | undefined,
): Promise<GradedTexts | undefined> {
  for (const submission of submissions) {
    const attempts = submission.attempts?.map(attempt => ({...submission, ...attempt})) ?? [];
    for (const attempt of [submission, ...attempts]) {
      const taken = await takenOrRefused(attempt);
      if (!(taken instanceof Refused) && checksumOf(taken.digest) === checksum) return taken.texts;
    }
  }
  return undefined;
}
