/**
 * Folders of results from an earlier release: today's reports say the same of everybody.
 *
 * The release left its own reports beside its journals, and these are what is expected.
 */
import {expect} from 'chai';
import path from 'node:path';
import {computedOnce} from '../../../../harness/system/computed-once';
import {flotilla} from '../../cli/run-flotilla';
import type {Ran} from '../../cli/run-flotilla';
import {releasesWith, unpacked} from '../fixtures';
import {cellsIn, gradesIn} from '../former-reports';
import {lostFrom} from '../kept-fields';

for (const release of releasesWith('results')) {
  describe(`results of ${release}`, () => {
    const results = unpacked(release, 'results');
    const at = (name: string): string => path.join(results.folder, name);
    const merge = (from: string, ...words: readonly string[]): Ran =>
      flotilla(['grade', 'merge', at(from), '--out', at(`today-${from}`), '--plain', ...words]);
    const mergeClass = computedOnce(() => merge('class', '--compare', at('merged')));

    for (const [from, former] of [
      ['class', 'class'], ['shards', 'merged'], ['merged', 'merged'],
    ] as const) {
      it(`come to the same grades, read from ${from}/`, () => {
        const {code, err} = from === 'class' ? mergeClass() : merge(from);
        expect(code, err).to.equal(0);
        const before = gradesIn(at(former));
        const today = gradesIn(at(`today-${from}`));
        expect([...before.keys()]).to.have.length(6);
        expect([...today.keys()]).to.deep.equal([...before.keys()]);
        for (const [name, grade] of before) {
          expect(lostFrom(grade, today.get(name)), name).to.deep.equal([]);
        }
        expect(lostFrom(cellsIn(at(former)), cellsIn(at(`today-${from}`)))).to.deep.equal([]);
      });
    }

    it('say who was not graded yet when their run was killed', () => {
      const {code, out} = merge('killed');
      expect(code).to.equal(1);
      expect(out).to.match(/^Not graded yet: cleo.*, finn.*, gita.*, ida-damaged$/m);
      const totals = [...gradesIn(at('today-killed'))].map(([name, {total}]) => [name, total]);
      expect(Object.fromEntries(totals)).to.include({'ada-complete': 8, 'ben-untouched': 4.5});
    });

    it('can be compared with', () => {
      const {code, out} = mergeClass();
      expect(code).to.equal(0);
      const [, compared = ''] = out.split('Compared with before:');
      expect(compared.match(/^ {2}\S+ +[\d.]+ -> [\d.]+/gm)?.map(line => line.trim()))
        .to.deep.equal([
          'ada-complete  18 -> 110', 'ben-untouched  4.5 -> 4.5',
          'cleo-votes-for-everybody  18 -> 93.96', 'finn-does-not-compile  17 -> 17.64',
          'gita-log-only  5.75 -> 6.39',
        ]);
    });
  });
}
