/**
 * Finds the students' copy that a site is built from, and checks it as `handout` does.
 *
 * A released copy is read from its zip, because a clone of a course has nothing else of it.
 * Read next: site-files.ts.
 */
import {unzipSync} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import {refuseSolutionsOnSite} from '../../gradebook/commands/handout/early-solutions';
import {refuseFilledSkeleton} from '../../gradebook/commands/handout/filled-skeleton';
import {findCourseFolder, openCourse} from '../../gradebook/course-folder/course';
import {choiceBehind} from '../../handout/carried-choice';
import {choose} from '../../handout/choice';
import type {Choice} from '../../handout/choice';
import type {CopyFiles} from '../../handout/copy-files';
import {zipOf} from '../../handout/copy-zip';
import {RECORD_FILE, releaseRecord} from '../../handout/release-record';
import {nextRelease} from '../../handout/next-release';
import {NotProved, proveContents} from '../../handout/proof';
import {listReleases, pathInCopy, readCopyRecord} from '../../handout/releases';
import {buildDigest} from '../../parts/build';
import {WrongUse} from '../../system/wrong-use';

const TITLE = 'Flotilla';
const FOLDER_IN_ZIP = 'flotilla-kit';
/** These entries of a zip are folders, or lead out of the copy. */
const NO_FILE = /\/$|\.\.[\\/]/;

export interface SiteOptions {
  readonly labs?: string;
  readonly course?: string;
  readonly copy?: string;
  readonly openOn?: string;
}

export interface SiteCopy {
  readonly title: string;
  readonly files: CopyFiles;
  readonly choice: Choice;
  readonly isReleased: boolean;
  readonly releasedZip?: Buffer;
}

/** @throws WrongUse, NotProved */
export function findSiteCopy(options: SiteOptions): SiteCopy {
  const copy = chooseCopy(options);
  const released = copy.isReleased ? copy.files : new Map<string, Buffer>();
  proveContents(copy.files, {choice: copy.choice, released, tell: () => undefined});
  return copy;
}

/** Returns the zip that visitors download. */
export function zipSiteCopy(copy: SiteCopy): Buffer {
  if (copy.releasedZip !== undefined) return copy.releasedZip;
  // A test run needs the record to notice changes of the given files.
  const record = [RECORD_FILE, releaseRecord(copy.files, new Set())] as const;
  return zipOf(new Map([record, ...copy.files]), FOLDER_IN_ZIP);
}

function chooseCopy(options: SiteOptions): SiteCopy {
  const {labs, course, copy} = options;
  if ([labs, course, copy].filter(option => option !== undefined).length > 1) {
    throw new WrongUse('give only one of --labs, --course and --copy');
  }
  if (copy !== undefined) return readRelease(copy.replace(/\.zip$/i, ''), 'handout');
  if (course !== undefined || findCourseFolder(process.cwd()) !== undefined) {
    if (labs !== undefined) throw new WrongUse('omit --labs: a course has its released labs');
    const {name, studentKitFolder} = openCourse(options);
    return {...readRelease(studentKitFolder, 'course release'), title: name};
  }
  const choice = {...choose(labs), isSelfStudy: true, beginsOnShortWay: true};
  refuseSolutionsOnSite(choice);
  refuseFilledSkeleton(choice);
  return {title: TITLE, choice, files: nextRelease(choice).files, isReleased: false};
}

function readRelease(folder: string, command: string): SiteCopy {
  const zip = `${path.resolve(folder)}.zip`;
  const files = readCopyZip(zip);
  const release = listReleases(folder, files).at(-1);
  if (release === undefined) {
    throw new WrongUse(`there is no released copy in "${zip}": run flotilla ${command} first`);
  }
  if (readCopyRecord(String(files.get('package.json'))).build !== buildDigest()) {
    throw new WrongUse(`the kit has changed since the last release: run flotilla ${command} first`);
  }
  const releasedZip = fs.readFileSync(zip);
  // The zip is published as it is, so none of its files may escape the check.
  if (countFiles(releasedZip) !== files.size) {
    throw new NotProved(`"${zip}" has files outside the copy: run flotilla ${command} again`);
  }
  const choice = choiceBehind({files, labs: release.labs});
  return {title: TITLE, files, choice, isReleased: true, releasedZip};
}

function countFiles(zip: Buffer): number {
  let count = 0;
  unzipSync(zip, {filter: ({name}) => {
    if (!name.endsWith('/')) count++;
    return false;
  }});
  return count;
}

/** A zip that is missing or damaged has no files. */
function readCopyZip(zip: string): CopyFiles {
  try {
    const entries = unzipSync(fs.readFileSync(zip), {filter: ({name}) => !NO_FILE.test(name)});
    return new Map(Object.entries(entries).map(([name, bytes]) =>
      [pathInCopy(name), Buffer.from(bytes)]));
  } catch {
    return new Map();
  }
}
