/** A result from one kind of sandbox never passes for that of another. */
import {expect} from 'chai';
import crypto from 'node:crypto';
import {keyOf} from '../../../../../harness/gradebook/grading/known';
import {sandboxLines} from '../../../../../harness/gradebook/grading/sandbox-tier';
import {placeName} from '../../../../../harness/grade/verdicts/names';
import {findLab} from '../../../../../harness/scenario/labs';

const WALLED = {tier: 4, wall: 'Deno 2.0.0', isSecure: true} as const;
const SANDBOXES = [
  {tier: 4, isSecure: false},
  WALLED,
  {...WALLED, tier: 3},
  {...WALLED, wall: 'Deno 2.0.1'},
  {...WALLED, isSecure: false},
] as const;
const BY = {kitDigest: 'kit', runDigest: 'run'};

describe('the wall', () => {
  it('is part of a grade\'s key, with its version and its security', () => {
    const keys = SANDBOXES.map(sandbox => keyOf('files', {...BY, ...sandbox}));
    expect(new Set(keys).size).to.equal(SANDBOXES.length);
  });

  it('is part of the names of cached verdicts', () => {
    const about = {rooms: 'kit', testsSeed: 1, texts: new Map<string, Buffer>()};
    const names = SANDBOXES.map(sandbox => placeName(findLab('1'), 'own', {...about, ...sandbox}));
    expect(new Set(names).size).to.equal(SANDBOXES.length);
  });

  it('leaves the keys of other sandboxes as journals have them', () => {
    const stored = crypto.hash('sha256', ['files', 'kit', 'run', 4].join('\0')).slice(0, 16);
    expect(keyOf('files', {...BY, ...SANDBOXES[0]})).to.equal(stored);
  });

  it('is announced without advice on better tiers', () => {
    expect(sandboxLines({...WALLED, name: 'confined', why: 'tiers 1 to 3 need Linux'}))
      .to.deep.equal(['Sandbox: tier 4, confined. Secure.']);
  });
});
