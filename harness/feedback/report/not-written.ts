/**
 * What a lab says about functions that still are a `todo()`: one line a function, not one a test.
 *
 * Promises: leads to the first thing to do. Says nothing about scenarios that really failed.
 * Read next: lab-report.ts.
 */
import {copySettings} from '../../scenario/course/course';
import {handoutOf} from '../../scenario/outcome';
import type {NotWrittenYet, ScenarioResult} from '../../scenario/outcome';
import {alignColumns, counted} from '../../world/text-layout';

interface Waiting {
  readonly todo: NotWrittenYet;
  /** The test's section says nothing about a function of another lab, so this is empty then. */
  readonly source: string;
  count: number;
}

/** The lines for the scenarios of one lab that wait, not indented; none if none waits. */
export function notWrittenLines(
  waiting: readonly ScenarioResult[], labNames: ReadonlyMap<number, string>,
): string[] {
  const functions = new Map<string, Waiting>();
  for (const {shown, section, lab} of waiting) {
    const todo = shown.notWritten;
    if (todo === undefined) continue;
    const key = `${todo.lab} ${todo.functionName}`;
    const known = functions.get(key);
    const source = todo.lab === lab ? `(${section})` : '';
    if (known === undefined) functions.set(key, {todo, source, count: 1});
    else known.count += 1;
  }
  const all = [...functions.values()];
  if (all.length === 0) return [];
  const earliestLab = Math.min(...all.map(({todo}) => todo.lab));
  const them = all.length === 1 ? 'it' : 'them';
  const waits = waiting.length === 1 ? 'waits' : 'wait';
  const advice = copySettings().absentLabs?.[earliestLab] === undefined
    ? `Start with ${handoutFor(earliestLab, waiting, labNames)}.`
    : `That is work of lab ${earliestLab}, which is not part of this copy.`;
  return [
    ...alignColumns(all.map(each => row(each, all.length > 1))),
    `${counted(waiting.length, 'test')} ${waits} for ${them}. ${advice}`,
  ];
}

function row({todo, source, count}: Waiting, several: boolean): string[] {
  const place = todo.file === null ? ''
    : todo.line === null ? todo.file : `${todo.file}:${todo.line}`;
  const share = several ? counted(count, 'test') : '';
  const missing = todo.functionName === 'describe' ? 'your tests' : `${todo.functionName}()`;
  return [`not written yet: ${missing}`, place, source, share];
}

/** The handout of the function's lab: that of its part, if the scenarios are of the same lab. */
function handoutFor(
  lab: number, waiting: readonly ScenarioResult[], labNames: ReadonlyMap<number, string>,
): string {
  const same = waiting.find(result => result.lab === lab);
  if (same !== undefined) return handoutOf(same);
  const labName = labNames.get(lab);
  return labName === undefined ? `the handout of lab ${lab}` : handoutOf({lab, labName});
}

/** 'becomeLeader() is not written yet: skeleton/election.ts:31'. */
export function notWrittenYet({functionName, file, line}: NotWrittenYet): string {
  const place = file === null ? '' : line === null ? `: ${file}` : `: ${file}:${line}`;
  const missing = functionName === 'describe' ? 'Your tests are' : `${functionName}() is`;
  return `${missing} not written yet${place}`;
}
