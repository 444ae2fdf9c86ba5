/**
 * The stored runs of mutants still happen, put data at risk, and give nothing away.
 *
 * `npm run refresh examples` records them again. Its --grep 'of lab 4 ' chooses one lab.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {root} from '../../../../harness/host/register.js';
import {
  exampleRunsFile, readExampleRuns,
} from '../../../../harness/gradebook/reports/example-runs';
import type {ExampleRun} from '../../../../harness/gradebook/reports/example-runs';
import {findLab} from '../../../../harness/scenario/labs';
import {bySize} from '../../full-size';
import {IS_REFRESHING, describeStale} from '../../house/refresh/fresh-files';
import {allMutants} from '../../mutants/lay-over';
import type {Mutant} from '../../mutants/mutant';
import {shippedLabs} from '../../shipped-labs';
import {PLACE_IN_CODE, findRiskyRun, publicTasks, recordExamples} from './record-examples';

function findMutant({lab, mutant}: ExampleRun): Mutant {
  return allMutants().find(known => known.lab === lab && known.id === mutant)!;
}

function solutionLines(file: string): readonly string[] {
  const read = (folder: string): string => fs.readFileSync(path.join(root, folder, file), 'utf8');
  const given = read('skeleton');
  return read('reference').split('\n').map(line => line.trim())
    .filter(line => line.length > 20 && !given.includes(line));
}

for (const {number} of shippedLabs()) {
  describe(`the example runs of lab ${number}`, () => {
    const lab = findLab(String(number));
    const host = new InProcessHost();
    const stale = describeStale('examples', exampleRunsFile(number));
    before(async () => {
      if (IS_REFRESHING) await recordExamples(lab, host);
    });
    after(() => host.close());

    it('are of public tests, and have nothing of the reference\'s code', () => {
      const titles = publicTasks(lab).map(({definition: {name, title}}) => `${name} ${title}`);
      expect(readExampleRuns(number)).to.not.deep.equal([]);
      for (const example of readExampleRuns(number)) {
        const text = JSON.stringify(example);
        expect(titles).to.include(`${example.name} ${example.title}`, stale);
        expect(PLACE_IN_CODE.exec(text)?.[0], example.mistake).to.equal(undefined);
        expect(solutionLines(findMutant(example).file).filter(line => text.includes(line)))
          .to.deep.equal([]);
      }
    });

    it('put data at risk when their mutants run today', async () => {
      for (const example of readExampleRuns(number).slice(0, bySize({usual: 1, full: Infinity}))) {
        const task = publicTasks(lab).find(({definition}) => definition.name === example.name)!;
        const run = await findRiskyRun(findMutant(example), task, host);
        expect(run?.mistake, stale).to.equal(example.mistake);
        expect(run?.finding.told.reason, stale).to.equal(example.reason);
        expect(run?.finding.told.card?.why, stale).to.deep.equal(example.card?.why);
      }
    });
  });
}
