/**
 * The result that one program has, which reads all texts from the beginning to the end: what any
 * number of workers must come to.
 *
 * Read next: map-reduce.ts, which asks for it.
 */
import {JOBS, linesOf} from '../../guests/mapreduce/jobs';
import type {JobName} from '../../guests/mapreduce/jobs';
import type {Split} from '../../guests/mapreduce/messages';
import {LabFailure} from '../../world/lab-failure';
import type {FailureParts} from '../../world/lab-failure';

export function resultOfOneProgram(name: JobName, splits: readonly Split[]): readonly string[] {
  const {map, reduce} = JOBS[name];
  const all = splits.flatMap(({name: file, text}) => map(file, text));
  const words = new Set(all.map(pair => pair[0]));
  return linesOf(Array.from(words, word =>
    [word, reduce(word, all.filter(pair => pair[0] === word).map(pair => pair[1]))] as const));
}

/** @throws LabFailure at the first line that is another one. */
export function expectResultOfOneProgram(
  found: readonly string[], expected: readonly string[],
): void {
  const at = expected.findIndex((line, n) => found[n] !== line);
  if (at === -1 && found.length === expected.length) return;
  const line = expected[at === -1 ? expected.length : at];
  const other = found[at === -1 ? expected.length : at];
  throw new LabFailure({
    kind: 'contract', rule: 'result-of-one-program', ...differenceOf(found, {line, other}),
    compared: {actual: found, expected},
    facts: [
      {who: 'one program', what: line === undefined ? 'has no more lines' : `finds "${line}"`},
      {who: 'the workers', what: other === undefined ? 'have no more lines' : `find "${other}"`},
    ],
    why: {
      source: 'workers that fail',
      text: 'The result must not depend on the number of workers, their speed, or their crashes. ' +
        'It must equal that of a sequential program, byte for byte.',
    },
  });
}

/** The coordinator's part is known to be right: job-rules.ts has looked at each task. */
function differenceOf(
  found: readonly string[],
  {line = '', other = ''}: {readonly line: string | undefined; readonly other: string | undefined},
): Pick<FailureParts, 'form' | 'claim' | 'functions'> {
  const key = keyOf(line);
  const same = found.filter(one => keyOf(one) === key);
  if (line === '' || (same.length === 0 && other !== '' && keyOf(other) < key)) {
    return {
      form: 'more',
      claim: `The result has the line "${other}" — no text holds such a word.`,
      functions: workersOwn('runMap', 'runReduce'),
    };
  }
  if (same.length === 0) {
    return {
      form: 'less',
      claim: `The result lacks "${line}" — every word of every text counts.`,
      functions: workersOwn('partitionOf', 'runMap', 'runReduce'),
    };
  }
  if (same.length > 1) {
    return {
      form: 'twice',
      claim: `The result has "${key}" ${same.length} times — ` +
        'the pairs of a key are reduced together.',
      functions: workersOwn('partitionOf', 'runReduce'),
    };
  }
  return {
    form: 'other',
    claim: `The result says "${same[0]!}" — a sequential program finds "${line}".`,
    functions: workersOwn('runReduce'),
  };
}

function workersOwn(...names: readonly string[]): readonly string[] {
  return names.map(name => `mapreduce/worker.${name}`);
}

function keyOf(line: string): string {
  return line.split(' ')[0] ?? '';
}
