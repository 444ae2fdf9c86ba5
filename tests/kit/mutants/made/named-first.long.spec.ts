/**
 * A run names the function with the mistake.
 *
 * With FULL_SIZE=1 it runs the samples of docs/figures.md, and writes the rows of that table to
 * build/named-first.md. Nobody may tune "Fix first" on the mutants of the held-out solution.
 * The other samples have been used to find faults.
 * Read next: named-first.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../../../harness/host/folders.js';
import {Watchdog} from '../../../../harness/host/watchdog';
import {IS_FULL_SIZE, casesToTest} from '../../full-size';
import {fixFirstFor, fixFirstInStep, nameFirst} from './named-first';
import type {Named, Sample} from './named-first';

/** A sample, and how many of its mutants have the right function in the first place today. */
type Row = readonly [...Sample, rightMin: number];

/** Lab 8 is missing, because all its mutants were used for development. */
const OF_REFERENCE = [
  ['0', 50, 30, 30], ['1', 70, 25, 25], ['2', 90, 25, 23], ['3', 65, 15, 15],
  ['4', 20, 15, 15], ['5', 40, 15, 15], ['6', 75, 30, 29], ['7a', 35, 26, 12],
  ['7b', 55, 20, 20], ['7c', 75, 30, 29], ['7d', 90, 30, 30], ['9', 40, 15, 15],
  ['10', 60, 25, 23], ['11', 70, 30, 30],
] as const;
const OF_UNSEEN = [
  ['6', 0, 30, 27], ['7a', 0, 15, 15], ['7c', 0, 30, 24], ['7d', 0, 30, 27], ['11', 0, 20, 18],
] as const;
const OF_LAYERED = [['6', 50, 30, 26], ['7c', 20, 25, 23], ['7d', 20, 25, 19]] as const;
const OF_HELD_OUT =
  [['6', 0, 30, 22], ['7a', 0, 10, 3], ['7c', 0, 30, 25], ['7d', 0, 30, 28]] as const;
const ROWS = casesToTest<Row>({
  usual: [
    ['reference', '9', 0, 2, 2], ['reference', '7d', 114, 1, 1], ['unseen', '7d', 0, 1, 1],
    ['written', '7d', 0, 1, 1],
  ],
  full: [
    ...OF_REFERENCE.map((row): Row => ['reference', ...row]),
    ...OF_UNSEEN.map((row): Row => ['unseen', ...row]),
    ...OF_LAYERED.map((row): Row => ['layered', ...row]),
    ...OF_HELD_OUT.map((row): Row => ['held-out', ...row]),
  ],
});
/** "Fix first" gets only the tests of the page's first `--grep` command that fails. */
const STEP_ROWS = casesToTest<Row>({
  usual: [],
  full: [
    ['held-out', '6', 0, 30, 19], ['held-out', '7c', 0, 30, 25], ['held-out', '7d', 0, 30, 27],
  ],
});

describe('the function to fix first', () => {
  const foundByRow = new Map<string, readonly Named[]>();
  let watchdog: Watchdog | undefined;
  before(() => { watchdog = Watchdog.start(); });
  after(() => watchdog?.stop());

  const modes = [['', ROWS, fixFirstFor], [' in one step', STEP_ROWS, fixFirstInStep]] as const;
  for (const [scope, rows, fixFirst] of modes) {
    for (const [solution, lab, skipped, size, rightMin] of rows) {
      it(`has the mistake in lab ${lab} of the ${solution} solution${scope}.`, async () => {
        const found = await nameFirst([solution, lab, skipped, size], watchdog, fixFirst);
        foundByRow.set(`${solution}${scope} | ${lab}`, found);
        if (IS_FULL_SIZE) writeTable(foundByRow);
        const misses = found.filter(({rank}) => rank !== 0)
          .map(({mutant, places}) => `${mutant}: ${places.join(', ') || 'no name'}`);
        expect(found.length - misses.length, misses.join('\n')).to.be.at.least(rightMin);
      });
    }
  }

  it('is also found from the tests of a single step of the page.', async () => {
    const [found] = await nameFirst(['unseen', '6', 1, 1], watchdog, fixFirstInStep);
    expect(found).to.include({isNamed: true, rank: 0});
  });
});

function writeTable(foundByRow: ReadonlyMap<string, readonly Named[]>): void {
  const isFirst = ({rank}: Named): boolean => rank === 0;
  const rows = [...foundByRow].map(([row, found]) => {
    const named = found.filter(({isNamed}) => isNamed);
    const listed = found.filter(({isNamed, places}) => !isNamed && places.length > 0);
    const lines = found.flatMap(({linesOff}) => linesOff ?? []);
    const columns = [
      found, named, named.filter(isFirst), listed, listed.filter(({rank}) => rank >= 0),
      found.filter(isFirst), lines, lines.filter(off => off <= 2),
    ];
    return `| ${row} | ${columns.map(({length}) => length).join(' | ')} |\n`;
  });
  fs.writeFileSync(path.join(buildFolder, 'named-first.md'), rows.join(''));
}
