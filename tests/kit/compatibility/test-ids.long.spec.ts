/**
 * Every test of the last release keeps its id, because journals, policies and tokens store ids.
 *
 * Each release is compared with the one before it, so the ids of older releases stay too.
 */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {filesBelow} from './archive';
import {addLastTests, kitCopy} from './kit-with-tests';

const LAB_SPEC = /^(hidden\/)?(\d+-[\w-]+|warm-up)\/[^/]+\.spec\.ts$/;
/** This runs in a process of its own, because a registry takes each id only once. */
const PRINT_IDS = `JSON.stringify(require('./harness/scenario/registry').registry
  .scenariosIn(process.argv.slice(1)).map(({lab, name}) => lab + '-' + name))`;

function listIds(kit: string): readonly string[] {
  const tests = path.join(kit, 'tests');
  const specs = filesBelow(tests).filter(file => LAB_SPEC.test(file))
    .map(file => path.join(tests, file));
  const words = ['-r', './harness/host/register.js', '-p', PRINT_IDS, ...specs];
  return JSON.parse(execFileSync(process.execPath, words, {cwd: root, encoding: 'utf8'}));
}

describe('the public and hidden tests of the last release', () => {
  let kit = '';
  before(async () => {
    kit = kitCopy('ids');
    await addLastTests(kit);
  });
  after(() => removeFolder(kit));

  it('keep their ids', () => {
    const released = listIds(kit);
    expect(released).to.include.members(['5-random-five', '1-long-request']);
    const today = new Set(listIds(root));
    expect(released.filter(id => !today.has(id)), 'keep the id with the option `name`')
      .to.deep.equal([]);
  });
});
