/**
 * Ends the process on a signal that no command is handling, and runs its 'exit' listeners.
 *
 * This file is JavaScript because a container's first process needs it before TypeScript can run.
 * Read next: ../../cli/flotilla.js; ../../gradebook/commands/grade/grade.ts.
 */
'use strict';
const os = require('node:os');

const STOP_SIGNALS = /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP']);

function exitOnSignals() {
  for (const signal of STOP_SIGNALS) {
    if (process.listeners(signal).includes(exitIfUnhandled)) continue;
    // This listener goes first, because a handler from `once` no longer counts after it has run.
    process.prependListener(signal, exitIfUnhandled);
  }
}

/** @param {NodeJS.Signals} signal */
function exitIfUnhandled(signal) {
  if (process.listenerCount(signal) === 1) process.exit(128 + os.constants.signals[signal]);
}

module.exports = {exitOnSignals, STOP_SIGNALS};
