/**
 * Each offer of "What the tests allow" holds when it is taken literally, in every core lab that
 * runs one of the files that it changes. That includes the labs before and after its own.
 *
 * Offers that fit into one server run together. The usual size leaves out the slow tests, such as
 * random worlds. FULL_SIZE=1 adds those, and runs each offer alone too, since one can mask another.
 * Read next: offers.ts; withdrawn.ts, for offers that did not hold.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {Watchdog} from '../../../harness/host/limits/watchdog';
import type {ScenarioDefinition} from '../../../harness/scenario/definition';
import {allLabs, coreLabs, findLab, needsOf} from '../../../harness/scenario/labs';
import type {Lab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {findLosses} from '../../../harness/tools/freedoms';
import {filesOfAlternative} from '../alternatives/all-alternatives';
import {IS_FULL_SIZE, casesToTest} from '../full-size';
import {isSlow} from '../scenario/team-plans';
import type {Freedom} from './freedom';
import {allFreedoms, groupsOf} from './lay-over';
import {BULLETS_BY_PAGE} from './offers';
import {WITHDRAWN} from './withdrawn';

/** This lab always runs whole, because its slow tests count the messages. */
const TIMING = findLab('timing');

function findFreedom(id: string): Freedom {
  if (Object.keys(filesOfAlternative(id)).length > 0) return {id, change: id, of: id, edits: {}};
  const found = allFreedoms().find(freedom => freedom.id === id);
  if (found === undefined) throw new Error(`offers.ts names ${id}, which does not exist`);
  return found;
}

/** A core lab also runs the files of the labs that it needs. An elective counts only its own. */
function isRunBy(lab: Lab, freedom: Freedom): boolean {
  const needed = coreLabs().includes(lab) ? needsOf(lab.number).labs : [];
  const changed = {...freedom.edits, ...freedom.of !== undefined && filesOfAlternative(freedom.of)};
  return allLabs().filter(other => other === lab || needed.includes(other.number))
    .some(({files}) => files.some(({file}) => file in changed));
}

/** A student meets the direct tests at home, and the hidden tests in grading. */
function listTests(lab: Lab): readonly ScenarioDefinition[] {
  return [...registry.homeScenariosOf({lab}), ...registry.hiddenScenariosOf(lab)];
}

function listIds(freedoms: readonly Freedom[]): string {
  return freedoms.map(({id}) => id).join(', ');
}

describe('the offers of "What the tests allow"', () => {
  const watchdog = Watchdog.start();
  const host = new InProcessHost({watchdog});
  after(() => Promise.all([host.close(), watchdog?.stop()]));

  async function listLosses(group: readonly Freedom[], tests: readonly ScenarioDefinition[]) {
    const losses = await findLosses(group, tests, host);
    return losses.map(({members, claim}) => `${listIds(members)}: ${claim}`);
  }

  const ids = new Set(Object.values(BULLETS_BY_PAGE).flat().flatMap(([takenBy]) => takenBy));
  const offers = [...ids].map(findFreedom);

  const offersByLab = allLabs().map(lab => ({lab, run: offers.filter(one => isRunBy(lab, one))}));
  const together = offersByLab.flatMap(({lab, run}) =>
    groupsOf(run).map(group => ({lab, group, hasSlowTests: IS_FULL_SIZE || lab === TIMING})));
  const alone = offersByLab.flatMap(({lab, run}) =>
    run.map(offer => ({lab, group: [offer], hasSlowTests: false})));

  const cases = casesToTest({usual: together, full: [...together, ...alone]});
  for (const {lab, group, hasSlowTests} of cases) {
    it(`hold in ${hasSlowTests ? 'all of ' : ''}lab ${lab.number}: ${listIds(group)}`, async () => {
      const tests = listTests(lab).filter(test => hasSlowTests || !isSlow(test));
      const losses = await listLosses(group, tests);
      expect(losses, `${losses.join('\n')}\n`).to.deep.equal([]);
    });
  }

  for (const {failsIn: [number, name], ...freedom} of WITHDRAWN) {
    it(`would not hold if they said that ${freedom.change}`, async () => {
      const tests = allLabs().filter(lab => lab.number === number && isRunBy(lab, freedom))
        .flatMap(listTests).filter(test => test.name === name);
      const [loss = 'it passes'] = await listLosses([freedom], tests);
      expect(loss).to.include(`${freedom.id}: ${name}`).and.not.match(/Syntax|Reference|TypeError/);
    });
  }
});
