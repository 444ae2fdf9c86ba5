/** Skips tests with a reason, which `npm test` and .ci/full-size print. */

/** In a `before` hook it skips the whole suite, and elsewhere the current test. */
export function skipBecause(context: Mocha.Context, skipReason: string): never {
  const running = context.runnable();
  const note = (test: Mocha.Runnable): void => { Object.assign(test, {skipReason}); };
  if (running.title.startsWith('"before all" hook')) running.parent!.eachTest(note);
  else if (running.title.startsWith('"before each" hook')) note(context.currentTest!);
  else note(running);
  return context.skip();
}
