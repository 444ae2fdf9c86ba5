/**
 * A run of labs 3 to 5 names the function with the mistake.
 *
 * `MUTANTS=all npx mocha --timeout 0` with this file tries all of them, for docs/figures.md, and
 * leaves what it found in build/named-first.json.
 * Read next: named-first.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../../../harness/host/folders.js';
import {nameFirst} from './named-first';

const isWhole = process.env['MUTANTS'] === 'all';
const most = isWhole ? Infinity : 2;

describe('the function to fix first', () => {
  it('is the one with the mistake', async () => {
    const found = await nameFirst([3, 4, 5], most);
    const file = path.join(buildFolder, 'named-first.json');
    if (isWhole) fs.writeFileSync(file, JSON.stringify(found));
    const sum = (count: (one: typeof found[number]) => number): number =>
      found.reduce((all, one) => all + count(one), 0);
    const [caught, named, right] = [sum(one => one.caught), sum(one => one.named),
      sum(one => one.right)];

    expect(right, found.flatMap(({wrong}) => wrong).join('\n')).to.be.at.least(0.97 * named);
    expect(named).to.be.at.least(0.9 * caught);
  });
});
