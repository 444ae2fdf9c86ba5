/**
 * Evaluates the scripts that a worker gets after its start.
 *
 * Read next: bundle-worker.ts, which makes them; ../page/engine-pieces.ts, which chooses them.
 */
import type {Transpiler} from './bundle-typescript';
import {image} from './kit-image';
import type {ImageFiles} from './kit-image';
import type {Additions} from './messages';
import {textsByFile} from './worker-surroundings';

export function takeAdditions({transpiler, labs}: Additions): void {
  if (transpiler !== undefined) image.transpiler = evaluateModule(transpiler) as Transpiler;
  if (labs !== undefined) addFiles(evaluateModule(labs) as ImageFiles);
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
