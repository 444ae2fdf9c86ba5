/**
 * Spec files in a mocha that is ready to run.
 *
 * Promises: no test fails because a machine is slow. All have one limit, which only a test that
 * hangs reaches; a scenario has none, because virtual time and the watchdog end it.
 * `.mocharc.json` says the same to a mocha that is started by hand.
 * Read next: cli/test.ts, spec-process.ts.
 */
const HANGS_AFTER_MS = 30 * 60_000;

/** Loads the files, so that titles are known before anything runs. */
export async function loadedMocha(
  files: readonly string[], options: Mocha.MochaOptions,
): Promise<Mocha> {
  const {Mocha: Runner} = require('mocha') as {Mocha: typeof import('mocha')};
  const mocha = new Runner({timeout: HANGS_AFTER_MS, ...options});
  for (const file of files) mocha.addFile(file);
  if (files.every(file => file.endsWith('.ts'))) requireFiles(mocha);
  else await mocha.loadFilesAsync();
  return mocha;
}

/**
 * Mocha's other loader retries a failed file with import(). Node.js 24 then runs it again, and
 * advises `"type": "module"`, which would break the kit.
 */
function requireFiles(mocha: Mocha): void {
  mocha['loadFiles']();
  // The run must not load them again. Mocha's types leave out this public method.
  (mocha as Mocha & {lazyLoadFiles(isLazy: boolean): void}).lazyLoadFiles(true);
}
