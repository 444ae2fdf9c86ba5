/**
 * The kit as a package: installed from git, and used as in a clone.
 *
 * npm takes packages from its cache or its registry. From git it makes a tarball and installs that,
 * so a tarball that `npm pack` makes need only have the same files.
 * Read next: install-from-git.ts.
 */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {Redis} from 'ioredis';
import {findSandbox} from '../../../harness/grade/sandbox/sandbox';
import {choose} from '../../../harness/handout/choice';
import {nextRelease} from '../../../harness/handout/next-release';
import {RECORD_FILE, releaseRecord} from '../../../harness/handout/release-record';
import {cacheFolder} from '../../../harness/host/folders.js';
import {root} from '../../../harness/host/register.js';
import {freePorts} from '../../../harness/extras/real-cluster/free-ports';
import {run} from '../../../harness/system/processes/run-command';
import {copyKit} from '../../../harness/tools/versions/kit-copy';
import {existing} from '../kit-paths';
import {edit, flotilla as inClone} from '../cli/run-flotilla';
import {eventually} from '../waiting';
import {IS_FULL_SIZE, bySize} from '../full-size';
import {installFromGit, KIT_PACKAGE, packagesFromNpm} from './install-from-git';

type Files = Readonly<Record<string, string>>;

describe('an installed kit', () => {
  const top = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-installed-')));
  const project = path.join(top, 'course');
  const kit = path.join(project, 'node_modules/flotilla');
  let installed: Files = {};

  before(async () => {
    fs.mkdirSync(project);
    fs.writeFileSync(path.join(project, 'package.json'), '{"private": true}');
    await installFromGit(project, top);
    installed = filesIn(kit);
    fs.cpSync(path.join(kit, 'reference'), path.join(project, 'mine/ada'), {recursive: true});
  });
  after(() => fs.rmSync(top, {recursive: true, force: true}));

  /** Starts the program that `npx flotilla` finds, without the second that npm takes to start. */
  const flotillaWith = (more: NodeJS.ProcessEnv) =>
    async (...words: readonly string[]): Promise<string> => {
      const program = path.join(project, 'node_modules/.bin/flotilla');
      const variables = {TMPDIR: top, ...more};
      return (await run(project, {command: 'flotilla', program, words, variables})).output;
    };
  const flotilla = flotillaWith({});
  /** The builds for a copy take long to make, and the clone's cache usually has them. */
  const cachedFlotilla = flotillaWith(bySize({usual: {FLOTILLA_CACHE: cacheFolder}, full: {}}));

  /** What the kit keeps in the folder for temporary files goes when the test ends. */
  const npm = async (folder: string, ...words: readonly string[]): Promise<string> => {
    const command = {command: 'npm', program: 'npm', words, variables: {TMPDIR: top}};
    return (await run(folder, command)).output;
  };

  it('has the same files from git as in a tarball, and no tests of the kit', async () => {
    // Packing the bundled packages takes long, and the next test checks their versions.
    const packed = IS_FULL_SIZE ? root : kitWithoutBundle(path.join(top, 'packed'));
    const said = await npm(packed, 'pack', '--dry-run', '--json', '--silent');
    const [{files = []} = {}] = JSON.parse(said.slice(said.indexOf('[\n'))) as
      {files?: readonly {path: string; size: number}[]}[];
    const isKits = (file: string): boolean => !file.startsWith('node_modules/');
    expect(Object.keys(installed)).to.have.members(
      files.map(({path: file}) => file).filter(isKits));
    const others = files.filter(({path: file, size}) => file !== 'package.json' &&
      fs.statSync(path.join(kit, file), {throwIfNoEntry: false})?.size !== size);
    expect(others).to.deep.equal([]);
    expect(Object.keys(installed)).to.include.members(['README.md', 'kit-lock.json'])
      .and.not.include.oneOf(existing('tests/kit/install/installed-kit.long.spec.ts'));
  });

  it('has the packages that the kit was tested with', () => {
    const tested = packagesFromNpm();
    const found = tested.map(([place, {inBundle}]) => {
      const file = [kit, ...inBundle ? [] : [project]]
        .map(folder => path.join(folder, place, 'package.json')).find(fs.existsSync);
      const {version} = JSON.parse(file === undefined ? '{}' : fs.readFileSync(file, 'utf8')) as
        {version?: string};
      return [place, version];
    });
    expect(found).to.have.length.above(bySize({usual: 5, full: 100}))
      .and.deep.equal(tested.map(([place, {version}]) => [place, version]));
  });

  it('bundles every package but the native programs', () => {
    expect([...KIT_PACKAGE.bundleDependencies, 'esbuild', 'typescript-native'])
      .to.have.members(Object.keys(KIT_PACKAGE.dependencies));
  });

  it('tests a folder of the project, and replays what failed', async () => {
    const broken = path.join(project, 'mine/bob');
    fs.cpSync(path.join(project, 'mine/ada'), broken, {recursive: true});
    edit(broken, 'log.ts', 'get lastIndex(): number {',
      'get lastIndex(): number {\n    return 7;');
    const output = await npm(project, 'exec', '--', 'flotilla', 'test', 'log', '--grep', 'grows',
      '--subject', 'mine/bob');
    const [, token = 'none'] = /npx flotilla replay (\S+)/.exec(output) ?? [];
    expect(await flotilla('replay', token, '--subject', 'mine/bob'))
      .to.include('Same code: the same run.');
  });

  it('passes what is right, and shows which of the project\'s lines ran', async () => {
    expect(await flotilla('coverage', 'log', '--subject', 'mine/ada'))
      .to.match(/\n\d+ passed, 0 failed\n/).and.match(/log\.ts +\| +[6-9]/);
    expect(fs.existsSync(path.join(project, 'coverage/index.html'))).to.equal(true);
  });

  it('grades in the sandbox that a clone would use', async () => {
    const sandbox = await findSandbox({slot: 0});
    const {tier} = sandbox.report;
    await sandbox.close();
    const output = await flotilla('grade', 'mine', '--only', 'ada', '--lab', 'network');
    expect(output).to.include(`Sandbox: tier ${tier}`).and.to.match(/ada +7 +7/);
    const [, page = 'none'] = /\(--policy; (\S+)\)/.exec(output) ?? [];
    expect(fs.existsSync(path.join(project, page)), page).to.equal(true);
  });

  it('makes the students\' copy that a clone makes, and proves it', async () => {
    const output = await cachedFlotilla(
      'handout', '--labs', 'log', '--comments', 'full', '--proof', 'quick', '--out', 'students');
    expect(output).to.match(/proved: in \d+ files there is no piece of the reference/)
      .and.match(/proved: npm test says what is not written yet in 1 lab,/)
      .and.match(/proved: with the reference's files in it, all pass: (\d+) of \1/);
    const {files} = nextRelease(choose('log', [], 'full'));
    const expected = [...files, [RECORD_FILE, releaseRecord(files, new Set())] as const]
      .map(([file, data]) => [file, data.toString()]);
    expect(filesIn(path.join(project, 'students'))).to.deep.equal(Object.fromEntries(expected));
  });

  it('makes the autograder that a clone makes', async () => {
    await cachedFlotilla('gradescope', '--out', 'autograder.zip');
    inClone(['gradescope', '--out', path.join(top, 'autograder.zip')]);
    const [made, expected] = [project, top]
      .map(folder => fs.readFileSync(path.join(folder, 'autograder.zip'), 'base64'));
    expect(made === expected).to.equal(true);
  });

  it('runs a cluster', async () => {
    const port = await freePorts(2);
    const words = ['--servers', '1', '--port', port, '--server-port', port + 1].map(String);
    const program = path.join(kit, 'harness/cli/flotilla.js');
    const child = spawn(process.execPath, [program, 'cluster', ...words], {
      cwd: project, env: {...process.env, TMPDIR: top},
    });
    const ended = new Promise(resolve => { child.once('close', resolve); });
    let output = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => { output += text; });
    await eventually('the cluster has a leader', () =>
      output.includes('leader') || child.exitCode !== null);
    const client = new Redis({host: '127.0.0.1', port});
    expect(await client.set('foo', '42')).to.equal('OK');
    client.disconnect();
    child.kill('SIGINT');
    expect(await ended).to.equal(0);
  });

  it('has not changed by being used', () => {
    expect(filesIn(kit)).to.deep.equal(installed);
  });
});

/** A copy of the kit whose tarball has only the kit's own files. */
function kitWithoutBundle(folder: string): string {
  copyKit(folder);
  fs.symlinkSync(path.join(root, 'node_modules'), path.join(folder, 'node_modules'), 'junction');
  edit(folder, 'package.json', '"bundleDependencies"', '"notBundled"');
  return folder;
}

/** Text by name, without packages. */
function filesIn(folder: string): Files {
  const below = (name: string): readonly string[] =>
    fs.readdirSync(path.join(folder, name), {recursive: true, encoding: 'utf8'})
      .map(inner => path.join(name, inner));
  const names = fs.readdirSync(folder, {withFileTypes: true})
    .filter(({name}) => name !== '.git' && name !== 'node_modules')
    .flatMap(entry => (entry.isDirectory() ? below(entry.name) : [entry.name]))
    .filter(name => fs.statSync(path.join(folder, name)).isFile());
  return Object.fromEntries(
    names.sort().map(name => [name, fs.readFileSync(path.join(folder, name), 'utf8')]));
}
