/**
 * Every promised path of a release still works with its values, or says what replaces it.
 *
 * A file that was never public and is newer than version 0.7.0 may move or go without a trace.
 * An offered name, or a path that a promising page named, must work.
 * Read next: promised-paths.ts; former-exports.spec.ts, for the tables that make it so.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {listKitFiles, readKitFile, toKitPath} from '../../../harness/parts/kit-files';
import {computedOnce} from '../../../harness/system/computed-once';
import {filesBelow} from './archive';
import {isImportable, readExports, withoutEnding} from './exported-names';
import type {KitExports} from './exported-names';
import {RELEASES, unpacked} from './fixtures';
import {
  isWhollyPromised, keepPromisedPaths, keepPromisingPages, LAST_WHOLLY_PROMISED, listTestImports,
} from './promised-paths';

const ADVICE = 'see "When code moves or goes" in tests/kit/compatibility/README.md';

const today = computedOnce(() => {
  const files = ['harness', 'labs', 'tests'].flatMap(listKitFiles).filter(isImportable);
  return readExports(root, files);
});

for (const release of RELEASES) {
  describe(`the imports of ${release}`, () => {
    const kept = unpacked(release, 'exports');
    const keepPromised = promiseFilter(release);
    const manual = unpacked(release, 'manual');
    let former: KitExports;
    let allPaths: readonly string[];
    before(() => {
      const all = readKeptExports(kept.folder);
      allPaths = Object.keys(all.exportsByPath);
      const promised = keepPromised(allPaths).map(place => [place, all.exportsByPath[place]!]);
      former = {...all, exportsByPath: Object.fromEntries(promised)};
      expect(promised).to.have.length.above(400);
    });

    it('find each file, or say what replaces it', () => {
      const lost = Object.keys(former.exportsByPath).filter(place => locate(place) === 'lost');
      expect(lost, ADVICE).to.deep.equal([]);
    });

    it('find each value, or say what replaces it', () => {
      const lost = listMissingNames(former, 'values').filter(({formerPath, name}) =>
        attempt(() => load(formerPath)[name]) === 'lost');
      expect(lost.map(spell), ADVICE).to.deep.equal([]);
    });

    it('find each name that its file still declares', () => {
      const missing = [...listMissingNames(former, 'values'), ...listMissingNames(former, 'types')];
      const hidden = missing.filter(({formerPath, name}) => isDeclaredIn(formerPath, name));
      expect(hidden.map(spell), 'export it again').to.deep.equal([]);
    });

    it('find each offered name, with its members', () => {
      expect(former.offeredNames).to.include('harness/scenario/index: Scene.cluster.checkTerm');
      const names = new Set(today().offeredNames);
      expect(former.offeredNames.filter(name => !names.has(name))).to.deep.equal([]);
    });

    it('find each file that its manual named', () => {
      const named = listNamedPaths(release, manual.folder, allPaths);
      expect(named).to.have.length.above(10);
      const gone = named.filter(formerPath => ['lost', 'removed'].includes(locate(formerPath)));
      expect(gone, ADVICE).to.deep.equal([]);
    });
  });
}

function readKeptExports(folder: string): KitExports {
  return JSON.parse(fs.readFileSync(path.join(folder, 'exports.json'), 'utf8')) as KitExports;
}

/** Call it inside a group, because it may unpack archives for that group's tests. */
function promiseFilter(release: string): (paths: readonly string[]) => readonly string[] {
  if (isWhollyPromised(release)) return paths => paths;
  const old = unpacked(LAST_WHOLLY_PROMISED, 'exports');
  const tests = unpacked(release, 'tests');
  return paths => {
    const oldPaths = Object.keys(readKeptExports(old.folder).exportsByPath);
    return keepPromisedPaths(paths, oldPaths, listTestImports(tests.folder));
  };
}

/** A removal is announced, and a loss is not. */
function attempt<Found>(find: () => Found | undefined): Found | 'removed' | 'lost' {
  try {
    return find() ?? 'lost';
  } catch (error) {
    return (error as Error).name === 'RemovedImport' ? 'removed' : 'lost';
  }
}

const locationsByPath = new Map<string, string>();

/** Asks Node.js, except for a file that is still in its place. That one may hold only types. */
function locate(formerPath: string): string {
  if (formerPath in today().exportsByPath) return formerPath;
  if (!locationsByPath.has(formerPath)) {
    const resolve = () => withoutEnding(toKitPath(require.resolve(`flotilla/${formerPath}`)));
    locationsByPath.set(formerPath, attempt(resolve));
  }
  return locationsByPath.get(formerPath)!;
}

function load(formerPath: string): Record<string, unknown> {
  return require(`flotilla/${formerPath}`) as Record<string, unknown>;
}

interface FormerName {
  formerPath: string;
  name: string;
}

/** Lists the names that today's sources do not export themselves. */
function listMissingNames(former: KitExports, kind: 'values' | 'types'): FormerName[] {
  return Object.entries(former.exportsByPath).flatMap(([formerPath, exported]) => {
    const {values = [], types = []} = today().exportsByPath[locate(formerPath)] ?? {};
    const present = kind === 'values' ? values : [...values, ...types];
    return exported[kind].filter(name => !present.includes(name)).map(name => ({formerPath, name}));
  });
}

function spell({formerPath, name}: FormerName): string {
  return `${name} of ${formerPath}`;
}

function isDeclaredIn(formerPath: string, name: string): boolean {
  const keywords = 'const|(async )?function\\*?|(abstract )?class|interface|type';
  const declaration = new RegExp(`^(${keywords}) ${name}\\b`, 'm');
  const files = ['.ts', '.js'].flatMap(ending => listKitFiles(locate(formerPath) + ending));
  return files.some(file => declaration.test(readKitFile(file)));
}

/** Pages leave out the first folders of a path. A word that could mean two files is passed over. */
function listNamedPaths(release: string, manual: string, formerPaths: readonly string[]): string[] {
  // The changelog names the files that are gone.
  const pages = keepPromisingPages(filesBelow(manual), release)
    .filter(page => page !== 'CHANGELOG.md');
  const text = pages.map(page => fs.readFileSync(path.join(manual, page), 'utf8')).join('\n');
  const words = new Set(text.match(/\b[\w-]+(\/[\w-]+)*(\.[jt]s\b|\/[\w-]*)/g));
  return [...words].flatMap(word => {
    const end = withoutEnding(word).replace(/^flotilla\//, '').replace(/\/$/, '/index');
    const meant = formerPaths.filter(formerPath => `/${formerPath}`.endsWith(`/${end}`));
    return meant.length === 1 ? meant : [];
  });
}
