/**
 * The units that a student works through: labs, or their parts. Their steps come from their pages.
 *
 * Promises: this folder is pure, except for read-unit.ts, so it runs in the site's page too.
 * Read next: records.ts.
 */
import type {Course} from '../../scenario/course/course';
import type {Lab, LabPart} from '../../scenario/labs';
import {listNamingSteps} from '../../scenario/course/test-step';
import {readTestCommand} from './command-reader';

/** A line of this form always gives tests to its step, as in every release. */
const LINE_WITH_DASHES = /^npm test -- \S+(?: --grep "(.+?)")?/;

/** A copy's page ends a step's heading with this if the copy has none of the step's tests. */
export const LEFT_OUT_MARK = ' (left out)';

export interface Step {
  readonly number: number;
  readonly title: string;
  /** Texts in the titles of its tests, where '' means all others. A step on paper has none. */
  readonly greps: readonly string[];
}

export interface Unit {
  /** '5', '7a' or 'warm-up'. */
  readonly id: string;
  readonly lab: Lab;
  readonly part?: LabPart;
  readonly heading: string;
  /** Its name in `flotilla test`. */
  readonly word: string;
  readonly page: string;
  readonly points: number;
  readonly due: string | undefined;
  /** The course's safety cap, as a share of the unit's points. */
  readonly cap?: number | undefined;
  readonly hasStepPoints?: true;
  /** In a course, the graded labs are the core. */
  readonly kind: 'warm-up' | 'core' | 'elective';
  readonly steps: readonly Step[];
}

export function unitsOf(
  labs: readonly Lab[], readPage: (page: string) => string, course: Course = {},
): readonly Unit[] {
  return labs.flatMap(lab => (lab.parts ?? [undefined]).map((part): Unit => {
    const kind = kindOf(lab, course);
    const isWarmUp = kind === 'warm-up';
    const id = isWarmUp ? lab.name : `${lab.number}${part?.letter ?? ''}`;
    const folder = isWarmUp ? lab.name : `${lab.number}-${lab.name}`;
    const page = `labs/${folder}/${part?.handout ?? 'README.md'}`;
    const labPoints = course[lab.number]?.points || lab.points;
    return {
      id, lab, page, kind, ...part && {part},
      heading: isWarmUp ? lab.title : `Lab ${id} · ${(part ?? lab).name}`,
      word: part ? id : lab.name,
      points: part ? labPoints * part.points / lab.points : labPoints,
      due: course[lab.number]?.due,
      cap: course[lab.number]?.cap,
      ...course[lab.number]?.hasStepPoints && {hasStepPoints: true},
      steps: stepsIn(readPage(page), {id, lab}, (part ?? lab).testsByStep),
    };
  }));
}

function kindOf(lab: Lab, course: Course): Unit['kind'] {
  if (lab.number < 0) return 'warm-up';
  const {points, isWithoutPolicy} = course[lab.number] ?? {};
  const isCore = points === undefined || isWithoutPolicy ? lab.elective === undefined : points > 0;
  return isCore ? 'core' : 'elective';
}

export interface StepText extends Pick<Step, 'number' | 'title'> {
  readonly text: string;
  /** On a page that several parts share, this is the id of the step's part: '12b'. */
  readonly partId: string | undefined;
}

/**
 * A step is a section of the page whose heading begins like '2. ' or 'Step 2: '. If parts share a
 * page, each part's steps follow a heading that ends like '(12b)'.
 */
export function stepTextsIn(page: string): readonly StepText[] {
  const steps: StepText[] = [];
  let partId: string | undefined;
  for (const text of page.split(/^##+ /m)) {
    const heading = /^(?:Step )?(\d+)[.:] (.+)/.exec(text);
    if (heading === null) partId = /^.*\((\d+[a-z])\)[ \t]*(?:\r?\n|$)/.exec(text)?.[1] ?? partId;
    else steps.push({number: Number(heading[1]), title: heading[2]!, text, partId});
  }
  return steps;
}

/** The page of an instructor's own lab may name its tests itself, with --grep. */
function stepsIn(
  page: string, {id, lab}: Pick<Unit, 'id' | 'lab'>, testsByStep: Lab['testsByStep'] = {},
): readonly Step[] {
  const own = stepTextsIn(page).filter(({partId = id}) => partId === id);
  const labWords = [id, lab.name, String(lab.number), `${lab.number}-${lab.name}`];
  const isTableComplete = Object.values(testsByStep).some(greps => greps.includes(''));
  return own.map(({number, title, text}) => {
    if (isLeftOutStep({title})) return {number, title, greps: []};
    const stated = testsByStep[number];
    const greps = text.split('\n').flatMap(line => {
      const withDashes = LINE_WITH_DASHES.exec(line);
      if (withDashes !== null) return withDashes[1] ?? '';
      if (isTableComplete) return [];
      return findGrep(line, {labWords, number, isInTable: stated !== undefined}) ?? [];
    });
    return {number, title, greps: [...greps, ...stated ?? []]};
  });
}

export function isLeftOutStep({title}: Pick<Step, 'title'>): boolean {
  return title.endsWith(LEFT_OUT_MARK);
}

interface StepOfLab extends Pick<Step, 'number'> {
  readonly labWords: readonly string[];
  readonly isInTable: boolean;
}

/** Returns the text by which a line gives tests to its step. '' stands for all other tests. */
function findGrep(line: string, {labWords, number, isInTable}: StepOfLab): string | undefined {
  const command = readTestCommand(line);
  if (command === undefined || !labWords.includes(command.words[0] ?? '')) return undefined;
  const {options} = command;
  if (options.has('list') || Number(options.get('step') ?? number) !== number) return undefined;
  if (options.has('grep')) return options.get('grep');
  // Courses' pages have `npx flotilla test LAB` as mere advice, even in a step without tests.
  return command.isNpmScript && !isInTable ? '' : undefined;
}

/** @param tests have full titles, as --grep sees them. */
export function testsOfStep<Test extends {readonly title: string}>(
  unit: Unit, number: number, tests: readonly Test[],
): readonly Test[] {
  return tests.filter(({title}) => stepOf(unit, title) === number);
}

/**
 * A direct test names its step. For the others the lab's table decides first, then the page's
 * commands, and then the step for all others.
 */
function stepOf({lab, part, steps}: Unit, title: string): number | undefined {
  const named = /direct tests of step (\d+) /.exec(title);
  if (named !== null) return Number(named[1]);
  const isInTitle = (text: string): boolean => text !== '' && title.includes(text);
  const stated = listNamingSteps((part ?? lab).testsByStep, title);
  const step = steps.findLast(({number}) => stated.includes(number)) ??
    steps.find(({greps}) => greps.some(isInTitle)) ??
    steps.find(({greps}) => greps.includes('')) ??
    steps.findLast(({greps}) => greps.length > 0);
  return step?.number;
}

/** Lab 12 follows the core labs, also where it earns no points. */
export function isFinale({lab}: Unit): boolean {
  return lab.name === 'own-raft';
}

/** The step with this title leads to the lab's chapter. */
export const PREDICTING_STEP = 'Read, and predict';

/** Labs 1 to 7 only offer their chapter, because their later steps link to its sections. */
export function isOptionalReading({lab}: Unit, {title}: Step): boolean {
  return title === PREDICTING_STEP && lab.elective === undefined;
}

/** The tests of a page without steps form one step, which has this number. */
export const NO_STEP = 0;

/** @param title a test's full title. */
export function findStepNumber(unit: Unit, title: string): number {
  return stepOf(unit, title) ?? NO_STEP;
}

/** Later labs do not need such a step, so a student may leave it open. */
export function canStayOpen({lab}: Unit, stepNumber: number): boolean {
  return stepNumber > (lab.usableAfterStep ?? Infinity);
}
