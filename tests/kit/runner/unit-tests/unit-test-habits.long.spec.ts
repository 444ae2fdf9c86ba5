/** Debuggers, a file's own hooks and nested tests work under every command that runs unit tests. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {packageFolder} from '../../../../harness/host/folders.js';
import {root} from '../../../../harness/host/register.js';
import {runNode} from '../../../../harness/system/processes/run-command';
import type {Ran} from '../../../../harness/system/processes/run-command';
import {copyOf, program} from '../../cli/run-flotilla';

const MOCHA = path.join(packageFolder('mocha'), 'bin/mocha.js');
const CLOCK = (nowMs: number): string => `import sinon from 'sinon';
  import {expect} from 'chai';
  beforeEach(() => { sinon.useFakeTimers(${nowMs}); });
  afterEach(() => sinon.restore());
  it('has its clock', () => { expect(Date.now()).to.equal(${nowMs}); });`;

const FILES = {
  'one.spec.ts': CLOCK(1),
  'two.spec.ts': CLOCK(2),
  'real.spec.ts': 'it("has the real clock", done => { setTimeout(done, 1); });',
  // The inspector opens while the test's time is running.
  'paused.test.ts': `describe('paused', function () {
    this.timeout(20);
    it('outlasts its limit', done => {
      require('node:inspector').open(0, '127.0.0.1');
      setTimeout(done, 60);
    });
    after(done => { setTimeout(done, 60); });
  });`,
  'nested.test.ts': 'it("outer", () => { it("inner", () => {}); });',
};

describe('a habit from mocha in a unit test', () => {
  let mine: ReturnType<typeof copyOf>;
  beforeEach(() => {
    mine = copyOf('reference');
    fs.symlinkSync(path.dirname(packageFolder('chai')), place('../../node_modules'), 'junction');
    for (const [name, text] of Object.entries(FILES)) fs.writeFileSync(place(name), text);
  });
  afterEach(() => mine.clean());

  const place = (name: string): string => path.join(mine.path, 'tests', name);
  const run = (...words: readonly string[]): Promise<Ran> =>
    runNode(root, [...words, `--subject=${mine.path}`]);

  for (const command of [[program, 'test'], [program, 'run'], [MOCHA]]) {
    const name = command[1] ?? 'mocha';

    it(`has no time limit once a debugger can attach: ${name}`, async () => {
      const {code, output} = await run(...command, place('paused.test.ts'));
      expect(code, output).to.equal(0);
    });

    it(`gets a note for a test inside a test: ${name}`, async () => {
      const {code, output} = await run(...command, place('nested.test.ts'));
      expect(output).to.include('"inner" did not run').and.include('for "outer"');
      expect(code, output).to.equal(0);
    });
  }

  it('keeps a file\'s fake clock to that file', async () => {
    const files = ['one.spec.ts', 'two.spec.ts', 'real.spec.ts'].map(place);
    const example = 'tests/6-timing/timing.test.ts';
    for (const words of [[MOCHA, example, ...files], [program, 'test', example, ...files]]) {
      const {code, output} = await run(...words);
      expect(code, output).to.equal(0);
    }
  });

  it('runs the hook of an imported file for each file that imports it', async () => {
    fs.writeFileSync(place('setup.ts'), `export const state = {isFresh: false};
      beforeEach(() => { state.isFresh = true; });`);
    const files = ['first.test.ts', 'second.test.ts'].map(place);
    for (const file of files) {
      fs.writeFileSync(file, `import {expect} from 'chai';
        import {state} from './setup';
        it('is set up', () => { expect(state.isFresh).to.equal(true); state.isFresh = false; });`);
    }
    const {code, output} = await run(MOCHA, ...files);
    expect(code, output).to.equal(0);
  });

  it('counts a test inside a test in lab 1, with a note', async () => {
    fs.appendFileSync(place('log.test.ts'), FILES['nested.test.ts']);
    const {code, output} = await run(program, 'test', 'log', '--id', 'own-tests');
    expect(output.replace(/\s+/g, ' ')).to.include('"inner" is a test inside a test');
    expect(code, output).to.equal(0);
  });

  it('fails a direct test whose assertion nobody awaits', async () => {
    const lab = path.join(root, 'tests/kit/scenario/fixtures/unawaited-lab.ts');
    const {code, output} = await runNode(root, [MOCHA, lab]);
    expect(output.replace(/\s+/g, ' ')).to.include('the late value');
    expect(code).to.equal(1);
  });
});
