/** Options of `flotilla test`: those that reach it, and those that npm took for its own. */
import {expect} from 'chai';
import {withSwallowed} from '../../../harness/cli/test';

const GIVEN = {
  all: true, rest: true, subject: 'mine', grep: 'a vote', seed: '3', seeds: '1-9', list: true,
  watch: true, trace: true, plain: true, verbose: true, bail: true,
};

describe('options of a test run', () => {
  it('are all there when they were given', () => {
    expect(withSwallowed(GIVEN)).to.deep.equal(GIVEN);
  });

  it('count also if npm kept them to itself', () => {
    const names = Object.keys(GIVEN).map(name => `npm_config_${name}`);
    const before = names.map(name => process.env[name]);
    for (const [name, value] of Object.entries(GIVEN)) {
      process.env[`npm_config_${name}`] = String(value);
    }
    const seen = withSwallowed({});
    names.forEach((name, n) => {
      if (before[n] === undefined) delete process.env[name];
      else process.env[name] = before[n];
    });
    expect(seen).to.deep.equal(GIVEN);
  });
});
