/**
 * Chooses the files of a students' copy that the worker finds by their paths.
 *
 * Read next: kit-image.ts, which they fill.
 */
import {transformSync} from 'esbuild';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {withoutFolder} from '../../../grade/sandbox/guest-package';
import {SINON} from '../../../host/globals/box-packages';
import {compilerOptions} from '../../../host/compiler.js';
import {FAKE_TIMERS} from '../../../host/globals/fake-timers';
import {cacheFolder} from '../../../host/folders.js';
import {compile, compileAhead} from '../../../host/register.js';
import {CARRIED_TESTS} from '../../../scenario/course/course-tests';
import {allLabs, folderOf} from '../../../scenario/labs';
import {ROOT} from './kit-image';
import type {ImageFiles, KitImage} from './kit-image';
import type {WorkerPlan} from './worker-plans';

/** This runs in the copy, and prints the tests of the spec files that it is given. */
const LIST_TESTS = `JSON.stringify(require('./harness/scenario/registry').registry
  .scenariosIn(process.argv.slice(1))
  .map(test => ({...test, options: {points: test.options.points, needsNode: true}})))`;

/** Writes an object for `loadersByName`. */
export function writeLoaders(modulesByName: Readonly<Record<string, string>>): string {
  const loaders = Object.entries(modulesByName)
    .map(([name, file]) => `${JSON.stringify(name)}: () => require(${JSON.stringify(file)})`);
  return `{${loaders.join()}}`;
}

function readPackageFile(file: string): string {
  return fs.readFileSync(require.resolve(file), 'utf8');
}

export class CopyImage {
  /** Boxes evaluate these files of packages, so the image has them as texts. */
  readonly packageFiles: readonly string[];
  private readonly laterPackageFiles: readonly string[];
  private readonly files: readonly string[];
  private readonly leftOut: string[] = [];

  constructor(readonly copy: string, readonly plan: WorkerPlan) {
    this.laterPackageFiles = plan.unusedPackages.includes('sinon') ? [] : [SINON];
    this.packageFiles = [FAKE_TIMERS, ...this.laterPackageFiles];
    const electives = allLabs().flatMap(lab => (lab.elective ? [lab.elective, folderOf(lab)] : []));
    const files = ['harness', 'labs', 'skeleton', 'tests'].flatMap(folder =>
      fs.readdirSync(path.join(copy, folder), {recursive: true, encoding: 'utf8'})
        .map(name => `${folder}/${name.replaceAll(path.sep, '/')}`));
    this.files = ['package.json', ...files.sort()]
      .filter(file => !electives.some(folder => file.includes(`/${folder}/`)));
  }

  courseSpecs(): readonly string[] {
    return this.matching(this.plan.loaded).filter(file => file.startsWith(`${CARRIED_TESTS}/`));
  }

  /** The worker will know only the names and points of this file's tests. */
  leaveOut(specFile: string): void {
    this.leftOut.push(specFile);
  }

  /** Writes the code that fills the image at the worker's start. */
  firstScript(): string {
    const {rootDir: _root, sourceMap: _map, ...options} = compilerOptions;
    const files = this.allFiles().filter(this.isAtStart);
    const contents = this.readFiles(files);
    const {code} = transformSync(readPackageFile(FAKE_TIMERS), {minify: true, target: 'es2023'});
    contents.textsByFile[`${ROOT}/node_modules/${FAKE_TIMERS}`] = code;
    const image: Omit<KitImage, 'loadersByName'> = {
      ...contents,
      laterFiles: this.laterFiles().map(file => `${ROOT}/${file}`),
      compilerOptions: {...options, inlineSourceMap: true},
      unbundledTests: this.leftOutTests(),
    };
    return `const {image} = require('./kit-image');
      Object.assign(image, ${JSON.stringify(image)});
      image.loadersByName = ${writeLoaders(this.findModules(files))};`;
  }

  /** Writes a module that exports the other `ImageFiles`. */
  secondScript(): string {
    const files = this.laterFiles();
    const contents = this.readFiles(files);
    for (const file of this.laterPackageFiles) {
      contents.textsByFile[`${ROOT}/node_modules/${file}`] = readPackageFile(file);
    }
    const loaders = writeLoaders({
      'chai': 'chai',
      'backup-search': './backup-search',
      ...this.findModules(files),
    });
    return `module.exports = {...${JSON.stringify(contents)}, loadersByName: ${loaders}};`;
  }

  private allFiles(): readonly string[] {
    const {inBoxes, loaded, read} = this.plan;
    return this.matching([...inBoxes, ...loaded, ...read]);
  }

  private laterFiles(): readonly string[] {
    return this.allFiles().filter(file => !this.isAtStart(file));
  }

  private readFiles(files: readonly string[]): Omit<ImageFiles, 'loadersByName'> {
    const textsByFile: Record<string, string> = {};
    for (const file of files) {
      textsByFile[`${ROOT}/${file}`] = fs.readFileSync(this.placeOf(file), 'utf8');
    }
    const codeByFile: Record<string, string> = {};
    const inBoxes = this.matching(this.plan.inBoxes, files);
    compileAhead(inBoxes.map(this.placeOf));
    for (const file of inBoxes) {
      codeByFile[`${ROOT}/${file}`] = withoutFolder(compile(this.placeOf(file)));
    }
    return {textsByFile, codeByFile};
  }

  private findModules(files: readonly string[]): Record<string, string> {
    const loaded = this.matching(this.plan.loaded, files);
    return Object.fromEntries(loaded.map(file => [`${ROOT}/${file}`, this.placeOf(file)]));
  }

  private readonly isAtStart = (file: string): boolean =>
    this.plan.atStart.some(pattern => pattern.test(file));

  private readonly placeOf = (file: string): string => path.join(this.copy, file);

  private matching(patterns: readonly RegExp[], files = this.files): readonly string[] {
    return files
      .filter(file => patterns.some(pattern => pattern.test(file)) && !this.leftOut.includes(file));
  }

  private leftOutTests(): KitImage['unbundledTests'] {
    if (this.leftOut.length === 0) return [];
    const words = ['-r', './harness/host/register.js', '-p', LIST_TESTS];
    // The copy has no packages of its own.
    const borrowed = {NODE_PATH: module.paths.join(path.delimiter), FLOTILLA_CACHE: cacheFolder};
    const printed = execFileSync(process.execPath, [...words, ...this.leftOut.map(this.placeOf)], {
      cwd: this.copy, encoding: 'utf8', env: {...process.env, ...borrowed},
    });
    return JSON.parse(printed.trim().split('\n').at(-1)!) as KitImage['unbundledTests'];
  }
}
