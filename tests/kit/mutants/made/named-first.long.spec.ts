/**
 * A run names the function with the mistake.
 *
 * `MUTANTS=all npx mocha --timeout 0` with this file tries the sample of docs/figures.md, and
 * leaves what it found in build/named-first.json.
 * Read next: named-first.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../../../harness/host/folders.js';
import {nameFirst} from './named-first';
import type {Sample} from './named-first';

const isWhole = process.env['MUTANTS'] === 'all';

/** Lab 8 has no mutants beside those that the weights were fitted to. */
const WHOLE: readonly Sample[] = [
  ['0', 40, 20], ['1', 50, 30], ['2', 70, 30], ['3', 50, 30], ['4', 20, 28], ['5', 40, 30],
  ['6', 55, 25], ['7a', 35, 35], ['7b', 40, 20], ['7c', 55, 25], ['7d', 70, 30], ['8', 0, 26],
  ['9', 40, 30], ['10', 40, 30], ['11', 70, 30],
];
const FEW: readonly Sample[] = [['3', 50, 1], ['4', 20, 1], ['5', 40, 1], ['9', 40, 2]];

describe('the function to fix first', () => {
  it('is the one with the mistake', async () => {
    const found = await nameFirst(isWhole ? WHOLE : FEW);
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
