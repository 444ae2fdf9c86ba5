/** The figures of lab 10's chapter. */
import {JOBS} from '../../../guests/mapreduce/jobs';
import {harbourTexts} from '../../../protocols/mapreduce/texts';
import type {DiagramWording} from '../diagram-rows';
import type {Figure} from '../figure';
import type {Moment} from '../moment';
import {arrow, box, label} from '../sketch';
import {lectureOpening} from '../story-lines';

export const page = 'labs/10-mapreduce/chapter.md';

const FILE = 'mapreduce/coordinator.ts';
const PHASE_GOES_ON = 'if (results.includes(null)) return;';
const DO_WITHOUT_MISSING_MAPS =
  'for (const [n, one] of memory.partitions.entries()) memory.partitions[n] = one ?? [];';

const SHORT_RESULT = 'the result: 22 lines';
const WORDS = harbourTexts(3).flatMap(({name, text}) => JOBS.words.map(name, text));
const WHOLE_LINES = new Set(WORDS.map(([word]) => word)).size;

const BOTH_REPORT = lectureOpening('lost-worker', 'Both workers report');

const OPENING = `lab 10, every-schedule
  # This job has three maps and two reduces. C coordinates the workers W1 and W2.
  ${BOTH_REPORT}
  C → W1 DoTask
  C → W2 DoTask
  # C gives map 0 to W1, and map 1 to W2.`;

function has(run: Moment, server: string): string | undefined {
  return run.state(server).cells?.['has'];
}

const SPLIT = {y: 40, width: 110, height: 34};
const PAIRS = {y: 116, width: 110, height: 50};
const VALUES = {y: 226, width: 150, height: 50};
const SUMS = {y: 318, width: 150, height: 50};

/** Each map task has a colour of its own. */
function tasks(boxes: string): DiagramWording {
  const roles = boxes.split(' ')
    .map(name => [name, name === 'C' ? 'coordinator' : 'worker'] as const);
  return {
    rolesByBox: Object.fromEntries(roles),
    isStraight: () => true,
    message({text}) {
      if (text === 'has started') return undefined;
      const map = /map (\d)/.exec(text);
      return {text: text.replace(/, \d+ pairs/, ''), colour: map ? Number(map[1]) + 1 : undefined};
    },
    change(now) {
      const result = Object.values(now).find(text => text.startsWith('the result'));
      return result === undefined ? undefined : {kind: 'result', text: result};
    },
  };
}

export const figures: readonly Figure[] = [{
  name: 'word-count',
  width: 470,
  height: 384,
  shapes: [
    ...[100, 222, 344].flatMap((x, split) => [
      label(`split ${split}`, {x: x + 55, y: 24}, 'soft middle'),
      arrow([x + 55, 74], [x + 55, 114]),
    ]),
    box('tea pie tea', {x: 100, ...SPLIT}),
    box('jam tea', {x: 222, ...SPLIT}),
    box('pie jam', {x: 344, ...SPLIT}),
    label('map', {x: 14, y: 95}, 'strong'),
    box('tea 2\npie 1', {x: 100, ...PAIRS}),
    box('tea 1\njam 1', {x: 222, ...PAIRS}),
    box('pie 1\njam 1', {x: 344, ...PAIRS}),
    label('shuffle', {x: 14, y: 196}, 'strong'),
    arrow([140, 166], [150, 224]),
    arrow([260, 166], [185, 224]),
    arrow([180, 166], [330, 224]),
    arrow([295, 166], [365, 224]),
    arrow([405, 166], [400, 224]),
    box('tea 2, 1', {x: 100, ...VALUES}, 1),
    box('pie 1, 1\njam 1, 1', {x: 304, ...VALUES}, 2),
    label('reduce', {x: 14, y: 297}, 'strong'),
    arrow([175, 276], [175, 316]),
    arrow([379, 276], [379, 316]),
    box('tea 3', {x: 100, ...SUMS}, 1),
    box('pie 2\njam 2', {x: 304, ...SUMS}, 2),
  ],
}, {
  name: 'too-early',
  story: `${OPENING}
    W1 → C TaskDone
    C → W1 DoTask
    # W1 finishes map 0, and gets map 2. W2's result is held up in the network.
    W1 → C TaskDone
    C → W1 DoTask
    # W1 finishes map 2. No map is waiting, so C gives it reduce 0.
    C and W1 exchange messages
    # W1 does both reduce tasks. The job ends without the words of split 1.`,
  flaw: 'reducing starts once all maps are handed out',
  mistake: {file: FILE, edits: [{
    find: PHASE_GOES_ON,
    replace: `if (kind === 'map' && memory.waiting.length === 0) ${DO_WITHOUT_MISSING_MAPS}
      ${PHASE_GOES_ON}`,
  }]},
  view: tasks('W1 C W2'),
  notes: {C: 'the whole result has 26 lines', W2: 'the job has ended without its map'},
  shows: run => has(run, 'C') === SHORT_RESULT && WHOLE_LINES === 26 && has(run, 'W2') === 'map 1',
}, {
  name: 'restart',
  story: `${OPENING}
    W1 → C TaskDone
    crash W1
    lose C → W1 DoTask
    # C has W1's result of map 0, and sends it map 2. W1 crashes, so that message is lost.
    C and W2 exchange messages
    # W2 hands in map 1, and has nothing to do.
    start W1
    W1 → C WorkerStarted life=1
    # W1 restarts, and reports to C. C hands out map 2 again, and nothing else.`,
  at: 'W2 hands in',
  view: tasks('W1 C W2'),
  notes: {W1: 'it had handed in map 0 before the crash', W2: 'it has handed in map 1'},
  shows: run => run.state('W1').look === 'down' && has(run, 'W1') === 'map 2' &&
    has(run, 'W2') === 'nothing',
  prediction: {
    choices: {
      A: run => run.messages.join() === 'C → W1 do map 2',
      B: run => run.messages.length === 2,
      C: run => run.messages.length === 0,
    },
    notes: {C: 'it still has the results of maps 0 and 1'},
  },
}, {
  name: 'lost-worker',
  story: `lab 10, stays-away
    # The coordinator C has six map tasks for three workers. It has no timeout.
    wait 500 ms
    crash W2
    # W2 crashes in the middle of map 1, and stays down.
    wait 3000 ms
    # W1 and W3 have done the other five maps.
    wait 17000 ms
    # After 20 seconds nothing has changed. C still waits for W2.`,
  flaw: 'the coordinator has no timeout',
  mistake: {file: FILE, edits: [
    {find: 'if (!isDone(coordinator, task)) waiting.push(task.number);', replace: ''},
  ]},
  view: {
    ...tasks('W1 C W2 W3'),
    marks: [{box: 'C', at: 'After 20', kind: 'fault', text: 'still waits for map 1'}],
  },
  notes: {W2: 'C will wait for its map 1 for ever'},
  shows: run => has(run, 'W1') === 'nothing' && has(run, 'W3') === 'nothing' &&
    run.state('W2').look === 'down' && has(run, 'W2') === 'map 1',
}, {
  name: 'late-result',
  story: `lab 10, late-is-done
    # The coordinator C has four map tasks for two workers. A task takes four seconds.
    ${BOTH_REPORT}
    C → W1 DoTask
    C → W2 DoTask
    W2's timer fires
    W1's timer fires
    W1 → C TaskDone
    C → W1 DoTask
    W1's timer fires
    W1 → C TaskDone
    C → W1 DoTask
    W1's timer fires
    W1 → C TaskDone
    # W1 has done three maps. W2's result of map 1 is stuck in the network.
    ${Array.from({length: 12}, () => 'C\'s timer fires').join('\n')}
    # The timeout has passed, and C gives up on W2.
    C → W1 DoTask
    # W1 is working on map 1, because C has given up on W2.
    W2 → C TaskDone
    # W2's result arrives. C accepts it, and gives W2 the first reduce task.`,
  at: 'W1 is working',
  view: {
    ...tasks('W1 C W2'),
    isStraight: ({from}) => from !== 'W2',
    marks: [{box: 'C', at: 'The timeout', kind: 'state', text: 'has given up on W2'}],
  },
  notes: {W1: 'it has just begun map 1', W2: 'its result of map 1 is still on the way'},
  shows: run => has(run, 'W1') === 'map 1' && run.messages.join() === 'W2 → C map 1 is done',
  prediction: {
    choices: {
      A: run => has(run, 'W2') === 'map 1',
      B: run => has(run, 'W2') === 'nothing',
      C: run => has(run, 'W2') === 'reduce 0',
    },
    notes: {W1: 'C no longer needs its result'},
  },
}, {
  name: 'counted-twice',
  story: `${OPENING}
    W1 → C TaskDone
    C → W1 DoTask
    # C has one result, of map 0. It gives map 2 to W1.
    W1 → C map 0 is done
    # The result of map 0 arrives again. C has counted two results.
    C and W1 exchange messages
    # Map 2 makes three results. W1 does both reduce tasks, and the job ends without split 1.`,
  flaw: 'the coordinator only counts results',
  mistake: {file: FILE, edits: [{
    find: 'const had = memory.workers[worker];',
    replace: `const counter = memory as Memory & {results?: number};
      counter.results = (counter.results ?? 0) + 1;
      const had = memory.workers[worker];`,
  }, {
    find: PHASE_GOES_ON,
    replace: `if ((memory as Memory & {results?: number}).results === memory.maps) {
        ${DO_WITHOUT_MISSING_MAPS}
      }
      ${PHASE_GOES_ON}`,
  }]},
  view: tasks('W1 C W2'),
  notes: {C: 'it counted map 0, map 0 again, and map 2', W2: 'nobody waited for it'},
  shows: run => has(run, 'C') === SHORT_RESULT && has(run, 'W2') === 'map 1',
}];
