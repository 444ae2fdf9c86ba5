/**
 * Bundles the libraries that the worker gets only if a student's file needs them.
 *
 * Read next: node-modules.ts; worker-additions.ts.
 */
import esbuild from 'esbuild';
import fs from 'node:fs';
import path from 'node:path';
import {packageFolder} from '../../../host/folders.js';
import {root} from '../../../host/register.js';
import type {WorkerScripts} from './messages';

/** The packages expect these parts of `process`. */
const PROCESS = `var process = {env: {}, emitWarning() {},
  nextTick: (callback, ...values) => queueMicrotask(() => callback(...values))};`;

type Libraries = Pick<WorkerScripts, 'nodeModules' | 'mocha' | 'inputs'>;

export async function bundleLibraries(): Promise<Libraries> {
  const {outputFiles, metafile} = await esbuild.build({
    absWorkingDir: root, entryPoints: [path.join(__dirname, 'node-modules.ts')],
    bundle: true, format: 'cjs', target: 'es2023', minifyWhitespace: true,
    banner: {js: PROCESS}, define: {global: 'globalThis'},
    write: false, metafile: true, logLevel: 'silent',
  });
  const mochaFile = path.join(packageFolder('mocha'), 'mocha.js');
  return {
    nodeModules: outputFiles[0]!.text,
    mocha: fs.readFileSync(mochaFile, 'utf8'),
    inputs: [mochaFile, ...Object.keys(metafile.inputs).map(input => path.resolve(root, input))],
  };
}
