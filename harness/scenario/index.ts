/**
 * What a lab test imports.
 *
 * Read next: language.ts.
 */
export {
  hiddenLab, lab, scenario, section, seedsUpTo, sharedScenarios, table, wordsOf,
} from './language';
export type {Row} from './language';
export type {ScenarioOptions, Scene} from './definition';
export {AWKWARD_TEXTS, AWKWARD_VALUES, meddlingsWith} from '../guests/awkward-values';
export {inThePast} from './past';
export type {Past} from './past';
export {SCALES, noneOneAll, passTime} from './scale';
export {LabFailure} from '../world/lab-failure';
export {LONG_REORDERING, UNRELIABLE} from '../world/network';
export {drawnCommand, entriesOf} from '../protocols';
export type {Because} from '../protocols';
