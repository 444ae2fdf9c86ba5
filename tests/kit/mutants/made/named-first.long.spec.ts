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
import {nameOf} from './listed';
import {caughtInOwnLab, fixFirstFor, fixFirstInStep, isPlaceOf, nameFirst} from './named-first';
import type {Named, Solution} from './named-first';

/** The share is that of the mutants whose function must be in the first place. */
type Group = readonly [
  name: string, solution: Solution, shareMin: number,
  samples: readonly (readonly [lab: string, skipped: number, size: number])[],
];

const HELD_OUT = [['6', 0, 30], ['7c', 0, 30], ['7d', 0, 30]] as const;
/** Lab 8 is missing, because all its mutants were used for development. */
const GROUPS = casesToTest<Group>({
  usual: [
    ['the reference', 'reference', 1, [['9', 0, 2]]],
    ['the unseen solution', 'unseen', 1, [['7d', 0, 1]]],
    ['written mutants', 'written', 1, [['7d', 0, 1]]],
  ],
  full: [
    ['the held-out solution', 'held-out', 0.89, [...HELD_OUT, ['7a', 0, 10]]],
    ['labs 1 to 5', 'reference', 0.93,
      [['1', 70, 25], ['2', 90, 25], ['3', 65, 15], ['4', 20, 15], ['5', 40, 15]]],
    ['labs 6 and 7', 'reference', 0.93,
      [['6', 75, 30], ['7a', 35, 26], ['7b', 55, 20], ['7c', 75, 30], ['7d', 90, 30]]],
    ['the electives', 'reference', 0.93,
      [['0', 50, 30], ['9', 40, 15], ['10', 60, 25], ['11', 70, 30]]],
    ['the unseen solution', 'unseen', 0.91,
      [['6', 0, 30], ['7a', 0, 15], ['7c', 0, 30], ['7d', 0, 30], ['11', 0, 20]]],
    ['the layered solution', 'layered', 0.84, [['6', 50, 30], ['7c', 20, 25], ['7d', 20, 25]]],
  ],
});
/** "Fix first" gets only the tests of the page's first `--grep` command that fails. */
const STEP_GROUPS = casesToTest<Group>({
  usual: [], full: [['single steps of the pages', 'held-out', 0.84, HELD_OUT]],
});

describe('the function to fix first', () => {
  const foundByRow = new Map<string, readonly Named[]>();
  let watchdog: Watchdog | undefined;
  before(() => { watchdog = Watchdog.start(); });
  after(() => watchdog?.stop());

  const modes = [[GROUPS, fixFirstFor], [STEP_GROUPS, fixFirstInStep]] as const;
  for (const [groups, fixFirst] of modes) {
    for (const [name, solution, shareMin, samples] of groups) {
      it(`has the mistake in ${name}.`, async () => {
        const found: Named[] = [];
        for (const sample of samples) {
          found.push(...await nameFirst([solution, ...sample], watchdog, fixFirst));
        }
        foundByRow.set(name, found);
        if (IS_FULL_SIZE) writeTable(foundByRow);
        const misses = found.filter(({rank}) => rank !== 0)
          .map(({mutant, places}) => `${mutant}: ${places.join(', ') || 'no name'}`);
        expect(1 - misses.length / found.length, misses.join('\n')).to.be.at.least(shareMin);
      });
    }
  }

  it('is only a suspect if it lacks a statement that another function could have.', async () => {
    const mutant = caughtInOwnLab(file => file === 'driver.ts').find(made =>
      nameOf(made).endsWith("Driver.step: left out in `if (input.kind === 'timer')`"))!;
    const {named} = await fixFirstFor(mutant, '7d', watchdog);
    expect(named!.isUnsure).to.equal(true);
    expect(isPlaceOf(mutant, named!.otherPlaces![0]!)).to.equal(true);
  });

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
