/** A student who follows a page sees green: after the first function, and after every step. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {inMacrotask} from '../../../../harness/host/macrotask';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {stepTextsIn, testsOfStep, unitsOf} from '../../../../harness/feedback/progress/units';
import type {Unit} from '../../../../harness/feedback/progress/units';
import {fullTitleOf} from '../../../../harness/feedback/report/scenario-list';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {allLabs, findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {findSubject} from '../../../../harness/scenario/subject';
import type {Subject} from '../../../../harness/scenario/subject';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {casesToTest} from '../../full-size';
import {isShipped} from '../../shipped-labs';
import {stagedSolution} from './staged-solution';

const SERVER_ALONE = `export function createServer() {
  let state = {term: 0, isLeader: false};
  setTimeout(() => { state = {term: 1, isLeader: true}; }, 300);
  return {getState: () => state, receive() {}, start: () => null, snapshot() {}};
}`;

/** Each row has a lab, a file, a function, a wrong first line for it, and the failure. */
const MISTAKES = [
  [1, 'log', 'lastIndex', 'return -1', 'After log.lastIndex, the result is -1 — it must be'],
  [1, 'log', 'append', 'return NaN', 'the result is NaN — it must be 1'],
  [2, 'network', 'createEndpoint', 'return', 'is \'undefined\' — it must be \'function\''],
  [3, 'terms', 'becomeFollower', 'term--', 'currentTerm is 2 — it must be 3'],
  [3, 'terms', 'observeTerm', 'return', 'currentTerm is 2 — it must be 3'],
  [4, 'commit', 'takeCommitted', 'return {index: 1}', 'lastApplied is 0 — it must be 1'],
  [5, 'election', 'becomeCandidate', 'return', 'currentTerm is 2 — it must be 3'],
  [6, 'timing', 'electionTimerReset', 'return', 'startElection is not called'],
  [7, 'kv-store', 'read', 'return', 'is undefined — it must be null'],
  [7, 'kv-store', 'apply', 'return 2', 'the result is 2 — it must be 4'],
] as const;

const units = unitsOf(allLabs(), readKitFile).filter(({lab}) => !lab.isFromScratch);

function testsOf(unit: Unit, step: number): readonly ScenarioDefinition[] {
  const titled = registry.homeScenariosOf(unit).map(test => ({test, title: fullTitleOf(test)}));
  return testsOfStep(unit, step, titled).map(({test}) => test);
}

describe('the steps of a page', () => {
  const host = new InProcessHost({});
  let folder: string;
  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-steps-'));
  });
  after(async () => {
    await host.close();
    removeFolder(folder);
  });

  async function run(test: ScenarioDefinition, subject: Subject) {
    await new Promise<void>(inMacrotask);
    return resultOf(test, {subject, host, explain: false});
  }

  function referenceWith(file: string, text: string): Subject {
    const laid = path.join(fs.mkdtempSync(path.join(folder, 'own-')), path.basename(file));
    fs.writeFileSync(laid, text);
    return {...findSubject('reference'), overlay: {[file]: laid}};
  }

  it('have their functions listed in every shipped lab', () => {
    const unlisted =
      units.filter(({lab, part}) => isShipped(lab) && !(part ?? lab).functionsByStep);
    expect(unlisted.map(({id}) => id)).to.eql([]);
  });

  for (const unit of units) {
    const written = (unit.part ?? unit.lab).functionsByStep;
    if (written === undefined) continue;
    const [step, names] = Object.entries(written)[0]!;
    const first = names[0]!;

    it(`turn a test green with ${first}, the first function of lab ${unit.id}`, async () => {
      const {text} = stepTextsIn(readKitFile(unit.page))
        .find(({number, partId = unit.id}) => number === Number(step) && partId === unit.id)!;
      expect(/write\s`(.+?)`/i.exec(text)?.[1]).to.equal(first.replace('.constructor', ''));
      const untouched = stagedSolution(unit, [], folder);
      const begun = stagedSolution(unit, [first], folder);
      for (const test of testsOf(unit, Number(step))) {
        if ((await run(test, begun)).verdict !== 'passed') continue;
        if ((await run(test, untouched)).verdict === 'not written') return;
      }
      expect.fail('No test turned green.');
    });

    it(`have tests wherever lab ${unit.id} shows a command`, () => {
      const withCommands = unit.steps.filter(({greps}) => greps.length > 0);
      expect(withCommands.filter(({number}) => testsOf(unit, number).length === 0)).to.eql([]);
    });
  }

  const listed = units.filter(({lab, part}) => (part ?? lab).functionsByStep !== undefined);
  const quick = listed.filter(({id}) => /^(3|4|5|7a|8|10|13a|13b)$/.test(id));
  for (const unit of casesToTest({usual: quick, full: listed})) {
    it(`pass in lab ${unit.id} without the functions of later steps`, async () => {
      const written = (unit.part ?? unit.lab).functionsByStep!;
      const early: string[] = [];
      const soFar: string[] = [];
      const lastWritten = Number(Object.keys(written).at(-1));
      for (const {number} of unit.steps.filter(other => other.number < lastWritten)) {
        soFar.push(...written[number] ?? []);
        const subject = stagedSolution(unit, soFar, folder);
        for (const test of testsOf(unit, number)) {
          const {verdict, shown: {notWritten}} = await run(test, subject);
          if (verdict !== 'passed') early.push(`${test.title}: ${notWritten?.functionName}`);
        }
      }
      expect(early).to.eql([]);
    });
  }

  it('need no edit of reads.ts before step 5 of lab 6, whose tests wait for it', async () => {
    const subject = referenceWith('reads.ts', readKitFile('skeleton/reads.ts'));
    const findTest = (name: string) => registry.find(findLab('6'), name);
    expect((await run(findTest('returns'), subject)).verdict).to.equal('passed');
    for (const name of ['direct-no-op', 'direct-read-allowed', 'direct-reads-ended']) {
      expect((await run(findTest(name), subject)).verdict, name).to.equal('not written');
    }
  });

  it('turn a test green with a first createServer in lab 12', async () => {
    const subject = referenceWith('own-raft/raft.ts', SERVER_ALONE);
    expect((await run(registry.find(findLab('12'), 'alone'), subject)).verdict).to.equal('passed');
  });

  for (const unit of unitsOf([findLab('12')], readKitFile)) {
    it(`name every test of lab ${unit.id}, and have at most eight each`, () => {
      const texts = unit.steps.flatMap(({greps}) => greps);
      const titles = registry.homeScenariosOf(unit).map(fullTitleOf);
      const unnamed = titles.filter(title => !texts.some(text => title.includes(text)));
      expect(unnamed, 'add these to testsByStep in labs/12-own-raft/lab.ts').to.eql([]);
      expect(texts).to.not.include('');
      for (const {number} of unit.steps) {
        expect(testsOf(unit, number).length, `step ${number}`).to.be.within(1, 8);
      }
    });
  }

  for (const [number, file, name, mistake, claim] of MISTAKES) {
    const lab = findLab(String(number));
    const findTest = () => registry.find(lab, `first-${name.toLowerCase()}`);

    it(`refuse a wrong ${name}, in a test that is never graded`, async () => {
      const text = readKitFile(`reference/${file}.ts`)
        .replace(new RegExp(` ${name}\\(.*\\): .* \\{`), `$& ${mistake};`);
      const {shown} = await run(findTest(), referenceWith(`${file}.ts`, text));
      expect(shown.failure?.parts.claim).to.include(claim);
      expect(registry.scenariosOf(lab)).to.not.include(findTest());
    });
  }
});
