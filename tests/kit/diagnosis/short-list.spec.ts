/** Graded feedback names nobody if the evidence is weak. */
import {expect} from 'chai';
import type {SourceFunction} from '../../../harness/diagnosis/ranking/functions';
import {shortenList} from '../../../harness/diagnosis/ranking/short-list';

describe('the short list of a failure without a failed direct test', () => {
  const suspects = ['a', 'b', 'c', 'd'].map(name => ({name}) as SourceFunction);
  const inquiry = {otherFailures: [], isOfLab: () => true};

  for (const [leaderCount, names] of [[0, ''], [1, 'abc'], [3, 'abc'], [4, '']] as const) {
    it(`has ${names.length} suspects if ${leaderCount} lead the ranking`, () => {
      const ranking = {suspects, leaders: suspects.slice(0, leaderCount), hasThrown: false};
      const named = shortenList(suspects, ranking, inquiry).map(({name}) => name);
      expect(named.join('')).to.equal(names);
    });
  }
});
