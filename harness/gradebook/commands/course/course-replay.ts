/**
 * `flotilla course replay`: a student's failure again, on the files that the course has kept.
 *
 * Read next: student-replay.ts.
 */
import path from 'node:path';
import {leave} from '../../../cli/leave';
import {shellOption} from '../../../system/shell-option';
import {WrongUse} from '../../../system/wrong-use';
import {openCourse} from '../../course-folder/course';
import type {CourseFolder, CourseOption} from '../../course-folder/course';
import {CourseJournal} from '../../course-folder/course-journal';
import {keptFolderBeside, readKeptFiles} from '../../journal/kept-files';
import {gradeLabel} from '../replay-choice';
import {replayStudent} from '../student-replay';
import type {ReplayRequest} from '../student-replay';

type ReplayFlags = CourseOption & Omit<ReplayRequest, 'student' | 'token'>;

export async function courseReplayCommand(
  student: string, token: string | undefined, options: ReplayFlags,
): Promise<void> {
  await leave(await replayInCourse(openCourse(options), {...options, student, token}));
}

/** Returns the exit code. @throws WrongUse */
export function replayInCourse(
  course: CourseFolder, request: ReplayRequest & CourseOption,
): Promise<number> {
  const {policy, resultsFolder} = course;
  const keptFolder = keptFolderBeside(resultsFolder);
  const place = request.course === undefined ? '' : ` ${shellOption('--course', request.course)}`;
  return replayStudent({
    grades: new CourseJournal(course, {acceptsNewOwners: true}).currentGrades(),
    policy, resultsFolder,
    command: `npx flotilla course replay${place}`,
    regradeCommand: ({lab, grade}) => `npx flotilla course regrade${place} ${lab.number} ` +
      shellOption('--student', grade.student?.id ?? grade.submission),
    readFiles({grade, graded: {lab, checksum}}) {
      const texts = readKeptFiles(keptFolder, checksum);
      if (texts !== undefined) return texts;
      const folder = path.posix.join('hand-ins', checksum ?? '');
      throw new WrongUse(`the files of ${gradeLabel(grade)} for lab ${lab} are missing or ` +
        `changed in ${folder}/: give their download to course grade ${lab} once more`);
    },
  }, request);
}
