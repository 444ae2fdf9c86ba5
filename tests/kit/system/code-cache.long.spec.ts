/** The kit's files run from their bytecode, and nothing but the time of a start shows it. */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {readCacheFile} from '../../../harness/system/cache-file.js';
import {copyFolder} from '../../../harness/system/copy-folder';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {DAMAGES, filesBelow} from './damages';

const PROGRAM = `require('./harness/host/register.js');
  Promise.resolve(require('./harness/probe.ts').probe()).then(text => process.stdout.write(text));`;
const PACKAGES = ['@cspotcode', 'acorn', 'ts-node', 'typescript', 'typescript-native'];

describe('the cache of bytecode', () => {
  let kit: string;
  const cache = (): string => path.join(kit, 'node_modules/.cache/flotilla');
  const probe = (): string => path.join(kit, 'harness/probe.ts');
  const start = (cwd = kit): string => execFileSync(process.execPath, ['-e', PROGRAM],
    {cwd, encoding: 'utf8', env: {...process.env, FLOTILLA_CACHE: cache()}});
  const writeProbe = (result: string): void => fs.writeFileSync(probe(),
    `interface Unused {\n}\n\nexport const probe = () => ${result};\n`);
  const entries = (): readonly string[] => fs.readdirSync(cache())
    .map(name => path.join(cache(), name))
    .filter(file => fs.readFileSync(file, 'latin1').startsWith('(function', 8));
  const listInodes = (): number[] => filesBelow(cache()).map(file => fs.statSync(file).ino);

  before(function () {
    kit = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-bytecode-')));
    if (process.platform === 'win32') this.skip();
    for (const name of ['harness/host', 'harness/system']) {
      copyFolder(path.join(root, name), path.join(kit, name), one => !one.endsWith('.ts'));
    }
    fs.copyFileSync(path.join(root, 'package.json'), path.join(kit, 'package.json'));
    fs.mkdirSync(path.join(kit, 'node_modules'));
    for (const name of PACKAGES) {
      const folder = path.join('node_modules', name);
      fs.symlinkSync(path.join(root, folder), path.join(kit, folder), 'junction');
    }
    writeProbe('new Error().stack');
    start();
  });
  after(() => removeFolder(kit));

  it('is used by the next process, whose stacks still name .ts lines', () => {
    const [entry = 'none'] = entries();
    const {ino} = fs.statSync(entry);
    expect(start()).to.include(`${probe()}:4:28`);
    expect(entries().map(file => fs.statSync(file).ino)).to.deep.equal([ino]);
  });

  it('gets nothing new from a copy of the kit, whose stacks name the copy\'s files', () => {
    const copy = path.join(kit, 'copy');
    copyFolder(path.join(kit, 'harness'), path.join(copy, 'harness'));
    fs.copyFileSync(path.join(kit, 'package.json'), path.join(copy, 'package.json'));
    const inodes = listInodes();
    expect(start(copy)).to.include(`${path.join(copy, 'harness/probe.ts')}:4:28`);
    expect(listInodes()).to.deep.equal(inodes);
  });

  for (const [title, damage] of Object.entries(DAMAGES)) {
    it(`makes an entry again that ${title}, and so does the cache of JavaScript`, () => {
      const files = filesBelow(cache()).filter(file => path.basename(file) !== 'pruned');
      expect(files).to.have.length(2);
      files.forEach(damage);
      expect(start()).to.include(`${probe()}:4:28`);
      expect(files.filter(file => readCacheFile(file) === undefined)).to.deep.equal([]);
    });
  }

  it('keeps a package\'s bytecode without its text', () => {
    writeProbe('require(\'acorn\').parse(\'1\', {ecmaVersion: 5}).type');
    start();
    const inodes = listInodes();
    expect(start()).to.equal('Program');
    expect(listInodes()).to.deep.equal(inodes);
    const sizes = filesBelow(cache()).map(file => fs.statSync(file).size);
    expect(Math.max(...sizes)).to.be.within(10_000, fs.statSync(require.resolve('acorn')).size);
  });

  it('runs a changed file anew, and leaves import() to Node.js', () => {
    writeProbe('import(\'node:path\').then(({posix}) => posix.sep)');
    expect([start(), start()]).to.deep.equal(['/', '/']);
  });
});
