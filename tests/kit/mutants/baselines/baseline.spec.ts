/** A figure fails only if it is clearly below its baseline, and its sample stays the same. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {Baseline} from './baseline';
import type {CaseResult, ResultsByCase} from './baseline';

/** The first cases are the hits. */
function makeResults(hits: number, size: number, prefix = 'case'): ResultsByCase {
  const results: Record<string, CaseResult> = {};
  for (let n = 0; n < size; n++) results[`${prefix} ${n}`] = n < hits ? 'hit' : 'miss';
  return results;
}

describe('a baseline', () => {
  let file = '';
  beforeEach(() => {
    file = path.join(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-baseline-')), 'all.json');
    fs.writeFileSync(file, '{}');
  });
  afterEach(() => removeFolder(path.dirname(file)));

  function record(results: ResultsByCase, {figure = 'Caught', isSelection = false} = {}): Baseline {
    new Baseline(figure, {file, isRecording: true}).judge(results, {isSelection});
    return new Baseline(figure, {file, isRecording: false});
  }

  for (const [hits, size, hitsMin] of [[73, 83, 70], [50, 100, 45], [12, 12, 11]] as const) {
    it(`of ${hits} in ${size} allows ${hitsMin} or more`, () => {
      const baseline = record(makeResults(hits, size));
      for (let now = 0; now <= size; now++) {
        expect(baseline.judge(makeResults(now, size)).holds, String(now)).to.equal(now >= hitsMin);
      }
    });
  }

  it('prints the figure, and names the cases that were lost', () => {
    expect(record(makeResults(9, 10)).judge(makeResults(8, 10)).report.split('\n')).to.deep.equal([
      'Caught: 8 of 10.',
      'On 10 recorded cases: 8 now, 9 in the baseline, 8 needed.',
      '  lost: case 8',
    ]);
  });

  it('is neither failed nor saved by new cases', () => {
    const baseline = record(makeResults(9, 10));
    const withMisses = {...makeResults(9, 10), ...makeResults(0, 50, 'new')};
    const withHits = {...makeResults(5, 10), ...makeResults(50, 50, 'new')};
    expect(baseline.judge(withMisses).holds).to.equal(true);
    expect(baseline.judge(withHits).holds).to.equal(false);
  });

  it('needs half of its cases, except in a selection', () => {
    const baseline = record(makeResults(10, 10));
    const fourCounted: ResultsByCase = {...makeResults(5, 5), 'case 0': 'uncounted'};
    expect(baseline.judge(makeResults(5, 5)).holds).to.equal(true);
    expect(baseline.judge(fourCounted).holds).to.equal(false);
    expect(baseline.judge(fourCounted, {isSelection: true}).holds).to.equal(true);
    expect(baseline.judge(makeResults(1, 4), {isSelection: true}).holds).to.equal(false);
  });

  it('must have been recorded, except for a selection', () => {
    const baseline = new Baseline('Renamed', {file, isRecording: false});
    expect(baseline.judge(makeResults(3, 3)).holds).to.equal(false);
    expect(baseline.judge(makeResults(3, 3), {isSelection: true}).holds).to.equal(true);
  });

  it('keeps its sample in any order of candidates, and replaces only cases that are gone', () => {
    const baseline = record({a: 'hit', b: 'miss', c: 'uncounted'});
    expect(baseline.sample([...'xcybza'], 3, String)).to.have.members([...'abc']);
    expect(baseline.sample([...'xcyza'], 3, String)).to.have.members([...'axc']);
  });

  it('is extended by a selection and replaced by a whole run, and leaves others alone', () => {
    const other = record({x: 'hit'}, {figure: 'Other'});
    record({a: 'hit'});
    expect(record({b: 'miss'}, {isSelection: true}).recordedResults()).to.have.keys('a', 'b');
    expect(record({c: 'hit'}).recordedResults()).to.have.keys('c');
    expect(other.recordedResults()).to.deep.equal({x: 'hit'});
  });
});
