/**
 * A kit without harness/extras/site/ grades a class, and its pages have the style and the player.
 */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../../harness/host/register.js';
import {liesIn, toKitPath} from '../../../../../harness/parts/kit-files';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../../harness/system/temporary-folder';
import {existing} from '../../../kit-paths';
import {allMutants, layOver} from '../../../mutants/lay-over';
import {shortGrading} from '../../grading/short-grading';

const OF_KIT = [
  'harness', 'labs', 'reference', 'skeleton', 'tests', 'package.json', 'tsconfig.json',
  'tsconfig.reference.json',
];

const LEFT_OUT = existing('harness/extras/site', 'tests/kit');

function isCopied(file: string): boolean {
  return !LEFT_OUT.some(folder => liesIn(toKitPath(file), folder));
}

describe('a kit without the site', () => {
  let folder: string;
  const at = (...names: string[]) => path.join(folder, ...names);

  before(() => {
    folder = makeTemporaryFolder('flotilla-no-site-');
    for (const name of OF_KIT) {
      fs.cpSync(path.join(root, name), at('kit', name), {recursive: true, filter: isCopied});
    }
    const packages = fs.realpathSync(path.join(root, 'node_modules'));
    fs.symlinkSync(packages, at('kit/node_modules'), 'junction');
  });
  after(() => removeFolder(folder));

  it('grades, and writes a page that plays the failed run', () => {
    const mutant = allMutants().find(({lab}) => lab === 3)!;
    fs.cpSync(path.join(root, 'reference'), at('class/ada'), {recursive: true});
    fs.copyFileSync(layOver(mutant).overlay![mutant.file]!, at('class/ada', mutant.file));
    const env = {...process.env, ...shortGrading('append', ...mutant.caughtBy), ALL_STEPS: '1'};
    const {status, stderr} = spawnSync(process.execPath, [
      at('kit/harness/cli/flotilla.js'), 'grade', at('class'), '--lab', '3', '--jobs', '1',
      '--out', at('results'),
    ], {encoding: 'utf8', cwd: at('kit'), env});
    expect(status, stderr).to.equal(0);
    const page = fs.readFileSync(at('results/report/submissions/ada.html'), 'utf8');
    expect(page).to.include('.site-header').and.to.include(' data-recording="')
      .and.to.include('Watch it large');
  });
});
