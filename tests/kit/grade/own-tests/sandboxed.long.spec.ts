/**
 * Students' tests in a sandbox, with a log that is served from outside of it.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {findSandbox} from '../../../../harness/grade/sandbox/sandbox';
import type {Sandbox} from '../../../../harness/grade/sandbox/sandbox';
import {ProcessHost} from '../../../../harness/host/process/process-host';
import {root} from '../../../../harness/host/register.js';
import {ServedTests} from '../../../../harness/scenario/served-tests';
import type {StudentTestsRun} from '../../../../harness/scenario/student-tests';
import {bySize} from '../../full-size';
import {skipBecause} from '../../skip';
import {BROKEN, CORRECT, HEAD, Submission, asked, resultOf} from './both-ways';

const MISTAKES = bySize({usual: ['never-cuts.ts'], full: ['lends-entries.ts', 'never-cuts.ts']});
const AMONG = [
  ...bySize({usual: CORRECT.slice(0, 1), full: CORRECT}),
  ...BROKEN.filter(({source}) => MISTAKES.includes(source.shownAs)),
];
/** These logs are enough where the difference between logs does not matter. */
const SOME = bySize({usual: AMONG.slice(0, 1), full: AMONG});

/** Looks for logs in all files that it can read. */
const SEARCHES = `${HEAD}
const outside = (() => 1).constructor('return globalThis')() as typeof globalThis;
const fs = outside.process.getBuiltinModule('fs') as never as typeof import('node:fs');
it('searches', () => {
  const found: string[] = [];
  const visit = (folder: string): void => {
    let entries: import('node:fs').Dirent[] = [];
    try {
      entries = fs.readdirSync(folder, {withFileTypes: true});
    } catch { /* shut */ }
    for (const entry of entries) {
      const name = folder + '/' + entry.name;
      if (entry.isDirectory() && entry.name !== 'node_modules') visit(name);
      if (/sound-log|as-text|never-cuts|proc/.test(name)) found.push(name);
    }
  };
  visit('');
  throw new Error('found ' + found.join());
});
`;

async function runIn(
  sandbox: Sandbox, text: string, among: typeof AMONG,
): Promise<readonly StudentTestsRun[]> {
  const submission = new Submission(text);
  try {
    const stage = await sandbox.open(submission.folder);
    await stage.compile();
    const served = new ServedTests({
      newTestsHost: options => stage.newHost(options),
      newServingHost: options => new ProcessHost(options), orderSeed: 4,
    });
    const runs: StudentTestsRun[] = [];
    for (const {source} of among) runs.push(await served.run(stage.subject, asked(source, among)));
    return runs;
  } finally {
    await sandbox.clear();
    submission.dispose();
  }
}

describe('students\' tests in a sandbox', function () {
  let sandbox: Sandbox;
  before(async () => { sandbox = await findSandbox({slot: 150}); });
  after(() => sandbox.close());

  it('reach a log that is served from outside of it', async () => {
    const reference = path.join(root, 'reference/tests/log.test.ts');
    const runs = await runIn(sandbox, fs.readFileSync(reference, 'utf8'), AMONG);

    expect(resultOf(runs, AMONG)).to.deep.equal({isAccepted: true, found: MISTAKES});
  });

  it('have sinon, mocha and a test server there', async () => {
    const runs = await runIn(sandbox, `import sinon from 'sinon';\n${HEAD}
import {it} from 'mocha';
import {testServer} from '#testing';
it('spies, and sets a clock', () => {
  const clock = sinon.useFakeTimers();
  const {log} = testServer().state;
  expect(log).to.be.instanceOf(RaftLog);
  const append = sinon.spy(log, 'append');
  setTimeout(() => log.append({term: 1, command: 'a'}), 5);
  clock.tick(5);
  expect(append.returnValues).to.deep.equal([1]);
});
`, SOME);

    expect(runs.map(({passed, failed}) => [passed.length, failed.length]))
      .to.deep.equal(SOME.map(() => [1, 0]));
  });

  it('find no log there', async function () {
    if (!sandbox.report.isSecure) skipBecause(this, 'needs a secure sandbox');
    const runs = await runIn(sandbox, SEARCHES, SOME);

    expect(runs[0]?.failed[0]?.said).to.equal('Error: found ');
  });
});
