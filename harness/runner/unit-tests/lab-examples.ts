/**
 * Finds the labs' examples of unit tests, such as `tests/4-commit/commit.test.ts`.
 *
 * Promises: only mocha loads them. They have no points, and belong to no step.
 * Read next: example-hooks.ts, which runs them safely.
 */
import fs from 'node:fs';
import path from 'node:path';
import {toKitPath} from '../../parts/kit-files';
import {root} from '../../host/register.js';
import {folderOf} from '../../scenario/labs';
import type {NamedLab} from '../../scenario/labs';

const EXAMPLE = /^tests\/\d+-[^/]+\/[^/.][^/]*\.test\.ts$/;

export function isLabExample(file: string): boolean {
  return file.endsWith('.test.ts') && EXAMPLE.test(toKitPath(file));
}

/** Returns the same text for all test files of one lab, or of one part of it. */
export function unitOfTestFile(file: string): string {
  const [partPrefix = ''] = /^[a-z]-/.exec(path.basename(file)) ?? [];
  return path.join(path.dirname(file), partPrefix);
}

export function listLabExamples({lab, part, isHidden}: NamedLab): readonly string[] {
  const folder = path.join(root, 'tests', folderOf(lab));
  if (isHidden === true || !fs.existsSync(folder)) return [];
  const prefix = part === undefined ? '' : `${part.letter}-`;
  return fs.readdirSync(folder).filter(name => name.startsWith(prefix)).sort()
    .map(name => path.join(folder, name)).filter(isLabExample);
}
