/** A rejected promise that nobody awaits fails a student's unit tests, under every command. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {packageFolder} from '../../../../harness/host/folders.js';
import {root} from '../../../../harness/host/register.js';
import {runNode} from '../../../../harness/system/processes/run-command';
import type {Ran} from '../../../../harness/system/processes/run-command';
import {copyOf, edit, program} from '../../cli/run-flotilla';
import {
  UNAWAITED_COUNT, UNAWAITED_FILES, UNAWAITED_SHOWN, UNAWAITED_TESTS,
} from './unawaited-tests';

const MOCHA = path.join(packageFolder('mocha'), 'bin/mocha.js');
const SCENARIOS = 'tests/1-log/01-appending.spec.ts';
const SAVE = 'import {save} from "#solution/faulty";\n';
const LEAVES_CLOCK = 'it("leaves it", () => require("sinon").useFakeTimers().tickAsync(5));';

const FAILS_ON_CLOCK = (options: string): string =>
  `it('fails', () => { require('sinon').useFakeTimers(${options}); throw new Error('its own'); });`;

/** Each file has one failure with these words. */
const LEFT_WORK: readonly (readonly [name: string, text: string, shown: RegExp])[] = [
  ['throws', 'it("a", () => { setTimeout(() => { throw new Error("late"); }, 300); });',
    /late[^]*throws\.test\.ts:1/],
  ['reads', `${SAVE}const read = () => require('node:fs').promises.readFile(__filename);
    it('a', () => { read().then(read).then(() => save('read')); });`, /cannot save read/],
  ['reads-and-writes', `${SAVE}const {readFile, writeFile} = require('node:fs').promises;
    const copy = __filename + '.txt';
    async function copyOften() {
      for (let i = 0; i < 100; i++) await writeFile(copy, await readFile(__filename));
    }
    it('a', () => { copyOften().then(() => save('copy')); });`, /cannot save copy/],
  ['skips', `${SAVE}it('a', function () { save('skipped'); this.skip(); });`, /save skipped/],
];

const OTHER_FILES = {
  ...Object.fromEntries(LEFT_WORK.map(([name, text]) => [`tests/${name}.test.ts`, text])),
  'tests/endless.test.ts': 'it("a", () => { setInterval(() => {}, 100); });',
  'tests/fails.test.ts': 'it("b", () => { throw new Error("its own"); });',
  'tests/root-clock.test.ts': `let clock: {tick(ms: number): void; restore(): void};
    before(() => { clock = require('sinon').useFakeTimers({toFake: ['setTimeout', 'Date']}); });
    after(() => clock.restore());
    describe('my timer', () => it('fires', done => { setTimeout(done, 1e6); clock.tick(1e6); }));`,
  'tests/child.test.ts': `${SAVE}it('a', () => {
    require('node:child_process').spawn(process.execPath, ['-e', ''], {stdio: 'ignore'})
      .on('exit', () => void save('after the child'));
  });`,
  'tests/slow.test.ts': `${SAVE}it('a', () => { setTimeout(() => void save('slowly'), 5500); });`,
  'tests/stops.test.ts': `let timer: NodeJS.Timeout;
    it('a', () => { timer = setInterval(() => {}, 100); });
    after(() => clearInterval(timer));`,
  'tests/whole-clock.test.ts': FAILS_ON_CLOCK(''),
  'tests/tick-clock.test.ts': FAILS_ON_CLOCK('{toFake: ["nextTick"]}'),
  'tests/unloaded-clock.test.ts': 'require("sinon").useFakeTimers(); throw new Error("its own");',
  'tests/late.test.ts': `import {expect} from 'chai';
    import {testServer} from '#testing';
    it('lets a follower read', () => {
      testServer().createReads().read().then(allowed => {
        expect(allowed, 'a follower was refused').to.equal(true);
      });
    });`,
  'tests/timer.test.ts': `${SAVE}it('is last', () => { setTimeout(() => save('late'), 1500); });`,
  'tests/a-clock.test.ts': LEAVES_CLOCK,
  'tests/b-clock.test.ts': LEAVES_CLOCK,
  'tests/empty.test.ts': `${SAVE}save('without a test');`,
};

describe('a promise that nobody awaits', () => {
  let mine: ReturnType<typeof copyOf>;
  before(() => {
    mine = copyOf('reference');
    fs.symlinkSync(path.dirname(packageFolder('chai')), place('../node_modules'), 'junction');
    for (const [name, text] of Object.entries({...UNAWAITED_FILES, ...OTHER_FILES})) {
      fs.writeFileSync(place(name), text);
    }
  });
  after(() => mine.clean());

  const place = (name: string): string => path.join(mine.path, name);
  const run = (...words: readonly string[]): Promise<Ran> =>
    runNode(root, [...words, `--subject=${mine.path}`]);

  function expectAllKinds({code, output}: Ran): void {
    const text = output.replace(/\s+/g, ' ');
    for (const shown of UNAWAITED_SHOWN) expect(text).to.include(shown);
    expect(text).to.match(new RegExp(`\\b${UNAWAITED_COUNT} fail`)).and.not.include('and says so');
    expect(text).to.not.match(/Warning|unawaited-promises/);
    expect(code).to.be.above(0);
  }

  it('fails its test under `run`, with the line of the assertion', async () => {
    const {code, output} = await runNode(root, [program, 'run', place('tests/late.test.ts')]);
    expect(output).to.include('0 passing').and.match(/a follower was refused[^]*late\.test\.ts:5/);
    expect(code).to.equal(1);
  });

  it('fails in each of its kinds under `test`', async () => {
    expectAllKinds(await run(program, 'test', place(UNAWAITED_TESTS)));
  });

  it('fails in each of its kinds under mocha, after scenarios', async () => {
    expectAllKinds(await run(MOCHA, 'tests/1-log/01-appending.spec.ts', place(UNAWAITED_TESTS)));
  });

  it('fails in each of its kinds under mocha --parallel, in a used worker', async () => {
    const first = ['tests/1-log/01-appending.spec.ts', place('tests/log.test.ts')];
    expectAllKinds(await run(MOCHA, '--parallel', '--jobs=2', ...first, place(UNAWAITED_TESTS)));
  });

  it('fails the run if a timer of the last test rejects it', async () => {
    const {code, output} = await run(program, 'test', place('tests/timer.test.ts'));
    expect(output).to.match(/cannot save late[^]*faulty\.ts:3/);
    expect(code).to.equal(1);
  });

  for (const [name, , shown] of LEFT_WORK) {
    it(`fails alike under every command after work that a test leaves: ${name}`, async () => {
      const file = place(`tests/${name}.test.ts`);
      const runs = [run(program, 'test', file), run(program, 'run', file), run(MOCHA, file)];
      for (const {code, output} of await Promise.all(runs)) {
        expect(output.replace(/\s+/g, ' ')).to.match(shown).and.match(/\b1 fail/);
        expect(code, output).to.equal(1);
      }
    });
  }

  it('warns of work that does not end, and keeps the tests\' own verdict', async () => {
    const file = place('tests/endless.test.ts');
    const runs = await Promise.all([
      run(program, 'test', file), run(program, 'run', file), run(MOCHA, file),
      run(MOCHA, file, place('tests/fails.test.ts')),
    ]);
    for (const {output} of runs) expect(output).to.include('still pending 5 seconds');
    expect(runs.map(({code}) => code)).to.deep.equal([0, 0, 0, 1]);
  });

  for (const [name, shown] of [['child', 'cannot save after the child'], ['throws', 'late']]) {
    it(`is no bug of the kit, and is not lost, beside scenarios: ${name}`, async () => {
      const {code, output} = await run(program, 'test', 'log', place(`tests/${name}.test.ts`));
      expect(output).to.include(shown).and.match(/, 1 failed\n/);
      expect(code).to.equal(1);
    });
  }

  it('leaves a file its clock, although scenarios and an example run before it', async () => {
    const {code, output} = await run(
      MOCHA, SCENARIOS, 'tests/6-timing/timing.test.ts', place('tests/root-clock.test.ts'));
    expect(code, output).to.equal(0);
  });

  it('is no bug of the kit if it outlasts the wait before the scenarios', async () => {
    const {code, output} = await run(program, 'test', 'election', place('tests/slow.test.ts'));
    expect(output).to.include('cannot save slowly');
    expect(code, output).to.equal(1);
  });

  it('lets a root hook of the file stop what its test has started', async () => {
    const {code, output} = await run(program, 'test', SCENARIOS, place('tests/stops.test.ts'));
    expect(output).to.not.include('still pending');
    expect(code, output).to.equal(0);
  });

  for (const [name, ...words] of [
    ['whole-clock', 'log'], ['tick-clock', '--reporter=dot'], ['unloaded-clock'],
  ]) {
    it(`does not hide a failure behind a fake clock: ${name}`, async () => {
      const {code, output} = await run(program, 'test', place(`tests/${name}.test.ts`), ...words);
      expect(output).to.include('its own');
      expect(code).to.equal(1);
    });
  }

  it('is looked for even if a test leaves its fake clock, under mocha --parallel', async () => {
    const files = ['tests/a-clock.test.ts', 'tests/b-clock.test.ts', 'tests/late.test.ts']
      .map(place);
    const {output} = await run(MOCHA, '--parallel', '--jobs=2', ...files);
    expect(output).to.include('2 passing').and.include('a follower was refused');
  });

  it('fails the run if its file has no test', async () => {
    const {code, output} = await run(MOCHA, place('tests/empty.test.ts'));
    expect(output).to.match(/cannot save without a test[^]*faulty\.ts:3/);
    expect(code).to.equal(1);
  });

  it('stays a box\'s own if it is rejected there, also in lab 1\'s graded tests', async () => {
    const file = place('tests/log.test.ts');
    fs.appendFileSync(file, 'it("is last", () => { Promise.reject(new Error("lost")); });');
    const line = fs.readFileSync(file, 'utf8').split('\n').length;
    edit(mine.path, UNAWAITED_TESTS, 'void save(\'while loading\');', '');
    const {output} = await run(MOCHA, place(UNAWAITED_TESTS), 'tests/1-log/07-own-tests.spec.ts',
      '--grep', 'has no promise|every correct log');
    expect(output.replace(/\s+/g, ' ')).to.include('1 passing').and.include(`log.test.ts:${line}`)
      .and.match(/no code handles the rejection/i).and.not.include('nobody awaits was');
  });
});
