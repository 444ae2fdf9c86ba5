/**
 * A run names the function with the mistake.
 *
 * FULL_SIZE=1 prints the figures of docs/figures.md, and compares them with their baselines.
 * Nobody may tune "Fix first" on the mutants of the held-out solution. The other solutions have
 * been used to find faults.
 * Read next: named-first.ts; ../baselines/baseline.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {expect} from 'chai';
import {root} from '../../../../harness/host/register.js';
import {Watchdog} from '../../../../harness/host/limits/watchdog';
import {bySize, itAtFullSize, kindsToTest} from '../../full-size';
import {Baseline} from '../baselines/baseline';
import type {CaseResult} from '../baselines/baseline';
import {expectBaseline} from '../baselines/expect-baseline';
import {nameOf} from './listed';
import {
  caughtInOwnLab, drawMutants, fixFirstFor, fixFirstInStep, nameFirst, nameFirstAmong,
} from './named-first';
import type {Named, Solution} from './named-first';

interface Group {
  readonly name: string;
  readonly solution: Solution;
  readonly sizesByLab: Readonly<Record<string, number>>;
  readonly fixFirst?: typeof fixFirstFor;
}

const GROUPS: readonly Group[] = [
  {
    name: 'the held-out solution',
    solution: 'held-out',
    sizesByLab: {'6': 30, '7a': 10, '7c': 30, '7d': 30},
  },
  {
    name: 'single steps of the pages',
    solution: 'held-out',
    sizesByLab: {'6': 3, '7c': 3, '7d': 3},
    fixFirst: fixFirstInStep,
  },
  {name: 'labs 1 to 5', solution: 'reference', sizesByLab: {1: 3, 2: 3, 3: 3, 4: 3, 5: 3}},
  {
    name: 'labs 6 and 7',
    solution: 'reference',
    sizesByLab: {'6': 2, '7a': 2, '7b': 2, '7c': 2, '7d': 2},
  },
  {name: 'the electives', solution: 'reference', sizesByLab: {0: 2, 9: 2, 10: 2, 11: 2}},
  {
    name: 'the unseen solution',
    solution: 'unseen',
    sizesByLab: {'6': 2, '7a': 2, '7c': 2, '7d': 2, '11': 2},
  },
  {name: 'the layered solution', solution: 'layered', sizesByLab: {'6': 3, '7c': 3, '7d': 3}},
];

/** Each of these mistakes must be named first. The text is a part of the mutant's name. */
const EXAMPLES: readonly (readonly [solution: Solution, lab: string, mistake: string])[] = [
  ['reference', '9', 'handleAccept: refusedFor for promised in `return'],
  ['reference', '9', 'receivePromised: always true in `return state.value'],
  ['unseen', '7d', 'Driver.run: without this.queue.length > 0'],
  ['written', '7d', 'd-goes-on-after-failure'],
];

describe('the function to fix first', () => {
  let watchdog: Watchdog | undefined;
  before(() => { watchdog = Watchdog.start(); });
  after(() => watchdog?.stop());

  for (const group of GROUPS) {
    itAtFullSize(`has the mistake about as often as recorded, in ${group.name}.`,
      () => checkGroup(group, watchdog));
  }

  for (const [solution, lab, mistake] of kindsToTest(EXAMPLES, ([, name]) => name)) {
    it(`has the mistake: ${mistake} (${solution})`, async () => {
      const mutants = drawMutants([solution, lab, 0, Infinity])
        .filter(mutant => nameOf(mutant).includes(mistake));
      expect(mutants, 'mutants with this name').to.have.lengthOf(1);
      const [found] = await nameFirstAmong(mutants, {lab, watchdog});
      expect(found?.rank, found?.places.join(', ')).to.equal(0);
    });
  }

  it('is only a suspect if a statement is missing that any method could have.', async () => {
    const mutant = caughtInOwnLab(file => file === 'driver.ts').find(made =>
      nameOf(made).endsWith("Driver.step: left out in `if (input.kind === 'timer')`"))!;
    const {named} = await fixFirstFor(mutant, '7d', watchdog);
    expect(named!.place).to.include('driver.ts');
    expect(named).to.include({isUnsure: true}).and.not.have.property('line');
  });

  it('is called a guess if a helper only reads what its caller has stored.', async () => {
    const text = fs.readFileSync(path.join(root, 'reference/reads.ts'), 'utf8')
      .replace('Math.max(round, this.answered.get(from) ?? 0)', 'this.round');
    const {named} = await fixFirstFor({file: 'reads.ts', text}, '6', watchdog);
    expect(named).to.include({isOrderOpen: true});
    expect([named!.place, ...named!.otherPlaces!].join()).to.include('roundAnswered');
  });

  it('is also found from the tests of a single step of the page.', async () => {
    const [solution, lab] = bySize<readonly [Solution, string]>(
      {usual: ['reference', '4'], full: ['unseen', '6']});
    const [found] = await nameFirst([solution, lab, 1, 1], watchdog, fixFirstInStep);
    expect(found?.rank).to.equal(0);
  });
});

async function checkGroup(
  {name, solution, sizesByLab, fixFirst}: Group, watchdog: Watchdog | undefined,
): Promise<void> {
  const baseline = new Baseline(`The first name is right in ${name}`);
  const results: Record<string, CaseResult> = {};
  const found: Named[] = [];
  for (const [lab, size] of Object.entries(sizesByLab)) {
    const candidates = drawMutants([solution, lab, 0, Infinity]);
    const mutants = baseline.sample(candidates, size, mutant => `${lab} ${nameOf(mutant)}`);
    // A mutant stays uncounted if no test catches it.
    for (const mutant of mutants) results[`${lab} ${nameOf(mutant)}`] = 'uncounted';
    for (const named of await nameFirstAmong(mutants, {lab, watchdog, fixFirst})) {
      results[`${lab} ${named.mutant}`] = named.rank === 0 ? 'hit' : 'miss';
      found.push(named);
    }
  }
  printDetails(found);
  expectBaseline(baseline, results);
}

function countRight(found: readonly Named[]): string {
  return `${found.filter(({rank}) => rank === 0).length} of ${found.length}`;
}

function printDetails(found: readonly Named[]): void {
  const sure = found.filter(({isNamed}) => isNamed);
  const guesses = found.filter(({isOrderOpen}) => isOrderOpen);
  const suspects = found.filter(named => !named.isNamed && !named.isOrderOpen);
  const distances = found.flatMap(({linesOff}) => linesOff ?? []);
  const near = distances.filter(distance => distance <= 2);
  process.stdout.write(`"Fix first" is right in ${countRight(sure)}, "Suspects" in ` +
    `${countRight(suspects)}, and "Guesses" in ${countRight(guesses)}. ` +
    `A named line is within two lines in ${near.length} of ${distances.length}.\n`);
}
