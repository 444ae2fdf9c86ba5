/**
 * `flotilla/scenario`: what tests are written with, for programs that run no TypeScript yet.
 *
 * Each name stands here by itself, because `import` reads the names of a CommonJS file from its text.
 * Read next: index.ts.
 */
'use strict';
require('../host/register.js');
const scenario = require('./index.ts');

exports.LONG_REORDERING = scenario.LONG_REORDERING;
exports.LabFailure = scenario.LabFailure;
exports.UNRELIABLE = scenario.UNRELIABLE;
exports.drawnCommand = scenario.drawnCommand;
exports.entriesOf = scenario.entriesOf;
exports.hiddenLab = scenario.hiddenLab;
exports.lab = scenario.lab;
exports.scenario = scenario.scenario;
exports.section = scenario.section;
exports.seedsUpTo = scenario.seedsUpTo;
exports.sharedScenarios = scenario.sharedScenarios;
exports.table = scenario.table;
exports.wordsOf = scenario.wordsOf;
