/**
 * How many failures are told in full, and how the rest.
 *
 * Read next: harness/report/told-failures.ts.
 */
import {expect} from 'chai';
import type {NumberedFailure} from '../../../harness/report/failures-alike';
import {PLAIN} from '../../../harness/report/look';
import {fixFirstLines, toldFailures} from '../../../harness/report/told-failures';
import type {FixFirst} from '../../../harness/scenario/fix-first';
import {findNamed} from '../../../harness/scenario/labs';
import {failed} from './trace-builder';

const OPTIONS = {...PLAIN, write: () => undefined};
const PLACE = 'vote (skeleton/election.ts:12)';

function failures(count: number): readonly NumberedFailure[] {
  const found = ['a role', 'a term', 'no vote', 'a log', 'no leader', 'two leaders'];
  return found.slice(0, count).map((what, n) => ({
    number: n + 1, result: {
      ...failed({kind: 'contract', claim: `S1 has ${what} - it is wrong.`}), name: what,
    },
  }));
}

function through(all: readonly NumberedFailure[], ...numbers: readonly number[]): FixFirst {
  return {
    kind: 'function', place: PLACE, failures: all.length,
    through: numbers.map(number => all[number - 1]!.result!),
  };
}

describe('failures of a run', () => {
  it('are told in full up to the third, and then in a line each', () => {
    const told = toldFailures(failures(6), OPTIONS);
    expect(told).to.have.lengthOf(4);
    expect(told[3]).to.deep.equal([
      '  3 other failures, in a line each:',
      '    4) S1 has a log - it is wrong.',
      '    5) S1 has no leader - it is wrong.',
      '    6) S1 has two leaders - it is wrong.',
      '  To read one in full: npm test -- log --grep "a title"',
    ].map((line, n) => n === 4 ? told[3]!.at(-1) : line));
    expect(told[3]!.at(-1)).to.match(/^ {2}To read one in full: npm test -- \S+ --grep ".+"$/);
  });

  it('are one, if they ran through the function to mend', () => {
    const all = failures(6);
    const told = toldFailures(all, OPTIONS, through(all, 1, 3, 4, 5));
    const text = told.flat().join('\n');
    expect(told.filter(({length}) => length > 0)).to.have.lengthOf(3);
    expect(text).to.include('3 more fail where vote ran:\n       3) S1 has no vote');
    expect(text).to.not.include('in a line each');
  });

  it('include one that was not repeated, if its stack shows that function', () => {
    const thrownIn = (frame: string): NumberedFailure => ({
      number: 2, result: failed({kind: 'contract', claim: 'A voter threw.', stack: [frame]}),
    });
    const countTold = (frame: string): number => {
      const all = [...failures(1), thrownIn(frame)];
      return toldFailures(all, OPTIONS, through(all, 1)).filter(({length}) => length > 0).length;
    };
    expect(countTold('vote (skeleton/election.ts:15)')).to.equal(1);
    expect(countTold('Voter.vote (skeleton/election.ts:15)')).to.equal(1);
    expect(countTold('vote (skeleton/terms.ts:15)')).to.equal(2);
    expect(countTold('devote (skeleton/election.ts:15)')).to.equal(2);
  });

  it('show under Code how the function to fix is reached', () => {
    const [caller, other] = ['tally (skeleton/election.ts:40)', 'stand (skeleton/election.ts:60)'];
    const told = (places: readonly string[], isUnsure = false): string => {
      const all = [{number: 1, result: failed({kind: 'contract', claim: 'S1 lost.', places})}];
      const found = {...through(all, 1), callers: [caller], isUnsure};
      return toldFailures(all, OPTIONS, found).flat().join('\n');
    };
    expect(told([other, caller])).to.include(`${caller}, which uses vote (line 12)\n`);
    for (const text of [told([other]), told([caller, PLACE]), told([caller], true)]) {
      expect(text).to.not.include('which uses');
    }
  });

  it('are all told where they are no scenarios', () => {
    const tests = [1, 2, 3, 4, 5].map(number => ({
      number, test: {path: ['the kit'], title: `test ${number}`, state: 'failed' as const},
    }));
    expect(toldFailures(tests, OPTIONS).filter(({length}) => length > 0)).to.have.lengthOf(5);
  });
});

describe('the last word of a run', () => {
  it('names the function, and how many failed tests ran it', () => {
    const all = failures(3);
    expect(fixFirstLines(through(all, 1, 2), PLAIN)).to.deep.equal(
      [
        `Fix first: ${PLACE}. 2 of the 3 failed tests ran this function. The other one has ` +
        'another cause.',
      ]);
    expect(fixFirstLines(through(all, 1, 2, 3), PLAIN)).to.deep.equal(
      [`Fix first: ${PLACE}. All 3 failed tests ran this function.`]);
    expect(fixFirstLines(undefined, PLAIN)).to.deep.equal([]);
  });

  it('names further suspects, and keeps failures apart if most tests run the function', () => {
    const all = failures(3);
    const other = 'count (skeleton/election.ts:40)';
    const found = {...through(all, 1, 2, 3), isRunByMost: true, otherPlaces: [other]};
    expect(fixFirstLines(found, PLAIN))
      .to.deep.equal([`Fix first: ${PLACE}.`, `Or else:   ${other}`]);
    expect(toldFailures(all, OPTIONS, found).filter(({length}) => length > 0)).to.have.length(3);
  });

  it('only lists the suspects if none of them is likely enough', () => {
    const all = failures(3);
    const other = 'count (skeleton/election.ts:40)';
    const found = {...through(all, 1, 2, 3), isUnsure: true, otherPlaces: [other]};
    expect(fixFirstLines(found, PLAIN))
      .to.deep.equal([`Suspects:  ${PLACE}`, `           ${other}`]);
    expect(toldFailures(all, OPTIONS, found).filter(({length}) => length > 0)).to.have.length(3);
  });

  it('names an earlier part, also before the failures', () => {
    const line = 'Fix lab 7b first: it fails too (npm test -- snapshots).';
    const found = {kind: 'earlier lab', ...findNamed('7b')} as const;
    expect(fixFirstLines(found, PLAIN)).to.deep.equal([line]);
    expect(toldFailures(failures(1), OPTIONS, found)[0]).to.deep.equal([line]);
  });
});
