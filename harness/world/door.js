/**
 * `flotilla/simulator`: the simulator by itself, for programs that run no TypeScript yet.
 *
 * Each name stands here by itself, because `import` reads the names of a CommonJS file from its text.
 * Read next: index.ts.
 */
'use strict';
require('../host/register.js');
const simulator = require('./index.ts');

exports.acrossBox = simulator.acrossBox;
exports.CALM = simulator.CALM;
exports.InProcessHost = simulator.InProcessHost;
exports.LabFailure = simulator.LabFailure;
exports.LONG_REORDERING = simulator.LONG_REORDERING;
exports.ProcessHost = simulator.ProcessHost;
exports.UNRELIABLE = simulator.UNRELIABLE;
exports.World = simulator.World;
