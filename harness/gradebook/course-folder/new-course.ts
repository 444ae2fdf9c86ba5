/**
 * Writes the files of a new course.
 *
 * Promises: the folder must be new or empty, so nothing is overwritten.
 * Read next: course.ts; kit-link.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {isRecord} from '../../host/json';
import {namesInUse} from '../../system/folder-entries';
import {FILE_MANAGER_FILES} from '../../system/source-names';
import {WrongUse} from '../../system/wrong-use';
import {coursePaths} from './course';
import type {CoursePaths} from './course';
import {LINK_FOLDER, refreshKitLink} from './kit-link';

type Loose = Readonly<Record<string, unknown>>;

const SECRET_BYTES = 18;

/** npx runs the `bin` of the nearest package.json, so it never looks for a package to download. */
const PACKAGE = {
  name: 'flotilla-course', version: '1.0.0', private: true,
  bin: {flotilla: `${LINK_FOLDER}/flotilla.js`},
};

/** @param settings go into course.json. A secret is added unless they have one. @throws WrongUse */
export function writeNewCourse(named: string, settings: Loose): CoursePaths {
  const paths = coursePaths(named);
  refuseUsedFolder(named);
  fs.mkdirSync(paths.testsFolder, {recursive: true});
  const {hiddenSeeds} = settings;
  const secret = crypto.randomBytes(SECRET_BYTES).toString('base64url');
  writeJson(paths.file, {
    $schema: `./${LINK_FOLDER}/course.schema.json`, name: path.basename(paths.folder),
    ...settings, hiddenSeeds: {secret, ...isRecord(hiddenSeeds) ? hiddenSeeds : {}},
  });
  fs.writeFileSync(paths.studentsFile, 'id,name,email\n');
  writeJson(path.join(paths.folder, 'package.json'), PACKAGE);
  const ignored = [`/${LINK_FOLDER}/kit-paths.txt`, '/student-kit/', ...FILE_MANAGER_FILES];
  fs.writeFileSync(path.join(paths.folder, '.gitignore'), `${ignored.join('\n')}\n`);
  refreshKitLink(paths.folder);
  return paths;
}

/** @throws WrongUse */
export function refuseUsedFolder(named: string): void {
  if (!fs.existsSync(named)) return;
  if (fs.statSync(named).isDirectory() && namesInUse(named).every(name => name === '.git')) {
    return;
  }
  throw new WrongUse(`"${named}" exists already: name a new or empty folder for the course`);
}

function writeJson(file: string, value: object): void {
  fs.writeFileSync(file, `${JSON.stringify(value, undefined, 2)}\n`);
}
