/**
 * Finds a course folder and reads its course.json.
 *
 * Promises: the file is read and checked on every call, so an edit counts at once.
 * Read next: new-course.ts, which makes such a folder; inputs/course-settings.schema.json.
 */
import fs from 'node:fs';
import path from 'node:path';
import {realFolder} from '../../host/folders.js';
import {policyInFolder} from '../journal/graded-rules';
import {journalFile} from '../journal/journal';
import {stampFile} from '../reports/writing/input-digests';
import {allLabs} from '../../scenario/labs';
import {computedOnce} from '../../system/computed-once';
import {returnToOwnerAtExit} from '../../system/folder-owner';
import {WrongUse} from '../../system/wrong-use';
import {readJson} from '../inputs/json-text';
import {COURSE_FILE, readPolicy} from '../inputs/policy-file';
import type {Policy} from '../../grade/model/policy';
import {readStudentsFile} from './class-list';
import type {ClassList} from './class-list';
import {listTeamFiles, readTeamRanges, withTeams} from './course-teams';
import type {TeamsSetting} from './course-teams';
import {refreshKitLink} from './kit-link';

export const PLATFORMS = ['canvas', 'moodle', 'gradescope', 'other'] as const;

/** The settings that course.json has in addition to those of a policy. */
export interface CourseSettings {
  readonly name?: string;
  readonly platform?: typeof PLATFORMS[number];
  readonly teams?: TeamsSetting;
  /** Further reports, as `grade --format` names them. */
  readonly formats?: readonly string[];
  /** A gradebook that Canvas exported, and the titles of its columns by lab. */
  readonly gradebook?: {
    readonly file?: string;
    readonly columns?: Readonly<Record<string, string>>;
  };
  /** The address of the course's page in Moodle, and the titles or addresses of assignments. */
  readonly moodle?: {
    readonly course: string;
    readonly assignments?: Readonly<Record<string, string>>;
  };
  /** Options of the students' copy. */
  readonly handout?: {
    readonly comments?: 'brief' | 'full';
    readonly guidance?: 'full' | 'less';
    readonly assistant?: 'tutor' | 'free' | 'none';
    readonly answers?: boolean;
    readonly hunts?: boolean;
    readonly unlock?: readonly string[];
  };
}

/** Absolute paths. Only `folder` and `file` are sure to exist. */
export interface CoursePaths {
  readonly folder: string;
  readonly file: string;
  readonly studentsFile: string;
  readonly testsFolder: string;
  readonly studentKitFolder: string;
  readonly resultsFolder: string;
}

export interface CourseFolder extends CoursePaths {
  readonly name: string;
  readonly settings: CourseSettings;
  readonly policy: Policy;
  /** Reads students.csv and the files of teams on the first call. @throws WrongUse */
  classList(): ClassList;
  /** True if course.json, students.csv or a file of teams has changed since the opening. */
  isOutdated(): boolean;
}

/** The option that all `course` commands take, except `new`. */
export interface CourseOption {
  readonly course?: string;
}

export function coursePaths(named: string): CoursePaths {
  const folder = realFolder(named);
  return {
    folder, file: path.join(folder, COURSE_FILE), studentsFile: path.join(folder, 'students.csv'),
    testsFolder: path.join(folder, 'tests'), studentKitFolder: path.join(folder, 'student-kit'),
    resultsFolder: path.join(folder, 'results'),
  };
}

/** Returns the nearest folder with a course.json, from `start` upwards. */
export function findCourseFolder(start: string): string | undefined {
  const folder = path.resolve(start);
  if (fs.existsSync(path.join(folder, COURSE_FILE))) return folder;
  const parent = path.dirname(folder);
  return parent === folder ? undefined : findCourseFolder(parent);
}

/** Opens the course that --course names, or the one around the current folder. @throws WrongUse */
export function openCourse({course}: CourseOption = {}): CourseFolder {
  const folder = course ?? findCourseFolder(process.cwd());
  if (folder === undefined) {
    throw new WrongUse('this is not a course folder: go into one, name it with --course, or ' +
      'make one with flotilla course new');
  }
  const paths = coursePaths(folder);
  if (!fs.existsSync(paths.file)) throw new WrongUse(`there is no ${COURSE_FILE} in "${folder}"`);
  returnToOwnerAtExit(paths.folder);
  refreshKitLink(paths.folder);
  const stated = readPolicy(path.relative(process.cwd(), paths.file), allLabs());
  const policy = policyInFolder(stated,
    {results: [paths.resultsFolder], copyFolder: paths.studentKitFolder});
  const settings = readJson(fs.readFileSync(paths.file)) as CourseSettings;
  const files = [paths.file, paths.studentsFile, ...listTeamFiles({...paths, settings})];
  const stamps = files.map(stampFile).join();
  return {
    isOutdated: () => files.map(stampFile).join() !== stamps,
    ...paths, name: settings.name ?? path.basename(paths.folder), settings, policy,
    classList: computedOnce(() => withTeams(
      readStudentsFile(paths.studentsFile, journalFile(paths.resultsFolder)),
      readTeamRanges(settings.teams ?? {}, paths.folder))),
  };
}
