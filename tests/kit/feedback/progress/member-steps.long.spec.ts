/** Each step of lab 13a passes while all later files of the lab are still the skeleton's. */
import {expect} from 'chai';
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {root} from '../../../../harness/host/register.js';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {testsOfStep, unitsOf} from '../../../../harness/feedback/progress/units';
import {fullTitleOf} from '../../../../harness/feedback/report/scenario-list';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {findSubject} from '../../../../harness/scenario/subject';

/** Steps 1 to 3 write one file each, in the order of lab.ts. Step 4 writes nothing. */
const WRITTEN_FILES_BY_STEP = new Map([[1, 1], [2, 2], [3, 3], [4, 3]]);

describe('a step of lab 13a', () => {
  const host = new InProcessHost({});
  const unit = unitsOf([findLab('13')], readKitFile)[0]!;
  after(() => host.close());

  async function listVerdicts(step: number, writtenCount: number): Promise<readonly string[]> {
    const overlay = Object.fromEntries(unit.lab.files.slice(writtenCount)
      .map(({file}) => [file, path.join(root, 'skeleton', file)]));
    const subject = {...findSubject('reference'), overlay};
    const titled = registry.homeScenariosOf(unit).map(test => ({test, title: fullTitleOf(test)}));
    const verdicts = new Set<string>();
    for (const {test} of testsOfStep(unit, step, titled)) {
      verdicts.add((await resultOf(test, {subject, host, explain: false})).verdict);
    }
    return [...verdicts];
  }

  for (const [step, writtenCount] of WRITTEN_FILES_BY_STEP) {
    it(`passes without the later files: step ${step}`, async () => {
      expect(await listVerdicts(step, writtenCount)).to.deep.equal(['passed']);
    });

    it(`waits for the last file that it needs: step ${step}`, async () => {
      expect(await listVerdicts(step, writtenCount - 1)).to.deep.equal(['not written']);
    });
  }
});
