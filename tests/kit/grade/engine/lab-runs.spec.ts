/** Which worlds of a lab are under way together. */
import {expect} from 'chai';
import {runsOf} from '../../../../harness/grade/engine/lab-runs';
import type {Ran} from '../../../../harness/grade/engine/lab-runs';
import {tasksOf} from '../../../../harness/grade/engine/tasks';
import type {Task} from '../../../../harness/grade/engine/tasks';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {findLab} from '../../../../harness/scenario/labs';
import type {SeedRun} from '../../../../harness/scenario/run';
import {Trace} from '../../../../harness/world/trace';

const [story] = tasksOf(findLab('3'), DEFAULT_POLICY);
const withSeeds = (...seeds: readonly number[]): Task => ({...story!, seeds});

/** A run that takes as many turns as its seed says, and ends with a verdict. */
function endsAs(verdict: SeedRun['outcome']['verdict'], seed: number): SeedRun {
  const outcome = {
    verdict, seed, virtualMs: 0, messages: 0, requests: 0, bytes: 0, events: 0,
  };
  return {outcome, goals: new Set(), crashPoints: 0, trace: new Trace(1)};
}

class Worlds {
  underWay = 0;
  /** How many were under way whenever one ended. */
  readonly counts: number[] = [];
  readonly begun: number[] = [];

  constructor(private readonly notWritten: readonly number[] = []) {}

  play(tasks: readonly Task[]): Promise<readonly Ran[]> {
    return runsOf(tasks, async (_task, seed) => {
      this.begun.push(seed);
      this.underWay++;
      for (let turn = 0; turn < seed; turn++) await new Promise(setImmediate);
      this.counts.push(this.underWay--);
      return endsAs(this.notWritten.includes(seed) ? 'not written' : 'passed', seed);
    });
  }
}

const seedsOf = ({runs}: Ran): readonly number[] => runs.map(({outcome}) => outcome.seed);

describe('the worlds of a lab', () => {
  it('are eight at a time until none is left, whichever scenarios they are of', async () => {
    const worlds = new Worlds();
    await worlds.play([
      withSeeds(9, 2, 7, 3, 8), withSeeds(20), withSeeds(5, 4), withSeeds(6), withSeeds(10, 11, 12),
    ]);

    expect(worlds.counts).to.deep.equal([8, 8, 8, 8, 8, 7, 6, 5, 4, 3, 2, 1]);
  });

  it('are handed over in the order of the seeds, with the steps of the first', async () => {
    const [ran] = await new Worlds().play([withSeeds(9, 2, 7, 3, 8)]);

    expect(seedsOf(ran!)).to.deep.equal([9, 2, 7, 3, 8]);
    expect(new Set(ran!.runs.map(({trace}) => trace)).size).to.equal(1);
  });

  it('do not begin after failures of the same scenario have taken 50,000 events', async () => {
    const countRuns = async (verdict: 'passed' | 'failed', events: number): Promise<number> => {
      const seeds = Array.from({length: 20}, (_, n) => n + 1);
      const [ran] = await runsOf([withSeeds(...seeds)], (_task, seed) => {
        const run = endsAs(verdict, seed);
        return Promise.resolve({...run, outcome: {...run.outcome, events}});
      });
      return ran!.runs.length;
    };

    expect(await countRuns('failed', 50_000)).to.equal(8);
    expect(await countRuns('failed', 25_000)).to.equal(9);
    expect(await countRuns('passed', 50_000)).to.equal(20);
  });

  it('wait for the first of their scenario, once the lab has had long failures', async () => {
    const stories = Array.from({length: 8}, () => withSeeds(1));
    const ran = await runsOf([...stories, withSeeds(9, 8, 7)], async (_task, seed) => {
      for (let turn = 0; turn < seed; turn++) await new Promise(setImmediate);
      const run = endsAs('failed', seed);
      return {...run, outcome: {...run.outcome, events: 50_000}};
    });

    expect(seedsOf(ran.at(-1)!)).to.deep.equal([9]);
  });

  it('do not begin behind one of the same scenario that finds a function not written', async () => {
    const worlds = new Worlds([1]);
    const ran = await worlds.play([withSeeds(1, 12, 13, 14, 15, 16, 17, 18, 19, 20), withSeeds(2)]);

    expect(worlds.begun).to.deep.equal([1, 2, 12, 13, 14, 15, 16, 17]);
    expect(ran.map(seedsOf)).to.deep.equal([[1, 12, 13, 14, 15, 16, 17], [2]]);
  });
});
