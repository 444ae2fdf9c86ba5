/**
 * A class that an earlier release graded is graded again, by the policy and the roster it had.
 *
 * The policy has every setting there was and the roster every column, and the release's own reports
 * say what they did. So a setting that does something else today shows here. The tests are the
 * release's, too, since what a test is worth changes when others join it.
 */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {RELEASES, unpacked} from './fixtures';
import {cellsIn, gradesIn, without, withoutWords} from './former-reports';
import {lostFrom} from './kept-fields';
import type {Value} from './kept-fields';
import {wholeKitWithTests} from './kit-with-tests';
import {IS_FULL_SIZE} from '../full-size';

/**
 * These two run again by default: one fails in random worlds and is late, and one has type errors.
 * The policy is applied to the stored results of the others.
 */
const ONLY = IS_FULL_SIZE ? []
  : ['--only', 'cleo-votes-for-everybody', '--only', 'finn-does-not-compile'];

for (const release of RELEASES) {
  describe(`a class graded by ${release}`, () => {
    const results = unpacked(release, 'results');
    const handedIn = unpacked(release, 'class');

    let kit = '';
    before(async () => { kit = await wholeKitWithTests(release); });
    after(() => fs.rmSync(kit, {recursive: true, force: true}));

    it('comes to the same grades in the same folder', () => {
      const out = path.join(results.folder, 'class');
      const [grades, cells] = [gradesIn(out), cellsIn(out)];
      const {status, stderr} = spawnSync(process.execPath, [
        path.join(kit, 'harness/cli/flotilla.js'),
        'grade', path.join(handedIn.folder, 'submissions'), '--plain', '--out', out,
        '--policy', path.join(handedIn.folder, 'policy.json'),
        '--roster', path.join(handedIn.folder, 'roster.csv'),
        // One has type errors, the other random worlds.
        '--lab', '1', '--lab', '5', ...ONLY,
      ], {cwd: kit, encoding: 'utf8'});
      expect(status, stderr).to.equal(0);
      const today = gradesIn(out);
      expect([...grades].flatMap(([name, grade]) => lostFrom(
        comparable(without(grade, 'times')), comparable(today.get(name) ?? null), name)))
        .to.deep.equal([]);
      expect(lostFrom(comparable(cells), comparable(cellsIn(out)))).to.deep.equal([]);
    });
  });
}

/**
 * A new grade names today's kit, and so do its replay tokens. Its pictures are drawn by today's
 * views. It has no second score with stand-ins unless an earlier lab is known to fail.
 */
function comparable(grade: Value): Value {
  const text = JSON.stringify(withoutWords(grade), (field, value: unknown) => {
    if (field === 'picture' && typeof value === 'string') return value.slice(0, '<svg'.length);
    return field === 'standInPoints' ? undefined : value;
  })
    .replaceAll(/("|-v)\d+\.\d+\.\d+(\+\w+)?"/g, '$1version"');
  return JSON.parse(text) as Value;
}
