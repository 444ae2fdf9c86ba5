/**
 * Makes a whole lab cheaper to grade, for tests in which the student's own tests are complete.
 *
 * Read next: fixtures/one-broken-implementation.js, which does it.
 */
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {bySize} from '../../full-size';

const PRELOADED = 'tests/kit/grade/run/fixtures/one-broken-implementation.js';

/**
 * In this environment a grader tries a student's own tests on one broken implementation, except at
 * full size.
 *
 * @param kit a copy of the kit that the grader's user can read.
 */
export function oneBrokenImplementation(kit = root): NodeJS.ProcessEnv {
  const NODE_OPTIONS = `--require ${JSON.stringify(path.join(kit, PRELOADED))}`;
  return bySize({usual: {NODE_OPTIONS}, full: {}});
}
