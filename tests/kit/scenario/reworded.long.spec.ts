/**
 * A reworded claim or line of the trace changes what people read, and nothing else.
 *
 * Here no two sentences of a run are the same: a new word takes the place of each. Worlds are
 * shortened as before, turn at the same step, and failures are told together with the same ones.
 * Read next: harness/world/broken-rule.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {Game} from '../../../harness/tutor/play/game';
import {readStory} from '../../../harness/protocols';
import {findProblems} from '../../../harness/feedback/report/problems';
import {stepsThatMatter} from '../../../harness/feedback/failure/causal-steps';
import {isRandom} from '../../../harness/scenario/definition';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import type * as Run from '../../../harness/scenario/run';
import {calmedRunOf, shortRunOf} from '../../../harness/scenario/reruns/short-run';
import {findSubject} from '../../../harness/scenario/subject';
import type {Subject} from '../../../harness/scenario/subject';
import {writeStory} from '../../../harness/scenario/stories/story';
import {Trace} from '../../../harness/world/trace';
import {IS_FULL_SIZE, casesToTest} from '../full-size';
import {allMutants, layOver} from '../mutants/lay-over';

const TOLD = [
  [3, 'R3-always-truncates', 'one-leader', 'handleAppendEntries'],
  [4, 'R9-counts-old-terms', 'random', 'advanceCommitIndex'],
  [5, 'E1-votes-twice', 'random-three', 'handleRequestVote'],
] as const;

/** As other files see it, so that they run what stands here. */
const run = require('../../../harness/scenario/run') as {runSeed: typeof Run.runSeed};
const {runSeed} = run;
const {add} = Trace.prototype;

/** Does the same twice: with the kit's own words, and with none that mean anything. */
async function inBothWords<T>(does: () => Promise<T>): Promise<readonly [T, T]> {
  const own = await does();
  let sentences = 0;
  const reword = (): string =>
    `word ${[...String(++sentences)].map(digit => 'abcdefghij'[Number(digit)]).join('')}`;
  Trace.prototype.add = function (step) {
    add.call(this, 'text' in step ? {...step, text: reword()} : step);
  };
  run.runSeed = async (...given) => {
    const ran = await runSeed(...given);
    const {failure} = ran.outcome;
    if (failure === undefined) return ran;
    const parts = {...failure.parts, claim: reword()};
    return {...ran, outcome: {...ran.outcome, failure: {...failure, parts}}};
  };
  try {
    const others = await does();
    expect(sentences).to.be.above(0);
    return [own, others];
  } finally {
    Trace.prototype.add = add;
    run.runSeed = runSeed;
  }
}

function subjectOf(lab: number, id: string): Subject {
  return layOver(allMutants().find(mutant => mutant.lab === lab && mutant.id === id)!);
}

describe('in other words', () => {
  const host = new InProcessHost();
  after(() => host.close());

  const tried = casesToTest({usual: TOLD.slice(-1), full: TOLD});
  for (const [lab, mutant, scenario, suspect] of tried) {
    it(`lab ${lab} is told by the same story: ${mutant}`, async () => {
      const definition = registry.find(findLab(String(lab)), scenario);
      const options = {subject: subjectOf(lab, mutant), host};
      const [own, others] = await inBothWords(async () => {
        const {shown: {seed}} = await resultOf(definition, {...options, explain: false});
        const {outcome, trace} =
          await run.runSeed(definition, {...options, seed, wholeTrace: true});
        const short = await shortRunOf(definition, {outcome, steps: trace.steps}, {
          ...options, suspect,
        });
        return {story: writeStory(short!.story), suspectStep: short!.suspectStep};
      });
      expect(own.suspectStep, 'no suspect step').to.not.equal(undefined);
      expect(others).to.deep.equal(own);
    });
  }

  it('lab 7 keeps the same faults, and the same steps', async () => {
    const definition = registry.find(findLab('7'), 'random-lost');
    const options = {subject: subjectOf(7, 'a-R25-log-not-restored'), host};
    const [own, others] = await inBothWords(async () => {
      const {shown} = await resultOf(definition, {...options, explain: false});
      const all = {...options, seed: shown.seed};
      const calmed = (await calmedRunOf(definition, shown, all))!;
      const steps = stepsThatMatter({...calmed.outcome.failure!, trace: calmed.trace}, 14)
        .map(({step}) => step.sequence);
      return {spared: calmed.spared, steps};
    });
    expect(own.steps).to.not.deep.equal([]);
    expect(others).to.deep.equal(own);
  });

  it('the same failures are told together', async () => {
    const lab = findLab('5');
    const subject = subjectOf(5, 'E10-term-only');
    const definitions = registry.scenariosOf(lab)
      .filter(one => IS_FULL_SIZE || !isRandom(one) && one.group !== 'every schedule');
    const [own, others] = await inBothWords(async () => {
      const results = [];
      for (const definition of definitions) {
        results.push(await resultOf(definition, {subject, host, explain: false}));
      }
      return findProblems(results).map(({failures}) => failures.map(({name}) => name));
    });
    expect(own.some(group => group.length > 1)).to.equal(true);
    expect(others).to.deep.equal(own);
  });

  it('a game says that an act cannot happen', async () => {
    const [own, others] = await inBothWords(async () => {
      const game = await Game.open(
        readStory('lab 5, 3 servers'), {subject: findSubject('reference'), host});
      const seen = [];
      for (const line of ['crash S1', 'crash S1', 'start S1']) {
        await game.playLine(line);
        seen.push(game.now.moment.passedOver !== undefined);
      }
      return seen;
    });
    expect(own).to.deep.equal([false, true, false]);
    expect(others).to.deep.equal(own);
  });
});
