/**
 * Chooses the tools that `npm run check` runs, and the files that they look at.
 *
 * Read next: checks.ts, which runs each tool.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {allParts} from '../../../../harness/parts/all-parts';
import {listChangedFiles} from '../../../../harness/tools/changed/changed-files';
import {importsAcrossBorders} from '../../parts/borders';
import {
  checkProject, checkProjects, findDeadCode, lintKit, lintWithTypes, WHOLE_KIT,
} from './checks';

export interface Check {
  readonly name: string;
  /** Gives the tool's output if it fails, and '' if it passes. */
  readonly run: () => Promise<string>;
}

export interface CheckPlan {
  readonly checks: readonly Check[];
  /** These lines follow the verdict, and say what it does not cover. */
  readonly notes: readonly string[];
}

const SOURCE_FILE = /\.[cm]?[jt]sx?$/;

/** Windows allows 32,767 characters in a command line, and other words need some of them. */
const PATHS_LENGTH_MAX = 24_000;

/** This check runs in the command's own process, so it comes last. */
const IMPORTS: Check = {
  name: 'Imports between parts',
  run: () => Promise.resolve(importsAcrossBorders(allParts()).join('\n')),
};

export function planWholeCheck(eslintWords: readonly string[]): CheckPlan {
  const checks = [
    {name: 'Types', run: checkProjects},
    {name: 'ESLint', run: () => lintKit(eslintWords)},
    {name: 'Oxlint', run: () => lintWithTypes()},
    {name: 'knip', run: () => findDeadCode()},
    IMPORTS,
  ];
  return {checks, notes: []};
}

/** @throws WrongUse if git cannot say what has changed since that commit. */
export function planChangedCheck(
  commit: string | undefined, eslintWords: readonly string[], kit = root,
): CheckPlan {
  const files = listChangedFiles(kit, commit)
    .filter(file => SOURCE_FILE.test(file) && fs.existsSync(path.join(kit, file)));
  // The prefix keeps a name that begins with a dash from being read as an option.
  const named = files.map(file => `./${file}`);
  const fitsCommandLine = named.join('" "').length <= PATHS_LENGTH_MAX;
  const paths = fitsCommandLine ? named : WHOLE_KIT;
  const checks = [{name: 'Types of tsconfig.json', run: () => checkProject('tsconfig.json', kit)}];
  if (files.length > 0) {
    checks.push({name: 'ESLint', run: () => lintKit(eslintWords, kit, paths)});
    checks.push({name: 'Oxlint', run: () => lintWithTypes(kit, paths)});
  }
  checks.push(IMPORTS);
  const notes = [
    describeLinting(files.length, fitsCommandLine),
    'Skipped knip, and the type checks with the reference, of JavaScript and of browser pages.',
    'CI runs those too, and so does npm run check without --changed.',
  ];
  return {checks, notes};
}

function describeLinting(fileCount: number, fitsCommandLine: boolean): string {
  if (fileCount === 0) return 'Skipped ESLint and Oxlint, because no source file is new or edited.';
  if (!fitsCommandLine) return `Linted all files, because as many as ${fileCount} have changed.`;
  const noun = fileCount === 1 ? 'file' : 'files';
  return `Linted ${fileCount} changed ${noun}, and skipped all others.`;
}
