/** Reads and compares the versions of compilers and interpreters. Only major and minor count. */
import {splitCommand} from './command-line';
import type {Words} from './command-line';
import type {NamedLanguage} from './languages';

/** Keys are names of languages: {python: '3.11'}. */
export type Versions = Readonly<Record<string, string>>;

export function versionCommand({name, build, run}: NamedLanguage): Words {
  const [tool] = splitCommand(build ?? run, `the command of ${name}`);
  return [tool, /\b(?:go|zig)(?:\.exe)?$/.test(tool) ? 'version' : '--version'];
}

export function versionIn(output: string): string | undefined {
  return /\d+\.\d+/.exec(output)?.[0];
}

export function isNewer(version: string, other: string): boolean {
  return version.localeCompare(other, 'en', {numeric: true}) > 0;
}
