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
import {filesBelow} from './archive';
import {releasesWith, unpacked} from './fixtures';
import {cellsIn, gradesIn, without, withoutWords} from './former-reports';
import {lostFrom} from './kept-fields';
import type {Value} from './kept-fields';
import {wholeKitWithTests} from './kit-with-tests';
import {bySize, IS_FULL_SIZE} from '../full-size';

/** She is late, and fails in lab 5's random worlds, so her grade shows most of the settings. */
const CLEO = 'cleo-votes-for-everybody';
/** Usually only she runs again. The policy is applied to the stored results of the others. */
const EXTENT = bySize({usual: ['--only', CLEO], full: ['--lab', '1']});

for (const release of releasesWith('results')) {
  describe(`a class graded by ${release}`, () => {
    const results = unpacked(release, 'results');
    const handedIn = unpacked(release, 'class');

    let kit = '';
    before(async () => {
      kit = await wholeKitWithTests(release);
      if (!IS_FULL_SIZE) shortenEarlierLabs(path.join(kit, 'tests'));
    });
    after(() => fs.rmSync(kit, {recursive: true, force: true}));

    it('comes to the same grades in the same folder', () => {
      const out = path.join(results.folder, 'class');
      const [grades, cells] = [gradesIn(out), cellsIn(out)];
      const {status, stderr} = spawnSync(process.execPath, [
        path.join(kit, 'harness/cli/flotilla.js'),
        'grade', path.join(handedIn.folder, 'submissions'), '--plain', '--out', out,
        '--policy', path.join(handedIn.folder, 'policy.json'),
        '--roster', path.join(handedIn.folder, 'roster.csv'),
        '--lab', '5', ...EXTENT,
      ], {cwd: kit, encoding: 'utf8'});
      expect(status, stderr).to.equal(0);
      const today = gradesIn(out);
      expect(today.get(CLEO)?.['kit'], 'she ran again').to.not.equal(grades.get(CLEO)?.['kit']);
      expect([...grades].flatMap(([name, grade]) => lostFrom(
        comparable(without(grade, 'times')), comparable(today.get(name) ?? null), name)))
        .to.deep.equal([]);
      expect(lostFrom(comparable(cells), comparable(cellsIn(out)))).to.deep.equal([]);
    });
  });
}

/**
 * The grader runs the labs before a failed one, but only to learn whether they need stand-ins.
 * One spec file of each is enough for that. The policy names scenarios of the first and the last.
 */
function shortenEarlierLabs(tests: string): void {
  const kept = ['03-from-outside.spec.ts', '02-terms.spec.ts', '05-figure-8.spec.ts'];
  const specs = filesBelow(tests).filter(file => file.endsWith('.spec.ts') &&
    /^[134]-/.test(path.basename(path.dirname(file))));
  for (const file of specs) {
    if (!kept.includes(path.basename(file))) fs.rmSync(path.join(tests, file));
  }
}

/**
 * A new grade names today's kit, and so do its replay tokens. Its pictures are drawn by today's
 * views, and only for one failure of each rule. It has no second score with stand-ins unless
 * an earlier lab is known to fail.
 */
function comparable(grade: Value): Value {
  const text = JSON.stringify(grade, (field, value: unknown) => {
    if (field === 'scenarios' && Array.isArray(value)) return withOnePicture(value as Value[]);
    return field === 'standInPoints' ? undefined : value;
  })
    .replaceAll(/("|-v)\d+\.\d+\.\d+(\+\w+)?"/g, '$1version"');
  return withoutWords(JSON.parse(text) as Value);
}

/** Moves the start of a lab's first picture to its first test, because releases draw other runs. */
function withOnePicture(scenarios: readonly Value[]): readonly unknown[] {
  const tests = scenarios as readonly {readonly picture?: string; readonly reason?: string}[];
  // Code that does not load has no run to draw. Releases drew its servers before their start.
  const loaded = tests.filter(({reason = ''}) => !/^S\d cannot load /.test(reason));
  const first = loaded.find(({picture}) => picture !== undefined);
  const start = first?.picture?.slice(0, '<svg'.length);
  return tests.map((test, n) => ({...test, picture: n === 0 ? start : undefined}));
}
