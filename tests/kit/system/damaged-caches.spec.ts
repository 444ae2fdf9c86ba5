/** Each cache meets each damage. code-cache.long.spec.ts does the same for compiled files. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {sharedFolder} from '../../../harness/grade/sandbox/shared-folder';
import {VerdictStore} from '../../../harness/grade/verdicts/store';
import type {Verdict} from '../../../harness/grade/verdicts/store';
import {PassedLab} from '../../../harness/feedback/diagnosis/ranking/passed-labs';
import {
  readCacheFile, writeCacheFile, writeSharedFile,
} from '../../../harness/system/cache-file.js';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {withToolCache} from '../house/lint/checks';
import {DAMAGES, filesBelow} from './damages';

const TEXT = '1234567';

/** Gives the text from a cache in the folder, and calls `make` if the cache does not have it. */
type Cache = (folder: string, make: () => string) => string | Promise<string>;

const CACHES: Readonly<Record<string, Cache>> = {
  'a note': (folder, make) => {
    const file = path.join(folder, 'note');
    if (readCacheFile(file) === undefined) writeCacheFile(file, make());
    return String(readCacheFile(file));
  },
  'a passed lab': (folder, make) => {
    const lab = new PassedLab(folder, ['a test'], []);
    if (lab.events === undefined) lab.remember(Number(make()));
    return String(lab.events);
  },
  'a known verdict': (folder, make) => {
    const store = new VerdictStore(folder, 'kit');
    const seedsRun = () => store.read('lab').get('test')?.seedsRun;
    if (seedsRun() === undefined) {
      store.add('lab', new Map([['test', {seedsRun: Number(make())} as Verdict]]));
    }
    return String(seedsRun());
  },
  'a package of the sandbox': (folder, make) => {
    const found = sharedFolder(path.join(folder, 'packages'), empty => {
      fs.mkdirSync(path.join(empty, 'kit'));
      fs.writeFileSync(path.join(empty, 'kit/box.js'), make());
    });
    return fs.readFileSync(path.join(found, 'kit/box.js'), 'utf8');
  },
  'a cache of `npm run check`': (folder, make) =>
    withToolCache(path.join(folder, 'tool'), cache => {
      if (!fs.existsSync(cache)) fs.writeFileSync(cache, make());
      return fs.promises.readFile(cache, 'utf8');
    }),
};

describe('a damaged cache', () => {
  let top: string;
  before(() => { top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-damaged-')); });
  after(() => removeFolder(top));

  /** A process trusts a path that it has checked before, so the cache gets a new one. */
  function moved(folder: string): string {
    fs.renameSync(folder, `${folder}+`);
    return `${folder}+`;
  }

  async function expectRebuilt(cache: Cache, damage: (folder: string) => void, title: string) {
    let timesMade = 0;
    const make = (): string => {
      timesMade++;
      return TEXT;
    };
    let folder = fs.mkdtempSync(path.join(top, 'cache-'));
    await cache(folder, make);
    damage(folder);
    for (const run of ['first', 'second']) {
      folder = moved(folder);
      expect(await cache(folder, make), `${title}, ${run} run`).to.equal(TEXT);
      expect(timesMade, `${title}, ${run} run: times made`).to.equal(2);
    }
  }

  for (const [name, cache] of Object.entries(CACHES)) {
    it(`is made again, once: ${name}`, async () => {
      for (const [title, damage] of Object.entries(DAMAGES)) {
        await expectRebuilt(cache, folder => filesBelow(folder).forEach(damage), title);
      }
    });
  }

  it('is made again if just one file of a package is damaged', async () => {
    for (const [title, damage] of Object.entries(DAMAGES)) {
      await expectRebuilt(CACHES['a package of the sandbox']!,
        folder => damage(path.join(folder, 'packages/kit/box.js')), title);
    }
  });

  it('of generated sources is written again', () => {
    const file = path.join(top, 'log.ts');
    writeSharedFile(file, TEXT);
    for (const [title, damage] of Object.entries(DAMAGES)) {
      damage(file);
      writeSharedFile(file, TEXT);
      expect(fs.readFileSync(file, 'utf8'), title).to.equal(TEXT);
    }
  });
});
