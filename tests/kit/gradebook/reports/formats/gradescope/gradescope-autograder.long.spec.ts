/**
 * The autograder zip, unpacked and run in a tree like the one Gradescope makes.
 *
 * The packages are those of this kit and not a fresh `npm ci`, and the root is a temporary folder.
 */
import {expect} from 'chai';
import {unzipSync} from 'fflate';
import {spawn, spawnSync} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import sinon from 'sinon';
import yauzl from 'yauzl';
import {autograderZip}
  from '../../../../../../harness/gradebook/reports/formats/gradescope/autograder-zip';
import type {GradescopeResults}
  from '../../../../../../harness/gradebook/reports/formats/gradescope/results';
import {root as kit} from '../../../../../../harness/host/register.js';
import {DEFAULT_POLICY} from '../../../../../../harness/grade/model/policy';
import {copyFolder} from '../../../../../../harness/system/copy-folder';
import {removeFolder} from '../../../../../../harness/system/remove-folder.js';
import {bySize} from '../../../../full-size';
import {expectNoneToMatch} from '../../../../kit-paths';
import {eventually} from '../../../../waiting';
import {shortGrading} from '../../../grading/short-grading';

const LATE = {daysFree: 0, penaltyPerDay: 0.25, daysMost: 10, graceMinutes: 0};
const POLICY = {...DEFAULT_POLICY, late: LATE, scenarioPoints: {'1-append': 5}};
const METADATA = {
  id: 77, created_at: '2026-11-03T10:00:00.000000-08:00',
  assignment: {due_date: '2026-11-01T23:59:00.000000-08:00', total_points: '8.0'},
  users: [{id: 5, email: 'ada@example.org', name: 'Ada Lovelace'}],
};

const COURSE_TEST = `import {hiddenLab, scenario, section} from 'flotilla/scenario';
import {LogScript} from '../../1-log/log-script';
hiddenLab(1, 'log', () => section('§5.3', 'our own', () => {
  scenario('two entries stay', {name: 'two', points: 1, module: 'log'}, async ({object}) => {
    await new LogScript(object).start('1 1').holds('1 1').run();
  });
}));
`;

interface Made {
  readonly name: string;
  readonly mode: number;
}

/** Builds the zip of a course that has its own tests in this folder. */
function zipWithCourseTests(folder: string): Buffer {
  const variable = sinon.stub(process, 'env')
    .value({...process.env, FLOTILLA_COURSE_TESTS: folder});
  try {
    return autograderZip({
      labs: [1], seconds: 600, policy: POLICY,
    });
  } finally {
    variable.restore();
  }
}

describe('the zip of a kit that is not whole', () => {
  const makeZip = (): Buffer => autograderZip({labs: [1], seconds: 600, policy: POLICY});
  const stubs = sinon.createSandbox();
  afterEach(() => stubs.restore());

  it('is refused if a listing hides the kit', () => {
    stubs.stub(fs, 'readdirSync').callThrough().withArgs(path.join(kit, 'harness')).returns([]);
    expect(makeZip).to.throw('the kit lacks harness/cli/flotilla.js, so no zip is written');
  });

  it('is refused if a link would be left out', () => {
    stubs.stub(fs.Dirent.prototype, 'isSymbolicLink').returns(true);
    stubs.stub(fs, 'lstatSync').returns(
      {isFile: () => false, isDirectory: () => false, isSymbolicLink: () => true} as fs.Stats);
    expect(makeZip).to.throw(/^harness\/\S+ is a link, so no zip is written/);
  });
});

describe('the Gradescope autograder', () => {
  let top = '';
  let zip: Buffer;
  let entries: readonly Made[] = [];
  let zippedSettings = '';
  const at = (name: string): string => path.join(top, name);
  const writeSettings = (text: string): void =>
    fs.writeFileSync(at('source/autograder.json'), text);
  const changeSettings = (change: object): void =>
    writeSettings(JSON.stringify({...JSON.parse(zippedSettings) as object, ...change}));

  before(async () => {
    top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-autograder-'));
    fs.chmodSync(top, 0o755);
    fs.mkdirSync(at('course/hidden/1-log'), {recursive: true});
    fs.writeFileSync(at('course/hidden/1-log/own.spec.ts'), COURSE_TEST);
    zip = zipWithCourseTests(at('course'));
    entries = await unpack(zip, path.join(top, 'source'));
    zippedSettings = fs.readFileSync(at('source/autograder.json'), 'utf8');
    fs.symlinkSync(path.join(kit, 'node_modules'), path.join(top, 'source/node_modules'));
    fs.copyFileSync(path.join(top, 'source/run_autograder'), path.join(top, 'run_autograder'));
  });
  afterEach(() => writeSettings(zippedSettings));
  after(() => removeFolder(top));

  /** As Gradescope: a fresh submission, its metadata, and whatever was left in results. */
  function run(
    files: Readonly<Record<string, string>>, metadata: string | undefined,
    environment: NodeJS.ProcessEnv = {},
  ): {results: GradescopeResults; output: string; code: number | null} {
    removeFolder(at('submission'));
    for (const [name, text] of Object.entries(files)) {
      fs.mkdirSync(path.dirname(at(`submission/${name}`)), {recursive: true});
      fs.writeFileSync(at(`submission/${name}`), text);
    }
    fs.rmSync(at('submission_metadata.json'), {force: true});
    if (metadata !== undefined) fs.writeFileSync(at('submission_metadata.json'), metadata);
    fs.mkdirSync(at('results'), {recursive: true});
    fs.writeFileSync(at('results/results.json'), '{"score": 1000}');
    const {status, stdout, stderr} = spawnSync('./run_autograder', [], {
      cwd: top, encoding: 'utf8', env: {PATH: process.env['PATH'], AUTOGRADER_ROOT: top,
        FLOTILLA_NODE_HOME: at('no-such-folder'), ...environment},
    });
    return {
      results: JSON.parse(fs.readFileSync(at('results/results.json'), 'utf8')) as GradescopeResults,
      output: stdout + stderr, code: status,
    };
  }

  const logOf = (folder: string): string =>
    fs.readFileSync(path.join(kit, folder, 'log.ts'), 'utf8');

  it('keeps a binary file whole, even if it has no zero byte', () => {
    const bytes = [0xff, 0x0d, 0x0a];
    const read = sinon.stub(fs, 'readFileSync').callThrough();
    read.withArgs(path.join(kit, 'LICENSE')).returns(Buffer.from(bytes));
    try {
      const files = unzipSync(zipWithCourseTests(at('course')));
      expect([...files['LICENSE']!]).to.deep.equal(bytes);
    } finally {
      read.restore();
    }
  });

  it('has its two scripts at the root, runnable, and nothing that is not the kit\'s', () => {
    const runnable = entries.filter(({mode}) => (mode & 0o111) !== 0).map(({name}) => name);
    expect(runnable).to.deep.equal(['setup.sh', 'run_autograder']);
    const names = entries.map(({name}) => name);
    expect(names).to.include.members(['reference/log.ts', 'autograder.json', 'package-lock.json',
      'harness/cli/flotilla.js', 'labs/1-log/lab.ts', 'tests/1-log/own-tests.ts']);
    expectNoneToMatch(names, /node_modules|^tests\/kit|samples\//);
    expect(names.filter(name => /\/\.|^results/.test(name))).to.deep.equal([]);
    for (const script of ['setup.sh', 'run_autograder']) {
      const file = path.join(top, 'source', script);
      expect(fs.readFileSync(file, 'utf8')).to.match(/^#!\/usr\/bin\/env bash\n/)
        .and.not.include('\r');
      expect(spawnSync('bash', ['-n', file]).status).to.equal(0);
    }
  });

  it('is the same, byte for byte, when it is built again', () => {
    expect(zipWithCourseTests(at('course')).equals(zip)).to.equal(true);
  });

  it('grades a submission with the course\'s tests, two days late by its own time', () => {
    const {results, output, code} = run({'log.ts': logOf('reference')}, JSON.stringify(METADATA),
      bySize({usual: {...shortGrading('append', 'course-two'), ALL_STEPS: '1'}, full: {}}));
    expect(code).to.equal(0);
    const earned = results.tests.reduce((sum, {score}) => sum + score, 0);
    expect(earned).to.be.greaterThan(5);
    expect(results.score).to.be.closeTo(earned - 4, 0.011);
    expect(results.output).to.include('Lab 1: 2 days late; 4 points off');
    expect(results.tests.every(test => test.number!.startsWith('1.'))).to.equal(true);
    expect(results.tests.find(({name}) => /\bour own/.test(name))?.status).to.equal('passed');
    expect(output).to.include('ada@example.org: ').and.include('Sandbox: tier ');
  });

  it('grades what came without usable metadata, in a folder of its own', () => {
    const {results, output} = run({'raft/skeleton/log.ts': logOf('skeleton')}, '{"users": [',
      shortGrading('append'));
    expect(output).to.include('submission_metadata.json is not JSON');
    expect(results.tests.map(test => test.output.includes('not written yet')))
      .to.deep.equal([true]);
  });

  it('refuses a submission without code, with the reason', () => {
    const {results} = run({'notes.txt': 'none yet'}, JSON.stringify(METADATA));
    expect(results).to.include({score: 0});
    expect(results.output).to.match(/^Nothing was graded: /);
  });

  it('writes valid results when the grader cannot even start', () => {
    const stranger = run({'log.ts': ''}, undefined, {PATH: withoutNode(top)});
    expect(stranger.results).to.include({score: 0});
    expect(stranger.results.output).to.include('This is not your fault');
    expect(stranger.results.extra_data).to.deep.equal({slips: 1});

    writeSettings('{"labs": [1], "seconds": 600');
    const broken = run({'log.ts': ''}, undefined);
    expect(broken.results.output).to.include('This is not your fault');
  });

  it('stops before Gradescope does, and says so', () => {
    changeSettings({seconds: 60});
    const {results} = run({'log.ts': logOf('reference')}, undefined);
    expect(results.score).to.equal(0);
    expect(results.output).to.include('This is not your fault')
      .and.include('grading took more than 0 seconds');
  });

  it('counts a finished lab if it is killed', async () => {
    changeSettings({labs: [1, 7]});
    fs.rmSync(at('submission_metadata.json'), {force: true});
    removeFolder(at('submission'));
    copyFolder(path.join(kit, 'reference'), at('submission'));
    fs.rmSync(at('results/results.json'), {force: true});
    const script = spawn('./run_autograder', [], {cwd: top, stdio: 'ignore', env: {
      PATH: process.env['PATH'], AUTOGRADER_ROOT: top, FLOTILLA_NODE_HOME: at('none'), TMPDIR: top,
      ...shortGrading('append', 'figure-8-d'),
      HELD_SUBMISSION: 'submission', HELD_AT: '"S2"', HELD_FILE: at('held'),
    }});
    await eventually('it is held', () => script.exitCode !== null || fs.existsSync(at('held')));
    expect(script.exitCode, 'the grader is held in lab 7').to.equal(null);
    const childOf = (pid: unknown): number =>
      Number.parseInt(spawnSync('pgrep', ['-P', String(pid)], {encoding: 'utf8'}).stdout, 10);
    process.kill(childOf(childOf(script.pid)), 'SIGKILL');
    await once(script, 'exit');
    const {score, output, tests} =
      JSON.parse(fs.readFileSync(at('results/results.json'), 'utf8')) as GradescopeResults;
    expect(tests.map(({number, status}) => [number?.[0], status])).to.deep.equal([['1', 'passed']]);
    expect(score).to.equal(5);
    expect(output).to.include('stopped before it had finished lab 7').and.not.include('your fault');
    // A killed grader cannot end its processes. They end when they find their input closed.
    await eventually('its processes end', () => spawnSync('pgrep', ['-f', top]).status !== 0);
  });

  it('leaves no process, and nothing but results', () => {
    expect(fs.readdirSync(path.join(top, 'results'))).to.deep.equal(['results.json']);
    const left = spawnSync('pgrep', ['-f', top], {encoding: 'utf8'}).stdout.trim();
    expect(left).to.equal('');
  });
});

/** The programs of a machine, but Node. */
function withoutNode(top: string): string {
  const folder = path.join(top, 'programs');
  fs.mkdirSync(folder, {recursive: true});
  for (const name of ['bash', 'env', 'mkdir', 'chmod', 'rm', 'mv', 'cat', 'timeout']) {
    const found = spawnSync('bash', ['-c', `command -v ${name}`], {encoding: 'utf8'}).stdout.trim();
    const link = path.join(folder, name);
    if (!fs.existsSync(link)) fs.symlinkSync(found, link);
  }
  return folder;
}

/** Writes the files of a zip as `unzip` would, and says what it held. */
function unpack(bytes: Buffer, target: string): Promise<readonly Made[]> {
  return new Promise((resolve, reject) => {
    yauzl.fromBuffer(bytes, {lazyEntries: true}, (failed, opened) => {
      if (failed) return reject(failed);
      const made: Made[] = [];
      opened.on('end', () => resolve(made)).on('error', reject);
      opened.on('entry', (entry: yauzl.Entry) => {
        const mode = entry.externalFileAttributes >>> 16 & 0o777;
        const file = path.join(target, entry.fileName);
        made.push({name: entry.fileName, mode});
        fs.mkdirSync(path.dirname(file), {recursive: true});
        opened.openReadStream(entry, (unread, stream) => {
          if (unread) return reject(unread);
          stream.pipe(fs.createWriteStream(file, {mode})).on('close', () => opened.readEntry());
        });
      });
      opened.readEntry();
    });
  });
}
