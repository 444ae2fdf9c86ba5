/**
 * Keeps the folder .flotilla/ of a course up to date: the launcher behind `npx flotilla`, the way
 * to the kit, and the schema for editors.
 *
 * Promises: a course that was moved or copied works again after any `course` command has opened it.
 * Read next: launcher.js.
 */
import fs from 'node:fs';
import path from 'node:path';
import {writeSharedFile} from '../../system/cache-file.js';
import {courseSchema} from '../inputs/policy-file';

export const LINK_FOLDER = '.flotilla';

const KIT = path.resolve(__dirname, '../../..');
const PATHS_FILE = 'kit-paths.txt';
const PATHS_MAX = 12;

export function refreshKitLink(courseFolder: string): void {
  const folder = path.join(courseFolder, LINK_FOLDER);
  const contents = {
    'flotilla.js': fs.readFileSync(path.join(__dirname, 'launcher.js'), 'utf8'),
    [PATHS_FILE]: kitPaths(courseFolder).map(line => `${line}\n`).join(''),
    'course.schema.json': `${JSON.stringify(courseSchema(), undefined, 2)}\n`,
  };
  try {
    fs.mkdirSync(folder, {recursive: true});
    for (const [name, text] of Object.entries(contents)) {
      writeSharedFile(path.join(folder, name), text, name.endsWith('.js') ? 0o755 : 0o644);
    }
  } catch (error) {
    // A read-only course can still be looked at.
    const {code = ''} = error as NodeJS.ErrnoException;
    if (!['EACCES', 'EPERM', 'EROFS'].includes(code)) throw error;
  }
}

/** Returns a folder for files that belong to this clone of the course alone. Git ignores it. */
export function localFolderOf(courseFolder: string): string {
  const folder = path.join(courseFolder, LINK_FOLDER, 'local');
  writeSharedFile(path.join(folder, '.gitignore'), '*\n');
  return folder;
}

/** Earlier paths stay, because machines with the kit in other places may share the course. */
function kitPaths(courseFolder: string): readonly string[] {
  const file = path.join(courseFolder, LINK_FOLDER, PATHS_FILE);
  const earlier = fs.existsSync(file) ? fs.readFileSync(file, 'utf8').split(/\r?\n/) : [];
  // The first path survives a move of both folders, the second a move of the course alone.
  const current = [path.relative(courseFolder, KIT), KIT];
  // A container's path from /volume to /kit would lead to an unrelated folder on its host.
  if (path.dirname(KIT) === '/') current.shift();
  return [...new Set([...current, ...earlier])]
    .filter(line => line !== '').slice(0, PATHS_MAX);
}
