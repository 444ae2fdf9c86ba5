/** The kit before `npm ci` has finished: one line, and no stack. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {copyFolder} from '../../../harness/system/copy-folder';
import {removeFolder} from '../../../harness/system/remove-folder.js';

const {dependencies} = JSON.parse(fs.readFileSync(path.join(root, 'package.json'), 'utf8')) as
  {dependencies: Record<string, string>};

describe('a kit whose packages are not all installed', () => {
  let folder = '';

  beforeEach(() => {
    folder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-bare-')));
    fs.copyFileSync(path.join(root, 'package.json'), path.join(folder, 'package.json'));
    for (const room of ['harness/host', 'harness/system', 'harness/cli']) {
      copyFolder(path.join(root, room), path.join(folder, room));
    }
  });
  afterEach(() => { removeFolder(folder); });

  const install = (name: string): void => {
    const from = path.join(root, 'node_modules', name);
    const to = path.join(folder, 'node_modules', name);
    fs.mkdirSync(path.dirname(to), {recursive: true});
    fs.symlinkSync(from, to, 'junction');
  };
  const said = (): object => {
    const program = path.join(folder, 'harness/cli/flotilla.js');
    const {status, stdout, stderr} = spawnSync(process.execPath, [program, 'test', 'log'], {
      encoding: 'utf8',
    });
    return {status, stdout, stderr};
  };
  const refusal = (name: string): object => ({
    status: 2, stdout: '', stderr: `flotilla: the package ${name} is not installed. ` +
      `Run "npm ci" in ${folder}, and wait until it has finished\n`,
  });

  it('says so if there are none', () => {
    expect(said()).to.deep.equal(refusal('typescript'));
  });

  it('names any that is still missing', () => {
    const names = Object.keys(dependencies);
    for (const name of names.slice(0, -1)) install(name);
    expect(said()).to.deep.equal(refusal(names.at(-1) ?? ''));
  });
});
