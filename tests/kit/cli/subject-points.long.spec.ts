/** The kit scores another folder by the default rules, as a students' copy does. */
import {expect} from 'chai';
import {copyOf, edit, flotilla} from './run-flotilla';

describe('test --subject in the kit', () => {
  let copy: ReturnType<typeof copyOf>;
  beforeEach(() => { copy = copyOf('reference'); });
  afterEach(() => copy.clean());
  const test = (lab: string): string =>
    flotilla(['test', lab, '--subject', copy.path, '--seeds', '1', '--plain']).out;

  it('caps a lab that can lose data, and says why', () => {
    edit(copy.path, 'log.ts', 'if (added.length === 0) return true;', '');
    expect(test('log')).to.include('5.6 of 8 points')
      .and.include('While lab 1 can lose data, it earns at most 70 % of its points.');
  });

  it('pays step points, and does not mention a cap that takes nothing', () => {
    // This follower never learns of a commit, which harms no data.
    edit(copy.path, 'commit.ts', 'Math.min(leaderCommit, ', 'Math.min(0, leaderCommit, ');
    expect(test('commit')).to.match(/The score of lab 4 includes [\d.]+ step points?\./)
      .and.not.include('70 %');
  });
});
