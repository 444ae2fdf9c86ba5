/**
 * A report stops repeating runs when it has used up its events.
 *
 * Read next: harness/scenario/reruns/rerun-budget.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {findProblems} from '../../../../harness/feedback/report/problems';
import {shrinkProblem} from '../../../../harness/runner/experiments/explain-problems';
import {TraceWriter} from '../../../../harness/runner/replay/trace-writer';
import {PLAIN} from '../../../../harness/feedback/report/look';
import {findLab} from '../../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import {registry} from '../../../../harness/scenario/registry';
import {RerunBudget} from '../../../../harness/scenario/reruns/rerun-budget';
import {resultOf} from '../../../../harness/scenario/results';
import type {ResultOptions} from '../../../../harness/scenario/results';
import {runSeed} from '../../../../harness/scenario/run';
import {findSubject} from '../../../../harness/scenario/subject';
import {computedOnce} from '../../../../harness/system/computed-once';
import {allMutants, layOver} from '../../mutants/lay-over';

function shrink(results: readonly ScenarioResult[], running: ResultOptions) {
  const definitionsByResult =
    new Map(results.map(result => [result, registry.find(findLab('commit'), result.name)]));
  return shrinkProblem(findProblems(results)[0]!,
    {definitionsByResult, running, look: PLAIN, isVerbose: false});
}

describe('the budget of a report', () => {
  it('pays for its shares, and limits them', () => {
    const whole = new RerunBudget(1_000);
    const [small, large] = [whole.share(300), whole.share(5_000)];
    small.charge(400);
    expect([small.allows(), large.allows(500), large.allows(600)])
      .to.deep.equal([false, true, false]);
  });

  it('is charged for each run, and allows no short run once it is spent', async () => {
    const host = new InProcessHost();
    const subject = layOver(allMutants().find(({id}) => id === 'R16-half-is-a-majority')!);
    const budget = new RerunBudget(10);
    const definition = registry.find(findLab('commit'), 'random-of-four');
    const result = await resultOf(definition, {subject, host, explain: false});
    expect(budget.allows()).to.equal(true);
    await runSeed(definition, {subject, host, budget, seed: result.shown.seed});
    expect(budget.allows()).to.equal(false);
    expect(await shrink([result], {subject, host, budget})).to.equal(undefined);
    await host.close();
  });

  it('is charged for the states of a search, which are no events', async () => {
    const host = new InProcessHost();
    const budget = new RerunBudget();
    const search = registry.find(findLab('10'), 'every-schedule');
    const {outcome} = await runSeed({
      ...search, body: async ({everySchedule}) => { await everySchedule({states: 300}); },
    }, {subject: findSubject('reference'), host, budget, seed: 1});
    await host.close();

    expect(budget.spent - outcome.events).to.be.at.least(900);
  });
});

class CountingHost extends InProcessHost {
  booted = 0;

  override newBox(): number {
    this.booted++;
    return super.newBox();
  }
}

describe('a report', () => {
  const host = new CountingHost();
  after(() => host.close());
  const subject = layOver(allMutants().find(({id}) => id === 'R16-half-is-a-majority')!);
  const definition = registry.find(findLab('commit'), 'random-of-four');
  const failure = computedOnce(() => resultOf(definition, {subject, host, explain: false}));
  const withEvents = async (events: number): Promise<ScenarioResult> => {
    const result = await failure();
    return {...result, shown: {...result.shown, events}};
  };
  const boxesDuring = async (work: () => Promise<unknown>): Promise<number> => {
    const before = host.booted;
    await work();
    return host.booted - before;
  };

  it('shrinks no run that it can repeat only a few times, or after long stalls', async () => {
    const isShrunk = async (...results: readonly ScenarioResult[]): Promise<boolean> => {
      const budget = new RerunBudget();
      return await boxesDuring(() => shrink(results, {subject, host, budget})) > 0;
    };

    expect(await isShrunk(await withEvents(5_000))).to.equal(true);
    expect(await isShrunk(await withEvents(20_000))).to.equal(false);
    expect(await isShrunk(await withEvents(5_000), await withEvents(400_000))).to.equal(false);
  });

  it('repeats no run for a trace that would not fit into its file', async () => {
    const traces = new TraceWriter({subject, host, all: false, budget: new RerunBudget()});
    const isRepeated = async (events: number): Promise<boolean> => {
      const {shown, ...result} = await withEvents(events);
      const cut = {...shown.failure!, trace: shown.failure!.trace.last(10)};
      const write = (): Promise<void> =>
        traces.write(definition, {...result, shown: {...shown, failure: cut}});
      return await boxesDuring(write) > 0;
    };

    expect([await isRepeated(5_000), await isRepeated(25_000)]).to.deep.equal([true, false]);
  });

  it('plays the schedule that a search has found, and does not search again', async () => {
    const searched = registry.find(findLab('10'), 'every-schedule');
    const broken = layOver(allMutants()
      .find(({lab, caughtBy}) => lab === 10 && caughtBy.includes(searched.name))!);
    const result = await resultOf(searched, {subject: broken, host});
    const {shown: {seed, searches, failure: first}} = result;
    const traces = new TraceWriter({subject: broken, host, all: false});
    const again = await runSeed(searched, {subject: broken, host, seed, searches});

    expect(again.trace.steps).to.deep.equal(first?.trace.steps);
    expect(await boxesDuring(() => traces.write(searched, result))).to.be.within(1, 10);
  });
});
