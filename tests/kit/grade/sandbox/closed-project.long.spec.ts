/** Where nothing is mounted, the compiler and the type checker get a closed list of files. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {Stage} from '../../../../harness/grade/sandbox/stage';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../harness/system/temporary-folder';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {ShutIn} from './shut-in';

const SECRET = 'swordfish';

describe('a closed list of files', () => {
  let shutIn: ShutIn;
  let outside: string;

  before(async function start() {
    shutIn = await ShutIn.start(this, 4);
    outside = makeTemporaryFolder('flotilla-closed-').replaceAll(path.sep, '/');
    writeFilesInto(outside, Object.entries({
      'module.ts': `export type Key = '${SECRET}'; export const enum Keys {first = '${SECRET}'}`,
      'script.d.ts': `type FromPath = '${SECRET}';`,
      'types/index.d.ts': `type FromTypes = '${SECRET}';`,
      'plain.js': '',
    }));
  });
  after(async () => {
    await shutIn.close();
    removeFolder(outside);
  });

  it('has all that the reference needs', async () => {
    const stage = await shutIn.sandbox.open(path.join(root, 'reference'));
    expect(await stage.typeErrors()).to.deep.equal([]);
  });

  it('has the packages and the imported files, but no draft', async () => {
    const folder = path.join(outside, 'student');
    writeFilesInto(folder, Object.entries({
      'log.ts': `import type {LogEntry} from '#raft';
        import assert from 'node:assert';
        import {stub} from 'sinon';
        import type {Count} from '#solution/counts';
        import {unknown} from 'unknown';
        // import {draft} from '#solution/draft';
        export const entry: LogEntry = 1;
        export const count: Count = stub().called;
        assert.equal();`,
      'counts.ts': 'export type {Count} from \'./numbers\';',
      'numbers.ts': 'export type Count = number;\nexport const zero: Count = \'0\';',
      'draft.ts': 'export const draft: number = \'\';',
    }));
    const stage = await shutIn.sandbox.open(folder);
    const places = (await stage.typeErrors()).map(error => error.split(' ')[0]);
    expect(places).to.deep.equal([
      ...[5, 7, 8, 9].map(line => `skeleton/log.ts:${line}`), 'skeleton/numbers.ts:2',
    ]);
  });

  it('has the files that a reference comment, a type or a folder\'s name leads to', async () => {
    const stage = await shutIn.stageOf({
      'log.ts': `/// <reference path="globals.d.ts" />
        /// <reference types="./more" />
        import type {C} from './folder';
        import old = require('./old');
        export type All = [A, B, C, import('./inline').D, old.E];`,
      'globals.d.ts': 'type A = 1;',
      'more.d.ts': 'type B = 1;',
      'folder/index.ts': 'export type C = 1;',
      'inline.ts': 'export type D = 1;',
      'old.ts': 'export type E = 1;',
    });
    expect(await stage.typeErrors()).to.deep.equal([]);
  });

  it('has a library or a file of the kit that the code names', async () => {
    const stage = await shutIn.stageOf({'log.ts': `/// <reference lib="dom" />
      import type {Death} from '../harness/host/process/death';
      export type All = [Death, HTMLElement];`});
    expect(await stage.typeErrors()).to.deep.equal([]);
  });

  it('gives its errors in a folder with brackets in its name', async () => {
    const {equipment} = await shutIn.stageOf({});
    const folder = path.join(outside, 'Ada (work)');
    writeFilesInto(folder, [['skeleton/log.ts', 'export const a: string = 1;']]);
    expect(await new Stage(equipment, folder).typeErrors()).to.have.lengthOf(1);
  });

  for (const form of ['absolute', 'relative']) {
    it(`lets no ${form} path bring in another file`, async () => {
      const start = form === 'absolute' ? outside : '../'.repeat(30) + outside.replace(/^\w:/, '');
      const stage = await shutIn.stageOf({'log.ts': `/// <reference path="${start}/script.d.ts" />
        /// <reference types="${start}/types" />
        import {Keys, type Key} from '${start}/module';
        const a: {key: Key} = {key: 0};
        const b: {key: FromPath} = {key: 0};
        const c: {key: FromTypes} = {key: 0};
        export const d: \`\${typeof import('${start}/module').Keys.first}\` = 0;
        export const e = Keys.first;`});
      const errors = (await stage.typeErrors()).join('\n');
      await stage.compile();
      const code = fs.readFileSync(path.join(stage.subject.folder, 'log.js'), 'utf8');
      expect(errors + code).not.to.include(SECRET);
      expect(errors).to.include('Cannot find module');
    });
  }

  it('does not look up an absolute path', async () => {
    const stage = await shutIn.stageOf({'log.ts': `import * as x from '${outside}/plain';`});
    expect((await stage.typeErrors()).join()).to.include('Cannot find module');
  });
});
