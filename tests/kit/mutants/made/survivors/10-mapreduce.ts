/**
 * Made mutants of lab 10 that nobody can see.
 *
 * Read next: ../listed.ts.
 */
import type {Group} from '../listed';

export const groups: readonly Group[] = [
  {
    file: 'mapreduce/coordinator.ts', reason: 'allowed',
    because: 'A task that has taken exactly its time is given away at the next tick.',
    sentence: {
      file: 'skeleton/mapreduce/coordinator.ts',
      text: 'Called once a second',
    },
    survivors: {
      onTick: [
        ['< to <=', 'if (task === null || task.isOverdue || nowMs - task.givenAt…'],
      ],
    },
  },
  {
    file: 'mapreduce/coordinator.ts', reason: 'allowed',
    because: 'An overdue task waits again, behind all that nobody has. Whoever gets it does a ' +
      'backup task.',
    sentence: {
      file: 'labs/10-mapreduce/README.md',
      text: 'If no task is waiting, you may give a free worker a task that is already running',
    },
    survivors: {
      workerStarted: [
        ['without !lost.isOverdue', 'if (lost && !lost.isOverdue && !isDone(coordinator, lost)) …'],
      ],
    },
  },
  {
    file: 'mapreduce/coordinator.ts', reason: 'guarded',
    because: 'No output is missing when the job ends.',
    guard: {
      file: 'reference/mapreduce/coordinator.ts',
      text: 'if (results.includes(null)) return;',
    },
    survivors: {
      endPhase: [
        ['map left out', 'coordinator.finish(memory.outputs.map(output => output ?? […'],
      ],
    },
  },
];
