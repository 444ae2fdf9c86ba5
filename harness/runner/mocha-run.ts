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
  await mocha.loadFilesAsync();
  return mocha;
}
