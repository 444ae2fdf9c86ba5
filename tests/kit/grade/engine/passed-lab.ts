/** A lab in which everything passes but what is named, graded by a policy. */
import {labFound} from '../../../../harness/grade/engine/lab-found';
import type {Finding} from '../../../../harness/grade/engine/finding';
import {tasksOf} from '../../../../harness/grade/engine/tasks';
import type {Task} from '../../../../harness/grade/engine/tasks';
import type {LabGrade} from '../../../../harness/grade/model/grade';
import type {Policy} from '../../../../harness/grade/model/policy';
import {labGrade} from '../../../../harness/gradebook/points/settle-lab';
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
