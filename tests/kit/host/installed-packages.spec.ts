/** The checks at a command's start judge the release's packages, and no tool of a student's. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {writeFilesInto} from '../../../harness/system/write-files';

const RELEASED = {flotilla: {role: 'student'}, dependencies: {needed: '1.0.0'}};
const CHECKS = `const checks = require('./harness/host/installed-packages.js');
  checks.refuseMissingPackages();
  checks.warnOfOtherVersions();`;

describe('a copy whose student has installed a tool without -D', () => {
  let copy: string;
  beforeEach(() => {
    copy = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-packages-')));
  });
  afterEach(() => removeFolder(copy));

  function checkWith(installed: Record<string, string>): string {
    const files = {
      '.release.json': {packageText: JSON.stringify(RELEASED)},
      'package.json': {...RELEASED, dependencies: {formatter: '^3.0.0', needed: '1.0.0'}},
      ...Object.fromEntries(Object.entries(installed)
        .map(([name, version]) => [`node_modules/${name}/package.json`, {version}])),
    };
    writeFilesInto(copy, new Map(
      Object.entries(files).map(([name, value]) => [name, Buffer.from(JSON.stringify(value))])));
    for (const folder of ['harness/host', 'harness/system']) {
      fs.cpSync(path.join(root, folder), path.join(copy, folder),
        {recursive: true, filter: file => !file.endsWith('.ts')});
    }
    return spawnSync(process.execPath, ['-e', CHECKS], {cwd: copy, encoding: 'utf8'}).stderr;
  }

  it('says nothing if the tool has a later version', () => {
    expect(checkWith({formatter: '3.1.0', needed: '1.0.0'})).to.equal('');
  });

  it('says nothing if the tool is missing', () => {
    expect(checkWith({needed: '1.0.0'})).to.equal('');
  });

  it('names the release\'s package that has another version', () => {
    expect(checkWith({formatter: '3.1.0', needed: '0.9.0'})).to.include('version of needed');
  });

  it('names the release\'s package that is missing', () => {
    expect(checkWith({})).to.include('the package needed is not installed');
  });
});
