/** Mistakes in mapreduce/worker.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(10, 'mapreduce/worker.ts', {
  'W-draws-the-partition': {
    mistake: 'each worker mixes a number of its own into the hash',
    harms: 'data',
    edits: [
      ['let hash = 0;', 'let hash = SALT;'],
      ['export function partitionOf', 'const SALT = Math.floor(Math.random() * 1_000);\n' +
       'export function partitionOf'],
    ],
    caughtBy: ['same-partition'],
    says: /Workers disagree about "\w+"/,
    golden: true,
  },
  'W-one-reduce-task': {
    mistake: 'gives every key to reduce task 0',
    harms: 'nothing',
    edits: [['return hash % reduces;', 'return hash % 1;']],
    caughtBy: ['spread'],
    says: /Reduce 1 gets none of 300 keys/,
  },
  'W-hash-without-a-limit': {
    mistake: 'lets the hash grow until it is Infinity',
    harms: 'data',
    edits: [[' % 1_000_003;', ';']],
    caughtBy: ['is-there'],
    says: /partitionOf returned NaN for a key of 400 letters/,
    golden: true,
  },
  'W-negative-hash': {
    mistake: 'makes the hash a whole number of 32 bits, which may be negative',
    harms: 'data',
    edits: [[' % 1_000_003;', ' | 0;']],
    caughtBy: ['is-there'],
    says: /partitionOf returned -\d for "\w+" — it must return a whole number from 0 to 2/,
  },
  'W-first-letter': {
    mistake: 'looks at the first letter of a key alone',
    harms: 'data',
    edits: [['return hash % reduces;', 'return hash < 0 ? 0 : key.charCodeAt(0) % reduces;']],
    caughtBy: ['spread'],
    says: /Reduce \d gets none of 300 keys/,
  },
  'W-last-letter': {
    mistake: 'looks at the last letter of a key alone',
    harms: 'data',
    edits: [['return hash % reduces;',
             'return hash < 0 ? 0 : key.charCodeAt(key.length - 1) % reduces;']],
    caughtBy: ['spread'],
    says: /Reduce \d gets none of 300 keys/,
  },
  'W-one-array': {
    mistake: 'has one array for all partitions',
    harms: 'data',
    edits: [['= Array.from({length: reduces}, () => []);', '= Array(reduces).fill([]);']],
    caughtBy: ['same-partition', 'count-1', 'one-worker'],
    says: /runMap .*put "\S+" into the partitions 0 and 1: they are the same array/,
    golden: true,
  },
  'W-two-places': {
    mistake: 'puts each pair into partition 0 as well',
    harms: 'data',
    edits: [['partitions[partitionOf(pair[0], reduces)]?.push(pair);',
             'for (const part of new Set([partitionOf(pair[0], reduces), 0])) ' +
             'partitions[part]?.push(pair);']],
    caughtBy: ['same-partition', 'count-1'],
    says: /runMap .*put "\S+" into the partitions 0 and \d: a key belongs to one reduce task/,
  },
  'W-no-empty-key': {
    mistake: 'begins with the first letter of a key, and an empty one has none',
    harms: 'data',
    edits: [['let hash = 0;', 'let hash = key.charCodeAt(0);']],
    caughtBy: ['is-there'],
    says: /partitionOf returned NaN for ""/,
  },
  'W-leaves-out-empty-partitions': {
    mistake: 'returns only the partitions that hold something',
    harms: 'data',
    edits: [['  return partitions;', '  return partitions.filter(({length}) => length > 0);']],
    caughtBy: ['count-3'],
    says: /runMap .*returned .*it returns 3 partitions/,
  },
  'W-plain-object': {
    mistake: 'collects values in an object, which knows the word "constructor"',
    harms: 'data',
    edits: [
      ['const valuesOf = new Map<string, string[]>();', 'const valuesOf: any = {};'],
      ['const values = valuesOf.get(key);', 'const values = valuesOf[key];'],
      ['valuesOf.set(key, [value]);', 'valuesOf[key] = [value];'],
      ['return [...valuesOf].map(([key, values]) =>',
       'return Object.entries(valuesOf).map(([key, values]: any) =>'],
    ],
    caughtBy: ['count-4'],
    says: /W\d threw TypeError: values\.push is not a function/,
  },
  'W-newest-first': {
    mistake: 'puts later values first',
    harms: 'data',
    edits: [['else values.push(value);', 'else values.unshift(value);']],
    caughtBy: ['index-by-hand', 'index'],
    says: /The result says "\w+ [^"]+" — a sequential program finds/,
  },
  'W-last-value-only': {
    mistake: 'keeps one value of a key',
    harms: 'data',
    edits: [['else values.push(value);', 'else values[0] = value;']],
    caughtBy: ['count-2', 'one-worker'],
    says: /The result says "\w+ \d+" — a sequential program finds "\w+ \d+"/,
  },
  'W-single-value': {
    mistake: 'takes the only value of a key for its result',
    harms: 'data',
    edits: [['job.reduce(key, values)]',
             'values.length === 1 ? values[0]! : job.reduce(key, values)]']],
    caughtBy: ['single-value'],
    says: /The result says "boat 1.txt" — a sequential program finds "boat 1"/,
  },
  'W-one-task-alone': {
    mistake: 'numbers a single reduce task 1',
    harms: 'data',
    edits: [['return hash % reduces;', 'return reduces === 1 ? 1 : hash % reduces;']],
    caughtBy: ['after-the-end', 'single'],
    says: /The result (lacks|has the line)/,
  },
  'W-reduces-each-pair': {
    mistake: 'calls reduce for every pair',
    harms: 'data',
    edits: [['    const values = valuesOf.get(key);', `
    const values = valuesOf.get(key);
    if (values !== undefined) return pairs.map(([one, its]) => [one, job.reduce(one, [its])]);`]],
    caughtBy: ['count-2', 'one-worker'],
    says: /The result has "\w+" \d+ times — the pairs of a key are reduced together/,
  },
});
