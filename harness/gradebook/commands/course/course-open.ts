/**
 * `flotilla course open`: serves a lab's pages for marking, until Ctrl-C.
 *
 * Promises: it changes no report unless the journal is ahead of them. No Ctrl-C ends it
 * before the reports are written.
 * Read next: open/marking-server.ts; open/live-course.ts; open/results-follower.ts.
 */
import crypto from 'node:crypto';
import {leave, print} from '../../../cli/leave';
import {playerScript} from '../../../tutor/player/inline-parts';
import {WrongUse} from '../../../system/wrong-use';
import {servedUntilStopped} from '../../../tutor/play/served-page';
import {escapeControls} from '../../../world/text-layout';
import {openCourse} from '../../course-folder/course';
import type {CourseOption} from '../../course-folder/course';
import {worthOf} from '../../../grade/model/policy';
import type {ClassGrades} from '../../points/class-grades';
import {pairStudents, pointsByStudent} from '../../points/point-changes';
import type {StudentPoints} from '../../points/point-changes';
import {areReportsBehind, listForgets} from '../../reports/writing/report-stamp';
import {CourseChange, reportingOptionsFor} from './course-reports';
import {wholeLab} from '../grade-options';
import {setUpReporting} from '../grade/grade-reporting';
import {LiveCourse} from '../open/live-course';
import {MarkingServer} from '../open/marking-server';
import {ResultsFollower} from '../open/results-follower';

/** Systems hand out their free ports above this range. */
const USUAL_PORT_MIN = 20_000;
const USUAL_PORT_COUNT = 10_000;

interface Beginning {
  readonly before: readonly StudentPoints[];
  readonly forgets: readonly string[];
  readonly takesUpRules: boolean;
}

export async function courseOpenCommand(
  labName: string, options: CourseOption & {readonly port?: string},
): Promise<void> {
  const course = openCourse(options);
  const {folder} = course;
  const declared = wholeLab(labName, 'open');
  const lab = declared.number;
  if (worthOf(course.policy, declared) === 0) {
    throw new WrongUse(`lab ${lab} is worth 0 points in this course`);
  }
  // A gradebook that cannot be filled in is refused now, and not after an hour of marking.
  setUpReporting(reportingOptionsFor(course));
  const live = new LiveCourse(folder, lab);
  const server = new MarkingServer(live);
  server.prepare();
  // Ctrl-C also ends the bundler's process, and the last reports need this script.
  playerScript();
  const beginning = {
    before: pointsByStudent(live.read().journal.recordedGrades()),
    forgets: listForgets(live.read().grades),
    takesUpRules: live.read().journal.findRulesChange() !== undefined,
  };
  // The follower replaces the reports, which alone show what today's rules change.
  if (beginning.takesUpRules) live.read().journal.record();
  const follower = new ResultsFollower(live, line => print(escapeControls(line)));
  await servedUntilStopped(server, `Lab ${lab} is ready for marking.\n`, options.port,
    {usualPort: choosePort(folder, lab), again: () => print('Finishing the reports first.')});
  await follower.stop();
  finishReports(live, beginning);
  await leave(0);
}

/** A browser keeps unsaved text for one port, so the same lab gets the same port each time. */
function choosePort(folder: string, lab: number): number {
  const digest = crypto.hash('sha256', `${folder} ${lab}`, 'buffer');
  return USUAL_PORT_MIN + digest.readUInt32LE() % USUAL_PORT_COUNT;
}

/** The last words must not name a student who was forgotten while the lab was open. */
function withoutForgotten(
  {before, forgets}: Beginning, grades: ClassGrades,
): readonly StudentPoints[] {
  if (listForgets(grades).every(id => forgets.includes(id))) return before;
  return pairStudents(before, pointsByStudent(grades))
    .flatMap(pair => (pair.after === undefined ? [] : pair.before ?? []));
}

function finishReports(live: LiveCourse, beginning: Beginning): void {
  try {
    const {course, journal, grades} = live.read();
    const before = withoutForgotten(beginning, grades);
    const {takesUpRules} = beginning;
    const change = new CourseChange(course, {before, journal, takesUpRules});
    const summary = 'The reports show every saved mark.';
    // Writing them without need would remove Moodle's worksheet, which needs a fresh export.
    const isBehind = journal.hasUnrecordedEdits() ||
      areReportsBehind(course.resultsFolder, journal.recordedGrades());
    if (isBehind) change.finish(change.record(), summary);
    else change.tellMoves(journal.recordedGrades()!, summary, {listsFirstGrades: true});
  } catch (error) {
    const advice = 'No saved mark is lost. Before you upload, run: course report';
    throw error instanceof Error ? Object.assign(error, {advice}) : error;
  }
}
