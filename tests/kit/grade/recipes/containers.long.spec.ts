/**
 * The Kubernetes Job and the `docker run` line grade a class under runc, as a plain run does.
 *
 * JOB_STUDENTS and SINGLE_STUDENTS choose the sizes of the classes. CONTAINER_LAB is 0 or 1.
 */
import {expect} from 'chai';
import {zipSync} from 'fflate';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import type {Grade} from '../../../../harness/grade/model/grade';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../harness/system/temporary-folder';
import {itAtFullSize} from '../../full-size';
import {skipBecause} from '../../skip';
import {eventually} from '../../waiting';
import {dockerLaunch, podLaunch, readJob} from './container-recipes';
import type {Launch} from './container-recipes';
import {skipWithout} from './mock-github';
import {Runc} from './runc';
import type {Container} from './runc';

const JOB_STUDENTS = Number(process.env['JOB_STUDENTS'] ?? 60);
const SINGLE_STUDENTS = Number(process.env['SINGLE_STUDENTS'] ?? 30);
const LAB = process.env['CONTAINER_LAB'] ?? '0';
const FILES_BY_LAB: Readonly<Record<string, readonly string[]>> = {
  0: ['states/traffic-light.ts', 'states/explore.ts'],
  1: ['log.ts', 'tests/log.test.ts'],
};
const POINTS = 10;
const OWNER = '1234';
/** The grader prints such a line for each finished submission. */
const PROGRESS = /(\d+) of (\d+) +student-\d+/g;

describe('a class in containers', () => {
  let top: string | undefined;
  let runc: Runc | undefined;
  let students: readonly string[];
  const at = (file: string): string => path.join(top!, file);

  afterEach(() => {
    runc?.removeContainers();
    runc = undefined;
    if (top !== undefined) removeFolder(top);
  });

  function setUp(context: Mocha.Context, size: number): void {
    skipWithout(context, 'runc', 'tini', 'bwrap', 'dpkg-query');
    if (process.getuid?.() !== 0) skipBecause(context, 'needs root');
    top = makeTemporaryFolder('flotilla-runc-');
    runc = new Runc(top);
    students = Array.from({length: size}, (_, index) => `student-${index}`);
    fs.writeFileSync(at('policy.json'), JSON.stringify({
      labs: {[LAB]: {points: POINTS}}, seeds: 1, hiddenSeeds: {count: 0, secret: 'always the same'},
    }));
    execFileSync(process.execPath, [
      path.join(root, 'harness/cli/flotilla.js'), 'course', 'new', at('volume/raft26'),
      '--zone', 'UTC', '--policy', at('policy.json'),
    ]);
    fs.writeFileSync(at('volume/lab1.zip'), makeDownload(students));
    fs.cpSync(at('volume/raft26'), at('plain'), {recursive: true});
    execFileSync('chown', ['-hR', `${OWNER}:${OWNER}`, at('volume')]);
  }

  function start(launch: Launch): Container {
    const command = [...launch.command];
    command[command.indexOf('grade') + 1] = LAB;
    return runc!.start({...launch, command}, at('volume'));
  }

  /** Uses the course's own launcher, which must still find the host's kit. */
  function runOnHost(course: string, ...words: readonly string[]): string {
    return execFileSync(process.execPath, ['.flotilla/flotilla.js', 'course', ...words],
      {cwd: at(course), encoding: 'utf8'});
  }

  function readGrades(course: string): readonly Partial<Grade>[] {
    return students.map(name => {
      const text = fs.readFileSync(at(`${course}/results/${name}.json`), 'utf8');
      const {digest, labs, total, slips, typeErrors, sandbox} = JSON.parse(text) as Grade;
      // The reason why there is no better tier differs between the host and a container.
      return {digest, labs, total, slips, typeErrors, sandbox: {...sandbox, why: ''}};
    });
  }

  function expectPlainGrades(flags = ['--sandbox-deno']): void {
    runOnHost('plain', 'grade', LAB, at('volume/lab1.zip'), '--require-sandbox', ...flags);
    const grades = readGrades('volume/raft26');
    expect(grades).to.deep.equal(readGrades('plain'));
    expect(new Set(grades.map(({digest}) => digest)).size).to.equal(students.length);
    expect(grades.map(({labs}) => labs?.[0]?.points === POINTS))
      .to.deep.equal(students.map((_, index) => hasFinished(index)));
    expect(runOnHost('volume/raft26', 'regrade')).to.include('The grades are up to date.');
  }

  function expectOwnerHasAll(): void {
    const words = [at('volume'), '!', '-uid', OWNER, '-o', '!', '-perm', '-u+rw'];
    expect(execFileSync('find', words, {encoding: 'utf8'})).to.equal('');
  }

  itAtFullSize('is graded by the Job, with a part killed', async function (this: Mocha.Context) {
    setUp(this, JOB_STUDENTS);
    const {completions, parallelism} = readJob();
    const waiting = Array.from({length: completions}, (_, index) => podLaunch(index));
    let hasKilled = false;
    const runParts = async (): Promise<void> => {
      for (let launch = waiting.shift(); launch !== undefined; launch = waiting.shift()) {
        let part = start(launch);
        await untilHalfway(part);
        if (!hasKilled && !part.hasEnded()) {
          hasKilled = true;
          part.kill('SIGKILL');
          await expectExit(part, 137);
          part = start(launch);
        }
        await expectExit(part, 0);
      }
    };
    await Promise.all(Array.from({length: parallelism}, runParts));
    expect(hasKilled, 'a part was killed').to.equal(true);
    expectOwnerHasAll();
    runOnHost('volume/raft26', 'merge');
    expectPlainGrades();
  });

  itAtFullSize('is graded by one job as process 1', async function (this: Mocha.Context) {
    setUp(this, SINGLE_STUDENTS);
    const launch = dockerLaunch();
    const withoutInit = launch.command.slice(launch.command.indexOf('node'));
    await expectExit(start({...launch, command: [...withoutInit, '--jobs', '1']}), 0);
    expectOwnerHasAll();
    expectPlainGrades();
  });

  itAtFullSize('is graded by the docker line after a stop', async function (this: Mocha.Context) {
    setUp(this, 4);
    const launch = dockerLaunch();
    const stopped = start({...launch, command: [...launch.command, '--jobs', '1']});
    await untilHalfway(stopped);
    stopped.kill('SIGTERM');
    await expectExit(stopped, 143);
    expectOwnerHasAll();
    await expectExit(start(launch), 0);
    expectOwnerHasAll();
    expectPlainGrades();
  });

  itAtFullSize('is graded on tier 1 with privileges', async function (this: Mocha.Context) {
    setUp(this, 2);
    await expectExit(start({...dockerLaunch(), isPrivileged: true}), 0);
    expectOwnerHasAll();
    expectPlainGrades([]);
  });

  itAtFullSize('is graded without any capability', async function (this: Mocha.Context) {
    setUp(this, 2);
    for (const [index, powerlessUser] of [Number(OWNER), 0].entries()) {
      execFileSync('chown', ['-hR', String(powerlessUser), at('volume')]);
      const variables = [`FLOTILLA_SHARD=${index + 1}/2`];
      await expectExit(start({...podLaunch(index), variables, powerlessUser}), 0);
    }
    runOnHost('volume/raft26', 'merge');
    expectPlainGrades(['--sandbox-deno', '--sandbox-at-most', '4']);
  });
});

/** Every third student has solved only the lab's first file. */
function hasFinished(index: number): boolean {
  return index % 3 !== 1;
}

/** Each student's code is different, so that no verdict comes from the cache. */
function makeDownload(students: readonly string[]): Uint8Array {
  const files = FILES_BY_LAB[LAB];
  if (files === undefined) throw new Error('CONTAINER_LAB must be 0 or 1');
  const contents: Record<string, Uint8Array> = {};
  for (const [index, name] of students.entries()) {
    for (const file of files) {
      const source = hasFinished(index) || file === files[0] ? 'reference' : 'skeleton';
      const code = readKitFile(`${source}/${file}`);
      contents[`${name}/${file}`] = Buffer.from(`${code}\nexport const AUTHOR = '${name}';\n`);
    }
  }
  return zipSync(contents);
}

async function untilHalfway(container: Container): Promise<void> {
  const isHalfway = (): boolean => [...container.output().matchAll(PROGRESS)]
    .some(([, done, all]) => Number(done) === Math.floor(Number(all) / 2));
  await eventually('half of the submissions are graded', () => container.hasEnded() || isHalfway(),
    {explain: () => container.output()});
}

async function expectExit(container: Container, code: number): Promise<void> {
  expect(await container.exitCode, container.output()).to.equal(code);
}
