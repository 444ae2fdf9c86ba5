/**
 * A course in memory while it is open for marking. It is read again when its files have changed.
 *
 * Promises: a save is on the disk before it is answered, and the files for upload are held back
 * before that. The folder is locked only during a save.
 * Read next: marking/edits/save-edit.ts; reports/writing/held-uploads.ts; results-follower.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {computedOnce} from '../../../system/computed-once';
import {FolderInUse} from '../../../system/folder-lock';
import {WrongUse} from '../../../system/wrong-use';
import {coursePaths, openCourse} from '../../course-folder/course';
import type {CourseFolder, CoursePaths} from '../../course-folder/course';
import {CourseJournal} from '../../course-folder/course-journal';
import {listTeamFiles} from '../../course-folder/course-teams';
import {conflictedCopies} from '../../course-folder/sharing';
import {authorIn} from '../../journal/acts';
import type {ActLine} from '../../journal/acts';
import type {GivenLine} from '../../journal/given';
import {journalFile} from '../../journal/journal';
import {wholeLinesIn} from '../../journal/journal-lines';
import type {MarkingSource} from '../../marking/edits/marked-lab';
import type {EditAnswer} from '../../marking/edits/protocol';
import {saveEdit} from '../../marking/edits/save-edit';
import type {ClassGrades} from '../../points/class-grades';
import {holdUploads} from '../../reports/writing/held-uploads';
import {stampFile} from '../../reports/writing/input-digests';
import {lockReports} from '../../reports/writing/reports-lock';
import {reportedCourse} from '../course/course-reports';

/** Every change of the course makes a new one of these. */
export interface CourseState {
  readonly course: CourseFolder;
  readonly journal: CourseJournal;
  readonly grades: ClassGrades;
  /** True if a save of this command has made the state. */
  readonly isOwn: boolean;
  /** Each new state has a higher one. */
  readonly revision: number;
}

interface Stamps {
  readonly settings: string;
  readonly teams: string;
  readonly journal: string;
}

const CONFLICT_MARK = Buffer.from('<<<<<<< ');

export class LiveCourse {
  readonly paths: CoursePaths;
  private last: {readonly stamps: Stamps; readonly state: CourseState} | undefined;
  /** Asking git would take a good part of a save's time. */
  private readonly author = computedOnce(() => authorIn(this.paths.resultsFolder));
  private stateCount = 0;
  private lockUsers = 0;
  private unlockReports: (() => void) | undefined;

  constructor(folder: string, readonly lab: number) {
    this.paths = coursePaths(folder);
  }

  /** @throws WrongUse if the course cannot be read as it is now. */
  read(): CourseState {
    const stamps = this.readStamps();
    if (this.last === undefined || !areSame(this.last.stamps, stamps)) {
      // A large course should not be in memory twice.
      this.last = undefined;
      const course = this.open();
      const teams = stampTeams(course);
      const journal = new CourseJournal(course);
      const revision = ++this.stateCount;
      const state = {course, journal, revision, grades: journal.currentGrades(), isOwn: false};
      this.last = {stamps: {...stamps, teams}, state};
    }
    return this.last.state;
  }

  /** @throws WrongUse */
  source(): MarkingSource {
    const {course, journal, grades} = this.read();
    const {readFiles} = reportedCourse(course);
    return {grades, lab: this.lab, readFiles, filterText: text => journal.filterText(text)};
  }

  /** @throws WrongUse, CannotWrite, FolderInUse, and then nothing is recorded. */
  save(edit: unknown): EditAnswer {
    const {journal} = this.read();
    const unlock = this.lockReports();
    try {
      return journal.whileLocked(() => {
        if (conflictedCopies(journal.file).length > 0) journal.record();
        if (this.read().journal !== journal) throw new FolderInUse('the course has just changed');
        const answer = saveEdit(this.source(), edit, act => this.record(act));
        // A retry may find an act that a killed command has written, but not synced.
        if (answer.outcome === 'saved') syncFile(journal.file);
        return answer;
      });
    } finally {
      unlock();
    }
  }

  /** The state stays, because no page shows these lines. @throws CannotWrite, FolderInUse */
  recordGiven(lines: readonly GivenLine[]): void {
    if (lines.length === 0) return;
    const {stamps, state} = this.last!;
    const {journal} = state;
    journal.whileLocked(() => {
      if (this.read() !== state) throw new FolderInUse('the course has just changed');
      journal.recordGiven(lines);
      this.last = {stamps: {...stamps, journal: stampFile(journal.file)}, state};
    });
  }

  /** Saves share this lock with the thread that writes the reports. @throws FolderInUse */
  lockReports(): () => void {
    this.unlockReports ??= lockReports(this.paths.resultsFolder);
    this.lockUsers++;
    return () => {
      if (--this.lockUsers > 0) return;
      this.unlockReports?.();
      this.unlockReports = undefined;
    };
  }

  private record(act: ActLine): ClassGrades {
    const {stamps, state} = this.last!;
    const {journal} = state;
    holdUploads(this.paths.resultsFolder);
    journal.record({...act, by: this.author()});
    const stamp = stampFile(journal.file);
    const grades = journal.recordedGrades()!;
    this.last = {
      stamps: {...stamps, journal: stamp},
      state: {...state, grades, isOwn: true, revision: ++this.stateCount},
    };
    return grades;
  }

  private open(): CourseFolder {
    const {folder, file, resultsFolder} = this.paths;
    const conflicted = [file, journalFile(resultsFolder)].find(hasGitConflict);
    if (conflicted !== undefined) {
      const name = path.relative(folder, conflicted);
      throw new WrongUse(`${name} has a conflict from git: resolve it`);
    }
    return openCourse({course: folder});
  }

  private readStamps(): Stamps {
    const {file, studentsFile, resultsFolder} = this.paths;
    return {
      settings: [file, studentsFile].map(stampFile).join(),
      teams: this.last === undefined ? '' : stampTeams(this.last.state.course),
      journal: stampFile(journalFile(resultsFolder)),
    };
  }
}

function stampTeams(course: CourseFolder): string {
  return listTeamFiles(course).map(stampFile).join();
}

function areSame(one: Stamps, other: Stamps): boolean {
  return one.settings === other.settings && one.teams === other.teams &&
    one.journal === other.journal;
}

function hasGitConflict(file: string): boolean {
  for (const line of wholeLinesIn(file)) {
    if (line.subarray(0, CONFLICT_MARK.length).equals(CONFLICT_MARK)) return true;
  }
  return false;
}

function syncFile(file: string): void {
  const handle = fs.openSync(file, 'r+');
  try {
    fs.fsyncSync(handle);
  } finally {
    fs.closeSync(handle);
  }
}
