/** Long failures get no second run once their rule has repeated, and only then. */
import {expect} from 'chai';
import type {Finding} from '../../../../harness/grade/engine/finding';
import {ProcessBudget} from '../../../../harness/grade/engine/process-budget';
import {runTasks} from '../../../../harness/grade/engine/run-tasks';
import {tasksOf} from '../../../../harness/grade/engine/tasks';
import type {Task} from '../../../../harness/grade/engine/tasks';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {findLab} from '../../../../harness/scenario/labs';
import {findReference} from '../../../../harness/scenario/subject';
import {LabFailure} from '../../../../harness/world/lab-failure';
import type {FailureParts} from '../../../../harness/world/lab-failure';

interface FailingTest extends Partial<Pick<FailureParts, 'rule' | 'cause' | 'kind'>> {
  readonly events: number;
  readonly passesAlone?: boolean;
  readonly faults?: readonly string[];
}

const story = tasksOf(findLab('3'), DEFAULT_POLICY)[0]!;

function countRuns(...tests: readonly FailingTest[]): Promise<readonly number[]> {
  return countRunsAfter([], tests);
}

/** Grades tests that have no servers, and only claim to be long. Returns how often each ran. */
async function countRunsAfter(
  earlier: readonly Finding[], tests: readonly FailingTest[],
): Promise<readonly number[]> {
  const runs = tests.map(() => 0);
  const tasks = tests.map(({events, passesAlone = false, faults = [], ...parts}, n): Task => ({
    ...story, seeds: [1], confirmedSeeds: new Set(),
    definition: {
      ...story.definition, seeds: [1], options: {points: 1, faults},
      body: ({world}) => {
        Object.defineProperty(world, 'counts', {value: {...world.counts, inputs: events}});
        return ++runs[n]! > 1 && passesAlone ? Promise.resolve() : Promise.reject(new LabFailure({
          kind: 'progress', rule: 'gets-there-in-time', claim: 'No leader.', ...parts,
        }));
      },
    },
  }));
  await runTasks(tasks, {
    subject: findReference()!, mayTell: true, earlier, newHost: () => new InProcessHost(),
    budget: {running: new ProcessBudget(), confirming: new ProcessBudget()},
    servedTests: {run: () => Promise.reject(new Error('none of these has tests'))},
  });
  return runs;
}

describe('a failure in grading', () => {
  const [SHORT, LONG] = [{events: 100}, {events: 200_000}];

  it('runs once if it is long, and three shorter ones of its rule have repeated', async () => {
    expect(await countRuns(LONG, SHORT, {events: 20_000}, SHORT)).to.deep.equal([1, 2, 2, 2]);
  });

  it('counts as long if a client has waited in vain', async () => {
    expect(await countRuns(SHORT, SHORT, SHORT, {events: 9_000})).to.deep.equal([2, 2, 2, 1]);
  });

  it('is tried without its faults, unless it is a long stall', async () => {
    const faults = ['loss'];
    const stalled = {events: 9_000, faults};
    expect(await countRuns({...SHORT, faults}, stalled, {...stalled, kind: 'contract'}))
      .to.deep.equal([3, 2, 3]);
  });

  it('runs again if it is short, of another rule, or ended by a limit', async () => {
    const others = [SHORT, {...LONG, rule: 'outcome-in-time'}, {...LONG, cause: 'time'}] as const;
    expect(await countRuns(SHORT, SHORT, SHORT, ...others)).to.deep.equal([2, 2, 2, 2, 2, 2]);
  });

  it('runs again if any failure of its lab has passed alone', async () => {
    expect(await countRuns(LONG, SHORT, SHORT, SHORT, {...SHORT, passesAlone: true}))
      .to.deep.equal([2, 2, 2, 2, 2]);
  });

  describe('after a failure in another lab', () => {
    const FAULTY = {...SHORT, faults: ['loss']};
    const failureIn = (lab: string): Finding => ({
      task: tasksOf(findLab(lab), DEFAULT_POLICY)[0]!,
      verdict: 'failed', seedsRun: 1, seedsPassed: 0, told: {},
    });

    it('is not tried without its faults, and runs once if its rule has repeated', async () => {
      expect(await countRunsAfter([failureIn('1')], [FAULTY, FAULTY, FAULTY, FAULTY]))
        .to.deep.equal([2, 2, 2, 1]);
    });

    it('runs again if any failure of its lab has passed alone', async () => {
      const tests = [{...SHORT, passesAlone: true}, SHORT, SHORT, SHORT, SHORT];
      expect(await countRunsAfter([failureIn('1')], tests)).to.deep.equal([2, 2, 2, 2, 2]);
    });

    it('is spared nothing if its own lab does not use that one', async () => {
      expect(await countRunsAfter([failureIn('5')], [FAULTY, FAULTY, FAULTY, FAULTY]))
        .to.deep.equal([3, 3, 3, 3]);
    });
  });
});
