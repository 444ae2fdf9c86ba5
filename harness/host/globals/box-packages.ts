/**
 * Packages that students' own tests import.
 *
 * Most are the same for all boxes. sinon is not, since its clock takes the place of globals: each
 * box has one of its own, which knows the box's globals and no others. 'mocha' has only the
 * functions that are globals too.
 * Promises: a test that forgets to restore something spoils at most the tests after it, as under
 * mocha; the clocks of the box and of the process go on.
 * Read next: loading/module-loader.ts; guests/student-tests/test-collector.ts, for the names it
 * replaces.
 */
import {PARAMETERS} from './environment';
import {completeTimers} from './sinon-timers';
import {fileSystem, kitModules, path, root, scripts} from '../surroundings';

/** One file with all that sinon needs. */
export const SINON = 'sinon/pkg/sinon-no-sourcemaps.cjs';

/** Maps the functions that mocha exports to the globals that do the same. */
const GLOBALS_BY_MOCHA_EXPORT = {
  describe: 'describe', it: 'it', xdescribe: 'xdescribe', xit: 'xit',
  before: 'before', beforeEach: 'beforeEach', afterEach: 'afterEach', after: 'after',
  suite: 'describe', test: 'it',
  suiteSetup: 'before', setup: 'beforeEach', teardown: 'afterEach', suiteTeardown: 'after',
};

type MakeSinon = (...values: readonly unknown[]) => void;

/** Of each box, by its environment. */
const sinons = new WeakMap<object, object>();
const compiled = new Map<string, MakeSinon>();

/** What a box with this environment gets for an import of the package. */
export function packageFor(environment: readonly unknown[], name: string): unknown {
  if (name === 'mocha') return makeMocha(environment);
  if (name !== 'sinon') return kitModules.load(name);
  let sinon = sinons.get(environment);
  if (sinon === undefined) sinons.set(environment, sinon = makeSinon(environment));
  return sinon;
}

function makeMocha(environment: readonly unknown[]): object {
  const globals = plainGlobals(environment);
  return Object.fromEntries(Object.entries(GLOBALS_BY_MOCHA_EXPORT)
    .map(([exported, name]): [string, unknown] => [exported, Reflect.get(globals, name)]));
}

function makeSinon(environment: readonly unknown[]): object {
  const globals = plainGlobals(environment);
  const values = PARAMETERS.map(name =>
    /^global(This)?$/.test(name) ? globals : Reflect.get(globals, name) as unknown);
  const module = {exports: {}};
  compiledSinon()(...values, module, module.exports, noModule);
  return completeTimers(module.exports);
}

/** Compiled once for all boxes. */
function compiledSinon(): MakeSinon {
  let make = compiled.get(SINON);
  if (make === undefined) {
    const file = kitModules.resolve(SINON, path.join(root, 'package.json'));
    const head = `(function(${PARAMETERS.join(',')},module,exports,require){`;
    make = scripts.evaluate(`${head}${fileSystem.readText(file)}\n})`, file) as MakeSinon;
    compiled.set(SINON, make);
  }
  return make;
}

/** sinon looks for Node's timers, to replace them too, and does without. */
function noModule(name: string): never {
  throw new Error(`a box has no '${name}' to replace`);
}

/** The box's own globalThis, but a name that a box does not have is undefined, not refused. */
function plainGlobals(environment: readonly unknown[]): object {
  const box = environment[PARAMETERS.indexOf('globalThis')] as object;
  return new Proxy(box, {
    get: (_box, name) => {
      let at: object | null = box;
      while (at !== null && !Object.hasOwn(at, name)) at = Reflect.getPrototypeOf(at);
      return at === null ? undefined : Reflect.getOwnPropertyDescriptor(at, name)?.value as unknown;
    },
  });
}
