/**
 * Tests copied from an earlier release pass on today's reference, run as an instructor runs them.
 *
 * All files are loaded, but usually only the first scenario of each runs.
 * Read next: copied-tests.spec.ts, which looks at what they import.
 */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {json} from 'node:stream/consumers';
import {root} from '../../../harness/host/register.js';
import {coreLabs, folderOf} from '../../../harness/scenario/labs';
import {filesBelow} from './archive';
import {RELEASES} from './fixtures';
import {wholeKitWithTests} from './kit-with-tests';
import {IS_FULL_SIZE} from '../full-size';

const MOCHA = path.join(root, 'node_modules/mocha/bin/mocha.js');
const SAMPLE_HOOK = 'tests/kit/compatibility/scenario-sample.ts';
const SAMPLE = IS_FULL_SIZE ? [] : [
  '--require', './harness/host/register.js', '--require', `./${SAMPLE_HOOK}`,
];

/** Of what mocha's reporter `json` prints. */
interface Report {
  readonly passes: readonly {readonly file: string}[];
  readonly failures: readonly {readonly fullTitle: string; readonly err: {message?: string}}[];
}

for (const release of RELEASES) {
  describe(`tests copied from ${release}`, () => {
    let kit = '';
    let specs: readonly string[] = [];
    let report: Report;
    before(async () => {
      kit = fs.realpathSync(await wholeKitWithTests(release));
      for (const file of ['.mocharc.json', SAMPLE_HOOK]) {
        fs.cpSync(path.join(root, file), path.join(kit, file));
      }
      specs = filesBelow(path.join(kit, 'tests')).filter(file => file.endsWith('.spec.ts'));
      report = await run(kit, specs.map(file => path.join(kit, 'tests', file)));
    });
    after(() => fs.rmSync(kit, {recursive: true, force: true}));

    it('pass on the reference', () => {
      expect(report.failures.map(({fullTitle, err}) => `${fullTitle}: ${err.message}`))
        .to.deep.equal([]);
    });

    for (const lab of coreLabs()) {
      it(`have all run: lab ${lab.number}`, () => {
        const files = specs.filter(file => file.includes(folderOf(lab)));
        expect(files).to.have.length.above(5);
        expect(report.passes.map(({file}) => file))
          .to.include.members(files.map(file => path.join(kit, 'tests', file)));
      });
    }
  });
}

async function run(kit: string, files: readonly string[]): Promise<Report> {
  const words = [MOCHA, ...SAMPLE, '--exit', '--reporter', 'json', ...files];
  const child = spawn(process.execPath, words, {
    cwd: kit, stdio: ['ignore', 'pipe', 'inherit'],
  });
  return await json(child.stdout) as Report;
}
