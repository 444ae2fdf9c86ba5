/**
 * Bundles the site's workers from a students' copy.
 *
 * Promises: only this folder, the player's commentary and packages come from the kit itself, so the
 * worker holds no solution and no hidden test. A use of a module of Node.js stops the build.
 * Read next: copy-image.ts; worker.ts.
 */
import esbuild from 'esbuild';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../host/register.js';
import {fileSystem} from '../../../host/surroundings';
import {listCandidateFiles} from '../../../parts/imports';
import {liesIn, toKitPath} from '../../../parts/kit-files';
import {bundleLibraries} from './bundle-libraries';
import {TYPESCRIPT, bundleTranspiler} from './bundle-typescript';
import {CopyImage, writeLoaders} from './copy-image';
import type {WorkerScripts} from './messages';
import {LABS_WORKER} from './worker-plans';
import type {WorkerPlan} from './worker-plans';

/** The two sides of the seam. */
const REPLACED_FILES: Readonly<Record<string, string>> = {
  'harness/host/node-surroundings': path.join(__dirname, 'worker-surroundings.ts'),
  'harness/feedback/report/output': path.join(__dirname, 'worker-output.ts'),
};

/** A report loads these only at a terminal, and a worker has none. */
const TERMINAL_FILES: readonly string[] = [
  'harness/feedback/report/last-screen', 'harness/feedback/report/screen-preview',
  'harness/feedback/report/short-ending',
];

const DIRECT_TESTS = /^(harness\/guests|tests\/[^/]+)\/direct$/;

const NODE_GLOBALS = ['Buffer', 'process', 'setImmediate', '__dirname', '__filename'];
const NODE_MARK = '$ofNode';

const OPTIONS = {
  bundle: true, write: false, metafile: true, platform: 'browser', target: 'es2023',
  logLevel: 'silent', absWorkingDir: root, tsconfigRaw: {}, banner: {js: '"use strict";'},
  charset: 'utf8',
  minifyWhitespace: true,
} as const satisfies esbuild.BuildOptions;

/** No failure shows the names inside the parser, so they can be short. */
const MINIFIED_PARSER: esbuild.Plugin = {
  name: 'minified parser',
  setup: build => build.onLoad({filter: /[\\/]acorn\.mjs$/}, async ({path: file}) => {
    const {code} = await esbuild.transform(fs.readFileSync(file), {minify: true, format: 'esm'});
    return {contents: code};
  }),
};

export interface Bundle {
  readonly script: string;
  /** The absolute paths of the bundled files. */
  readonly inputs: readonly string[];
}

/** Bundles the labs' worker and its additions. @param entry the worker's first file. */
export async function bundleWorker(
  copyFolder: string, entry = LABS_WORKER.entry,
): Promise<WorkerScripts> {
  const image = await openImage(copyFolder, LABS_WORKER);
  const filling = image.firstScript();
  const start = `require(${JSON.stringify(entry)});`;
  // The first build only finds the engine's modules, which the second script must not repeat.
  const {inputs} = await bundleText(filling + start, image);
  const sharedFilesByName: Record<string, string> = {};
  const labs = await bundleText(image.secondScript(), image, {
    format: 'cjs',
    plugins: [fromCopy(image.copy), fromEngine(inputs, image.copy, sharedFilesByName)],
  });
  // Imports are found in no fixed order, and each build must give the same script.
  const loaders = writeLoaders(Object.fromEntries(Object.entries(sharedFilesByName).sort()));
  const sharing = `Object.assign(image.loadersByName, ${loaders});`;
  const engine = await bundleText(filling + sharing + start, image);
  const packageFiles = image.packageFiles.map(file => require.resolve(file));
  const libraries = await bundleLibraries();
  const bundled = [engine, labs, libraries].flatMap(bundle => bundle.inputs);
  return {
    ...libraries,
    engine: engine.script,
    labs: labs.script,
    transpiler: bundleTranspiler(),
    inputs: [...new Set([TYPESCRIPT, ...packageFiles, ...bundled])],
  };
}

/** Bundles a worker that starts with all its files. */
export async function bundlePlan(copyFolder: string, plan: WorkerPlan): Promise<Bundle> {
  const image = await openImage(copyFolder, plan);
  return bundleText(`${image.firstScript()}require(${JSON.stringify(plan.entry)});`, image);
}

async function openImage(copyFolder: string, plan: WorkerPlan): Promise<CopyImage> {
  const copy = fs.realpathSync.native(copyFolder);
  const image = new CopyImage(copy, plan);
  for (const file of image.courseSpecs()) {
    if (await needsNode(path.join(copy, file), copy)) image.leaveOut(file);
  }
  return image;
}

async function bundleText(
  contents: string, {copy, plan}: CopyImage,
  options: Pick<esbuild.BuildOptions, 'format' | 'plugins'> = {},
): Promise<Bundle> {
  const {metafile, outputFiles} = await esbuild.build({
    ...OPTIONS,
    stdin: {contents, resolveDir: __dirname},
    plugins: [fromCopy(copy), MINIFIED_PARSER],
    external: [...plan.unusedPackages],
    minifyIdentifiers: !plan.keepsNames,
    minifySyntax: true,
    ...options,
  });
  const bundled = Object.keys(metafile.inputs).map(file => path.resolve(root, file));
  return {
    // Modules are named by their paths, and the copy's folder differs in each build.
    script: outputFiles[0]!.text.replaceAll(`"${toKitPath(copy)}/`, '"'),
    inputs: bundled.filter(fs.existsSync),
  };
}

/** Replaces each module of the kit that the engine has with a call for it, and notes the module. */
function fromEngine(
  engineFiles: readonly string[], copy: string, sharedFilesByName: Record<string, string>,
): esbuild.Plugin {
  const setup = (build: esbuild.PluginBuild): void => build.onLoad({filter: /./}, asked => {
    const file = asked.path;
    if (!engineFiles.includes(file)) return undefined;
    const name = toKitPath(file).replace(`${toKitPath(copy)}/`, '');
    if (name.includes('node_modules/')) return undefined;
    sharedFilesByName[name] = file;
    return {contents: `module.exports = engineModules[${JSON.stringify(name)}]();`};
  });
  return {name: 'engine\'s modules', setup};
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

/** A site's scripts may contain these files, although no students' copy has them. */
export function isOfPages(file: string): boolean {
  return liesIn(file, 'harness/extras/site') || liesIn(file, 'harness/tutor/player');
}

/** Leads imports of the kit's files into the copy, and imports of packages out of it. */
function fromCopy(copy: string): esbuild.Plugin {
  const setup = (build: esbuild.PluginBuild): void => build.onResolve({filter: /./}, asked => {
    const {path: name, resolveDir} = asked;
    if (asked.pluginData === copy || path.isAbsolute(name)) return undefined;
    const isInCopy = resolveDir.startsWith(copy + path.sep);
    const folder = isInCopy ? path.join(root, path.relative(copy, resolveDir)) : resolveDir;
    if (!/^(harness|labs|tests)\//.test(toKitPath(folder))) return undefined;
    // A direct test loads these only in a box, which has its own copy of them.
    const isOfDirectTest = DIRECT_TESTS.test(toKitPath(folder));
    if (isOfDirectTest && asked.kind === 'require-call') return {external: true};
    const place = placeInKit(name, folder);
    // With one kind for all, a package that is both imported and required is bundled once.
    const kind = 'import-statement';
    if (place === undefined) return build.resolve(name, {kind, resolveDir: root, pluginData: copy});
    if (isOfPages(place) || liesIn(place, 'tests/kit')) return undefined;
    if (Object.hasOwn(REPLACED_FILES, place)) return {path: REPLACED_FILES[place]!};
    if (asked.kind === 'require-call' && TERMINAL_FILES.includes(place)) return {external: true};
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
