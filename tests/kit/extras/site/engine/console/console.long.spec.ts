/** The Console tab runs a student's files as the command line does, and shows what they print. */
import {expect} from 'chai';
import path from 'node:path';
import {listUnitExamples} from '../../../../../../harness/gradebook/similarity/unit-examples';
import {readKitFile} from '../../../../../../harness/parts/kit-files';
import {
  UNAWAITED_COUNT, UNAWAITED_FILES, UNAWAITED_SHOWN, UNAWAITED_TESTS,
} from '../../../../runner/unit-tests/unawaited-tests';
import {bySize, casesToTest} from '../../../../full-size';
import {violationsOf} from '../../../../gradebook/reports/html/browser';
import {
  MOCHA_FORMS, MOCHA_FORMS_PASSED, MOCHA_FORMS_SKIPPED,
} from '../../../../guests/testing/mocha-forms';
import {REFERENCE} from '../worker-page';
import type {Student} from '../../site-visit';
import {BothPlaces} from './both-places';

const LOG = REFERENCE['log.ts']!;
const FILES = {'log.ts': LOG, 'scratch.ts': '', 'tools.ts': 'export const two = 2;'};
/** Lab 6's example needs only these. With all files, its screen would play the whole lab. */
const TIMING_EXAMPLE_FILES = Object.fromEntries(
  ['log.ts', 'terms.ts', 'election.ts', 'timing.ts'].map(name => [name, REFERENCE[name]!]));

const PROGRAMS_BY_TOPIC = {
  'imports and values': `import {RaftLog} from '#solution/log';
    import {two} from './tools';
    import {expect} from 'chai';
    expect(two).to.equal(2);
    console.log(new RaftLog().lastIndex, new Map([[1, {a: [{b: 1}]}]]), '<b>x</b>');
    console.group('%d votes', 3); console.count(); console.groupEnd();`,
  'timers and promises': `import {setTimeout as sleep} from 'node:timers/promises';
    let ticks = 0;
    const ticker = setInterval(async () => {
      console.log(++ticks);
      if (ticks < 3) return;
      clearInterval(ticker);
      console.log(await sleep(5, 'slept'));
    }, 1);
    setInterval(() => {}, 1000).unref();
    void new Promise(() => {});
    queueMicrotask(() => console.log('first'));`,
  'modules of Node.js': `import assert from 'node:assert/strict';
    import {EventEmitter, once} from 'events';
    import * as util from 'node:util';
    import {Buffer as Imported} from 'node:buffer';
    assert.throws(() => assert.deepEqual(new Set([1]), new Set(['1'])), assert.AssertionError);
    try { assert.equal(1, 2); } catch (error) { console.log((error as Error).message); }
    console.log(util.isDeepStrictEqual([0], [-0]), util.inspect(new Set([1])), Imported === Buffer);
    console.log(new util.TextDecoder().decode(Buffer.from('ü')), Buffer.from('a'));
    const emitter = new EventEmitter();
    void once(emitter, 'vote').then(console.log);
    emitter.emit('vote', 'S1');`,
  'await outside a function': `import sinon from 'sinon';
    import {setTimeout as sleep} from 'node:timers/promises';
    console.log(await sleep(5, 'slept'));
    for await (const one of [1]) console.log(await (one));
    console.log(typeof (await import('#solution/log')).RaftLog);
    const clock = sinon.useFakeTimers();
    setTimeout(() => console.log('rang'), 1e6);
    console.log(await clock.tickAsync(1e6));`,
  'process': `process.nextTick(() => { process.stdout.write('b'); process.exit(0); });
    process.stdout.write('a');
    setTimeout(() => console.log('never'), 1000);`,
};

/** Each fault is in line 2. */
const FAULTS = [
  ['an error', 'throw Object.assign(new Error("no"), {code: 1});', 'Error: no'],
  ['an error in a timer', 'setTimeout(() => { throw new RangeError("late"); });', 'late'],
  ['a rejection', 'void Promise.reject(new Error("lost"));', 'lost'],
  ['an await that never settles', 'await 1; await new Promise(() => {});', 'never finishes'],
  ['a rejected await', 'await Promise.reject(new Error("refused"));', 'refused'],
  ['an await in a plain function', 'function f() { await f(); }', 'only valid in async'],
  ['a package', 'import "lodash";', 'node:timers/promises'],
  ['a syntax error', 'const = 1;', 'TS1134'],
  ['a missing import', 'import "#solution/none";', 'Cannot find module'],
  ['an assertion', 'require("node:assert")(false);', 'AssertionError'],
  ['endless recursion', 'function f(): number { return f() + 1; } f();', 'RangeError'],
  ['an endless loop that prints', 'for (;;) try { for (;;) console.log(1); } catch {}', 'too much'],
  ['endless promises', 'void (async () => { for (;;) await 0; })();', 'without a pause'],
] as const;
const USUAL_FAULTS = FAULTS.filter(([fault]) => /timer|syntax|settles/.test(fault));

const OWN_TESTS = `import {expect} from 'chai';
import sinon from 'sinon';
import {RaftLog} from '#solution/log';
describe('my log', () => {
  it('appends', () => console.log('index', new RaftLog().append({term: 1, command: 'x'})));
  it('is wrong', () => expect(1).to.equal(2));
  it('forgets done', done => {});
  it('throws late', done => void setTimeout(() => { throw new Error('late'); }));
  it('fakes time', done => {
    const clock = sinon.useFakeTimers();
    setTimeout(done, 1e9);
    clock.runAll();
    clock.restore();
  });
  it('is planned');
});`;

const OWN_SCENARIO = `import {expect} from 'chai';
import {lab, scenario, section} from 'flotilla/scenario';
lab(5, 'election', () => section('§5', 'mine', () =>
  scenario('S2 leads', {points: 0, servers: 3}, async ({cluster}) => {
    await cluster.elect('S1');
    expect(cluster.view('S2').state.role).to.equal('leader');
  })));`;

describe('the site\'s Console', () => {
  const places = new BothPlaces(bySize({usual: 'untyped', full: 'whole'}));
  describe('runs a file', () => testFiles(places));
  describe('runs unit tests', () => testUnitTests(places));
  describe('shows the error', () => testErrors(places));
  describe('runs a scenario', () => testScenarios(places));
  describe('beside the labs', () => {
    testPrints(places);
    testLabs(places);
  });
});

async function startFile(student: Student, name: string, text: string): Promise<void> {
  await student.write(name, text);
  await student.page.click('#console-tab');
  await student.press('Run the open file');
}

async function readRun({page}: Student): Promise<{status: string; text: string}> {
  const status = await page.locator('#console-status', {hasNotText: 'Running'}).innerText();
  return {status, text: await page.innerText('#console-run')};
}

function testFiles(places: BothPlaces): void {
  let student: Student;
  before(async () => { student = await places.visitConsole('warm-up', FILES); });

  const programs = Object.entries(PROGRAMS_BY_TOPIC);
  const usual = programs.filter(([topic]) => /modules|await/.test(topic));
  for (const [topic, program] of casesToTest({usual, full: programs})) {
    it(`with the command line's output: ${topic}`, async () => {
      await startFile(student, 'scratch.ts', program);
      const file = path.join(places.subject, 'scratch.ts');
      const {output} = await places.command(['run', file], {...FILES, 'scratch.ts': program});
      expect(await readRun(student)).to.deep.equal({status: 'scratch.ts: Finished', text: output});
    });
  }

  for (const [fault, code, said] of casesToTest({usual: USUAL_FAULTS, full: FAULTS})) {
    it(`and links the line of ${fault}`, async () => {
      await startFile(student, 'scratch.ts', `type Unused = 1;\n${code}\n`);
      const {status, text} = await readRun(student);
      expect(status).to.equal('scratch.ts: Failed');
      expect(text).to.include(said).and.include('scratch.ts:2').and.not.match(/blob:|harness/);
      expect(text.length).to.be.below(10_000);
      await student.press(/^skeleton\/scratch.ts:2/, '#console');
      await student.sees('.cm-activeLine', code);
    });
  }

  it('of tests, with a result for each', async () => {
    await startFile(student, 'tests/log.test.ts', OWN_TESTS);
    const {status, text} = await readRun(student);
    expect(status, text).to.equal('tests/log.test.ts: 2 passed, 3 failed, 1 skipped');
    expect(text).to.include('index 1\npassed my log appends').and.include('never finishes');
    expect(text).to.match(/expected 1 to equal 2\n.*skeleton\/tests\/log.test.ts:6/);
    expect(student.errors).to.deep.equal([]);
  });

  it('and stops one that hangs, while the lab\'s tests go on', async () => {
    await student.page.clock.resume();
    await startFile(student, 'scratch.ts', 'console.log("begun"); /(a+)+b/.test("a".repeat(99));');
    await student.sees('#console-run', 'begun');
    await student.verdict();
    await student.press('Stop', '#console');
    expect((await readRun(student)).status).to.equal('scratch.ts: Stopped');
    expect(student.errors).to.deep.equal([]);
  });
}

function testErrors(places: BothPlaces): void {
  it('of a promise that nobody awaits', async () => {
    const files = {...FILES, ...UNAWAITED_FILES, [UNAWAITED_TESTS]: ''};
    const student = await places.visitConsole('warm-up', files);
    await startFile(student, UNAWAITED_TESTS, UNAWAITED_FILES[UNAWAITED_TESTS]!);
    const {status, text} = await readRun(student);
    expect(status, text).to.equal(`${UNAWAITED_TESTS}: 2 passed, ${UNAWAITED_COUNT} failed`);
    for (const shown of UNAWAITED_SHOWN) expect(text).to.include(shown);
  });
}

function testUnitTests(places: BothPlaces): void {
  let student: Student;
  before(async () => { student = await places.visitConsole('lab-6/end', TIMING_EXAMPLE_FILES); });

  it('from the button below a lab\'s example, which keeps an edited file', async () => {
    await student.press('Save and run tests/timing.test.ts');
    expect((await readRun(student)).status).to.equal('tests/timing.test.ts: 1 passed');
    await student.sees('.cm-content', 'createTiming');
    await student.paste('it("is mine", () => { throw new Error("edited"); });');
    await student.press('Save and run tests/timing.test.ts');
    expect((await readRun(student)).text).to.include('edited');
  });

  it('from a printed command of a step, in each of its forms', async () => {
    const commands = [
      'npm test log step 2', 'npm test -- log --step 3', 'npx flotilla test log --step 4 --watch',
    ];
    const prints = commands.map(command => `console.log('Run (${command}).');`);
    student = await places.visitConsole('warm-up', FILES);
    for (const [position, command] of commands.entries()) {
      await startFile(student, 'scratch.ts', prints.join('\n'));
      await readRun(student);
      await student.press(command);
      await student.sees(`#step-bar [href="#lab-1/${position + 2}"][aria-current="step"]`, '');
    }
  });

  it('of all pages, and with every import from mocha', async () => {
    const texts = [...listUnitExamples().map(({text}) => text), MOCHA_FORMS];
    const files = Object.fromEntries(texts.map((text, n) => [`tests/${n}.test.ts`, text]));
    const imports = texts.map((_, n) => `import './tests/${n}.test';`).join('\n');
    student = await places.visitConsole('warm-up', {...REFERENCE, ...files, 'all.test.ts': ''});
    await startFile(student, 'all.test.ts', imports);
    const {status, text} = await readRun(student);
    const passed = texts.slice(0, -1).join('').match(/^ +it\(/gm)!.length + MOCHA_FORMS_PASSED;
    expect(status, text).to.equal(`all.test.ts: ${passed} passed, ${MOCHA_FORMS_SKIPPED} skipped`);
  });
}

function testPrints(places: BothPlaces): void {
  it('shows each printed line once, also on a dark phone', async () => {
    const vote = `console.log('<i>top</i>');\n${readKitFile('skeleton/warm-up/vote.ts')}`;
    const phone = {viewport: {width: 360, height: 740}, colorScheme: 'dark'} as const;
    const student = await places.visit('warm-up/1', {'warm-up/vote.ts': vote}, phone);
    await student.page.click('#result-switch');
    await student.verdict();
    await student.page.click('#console-tab:has-text("Console (")');
    const lines = await student.page.innerText('#console details pre');
    expect(lines).to.equal(['S1', 'S2', 'S3'].map(id => `${id} · 0 ms  <i>top</i>\n`).join(''));
    expect(await violationsOf(student.page)).to.deep.equal([]);
  });

  it('shows the prints of an added file, which has a tab beside its lab', async () => {
    const vote = readKitFile('skeleton/warm-up/vote.ts');
    const student = await places.visit('warm-up/1', {
      'warm-up/vote.ts': `import '#solution/warm-up/tools';\n${vote}`,
      'warm-up/tools.ts': 'console.log(\'from tools\');\nexport {};', 'unused.ts': '',
    });
    await student.verdict();
    expect(await student.page.locator('#tabs button').allTextContents())
      .to.deep.equal(['warm-up/vote.ts', 'warm-up/tools.ts']);
    await student.page.click('#console-tab');
    expect(await student.page.innerText('#console')).to.include('S1 · 0 ms  from tools');
  });

  it('shows the lines of a student\'s own tests that pass', async () => {
    const tests = `${REFERENCE['tests/log.test.ts']}
      it('prints', () => { for (let n = 0; n < 150; n++) console.log('mine', n); });`;
    const student = await places.visit('lab-1/6', {'log.ts': LOG, 'tests/log.test.ts': tests});
    expect(await student.verdict()).to.not.include('failed');
    await student.page.click('#console-tab');
    expect(await student.page.innerText('#console')).to.match(/mine 0\n[^]*more lines/);
  });
}

function testLabs(places: BothPlaces): void {
  it('runs a failure\'s code, and keeps the earlier scratch file', async () => {
    const log = LOG.replace('?? this.lastIncludedTerm', '?? -77');
    const student = await places.visit('lab-1/2', {'log.ts': log, 'scratch.ts': '// my notes'});
    await student.press('See it yourself');
    expect((await readRun(student)).text).to.include('77').and.include('kept as a version');
    expect(await student.code()).to.include('must be');
    await student.paste('console.log("by the key");');
    await student.page.keyboard.press('Control+Enter');
    await student.sees('#console-run', 'by the key');
    await student.page.click('#saved');
    await student.sees('dialog', 'Before it was replaced');
  });
}

function testScenarios(places: BothPlaces): void {
  let student: Student;
  before(async () => {
    student = await places.visitConsole('warm-up', {...REFERENCE, 'tests/mine.spec.ts': ''});
  });

  it('and shows an error of chai, with its line and its replay', async () => {
    await startFile(student, 'tests/mine.spec.ts', OWN_SCENARIO);
    expect((await readRun(student)).text).to.include('An assertion of the test failed')
      .and.include('skeleton/tests/mine.spec.ts:6').and.include('flotilla replay');
  });

  it('from lab 6\'s page, and replays one that fails', async () => {
    const [scenario] = /import \{lab,[^`]+/.exec(readKitFile('labs/6-timing/README.md'))!;
    await startFile(student, 'tests/mine.spec.ts', scenario);
    expect((await readRun(student)).text).to.include('1 passed, 0 failed');
    await startFile(student, 'tests/mine.spec.ts', scenario.replace('servers: 2', 'servers: 3'));
    expect((await readRun(student)).text).to.include('0 passed, 1 failed');
    await student.press('Watch the run', '#console');
    await student.sees('#dialog-title', 'a crashed leader is replaced');
    await student.press('Close');
    await student.press(/flotilla replay/, '#console');
    expect((await readRun(student)).status).to.equal('Replay: Failed');
  });
}

describe('the editor of a scratch file', () => {
  const places = new BothPlaces();

  it('underlines a wrong type, but no await outside a function and no import()', async () => {
    const student = await places.visit('warm-up', FILES);
    await student.write('scratch.ts',
      'await import("./log");\nfor await (const one of [1]) one.nope;');
    await student.sees('.cm-lintRange-error', 'nope');
    expect(await student.page.locator('.cm-lintRange-error').allInnerTexts()).to.eql(['nope']);
  });
});
