/**
 * What a scenario's verdict depends on in the folder of tests: its spec file, what that imports,
 * and what is named there to be run, such as a folder of variants.
 *
 * Promises: a change of one spec file changes the digests of its own scenarios, and of no others.
 * A name that stands in quotes counts, if it is that of a file or a folder beside the one it stands
 * in: too much counts rather than too little.
 * Read next: names.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../host/register.js';
import {digestKitFiles} from '../../parts/build';
import {importedNames, namesImportedByText} from '../../parts/imports';
import {isScript, liesIn, toKitPath} from '../../parts/kit-files';
import {
  courseTestName, courseTestsFolder, listCourseTests, resolveCourseImport,
} from '../../scenario/course/course-tests';
import type {ScenarioDefinition} from '../../scenario/definition';
import {findLab, specFilesOf} from '../../scenario/labs';
import {registry} from '../../scenario/registry';
import {listFilesDeep} from '../../system/folder-entries';
import {decidingImports, isCodeOrData, RULE_ROWS, withDecidingImports} from './verdict-files';
import {describePackages, loadedPackages} from './verdict-settings';

const TESTS = path.join(root, 'tests') + path.sep;
const QUOTED = /'((?:\.\.?\/)*[\w-][\w./-]*)'/g;
const QUOTED_ANYHOW = /(?<=['"`])[\w./-]+(?=['"`])/g;

/** Tests do not change while a process runs. */
const known = new Map<string, string>();
/** Most spec files of a lab import the same helpers. */
const kitTestFiles = new Map<string, TestFile>();

interface TestFile {
  readonly text: string;
  /** The files that it imports or names. */
  readonly named: readonly string[];
}

export function specDigest(definition: ScenarioDefinition): string {
  const file = registry.fileOf(definition);
  const {lab, isHidden = false} = definition;
  const files = file === undefined ? specFilesOf({lab: findLab(String(lab)), isHidden}) : [file];
  const key = files.join('\n');
  let digest = known.get(key);
  if (digest === undefined) known.set(key, digest = digestFrom(files));
  return digest;
}

/** Of spec files and all that they reach. */
export function digestFrom(specs: readonly string[]): string {
  const hash = crypto.createHash('sha256');
  const textsByFile = reachedFrom(specs);
  // A course folder may be moved, so its files go by their names within it.
  const named = [...textsByFile].map(([file, text]) => {
    const own = courseTestName(file);
    return `${own === undefined ? toKitPath(file) : `course:${own}`}\0${text}\0`;
  });
  for (const entry of named.sort()) hash.update(entry);
  hash.update(describeCourseImports(textsByFile));
  return hash.digest('hex').slice(0, 32);
}

/** A course's test may judge with files and packages that none of the kit's tests loads. */
function describeCourseImports(textsByFile: ReadonlyMap<string, string>): string {
  const scripts = [...textsByFile].flatMap(([file, text]) => {
    const name = courseTestName(file);
    return name !== undefined && isScript(name) ? [{place: `tests/${name}`, text}] : [];
  });
  if (scripts.length === 0) return '';
  const imported = scripts.flatMap(({place, text}) => [
    ...decidingImports(place, text),
    // A hidden test may import as if it were a public one.
    ...decidingImports(place.replace('tests/hidden/', 'tests/'), text),
  ]);
  const files = withDecidingImports(imported)
    .filter(file => liesIn(file, 'harness') && !liesIn(file, RULE_ROWS));
  const imports = [
    ...scripts.flatMap(({text}) => namesImportedByText(text)),
    ...files.flatMap(importedNames),
  ];
  return digestKitFiles(files) + describePackages(loadedPackages(imports));
}

/** Texts by file. */
export function reachedFrom(specs: readonly string[]): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  const waiting = [...specs];
  for (let file = waiting.pop(); file !== undefined; file = waiting.pop()) {
    if (texts.has(file)) continue;
    const {text, named} = kitTestFiles.get(file) ?? readTestFile(file);
    texts.set(file, text);
    waiting.push(...named);
  }
  return texts;
}

function readTestFile(file: string): TestFile {
  const text = fs.readFileSync(file, 'utf8').replaceAll('\r\n', '\n');
  const quoted = new Set([...text.matchAll(QUOTED)].map(([, name = '']) => name));
  const named = [...quoted].flatMap(name => codeAt(path.join(path.dirname(file), name)));
  const own = courseTestName(file);
  if (own !== undefined) return {text, named: [...namedByCourseTest(own, text), ...named]};
  kitTestFiles.set(file, {text, named});
  return {text, named};
}

/** A course's test may name its own files of any kind, and import those of the kit's tests. */
function namedByCourseTest(importer: string, text: string): readonly string[] {
  const all = listCourseTests();
  return (text.match(QUOTED_ANYHOW) ?? []).filter(name => /\w/.test(name)).flatMap(name => {
    const place = path.posix.join(path.posix.dirname(importer), name);
    const imported = /^(\.|flotilla\/)/.test(name) ? resolveCourseImport(name, importer) ?? '' : '';
    return [
      ...all.filter(file => liesIn(file, place)).map(file => path.join(courseTestsFolder()!, file)),
      ...imported.startsWith(TESTS) || courseTestName(imported) !== undefined ? [imported] : [],
    ];
  });
}

/** What a name may mean: a file, or all that is in a folder. */
function codeAt(place: string): readonly string[] {
  if (!place.startsWith(TESTS)) return [];
  const file = [place, `${place}.ts`, `${place}.js`, `${place}.json`].find(isTestFile);
  if (file !== undefined) return [file];
  if (fs.statSync(place, {throwIfNoEntry: false})?.isDirectory() !== true) return [];
  return listFilesDeep(place)
    .map(name => path.join(place, name)).filter(isTestFile);
}

function isTestFile(place: string): boolean {
  return isCodeOrData(place) && fs.existsSync(place) && fs.statSync(place).isFile();
}
