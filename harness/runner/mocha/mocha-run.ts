/**
 * Spec files in a mocha that is ready to run.
 *
 * Promises: no test fails because a machine is slow. All have one limit, which only a test that
 * hangs reaches; a scenario has none, because virtual time and the watchdog end it.
 * `.mocharc.json` says the same to a mocha that is started by hand.
 * Read next: mocha-tests.ts.
 */
import path from 'node:path';
import {root} from '../../host/register.js';
import {guardRuns, settleOnly} from './run-guard';

export const HANGS_AFTER_MS = 30 * 60_000;
const KIT_TESTS = path.join(root, 'tests/kit', path.sep);
/** These resources keep Node.js alive until somebody closes them. */
const LASTING = /^(ProcessWrap|TCPServerWrap|FSEventWrap|Timeout)$/;

/** Loads the files, so that titles are known before anything runs. */
export async function loadedMocha(
  files: readonly string[], options: Mocha.MochaOptions, onLoading?: (file: string) => void,
): Promise<Mocha> {
  if (files.some(file => path.resolve(file).startsWith(KIT_TESTS))) {
    hideSlowNotices();
    protectLastRun();
  }
  guardRuns();
  const {Mocha: Runner} = require('mocha') as {Mocha: typeof import('mocha')};
  const mocha = new Runner({timeout: HANGS_AFTER_MS, ...options});
  for (const file of files) mocha.addFile(file);
  refuseEarlyStarts(mocha.suite);
  mocha.suite.on('pre-require', (_context, file) => onLoading?.(file));
  if (files.every(file => file.endsWith('.ts'))) requireFiles(mocha);
  else await mocha.loadFilesAsync();
  // The caller chooses among the tests that `.only` has left.
  settleOnly(mocha.suite);
  return mocha;
}

/** The kit's own tests compare the output of commands, which must not depend on their speed. */
export function hideSlowNotices(): void {
  process.env['FLOTILLA_SLOW_NOTICE'] = 'off';
}

/** The commands of the kit's own tests must not replace the note that `replay last` reads. */
export function protectLastRun(): void {
  process.env['FLOTILLA_TESTED_KIT'] = root;
}

/** Mocha runs no `after` of a suite that `--grep` leaves out, so it would never end. */
function refuseEarlyStarts(suite: Mocha.Suite): void {
  const count = (): number =>
    process.getActiveResourcesInfo().filter(kind => LASTING.test(kind)).length;
  let countBefore = 0;
  suite.on('pre-require', () => { countBefore = count(); });
  suite.on('post-require', (_context, file) => {
    if (!file.startsWith(KIT_TESTS) || count() <= countBefore) return;
    throw new Error(`${path.relative(root, file)} starts a process, a server or a timer while ` +
      'it loads: start it in a `before` hook');
  });
}

/**
 * Mocha's other loader retries a failed file with import(). Node.js then runs it again, and
 * advises `"type": "module"`, which would break the kit.
 */
function requireFiles(mocha: Mocha): void {
  mocha['loadFiles']();
  // The run must not load them again. Mocha's types leave out this public method.
  (mocha as Mocha & {lazyLoadFiles(isLazy: boolean): void}).lazyLoadFiles(true);
}
