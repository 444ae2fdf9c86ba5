/**
 * Adds a release to the fixtures' list, and removes the programs of the release before.
 *
 * Read next: make.ts.
 */
import fs from 'node:fs';
import path from 'node:path';

/** Only the last release keeps these fixtures. A key is the kind that makes the file. */
export const PROGRAM_FILES: Readonly<Record<string, string>> = {
  tests: 'tests.tar.br',
  manual: 'manual.tar.br',
  mutants: 'mutants.tar.br',
  exports: 'exports.tar.br',
  program: 'program.tar.br',
  commands: 'commands.json',
};

export function addRelease(fixtures: string, name: string): void {
  const list = path.join(fixtures, 'releases.json');
  const releases = JSON.parse(fs.readFileSync(list, 'utf8')) as readonly string[];
  fs.writeFileSync(list, `${JSON.stringify([...releases, name], null, 2)}\n`);
  for (const file of Object.values(PROGRAM_FILES)) {
    fs.rmSync(path.join(fixtures, releases.at(-1)!, file), {force: true});
  }
}
