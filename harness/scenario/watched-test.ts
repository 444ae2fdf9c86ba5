/**
 * Tells the registry's watch which test is running, and how much work it asks for.
 *
 * Promises: without a watch, as in the grader, nothing happens.
 * Read next: runner/subject-host.ts; feedback/report/slow-notice.ts.
 */
import type {ScenarioDefinition} from './definition';
import {registry} from './registry';
import {subjectForLab} from './subject';
import type {Subject} from './subject';

interface AskedRuns {
  readonly subject: Subject;
  readonly runCount: number;
}

export async function runUnderWatch<Result>(
  {title, lab}: ScenarioDefinition, {subject, runCount}: AskedRuns, run: () => Promise<Result>,
): Promise<Result> {
  const {testWatch} = registry;
  if (testWatch === undefined || registry.watchedTest !== undefined) return run();
  const {name, folder, program} = subjectForLab(subject, lab);
  const isProgram = program !== undefined;
  registry.watchedTest = {title, runCount, isProgram, subject: {name, folder}};
  testWatch.show(registry.watchedTest);
  try {
    return await run();
  } finally {
    registry.watchedTest = undefined;
    testWatch.end();
  }
}

/** @param work completes "It tries …", and holds until the next seed begins. */
export function announceWork(work: string | undefined): void {
  const {testWatch, watchedTest} = registry;
  if (watchedTest === undefined || watchedTest.work === work) return;
  registry.watchedTest = {...watchedTest, work};
  testWatch?.show(registry.watchedTest);
}
