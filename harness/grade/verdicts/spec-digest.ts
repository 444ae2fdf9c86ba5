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
import {liesIn} from '../../parts/kit-files';
import {
  courseTestName, courseTestsFolder, listCourseTests, resolveCourseImport,
} from '../../scenario/course-tests';
import type {ScenarioDefinition} from '../../scenario/definition';
import {findLab, specFilesOf} from '../../scenario/labs';
import {registry} from '../../scenario/registry';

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
  // A course folder may be moved, so its files go by their names within it.
  const named = [...reachedFrom(specs)].map(([file, text]) => {
    const own = courseTestName(file);
    return `${own === undefined ? path.relative(root, file) : `course:${own}`}\0${text}\0`;
  });
  for (const entry of named.sort()) hash.update(entry);
  return hash.digest('hex').slice(0, 32);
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
  const file = [place, `${place}.ts`].find(one => one.endsWith('.ts') && fs.existsSync(one));
  if (file !== undefined) return [file];
  if (fs.statSync(place, {throwIfNoEntry: false})?.isDirectory() !== true) return [];
  return fs.readdirSync(place, {recursive: true, encoding: 'utf8'})
    .filter(name => name.endsWith('.ts')).map(name => path.join(place, name));
}
