/**
 * Evaluates the scripts that a worker gets after its start.
 *
 * Read next: bundle-worker.ts, which makes them; ../page/engine-pieces.ts, which chooses them.
 */
import buffer from 'buffer';
import type {Transpiler} from './bundle-typescript';
import {image} from './kit-image';
import type {ImageFiles} from './kit-image';
import type {Additions} from './messages';
import {textsByFile} from './worker-surroundings';

export function takeAdditions({transpiler, labs, nodeModules, mocha}: Additions): void {
  if (transpiler !== undefined) {
    image.transpiler = evaluateModule(transpiler) as Transpiler;
    image.loadersByName['typescript'] = () => image.transpiler;
  }
  if (labs !== undefined) addFiles(evaluateModule(labs) as ImageFiles);
  if (nodeModules !== undefined) addNodeModules(nodeModules);
  if (mocha !== undefined) image.loadersByName['mocha'] = () => evaluateModule(mocha);
}

function addNodeModules(script: string): void {
  const {modulesByName} = evaluateModule(script) as typeof import('./node-modules');
  // A second copy of `buffer` would have a class that differs from the global one.
  for (const [name, exported] of Object.entries({...modulesByName, buffer})) {
    image.loadersByName[`node:${name}`] = () => exported;
  }
}

function addFiles(files: ImageFiles): void {
  Object.assign(image.textsByFile, files.textsByFile);
  Object.assign(image.codeByFile, files.codeByFile);
  Object.assign(image.loadersByName, files.loadersByName);
  for (const [file, text] of Object.entries(files.textsByFile)) {
    // A running task may have the student's version of the file.
    if (textsByFile.get(file) === undefined) textsByFile.set(file, text);
  }
}

function evaluateModule(script: string): unknown {
  const module = {exports: {}};
  const evaluate = new Function('module', 'engineModules', script);
  Reflect.apply(evaluate, undefined, [module, image.loadersByName]);
  return module.exports;
}
