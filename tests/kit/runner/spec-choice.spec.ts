/** Which spec files each way to run the tests has. */
import {expect} from 'chai';
import path from 'node:path';
import {chooseSpecs} from '../../../harness/runner/spec-choice';
import type {ChosenSpecs} from '../../../harness/runner/spec-choice';
import {root} from '../../../harness/host/register.js';
import {findAllNamed} from '../../../harness/scenario/labs';
import {flotilla} from '../cli/run-flotilla';

const filesOf = ({labs, kit}: ChosenSpecs): readonly string[] =>
  [...labs, ...kit].map(file => path.relative(root, file).split(path.sep).join('/'));

describe('the choice of spec files', () => {
  const named = findAllNamed([]);

  it('adds the hidden tests of a named lab with --all, and has only those with --rest', () => {
    const count = (...words: readonly string[]): number =>
      Number(/^(\d+) tests/m.exec(flotilla(['test', '4', ...words, '--list']).out)?.[1]);
    const hidden = count('hidden');

    expect(count('--rest')).to.equal(hidden);
    expect(count('--all')).to.equal(count() + hidden);
  });

  it('runs each file once in a plain run and a run of the rest, and all of them with --all', () => {
    const plain = filesOf(chooseSpecs(named, {withLong: false}));
    const rest = filesOf(chooseSpecs(named, {withLong: true, withUsual: false}));
    const all = filesOf(chooseSpecs(named, {withLong: true}));

    expect([...plain, ...rest].sort()).to.deep.equal([...all].sort());
    expect(new Set(all).size).to.equal(all.length);
    expect(plain).to.include.members(
      ['tests/1-log/01-appending.spec.ts', 'tests/kit/runner/spec-choice.spec.ts']);
    expect(rest).to.include.members(
      ['tests/hidden/1-log/01-other-shapes.spec.ts', 'tests/kit/house/lint.long.spec.ts']);
  });
});
