/**
 * Grades the submissions of one suite in a single sandbox, as a worker does for a class.
 *
 * Types are not checked. ../sandbox/compiling.long.spec.ts tests that.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import sinon from 'sinon';
import {safeFeedback} from '../../../../harness/grade/engine/failure-feedback';
import {findIn} from '../../../../harness/grade/engine/grade-submission';
import type {
  GradingOptions, SandboxOptions,
} from '../../../../harness/grade/engine/grade-submission';
import {gradeAlone} from '../../../../harness/gradebook/points/grade-alone';
import {KeptSandbox} from '../../../../harness/grade/sandbox/kept-sandbox';
import {findSandbox} from '../../../../harness/grade/sandbox/sandbox';
import {Stage} from '../../../../harness/grade/sandbox/stage';
import type {Grade} from '../../../../harness/grade/model/grade';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

const confirming = require('../../../../harness/grade/engine/confirm') as
  typeof import('../../../../harness/grade/engine/confirm');

/** A grading leaves out these steps. Confirming starts up to seven processes. */
export type Skips = readonly ('confirming' | 'fix first')[];

interface SuiteOptions extends Pick<
  GradingOptions,
  'labs' | 'policy' | 'only' | 'verdicts' | 'order' | 'hasOneSeed' | 'wrapServedTests'
> {
  readonly skips?: Skips;
}

export interface SuiteGrader {
  /** Makes an empty folder for a submission. It is removed after the suite. */
  newFolder(): string;
  grade(folder: string, options: SuiteOptions): Promise<Grade>;
}

/** Call it inside a `describe`, because it adds hooks. */
export function suiteGrader(limits: Pick<SandboxOptions, 'atMost'> = {}): SuiteGrader {
  const kept = new KeptSandbox(() => findSandbox({slot: 0, ...limits}));
  const {typeErrors} = Stage.prototype;
  const stubs = sinon.createSandbox();
  let workFolder = '';
  before(() => {
    workFolder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-engine-'));
    Stage.prototype.typeErrors = () => Promise.resolve([]);
  });
  // A grading that has hung still has its stubs, and later tests share this process.
  afterEach(() => stubs.restore());
  after(async () => {
    stubs.restore();
    Stage.prototype.typeErrors = typeErrors;
    await kept.close();
    removeFolder(workFolder);
  });
  return {
    newFolder: () => fs.mkdtempSync(path.join(workFolder, 'handed-in-')),
    grade: async (folder, {skips = [], ...options}) => {
      if (skips.includes('confirming')) stubs.stub(confirming, 'confirm').resolves(new Map());
      if (skips.includes('fix first')) stubs.stub(safeFeedback, 'functionToFix').resolves();
      const submission = {name: 'kim', path: folder};
      const found = await kept.use(sandbox =>
        findIn(sandbox, submission, {...options, workFolder, sandbox: {require: false}}))
        .finally(() => stubs.restore());
      return gradeAlone(found, submission, options);
    },
  };
}
