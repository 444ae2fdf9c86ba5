/** Reads and compares the versions of compilers and interpreters. Only major and minor count. */
import {splitCommand} from './command-line';
import type {Words} from './command-line';
import {withoutJavaNotices} from './jvm-output';
import type {NamedLanguage} from './languages';

/** The first release of a JDK is "javac 21", and a preview is "javac 26-ea". */
const JAVA_VERSION = /^(?:javac?|openjdk) (?:version ")?(\d+)(?:\.(\d+))?/m;

/** Keys are names of languages: {python: '3.11'}. */
export type Versions = Readonly<Record<string, string>>;

export function versionCommand({name, build, run}: NamedLanguage): Words {
  const [tool] = splitCommand(build ?? run, `the command of ${name}`);
  return [tool, /\b(?:go|zig)(?:\.exe)?$/.test(tool) ? 'version' : '--version'];
}

export function versionIn(output: string): string | undefined {
  const text = withoutJavaNotices(output);
  const [, major, minor = '0'] = JAVA_VERSION.exec(text) ?? [];
  return major === undefined ? /\d+\.\d+/.exec(text)?.[0] : `${major}.${minor}`;
}

/** Java 8 calls itself 1.8. */
export function javaMajor(version: string): number {
  return Number.parseInt(version.replace(/^1\./, ''), 10);
}

export function isNewer(version: string, other: string): boolean {
  return version.localeCompare(other, 'en', {numeric: true}) > 0;
}
