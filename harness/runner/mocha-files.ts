/**
 * Lists the files that mocha loads for a run of `flotilla test`.
 *
 * Read next: mocha-tests.ts; spec-choice.ts; lab-examples.ts.
 */
import path from 'node:path';
import {specFilesOf} from '../scenario/labs';
import {isLabExample, listLabExamples} from './lab-examples';
import {hasOnlyLabs, noTestsHere} from './mocha-choice';
import {MINE, ownSpecFiles} from './own-scenarios';
import type {ChosenSpecs} from './spec-choice';
import type {TestOptions} from './test-options';
import type {TestRun} from './test-run';

export interface MochaFiles extends ChosenSpecs {
  readonly examples: readonly string[];
}

/** @throws WrongUse if there is none. */
export function listMochaFiles(run: TestRun): MochaFiles {
  const {labs, kit} = chooseSpecFiles(run);
  if (labs.length + kit.length === 0) throw noTestsHere(run);
  const files = [...new Set([...labs, ...listUnnamedExamples(run)])];
  const examples = files.filter(isLabExample);
  return {labs: files.filter(file => !examples.includes(file)), examples, kit};
}

export function wantsLongTests({all, rest}: TestOptions): boolean {
  return all === true || rest === true;
}

function chooseSpecFiles(run: TestRun): ChosenSpecs {
  const {named, words, options, specs, subject} = run;
  if (words.includes(MINE)) {
    return {labs: ownSpecFiles(subject).map(file => path.join(subject.folder, file)), kit: []};
  }
  if (specs !== undefined) return specs;
  if (hasOnlyLabs(run)) return {labs: named.flatMap(specFilesOf), kit: []};
  const {chooseSpecs} = require('./spec-choice') as typeof import('./spec-choice');
  return chooseSpecs(named, {
    withLong: wantsLongTests(options) || options.grep !== undefined,
    withUsual: options.rest !== true,
  });
}

/** An example runs with its whole lab. */
function listUnnamedExamples({named, words, options, specs}: TestRun): readonly string[] {
  const {grep, id, step, rest} = options;
  if ((grep ?? id ?? step) !== undefined || rest === true || words.includes(MINE)) return [];
  const isWhole = (files: readonly string[]): boolean =>
    specs === undefined || files.every(file => specs.labs.includes(file));
  return named.filter(lab => isWhole(specFilesOf(lab))).flatMap(listLabExamples);
}
