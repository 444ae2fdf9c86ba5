/**
 * Answers the questions of scenario/diagnosis.ts.
 *
 * Every failure is explained. The other answers repeat tests, and their code is loaded on demand.
 * Read next: explain.ts; fix-first.ts.
 */
import type {Diagnosis} from '../../scenario/diagnosis';
import {explainFailure} from './explain';

function loadFixFirst(): typeof import('./fix-first') {
  return require('./fix-first') as typeof import('./fix-first');
}

export const diagnosis: Diagnosis = {
  explain: explainFailure,
  emptyInTurn: (...asked) => {
    const {emptyInTurn} = require('./trials/emptying') as typeof import('./trials/emptying');
    return emptyInTurn(...asked);
  },
  openSearch: (...asked) => loadFixFirst().openSearch(...asked),
  functionToFix: (...asked) => loadFixFirst().functionToFix(...asked),
  findSuspectStep: (...asked) => {
    const {suspectStepOf} = require('./suspect-step') as typeof import('./suspect-step');
    return suspectStepOf(...asked);
  },
  watchFunction: (name, definition, subject) => {
    const {allCallLines, functionNamed} =
      require('./values/replay-values') as typeof import('./values/replay-values');
    const watched = functionNamed(name, definition, subject);
    return replay => allCallLines(watched, definition, replay);
  },
};
