/**
 * The words lab tests are written in: `lab`, `section`, `scenario`, `table`.
 *
 * Promises: every scenario has points and a section; what a test states here is all that reports,
 * tokens and scores use. Under mocha each scenario is one `it`.
 * Read next: tests/3-replication/, how it reads.
 */
import {WrongUse} from '../system/wrong-use';
import {copySettings, pointsInCourse} from './course/course';
import {COURSE_PREFIX, loadingCourseSpec} from './course/course-tests';
import type {AnyScene, Place, ScenarioDefinition, ScenarioOptions, Scene} from './definition';
import {findLab, folderOf, warmUp} from './labs';
import {runForMocha} from './mocha-bridge';
import type {TestWithResult} from './mocha-bridge';
import {pastOfSeed} from './past';
import type {Past} from './past';
import type {Protocol} from './protocol';
import {registry} from './registry';

/** All tests of a file belong to one lab, or to one part of it: `lab('7a', 'persistence', …)`. */
export function lab(named: number | string, name: string, body: () => void): void {
  registry.place = placeOf(named, 'lab');
  grouped(named === warmUp.name ? warmUp.title : `Lab ${named} · ${name}`, body);
  registry.place = undefined;
}

/** The same for the files of tests/hidden: what they hold only grades. */
export function hiddenLab(named: number | string, name: string, body: () => void): void {
  registry.place = {...placeOf(named, 'hiddenLab'), isHidden: true};
  grouped(`Lab ${named} · ${name}, hidden`, body);
  registry.place = undefined;
}

function placeOf(named: number | string, word: 'lab' | 'hiddenLab'): Place {
  const [, number = '', part] = /^(\d+|warm-up)([a-z]?)$/.exec(String(named)) ?? [];
  const found = findLab(number);
  const courseFile = loadingCourseSpec();
  const folder = `${word === 'hiddenLab' ? 'hidden/' : ''}${folderOf(found)}/`;
  // The folder decides whether students get the file, so it has to agree with the file's words.
  if (courseFile?.startsWith(folder) === false) {
    const advice = word === 'lab' && courseFile.startsWith('hidden/')
      ? 'would be public: write hiddenLab to keep it hidden' : `belongs in tests/${folder}`;
    throw new WrongUse(`the course's tests/${courseFile} says ${word}(${named}, …), so it ` +
      advice);
  }
  return {
    lab: found.number, labName: found.name, ...part ? {part} : {}, section: '', group: '',
    ...courseFile === undefined ? {} : {courseFile},
  };
}

/** @param source the paper's section or figure, or a source that lab.ts names. */
export function section(source: string, group: string, body: () => void): void {
  const outer = registry.place;
  if (outer === undefined) throw new Error('a section stands inside a lab');
  registry.place = {...outer, section: source, group};
  grouped(`${source}  ${group}`, body);
  registry.place = outer;
}

/**
 * One claim, one world. With `seeds` in its options it is tried in as many random worlds, with
 * `cases` in every case there is.
 */
export function scenario(
  title: string, options: ScenarioOptions, body: (scene: Scene) => Promise<void>,
): void {
  const {place} = registry;
  if (place === undefined || place.section === '') {
    throw new Error('a test must be in a section');
  }
  const stated = options.name ?? nameOf(title);
  if (place.courseFile !== undefined) checkCourseScenario(place.courseFile, stated, options);
  const name = place.courseFile === undefined ? stated : COURSE_PREFIX + stated;
  const leftOut = copySettings().leftOutTests?.[place.lab];
  if (leftOut?.names.includes(name) === true) return;
  const points = leftOut?.weights[name] ?? options.points;
  const definition: ScenarioDefinition = {
    ...place, title, body, name,
    options: points === options.points ? options : {...options, points},
    points: pointsInCourse({lab: place.lab, name, points}),
    seeds: seedsOf(options),
  };
  registry.add(definition);
  if (!registry.definesMochaTests || registry.mochaSession?.wants?.(definition) === false) return;
  const test: Mocha.Test & TestWithResult = it(title, runForMocha(definition));
  test.scenario = definition;
}

/** Nothing checks the types of a course's tests before they grade. @throws WrongUse */
function checkCourseScenario(file: string, name: string, {points}: ScenarioOptions): void {
  const mistake = !/^[a-z0-9-]+$/.test(name) ? 'a name of lower-case letters, digits and hyphens'
    : !Number.isFinite(points) || points < 0 ? 'points: a number, 0 or more' : undefined;
  if (mistake === undefined) return;
  throw new WrongUse(`the course's tests/${file}: the test "${name}" needs ${mistake}`);
}

/**
 * Scenarios that several labs run. Each lab calls the result inside its own `lab`, and may pass its
 * own `scenario`, which changes their options.
 */
export function sharedScenarios(
  state: (scenarioOfLab: typeof scenario) => void,
): (scenarioOfLab?: typeof scenario) => void {
  return (scenarioOfLab = scenario) => state(scenarioOfLab);
}

/** A row of a table says why it must come out as it does. */
export interface Row {
  readonly because: string;
  /** How many servers this row is about, where rows differ. */
  readonly servers?: number;
}

export interface TableOptions extends ScenarioOptions {
  /** Short, for tokens: rows are called `vote-table-1`, `vote-table-2`, … */
  readonly name: string;
}

/** Other ways to a row's situation. The row runs once as it is, and once after each of them. */
export interface RowPasts<Played, R> {
  readonly pastsBefore?: (row: R) => readonly Past<Played, R>[];
}

/**
 * A pure rule, row by row: each row is a scenario of its own, so a failing row is named by its
 * reason. The table's points are shared equally.
 */
export function table<R extends Row>(
  title: string, options: TableOptions & RowPasts<Scene, NoInfer<R>> & {readonly initial?: never},
  rows: readonly R[],
  body: (scene: Scene, row: R) => Promise<void>,
  initialOf?: (row: R) => ScenarioOptions['initial'],
): void {
  scenarioForEachRow(title, options, rows, body, row => {
    const initial = initialOf?.(row);
    return initial === undefined ? {} : {initial};
  });
}

/** @param ownOptions what a row changes in the options of its table. */
function scenarioForEachRow<R extends Row>(
  title: string, {pastsBefore, ...options}: TableOptions & RowPasts<never, R>, rows: readonly R[],
  body: (scene: Scene, row: R) => Promise<void>,
  ownOptions: (row: R) => Partial<ScenarioOptions> = () => ({}),
): void {
  rows.forEach((row, n) => {
    const pasts = pastsBefore?.(row);
    scenario(`${title}: ${row.because}`, {
      ...options, points: options.points / rows.length, name: `${options.name}-${n + 1}`,
      isRow: true,
      ...row.servers === undefined ? {} : {servers: row.servers}, ...ownOptions(row),
      ...pasts === undefined ? {} : {pasts},
    }, scene => body(scene, pastOfSeed(pasts, scene.seed)?.row ?? row));
  });
}

/** `scenario` and `table` for a protocol that its scenarios name, with the verbs that it brings. */
export interface ProtocolWords<Asked extends object, Verbs extends object> {
  scenario(
    title: string, options: ScenarioOptions & Asked,
    body: (scene: AnyScene & Verbs) => Promise<void>,
  ): void;
  table<R extends Row>(
    title: string,
    options: TableOptions & Asked & RowPasts<AnyScene & Verbs, NoInfer<R>> &
      {readonly initial?: never},
    rows: readonly R[],
    body: (scene: AnyScene & Verbs, row: R) => Promise<void>,
  ): void;
}

export function wordsOf<Asked extends object, Verbs extends object>(
  protocol: Protocol<Asked, Verbs>,
): ProtocolWords<Asked, Verbs> {
  type Played = AnyScene & Verbs;
  return {
    scenario: (title, options, body) =>
      scenario(title, {...options, protocol}, scene => body(scene as AnyScene as Played)),
    table: (title, options, rows, body) => scenarioForEachRow(
      title, {...options, protocol}, rows, (scene, row) => body(scene as AnyScene as Played, row)),
  };
}

/**
 * Seeds 1 to n: the fixed list a random world is tried on by default.
 *
 * @param first the seeds to run first. A grade runs only the first seed of a hidden test.
 */
export function seedsUpTo(
  count: number, {first = []}: {readonly first?: readonly number[]} = {},
): readonly number[] {
  const all = Array.from({length: count}, (_, n) => n + 1);
  if (first.some(seed => !all.includes(seed))) throw new Error(`the seeds end at ${count}`);
  return [...new Set([...first, ...all])];
}

function seedsOf({seeds, cases, pasts}: ScenarioOptions): readonly number[] {
  if (pasts !== undefined) {
    if ((seeds ?? cases) !== undefined) throw new Error('a test with pasts has no other seeds');
    return seedsUpTo(1 + pasts.length);
  }
  if (cases === undefined) return seeds ?? [1];
  if (seeds !== undefined) throw new Error('a test has seeds or cases, and not both');
  return seedsUpTo(cases);
}

function grouped(title: string, body: () => void): void {
  if (registry.definesMochaTests) describe(title, body);
  else body();
}

/** 'a cut-off leader is replaced' becomes 'a-cut-off-leader-is-replaced', at most 40 long. */
function nameOf(title: string): string {
  const words = title.toLowerCase().replace(/[^a-z0-9]+/g, '-').replace(/^-+|-+$/g, '');
  return words.length <= 40 ? words : words.slice(0, 40).replace(/-[^-]*$/, '');
}
