/** Boxes of a fresh realm find nothing that others have left, and else do the same. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {markCodes} from '../../../harness/gradebook/exams/marked-code';
import {usesNode} from '../../../harness/host/fresh-realm';
import {ProcessHost} from '../../../harness/host/process/process-host';
import {RAFT_FILES} from '../../../harness/protocols/given-files';
import {compile, root} from '../../../harness/host/register.js';
import {StudentBoxes} from './student-boxes';

/** Places where code can keep a count for the boxes after it. */
const LEFT_ON = [
  'Object', 'Object.prototype', 'Array', 'Array.prototype', 'Function.prototype', 'JSON', 'Reflect',
  'Map.prototype', 'Promise', 'Error', 'Symbol', 'String.prototype', 'Object.getPrototypeOf(Math)',
  'Object.getPrototypeOf(Date.prototype)', '(async () => 0)().constructor',
  'Object.getPrototypeOf(function* () {}.prototype)',
];

/** Each uses chance, time, or what a box gets from outside. */
const SAME: Readonly<Record<string, string>> = {
  chance: '[Math.random(), crypto.randomUUID()]',
  time: '[Date.now(), new Date().toISOString(), performance.now()]',
  'a message': '[given instanceof Array, given.map(one => one instanceof Object), given]',
  'names that a box does not have': '[typeof fetch, typeof process, typeof URL]',
  'a stack': '{ try { null.x } catch (error) { console.log(error) } }',
  'a promise': 'Promise.resolve([1]).then(list => list instanceof Array)',
  printing: 'console.log(new Map([[1, {a: [2]}]]), new Error("x").message)',
};

describe('a fresh realm', () => {
  let host: ProcessHost;
  before(() => { host = new ProcessHost({isUnguarded: true, isWatched: true}); });
  after(() => host.close());

  const boxes = (id: string, code: string, isAfresh = false): StudentBoxes => new StudentBoxes({
    host: isAfresh ? host.afresh : host, id: `realm-${id}`,
    text: `export const run = (context, given) => ${code};`,
  });

  LEFT_ON.forEach((place, n) => {
    it(`has nothing that was left on ${place}`, async () => {
      const count = `{ const at = ${place}; return at.n${n} = (at.n${n} ?? 0) + 1; }`;
      const counted = (isAfresh: boolean) => boxes(`left-${n}`, count, isAfresh).call('S1', 'run');

      expect([await counted(false), await counted(false)]).to.deep.equal([1, 2]);
      expect(await counted(true)).to.equal(1);
    });
  });

  for (const [what, code] of Object.entries(SAME)) {
    it(`does the same with ${what}`, async () => {
      const done = [false, true].map(async isAfresh => {
        const one = boxes(what.replaceAll(' ', '-'), code, isAfresh);
        return [await one.call('S1', 'run', [{a: 1}, [2]]), one.printedBy('S1')];
      });
      const [first, afresh] = await Promise.all(done);
      expect(afresh).to.deep.equal(first);
    });
  }

  it('notes by itself what ran', async () => {
    await host.whatRan();
    await host.afresh.whatRan();
    await boxes('ran', '{ return 1; }').call('S1', 'run');
    expect((await host.afresh.whatRan()).ran).to.be.empty;
    expect((await host.whatRan()).ran).to.not.be.empty;
  });
});

describe('code that needs another process', () => {
  const NEEDS = [
    'structuredClone(entry)', 'new TextEncoder()', 'Buffer.from(text)', '\\u0042uffer.from(text)',
    'require("node:events")', 'require("util")',
  ];
  for (const code of NEEDS) {
    it(`uses what Node.js adds: ${code}`, () => expect(usesNode(code)).to.equal(true));
  }

  it('is none of the reference\'s servers', () => {
    const folder = path.join(root, 'reference');
    const names = fs.readdirSync(folder).filter(name => name.endsWith('.ts'));
    const texts = new Map(names.map(name =>
      [name, fs.readFileSync(path.join(folder, name), 'utf8')]));
    const [marked] = markCodes([{texts, lab: 7, objects: ['network']}]);
    const compiled = [...marked!.files].filter(([name]) => name.endsWith('.js'));
    expect(compiled.map(([name]) => name)).to.have.members(
      [...RAFT_FILES, 'kv-server', 'kv-store', 'network'].map(name => `${name}.js`));
    expect(compiled.filter(([, code]) => usesNode(code))).to.deep.equal([]);
    expect(usesNode(compile(path.join(folder, 'framing.ts')))).to.equal(true);
  });
});
