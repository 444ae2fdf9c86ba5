/** `flotilla test --changed`, in a copy of the kit that has its own history and two small specs. */
import {expect} from 'chai';
import {execFileSync, spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {listChangedFiles} from '../../../../harness/tools/changed/changed-files';

const COPIED = [
  'harness', 'labs', 'reference', 'skeleton', 'package.json', 'tsconfig.json', '.mocharc.json',
  '.gitignore',
];
const SETTINGS =
  ['user.name=Ada', 'user.email=ada@example.org', 'commit.gpgSign=false', 'gc.auto=0'];
const HELPER = 'tests/kit/small/two.ts';
const SPEC = 'tests/kit/small/two.spec.ts';
const OTHER_SPEC = 'tests/kit/small/other.spec.ts';

describe('test --changed', () => {
  let kit: string;
  const git = (...words: string[]): unknown => execFileSync(
    'git', [...SETTINGS.flatMap(setting => ['-c', setting]), ...words], {cwd: kit, stdio: 'pipe'});
  const write = (file: string, text: string): void => fs.writeFileSync(path.join(kit, file), text);
  const test = (...words: string[]) => spawnSync(
    process.execPath, ['harness/cli/flotilla.js', 'test', ...words], {cwd: kit, encoding: 'utf8'});
  const run = (...words: string[]) => test('--changed', ...words);

  before(() => {
    kit = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-changed-')));
    for (const name of COPIED) {
      fs.cpSync(path.join(root, name), path.join(kit, name), {recursive: true});
    }
    fs.mkdirSync(path.join(kit, path.dirname(SPEC)), {recursive: true});
    write(HELPER, 'export const two = 2;');
    write(SPEC, 'import {two} from "./two"; it("is two", () => {if (two !== 2) throw Error();});');
    write(OTHER_SPEC, 'it("is not chosen", () => {throw Error();});');
    git('init');
    git('add', '.');
    git('commit', '-m', 'Begin');
    git('tag', 'first');
    fs.symlinkSync(path.join(root, 'node_modules'), path.join(kit, 'node_modules'), 'junction');
  });
  afterEach(() => git('reset', '--hard', 'first'));
  after(() => removeFolder(kit));

  it('says that nothing has changed', () => {
    const {status, stdout} = run();
    expect(stdout).to.equal('Nothing has changed since the last commit, so no test runs.\n');
    expect(status).to.equal(0);
  });

  it('runs only the spec that a committed break affects', () => {
    write(HELPER, 'export const two = 3;');
    git('commit', '-am', 'Break');
    expect(listChangedFiles(kit)).to.deep.equal([]);
    const {status, stdout} = run('first');
    expect(stdout).to.include('Chose 1 of 2').and.to.include(`1 for ${HELPER}`);
    expect(stdout).to.include('is two').and.not.to.include('is not chosen');
    expect(status).to.equal(1);
  });

  it('lists the spec that imports a deleted file', () => {
    git('rm', HELPER);
    const {status, stdout} = run('--list');
    expect(stdout.split('\n').slice(2))
      .to.deep.equal(['That leaves 1 spec file to CI.', path.normalize(SPEC), '']);
    expect(status).to.equal(0);
  });

  it('is not needed for --list to name the specs of a source file', () => {
    const stdout = `1 spec file for ${HELPER}: they import it\n  ${path.normalize(SPEC)}\n`;
    expect(test('--list', HELPER)).to.include({status: 0, stdout});
    const refused = test(HELPER);
    expect(refused.stderr).to.match(/is no test file.*--list/);
    expect(refused.status).to.equal(2);
  });

  it('is not needed to refuse an option that such a list would ignore', () => {
    for (const [option, ...value] of [['--step', '2'], ['--grep', '2'], ['--rest']] as const) {
      const {status, stderr} = test('--list', HELPER, option, ...value);
      expect(stderr).to.match(/^.*source file does not work.*\n$/).and.include(option);
      expect(status).to.equal(2);
    }
  });

  it('counts an untracked file, and both names of a renamed one', () => {
    git('mv', HELPER, 'moved.ts');
    write('new ß.txt', '');
    const changed = listChangedFiles(kit);
    git('add', 'new ß.txt');
    expect(changed).to.deep.equal(['moved.ts', 'new ß.txt', HELPER]);
  });

  it('refuses a bad commit, a lab and an option for labs, in one line', () => {
    for (const words of [['nowhere'], ['first', 'election'], ['--watch']]) {
      const {status, stderr} = run(...words);
      expect(stderr).to.match(/^.*--changed.*\n$/).and.to.include(words.at(-1));
      expect(status).to.equal(2);
    }
  });

  it('asks for -- only if npm has parted the flag from a commit', () => {
    const env =
      {...process.env, npm_config_changed: 'true', npm_lifecycle_script: 'flotilla.js test'};
    const runByNpm = (...words: string[]) => spawnSync(
      process.execPath, ['harness/cli/flotilla.js', 'test', '--all', ...words],
      {cwd: kit, env, encoding: 'utf8'});
    expect(runByNpm('first').stderr).to.include('npm took --changed');
    expect(runByNpm().stdout).to.include('Nothing has changed');
  });

  it('refuses a folder that is no clone of the kit', () => {
    for (const folder of [path.dirname(kit), path.join(kit, 'skeleton')]) {
      expect(() => listChangedFiles(folder)).to.throw('needs a git clone');
    }
  });
});
