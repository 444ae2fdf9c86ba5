/**
 * Brings course.json and students.csv into the course's journal.
 *
 * The two files are the truth, and the journal keeps the version that the reports were made from.
 * So a command can tell which points an edit has moved. Such a line belongs to no act, and an undo
 * leaves it alone.
 * Read next: grade/run/journal.ts; class-list.ts.
 */
import {runDigestOf} from '../grade/policy';
import type {ActLine} from '../grade/run/acts';
import {wholeClassGrades} from '../grade/run/class-grades';
import type {ClassGrades} from '../grade/run/class-grades';
import {HandIns} from '../grade/run/hand-ins';
import {Journal, journalFile, lockResults} from '../grade/run/journal';
import type {RunLine} from '../grade/run/journal';
import {policyLine} from '../grade/run/last-policy';
import {classListsIn, inTime, policyThatStands} from '../grade/run/telling-runs';
import {kitBuild} from '../parts/build';
import {readStudentsFile} from './class-list';
import type {CourseFolder} from './course';

/** The grades by today's files. Nothing is written. */
export function currentGrades(course: CourseFolder): ClassGrades {
  const handIns = new HandIns();
  handIns.read(journalFile(course.resultsFolder));
  handIns.dropSamples();
  handIns.runs.push(...changedFiles(course, handIns));
  return wholeClassGrades(handIns);
}

/** Records the files if they have changed, and then the act. @throws CannotWrite, FolderInUse */
export function recordCourse(course: CourseFolder, act?: ActLine): void {
  const file = journalFile(course.resultsFolder);
  const unlock = lockResults(file);
  try {
    const handIns = new HandIns();
    const {wholeBytes} = handIns.read(file);
    const lines = [...changedFiles(course, handIns), ...act === undefined ? [] : [act]];
    if (lines.length === 0) return;
    const journal = new Journal(file, wholeBytes);
    try {
      journal.appendAll(lines);
    } finally {
      journal.close();
    }
  } finally {
    unlock();
  }
}

function changedFiles(course: CourseFolder, {runs}: HandIns): readonly RunLine[] {
  const {members} = readStudentsFile(course.studentsFile);
  const policy = policyLine({policy: course.policy, policyFile: course.file});
  const list = classListsIn(runs).at(-1);
  const isSame = policyThatStands(runs)?.policyDigest === policy.policyDigest &&
    list?.mergedFrom === undefined && JSON.stringify(list?.members) === JSON.stringify(members);
  if (isSame) return [];
  const newest = inTime(runs).at(-1);
  // The line must be the newest, even if another machine's clock was ahead.
  const ms =
    Math.max(Date.now(), ...runs.map(run => Date.parse(run.policyAt ?? run.at ?? '') || 0));
  return [{
    kind: 'run', schema: 4, at: new Date(ms).toISOString(), isClassList: true,
    kit: newest?.kit ?? kitBuild(), kitDigest: newest?.kitDigest ?? '', ...policy,
    runDigest: runDigestOf(course.policy), labs: [], members,
  }];
}
