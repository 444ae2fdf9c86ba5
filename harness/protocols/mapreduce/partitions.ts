/**
 * What partitions must be: the same wherever they are made, and of some use.
 *
 * Read next: by-hand.ts, where they come from.
 */
import type {Done} from '../../guests/mapreduce/messages';
import {patternOf} from '../../world/broken-rule';
import {LabFailure} from '../../world/lab-failure';

type Partitions = Extract<Done, {kind: 'map'}>['partitions'];

interface Made {
  readonly who: string;
  readonly partitions: Partitions;
}

/** @throws LabFailure for the first key that has two reduce tasks. */
export function expectSamePartitions(one: Made, other: Made): void {
  for (const [number, pairs] of one.partitions.entries()) {
    for (const [key] of pairs) {
      const there = other.partitions.findIndex(part => part.some(pair => pair[0] === key));
      if (there === number) continue;
      throw new LabFailure({
        kind: 'contract', rule: 'workers-agree-on-partitions',
        compared: {actual: there, expected: number},
        claim: `Workers disagree about "${key}" — a key belongs to one reduce task.`,
        facts: [
          {who: one.who, what: `gives it to reduce ${number}`},
          {who: other.who, what: there === -1 ? 'gives it to none' : `gives it to reduce ${there}`},
        ],
        why: {
          source: 'the worker',
          text: 'If the pairs of a key go to two reduce tasks, neither has all its values, and ' +
            'the key appears in the result twice.',
        },
        functions: ['mapreduce/worker.partitionOf'],
      });
    }
  }
}

const KEY_LENGTH_SHOWN = 20;

/** @param found as text. @throws LabFailure if no reduce task has this number. */
export function expectPartition(key: string, found: string, reduces: number): void {
  if (Array.from({length: reduces}, (_, n) => String(n)).includes(found)) return;
  const shown = key.length <= KEY_LENGTH_SHOWN ? `"${key}"`
    : `a key of ${key.length} letters, "${key.slice(0, KEY_LENGTH_SHOWN)}…"`;
  throw new LabFailure({
    kind: 'contract', rule: 'partition-is-a-number', form: patternOf(`${found} ${shown}`),
    claim: `partitionOf returned ${found} for ${shown} — it must return a whole number from 0 to ` +
      `${reduces - 1}.`,
    facts: [{who: 'the job', what: `has reduce tasks 0 to ${reduces - 1}, but no task ${found}`}],
    why: {
      source: 'the worker',
      text: 'A key that belongs to no reduce task is missing from the result. A number that ' +
        'grows with each letter soon exceeds JavaScript\'s safe integers, and `|` and `<<` make ' +
        'it negative.',
    },
    functions: ['mapreduce/worker.partitionOf'],
  });
}

/** Of many keys every reduce task gets some. @throws LabFailure */
export function expectSpread(partitions: Partitions): void {
  const empty = partitions.findIndex(part => part.length === 0);
  if (empty === -1) return;
  const count = partitions.reduce((sum, part) => sum + part.length, 0);
  throw new LabFailure({
    kind: 'contract', rule: 'keys-are-spread',
    claim: `Reduce ${empty} gets none of ${count} keys — keys must be spread over all tasks.`,
    facts: partitions.map((part, n) => ({who: `reduce ${n}`, what: `gets ${part.length} keys`})),
    why: {
      source: 'the worker',
      text: 'Reduce tasks run in parallel only if each has something to do.',
    },
    functions: ['mapreduce/worker.partitionOf'],
  });
}
