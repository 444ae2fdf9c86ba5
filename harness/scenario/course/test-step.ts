/**
 * Finds a test's step in its lab's table, `testsByStep`. Step points go by this table alone,
 * because a course may rewrite a lab's page.
 *
 * Promises: pure.
 * Read next: step-points.ts; feedback/progress/units.ts, which also reads the page's commands.
 */
import type {Lab} from '../labs';
import {headingOf} from '../outcome';

/** These labs have step points by default, because their last steps hold most points. */
export const USUAL_STEP_LABS: readonly number[] = [3, 4, 5, 7];

type StepTable = Lab['testsByStep'];

export interface TitledTest {
  /** The letter of the lab's part. */
  readonly part?: string | undefined;
  readonly section: string;
  readonly group: string;
  readonly title: string;
}

export function findStepOfTest(lab: Lab, test: TitledTest): number | undefined {
  const part = lab.parts?.find(({letter}) => letter === test.part);
  const heading = headingOf({lab: lab.number, labName: lab.name, ...part && {part}});
  const fullTitle = `${heading} ${test.section}  ${test.group} ${test.title}`;
  return findStepOfTitle((part ?? lab).testsByStep, fullTitle);
}

/** Undefined if no step names the test, and none takes all other tests. */
export function findStepOfTitle(table: StepTable, fullTitle: string): number | undefined {
  return listNamingSteps(table, fullTitle).at(-1) ?? listSteps(table, text => text === '')[0];
}

/** Lists the steps that have a text of this title, in order. */
export function listNamingSteps(table: StepTable, fullTitle: string): readonly number[] {
  return listSteps(table, text => text !== '' && fullTitle.includes(text));
}

function listSteps(table: StepTable, matches: (text: string) => boolean): readonly number[] {
  const rows = Object.entries(table ?? {}).filter(([, texts]) => texts.some(matches));
  return rows.map(([step]) => Number(step));
}

/** True if the lab's tables give a step to every test, whatever its title. */
export function hasStepForEveryTest(lab: Lab): boolean {
  return (lab.parts ?? [lab]).every(unit => findStepOfTitle(unit.testsByStep, '') !== undefined);
}

/** An instructor's kit may lack one of these labs, or have another in its place. */
export function listDefaultStepLabs(labs: readonly Lab[]): readonly number[] {
  const withSteps = labs.filter(hasStepForEveryTest).map(({number}) => number);
  return USUAL_STEP_LABS.filter(number => withSteps.includes(number));
}
