/**
 * The steps of a build at home that only Java needs, with the kit's commands or a course's.
 *
 * Read next: home-build.ts, which builds; java-tools.ts; java-errors.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {readFolder} from '../../system/folder-entries';
import {WrongUse} from '../../system/wrong-use';
import {splitCommand} from './command-line';
import type {Words} from './command-line';
import {adviseOnLayout, adviseOnPackage, listJavaErrors} from './java-errors';
import {checkJdk, isJavaTool} from './java-tools';
import {GIVEN_FILES, JAVA} from './languages';
import type {Language} from './languages';
import {isNewer, javaMajor} from './versions';

/** A course or a student may have written a Flotilla.java of their own, without this first line. */
const STARTER_HEAD = '// The loop of input and output for lab 12';
const TARGET_OPTION = /\s--?(?:release|target)[\s=]+(\d[\d.]*)/;
/** javac refuses --release beside this option. */
const SOURCE_OPTION = /\s--?source[\s=]/;

export interface JavaBuild {
  readonly compilerVersion: string;
  /** The kit adds --release with this number. It is set only if the compiler is newer. */
  readonly release: number | undefined;
}

/**
 * @param language its `version` is the course's.
 * @param copy the folder with the copied sources.
 * @throws WrongUse if the JDK does not do, or if the main class could not be started.
 */
export function prepareJavaBuild(compiler: string, language: Language, copy: string): JavaBuild {
  const {file, build = '', run} = language;
  const texts = readJavaFiles(copy);
  const [starter, ...words] = splitCommand(run, 'the command');
  const runtime = isJavaTool(starter, 'java') ? starter : undefined;
  const usesStarter = texts.get(GIVEN_FILES.java)?.startsWith(STARTER_HEAD) === true;
  const courseTarget = findCourseTarget(language, {usesStarter});
  const target = TARGET_OPTION.exec(build)?.[1] ?? courseTarget;
  const compilerVersion = checkJdk({compiler, runtime, usesStarter, target});
  // A course may start a class of a package instead, such as raft.Raft.
  const startsPlainClass = runtime !== undefined && words.includes(path.parse(file).name);
  const advice = startsPlainClass ? adviseOnPackage(file, texts.get(file) ?? '') : undefined;
  if (advice !== undefined) throw new WrongUse(advice);
  const release = javaMajor(courseTarget ?? compilerVersion);
  return {compilerVersion, release: release < javaMajor(compilerVersion) ? release : undefined};
}

/** Returns undefined outside a course, and if the course's command names a version itself. */
function findCourseTarget(
  {build = '', run, version}: Language, {usesStarter}: {readonly usesStarter: boolean},
): string | undefined {
  if (version === undefined) return undefined;
  if (TARGET_OPTION.test(build) || SOURCE_OPTION.test(build)) return undefined;
  // The starter builds for no older version, and the kit's commands run on no older grader.
  const hasMinimum = usesStarter || run === JAVA.run;
  if (hasMinimum && isNewer(JAVA.oldestVersion, version)) return JAVA.oldestVersion;
  return version;
}

export function describeNewerJava({compilerVersion, release}: JavaBuild): readonly string[] {
  return [
    `Your code builds with your JDK ${javaMajor(compilerVersion)}, but your course allows ` +
      `nothing newer than Java ${release}.`,
    `The kit therefore builds with --release ${release}. Use only what Java ${release} has.`,
  ];
}

/** Returns an empty list if javac has named no error. */
export function explainJavaBuild(
  output: string, {sources, copy}: {readonly sources: string; readonly copy: string},
): readonly string[] {
  const errors = listJavaErrors(output);
  if (errors.length === 0) return [];
  const subfolders = readFolder(sources)
    .filter(entry => entry.isDirectory()).map(({name}) => name);
  const advice = adviseOnLayout(output, {textsByName: readJavaFiles(copy), subfolders});
  return advice === undefined ? errors : [...errors, advice];
}

/**
 * Returns the kit's command with the build as its class path, so that it can run in the student's
 * folder. Returns undefined for any other command, and for a path that Java would split.
 */
export function withClassPath({run}: Language, built: string): Words | undefined {
  if (run !== JAVA.run || built.includes(path.delimiter)) return undefined;
  const [tool, ...words] = splitCommand(run, 'the command');
  return [tool, ...words.map(word => (word === '.' ? built : word))];
}

function readJavaFiles(folder: string): ReadonlyMap<string, string> {
  const names = fs.readdirSync(folder).filter(name => name.endsWith('.java')).sort();
  return new Map(names.map(name => [name, fs.readFileSync(path.join(folder, name), 'utf8')]));
}
