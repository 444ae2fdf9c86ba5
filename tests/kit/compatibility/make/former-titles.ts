/**
 * Adds the titles that have changed since some releases to the list that `--grep` reads.
 *
 * The arguments are the releases. The default is the latest one.
 * Read next: ../released-titles.ts.
 */
import fs from 'node:fs';
import {FORMER_TITLES_FILE, readFormerTitles} from '../../../../harness/runner/title-filter';
import {RELEASES} from '../fixtures';
import {findRewordedTests} from '../released-titles';

async function addFormerTitles(releases: readonly string[]): Promise<void> {
  const titlesByTest = readFormerTitles();
  for (const release of releases) {
    for (const {former, current} of await findRewordedTests(release)) {
      const key = `${former.lab}-${former.name}`;
      if (current === undefined) {
        process.stderr.write(`${release} had the test ${key}, but no test has that id today\n`);
        continue;
      }
      const known = titlesByTest[key] ?? [];
      const isKnown = known.some(([group, title]) =>
        group === former.group && title === former.title);
      if (!isKnown) titlesByTest[key] = [...known, [former.group, former.title]];
    }
  }
  const lines = Object.keys(titlesByTest).sort()
    .map(key => `${JSON.stringify(key)}: ${JSON.stringify(titlesByTest[key])}`);
  fs.writeFileSync(FORMER_TITLES_FILE, `{\n${lines.join(',\n')}\n}\n`);
}

const named = process.argv.slice(2);
void addFormerTitles(named.length > 0 ? named : RELEASES.slice(-1));
