/** `flotilla run`: one file, with the imports that a lab's files have, wherever it lies. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {readKitFile} from '../../../harness/parts/kit-files';
import {copyOf, flotilla} from './run-flotilla';

const SCRATCH = `import {RaftLog} from '#solution/log';
const log: RaftLog = new RaftLog();
log.append({term: 3, command: 'x'});
process.stdout.write("term " + log.lastTerm);
`;

describe('flotilla run', () => {
  let mine: ReturnType<typeof copyOf>;
  before(() => {
    mine = copyOf('reference');
    fs.writeFileSync(path.join(mine.path, 'scratch.ts'), SCRATCH);
    fs.writeFileSync(path.join(mine.path, 'tests/wrong.test.ts'), `import {expect} from 'chai';
import {majority} from '#solution/nowhere';
it('finds a majority', () => expect(majority).to.equal(2));
`);
  });
  after(() => mine.clean());

  it('runs a file on the code beside it', () => {
    const {code, out} = flotilla(['run', path.join(mine.path, 'scratch.ts')]);
    expect([code, out]).to.deep.equal([0, 'term 3']);
  });

  it('runs it on other code', () => {
    const {code, err} = flotilla(
      ['run', path.join(mine.path, 'scratch.ts'), '--subject', 'skeleton']);
    expect(err).to.match(/^NotWritten: append\(\) is not written yet \(lab 1\)/)
      .and.match(/skeleton\/log\.ts:\d+/).and.not.include('node:');
    expect(code).to.equal(1);
  });

  for (const [what, text] of Object.entries({
    'an error with fields in a timer':
      'setTimeout(() => { throw Object.assign(new Error("no"), {code: 1}); });',
    'a missing import': 'import "./nothing";',
  })) {
    it(`shows only the student's frames for ${what}`, () => {
      const file = path.join(mine.path, 'fails.ts');
      fs.writeFileSync(file, text);
      const {err} = flotilla(['run', file]);
      expect(err).to.match(/fails\.ts:1:\d+\)? \{\n {2}code: /).and.not.include('node:');
    });
  }

  for (const [what, line] of Object.entries({
    'imports what is not there': 'import "chia";',
    throws: 'throw new Error("no");',
  })) {
    it(`loads a test file only once if it ${what}, and prints no warning`, () => {
      const file = path.join(mine.path, 'tests/fails.test.ts');
      fs.writeFileSync(path.join(mine.path, 'package.json'), '{}');
      fs.writeFileSync(file, `console.log('loaded');\n${line}\nexport {};`);
      const {code, out, err} = flotilla(['run', file]);
      fs.rmSync(path.join(mine.path, 'package.json'));
      expect([code, out]).to.deep.equal([1, 'loaded\n']);
      expect(err).to.include('fails.test.ts:2').and.not.include('Warning');
    });
  }

  function runText(name: string, text: string): ReturnType<typeof flotilla> {
    fs.writeFileSync(path.join(mine.path, name), text);
    return flotilla(['run', path.join(mine.path, name)]);
  }

  it('runs an example of lab 6 with the imports of the TypeScript page', () => {
    const imports = /^import sinon[^`]*/m.exec(readKitFile('docs/typescript.md'))![0];
    const example = /^const clock[^`]*/m.exec(readKitFile('labs/6-timing/README.md'))![0];
    const {code, out} = runText('waits.ts', `${imports}${example}console.log(server.state.role);`);
    expect([code, out]).to.deep.equal([0, 'candidate\n']);
  });

  it('stays strict, and takes every form of await below a shebang', () => {
    const {code, out} = runText('waits.ts', `#!/usr/bin/env node
      for await (const one of [1]) console.log(await (one), await await 2);
      console.log((function self(this: unknown) { return this; })());`);
    expect([code, out]).to.deep.equal([0, '1 2\nundefined\n']);
  });

  for (const [what, [name, line, said]] of Object.entries({
    'never settles': ['waits.ts', 'await new Promise(() => {});', 'never finishes'],
    'is rejected': ['waits.ts', 'await Promise.reject(new Error("no"));', 'Error: no'],
    'is in a plain function': ['waits.ts', 'function f() { await f(); }', 'only valid in async'],
    'looks like a call': ['waits.ts', 'function f() { await (f); }', 'only valid in async'],
    'looks like an index': ['waits.ts', 'const f = () => await [1];', 'only valid in async'],
    'is at the top of a test file': ['waits.test.ts', 'await 1;', 'inside an async function'],
  } as const)) {
    it(`fails with the line of an await that ${what}`, () => {
      const {code, err} = runText(name, `type Unused = 1;\n\n${line}\nawait 2;`);
      expect(err).to.include(said).and.include(`${name}:3`).and.not.include(`${name}:4`);
      expect(code).to.equal(1);
    });
  }

  for (const name of ['meta.ts', 'meta.test.ts']) {
    it(`refuses import.meta in ${name}, and says what to use`, () => {
      const {code, err} = runText(name, 'type Unused = 1;\nif (import.meta.main) console.log(1);');
      expect(err).to.include('use `__dirname`').and.include(`${name}:2`);
      expect(code).to.equal(1);
    });
  }

  it('loads with import() what an import at the top would', () => {
    const {code, out} = runText('loads.ts', `import {RaftLog} from '#solution/log';
      const load = (name: string) => import(name);
      const [log, util] = [await import('#solution/log'), await load('node:util')];
      console.log(log.RaftLog === RaftLog, util.default.format === util.format, {await: 1}.await);
      await import('#solution/none').catch(() => console.log('rejected'));`);
    expect([code, out]).to.deep.equal([0, 'true true 1\nrejected\n']);
  });

  it('refuses import() of a lab\'s file in a test file, as a box does', () => {
    const {code, err} = runText('loads.test.ts', '\nit("loads", () => import("#solution/log"));');
    expect(err).to.include('Write an import at the top').and.include('loads.test.ts:2');
    expect(code).to.equal(1);
  });

  it('refuses await at the top of an imported file', () => {
    fs.writeFileSync(path.join(mine.path, 'late.ts'), 'export const one = await 1;');
    const {code, err} = runText('waits.ts', 'import "#solution/late";');
    expect(err).to.include('inside an async function').and.include('late.ts:1');
    expect(code).to.equal(1);
  });

  it('runs the tests of a file', () => {
    const {code, out} = flotilla(['run', path.join(mine.path, 'tests/log.test.ts')]);
    expect(out).to.match(/\d+ passing/);
    expect(code).to.equal(0);
  });

  it('finds a student\'s file in skeleton/, and fails with its tests', () => {
    const {code, out} = flotilla(['run', 'tests/log.test.ts']);
    expect(out).to.match(/1 failing[^]*skeleton\/tests\/log\.test\.ts/);
    expect(code).to.equal(1);
  });

  it('calls an unwritten test a test', () => {
    const {out} = flotilla(['run', 'tests/log.test.ts', '--subject', 'reference']);
    expect(out).to.include('This test is not written yet');
  });

  it('names an import that leads nowhere', () => {
    const {code, err} = flotilla(['run', path.join(mine.path, 'tests/wrong.test.ts')]);
    expect(err).to.match(/Cannot find module .*nowhere/);
    expect(code).to.equal(1);
  });

  for (const [file, says] of [
    ['nothing.ts', 'there is no file "nothing.ts"'],
    ['skeleton', '"skeleton" is a folder: name a file in it'],
    ['LICENSE', 'run takes a TypeScript file, whose name ends with .ts, not "LICENSE"'],
  ] as const) {
    it(`refuses ${file}`, () => {
      const {code, err} = flotilla(['run', file]);
      expect([code, err]).to.deep.equal([2, `flotilla: ${says}\n`]);
    });
  }
});
