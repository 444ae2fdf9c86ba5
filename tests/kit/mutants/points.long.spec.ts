/** `mutants --points`: its table, its goals, and a small sample that really runs. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {measureMutants, mutantsNamed} from '../../../harness/tools/mutant-points';
import {harmlessResults, judgeGoals, pointsTable} from '../../../harness/tools/points-table';
import type {MutantRow} from '../../../harness/tools/points-table';
import {allMutants} from './lay-over';

function row(id: string, figures: Partial<MutantRow>): MutantRow {
  return {lab: '3', id, file: 'terms.ts', isInSample: true, ...figures};
}

describe('the points that mutants keep', () => {
  const capped = row('capped', {harms: 'data', isInSample: false, safetyBroken: ['one-vote']});
  const slips = Array.from({length: 19}, (_, n) => row(`slip-${n}`, {harms: 'nothing', kept: 0.9}));
  const costly = row('costly', {harms: 'nothing', kept: 0.5, failedByRule: {'a-rule': ['a', 'b']}});

  it('are a row for each lab, with medians from the sample alone', () => {
    expect(pointsTable([
      row('late', {lab: '10', harms: 'progress', kept: 0.8}), capped, costly, slips[0]!,
      row('low', {harms: 'data', kept: 0.2}),
      row('uncapped', {harms: 'data', kept: 0.6, isInSample: false}),
    ]).slice(2)).to.deep.equal([
      '| 3 | 3 | 20 % | 70 % | 0 | - | 2 | 70 % | 1 |',
      '| 10 | 0 | - | - | 1 | 80 % | 0 | - | 0 |',
      '| all | 3 | 20 % | 70 % | 1 | 80 % | 2 | 70 % | 1 |',
    ]);
  });

  it('fail by one harmful mutant above the cap, and leave costly slips to the baseline', () => {
    expect(judgeGoals([capped, ...slips, costly]).isMet).to.equal(true);
    expect(harmlessResults([capped, slips[0]!, costly]))
      .to.deep.equal({'3/slip-0': 'hit', '3/costly': 'miss'});
    expect(judgeGoals([row('escapes', {harms: 'data', kept: 0.71})]).isMet).to.equal(false);
    expect(judgeGoals([costly]).lines).to.include('  lab 3, costly: 50 %. It breaks a-rule in 2.');
  });

  it('fail by one mutant that has the cap but not the label', () => {
    const marked = row('marked', {harms: 'progress', kept: 0.7, safetyBroken: ['one-vote']});
    const {isMet, lines} = judgeGoals([capped, marked]);
    expect(isMet).to.equal(false);
    expect(lines).to.include('  lab 3, marked: one-vote. Its "harms" or the rule is wrong.');
  });

  it('are searched for the cap outside the sample too', async () => {
    const mutants = allMutants().filter(({id}) => ['T-both-go', 'X-visits-twice'].includes(id))
      .map(mutant => ({...mutant, harms: 'progress' as const}));
    const [, skipped] = await measureMutants(mutants, {sample: '2'});
    expect(skipped).to.deep.include({isInSample: false, safetyBroken: ['one-road-has-red']});
  });

  describe('are capped, without a run of all tests,', () => {
    const labsById = {
      'direct-compares-only-1000-entries-of-a-request': '1',
      'direct-copies-a-duplicate-only-when-it-arrives': '2',
      'direct-votes-for-a-second-candidate': '5',
      'direct-looks-keys-up-in-a-plain-object-after-a-restore': '7c',
      'd-keeps-an-input': '7d',
      // Each of these resembles a harmless variant, so a relaxed rule would free it first.
      'decoders-share-their-place': '2',
      'decoders-share-what-they-skip': '2',
      'stores-in-the-old-term': '3',
      'leader-forgets-its-vote': '5',
      'forgets-its-vote-at-a-stale-log': '5',
      'wins-at-once-with-half': '5',
      'claims-a-later-term-and-one-less': '5',
      'd-answers-the-latest-call': '7d',
      'd-drops-messages-and-answers-early': '7d',
      'G-gives-its-sessions-away': '11',
      'M-says-nothing-before': '11',
      'M-moves-all': '11',
      'M-moves-for-its-own-number': '11',
      'M-freezes-at-the-new-group': '11',
    };
    for (const [id, lab] of Object.entries(labsById)) {
      it(`for ${id} in lab ${lab}`, async () => {
        const mutants = mutantsNamed([lab]).filter(mutant => mutant.id === id);
        const [measured] = await measureMutants(mutants, {capOnly: true});
        expect(measured?.safetyBroken).to.have.lengthOf(1);
        expect(measured).not.to.have.property('kept');
      });
    }
  });

  describe('in lab 0', () => {
    const mutants = allMutants().filter(({id}) => ['T-both-go', 'X-visits-twice'].includes(id));
    let json = '';
    before(() => {
      json = path.join(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-points-')), 'rows.jsonl');
    });
    after(() => removeFolder(path.dirname(json)));

    it('follow the harm, and are read from the file the second time', async () => {
      const rows = await measureMutants(mutants, {json});
      const [harmless, harmful] = rows;
      expect(harmless?.kept).to.be.within(0.85, 0.999);
      expect(harmful?.kept).to.be.at.most(0.7);
      expect(harmful?.safetyBroken).to.deep.equal(['one-road-has-red']);
      expect(harmful?.referenceCpuSeconds).to.be.above(0);
      const saved = fs.readFileSync(json, 'utf8');
      expect(await measureMutants(mutants, {json})).to.deep.equal(rows);
      expect(fs.readFileSync(json, 'utf8')).to.equal(saved);
    });

    it('are not measured with a bad sample, or into a file that holds something else', async () => {
      const refusal = (options: {sample?: string; json?: string}): Promise<unknown> =>
        measureMutants(mutants, options).catch((error: Error) => `${error.name} ${error.message}`);
      expect(await refusal({sample: '0'})).to.match(/^WrongUse --sample takes a whole number/);
      fs.writeFileSync(json, '{"name": "flotilla"}\n');
      expect(await refusal({json})).to.match(/^WrongUse .* does not hold figures/);
      expect(fs.readFileSync(json, 'utf8')).to.equal('{"name": "flotilla"}\n');
    });
  });
});
