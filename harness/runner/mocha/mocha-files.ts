/**
 * Lists the files that mocha loads for a run of `flotilla test`.
 *
 * Read next: mocha-tests.ts; spec-choice.ts; unit-tests/lab-examples.ts.
 */
import path from 'node:path';
import {isOfPackage} from '../../host/of-package';
import {toKitPath} from '../../parts/kit-files';
import {specFilesOf} from '../../scenario/labs';
import {isLabExample, listLabExamples} from '../unit-tests/lab-examples';
import {hasOnlyLabs, noTestsHere} from './mocha-choice';
import {MINE, ownSpecFiles} from '../own-scenarios';
import type {ChosenSpecs} from '../spec-choice';
import type {TestOptions} from '../test-options';
import type {TestRun} from '../test-run';

const KIT_CODE = /^(harness|labs)\//;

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

/** Makes Node.js evaluate a file again, and the helpers that may declare scenarios for it. */
export function forgetTestFile(file: string): void {
  const loaded = require.cache[file];
  if (loaded === undefined || isOfPackage(file) || KIT_CODE.test(toKitPath(file))) return;
  delete require.cache[file];
  for (const {filename} of loaded.children) forgetTestFile(filename);
}

function chooseSpecFiles(run: TestRun): ChosenSpecs {
  const {named, words, options, specs, subject} = run;
  if (words.includes(MINE)) {
    return {labs: ownSpecFiles(subject).map(file => path.join(subject.folder, file)), kit: []};
  }
  if (specs !== undefined) return specs;
  if (hasOnlyLabs(run)) {
    // A scenario names its part itself, so it may be in any file of its lab.
    const wholeLabs = named.map(({part: _part, ...lab}) => lab);
    return {labs: [...named, ...wholeLabs].flatMap(specFilesOf), kit: []};
  }
  const {chooseSpecs} = require('../spec-choice') as typeof import('../spec-choice');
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
