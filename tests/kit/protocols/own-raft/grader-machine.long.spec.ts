/** A program that passes at home passes in grading, and a faulty grader grades nobody. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import sinon from 'sinon';
import {courseFrom} from '../../../../harness/gradebook/points/course-labs';
import {unfinishedLines} from '../../../../harness/gradebook/reports/remarks';
import {tryLanguages} from '../../../../harness/grade/sandbox/language-trial';
import {Stage} from '../../../../harness/grade/sandbox/stage';
import {ProgramStage} from '../../../../harness/grade/sandbox/program-stage';
import {findSandbox} from '../../../../harness/grade/sandbox/sandbox';
import type {Sandbox} from '../../../../harness/grade/sandbox/sandbox';
import {changesOfLab} from '../../../../harness/handout/release-changes';
import {root} from '../../../../harness/host/register.js';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {GO_LABS} from '../../../../harness/scenario/programs/languages';
import type {Language, Languages} from '../../../../harness/scenario/programs/languages';
import {findLab} from '../../../../harness/scenario/labs';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {flotilla} from '../../cli/run-flotilla';
import {grade} from '../../gradebook/reports/formats/example-grades';
import {installedLanguage} from './installed-languages';

const HELLO = 'echo \'{"protocol":1}\'; cat > /dev/null';
const SHELL = {file: 'raft.py', run: 'sh raft.py'};

describe('the grader\'s machine for lab 12', () => {
  let folder = '';
  let sandbox: Sandbox | undefined;
  const at = (name: string): string => path.join(folder, name);

  beforeEach(function () {
    if (process.platform !== 'linux') this.skip();
    folder = fs.mkdtempSync('/tmp/flotilla-machine-');
    fs.chmodSync(folder, 0o755);
  });
  afterEach(async () => {
    sinon.restore();
    await sandbox?.close();
    sandbox = undefined;
    if (folder !== '') removeFolder(folder);
  });

  function write(name: string, text: string): string {
    fs.mkdirSync(path.dirname(at(name)), {recursive: true});
    fs.writeFileSync(at(name), text, {mode: 0o755});
    return at(name);
  }

  function fakePython(name: string, version: string, body = HELLO): Languages {
    write(`${name}/bin/python3`,
      `#!/bin/sh\n[ "$1" = --version ] && echo Python ${version} && exit\n${body}\n`);
    return {python: {folders: [at(name)]}};
  }

  const settingsWith = (languages: Languages) => ({labs: {12: {points: 40}}, languages});
  const policyWith = (languages: Languages) => ({...DEFAULT_POLICY, ...settingsWith(languages)});

  function tried(languages: Languages, lab = 'own-raft'): Promise<unknown> {
    return tryLanguages({labs: [findLab(lab)], policy: policyWith(languages)})
      .catch((error: Error) => error.message);
  }

  function stageOf(text: string, language: Language = SHELL): ProgramStage {
    const stage = sandbox!.openCompiled(new Map([[language.file, text]]));
    return new ProgramStage(stage, '', {...language, name: 'shell'});
  }

  async function needsNamespaces(test: Mocha.Context): Promise<void> {
    sandbox = await findSandbox({slot: 4, usesDeno: false});
    if (sandbox.report.isSecure) return;
    test.test!.title += ' (there is no secure sandbox here)';
    test.skip();
  }

  it('builds and starts Python and Go', async function () {
    const python = installedLanguage(this, 'python3');
    const go = installedLanguage(this, 'go');
    const versions = await tried({python, go});
    expect(versions, String(versions)).to.be.an('object').with.keys('python', 'go');
  });

  it('lets only a program with the kit\'s code blame the kit', async function () {
    await needsNamespaces(this);
    const error = '{"error":{"text":"panicked","isKitBug":true}}';
    const text = `read a; echo '{"protocol":1}'; read b; echo '${error}'; cat > /dev/null`;
    const rows = [[SHELL, 'throw'], [{...SHELL, kitFolder: GO_LABS.sample}, 'kit']] as const;
    for (const [language, fault] of rows) {
      const host = stageOf(text, language).newHost();
      const effects = await host.step([{box: 0, input: {kind: 'timer', nowMs: 0}}])
        .finally(() => host.close());
      expect(effects[0]![0]).to.include({fault});
    }
  });

  it('takes a panic of the kit\'s builder for its own error', async function () {
    await needsNamespaces(this);
    const text = 'echo "the builder panicked: nil map"; echo "exit status 70"; exit 1';
    const language = {...SHELL, build: 'sh raft.py', kitFolder: GO_LABS.sample};
    const outcome = await stageOf(text, language).build().catch((error: unknown) => error);
    expect(outcome).to.be.an('error').with.property('message').that.includes('nil map');
  });

  it('blames no submission for a build that could not begin, and says why', async function () {
    await needsNamespaces(this);
    const {equipment, folder: staged} = sandbox!.openCompiled(new Map([[SHELL.file, HELLO]]));
    const commandLine = () => ['/bin/sh', '-c', 'echo "no such folder" >&2; exit 1'];
    const confinement = {...equipment.confinement, commandLine};
    const stage = new Stage({...equipment, confinement}, staged);
    const program = new ProgramStage(stage, '', {...SHELL, name: 'shell', build: 'sh raft.py'});
    const outcome = await program.build().catch((error: unknown) => error);
    expect(outcome).to.be.an('error')
      .that.includes({name: 'FailedStart', message: '"sh raft.py" did not run: no such folder'});
  });

  it('needs a language only if lab 12 is graded', async () => {
    const missing = {zig: {file: 'raft.zig', run: 'no-such-tool raft.zig'}};
    expect(await tried(missing)).to.include('has no "no-such-tool"');
    expect(await tried(missing, 'log')).to.deep.equal({});
  });

  it('refuses a JDK that is too old for the starter', async () => {
    write('jdk/bin/javac', '#!/bin/sh\necho javac 11.0.2\n');
    expect(await tried({java: {folders: [at('jdk')]}}))
      .to.include('it has version 11.0, and the starter needs 17.0').and.include('"packages"');
  });

  it('takes a tool that it does not know, and that prints no version', async () => {
    expect(await tried({shell: SHELL})).to.be.an('object');
  });

  it('names the target of a link that leads out of the sandbox', async function () {
    await needsNamespaces(this);
    fakePython('real', '3.9.1');
    fs.mkdirSync(at('venv/bin'), {recursive: true});
    fs.symlinkSync(at('real/bin/python3'), at('venv/bin/python3'));
    expect(await tried({python: {folders: [at('venv')]}})).to.include(at('real/bin/python3'));
    expect(await tried({python: {folders: [at('venv'), at('real')]}}))
      .to.deep.equal({python: '3.9'});
  });

  it('gives no grade and no release if a language does not start', () => {
    const broken = fakePython('broken', '3.9.1', 'echo no encodings >&2; exit 1');
    const policy = ['--policy', write('policy.json', JSON.stringify(settingsWith(broken)))];
    write('class/ann/raft.py', '');
    for (const words of [['grade', at('class'), '--lab', '12'], ['handout', '--labs', '12']]) {
      const {code, err} = flotilla([...words, ...policy, '--out', at('out')]);
      expect([code, err.includes('no encodings')], err).to.deep.equal([2, true]);
      expect(fs.readdirSync(at('out'))).to.deep.equal([]);
    }
    const {code} = flotilla(
      ['grade-one', at('class/ann'), ...policy, '--format', 'gradescope', '--out', at('one')]);
    expect(code).to.equal(3);
    expect(fs.readFileSync(at('one'), 'utf8')).to.match(/the 0 is no.*no encodings/);
  });

  it('does not call a student slow when it has failed itself', () => {
    const [line] = unfinishedLines({...grade([]), unfinished: {labs: [12]}, slips: ['no go']});
    expect(line).to.include('not your fault');
  });

  it('names a program in a dry run', () => {
    write('class/alderann_4101_9001_raft-1.py', '');
    expect(flotilla(['grade', at('class'), '--lab', '12', '--dry-run', '--out', at('out')]).out)
      .to.include('own-raft/raft.py').and.not.include('Nothing of the labs');
  });

  it('tells students the measured versions, unless the policy has others', () => {
    const lab = findLab('own-raft');
    const policy = policyWith({python: {version: '3.9'}, go: {}});
    const now = courseFrom(policy, [lab], {python: '3.13', go: '1.22'});
    expect(changesOfLab(lab, {before: undefined, now, changed: []}))
      .to.include.members(['Lab 12 is graded with python 3.9.', 'Lab 12 is graded with go 1.22.']);
  });

  it('releases its version, which hand-in and a later grader are held to', () => {
    const writeCourse = (python: object): string =>
      write('course/course.json', JSON.stringify(settingsWith({python})));
    const inCourse = (...words: string[]) =>
      flotilla(['course', ...words, '--course', at('course')]);
    writeCourse({version: '3.9'});
    expect(inCourse('release', '12', '--no-proof').err).to.equal('');
    const copy = at('course/student-kit');
    fs.symlinkSync(path.join(root, 'node_modules'), path.join(copy, 'node_modules'));
    write('course/student-kit/skeleton/own-raft/raft.py', '');
    const handInWith = (version: string): string => {
      fakePython('home', version, 'exit 1');
      const env = {...process.env, PATH: `${at('home/bin')}:${process.env['PATH']}`};
      const words = ['harness/cli/flotilla.js', 'hand-in', '12a', '--out', at('ann.zip')];
      return spawnSync(process.execPath, words, {cwd: copy, env, encoding: 'utf8'}).stdout;
    };
    expect(handInWith('3.12.1')).to.include('you have python 3.12, and the grader has 3.9');
    expect(handInWith('3.9.30')).to.include('graded as python').and.not.include('Warning');

    writeCourse(fakePython('old', '3.8.2')['python']!);
    write('class/ann/raft.py', 'pass');
    write('course/students.csv', 'id,name\nann,Ann Alder\n');
    const {err} = inCourse('grade', '12', at('class'), '--anyway');
    expect(err, err).to.include('it has version 3.8, and students are promised 3.9');
  });

  it('installs the languages in Gradescope\'s setup, and fails it if one does not work', () => {
    const policy = policyWith({...fakePython('broken', '3.9.1', 'exit 1'), go: {}, java: {}});
    write('source/autograder.json', JSON.stringify({labs: [12], policy}));
    fs.symlinkSync(path.join(root, 'harness'), at('source/harness'));
    for (const tool of ['apt-get', 'apt-cache', 'npm']) {
      write(`node/bin/${tool}`, '#!/bin/sh\necho "$@"\n');
    }
    fs.symlinkSync(process.execPath, at('node/bin/node'));
    const script = path.join(root, 'harness/gradebook/reports/formats/gradescope/setup.sh');
    const env = {
      PATH: `${at('node/bin')}:/usr/bin:/bin`, TMPDIR: os.tmpdir(),
      AUTOGRADER_ROOT: folder, FLOTILLA_NODE_HOME: at('node'),
    };
    const {status, stdout, stderr} = spawnSync('bash', [script], {env, encoding: 'utf8'});
    expect(stdout).to.match(/^install .* python3 golang-go openjdk-17-jdk-headless$/m);
    expect([status, stderr.includes('takes python')]).to.deep.equal([2, true]);
  });

  for (const atMost of [1, 3, 4] as const) {
    it(`gives each process a fresh folder for its log, from tier ${atMost} on`, async () => {
      sandbox = await findSandbox({slot: 4, atMost});
      const program = stageOf(`set -e; mkdir logs; head -c 9M /dev/zero > raft.log; ${HELLO}`);
      expect(await program.whyNoGreeting()).to.equal(undefined);
      expect(await program.whyNoGreeting()).to.equal(undefined);
    });

    it(`gives a build the sample's cache, and no student's, from tier ${atMost} on`, async () => {
      sinon.stub(process, 'env').value({...process.env, FLOTILLA_BUILD_CACHE: at('builds')});
      sandbox = await findSandbox({slot: 4, atMost});
      const language = {...SHELL, build: 'sh raft.py'};
      const sample = stageOf('echo library > "$GOCACHE/kept"', language);
      expect(await sample.buildSample()).to.equal(undefined);
      for (const student of ['ann', 'ben']) {
        const build = `cat "$GOCACHE/kept"; echo ${student} > "$GOCACHE/kept"; exit 1`;
        expect((await stageOf(build, language).build())?.output).to.equal('library\n');
      }
    });
  }

  it('counts a program\'s files as its memory', async function () {
    await needsNamespaces(this);
    const program = stageOf('fallocate -l 400M log; fallocate -l 400M /tmp/log; cat > /dev/null');
    expect((await program.whyNoGreeting())?.reason).to.include('768 MB for memory and files');
  });
});
