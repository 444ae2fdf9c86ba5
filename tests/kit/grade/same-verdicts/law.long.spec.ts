/**
 * For imperfect submissions, each public test has the same verdict in each place that runs its lab.
 *
 * The law leaves out three things that users have:
 * - The recheck gives each server a process of its own in one case only. In the others they share.
 * - Home is the kit with `--subject`, and mostly with `--grep`. It is never a student's copy.
 * - The grader gets no hidden tests, although those help to choose the run that counts.
 * All places have this machine's language. host/globals/fixed-locale.spec.ts tries others.
 * Each run records its numbers in build/same-verdicts.json.
 * Read next: meant-differences.ts, which has the only exceptions.
 */
import {expect} from 'chai';
import path from 'node:path';
import {buildFolder} from '../../../../harness/host/folders.js';
import {writeSharedFile} from '../../../../harness/system/cache-file.js';
import {casesToTest} from '../../full-size';
import {compare, listPlaces} from './comparison';
import type {Comparison, Place, Results} from './comparison';
import {drawCode} from './drawn-code';
import {drawTests} from './drawn-tests';
import {HELPERS, MEANT, PROGRAMS, STORIES} from './other-files';
import {Places} from './places';
import type {Submission} from './submission';

const SEED = Number(process.env['VERDICTS_SEED'] ?? 1);

const KINDS = Object.entries({
  'own tests': drawTests(SEED),
  'helpers': HELPERS,
  'stories': STORIES,
  'programs': PROGRAMS,
  'meant differences': MEANT,
  'servers and models': drawCode(SEED),
});

function recordCounts(comparisons: readonly Comparison[]): void {
  const meant = Map.groupBy(comparisons.flatMap(comparison => comparison.meant), name => name);
  const counts = {
    seed: SEED,
    submissions: comparisons.length,
    pairsOfVerdicts: comparisons.reduce((sum, {pairCount}) => sum + pairCount, 0),
    unmeantDifferences: comparisons.flatMap(({unmeant}) => unmeant).length,
    meantDifferences: Object.fromEntries(meant.entries().map(([name, all]) => [name, all.length])),
  };
  writeSharedFile(path.join(buildFolder, 'same-verdicts.json'), JSON.stringify(counts, null, 2));
}

describe('public tests have the same verdicts in every place', () => {
  const places = new Places();
  const comparisons: Comparison[] = [];

  before(function open() {
    return places.open(this);
  });
  after(async () => {
    await places.close();
    recordCounts(comparisons);
  });

  async function expectSameVerdicts(submission: Submission): Promise<void> {
    const resultsByPlace = new Map<Place, Results>();
    for (const place of listPlaces(submission)) {
      resultsByPlace.set(place, await places.run(place, submission));
    }
    const comparison = compare(submission, resultsByPlace);
    comparisons.push(comparison);
    const {pairCount, meant, unmeant} = comparison;

    expect(unmeant.length, unmeant.join('\n')).to.equal(0);
    if (submission.shows === undefined) expect(pairCount, 'compared verdicts').to.be.above(0);
    else expect(meant).to.include(submission.shows);
    const isNoticed = [...resultsByPlace.values()]
      .some(results => results.values().some(({verdict}) => /failed|not written/.test(verdict)));
    expect(isNoticed, 'a test notices the flaw').to.equal(submission.isHarmless !== true);
  }

  for (const [kind, full] of KINDS) {
    describe(`with ${kind}`, () => {
      for (const submission of casesToTest({usual: full.slice(0, 1), full})) {
        it(`if lab ${submission.unit} ${submission.title}`, () => expectSameVerdicts(submission));
      }
    });
  }
});
