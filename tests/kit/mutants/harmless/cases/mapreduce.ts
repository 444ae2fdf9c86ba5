/** Harmless variants of lab 10. */
import {ALWAYS} from '../conditions';
import type {Cases} from '../variants';

const PLACE = {units: ['10'], file: 'mapreduce/coordinator.ts'};

export const cases: Cases = {
  handlers: {
    taskDone: {
      ...PLACE, before: '  if (had?.kind === kind && had.number === number)',
      omissions: {drops: 'return;'},
      conditions: {
        'a map task': 'kind === "map"',
        'a reduce task': 'kind === "reduce"',
        'a late result': 'had?.isOverdue === true',
        'an earlier task': 'had?.number !== number',
        'a second result': 'isDone(coordinator, done)',
      },
    },
    workerStarted: {
      ...PLACE, before: '  if (lost && !lost.isOverdue',
      omissions: {drops: 'return;'},
      conditions: {
        'a known worker': 'lost !== undefined',
        'a second worker': 'Object.keys(workers).length > 0',
      },
    },
    onTick: {
      ...PLACE, before: '  for (const [worker, task] of Object.entries(workers))',
      omissions: {'does nothing': 'return;'},
      conditions: {...ALWAYS, 'while tasks wait': 'waiting.length > 0'},
    },
  },
  slips: {},
  samples: [],
};
