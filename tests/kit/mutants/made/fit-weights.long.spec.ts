/**
 * The weights of the clues can be fitted again.
 *
 * With FULL_SIZE=1 it fits them to the development set, and writes them to build/weights.json.
 * Read next: fit-weights.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../../../harness/host/folders.js';
import {Watchdog} from '../../../../harness/host/watchdog';
import {IS_FULL_SIZE, bySize} from '../../full-size';
import {examplesIn, fitWeights} from './fit-weights';
import type {Example} from './fit-weights';
import type {Sample, Solution} from './named-first';

const SIZES: readonly (readonly [Solution, sizesByLab: Readonly<Record<string, number>>])[] = [
  ['reference', {
    '0': 15, '1': 50, '2': 40, '3': 15, '4': 10, '5': 15, '6': 75, '7a': 35, '7b': 20, '7c': 50,
    '7d': 60, '9': 25, '10': 25, '11': 25,
  }],
  ['written', {'6': 50, '7a': 25, '7c': 40, '7d': 35}],
  ['seen', {'6': 25, '7c': 30, '7d': 30}],
  ['layered', {'6': 50, '7c': 20, '7d': 20}],
];
const SAMPLES = bySize<readonly Sample[]>({
  usual: [['reference', '10', 0, 3]],
  full: SIZES.flatMap(([solution, sizesByLab]) =>
    Object.entries(sizesByLab).map(([lab, size]): Sample => [solution, lab, 0, size])),
});

describe('the weights of the clues', () => {
  it('favour code that few passing tests run, when they are fitted to mutants', async () => {
    const watchdog = Watchdog.start();
    const examples: Example[] = [];
    try {
      for (const sample of SAMPLES) examples.push(...await examplesIn(sample, watchdog));
    } finally {
      await watchdog?.stop();
    }
    const weights = fitWeights(examples);
    const saved = path.join(buildFolder, 'weights.json');
    if (IS_FULL_SIZE) fs.writeFileSync(saved, JSON.stringify(weights, null, 2));
    expect(weights.rareBlock).to.be.above(0);
  });
});
