/**
 * Whatever a process says, a run ends with a verdict: never an error of the kit or an
 * exception.
 */
import {expect} from 'chai';
import {failurePicture} from '../../../harness/feedback/failure/failure-picture';
import {PLAIN} from '../../../harness/feedback/report/look';
import {renderFailure} from '../../../harness/feedback/failure/render-failure';
import type {ScenarioDefinition} from '../../../harness/scenario/definition';
import {registry} from '../../../harness/scenario/registry';
import {resultFrom} from '../../../harness/scenario/results';
import {runSeed} from '../../../harness/scenario/run';
import {findSubject} from '../../../harness/scenario/subject';
import {Chance} from '../../../harness/world/chance';
import {bySize} from '../full-size';
import {shippedLabs} from '../shipped-labs';
import {OddHost} from './odd-effects';

const RATES = [0.5, 0.1, 0.02];
/** One scenario in so many: the kit's tests have other things to do. */
const ONE_IN = 7;
/** A large lab is thinned out further, to about this many. */
const SCENARIOS_MOST = bySize({usual: 8, full: Infinity});

const subject = findSubject('reference');

/** The kit's own error in one run, or undefined if there is none. */
async function kitErrorIn(definition: ScenarioDefinition, n: number): Promise<string | undefined> {
  const chance = new Chance(n, 'odd effects');
  const host = new OddHost(chance, chance.pick(RATES));
  const run = await runSeed(definition, {subject, host, seed: definition.seeds[0]!});
  const result = await resultFrom(definition, [run], {subject, host, explain: false});
  await host.close();
  const {failure} = result.shown;
  if (failure === undefined) return undefined;
  renderFailure(result, PLAIN);
  failurePicture(result);
  const {kind, claim, stack = []} = failure.parts;
  return kind === 'kit' ? [definition.name, claim, ...stack].join('\n  ') : undefined;
}

describe('odd effects', () => {
  // Lab 1 has the tests of students, which nobody here has written.
  for (const lab of shippedLabs().filter(({number}) => number > 1)) {
    it(`are never taken for a bug in the kit: lab ${lab.number}`, async () => {
      const all = [...registry.scenariosOf(lab), ...registry.hiddenScenariosOf(lab)];
      const errors: (string | undefined)[] = [];
      const step = ONE_IN * Math.max(1, Math.round(all.length / ONE_IN / SCENARIOS_MOST));
      for (const [n, definition] of all.entries()) {
        if (n % step === lab.number % ONE_IN) errors.push(await kitErrorIn(definition, n));
      }
      expect(errors.length).to.be.greaterThan(3);
      expect(errors.filter(error => error !== undefined)).to.deep.equal([]);
    });
  }
});
