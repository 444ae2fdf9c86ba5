/** Files that will all be needed are compiled by one call: calling the compiler takes long. */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {cacheFolder} from '../../../harness/host/folders.js';
import {compile, compileAhead, root} from '../../../harness/host/register.js';
import {copyFolder} from '../../../harness/system/copy-folder';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {expectNoneToMatch} from '../kit-paths';

/** The very object whose function is called. */
const native = require('../../../harness/system/native-compiler.js') as {
  compileNatively(sources: ReadonlyMap<string, string>): ReadonlyMap<string, string>;
};

describe('files that are compiled ahead', () => {
  const {compileNatively} = native;
  const calls: (readonly string[])[] = [];
  let folder = '';
  const file = (name: string, text: string): string => {
    const at = path.join(folder, name, 'log.ts');
    fs.mkdirSync(path.dirname(at));
    fs.writeFileSync(at, text);
    return at;
  };
  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-ahead-'));
    native.compileNatively = sources => {
      calls.push([...sources.keys()]);
      return compileNatively(sources);
    };
  });
  after(() => {
    native.compileNatively = compileNatively;
    removeFolder(folder);
  });

  it('take one call, wherever they lie, and none when they are needed', () => {
    // The folder's name makes each text new to the cache.
    const files = ['one', 'two', 'three']
      .map(name => file(name, `export const a = '${name}'; // ${folder}\n`));
    compileAhead(files);
    expect(calls).to.deep.equal([files]);
    expect(compile(files[1]!)).to.include('\'two\'');
    compileAhead(files);
    expect(calls).to.have.length(1);
  });

  it('are not compiled again in another place, and stacks name that place', () => {
    const text = `// ${folder}\n\nexport const stack = new Error().stack;\n`;
    compile(file('original', text));
    calls.length = 0;
    for (const name of ['a', 'ab', 'abc', 'C# für alle']) {
      const copy = file(name, text);
      expect((require(copy) as {stack: string}).stack).to.include(`${copy}:3:`);
    }
    expect(calls).to.deep.equal([]);
  });

  it('are not compiled again by a copy of the kit that shares the cache', () => {
    const known = file('known', `export {}; // ${folder}\n`);
    compile(known);
    const kit = path.join(folder, 'kit');
    for (const name of ['harness/host', 'harness/system']) {
      copyFolder(path.join(root, name), path.join(kit, name), one => !one.endsWith('.ts'));
    }
    fs.copyFileSync(path.join(root, 'package.json'), path.join(kit, 'package.json'));
    fs.symlinkSync(path.join(root, 'node_modules'), path.join(kit, 'node_modules'), 'junction');
    const loaded = execFileSync(process.execPath, [
      '-p', 'require("./harness/host/register.js").compile(process.argv[1]);' +
        'Object.keys(require.cache).join()', known,
    ], {cwd: kit, encoding: 'utf8', env: {...process.env, FLOTILLA_CACHE: cacheFolder}});
    expect(loaded).to.include('register.js');
    expectNoneToMatch([loaded], /native-compiler\.js/);
  });

  it('may have a mistake, which is said when they are needed', () => {
    const broken = file('broken', 'export const = 1;\n');
    compileAhead([broken, path.join(folder, 'nowhere.ts')]);
    expect(() => compile(broken)).to.throw(/broken/);
  });
});
