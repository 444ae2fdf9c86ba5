/**
 * `flotilla bench linearizability`: what it costs to check a long history, and a hard one.
 *
 * Promises: the histories are the same in every run, and right; the bench fails if a check says
 * anything else.
 * Read next: ../../linearizability/README.md.
 */
import {print} from '../../cli/leave';
import {checkLinearizable} from '../../linearizability/check';
import {HistoryRecorder} from '../../linearizability/history';
import {kvModel} from '../../linearizability/kv-model';
import type {KvInput, KvOutput} from '../../linearizability/kv-model';
import {Chance} from '../../world/chance';

const RUNS = 21;
type Recorder = HistoryRecorder<KvInput, KvOutput>;

export function benchLinearizability(): void {
  print('', 'Checking what clients were told, steps and milliseconds');
  measure('2,000 appends and gets of 50 clients on 10 keys', recorder => {
    const chance = new Chance(1, 'bench');
    for (let key = 0; key < 10; key++) readAndAppend(recorder, `k${key}`, chance);
  });
  measure('16 appends without an answer, then a get of 8', recorder => {
    const values = Array.from({length: 16}, (_, n) => `v${n} `);
    for (const value of values) recorder.invoked('C1', {op: 'append', key: 'x', value}, 0);
    const get = recorder.invoked('C2', {op: 'get', key: 'x'}, 0);
    recorder.returned(get, values.filter((_, n) => n % 2 === 1).reverse().join(''), 0);
  });
}

/** Five clients at a time; each operation takes effect just before one of the five returns. */
function readAndAppend(recorder: Recorder, key: string, chance: Chance): void {
  const open: {readonly id: number; readonly output: KvOutput}[] = [];
  const waiting: {readonly id: number; readonly input: KvInput}[] = [];
  let value = '';
  for (let n = 0; n < 200; n++) {
    const input: KvInput = chance.happens(0.5)
      ? {op: 'get', key} : {op: 'append', key, value: `${n} `};
    waiting.push({id: recorder.invoked(`C${n % 5}`, input, n), input});
    if (waiting.length + open.length < 5) continue;
    const [next] = waiting.splice(chance.between(0, waiting.length - 1), 1);
    if (next !== undefined) {
      if (next.input.op === 'append') value += next.input.value;
      const output = next.input.op === 'append' ? value.length : value === '' ? null : value;
      open.push({id: next.id, output});
    }
    const [done] = open.splice(chance.between(0, open.length - 1), 1);
    if (done !== undefined) recorder.returned(done.id, done.output, n);
  }
}

function measure(
  name: string, record: (recorder: Recorder) => void,
): void {
  const recorder: Recorder = new HistoryRecorder(kvModel);
  record(recorder);
  const operations = recorder.operations();
  const times: number[] = [];
  let steps = 0;
  for (let run = 0; run < RUNS; run++) {
    const began = performance.now();
    const verdict = checkLinearizable(kvModel, operations);
    times.push(performance.now() - began);
    if (verdict.verdict !== 'ok') throw new Error(`the check of ${name} says ${verdict.verdict}`);
    steps = verdict.steps;
  }
  const median = times.sort((a, b) => a - b)[Math.floor(RUNS / 2)] ?? 0;
  print(`  ${name.padEnd(50)}${String(steps).padStart(7)}${median.toFixed(1).padStart(8)} ms`);
}
