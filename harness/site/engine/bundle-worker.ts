/**
 * Bundles the site's workers from a students' copy.
 *
 * Promises: only this folder and packages come from the kit itself, so the worker holds no solution
 * and no hidden test. No module of Node.js is faked: a use of one stops the build.
 * Read next: copy-image.ts; worker.ts.
 */
import esbuild from 'esbuild';
import fs from 'node:fs';
import path from 'node:path';
import {cachedOnDisk, root} from '../../host/register.js';
import {fileSystem} from '../../host/surroundings';
import {listCandidateFiles} from '../../parts/imports';
import {liesIn, toKitPath} from '../../parts/kit-files';
import {CopyImage} from './copy-image';
import type {WorkerScripts} from './messages';
import {LABS_WORKER} from './worker-plans';
import type {WorkerPlan} from './worker-plans';

/** The two sides of the seam. */
const REPLACED_FILES: Readonly<Record<string, string>> = {
  'harness/host/node-surroundings': path.join(__dirname, 'worker-surroundings.ts'),
  'harness/report/output': path.join(__dirname, 'worker-output.ts'),
};

const NODE_GLOBALS = ['Buffer', 'process', 'setImmediate', '__dirname', '__filename'];
const NODE_MARK = '$ofNode';

const OPTIONS = {
  bundle: true, write: false, metafile: true, platform: 'browser', target: 'es2023',
  logLevel: 'silent', absWorkingDir: root, tsconfigRaw: {}, banner: {js: '"use strict";'},
  charset: 'utf8',
  minifyWhitespace: true,
} as const satisfies esbuild.BuildOptions;

export interface Bundle {
  readonly script: string;
  /** The absolute paths of the bundled files. */
  readonly inputs: readonly string[];
}

/** Bundles the labs' worker and its compiler. @param entry the worker's first file. */
export async function bundleWorker(
  copyFolder: string, entry = LABS_WORKER.entry,
): Promise<WorkerScripts> {
  const engine = await bundlePlan(copyFolder, {...LABS_WORKER, entry});
  const typescript = require.resolve('typescript');
  const source = fs.readFileSync(typescript, 'utf8');
  const minify = (): string => esbuild.transformSync(source, {minify: true}).code;
  return {
    compiler: cachedOnDisk(['minified', esbuild.version, source], minify),
    engine: engine.script,
    inputs: [typescript, ...engine.inputs],
  };
}

export async function bundlePlan(copyFolder: string, plan: WorkerPlan): Promise<Bundle> {
  const copy = fs.realpathSync.native(copyFolder);
  const image = new CopyImage(copy, plan);
  for (const file of image.courseSpecs()) {
    if (await needsNode(path.join(copy, file), copy)) image.leaveOut(file);
  }
  const contents = `${image.script()}\nrequire(${JSON.stringify(plan.entry)});`;
  const {metafile, outputFiles} = await esbuild.build({
    ...OPTIONS,
    stdin: {contents, resolveDir: __dirname},
    plugins: [fromCopy(copy)],
    external: [...plan.unusedPackages],
    minifyIdentifiers: !plan.keepsNames,
    minifySyntax: !plan.keepsNames,
  });
  const bundled = Object.keys(metafile.inputs).map(file => path.resolve(root, file));
  const packageFiles = image.packageFiles.map(file => require.resolve(file));
  return {
    // Modules are named by their paths, and the copy's folder differs in each build.
    script: outputFiles[0]!.text.replaceAll(`"${toKitPath(copy)}/`, '"'),
    inputs: [...packageFiles, ...bundled.filter(fs.existsSync)],
  };
}

/** Whether a file, or one of the copy that it imports, uses a module or a global of Node.js. */
async function needsNode(file: string, copy: string): Promise<boolean> {
  const plugins = [fromCopy(copy)];
  const built = await esbuild.build({...OPTIONS, entryPoints: [file], plugins}).catch(() => null);
  if (built === null) return true;
  const files = Object.keys(built.metafile.inputs).map(input => path.resolve(root, input));
  const ofCopy = files.filter(input => input.startsWith(copy + path.sep) && /\.[jt]s$/.test(input));
  return (await Promise.all(ofCopy.map(usesNodeGlobal))).includes(true);
}

export async function usesNodeGlobal(file: string): Promise<boolean> {
  const define = Object.fromEntries(NODE_GLOBALS.map(name => [name, NODE_MARK]));
  const {code} = await esbuild.transform(fs.readFileSync(file), {loader: 'ts', define});
  return code.includes(NODE_MARK);
}

/** Leads imports of the kit's files into the copy, and imports of packages out of it. */
function fromCopy(copy: string): esbuild.Plugin {
  const setup = (build: esbuild.PluginBuild): void => build.onResolve({filter: /./}, asked => {
    const {path: name, resolveDir, kind} = asked;
    if (asked.pluginData === copy || path.isAbsolute(name)) return undefined;
    const isInCopy = resolveDir.startsWith(copy + path.sep);
    const folder = isInCopy ? path.join(root, path.relative(copy, resolveDir)) : resolveDir;
    if (!/^(harness|labs|tests)\//.test(toKitPath(folder))) return undefined;
    const place = placeInKit(name, folder);
    if (place === undefined) return build.resolve(name, {kind, resolveDir: root, pluginData: copy});
    if (liesIn(place, 'harness/site') || liesIn(place, 'tests/kit')) return undefined;
    if (Object.hasOwn(REPLACED_FILES, place)) return {path: REPLACED_FILES[place]!};
    const candidates = listCandidateFiles(place).map(candidate => path.join(copy, candidate));
    const file = candidates.find(fileSystem.isFile);
    return file === undefined ? {errors: [{text: `the copy has no ${place}`}]} : {path: file};
  });
  return {name: 'students\' copy', setup};
}

/** Returns undefined for a package. */
function placeInKit(name: string, folder: string): string | undefined {
  if (name.startsWith('.')) return toKitPath(path.join(folder, name));
  if (name === '#raft') return 'harness/raft';
  if (name === 'flotilla/scenario') return 'harness/scenario';
  return /^flotilla\/(.+)/.exec(name)?.[1];
}
