/**
 * `flotilla/scenario`: what tests are written with, for programs that run no TypeScript yet.
 *
 * Each name stands here by itself, because `import` reads the names of a CommonJS file from its text.
 * Read next: index.ts.
 */
'use strict';
require('../host/register.js');
const scenario = require('./index.ts');

exports.AWKWARD_TEXTS = scenario.AWKWARD_TEXTS;
exports.AWKWARD_VALUES = scenario.AWKWARD_VALUES;
exports.LONG_REORDERING = scenario.LONG_REORDERING;
exports.LabFailure = scenario.LabFailure;
exports.SCALES = scenario.SCALES;
exports.UNRELIABLE = scenario.UNRELIABLE;
exports.drawnCommand = scenario.drawnCommand;
exports.entriesOf = scenario.entriesOf;
exports.hiddenLab = scenario.hiddenLab;
exports.inThePast = scenario.inThePast;
exports.lab = scenario.lab;
exports.meddlingsWith = scenario.meddlingsWith;
exports.noneOneAll = scenario.noneOneAll;
exports.passTime = scenario.passTime;
exports.scenario = scenario.scenario;
exports.section = scenario.section;
exports.seedsUpTo = scenario.seedsUpTo;
exports.sharedScenarios = scenario.sharedScenarios;
exports.table = scenario.table;
exports.wordsOf = scenario.wordsOf;
