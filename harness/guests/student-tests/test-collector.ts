/**
 * Students' own tests inside a box: `describe`, `it` and the hooks as in mocha, but without mocha.
 *
 * Promises: one result for each `it` that is not skipped, in the order of the file; a hook that
 * throws fails its tests. `.only` is ignored, because a score needs all tests.
 * Does not: time anything out. Time in a box is virtual, and an endless loop is the host's affair.
 * Read next: student-tests-guest.ts, which loads the file.
 */
import type {Thrown} from '../scripted/script';
import {thrownAs} from '../scripted/scripted-errors';

export interface StudentTestResult {
  /** Suites and test: 'RaftLog › appendEntries › cuts a conflict'. */
  readonly title: string;
  readonly passed: boolean;
  readonly error?: Thrown;
  /** True for a test that was declared while another ran. Mocha would not run it. */
  readonly isNested?: boolean;
}

type Done = (error?: unknown) => void;
type Body = (done?: Done) => unknown;
type HookName = 'before' | 'beforeEach' | 'afterEach' | 'after';

interface Suite {
  readonly title: string;
  readonly parts: (Suite | Test)[];
  readonly hooks: Record<HookName, Body[]>;
  /** This is `this` in its hooks and tests. It inherits from the outer suite's. */
  readonly context: object;
}

interface Test {
  readonly title: string;
  readonly body: Body;
  readonly isNested: boolean;
}

/** The names a test file may use beside those of any box. */
export const TEST_NAMES = [
  'describe', 'it', 'before', 'beforeEach', 'afterEach', 'after',
  'context', 'specify', 'xdescribe', 'xit', 'xcontext', 'xspecify',
] as const;

/** The packages it may import. */
export const TEST_PACKAGES: readonly string[] = ['chai', 'mocha', 'sinon'];

/** What sinon's clock takes the place of. */
const CLOCK_NAMES = [
  'setTimeout', 'setInterval', 'setImmediate', 'clearTimeout', 'clearInterval', 'clearImmediate',
  'queueMicrotask', 'Date', 'performance',
] as const;

/** All names that such a box defines, or defines anew, after its files have been loaded. */
export const PROVIDED_NAMES = [...TEST_NAMES, ...CLOCK_NAMES, 'structuredClone'] as const;

/** `this.skip()` throws this. */
const SKIPPED = Symbol('skipped');

/** Mocha's suites, tests and contexts have these. Limits of real time mean nothing here. */
class Limits {
  timeout(): this {
    return this;
  }

  slow(): this {
    return this;
  }

  retries(): this {
    return this;
  }
}

class Context extends Limits {
  skip(): never {
    throw SKIPPED;
  }
}

export class TestCollector {
  private readonly root = newSuite('', new Context());
  private place = this.root;
  private hasBegunTest = false;

  /** The functions behind TEST_NAMES. */
  globals(): Readonly<Record<(typeof TEST_NAMES)[number], unknown>> {
    const addSuite = (title: string, body?: () => void): Limits => this.describe(title, body);
    const addTest = (title: string, body?: Body): Limits => this.it(title, body);
    const skip = (): Limits => new Limits();
    const describe = Object.assign(addSuite, {only: addSuite, skip});
    const it = Object.assign(addTest, {only: addTest, skip});
    const hook = (name: HookName) => (first: Body | string, second?: Body): void => {
      const body = typeof first === 'string' ? second : first;
      if (body !== undefined) this.place.hooks[name].push(body.bind(this.place.context));
    };
    return {
      describe, it, context: describe, specify: it,
      xdescribe: skip, xit: skip, xcontext: skip, xspecify: skip,
      before: hook('before'), beforeEach: hook('beforeEach'),
      afterEach: hook('afterEach'), after: hook('after'),
    };
  }

  /** Runs what was collected, one test after the other. */
  async run(): Promise<readonly StudentTestResult[]> {
    const results: StudentTestResult[] = [];
    const onTest = (): void => { this.hasBegunTest = true; };
    await runSuite(this.root, {titles: [], beforeEach: [], afterEach: [], onTest}, results);
    return results;
  }

  private describe(title: string, body: (() => void) | undefined): Limits {
    const outer = this.place;
    const suite = newSuite(title, outer.context);
    const limits = new Limits();
    outer.parts.push(suite);
    this.place = suite;
    try {
      body?.call(limits);
    } finally {
      this.place = outer;
    }
    return limits;
  }

  /** Without a body a test is only a plan. */
  private it(title: string, body: Body | undefined): Limits {
    const {place, hasBegunTest} = this;
    const isNested = hasBegunTest && place === this.root;
    if (body !== undefined) place.parts.push({title, body: body.bind(place.context), isNested});
    return new Limits();
  }
}

/** What a test has around it. */
interface Surroundings {
  readonly titles: readonly string[];
  readonly beforeEach: readonly Body[];
  readonly afterEach: readonly Body[];
  readonly onTest: () => void;
}

async function runSuite(
  suite: Suite, outer: Surroundings, results: StudentTestResult[],
): Promise<void> {
  const {hooks} = suite;
  const titles = suite.title === '' ? outer.titles : [...outer.titles, suite.title];
  const around: Surroundings = {
    titles,
    beforeEach: [...outer.beforeEach, ...hooks.beforeEach],
    afterEach: [...hooks.afterEach, ...outer.afterEach],
    onTest: outer.onTest,
  };
  const broken = await tried(hooks.before);
  if (broken !== undefined && broken !== SKIPPED) {
    results.push({title: titled(titles, 'before'), passed: false, error: broken});
    return;
  }
  for (const part of broken === SKIPPED ? [] : suite.parts) {
    if ('parts' in part) await runSuite(part, around, results);
    else await runTest(part, around, results);
  }
  const late = await tried(hooks.after);
  if (late !== undefined && late !== SKIPPED) {
    results.push({title: titled(titles, 'after'), passed: false, error: late});
  }
}

async function runTest(
  test: Test, around: Surroundings, results: StudentTestResult[],
): Promise<void> {
  around.onTest();
  const ending = await tried([...around.beforeEach, test.body]);
  const late = await tried(around.afterEach);
  const error = [ending, late].find(thrown => typeof thrown === 'object');
  const title = titled(around.titles, test.title);
  const named = test.isNested ? {title, isNested: true} : {title};
  if (error !== undefined) results.push({...named, passed: false, error});
  else if (ending !== SKIPPED) results.push({...named, passed: true});
}

/** Runs functions until one throws, and says what it threw. */
async function tried(bodies: readonly Body[]): Promise<Thrown | typeof SKIPPED | undefined> {
  try {
    for (const body of bodies) await finished(body);
    return undefined;
  } catch (error) {
    return error === SKIPPED ? SKIPPED : thrownAs(error);
  }
}

/** A body that takes `done` ends when it is called; any other with what it returns. */
function finished(body: Body): unknown {
  if (body.length === 0) return body();
  return new Promise<void>((resolve, reject) => {
    body(error => {
      if (error === undefined || error === null) resolve();
      else reject(error);
    });
  });
}

function titled(titles: readonly string[], title: string): string {
  return [...titles, title].join(' › ');
}

function newSuite(title: string, outerContext: object): Suite {
  const hooks = {before: [], beforeEach: [], afterEach: [], after: []};
  return {title, parts: [], hooks, context: Object.create(outerContext) as object};
}
