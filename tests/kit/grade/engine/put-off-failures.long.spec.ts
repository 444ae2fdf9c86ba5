/** After a broken earlier lab, the grader explains only the failures that feedback may show. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {root} from '../../../../harness/host/register.js';
import type {Difference} from '../../../../harness/grade/engine/confirm';
import type {Grade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {findLab} from '../../../../harness/scenario/labs';
import {copyFolder} from '../../../../harness/system/copy-folder';
import {LabFailure} from '../../../../harness/world/lab-failure';
import {editedText} from '../../mutants/edited-text';
import {suiteGrader} from './suite-grader';
import type {SuiteGrader} from './suite-grader';

const putOff = require('../../../../harness/grade/engine/put-off-failures') as
  typeof import('../../../../harness/grade/engine/put-off-failures');
const confirming = require('../../../../harness/grade/engine/confirm') as
  typeof import('../../../../harness/grade/engine/confirm');
const results = require('../../../../harness/scenario/results') as
  typeof import('../../../../harness/scenario/results');
const runs = require('../../../../harness/scenario/run') as
  typeof import('../../../../harness/scenario/run');

type Edit = readonly [file: string, find: string, replacement: string];
type Options = Parameters<SuiteGrader['grade']>[1];

interface Counted {
  readonly grade: Grade;
  /** Counts the runs of the last lab in which a fault was turned off. */
  readonly searches: number;
}

const IGNORES_LENGTH: Edit = ['election.ts', ' && lastLogIndex >= state.log.lastIndex', ''];
const SLICE = 'return this.entries.slice(this.positionOf(index));';
/** This mistake fails a test of lab 1, and changes no run of a cluster. */
const SHARES_ARRAY: Edit =
  ['log.ts', SLICE, `if (this.positionOf(index) === 0) return this.entries;\n${SLICE}`];
const POLICY = {...DEFAULT_POLICY, seeds: 2, hiddenSeeds: {count: 0, secret: ''}};
const LAB_6_AFTER_5: Options = {
  labs: [findLab('5'), findLab('6')], policy: POLICY, only: ['up-to-date-9', 'explored-timing'],
  skips: ['confirming'],
};
const LAB_5_AFTER_1: Options = {
  labs: [findLab('1'), findLab('5')], policy: POLICY, only: ['array-out', 'varied', 'up-to-date-9'],
  skips: ['confirming'],
};

function solutionWith(grader: SuiteGrader, ...edits: readonly Edit[]): string {
  const folder = grader.newFolder();
  copyFolder(path.join(root, 'reference'), folder);
  for (const [name, find, replacement] of edits) {
    const file = path.join(folder, name);
    fs.writeFileSync(file, editedText(fs.readFileSync(file, 'utf8'), [[find, replacement]], name));
  }
  return folder;
}

async function countSearches(
  grader: SuiteGrader, folder: string, options: Options,
): Promise<Counted> {
  const spy = sinon.spy(runs, 'runSeed');
  try {
    const grade = await grader.grade(folder, options);
    const lastLab = options.labs.at(-1)!.number;
    const searches = spy.args.filter(([{lab}, {off = []}]) => lab === lastLab && off.length > 0);
    return {grade, searches: searches.length};
  } finally {
    spy.restore();
  }
}

async function explainAtOnce(
  grader: SuiteGrader, folder: string, options: Options,
): Promise<Counted> {
  const stub = sinon.stub(putOff, 'followsBrokenLab').returns(false);
  return countSearches(grader, folder, options).finally(() => stub.restore());
}

describe('a failure after a broken earlier lab', () => {
  const grader = suiteGrader();
  let cured = '';
  let curedAtOnce: Counted;

  before(async function () {
    cured = solutionWith(grader, IGNORES_LENGTH);
    curedAtOnce = await explainAtOnce(grader, cured, LAB_6_AFTER_5);
    if (!curedAtOnce.grade.sandbox.isSecure) this.skip();
  });

  for (const order of ['all at once', 'lab by lab'] as const) {
    it(`is not searched if a stand-in cures it, in the order "${order}"`, async () => {
      const {grade, searches} = await countSearches(grader, cured, {...LAB_6_AFTER_5, order});
      expect(curedAtOnce.searches).to.be.above(0);
      expect(searches).to.equal(0);
      expect(grade.labs).to.deep.equal(curedAtOnce.grade.labs);
    });
  }

  it('is not searched if only the cache knows that the earlier lab fails', async () => {
    const options = {...LAB_6_AFTER_5, verdicts: {folder: grader.newFolder(), rooms: 'a kit'}};
    await grader.grade(cured, {...options, labs: [findLab('5')]});
    expect((await countSearches(grader, cured, options)).searches).to.equal(0);
  });

  it('gets its report from the cache if a later policy wants no stand-ins', async () => {
    const verdicts = {folder: grader.newFolder(), rooms: 'a kit'};
    const options = {...LAB_6_AFTER_5, policy: {...POLICY, standIns: false}};
    await grader.grade(cured, {...LAB_6_AFTER_5, verdicts});
    const {labs} = await grader.grade(cured, {...options, verdicts});
    expect(JSON.stringify(labs[1])).to.include('This seed passes if the test turns off');
    expect(labs).to.deep.equal((await grader.grade(cured, options)).labs);
  });

  describe('that passes when it is finished', () => {
    const options = {...LAB_6_AFTER_5, only: [...LAB_6_AFTER_5.only!, 'speed'], skips: []};
    const failure =
      new LabFailure({kind: 'progress', rule: 'gets-there-in-time', claim: 'No leader.'});

    function failFirstRuns(count: number): void {
      const {runSeed} = runs;
      let failuresLeft = count;
      sinon.stub(runs, 'runSeed').callsFake((definition, run) => {
        const fails = definition.name === 'speed' && failuresLeft-- > 0;
        const body = fails ? () => Promise.reject(failure) : definition.body;
        return runSeed({...definition, body}, run);
      });
    }
    afterEach(() => sinon.restore());

    it('lets the own run count, with finished reports of the cured failures', async () => {
      // It fails together and alone, first on the student's own labs and then on stand-ins.
      failFirstRuns(4);
      const {labs} = await grader.grade(cured, options);
      const [passed, shown] = ['speed', 'explored-timing']
        .map(name => labs[1]!.scenarios.find(test => test.name === name)!);
      expect([labs[1]!.counted, passed!.verdict]).to.deep.equal(['own', 'passed']);
      expect(shown!.text).to.include('This seed passes if the test turns off');
    });

    it('is reported to the staff if that pass is not confirmed', async () => {
      const verdicts = {folder: grader.newFolder(), rooms: 'a kit'};
      failFirstRuns(2);
      await grader.grade(cured, {...options, verdicts, skips: ['confirming']});
      const difference = {box: 'S1', inputNumber: 1, death: {message: 'gone'}} as Difference;
      sinon.stub(confirming, 'confirm').resolves(new Map([['6-speed-s1', difference]]));
      const policy = {...POLICY, standIns: false};
      const {labs} = await grader.grade(cured, {...options, verdicts, policy});
      expect(labs[1]!.scenarios.find(({name}) => name === 'speed')!.cause).to.equal('unconfirmed');
    });
  });

  describe('that stand-ins repeat', () => {
    let folder = '';
    let atOnce: Counted;

    before(async () => {
      folder = solutionWith(grader, SHARES_ARRAY, IGNORES_LENGTH);
      atOnce = await explainAtOnce(grader, folder, LAB_5_AFTER_1);
    });
    afterEach(() => sinon.restore());

    it('gets the same report later, and the cache keeps it', async () => {
      const options = {...LAB_5_AFTER_1, verdicts: {folder: grader.newFolder(), rooms: 'a kit'}};
      const finishing = sinon.spy(putOff, 'withFullReport');
      const first = await countSearches(grader, folder, options);
      const second = await countSearches(grader, folder, options);

      expect(finishing.callCount).to.be.above(0);
      expect(JSON.stringify(first.grade.labs[1])).to.include('This seed passes if the test turns');
      expect([first.searches, second.searches]).to.deep.equal([atOnce.searches, 0]);
      expect(first.grade.labs).to.deep.equal(atOnce.grade.labs);
      expect(second.grade.labs).to.deep.equal(atOnce.grade.labs);
    });

    it('runs again in full if its seed ends differently later', async () => {
      const {explained} = results;
      const finishing = sinon.spy(putOff, 'withFullReport');
      sinon.stub(results, 'explained').callsFake((definition, outcome, options) => {
        const isFinishing = finishing.args.some(([, again]) => again.outcome === outcome);
        if (!isFinishing) return explained(definition, outcome, options);
        const failure = outcome.failure!;
        const parts = {...failure.parts, claim: 'Something else has happened.'};
        return Promise.resolve({...outcome, failure: {...failure, parts}});
      });
      const {labs} = await grader.grade(folder, LAB_5_AFTER_1);
      expect(finishing.callCount).to.be.above(0);
      expect(labs).to.deep.equal(atOnce.grade.labs);
    });
  });
});

describe('a failure after a broken earlier lab, in a lesser sandbox', () => {
  const grader = suiteGrader({atMost: 4});

  it('is searched at once, before the code can see a stand-in', async () => {
    const {grade, searches} =
      await countSearches(grader, solutionWith(grader, IGNORES_LENGTH), LAB_6_AFTER_5);
    expect(grade.sandbox.isSecure).to.equal(false);
    expect(searches).to.be.above(0);
  });
});
