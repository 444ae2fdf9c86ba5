/**
 * Copies what a release needs to run a course with its own fake worker.
 *
 * Read next: ../oracle/released-kit.ts, which adds the release's tests and solution.
 */
import fs from 'node:fs';
import path from 'node:path';
import {namesImportedByText} from '../../../../harness/parts/imports';
import type {Release} from './release';

const PROGRAM = /^(?:harness\/|labs\/.*\.ts$|(?:package|tsconfig[\w.]*)\.json$)/;
/** A course needs neither pages of the manual, nor stored runs, nor the Go labs' programs. */
const UNUSED = /\.(?:md|br)$|^harness\/(?:extras\/)?go-labs\/.*(?<!\.[jt]s)$/;
const TRIAL = /^tests\/kit\/(?:course-folder|gradebook\/trials)\/(?:drawn|trial)-[\w-]+\.ts$/;

export function copyProgram(release: Release, target: string): void {
  const helpers = new Set(release.files().filter(file => TRIAL.test(file)));
  for (const helper of helpers) {
    const text = fs.readFileSync(release.at(helper), 'utf8');
    for (const {specifier} of namesImportedByText(text)) {
      const file = path.posix.join(helper, '..', `${specifier}.ts`);
      if (file.startsWith('tests/kit/') && fs.existsSync(release.at(file))) helpers.add(file);
    }
  }
  release.copyFiles(file => helpers.has(file) || PROGRAM.test(file) && !UNUSED.test(file), target);
}
