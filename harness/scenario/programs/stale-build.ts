/**
 * Notices that a command of --program starts a build which is older than its sources.
 *
 * Promises: only the times of files are compared, so no line claims what the build contains.
 * Read next: started-builds.ts; runner/progress-store.ts.
 */
import {fileSystem, path} from '../../host/surroundings';
import type {ServerProgram} from '../subject';
import {isSideFile} from '../../system/source-names';
import {findStartedBuilds} from './started-builds';
import type {StartedBuild} from './started-builds';

/** Paths are relative to the program's folder. */
export interface StaleBuild {
  readonly build: string;
  readonly newerSources: readonly string[];
}

interface BuildWithSources extends StartedBuild {
  readonly sources: readonly string[];
}

const BUILD_FOLDER = /^(?:target|_?build|out|bin|obj|dist|classes|zig-out|cmake-build-.*)$/;
const FOREIGN_FOLDER = /^(?:\..*|node_modules|venv|tests?|examples|benches)$/;
/** A server's build leaves these out. */
const TEST_SOURCE = /(?:^test_|_test\.|Tests?\.|\.(?:test|spec)\.)/;
/** Gradle puts a source this far below its project: app/src/main/java/org/name/raft/log/. */
const FOLDER_DEPTH_MAX = 8;
const SOURCES_SHOWN = 3;

/** Ask after the program has started, because a script may build it first. */
export function findStaleBuild(program: ServerProgram): StaleBuild | undefined {
  const build = findNewestBuild(program);
  if (build === undefined) return undefined;
  const outputs = listOutputs(build);
  const newer = build.sources.filter(source => modifiedMs(source) > builtAtMs(source, outputs));
  if (newer.length === 0) return undefined;
  const relative = (file: string): string =>
    path.relative(program.folder, file).replaceAll(path.sep, '/');
  return {build: relative(build.file), newerSources: newer.map(relative).sort()};
}

/** Returns no line if the build is up to date, or if there is none. */
export function warnOfStaleBuild(program: ServerProgram | undefined): readonly string[] {
  const stale = program && findStaleBuild(program);
  if (stale === undefined) return [];
  const {build, newerSources} = stale;
  const others = newerSources.length - SOURCES_SHOWN;
  const shown = newerSources.slice(0, SOURCES_SHOWN).join(', ');
  const sources = others > 0 ? `${shown} and ${others} more` : shown;
  return [
    `Warning: ${sources} changed after ${build} was built.`,
    'So your last edit may not have run. Build again, and repeat the command.',
  ];
}

/** The kit does not know the build's command, so it cannot put that into a printed one. */
export function remindOfBuild(program: ServerProgram | undefined): readonly string[] {
  const build = program && findNewestBuild(program);
  if (build === undefined || build.isInScript) return [];
  return [`Build ${path.basename(build.file)} again after each edit. The kit only starts it.`];
}

/**
 * Older builds in the same command are libraries or tools. So is a build without sources, such as
 * an interpreter. The kit builds its own languages.
 */
function findNewestBuild(program: ServerProgram): BuildWithSources | undefined {
  if (program.language !== undefined) return undefined;
  const builds = unlessUnreadable(() => findStartedBuilds(program))
    .map(build => ({...build, sources: findSources(build, program)}))
    .filter(({sources}) => sources.length > 0);
  return builds.toSorted((a, b) => modifiedMs(b.file) - modifiedMs(a.file))[0];
}

function findSources(build: StartedBuild, program: ServerProgram): readonly string[] {
  for (const folder of listSourceFolders(build, program)) {
    const sources = unlessUnreadable(() => listSources(folder, build));
    if (sources.length > 0) return sources;
  }
  return [];
}

/** Lists the folders that may hold a build's sources, the likeliest first. */
function listSourceFolders(build: StartedBuild, program: ServerProgram): readonly string[] {
  const {folder} = program;
  const project = findProject(build, program);
  if (isWithin(project, folder)) return [project, folder];
  // A folder above the program's also holds other people's sources, and so does an installation.
  const isShared = isWithin(folder, project) || path.basename(build.outputFolder) === 'bin';
  return isShared ? [folder] : [folder, project];
}

function isWithin(inner: string, outer: string): boolean {
  return path.join(inner, path.sep).startsWith(path.join(outer, path.sep));
}

/** Returns the folder above a build's target/ or out/, or else the build's own folder. */
function findProject({outputFolder}: StartedBuild, {folder}: ServerProgram): string {
  const parts = path.relative(folder, outputFolder).split(path.sep);
  const buildPosition = parts.findIndex((part, position) =>
    BUILD_FOLDER.test(part) && position >= parts.length - FOLDER_DEPTH_MAX);
  return buildPosition < 0 ? outputFolder : path.resolve(folder, ...parts.slice(0, buildPosition));
}

function listSources(folder: string, build: StartedBuild, depth = 0): readonly string[] {
  if (depth > FOLDER_DEPTH_MAX) return [];
  return fileSystem.listEntries(folder).flatMap(entry => {
    const {name} = entry;
    const place = path.join(folder, name);
    if (entry.isFile()) return isSource(name, build) ? [place] : [];
    const isBuildFolder = depth === 0 && BUILD_FOLDER.test(name);
    if (isBuildFolder || FOREIGN_FOLDER.test(name)) return [];
    return unlessUnreadable(() => listSources(place, build, depth + 1));
  });
}

function isSource(name: string, {sourceEndings}: StartedBuild): boolean {
  if (isSideFile(name) || TEST_SOURCE.test(name)) return false;
  return sourceEndings.some(ending => name.endsWith(`.${ending}`));
}

/** A main class comes with the classes of all its packages. */
function listOutputs({file, outputFolder}: StartedBuild): readonly string[] {
  if (!file.endsWith('.class')) return [file];
  const classes = unlessUnreadable(() => fileSystem.listDeep(outputFolder))
    .filter(name => name.endsWith('.class'));
  return [file, ...classes.map(name => path.resolve(outputFolder, name))];
}

/** Classes are compiled one by one, so a source is compared with its own class if it has one. */
function builtAtMs(source: string, outputs: readonly string[]): number {
  const stem = path.basename(source).replace(/\.\w+$/, '');
  const ownNames = [`${stem}.class`, `${stem}Kt.class`];
  const own = outputs.filter(output => ownNames.includes(path.basename(output)));
  return Math.max(...(own.length > 0 ? own : outputs).map(modifiedMs));
}

function modifiedMs(file: string): number {
  return fileSystem.modifiedMs?.(file) ?? 0;
}

/** A file that cannot be read must not stop a run that is otherwise finished. */
function unlessUnreadable<Item>(list: () => readonly Item[]): readonly Item[] {
  try {
    return list();
  } catch (error) {
    if (error instanceof Error && 'code' in error) return [];
    throw error;
  }
}
