/**
 * A preloaded debugger that goes on after each stop, and prints the number of stops at the end.
 */
'use strict';
const fs = require('node:fs');
const inspector = require('node:inspector');
const {isMainThread} = require('node:worker_threads');

if (isMainThread) {
  inspector.open(0, '127.0.0.1');
  const session = new inspector.Session();
  const counts = {stops: 0};
  session.connect();
  session.on('Debugger.paused', () => {
    counts.stops++;
    session.post('Debugger.resume');
  });
  session.post('Debugger.enable');
  process.on('exit', () => fs.writeSync(2, `Stops: ${counts.stops}\n`));
}
