/** The kit's main job gives the same results in all surroundings of the table. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {sandboxReport} from '../../../harness/gradebook/grading/sandbox-tier';
import {isRoot} from '../../../harness/grade/sandbox/place';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../harness/system/temporary-folder';
import {casesToTest} from '../full-size';
import {skipBecause} from '../skip';
import {canUnshare, Machine, shareTools} from './machine';
import type {Tools} from './machine';
import {doMainJob, gradeAgain, LAB} from './main-job';
import type {DoneJob, JobResults} from './main-job';
import {combine, differsOnlyInSandbox, MACHINES, PLAIN, SURROUNDINGS} from './table';
import type {SurroundingsName} from './table';

const ALL_NAMES = Object.keys(SURROUNDINGS) as SurroundingsName[];

describe('the main job', () => {
  let folder = '';
  let tools: Tools;
  let plainMachine: Machine;
  let plain: JobResults;
  /** Only root with bubblewrap can have every tier. Others get the next one that they can have. */
  let hasAllTiers = false;

  function makeTop(): string {
    const top = fs.mkdtempSync(path.join(folder, 'machine-'));
    fs.chmodSync(top, 0o755);
    return top;
  }

  function doJobIn(names: readonly SurroundingsName[]): DoneJob {
    if (differsOnlyInSandbox(names)) return gradeAgain(plainMachine, plain, combine(names));
    const top = makeTop();
    const job = doMainJob(new Machine(top, combine(names), tools));
    removeFolder(top);
    return job;
  }

  function expectTier({tier}: DoneJob, names: readonly SurroundingsName[]): void {
    const wanted = combine(names).tier;
    if (hasAllTiers && wanted !== undefined) expect(tier).to.equal(wanted);
  }

  before(async () => {
    hasAllTiers = isRoot() && (await sandboxReport({require: false})).tier === 1;
    folder = makeTemporaryFolder('flotilla-surroundings-');
    fs.chmodSync(folder, 0o755);
    tools = shareTools(folder);
    plainMachine = new Machine(makeTop(), combine([PLAIN]), tools);
    const job = doMainJob(plainMachine);
    expectTier(job, [PLAIN]);
    plain = job.results;
  });
  after(() => removeFolder(folder));

  it('finds the mistake and the late day in plain surroundings', () => {
    const {release, testReport, handInReport, grade} = plain;
    expect(release).to.include.keys(`student-kit/skeleton/${LAB.mistake.file}`);
    const advice = testReport.find(line => /^(Fix first|Suspects|Guesses):/.test(line));
    expect(advice).to.include(LAB.mistake.file);
    expect(handInReport.join('\n')).to.include(grade.labs[0]?.checksum);
    expect(grade.labs[0]?.points).to.be.above(LAB.points / 3).and.below(LAB.points);
    expect(grade.late.map(({points}) => points)).to.deep.equal([LAB.points / 10]);
    expect([...grade.slips, ...grade.typeErrors]).to.deep.equal([]);
  });

  it('meets every row of the table in the usual run', () => {
    expect([...new Set([PLAIN, ...Object.values(MACHINES).flat()])]).to.have.members(ALL_NAMES);
  });

  const machines = Object.entries(MACHINES);
  const rows = ALL_NAMES.filter(name => name !== PLAIN).map(name => [name, [name]] as const);
  const cases = casesToTest<readonly [string, readonly SurroundingsName[]]>(
    {usual: machines, full: [...machines, ...rows]});
  for (const [title, names] of cases) {
    it(`gives the same results with ${title}`, function (this: Mocha.Context) {
      if (combine(names).isFirstProcess === true && !canUnshare()) {
        skipBecause(this, 'needs root and namespaces');
      }
      const job = doJobIn(names);
      expectTier(job, names);
      // Mocha shows no difference between large values, so each part is compared alone.
      for (const part of ['release', 'testReport', 'handInReport', 'grade'] as const) {
        expect(job.results[part], part).to.deep.equal(plain[part]);
      }
    });
  }
});
