/**
 * Makes the packages that are all a submission sees of the kit.
 *
 * One runs it: the boxes, the given half of a server, and the few packages these need, compiled
 * beforehand by the trusted side (x.js lies beside x.ts). One compiles it, one checks its types.
 * Promises: no reference, no tests, no checks, no grader; nothing in them names the folder they
 * were made from. They are made once for a version of the kit, and all submissions share them.
 * Read next: stage.ts, which adds a submission's files.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {packageFolder, TYPES} from '../../host/folders.js';
import {compile, root} from '../../host/register.js';
import {withLoadedFiles} from '../../parts/imports';
import {isScript, listKitFiles, readKitFile} from '../../parts/kit-files';
import {sandboxFiles, sandboxFolders} from '../../parts/sandbox-files';
import {copyFolder} from '../../system/copy-folder';
import {sharedDigest} from '../verdicts/shared-digests';
import {DENO_ENTRY} from './deno';
import {sharedFolder} from './shared-folder';

/** What the boxes import, and what students' own tests may. */
const PACKAGES = [
  '@cspotcode/source-map-support', '@jridgewell/sourcemap-codec', 'acorn', 'acorn-walk', 'chai',
  'pure-rand',
];
/**
 * Boxes load only one file of each of these (host/globals/box-packages.ts,
 * host/globals/fake-timers.ts).
 */
const FILE_BY_PACKAGE = {
  'sinon': 'pkg/sinon-no-sourcemaps.cjs',
  '@sinonjs/fake-timers': 'src/fake-timers-src.js',
};
const CODE = /\.(?:[cm]?js|json)$/;
const DECLARATIONS = /\.d\.[cm]?ts$|[\\/]package\.json$/;
/** The program of the package that compiles. */
const COMPILER = 'harness/host/compile-guest.js';
const DENO_SOURCE = 'harness/grade/sandbox/deno-inside.js';

/** Whether the package has a file of the kit. */
export function isInGuestPackage(file: string): boolean {
  return sandboxFolders().some(folder => file.startsWith(path.join(root, folder) + path.sep));
}

/** Of all three packages. */
export const PACKAGES_USED = [
  ...PACKAGES, ...Object.keys(FILE_BY_PACKAGE), 'typescript', 'ts-node', ...TYPES,
];

/** Where files are mounted into a package. */
const MOUNT_POINTS = ['skeleton', 'given', 'project'];

export interface Packages {
  readonly kit: string;
  readonly compiler: string;
  readonly checker: string;
}

const MAKERS: Readonly<Record<keyof Packages, (target: string) => void>> = {
  kit: makeGuestPackage, compiler: makeCompilerPackage, checker: makeCheckerPackage,
};

/** The packages of this version of the kit, in a folder that only the grader writes. */
export function packagesIn(parent: string): Packages {
  const folder = sharedFolder(path.join(parent, sourcesDigest()), empty => {
    for (const [name, make] of Object.entries(MAKERS)) make(path.join(empty, name));
  });
  return {
    kit: path.join(folder, 'kit'), compiler: path.join(folder, 'compiler'),
    checker: path.join(folder, 'checker'),
  };
}

/** The digest of the sources, once it is known. This process keeps its own half of them, too. */
const sourcesDigest = (): string => sharedDigest('sandbox sources', digestOfSources);

function digestOfSources(): string {
  const hash = crypto.createHash('sha256').update('packages 4').update(sandboxFiles().join('\0'));
  for (const file of sandboxFolders().flatMap(listKitFiles).filter(isScript)) {
    hash.update(`${file}\0`).update(readKitFile(file));
  }
  for (const {source, place} of packagesNeeded(PACKAGES_USED)) {
    hash.update(`${place}\0`).update(fs.readFileSync(path.join(source, 'package.json')));
  }
  for (const name of [...withLoadedFiles([COMPILER]), DENO_SOURCE, 'tsconfig.json']) {
    hash.update(readKitFile(name));
  }
  return hash.digest('hex').slice(0, 16);
}

/** The servers' half: what runs a submission. */
function makeGuestPackage(target: string): void {
  for (const file of sandboxFiles()) copyCompiled(file, target);
  fs.copyFileSync(
    path.join(root, 'harness/host/register-compiled.js'),
    path.join(target, 'harness/host/register.js'));
  fs.copyFileSync(path.join(root, DENO_SOURCE), path.join(target, DENO_ENTRY));
  copyPackages(PACKAGES, target, CODE);
  for (const [name, file] of Object.entries(FILE_BY_PACKAGE)) {
    const folder = path.join(target, 'node_modules', name);
    copy('package.json', folder, packageFolder(name));
    copy(file, folder, packageFolder(name));
  }
  finish(target);
}

/** The compiler alone. */
function makeCompilerPackage(target: string): void {
  for (const name of withLoadedFiles([COMPILER])) copy(name, target);
  const typescript = path.join(target, 'node_modules/typescript');
  for (const name of ['package.json', 'lib/typescript.js']) {
    copy(name, typescript, packageFolder('typescript'));
  }
  copyPackages(['ts-node'], target, CODE);
  finish(target);
}

/** What a type checker reads beside a submission: sources and declarations. */
function makeCheckerPackage(target: string): void {
  copy('tsconfig.json', target);
  for (const file of sandboxFolders().flatMap(listKitFiles)) copy(file, target);
  copyPackages(TYPES, target, DECLARATIONS);
  finish(target);
}

function copy(name: string, target: string, from = root): void {
  fs.mkdirSync(path.dirname(path.join(target, name)), {recursive: true});
  fs.copyFileSync(path.join(from, name), path.join(target, name));
}

function finish(target: string): void {
  for (const name of MOUNT_POINTS) fs.mkdirSync(path.join(target, name), {recursive: true});
  fs.writeFileSync(path.join(target, 'package.json'), '{"private": true, "type": "commonjs"}\n');
}

export function copyCompiled(name: string, target: string): void {
  copy(name, target);
  if (!name.endsWith('.ts') || name.endsWith('.d.ts')) return;
  const code = withoutFolder(compile(path.join(root, name)));
  fs.writeFileSync(path.join(target, name.replace(/\.ts$/, '.js')), code);
}

const SOURCE_MAP = /\/\/# sourceMappingURL=data:application\/json;charset=utf-8;base64,([\w+/=]+)/;

/**
 * Gives the code a source map that finds its source beside the compiled file, wherever both lie.
 * The source's text is left out, because every process in the sandbox would have to scan it.
 */
export function withoutFolder(code: string): string {
  return code.replace(SOURCE_MAP, (line, base64: string) => {
    const map = JSON.parse(Buffer.from(base64, 'base64').toString('utf8')) as {sources: string[]};
    const sources = map.sources.map(file => path.posix.basename(file));
    const text = JSON.stringify({...map, file: sources[0], sources, sourcesContent: undefined});
    return line.replace(base64, Buffer.from(text).toString('base64'));
  });
}

interface NeededPackage {
  readonly source: string;
  /** Its folder in the copy. */
  readonly place: string;
}

/**
 * With the packages that they need in turn, each inside the one that needs it: so each finds the
 * version that it finds here.
 */
function packagesNeeded(
  names: readonly string[], from?: string, place = '',
): readonly NeededPackage[] {
  return names.flatMap(name => {
    const source = packageFolder(name, from);
    const inside = `${place}node_modules/${name}/`;
    const text = fs.readFileSync(path.join(source, 'package.json'), 'utf8');
    const {dependencies = {}} = JSON.parse(text) as {dependencies?: Record<string, string>};
    return [{source, place: inside}, ...packagesNeeded(Object.keys(dependencies), source, inside)];
  });
}

function copyPackages(names: readonly string[], target: string, files: RegExp): void {
  for (const {source, place} of packagesNeeded(names)) {
    copyFolder(source, path.join(target, place), from => path.basename(from) !== 'node_modules' &&
      (!fs.statSync(from).isFile() || files.test(from)));
  }
}
