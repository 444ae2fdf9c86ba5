/** A student's test file that uses mocha in every usual way. It must pass wherever it runs. */

export const MOCHA_FORMS = `import {expect} from 'chai';
import 'mocha';
import {afterEach, beforeEach, describe, it, it as check, suite, test, xit} from 'mocha';
import * as everything from 'mocha';
import byDefault from 'mocha';
import type {Context} from 'mocha';
const required = require('mocha') as typeof import('mocha');

const ran: string[] = [];
describe('imported', function () {
  this.timeout(60_000);
  everything.before(function (this: Context) { this['term'] = 2; });
  beforeEach(() => { ran.push('before each'); });
  afterEach(() => { ran.push('after each'); });
  it('by name', () => { expect(ran).to.deep.equal(['before each']); }).timeout(60_000);
  check('renamed', () => { expect(ran).to.include('after each'); });
  everything.it('as a namespace', () => {});
  byDefault.it('by default', () => {});
  required.it('by require', () => {});
  suite('suite', () => { test('test', () => {}); });
  context('context', () => {
    specify('has this', function () { expect(this['term']).to.equal(2); });
  });
  xit('is crossed out', () => { throw new Error('ran'); });
  it.skip('is skipped', () => { throw new Error('ran'); });
  it('skips itself', function () { this.skip(); });
  describe('skipped by its hook', () => {
    before(function () { this.skip(); });
    it('does not run', () => { throw new Error('ran'); });
  });
});
`;

export const MOCHA_FORMS_PASSED = 7;
export const MOCHA_FORMS_SKIPPED = 4;
