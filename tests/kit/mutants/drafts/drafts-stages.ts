/**
 * The files of a student after each step of labs 1 to 7, made from ../made/fixtures/stepwise.
 *
 * The fixture is a finished solution with two kinds of markers:
 * - `// from 3.6` ends the first line of a statement or function that lab 3, step 6 adds. Before
 *   that step it is absent, or the skeleton's `todo` if the skeleton has that function.
 * - `// until 3.6: CODE` is a line that this step removes.
 *
 * The solution is held out. Do not read it, or its drafts' reports, to tune the diagnosis.
 * Read next: drafts-mistakes.ts, which adds the mistakes.
 */
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {copyFolder} from '../../../../harness/system/copy-folder';

/** Each lab's last step that runs. Step 1 is reading, and step 6 of lab 1 asks for tests. */
const LAST_STEPS = [
  ['1', 5], ['2', 7], ['3', 6], ['4', 5], ['5', 6], ['6', 5],
  ['7a', 5], ['7b', 6], ['7c', 7], ['7d', 6],
] as const;
const FROM = / \/\/ from (\w+\.\d+)$/;
const UNTIL = /\/\/ until (\w+\.\d+): /;
const fixture = path.join(root, 'tests/kit/mutants/made/fixtures/stepwise');
const skeleton = path.join(root, 'skeleton');

/** All steps in a student's order. '7b.3' is step 3 of lab 7b. */
export const STEPS: readonly string[] = LAST_STEPS.flatMap(([lab, last]) =>
  Array.from({length: last - 1}, (_, position) => `${lab}.${position + 2}`));

interface StageLine {
  readonly text: string;
  /** The step that wrote this line, or undefined for a line outside every marker. */
  readonly writtenIn: string | undefined;
}

export function splitStep(step: string): {readonly lab: string; readonly number: string} {
  const [lab, number] = step.split('.');
  return {lab: lab!, number: number!};
}

function solutionFiles(): readonly string[] {
  return fs.readdirSync(fixture).sort();
}

function readLines(folder: string, file: string): readonly string[] {
  return fs.readFileSync(path.join(folder, file), 'utf8').split(/\r?\n/);
}

function hasReached(current: string, step: string): boolean {
  assert(STEPS.includes(step), `There is no step ${step}.`);
  return STEPS.indexOf(current) >= STEPS.indexOf(step);
}

/** Returns the line at `start`, the lines that are indented below it, and their closing lines. */
function blockAt(lines: readonly string[], start: number): readonly string[] {
  const indent = lines[start]!.search(/\S/);
  const continuation = new RegExp(`^ {${indent}}[ )}]`);
  let last = start;
  for (let position = start + 1; position < lines.length; position++) {
    if (lines[position] === '') continue;
    if (!continuation.test(lines[position]!)) break;
    last = position;
  }
  return lines.slice(start, last + 1);
}

/** Returns the skeleton's version of the function that begins with `head`, if there is one. */
function unwrittenFunction(file: string, head: string): readonly string[] {
  const opening = /^(export function | {2}(get )?)\w+\(/.exec(head)?.[0];
  if (opening === undefined) return [];
  const lines = readLines(skeleton, file);
  const start = lines.findIndex(line => line.startsWith(opening));
  return start === -1 ? [] : blockAt(lines, start);
}

/** Returns the lines of a file after `step`. A file that no step has touched is the skeleton's. */
export function stageLines(file: string, step: string): readonly StageLine[] {
  const expand = (lines: readonly string[], writtenIn: string | undefined): StageLine[] => {
    const result: StageLine[] = [];
    for (let position = 0; position < lines.length; position++) {
      const line = lines[position]!;
      const from = FROM.exec(line)?.[1];
      if (from === undefined) {
        const until = UNTIL.exec(line)?.[1];
        if (until !== undefined && hasReached(step, until)) continue;
        result.push({text: line.replace(UNTIL, ''), writtenIn});
        continue;
      }
      const block = blockAt(lines, position);
      position += block.length - 1;
      if (hasReached(step, from)) {
        result.push(...expand(block.with(0, line.replace(FROM, '')), from));
      } else {
        result.push(...expand(unwrittenFunction(file, line), undefined));
      }
    }
    return result;
  };
  const lines = expand(readLines(fixture, file), undefined);
  if (lines.some(({writtenIn}) => writtenIn !== undefined)) return lines;
  return expand(readLines(skeleton, file), undefined);
}

export function stageText(file: string, step: string): string {
  return stageLines(file, step).map(({text}) => text).join('\n');
}

/** Lists the files that a step writes or extends. Some steps only run more tests. */
export function filesWrittenIn(step: string): readonly string[] {
  return solutionFiles()
    .filter(file => stageLines(file, step).some(({writtenIn}) => writtenIn === step));
}

/** Makes `folder` the student's skeleton/ after `step`. */
export function writeStage(folder: string, step: string): void {
  copyFolder(skeleton, folder);
  for (const file of solutionFiles()) {
    fs.writeFileSync(path.join(folder, file), stageText(file, step));
  }
}
