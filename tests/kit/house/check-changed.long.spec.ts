/**
 * `npm run check -- --changed` runs the real tools on the files that git calls changed.
 *
 * The files are in a small repository of their own, where one committed file has lint errors.
 * Read next: lint/check-plan.ts.
 */
import {expect} from 'chai';
import {execFileSync, spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {readKitFile} from '../../../harness/parts/kit-files';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {runChecks} from './lint/check-command';
import {planChangedCheck} from './lint/check-plan';

const FAULTY = 'var wrong = missing();\n';
const IGNORED = 'tests/kit/compatibility/fixtures/old.js';
const COMMITTED = {
  '.gitignore': 'build/\nnode_modules\n',
  '.oxlintrc.json': readKitFile('.oxlintrc.json'),
  'eslint.config.mjs':
    'export default [{ignores: ["**/fixtures/**"]}, {rules: {"no-var": "error"}}];',
  'tests/kit/house/lint/eslint-suppressions.json': '{}',
  'tsconfig.json': '{"compilerOptions": {"noEmit": true, "types": [], "lib": ["es5"]}}',
  'harness/faulty.js': FAULTY,
  'harness/clean.js': '\n',
  'harness/used.ts': 'export const one = 1;\n',
  'harness/user.ts': 'export {one} from "./used";\n',
};
const GIT_SETTINGS = ['user.name=Kim', 'user.email=kim@example.org', 'commit.gpgsign=false'];

describe('npm run check -- --changed', () => {
  let kit: string;

  function write(file: string, text: string): void {
    fs.mkdirSync(path.dirname(path.join(kit, file)), {recursive: true});
    fs.writeFileSync(path.join(kit, file), text);
  }

  function git(...words: readonly string[]): void {
    const settings = GIT_SETTINGS.flatMap(setting => ['-c', setting]);
    execFileSync('git', [...settings, ...words], {cwd: kit, stdio: 'pipe'});
  }

  async function check(commit?: string): Promise<string> {
    const lines: string[] = [];
    await runChecks(planChangedCheck(commit, [], kit), line => lines.push(line));
    return lines.join('\n');
  }

  beforeEach(() => {
    kit = fs.realpathSync.native(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-check-')));
    fs.symlinkSync(path.join(root, 'node_modules'), path.join(kit, 'node_modules'), 'junction');
    for (const [file, text] of Object.entries(COMMITTED)) write(file, text);
    git('init');
    git('add', '.');
    git('commit', '--no-verify', '-m', 'Begin');
  });
  afterEach(() => removeFolder(kit));

  it('lints edited and new files, whatever their names, and no others', async () => {
    write('harness/clean.js', FAULTY);
    write('-new [1].js', FAULTY);
    const output = await check();
    expect(output).to.include('ESLint failed').and.include('Oxlint failed');
    expect(output.match(/clean\.js/g), output).to.have.length(2);
    expect(output.match(/-new \[1\]\.js/g), output).to.have.length(2);
    expect(output).to.include('Linted 2 changed files').and.not.include('faulty.js');
  });

  it('lints a renamed file under its new name, also after the commit', async () => {
    git('mv', 'harness/faulty.js', 'harness/moved.js');
    git('commit', '--no-verify', '-m', 'Move');
    const output = await check('HEAD~1');
    expect(output).to.include('moved.js').and.not.include('faulty.js');
  });

  it('does not lint a deleted file, but finds the import that it breaks', async () => {
    git('rm', 'harness/used.ts');
    const output = await check();
    expect(output).to.include('harness/user.ts(1,').and.include('Failed: Types of tsconfig.json');
    expect(output).to.include('Skipped ESLint and Oxlint').and.include('Skipped knip');
  });

  it('passes if the linters ignore the only changed file', async () => {
    write(IGNORED, FAULTY);
    expect(await check()).to.include('All 4 checks passed.')
      .and.include('Imports between parts passed.');
  });

  it('lints all files if their names would not fit into a command on Windows', async () => {
    for (let count = 0; count < 300; count++) write(`${'long'.repeat(20)}-${count}.js`, '\n');
    expect(await check()).to.include('Linted all files').and.include('faulty.js');
  });
});

describe('a wrong option of npm run check', () => {
  const rows = [
    {typed: '--chnged', says: 'Invalid option \'--chnged\''},
    {typed: 'changed', says: '"changed" is no option'},
    {typed: '--changed --changed', says: 'only once'},
    {typed: '--changed no-such-commit', says: '--changed '},
  ];
  for (const {typed, says} of rows) {
    it(`gets one line and exit 2: ${typed}`, () => {
      const words = [path.join(__dirname, 'lint/check.js'), ...typed.split(' ')];
      const {status, stdout, stderr} = spawnSync(process.execPath, words, {encoding: 'utf8'});
      expect(stderr).to.match(/^check: .*\n$/).and.include(says);
      expect({status, stdout}).to.deep.equal({status: 2, stdout: ''});
    });
  }
});
