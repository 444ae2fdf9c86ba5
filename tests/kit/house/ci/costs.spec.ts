/** The record of the spec files' costs, and the pieces that are cut by it. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {toKitPath} from '../../../../harness/parts/kit-files';
import {chooseSpecs} from '../../../../harness/runner/spec-choice';
import {
  COMMITTED_COSTS, describeDearestFiles, readCosts, recordCosts, writeCosts,
} from '../../../../harness/tools/spec-runner/spec-costs';
import type {SpecCosts} from '../../../../harness/tools/spec-runner/spec-costs';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../harness/system/temporary-folder';
import {cutIntoPieces, listJobs, listPiece, sumCpuSeconds} from './pieces';
import {refreshCosts} from './refresh-costs';

const LINT = 'tests/kit/house/lint.long.spec.ts';

function costs(secondsByFile: Readonly<Record<string, number>>): SpecCosts {
  return new Map(Object.entries(secondsByFile).map(([file, seconds]) => [file, {seconds}]));
}

describe('the record of costs', () => {
  let record: string;
  beforeEach(() => { record = path.join(makeTemporaryFolder('flotilla-costs-'), 'costs.json'); });
  afterEach(() => removeFolder(path.dirname(record)));

  it('keeps the figures of files that did not run', () => {
    recordCosts(costs({a: 1, b: 2}), record, {});
    recordCosts(costs({b: 3.14}), record, {});
    expect(readCosts(record)).to.deep.equal(costs({a: 1, b: 3.1}));
  });

  it('is not written by a run of another size, or by one without the kit\'s tests', () => {
    recordCosts(costs({a: 1}), record, {FULL_SIZE: '1'});
    recordCosts(costs({a: 1}), record, {ATTACKS: 'loops'});
    recordCosts(costs({}), record, {});
    expect(fs.existsSync(record)).to.equal(false);
  });

  it('counts as missing if it is damaged', () => {
    const texts = ['', '{"a": {', 'null', '[1]', '{"a": null}', '{"a": {"seconds": -1}}'];
    for (const text of [...texts, '{"a": {"seconds": 1, "cpuSeconds": "1"}}']) {
      fs.writeFileSync(record, text);
      recordCosts(costs({b: 2}), record, {});
      expect(readCosts(record), text).to.deep.equal(costs({b: 2}));
    }
  });

  it('refreshes the committed one, which loses the files that are gone', () => {
    const committed = `${record}.committed`;
    const own = toKitPath(__filename);
    writeCosts(committed, costs({[own]: 1, [LINT]: 2, gone: 3}));
    expect(() => refreshCosts(record, committed)).to.throw('missing or damaged');
    writeCosts(record, costs({[own]: 4}));
    refreshCosts(record, committed);
    expect(readCosts(committed)).to.deep.equal(costs({[own]: 4, [LINT]: 2}));
  });

  it('names the files that took longest', () => {
    const measured = new Map(costs({quick: 19, long: 20.4}));
    measured.set('longest', {seconds: 130.6, cpuSeconds: 70.2});
    expect(describeDearestFiles(measured)).to.deep.equal(
      ['Files that took longest:', '   131 s  longest (70 CPU s)', '    20 s  long']);
    expect(describeDearestFiles(costs({quick: 19}))).to.deep.equal([]);
  });
});

describe('the pieces of .ci/run', () => {
  it('have a committed record to go by', () => {
    expect(readCosts(COMMITTED_COSTS).size).to.be.above(0);
  });

  it('together have all work, once', () => {
    const {labs, kit} = chooseSpecs([], {withLong: true, withUsual: false});
    const whole = ['usual', 'versions', ...[...labs, ...kit].map(toKitPath)];
    const words = [1, 2].flatMap(piece => listPiece(piece, 2));
    expect(words.toSorted()).to.deep.equal(whole.toSorted());
  });

  it('cost about the same', () => {
    const jobs = [1, 1, 2, 2, 3, 9].map(cpuSeconds => ({words: [], cpuSeconds}));
    expect(cutIntoPieces(jobs, 2).map(sumCpuSeconds)).to.deep.equal([9, 9]);
  });

  it('go by CPU time where it is known', () => {
    const jobs = listJobs(new Map([[LINT, {seconds: 100, cpuSeconds: 7}]]));
    expect(jobs).to.deep.include({words: [LINT], cpuSeconds: 7});
  });
});
