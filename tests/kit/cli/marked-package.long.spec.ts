/** An editor on Windows may save package.json with a byte order mark, which npm accepts. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';

/** Other specs read the kit's package.json meanwhile, so only this process sees the mark. */
const WITH_MARK = `
  const read = fs.readFileSync;
  fs.readFileSync = (file, ...rest) => {
    const text = read(file, ...rest);
    return file === path.resolve('package.json') ? '\\uFEFF' + text : text;
  };
  process.execArgv = [];
  require(process.argv[1]);`;

describe('a package.json with a byte order mark', () => {
  it('keeps no test from running', () => {
    const command = [path.join(root, 'harness/cli/flotilla.js'), 'test', 'log', '--id', 'empty'];
    const {stdout, stderr} = spawnSync(process.execPath, ['-e', WITH_MARK, ...command], {
      cwd: root, encoding: 'utf8',
    });
    expect(stdout + stderr).to.include('1 passed').and.not.include('SyntaxError');
  });
});
