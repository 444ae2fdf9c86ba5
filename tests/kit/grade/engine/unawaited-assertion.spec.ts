/** The grader fails a course's test whose assertion nobody awaits, and grades the other tests. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {ProcessBudget} from '../../../../harness/grade/engine/process-budget';
import {runTasks} from '../../../../harness/grade/engine/run-tasks';
import type {Task} from '../../../../harness/grade/engine/tasks';
import {findLab} from '../../../../harness/scenario/labs';
import {findSubject} from '../../../../harness/scenario/subject';
import {fail} from '../../scenario/fixtures/left-work';

function defineTask(name: string, work: () => void): Task {
  return {
    lab: findLab('5'), isHidden: false, seeds: [1], hasFewSeeds: false, confirmedSeeds: new Set(),
    definition: {
      lab: 5, labName: 'election', section: '§5', group: 'ours', title: name, points: 1, name,
      courseFile: '5-election/ours.spec.ts', seeds: [1], options: {points: 1, servers: 3},
      body: ({cluster}) => {
        void cluster.elect('S1').then(work);
        return Promise.resolve();
      },
    },
  };
}

describe('a course\'s unawaited assertion in grading', () => {
  it('fails its own test, and neither of its neighbors', async () => {
    const pass = (): void => undefined;
    const tasks = [defineTask('first', pass), defineTask('late', fail), defineTask('last', pass)];
    const findings = await runTasks(tasks, {
      subject: findSubject('reference'), mayTell: true, newHost: () => new InProcessHost(),
      budget: {running: new ProcessBudget(), confirming: new ProcessBudget()},
      servedTests: {run: () => Promise.reject(new Error('none of these has tests'))},
    });
    expect(findings.map(({verdict}) => verdict)).to.deep.equal(['passed', 'failed', 'passed']);
    expect(JSON.stringify(findings[1]!.told)).to.include('late: expected 1 to equal 2');
  });
});
