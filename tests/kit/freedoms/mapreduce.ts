/**
 * Freedoms of lab 10: who is given what, backup tasks, and the order of keys.
 *
 * Read next: ../../../labs/10-mapreduce/README.md, "Rules".
 */
import type {Freedom} from './freedom';

const RULES = 'labs/10-mapreduce/README.md';
const COORDINATOR = 'mapreduce/coordinator.ts';
const WORKER = 'mapreduce/worker.ts';

const BACKUP = {
  page: RULES, says: 'you may give a free worker a task that is already running',
};

export const freedoms: readonly Freedom[] = [
  {
    id: 'backups-at-once',
    change: 'a worker that has nothing to do is given the task that is under way for longest',
    edits: {[COORDINATOR]: [
      ['    const number = waiting.shift();\n    if (number === undefined) return;\n', `
    const number = waiting.shift() ?? oldestTask(coordinator);
    if (number === undefined) return;
`],
      ['function taskOf(', `/** Done by one worker alone. */
function oldestTask({memory: {workers, partitions, outputs}}: Coordinator): number | undefined {
  const kind = partitions.includes(null) ? 'map' : 'reduce';
  const results = kind === 'map' ? partitions : outputs;
  const tasks = Object.values(workers).filter(task => task !== null);
  return tasks.filter(task => task.kind === kind && results[task.number] === null &&
    tasks.filter(({number}) => number === task.number).length === 1)
    .sort((one, other) => one.givenAtMs - other.givenAtMs)[0]?.number;
}

function taskOf(`],
    ]},
    allowedBy: BACKUP,
  },
  {
    id: 'backups-after-three-seconds',
    change: 'a task that takes three seconds is done a second time if nothing else waits',
    edits: {[COORDINATOR]: [[
      '    if (!isDone(coordinator, task)) waiting.push(task.number);\n  }\n', `
    if (!isDone(coordinator, task)) waiting.push(task.number);
  }
  const slow = Object.values(workers).find(task => task !== null && !task.isOverdue &&
    nowMs - task.givenAtMs >= 3_000 && !isDone(coordinator, task));
  if (waiting.length === 0 && slow && Object.values(workers).includes(null) &&
    Object.values(workers).filter(task => task?.number === slow.number).length === 1) {
    waiting.push(slow.number);
  }
`,
    ]]},
    allowedBy: BACKUP,
  },
  {
    id: 'backups-by-all',
    change: 'all workers that have nothing to do are given the first task that is under way',
    edits: {[COORDINATOR]: [
      ['    const number = waiting.shift();\n    if (number === undefined) return;\n', `
    const {partitions, outputs} = coordinator.memory;
    const results = partitions.includes(null) ? partitions : outputs;
    const number = waiting.shift() ?? results.indexOf(null);
    if (number === -1) return;
`],
    ]},
    allowedBy: BACKUP,
  },
  {
    id: 'gives-no-empty-tasks', change: 'a reduce task without pairs is given to nobody',
    edits: {[COORDINATOR]: [
      ['  if (kind === \'map\') memory.waiting = upTo(memory.reduces);\n' +
       '  else coordinator.finish(', `
  if (kind === 'map') {
    const isEmpty = (number: number): boolean =>
      memory.partitions.every(one => one?.[number]?.length === 0);
    memory.waiting = upTo(memory.reduces).filter(number => !isEmpty(number));
    for (const number of upTo(memory.reduces)) if (isEmpty(number)) memory.outputs[number] = [];
  }
  if (!memory.outputs.includes(null)) coordinator.finish(`],
    ]},
  },
  {
    id: 'last-tasks-first', change: 'tasks are given in the opposite order',
    edits: {[COORDINATOR]: [['waiting.shift()', 'waiting.pop()']]},
  },
  {
    id: 'last-workers-first', change: 'the last worker that started is given a task first',
    edits: {[COORDINATOR]: [[
      'of Object.keys(workers)) {', 'of Object.keys(workers).reverse()) {',
    ]]},
  },
  {
    id: 'lost-tasks-last', change: 'the task of a worker that started again waits as the last',
    edits: {[COORDINATOR]: [['waiting.unshift(lost.number)', 'waiting.push(lost.number)']]},
  },
  {
    id: 'keeps-the-latest-result', change: 'a result that comes again replaces the one before',
    edits: {[COORDINATOR]: [[
      '  if (!isDone(coordinator, done)) {', `
  if (isDone(coordinator, done)) {
    if (done.kind === 'map') memory.partitions[number] = done.partitions;
    else memory.outputs[number] = done.output;
  } else {`,
    ]]},
    allowedBy: {page: 'skeleton/mapreduce/coordinator.ts', says: 'Keep one of them'},
  },
  {
    id: 'one-empty-partition', change: 'all empty partitions are one array',
    edits: {[WORKER]: [
      ['  return partitions;',
        '  return partitions.map(part => part.length === 0 ? NOTHING : part);'],
      ['/**\n * Runs a map task',
        'const NOTHING: readonly Pair[] = [];\n\n/**\n * Runs a map task'],
    ]},
    allowedBy: {page: 'skeleton/mapreduce/worker.ts', says: 'It may be empty.'},
  },
  {
    id: 'keys-in-another-order', change: 'a reduce task returns its keys in the opposite order',
    edits: {[WORKER]: [['return [...valuesOf].map(', 'return [...valuesOf].reverse().map(']]},
    allowedBy: {page: 'skeleton/mapreduce/worker.ts', says: 'order of the keys does not matter'},
  },
];
