/** The control starts few processes, and a student's grading takes none of its shortcuts. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {root} from '../../../harness/host/register.js';
import {findWithControl, runControl} from '../../../harness/grade/control';
import {testsOfKit} from '../../../harness/grade/control-tests';
import type {GradingOptions} from '../../../harness/grade/engine/grade-submission';
import {openSandbox} from '../../../harness/gradebook/grading/sandbox-tier';
import type {Sandbox} from '../../../harness/grade/sandbox/sandbox';
import {Stage} from '../../../harness/grade/sandbox/stage';
import {DEFAULT_POLICY} from '../../../harness/grade/model/policy';
import {readKitFile} from '../../../harness/parts/kit-files';
import {findLab} from '../../../harness/scenario/labs';
import {ServedTests} from '../../../harness/scenario/served-tests';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../harness/system/temporary-folder';
import {writeFilesInto} from '../../../harness/system/write-files';
import {LabFailure} from '../../../harness/world/lab-failure';
import {casesToTest} from '../full-size';
import {shippedLabs} from '../shipped-labs';

const LOG = findLab('log');
const CORRECT_LOGS = fs.readdirSync(path.join(root, 'tests/1-log/variants/correct'));
const BROKEN_LOGS = fs.readdirSync(path.join(root, 'tests/1-log/variants/broken'));
const LOG_COUNT = CORRECT_LOGS.length + BROKEN_LOGS.length;

describe('the cost of the grader\'s control', () => {
  const spies = sinon.createSandbox();
  let sandbox: Sandbox;
  let options: GradingOptions;

  before(async () => {
    const workFolder = makeTemporaryFolder('flotilla-control-');
    options = {labs: [LOG], policy: DEFAULT_POLICY, workFolder, sandbox: {require: false}};
    sandbox = await openSandbox(options.sandbox);
  });
  afterEach(async () => {
    spies.restore();
    await sandbox.clear();
  });
  after(async () => {
    await sandbox.close();
    removeFolder(options.workFolder);
  });

  /** A busy machine would otherwise repeat a run that has missed one of the short first limits. */
  function countProcesses(): sinon.SinonSpy {
    const stub = spies.stub(Stage.prototype, 'newHost');
    return stub.callsFake(function withUsualLimits(this: Stage, asked = {}) {
      const {deadlineMs: _deadlineMs, inputCpuMs: _inputCpuMs, ...others} = asked;
      return stub.wrappedMethod.call(this, others);
    });
  }

  /** Returns the numbers of logs that the tests were to meet. The tests are not run. */
  async function countLogs(grade: () => Promise<unknown>): Promise<readonly number[]> {
    const run = spies.stub(ServedTests.prototype, 'run').resolves({passed: ['one'], failed: []});
    await grade();
    return [...new Set(run.args.map(([, {among}]) => among.length))];
  }

  for (const lab of casesToTest({usual: [LOG, findLab('election')], full: shippedLabs()})) {
    // One process runs the boxes, and one confirms them. Lab 1 adds one for each log that it tries.
    const countMax = lab === LOG ? 2 + CORRECT_LOGS.length + 1 : 2;
    it(`is at most ${countMax} processes for the reference's lab ${lab.number}`, async () => {
      const processes = countProcesses();
      expect(await runControl(sandbox, 'reference', {...options, labs: [lab]})).to.equal(undefined);
      expect(processes.callCount).to.be.within(1, countMax);
    });
  }

  it('includes every log after a doubtful failure of a student\'s own tests', async () => {
    const furtherTests = testsOfKit(LOG).filter(({name}) => name === 'own-tests');
    expect(await countLogs(() => runControl(sandbox, 'reference', {...options, furtherTests})))
      .to.deep.equal([LOG_COUNT]);
  });

  it('includes the last correct log, whose fault would cost every student points', async () => {
    const lastLog = CORRECT_LOGS.toSorted().at(-1)!;
    const failure = {title: 'one', said: 'wrong', frames: []};
    spies.stub(ServedTests.prototype, 'run').callsFake((_subject, {implementation: {file}}) => {
      const hasFailed = [lastLog, ...BROKEN_LOGS].includes(path.basename(file));
      return Promise.resolve({passed: [], failed: hasFailed ? [failure] : []});
    });
    expect(await runControl(sandbox, 'reference', options)).to.include(`correct/${lastLog}`);
  });

  it('includes every log if the student\'s code has a doubtful failure as well', async () => {
    const submission = {name: 'ada', path: path.join(options.workFolder, 'ada')};
    writeFilesInto(submission.path, [['log.ts', 'throw null;\n']]);
    const fault = new LabFailure({kind: 'contract', cause: 'fault', claim: 'A log did not load.'});
    const run = spies.stub(ServedTests.prototype, 'run').rejects(fault);
    const only = ['empty', 'own-tests'];
    const grading = findWithControl(sandbox, submission, {...options, only});
    expect(await grading.catch(String)).to.include('A log did not load');
    expect(run.lastCall.args[1].among).to.have.length(LOG_COUNT);
  });

  it('saves no log for a submission, even if its name is the control\'s', async () => {
    const submission = {name: 'reference', path: path.join(options.workFolder, 'reference')};
    writeFilesInto(submission.path, [['log.ts', readKitFile('reference/log.ts')]]);
    const ownTests = {...options, only: ['own-tests']};
    expect(await countLogs(() => findWithControl(sandbox, submission, ownTests)))
      .to.deep.equal([LOG_COUNT]);
  });
});
