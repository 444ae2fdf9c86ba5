/** Direct tests help the grader to name a function, and change nothing else. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {root} from '../../../../harness/host/register.js';
import {
  listDirectTests, withDirectTests,
} from '../../../../harness/grade/engine/direct-stage';
import {findSandbox} from '../../../../harness/grade/sandbox/sandbox';
import {Stage} from '../../../../harness/grade/sandbox/stage';
import type {LabGrade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {findMistakes} from '../../../../harness/gradebook/points/own-mistakes';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {findLab} from '../../../../harness/scenario/labs';
import {runSeed} from '../../../../harness/scenario/run';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {suiteGrader} from './suite-grader';

const policy = {...DEFAULT_POLICY, seeds: 1, hiddenSeeds: {count: 0, secret: ''}};
const EARLIER_FILES = ['log.ts', 'network.ts', 'framing.ts', 'terms.ts', 'replication.ts'];
const GRADED = ['empty', 'asynchronous', 'terms-1', 'learn-1', 'learn-12'];

describe('direct tests in the grader', () => {
  const grader = suiteGrader();
  let withoutThem: LabGrade;

  /** The follower's commitIndex can fall. Only direct tests have the four servers for `fault`. */
  async function gradeWith(fault = ''): Promise<LabGrade> {
    const folder = grader.newFolder();
    const commit = readKitFile('reference/commit.ts')
      .replace('Math.max(state.commitIndex, ', '(')
      .replace(/^export function advanceCommitIndex.*/m,
        `$& if (server.servers.length === 4) { ${fault} }`);
    writeFilesInto(folder, EARLIER_FILES.map(name => [name, readKitFile(`reference/${name}`)]));
    writeFilesInto(folder, [['commit.ts', commit]]);
    const lab = findLab('4');
    const only = [...GRADED, ...listDirectTests(lab, undefined).map(({name}) => name)];
    return (await grader.grade(folder, {labs: [lab], policy, only, hasOneSeed: true})).labs[0]!;
  }

  function summarize(lab: LabGrade): unknown {
    const verdicts = lab.scenarios.map(({verdict}) => verdict);
    return {verdicts, points: lab.points, mistakes: findMistakes(lab).map(({id}) => id)};
  }

  before(async () => {
    sinon.stub(Stage.prototype, 'withGuestPackage').throws();
    withoutThem = await gradeWith().finally(() => sinon.restore());
  });

  it('put the faulty function first', async () => {
    const lab = await gradeWith();
    expect(lab.fixFirst?.place).to.include('learnCommitIndex');
    expect(summarize(lab)).to.deep.equal(summarize(withoutThem));
  });

  it('name the functions of two mistakes', async () => {
    const {place, otherPlaces = []} = (await gradeWith('throw new Error();')).fixFirst!;
    expect([place, ...otherPlaces].join())
      .to.include('advanceCommitIndex').and.include('learnCommitIndex');
  });

  it('change no result if they loop', async () => {
    const lab = await gradeWith('for (;;);');
    expect(summarize(lab)).to.deep.equal(summarize(withoutThem));
    expect(lab.fixFirst?.place).to.include('advanceCommitIndex');
  });

  it('are ignored if they end their process', async () => {
    const lab = await gradeWith('const all = []; for (;;) all.push(new Array(1e7).fill(0.5));');
    expect(summarize(lab)).to.deep.equal(summarize(withoutThem));
    expect(lab.fixFirst).to.be.an('object').and.deep.equal(withoutThem.fixFirst);
  });

  it('are ignored if their search takes too long', async () => {
    const clock = require('../../../../harness/host/limits/awake-clock') as
      typeof import('../../../../harness/host/limits/awake-clock');
    // Other limits are a minute long too.
    const endsSearch = sinon.match((expire: unknown) => String(expire).includes('the search took'));
    const limit = sinon.stub(clock, 'startLimit').callThrough()
      .withArgs(60_000, endsSearch).callsFake((_limitMs, expire) => {
        expire();
        return () => undefined;
      });
    const lab = await gradeWith('throw new Error();').finally(() => sinon.restore());
    expect(limit.callCount).to.equal(1);
    expect(summarize(lab)).to.deep.equal(summarize(withoutThem));
    expect(lab.fixFirst).to.deep.equal(withoutThem.fixFirst);
  });
});

describe('the stage of direct tests', () => {
  const listFiles = ({equipment}: Stage): string[] =>
    fs.readdirSync(equipment.packages.kit, {recursive: true, encoding: 'utf8'})
      .filter(name => path.extname(name) !== '')
      .map(name => name.replaceAll(path.sep, '/'));

  it('adds only their own files, and runs them where nothing can be mounted', async () => {
    const sandbox = await findSandbox({slot: 0, atMost: 3, usesDeno: true});
    try {
      const stage = await sandbox.open(path.join(root, 'reference'));
      await stage.compile();
      const tests = listDirectTests(findLab('4'), undefined);
      const sideStage = withDirectTests(stage, tests);
      const usual = new Set(listFiles(stage));
      expect(listFiles(sideStage).filter(name => !usual.has(name)))
        .to.have.members(['tests/4-commit/direct/commit.js', 'tests/4-commit/direct/commit.ts']);
      const {outcome} =
        await runSeed(tests[0]!, {subject: stage.subject, host: sideStage.newHost(), seed: 1});
      expect(outcome.verdict).to.equal('passed');
    } finally {
      await sandbox.close();
    }
  });
});
