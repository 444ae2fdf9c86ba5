/**
 * A course's own tests, which lie outside the kit and run beside the kit's.
 *
 * Their folder is laid out like the kit's `tests/`. A file in it imports as if it lay there, so a
 * copy of one of the kit's tests works unchanged. A students' copy and an autograder carry them in
 * `tests/course/`.
 * Promises: processes that this one starts use the same folder.
 * Read next: labs.ts, which lists spec files; handout/course-test-files.ts.
 */
import {fileSystem, kitModules, path, root, variables} from '../../host/surroundings';
import {computedOnce} from '../../system/computed-once';
import {WrongUse} from '../../system/wrong-use';

export const CARRIED_TESTS = 'tests/course';
/** This prefix keeps a course's scenarios apart from those of any version of the kit. */
export const COURSE_PREFIX = 'course-';

const VARIABLE = 'FLOTILLA_COURSE_TESTS';
const KIT_TESTS = path.join(root, 'tests');
const NOT_TESTS = /(^|\/)(node_modules\/|\.)/;

export function useCourseTests(folder: string): void {
  variables()[VARIABLE] = path.resolve(folder);
}

/** Uses the tests of the course around a folder, and says whether there is one. */
export function useCourseTestsAround(start: string): boolean {
  const parent = path.dirname(start);
  if (!fileSystem.exists(path.join(start, 'course.json'))) {
    return parent !== start && useCourseTestsAround(parent);
  }
  useCourseTests(path.join(start, 'tests'));
  return true;
}

/** True if this process works for a course, even one that has no tests of its own. */
export function isInCourse(): boolean {
  return variables()[VARIABLE] !== undefined;
}

/** Returns the folder of the course that this process works for. */
export function courseFolderInUse(): string | undefined {
  const tests = variables()[VARIABLE];
  return tests === undefined ? undefined : path.dirname(tests);
}

/** Returns the real path, or undefined if there is no such folder. */
export function courseTestsFolder(): string | undefined {
  const carried = path.join(root, CARRIED_TESTS);
  // A students' copy may lie inside the course folder, and must run only what it carries.
  const isKit = fileSystem.exists(path.join(KIT_TESTS, 'hidden'));
  const folder = (isKit ? variables()[VARIABLE] : undefined) ?? carried;
  if (!fileSystem.exists(folder)) return undefined;
  const real = fileSystem.realPath(folder);
  // A course.json in the kit's own folder does not make the kit's tests run twice.
  return real === KIT_TESTS ? undefined : real;
}

/** Lists all files of the course's tests by their paths within the folder, sorted. */
export function listCourseTests(): readonly string[] {
  const folder = courseTestsFolder();
  if (folder === undefined) return [];
  return fileSystem.listDeep(folder)
    .map(name => name.split(path.sep).join('/'))
    .filter(name => !NOT_TESTS.test(name) && fileSystem.isFile(path.join(folder, name))).sort();
}

/** Returns a file's path within the course's tests, or undefined if it lies elsewhere. */
export function courseTestName(file: string): string | undefined {
  const folder = courseTestsFolder();
  return folder === undefined || !file.startsWith(folder + path.sep) ? undefined
    : path.relative(folder, file).split(path.sep).join('/');
}

/** @param labFolder such as '1-log' or 'hidden/1-log'. @throws WrongUse */
export function courseSpecFiles(labFolder: string): readonly string[] {
  const specs = listCourseTests().filter(name => name.endsWith('.spec.ts'));
  if (specs.length === 0) return [];
  const labs = fileSystem.list(path.join(root, 'labs'));
  const stray = specs.find(name =>
    !labs.includes(path.dirname(name).replace(/^hidden\//, '')));
  if (stray !== undefined) {
    throw new WrongUse(`the course's tests/${stray} belongs to no lab: move it into a folder ` +
      'such as tests/1-log/ or tests/hidden/1-log/');
  }
  resolveAsInKit();
  return specs.filter(name => path.dirname(name) === labFolder)
    .map(name => path.join(courseTestsFolder()!, name));
}

/** Names the course's spec file that is being evaluated now, whoever loads it. */
export function loadingCourseSpec(): string | undefined {
  if (courseTestsFolder() === undefined) return undefined;
  return kitModules.loading().flatMap(file => courseTestName(file) ?? [])
    .find(name => name.endsWith('.spec.ts'));
}

/**
 * Finds the file that an import of a course's test means: one of the course's own, or else the one
 * that it would mean in the kit's `tests/`. Node's built-in modules resolve to their names.
 *
 * @param importer a path within the course's tests.
 */
export function resolveCourseImport(specifier: string, importer: string): string | undefined {
  const place = path.join(courseTestsFolder()!, path.dirname(importer), specifier);
  const own = !specifier.startsWith('.') ? undefined
    : [place, `${place.replace(/\.js$/, '')}.ts`, `${place}.json`, path.join(place, 'index.ts')]
      .find(file => fileSystem.isFile(file) && courseTestName(file) !== undefined);
  if (own !== undefined) return own;
  try {
    return kitModules.resolve(specifier, path.join(KIT_TESTS, importer));
  } catch {
    // A hidden test may use the helpers of its lab's public tests.
    return importer.startsWith('hidden/')
      ? resolveCourseImport(specifier, importer.slice('hidden/'.length)) : undefined;
  }
}

const resolveAsInKit = computedOnce((): true => {
  kitModules.redirect((specifier, file) => {
    const importer = courseTestName(file);
    return importer === undefined ? undefined : resolveCourseImport(specifier, importer);
  });
  return true;
});
