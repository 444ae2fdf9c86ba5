/**
 * Chooses the JDK that a grader installs and uses, if the system's default is too old for a course.
 *
 * Promises: a default that is new enough stays. Otherwise the oldest JDK that suffices is chosen.
 * Read next: toolchain.ts; language-trial.ts, which refuses a JDK that is still too old.
 */
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {JAVA} from '../../scenario/programs/languages';
import type {Language} from '../../scenario/programs/languages';
import {javaMajor} from '../../scenario/programs/versions';

export const DEFAULT_JDK_PACKAGE = 'default-jdk-headless';
const JDK_PACKAGE = 'openjdk-([0-9]+)-jdk-headless';
const JDKS_FOLDER = '/usr/lib/jvm';

/** A course with its own commands and no version may still use the starter. */
export function oldestJdkToInstall(language: Language): number {
  return requiredJdk(language) ?? javaMajor(JAVA.oldestVersion);
}

/** Asks this machine's apt, because no package has a fitting JDK on every system. */
export function chooseJdkPackage(language: Language): string {
  const defaults = askAptForJdks('depends', DEFAULT_JDK_PACKAGE);
  const oldest = Math.max(oldestJdkToInstall(language), ...defaults);
  const offered = askAptForJdks('search', '--names-only', `^${JDK_PACKAGE}$`);
  // An unknown package would stop apt, although the course may bring its JDK in "folders".
  const chosen = offered.find(major => major >= oldest) ?? offered.at(-1) ?? oldest;
  return `openjdk-${chosen}-jdk-headless`;
}

/**
 * Returns the folder of an installed JDK that must go before the search path, if there is one.
 * Installing a JDK does not change a default that was pinned, as it is on GitHub's runners.
 */
export function findNewerJdk(
  language: Language, searchPath: readonly string[], jdksFolder = JDKS_FOLDER,
): string | undefined {
  const required = language.file.endsWith('.java') ? requiredJdk(language) : undefined;
  if (required === undefined || !fs.existsSync(jdksFolder)) return undefined;
  const isTooOld = ['javac', 'java'].some(tool =>
    (readMajorOfTool(tool, searchPath) ?? required) < required);
  if (!isTooOld) return undefined;
  const jdks = fs.readdirSync(jdksFolder).sort()
    .map(name => path.join(jdksFolder, name))
    .filter(folder => fs.existsSync(path.join(folder, 'bin/javac')))
    .map(folder => ({folder, major: readMajorOfJdk(folder) ?? 0}))
    .sort((a, b) => a.major - b.major);
  return jdks.find(({major}) => major >= required)?.folder;
}

function requiredJdk({version, oldestVersion}: Language): number | undefined {
  const versions = [version, oldestVersion].filter(text => text !== undefined);
  return versions.length === 0 ? undefined : Math.max(...versions.map(javaMajor));
}

/** Returns the versions in the answer, the oldest first. Without apt, the list is empty. */
function askAptForJdks(...words: readonly string[]): readonly number[] {
  const {status, stdout} = spawnSync('apt-cache', words, {encoding: 'utf8'});
  if (status !== 0) return [];
  const packages = [...stdout.matchAll(new RegExp(JDK_PACKAGE, 'g'))];
  return packages.map(([, major]) => Number(major)).sort((a, b) => a - b);
}

function readMajorOfTool(tool: string, searchPath: readonly string[]): number | undefined {
  const found = searchPath.map(folder => path.join(folder, tool)).find(file => fs.existsSync(file));
  if (found === undefined) return undefined;
  return readMajorOfJdk(path.resolve(fs.realpathSync(found), '../..'));
}

function readMajorOfJdk(folder: string): number | undefined {
  const file = path.join(folder, 'release');
  if (!fs.existsSync(file)) return undefined;
  const version = /^JAVA_VERSION="(\d[\d.]*)/m.exec(fs.readFileSync(file, 'utf8'))?.[1];
  return version === undefined ? undefined : javaMajor(version);
}
