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
import type {Sample} from './named-first';

const SIZES_BY_LAB = {
  '0': 20, '1': 40, '2': 50, '6': 55, '7a': 35, '7b': 25, '7c': 55, '7d': 70, '8': 10, '9': 20,
  '10': 40, '11': 45,
};
const SAMPLES = bySize<readonly Sample[]>({
  usual: [['reference', '10', 0, 3]],
  full: [
    ...Object.entries(SIZES_BY_LAB).map(([lab, size]): Sample => ['reference', lab, 0, size]),
    ['seen', '6', 0, 60], ['seen', '7c', 0, 80], ['seen', '7d', 0, 20],
  ],
});
const LOOP_CPU_MS = 400;

describe('the weights of the clues', () => {
  it('favour code that few passing tests run, when they are fitted to mutants', async () => {
    const watchdog = Watchdog.start(LOOP_CPU_MS);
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
