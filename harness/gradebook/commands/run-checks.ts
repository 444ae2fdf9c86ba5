/**
 * Checks a run, before any code of a student runs or anything is recorded.
 *
 * Promises: all doubts are in one message, so that --anyway overrules none unseen.
 * Read next: course/download-doubts.ts.
 */
import {once} from 'node:events';
import path from 'node:path';
import readline from 'node:readline/promises';
import {tasksOf} from '../../grade/engine/tasks';
import {gradeClass} from '../grading/grade-class';
import type {ClassOptions, controlAhead} from '../grading/grade-class';
import {root} from '../../host/register.js';
import {listCourseTests} from '../../scenario/course/course-tests';
import {removeFolder} from '../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {WrongUse} from '../../system/wrong-use';
import {escapeControls} from '../../world/text-layout';

export interface CheckOptions {
  readonly anyway?: boolean;
  /**
   * Runs the control before a course's edited files are recorded. Without it, the control runs only
   * when the grading starts.
   */
  readonly controlAhead?: typeof controlAhead;
}

export interface DoubtAboutTests {
  readonly lab: number;
  readonly text: string;
}

/** These words of a failure are meant for a student. */
const FOR_STUDENT = ', so it has not judged your code';

type Run = Pick<ClassOptions, 'labs' | 'policy' | 'sandbox'>;

/**
 * @param doubts those about the download, if there is one.
 * @returns the doubts about the course's own tests that --anyway has overruled.
 * @throws WrongUse
 */
export async function checkRun(
  run: Run, {anyway = false}: CheckOptions, doubts: readonly string[] = [],
): Promise<readonly DoubtAboutTests[]> {
  const aboutTests = await doubtsAboutOwnTests(run);
  const all = [...new Set(doubts), ...aboutTests.map(({text}) => text)];
  if (all.length > 0 && !anyway) {
    throw new WrongUse(`nothing was graded. ${all.join(' ')} If you mean it, add --anyway`);
  }
  warn(all);
  return aboutTests;
}

export function warn(doubts: readonly string[]): void {
  for (const doubt of doubts) process.stdout.write(`Warning: ${escapeControls(doubt)}\n`);
}

/** Grades the reference on the course's own tests, in the same way as a student. */
export async function doubtsAboutOwnTests(run: Run): Promise<readonly DoubtAboutTests[]> {
  if (listCourseTests().length === 0) return [];
  const {policy, sandbox} = run;
  const tasks = run.labs.flatMap(lab => tasksOf(lab, policy))
    .filter(({definition}) => definition.courseFile !== undefined);
  if (tasks.length === 0) return [];
  // Lab 12 runs in TypeScript, because a course's commands may not fit the other solutions.
  const plainPolicy = {...policy, students: {}, languages: {}};
  const outFolder = makeTemporaryFolder('flotilla-reference-');
  try {
    const {grades} = await gradeClass([{name: 'reference', path: path.join(root, 'reference')}], {
      policy: plainPolicy, outFolder, jobs: 1, sandbox: {...sandbox, require: false},
      labs: [...new Set(tasks.map(({lab}) => lab))],
      scenarios: tasks.map(({definition}) => definition.name),
    });
    const failures = tasks.flatMap(({lab, definition: {name, courseFile}}) => {
      const test = grades[0]?.labs.find(graded => graded.lab === lab.number)?.scenarios
        .find(scenario => scenario.name === name);
      if (test?.verdict === 'passed') return [];
      const reason = test?.reason?.replace(FOR_STUDENT, '') ?? grades[0]?.slips[0];
      const text = `The reference solution fails ${name} in your tests/${courseFile} (${reason}).`;
      return {lab: lab.number, text};
    });
    return [...Map.groupBy(failures, ({lab}) => lab)].map(([lab, [first, ...others]]) => {
      const more = others.length === 0 ? '' : ` It fails ${others.length} more of your tests.`;
      return {lab, text: first!.text + more};
    });
  } finally {
    removeFolder(outFolder);
  }
}

export function isAtTerminal(): boolean {
  return process.stdin.isTTY && process.stdout.isTTY;
}

export async function isConfirmed(question: string): Promise<boolean> {
  const answer = await readAnswer(`${question} (y/N)`);
  return /^y(?:es)?$/i.test(answer?.trim() ?? '');
}

/** Returns undefined after Ctrl-C or Ctrl-D. */
export async function readAnswer(question: string): Promise<string | undefined> {
  const terminal = readline.createInterface({input: process.stdin, output: process.stdout});
  const closed = once(terminal, 'close').then(() => undefined);
  const answer = await Promise.race([terminal.question(`${question} `), closed])
    .catch(() => undefined);
  terminal.close();
  // Ctrl-C and Ctrl-D leave the cursor on the question's line.
  if (answer === undefined) process.stdout.write('\n');
  return answer;
}
