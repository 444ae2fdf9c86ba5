/**
 * The kit's tables know every built-in of this Node.js.
 *
 * A new release of Node.js may fail this test, and then the tables need its additions. It counts as
 * a long test, so that such a release does not fail a user's `npm test`.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {POLYFILLS} from '../../../harness/host/newer-built-ins';
import {UNEVEN_FUNCTIONS} from '../../../harness/host/version-gaps';
import {listBuiltIns} from './built-in-names';

function inOwner(owner: string, names: readonly string[]): readonly string[] {
  return names.map(name => `${owner}.${name}`);
}

describe('a newer built-in', () => {
  it('is known to the kit, if this Node.js has it and Node.js 22.13 does not', () => {
    const file = path.join(__dirname, 'fixtures/node-22-built-ins.json');
    const ofNode22 = JSON.parse(fs.readFileSync(file, 'utf8')) as Record<string, string>;
    const known = new Set([
      ...Object.entries(ofNode22).flatMap(([owner, names]) => inOwner(owner, names.split(' '))),
      ...Object.entries(UNEVEN_FUNCTIONS).flatMap(([owner, rows]) =>
        inOwner(owner, Object.keys(rows))),
      ...POLYFILLS.keys(),
    ]);
    const here = Object.entries(listBuiltIns()).flatMap(([owner, names]) => inOwner(owner, names));
    expect(here.filter(name => !known.has(name))).to.deep.equal([]);
  });
});
