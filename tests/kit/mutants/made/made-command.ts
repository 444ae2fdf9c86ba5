/**
 * `flotilla mutants --made`: runs the mutants that a machine makes of the reference, and prints a
 * table by file.
 *
 * Promises: all is well only if each survivor is in the list with its reason, and the list names no
 * others. Keeps what it found, for the test that runs only what has changed.
 * Read next: made-run.ts.
 */
import {findNamed} from '../../../../harness/scenario/labs';
import {problemOf, unfitProblem, List} from './judge';
import type {Judged} from './judge';
import {allGroups, entriesOf} from './listed';
import type {Entry} from './listed';
import {makeMutants} from './made-mutants';
import type {MadeFunction} from './made-mutants';
import {keyOf, readRecord, recordOf, writeRecord} from './made-record';
import type {FunctionRecord} from './made-record';
import {runMutants} from './made-run';
import {Trials} from './trials';

/** Titles of the table, each with what it counts. */
const COLUMNS: readonly (readonly [title: string, judgements: readonly Judged['judgement'][]])[] = [
  ['caught', ['own lab', 'listed, but caught']],
  ['caught later', ['later lab']],
  ['no difference', ['no difference']],
  ['guarded', ['guarded']],
  ['allowed', ['allowed']],
  ['survived', ['survived']],
];

/** @param named labs, or files of them; all if there are none. Returns whether all is well. */
export async function runMade(
  named: readonly string[], print: (line: string) => void,
): Promise<boolean> {
  const entries = entriesOf(allGroups());
  const list = new List(entries);
  const functions = makeMutants(chosenFiles(named));
  print(row('file', ['made', ...COLUMNS.map(([title]) => title)]));
  const judged = await runLabs(functions, {
    list,
    onLab: ofLab => {
      for (const file of new Set(ofLab.map(({mutant}) => mutant.file))) {
        print(row(file, countsOf(ofLab.filter(({mutant}) => mutant.file === file))));
      }
    },
  });
  print(row('all', countsOf(judged)));
  const problems = [
    ...judged.map(problemOf).filter(problem => problem !== undefined),
    ...list.unfit(functions).map(unfitProblem),
  ];
  if (problems.length > 0) {
    print('');
    for (const problem of problems) print(problem);
    print('A survivor needs a scenario that catches it, or its reason in ' +
      'tests/kit/mutants/made/survivors/.');
  }
  keep(functions, judged, entries);
  return problems.length === 0;
}

/** Files of the reference: all of a lab or part, or the one that is named. */
export function chosenFiles(named: readonly string[]): ((file: string) => boolean) | undefined {
  if (named.length === 0) return undefined;
  const chosen = new Set(named.flatMap(word => {
    const {lab, part} = findNamed(word);
    const all = lab.files.map(({file}) => file);
    const one = all.filter(file => [word, `${word}.ts`].some(name =>
      file === name || file.endsWith(`/${name}`)));
    return one.length > 0 ? one : part?.files ?? all;
  }));
  return file => chosen.has(file);
}

/** Runs as many labs side by side as there are processes, and tells them in their order. */
async function runLabs(
  functions: readonly MadeFunction[], {list, onLab}: {
    readonly list: List; readonly onLab: (judged: readonly Judged[]) => void;
  },
): Promise<readonly Judged[]> {
  const trials = new Trials();
  const mutants = functions.flatMap(one => one.mutants);
  const labs = [...new Set(mutants.map(({lab}) => lab))];
  const waiting = [...labs.entries()];
  const judged: (readonly Judged[])[] = [];
  let told = 0;
  const work = async (): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const [n, lab] = next;
      const fates = await runMutants(
        lab, mutants.filter(mutant => mutant.lab === lab), {trials});
      judged[n] = fates.map(fate => list.judge(fate));
      for (; judged[told] !== undefined; told++) onLab(judged[told]!);
    }
  };
  await Promise.all(Array.from({length: trials.processesMost}, work));
  trials.end();
  return judged.flat();
}

function countsOf(judged: readonly Judged[]): readonly string[] {
  return [judged.length, ...COLUMNS.map(([, counted]) =>
    judged.filter(({judgement}) => counted.includes(judgement)).length)].map(String);
}

function row(file: string, cells: readonly string[]): string {
  const widths = ['made', ...COLUMNS.map(([title]) => title)].map(({length}) => length);
  return file.padEnd(28) + cells.map((cell, n) => `  ${cell.padStart(widths[n] ?? 0)}`).join('');
}

/** A function with a survivor that nobody has judged is run again by the test, and fails it. */
function keep(
  functions: readonly MadeFunction[], judged: readonly Judged[], entries: readonly Entry[],
): void {
  const files = new Set(functions.map(({file}) => file));
  const kept = Object.entries(readRecord()).filter(([key]) => !files.has(key.split(' ')[0] ?? ''));
  const found = functions.flatMap((made): [string, FunctionRecord][] => {
    const ofFunction = judged.filter(({mutant}) => made.mutants.includes(mutant));
    const isOpen = ofFunction.some(({judgement}) =>
      judgement === 'survived' || judgement === 'listed, but caught');
    return isOpen ? [] : [[keyOf(made), recordOf(made, ofFunction, entries)]];
  });
  writeRecord(Object.fromEntries([...kept, ...found]));
}
