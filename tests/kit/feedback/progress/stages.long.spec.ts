/** A stage's command passes on code that has got only that far, and fails on the stage before. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {inMacrotask} from '../../../../harness/host/macrotask';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {readTestCommand} from '../../../../harness/feedback/progress/command-reader';
import {testsOfStep, unitsOf} from '../../../../harness/feedback/progress/units';
import type {Unit} from '../../../../harness/feedback/progress/units';
import {fullTitleOf} from '../../../../harness/feedback/report/scenario-list';
import {filterByTitle} from '../../../../harness/runner/title-filter';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {allLabs} from '../../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {findSubject} from '../../../../harness/scenario/subject';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

type Cut = readonly [find: string | RegExp, replace: string];

/** Each list of cuts takes one stage out of the reference, from the last stage to the second. */
const STAGED: readonly {id: string; file: string; cuts: readonly (readonly Cut[])[]}[] = [
  {
    id: '6', file: 'reads.ts',
    cuts: [
      [[/const waiting = [^]*?allow\(false\);/, ''], ['this.answered.clear();', '']],
      [
        [/this.queued.push.*\n.*/, 'this.confirmed.push({index, allow}); this.entriesApplied();'],
        [/this.answered.set.*\n.*/, ''],
      ],
    ],
  },
  {
    id: '7c', file: 'kv-client.ts',
    cuts: [
      [['this.refused(results.leaderHint);', ''], ['      this.asked = from;', '']],
      [
        ['this.wake(() => this.askNext(), this.side.requestTimeoutMs);', ''],
        [/if \(open === undefined \|\|.*\n.*/, 'if (open === undefined) return;'],
      ],
    ],
  },
];

function applyCuts(text: string, cuts: readonly Cut[]): string {
  return cuts.reduce((before, [find, replace]) => {
    const after = before.replace(find, replace);
    expect(after, String(find)).to.not.equal(before);
    return after;
  }, text);
}

/** Lists the tests of each command on the page that narrows a step with --grep. */
function testsOfStages(unit: Unit): readonly (readonly ScenarioDefinition[])[] {
  const titled = registry.homeScenariosOf(unit).map(test => ({test, title: fullTitleOf(test)}));
  return readKitFile(unit.page).split('\n').flatMap(line => {
    const options = readTestCommand(line)?.options;
    if (options?.has('grep') !== true) return [];
    const ofStep = testsOfStep(unit, Number(options.get('step')), titled).map(({test}) => test);
    return [filterByTitle(ofStep, options.get('grep')!)];
  });
}

describe('the stages of a step', () => {
  const host = new InProcessHost({});
  let folder: string;
  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-stages-'));
  });
  after(async () => {
    await host.close();
    removeFolder(folder);
  });

  async function listOpen(
    tests: readonly ScenarioDefinition[], file: string, text: string,
  ): Promise<readonly ScenarioResult[]> {
    const laid = path.join(fs.mkdtempSync(path.join(folder, 'stage-')), file);
    fs.writeFileSync(laid, text);
    const subject = {...findSubject('reference'), overlay: {[file]: laid}};
    const results: ScenarioResult[] = [];
    for (const test of tests) {
      await new Promise<void>(inMacrotask);
      results.push(await resultOf(test, {subject, host, explain: false}));
    }
    return results.filter(({verdict}) => verdict !== 'passed');
  }

  for (const {id, file, cuts} of STAGED) {
    it(`turn green one by one in lab ${id}`, async () => {
      const texts = [readKitFile(`reference/${file}`)];
      for (const ofStage of cuts) texts.unshift(applyCuts(texts[0]!, ofStage));
      texts.unshift(readKitFile(`skeleton/${file}`));
      const stages = testsOfStages(unitsOf(allLabs(), readKitFile).find(unit => unit.id === id)!);
      expect(stages).to.have.length(texts.length - 1);
      for (const [position, tests] of stages.entries()) {
        const open = await listOpen(tests, file, texts[position + 1]!);
        expect(open.map(({title}) => title), `stage ${position + 1}`).to.deep.equal([]);
        const openBefore = await listOpen(tests, file, texts[position]!);
        expect(openBefore.length, `before stage ${position + 1}`).to.be.above(0);
      }
    });
  }
});
