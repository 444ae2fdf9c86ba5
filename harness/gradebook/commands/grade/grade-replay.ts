/**
 * `flotilla grade replay`: a student's failure again, on the files that plain results have kept.
 *
 * Read next: student-replay.ts.
 */
import path from 'node:path';
import {leave} from '../../../cli/leave';
import {shellOption} from '../../../system/shell-option';
import {WrongUse} from '../../../system/wrong-use';
import {keptFolderWithin, readKeptFiles} from '../../journal/kept-files';
import {classGradesInFolder} from '../../points/class-grades';
import {policyHere} from '../grade-options';
import {gradeLabel} from '../replay-choice';
import {replayStudent} from '../student-replay';
import type {ReplayRequest} from '../student-replay';

interface ReplayFlags extends Omit<ReplayRequest, 'student' | 'token'> {
  readonly out: string;
}

export async function gradeReplayCommand(
  student: string, token: string | undefined, options: ReplayFlags,
): Promise<void> {
  await leave(await replayInResults({...options, student, token}));
}

/** Returns the exit code. @throws WrongUse */
export function replayInResults(request: ReplayRequest & ReplayFlags): Promise<number> {
  const resultsFolder = path.resolve(request.out);
  const grades = classGradesInFolder(resultsFolder, {withSamples: true});
  if (grades === undefined) {
    throw new WrongUse(`there are no results in "${request.out}": name their folder with --out`);
  }
  const {policy} = policyHere(undefined, resultsFolder);
  const place = shellOption('--out', request.out);
  return replayStudent({
    grades, policy, resultsFolder,
    command: `npx flotilla grade replay ${place}`,
    regradeCommand: ({lab, grade}) => `npx flotilla grade FOLDER ${place} --lab ${lab.number} ` +
      `${shellOption('--only', grade.submission)} --force`,
    readFiles({grade, graded: {lab, checksum}}) {
      const texts = readKeptFiles(keptFolderWithin(resultsFolder), checksum);
      if (texts !== undefined) return texts;
      throw new WrongUse(`these results lack the files of ${gradeLabel(grade)} for lab ${lab}: ` +
        'grade their folder once more');
    },
  }, request);
}
