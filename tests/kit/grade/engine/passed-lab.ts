/** A lab in which everything passes but what is named, graded by a policy. */
import {labFound} from '../../../../harness/instructor/grader/engine/lab-found';
import type {Finding} from '../../../../harness/instructor/grader/engine/finding';
import {tasksOf} from '../../../../harness/instructor/grader/engine/tasks';
import type {Task} from '../../../../harness/instructor/grader/engine/tasks';
import type {LabGrade} from '../../../../harness/instructor/model/grade';
import type {Policy} from '../../../../harness/instructor/model/policy';
import {labGrade} from '../../../../harness/instructor/points/settle-lab';
import type {Lab} from '../../../../harness/scenario/labs';

export function passedWithout(lab: Lab, policy: Policy, ...lost: readonly string[]): LabGrade {
  return tasksPassedWithout(tasksOf(lab, policy), policy, lost);
}

/** Makes the grade for tasks that are already known. They must all belong to one lab. */
export function tasksPassedWithout(
  tasks: readonly Task[], policy: Policy, lost: readonly string[],
): LabGrade {
  const own = tasks.map((task): Finding => {
    const hasPassed = !lost.includes(task.definition.name);
    return {
      task, verdict: hasPassed ? 'passed' : 'failed', seedsRun: 1, seedsPassed: hasPassed ? 1 : 0,
      told: {},
    };
  });
  return labGrade(labFound({lab: tasks[0]!.lab, own}), policy);
}
