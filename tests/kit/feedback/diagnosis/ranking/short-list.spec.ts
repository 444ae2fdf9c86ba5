/** Graded feedback names nobody if the evidence is weak. */
import {expect} from 'chai';
import type {SourceFunction} from '../../../../../harness/feedback/diagnosis/ranking/functions';
import {shortenList} from '../../../../../harness/feedback/diagnosis/ranking/short-list';

function makeFunction(name: string, callees: SourceFunction[] = []): SourceFunction {
  return {name, callees, file: 'skeleton/a.ts', line: 1, linesByMark: new Map()};
}

describe('the short list of a function with a helper', () => {
  const [helper, asked, other] = ['helper', 'asked', 'other'].map(name => makeFunction(name));
  const tested = makeFunction('tested', [asked!, helper!]);
  const inquiry = {
    otherFailures: [{directFailure: {functions: ['a.tested']}} as never],
    isOfLab: () => true, isHelper: (known: SourceFunction) => known === helper,
  };
  const shorten = (...listed: SourceFunction[]): string => {
    const suspects = [tested, other!, asked!, helper!];
    const ranking = {suspects, leaders: listed, hasThrown: false};
    return shortenList(listed, ranking, inquiry).map(({name}) => name).join(' ');
  };

  it('has the helper too, but no function that a step asks for', () => {
    expect(shorten(tested)).to.equal('tested helper');
  });

  it('begins with the helper if the ranking does', () => {
    expect(shorten(other!, helper!, tested)).to.equal('helper tested other');
  });
});

describe('the short list of a failure without a failed direct test', () => {
  const suspects = ['a', 'b', 'c', 'd'].map(name => makeFunction(name));
  const inquiry = {otherFailures: [], isOfLab: () => true, isHelper: () => false};

  for (const [leaderCount, names] of [[0, ''], [1, 'abc'], [3, 'abc'], [4, '']] as const) {
    it(`has ${names.length} suspects if ${leaderCount} lead the ranking`, () => {
      const ranking = {suspects, leaders: suspects.slice(0, leaderCount), hasThrown: false};
      const named = shortenList(suspects, ranking, inquiry).map(({name}) => name);
      expect(named.join('')).to.equal(names);
    });
  }
});
