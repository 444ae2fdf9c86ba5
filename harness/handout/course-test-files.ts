/**
 * The course's own tests as a students' copy or an autograder carries them, in `tests/course/`.
 *
 * Promises: students get the public spec files of their labs, the files that these name, and
 * nothing else. Imports are rewritten to fit the new place.
 * Read next: scenario/course/course-tests.ts; copy-files.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../host/register.js';
import type {KitPath} from '../parts/declaration';
import {isKitFile, isScript, toKitPath} from '../parts/kit-files';
import {
  CARRIED_TESTS, courseSpecFiles, courseTestName, courseTestsFolder, listCourseTests,
  resolveCourseImport,
} from '../scenario/course/course-tests';
import {folderOf} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import {WrongUse} from '../system/wrong-use';
import {isForInstructors} from './copied-code';

export interface CourseTestFiles {
  readonly files: ReadonlyMap<KitPath, Buffer>;
  /** Files of the kit that they import. */
  readonly kitFiles: readonly KitPath[];
}

const IMPORT = /(\b(?:from|import|require)\s*\(?\s*(['"]))((?:\.|flotilla\/)[^'"\n]*)\2/g;
const QUOTED_FILE = /['"`]([\w./-]+\.\w+)['"`]/g;

/** @throws WrongUse if a public test needs a file that students must not have. */
export function publicCourseTests(labs: readonly Lab[]): CourseTestFiles {
  const all = listCourseTests();
  const names = new Set(labs.flatMap(lab => courseSpecFiles(folderOf(lab)))
    .flatMap(file => courseTestName(file) ?? []));
  const kitFiles = new Set<KitPath>();
  // Iterating over a set also visits the items that are added meanwhile.
  for (const name of names) {
    for (const needed of neededPaths(name, all)) {
      const own = courseTestName(needed);
      const shown = own === undefined ? toKitPath(needed) : `tests/${own}`;
      if (own === undefined ? isForInstructors(shown) : own.startsWith('hidden/')) {
        throw new WrongUse(`the course's tests/${name} goes to students, and needs ${shown}, ` +
          'which does not: move the test to tests/hidden/, or do without that file');
      }
      if (own !== undefined) names.add(own);
      else if (/^(harness|tests)\//.test(shown) && isKitFile(shown)) kitFiles.add(shown);
    }
  }
  return {files: carried([...names]), kitFiles: [...kitFiles]};
}

/** Returns all of them, hidden ones too. */
export function allCourseTests(): ReadonlyMap<KitPath, Buffer> {
  return carried(listCourseTests());
}

function carried(names: readonly string[]): ReadonlyMap<KitPath, Buffer> {
  return new Map(names.map(name => [
    `${CARRIED_TESTS}/${name}`, isScript(name) ? Buffer.from(withMovedImports(name)) : read(name),
  ]));
}

function neededPaths(name: string, all: readonly string[]): readonly string[] {
  if (!isScript(name)) return [];
  const text = read(name).toString('utf8');
  const quoted = [...text.matchAll(QUOTED_FILE)]
    .map(([, file = '']) => path.posix.join(path.posix.dirname(name), file));
  return [
    ...[...text.matchAll(IMPORT)]
      .flatMap(([, , , specifier = '']) => resolveCourseImport(specifier, name) ?? []),
    ...quoted.filter(file => all.includes(file)).map(file => path.join(courseTestsFolder()!, file)),
  ];
}

function withMovedImports(name: string): string {
  const text = read(name).toString('utf8').replaceAll('\r\n', '\n');
  return text.replace(IMPORT, (whole: string, ...[start, quote, specifier = '']: string[]) => {
    const target = specifier.startsWith('.') ? resolveCourseImport(specifier, name) : undefined;
    if (target === undefined || courseTestName(target) !== undefined) return whole;
    const moved = path.relative(path.join(root, CARRIED_TESTS, path.dirname(name)), target);
    return `${start}${moved.split(path.sep).join('/').replace(/(\/index)?\.ts$/, '')}${quote}`;
  });
}

function read(name: string): Buffer {
  return fs.readFileSync(path.join(courseTestsFolder()!, name));
}
