/**
 * `npm run check` finds nothing in the kit's code, tests too.
 *
 * Read next: lint/checks.ts.
 */
import {expect} from 'chai';
import {checkProjects, findDeadCode, lintKit, lintWithTypes} from './lint/checks';

describe('the kit\'s code', () => {
  it('keeps the rules of eslint.config.mjs', async () => {
    const output = await lintKit();
    expect(output === '', output).to.equal(true);
  });

  it('keeps the rules of .oxlintrc.json', async () => {
    const output = await lintWithTypes();
    expect(output === '', output).to.equal(true);
  });

  it('has no dead file or export', async () => {
    const output = await findDeadCode();
    expect(output === '', output).to.equal(true);
  });

  it('has no type error, with the skeleton and with the reference', async () => {
    const output = await checkProjects();
    expect(output === '', output).to.equal(true);
  });
});
