/** Root's files in a user's folder go to that user, however the process ends. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../harness/system/temporary-folder';
import {writeFilesInto} from '../../../harness/system/write-files';
import {skipBecause} from '../skip';

const OWNER = 1234;
const OPEN_COURSE = 'require("./harness/system/folder-owner").returnToOwnerAtExit(process.argv[1])';
const OPEN_OUT = 'require("./harness/gradebook/commands/grade/grade-reporting")' +
  '.setUpReporting({out: process.argv[1]})';
const STOP = 'process.kill(process.pid); setInterval(() => {}, 1000)';
const ENDINGS = [
  {name: 'a normal end', code: '', status: 0},
  {name: 'an error', code: 'throw new Error()', status: 1},
  {name: 'SIGTERM', code: STOP, status: 143},
  {name: 'a handled SIGTERM', code: `process.once('SIGTERM', () => process.exit(7)); ${STOP}`,
    status: 7},
];

describe('the owner of a folder', () => {
  let top: string;
  const at = (file: string): string => path.join(top, file);
  const readOwner = (file: string): number => fs.statSync(at(file)).uid;

  beforeEach(function (this: Mocha.Context) {
    top = makeTemporaryFolder('flotilla-owner-');
    if (process.platform !== 'linux' || process.getuid?.() !== 0) {
      skipBecause(this, 'needs root on Linux');
    }
    writeFilesInto(top, [['course/results/ada', ''], ['outside/soft', ''], ['outside/hard', '']]);
    fs.chownSync(at('course'), OWNER, OWNER);
  });
  afterEach(() => removeFolder(top));

  function runAsRoot(code: string, start = OPEN_COURSE): number | null {
    const words = ['-r', './harness/host/register.js', '-e', `${start}; ${code}`, at('course')];
    return spawnSync(process.execPath, words, {cwd: root}).status;
  }

  for (const {name, code, status} of ENDINGS) {
    it(`gets root's files after ${name}`, () => {
      expect(runAsRoot(code)).to.equal(status);
      expect(['course/results', 'course/results/ada'].map(readOwner)).to.deep.equal([OWNER, OWNER]);
    });
  }

  it('waits for a handler of SIGTERM that was there first', () => {
    const handle = 'process.once("SIGTERM", () => setImmediate(() => process.exit(7)))';
    expect(runAsRoot(STOP, `${handle}; ${OPEN_COURSE}`)).to.equal(7);
  });

  it('gets only the new files if --out names the folder', () => {
    fs.writeFileSync(at('course/old'), '');
    const write = 'for (const name of ["new", "results/new"]) ' +
      'fs.writeFileSync(path.join(process.argv[1], name), "")';
    fs.mkdirSync(at('course/private'));
    fs.chownSync(at('course/results'), OWNER, OWNER);
    expect(runAsRoot(write, OPEN_OUT)).to.equal(0);
    expect(['course/new', 'course/results/new'].map(readOwner)).to.deep.equal([OWNER, OWNER]);
    expect(['course/old', 'course/private', 'course/results/ada'].map(readOwner))
      .to.deep.equal([0, 0, 0]);
  });

  it('gets nothing behind a link, and no file of another user', () => {
    fs.symlinkSync(at('outside'), at('course/folder'), 'junction');
    fs.linkSync(at('outside/hard'), at('course/hard'));
    fs.chownSync(at('course/results/ada'), OWNER + 1, OWNER);
    expect(runAsRoot('')).to.equal(0);
    expect(['outside', 'outside/soft', 'outside/hard'].map(readOwner)).to.deep.equal([0, 0, 0]);
    expect(readOwner('course/results/ada')).to.equal(OWNER + 1);
  });
});
