/** The site's worker runs the kit's own tests, with the verdicts, traces and reports of Node.js. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../../harness/host/register.js';
import {listKitFiles, toKitPath} from '../../../../../harness/parts/kit-files';
import {scenariosOf} from '../../../../../harness/runner/own-scenarios';
import {findAllNamed, findLab} from '../../../../../harness/scenario/labs';
import {registry} from '../../../../../harness/scenario/registry';
import {
  bundleWorker, usesNodeGlobal,
} from '../../../../../harness/extras/site/engine/bundle-worker';
import type {StudentFiles} from '../../../../../harness/extras/site/engine/messages';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {bySize, casesToTest, testCases} from '../../../full-size';
import {expectNoneToMatch} from '../../../kit-paths';
import {isThere, launch, skipWithoutBrowser} from '../../../gradebook/reports/html/browser';
import {allMutants, compileAll, layOver} from '../../../mutants/lay-over';
import {skipBecause} from '../../../skip';
import {hasFirefox, launchFirefox} from './firefox';
import type {PlainBrowser} from './firefox';
import {digestRuns} from './run-digests';
import type {DigestOrder, RunDigest} from './run-digests';
import {hasWebKit, launchWebKit, NEEDS_WEBKIT} from './webkit';
import {REFERENCE, WorkerPage, buildWorker} from './worker-page';
import type {BuiltWorker} from './worker-page';

const LABS = ['warm-up', '1', '2', '3', '4', '5', '6', '7a', '7b', '7c', '7d'];
/** These labs' tests provoke errors, whose frames are then in the trace. */
const LABS_WITH_ERRORS = ['1', '2', '7b'];
/** The usual run compares one in so many of each lab's tests. */
const TEST_STRIDE = 12;
const SUBJECT = {name: 'skeleton', folder: path.join(root, 'reference')};
const ONE_ELECTION = {kind: 'test', lab: 'warm-up', testId: 'two-leaders'} as const;
const VOTE = 'warm-up/vote.ts';

const courseTest = (name: string, head: string): string => `${head}
import {lab, scenario, section} from 'flotilla/scenario';
lab(4, 'commit', () => section('§5.3', 'of the course', () => {
  scenario('${name}', {points: 1, name: '${name}', servers: 3}, async () => void given);
}));`;

const COURSE_TESTS = {
  'tests/course/4-commit/a.spec.ts': courseTest('portable',
    'import {expect} from "chai"; const given = expect(1).to.equal(1);'),
  'tests/course/4-commit/b.spec.ts': courseTest('module', 'import given from "node:fs";'),
  'tests/course/4-commit/c.spec.ts': courseTest('global', 'const given = process.pid;'),
};

/** Adds a first line to the warm-up's handler. */
function withLine(code: string): {readonly files: StudentFiles; readonly place: string} {
  const lines = REFERENCE[VOTE]!.split('\n');
  const position = lines.findIndex(line => line.includes('function onVoteForMe')) + 1;
  const files = {[VOTE]: lines.toSpliced(position, 0, code).join('\n')};
  return {files, place: `skeleton/${VOTE}:${position + 1}`};
}

function withEdit(file: string, find: RegExp, replacement: string): StudentFiles {
  expect(REFERENCE[file]).to.match(find);
  return {...REFERENCE, [file]: REFERENCE[file]!.replace(find, replacement)};
}

const forgetfulVoter = () => withEdit('election.ts', /[\w.]*votedFor = [\w.]*candidateId;/, '');

interface Shared {
  built: BuiltWorker;
  worker: WorkerPage;
}

describe('the site\'s worker', () => {
  const shared = {} as Shared;
  before(async () => {
    shared.built = await buildWorker(undefined, COURSE_TESTS);
    const packages = path.join(shared.built.copy, 'node_modules');
    fs.symlinkSync(path.join(root, 'node_modules'), packages, 'junction');
  });
  after(() => removeFolder(shared.built.copy));

  describe('as a bundle', () => testBundle(shared));

  testCases({usual: ['Chromium'], full: ['Chromium', 'Firefox', 'WebKit']}, name => {
    describe(`in ${name}`, () => {
      let browser: PlainBrowser | undefined;
      before(async function open() {
        browser = await launchOrSkip(name, this);
        shared.worker = await WorkerPage.open(browser, shared.built);
      });
      after(() => browser?.close());

      describe('has the runs of Node.js', () => testRuns(shared, name));
      describe('names the line', () => testPlaces(shared));
      describe('runs tests', () => testTests(shared));
      describe('takes other tasks', () => testOtherTasks(shared));
      describe('in a failing step', () => testEarlyExplanation(shared));
      describe('needs no other lab for the warm-up', () => testWarmUpAlone(shared));
      describe('prints the terminal\'s report', () => testReports(shared));
    });
  });
});

function launchOrSkip(name: string, context: Mocha.Context): Promise<PlainBrowser> {
  if (name === 'WebKit') return hasWebKit ? launchWebKit() : skipBecause(context, NEEDS_WEBKIT);
  if (name === 'Firefox') {
    return hasFirefox ? launchFirefox() : skipBecause(context, 'needs Firefox');
  }
  if (!isThere) skipWithoutBrowser(context);
  return launch();
}

function testBundle(shared: Shared): void {
  it('takes only the engine, the commentary and packages from outside the copy', () => {
    const {inputs, copy, engine, labs} = shared.built;
    const scripts = engine + labs;
    const outside = inputs.filter(file => !file.startsWith(copy)).map(toKitPath);
    const allowed = /node_modules\/|\/site\/engine\/|^harness\/tutor\/player\/commentary\//;
    expect(outside.filter(file => !allowed.test(file))).to.deep.equal([]);
    expect([path.basename(copy), root].filter(place => scripts.includes(place))).to.deep.equal([]);
  });

  it('lacks the code for an editor and for a terminal\'s last screen', () => {
    const stemOf = (file: string): string => path.basename(file, '.ts');
    const names = shared.built.inputs.map(stemOf);
    expect(names).to.include('lab-report');
    expectNoneToMatch(names, /screen|^(short-ending|editor-report|problem-marker)$/,
      listKitFiles('harness/feedback').map(stemOf));
  });

  it('uses no global of Node.js', async () => {
    for (const file of shared.built.inputs.filter(input => input.endsWith('.ts'))) {
      expect(await usesNodeGlobal(file), file).to.equal(false);
    }
  });

  it('fakes no module of Node.js', async () => {
    const names = ['node:buffer', 'node:crypto', 'node:fs', 'node:path', 'node:util', 'node:vm'];
    const entry = path.join(shared.built.copy, 'harness/host/uses-modules.ts');
    fs.writeFileSync(entry, names.map(name => `import '${name}';`).join('\n'));
    const refusal = await bundleWorker(shared.built.copy, entry).catch((error: unknown) => error);
    const {errors = []} = refusal as {errors?: {text: string}[]};
    expect(errors.map(({text}) => /"(.*)"/.exec(text)?.[1])).to.have.members(names);
  });
}

function sampleTestNames(lab: string): readonly string[] {
  return scenariosOf([], {named: findAllNamed([lab]), subject: SUBJECT})
    .filter((_, position) => position % TEST_STRIDE === 0)
    .map(test => test.name);
}

function testRuns(shared: Shared, browserName: string): void {
  const isV8 = browserName === 'Chromium';
  const ofKit = (runs: readonly RunDigest[]) => runs.filter(({run}) => !run.startsWith('course-'));
  // Firefox and WebKit have other words for their errors, and leave out the classes of methods.
  const withoutTexts = (runs: readonly RunDigest[]) =>
    runs.map(run => (isV8 ? run : {...run, claim: '', trace: ''}));

  for (const lab of LABS) {
    it(`for the reference in ${lab}`, async () => {
      const order = bySize<DigestOrder>({
        usual: {lab, seedCount: 1, names: sampleTestNames(lab)},
        full: {lab, seedCount: 3},
      });
      const expected = await digestRuns(order, SUBJECT);
      expect([...new Set(expected.map(({verdict}) => verdict))]).to.deep.equal(['passed']);
      const found = ofKit(await shared.worker.digests(order, REFERENCE));
      expect(withoutTexts(found)).to.deep.equal(withoutTexts(expected));
      if (!LABS_WITH_ERRORS.includes(lab)) expect(found).to.deep.equal(expected);
    });
  }

  for (const lab of casesToTest({usual: ['1', '5'], full: ['1', '2', '3', '4', '5', '6', '7']})) {
    it(`for mutants of lab ${lab}`, async () => {
      const names = registry.scenariosOf(findLab(lab))
        .filter(test => !test.options.needsNode).map(test => test.name);
      const all = allMutants()
        .filter(mutant => mutant.lab === Number(lab) && names.includes(mutant.caughtBy[0]!));
      const stride = Math.ceil(all.length / bySize({usual: 2, full: 25}));
      const sample = all.filter((_, position) => position % stride === 0);
      compileAll(sample);
      for (const mutant of sample) {
        const subject = layOver(mutant);
        const text = fs.readFileSync(subject.overlay![mutant.file]!, 'utf8');
        const order = {lab, seedCount: 1000, names: mutant.caughtBy.slice(0, 1)};
        const found = await shared.worker.digests(order, {...REFERENCE, [mutant.file]: text});
        const expected = await digestRuns(order, subject);
        expect(expected, mutant.id).not.to.deep.equal([]);
        // WebKit's stack is deeper, so a recursion that ends may fit there.
        const hasOverflowed = expected.some(({claim}) => claim.includes('Maximum call stack'));
        if (browserName === 'WebKit' && hasOverflowed) continue;
        expect(withoutTexts(found), mutant.id).to.deep.equal(withoutTexts(expected));
      }
    });
  }
}

function testPlaces(shared: Shared): void {
  const rows = [
    ['an endless loop', 'while (true) {}', /does not end/],
    ['endless promises', '(async () => { for (;;) await 1; })();', /does not end/],
    ['an endless recursion', 'const deep = (): number => 1 + deep(); deep();', /stack|recursion/],
    ['a thrown error', 'JSON.parse("null").field;', /threw TypeError/],
    ['a last call', 'return JSON.parse("{");', /threw SyntaxError/],
    ['a recursion of last calls', 'const on = (): void => on(); return on();', /stack|recursion/],
    ['a rejection', 'void Promise.reject(new Error("lost"));', /rejected with Error: lost/],
    ['a syntax error', 'const = 1;', /cannot load/],
    ['a global of the worker', 'postMessage(1);', /uses `postMessage`/],
    ['an inherited global', 'self.name;', /uses `self`/],
    ['a module of Node.js', 'require("node:fs");', /imports .node:fs./],
  ] as const;
  for (const [title, code, claim] of rows) {
    it(`of ${title}`, async () => {
      const {files, place} = withLine(code);
      const {tests} = await shared.worker.ask(ONE_ELECTION, files);
      expect(tests[0]?.claim).to.match(claim).and.to.include(place);
    });
  }

  it('of a todo()', async () => {
    const {files, place} = withLine('return require("#raft").todo(1, "onVoteForMe");');
    const {text, tests} = await shared.worker.ask(ONE_ELECTION, files);
    expect(tests[0]?.verdict).to.equal('not written');
    expect(text).to.include(place);
  });
}

function testTests(shared: Shared): void {
  it('and shows the same test before and after a fix', async () => {
    const wrong = await shared.worker.ask({kind: 'test', lab: 'warm-up'}, {});
    const fixed = await shared.worker.ask({kind: 'test', lab: 'warm-up'}, REFERENCE);
    expect([wrong.done?.hasPassed, fixed.done?.hasPassed]).to.deep.equal([false, true]);
    expect(wrong.text).to.include(wrong.picture!.claim);
    expect(fixed.picture).to.include({title: wrong.picture!.title}).and.not.have.property('claim');
  });

  it('but names one that weighs memory as not run', async () => {
    const {tests, text, done} =
      await shared.worker.ask({kind: 'test', lab: '6', testId: 'read-forgotten'}, REFERENCE);
    expect(tests[0]).to.include({verdict: 'not run', needsNode: true});
    expect(text).to.include(tests[0]!.title).and.to.match(/\n0 passed/);
    expect(done?.hasPassed).to.equal(false);
  });

  it('of a course, unless they use Node.js', async () => {
    const {tests} =
      await shared.worker.ask({kind: 'test', lab: '4', grep: 'of the course'}, REFERENCE);
    expect(tests.map(({name, verdict}) => `${name} ${verdict}`)).to.deep
      .equal(['course-portable passed', 'course-module not run', 'course-global not run']);
  });

  it('that a student has written with sinon', async () => {
    const files = withEdit('tests/log.test.ts', /$/, `import * as fakes from 'sinon';
      it('ticks', () => {
        const clock = fakes.useFakeTimers();
        setTimeout(() => { throw new Error('rang at ' + Date.now()); }, 50);
        try { clock.tick(50); } finally { clock.restore(); }
      });`);
    const {text} = await shared.worker.ask({kind: 'test', lab: '1', grep: 'your tests'}, files);
    expect(text).to.include('rang at 50');
  });

  it('and drops a run that a later one overtakes', async () => {
    const [first, second] =
      await shared.worker.interrupt({kind: 'test', lab: '7c'}, ONE_ELECTION, REFERENCE);
    expect(first?.kind).to.equal('overtaken');
    expect(second).to.include({kind: 'done', hasPassed: true});
  });
}

function testOtherTasks(shared: Shared): void {
  it('replays a run with its prints', async () => {
    const {files} = withLine(`console.log(new Error("printed"));
      console.log("%d votes", 2, new Set(["S1"]), Buffer.from("a")[0]);`);
    const {tests} = await shared.worker.ask(ONE_ELECTION, files);
    const replay = await shared.worker.ask({kind: 'replay', token: tests[0]!.token!}, files);
    expect(replay.text).to.include('2 votes').and.to.include('Error: printed');
    expect(JSON.stringify(replay.picture)).to.include('2 votes Set(1) { \'S1\' } 97');
  });

  it('gives a box the offsets and the error codes of Node.js', async () => {
    const {files} = withLine(`console.log("offset", Buffer.concat([Buffer.from([1])]).byteOffset);
      try { new TextDecoder("utf-8", {fatal: true}).decode(new Uint8Array([255])); }
      catch (error) { console.log((error as {code?: string}).code); }`);
    const {tests} = await shared.worker.ask(ONE_ELECTION, files);
    const replay = await shared.worker.ask({kind: 'replay', token: tests[0]!.token!}, files);
    expect(replay.text).to.include('offset 8').and.include('ERR_ENCODING_INVALID_ENCODED_DATA');
  });

  it('plays a lecture on the student\'s code', async () => {
    const lecture = {kind: 'lecture', name: 'split-vote'} as const;
    expect((await shared.worker.ask(lecture, REFERENCE)).done?.hasPassed).to.equal(true);
    expect((await shared.worker.ask(lecture, forgetfulVoter())).picture?.claim).to.match(/vote/);
    expect((await shared.worker.ask(lecture, {})).last.kind).to.equal('refused');
  });

  it('follows an import into a later lab\'s file', async () => {
    const files = {
      ...withEdit('log.ts', /$/, 'import * as later from "#solution/terms"; later.ring();'),
      'terms.ts': 'export function ring(): void { throw new Error("rang " + 2 * 21); }',
    };
    const {text} = await shared.worker.ask({kind: 'test', lab: '1', grep: 'append'}, files);
    expect(text).to.include('rang 42');
  });

  it('refuses an unknown lab, and a file outside skeleton/', async () => {
    expect((await shared.worker.ask({kind: 'test', lab: '99'}, {})).last.kind).to.equal('refused');
    expect((await shared.worker.ask(ONE_ELECTION, {'../a.ts': ''})).last.kind).to.equal('refused');
  });

  it('knows the progress from stored records', async () => {
    const {done} = await shared.worker.ask({kind: 'test', lab: 'warm-up'}, REFERENCE);
    await shared.worker.restart();
    const firstStep = {kind: 'test', lab: 'warm-up', step: 1} as const;
    const later = await shared.worker.ask(firstStep, REFERENCE, {records: done!.records});
    const recorded = later.done!.records!['warm-up']!.tests;
    expect(recorded.length).to.be.above(later.tests.length);
    expect(recorded.filter(test => test.verdict !== 'passed')).to.deep.equal([]);
  });
}

function testEarlyExplanation(shared: Shared): void {
  it('explains a step once, before the verdicts of its cluster\'s tests', async () => {
    const commit = REFERENCE['commit.ts']!.replace('=== state.currentTerm', '< state.currentTerm');
    const {kinds} = await shared.worker
      .ask({kind: 'test', lab: '4', step: 3}, {...REFERENCE, 'commit.ts': commit});
    expect(kinds.filter(kind => /^(verdict|explanation|problems)$/.test(kind)).join(' '))
      .to.match(/^(verdict )+explanation (verdict )+problems$/);
  });
}

function testWarmUpAlone(shared: Shared): void {
  const rows = [
    ['as it is given', {}, []],
    ['with a throw', withLine('JSON.parse("null").field;').files, ['transpiler']],
    ['once it is solved', {[VOTE]: REFERENCE[VOTE]!}, ['transpiler']],
  ] as const;
  for (const [title, files, additions] of casesToTest({usual: rows.slice(0, 1), full: rows})) {
    it(title, async () => {
      const test = async (): Promise<object> => {
        const {text, tests, picture, done} =
          await shared.worker.ask({kind: 'test', lab: 'warm-up'}, files);
        return {text: text.replace(/Took .*/, ''), tests, picture, records: done!.records};
      };
      await shared.worker.restart(additions);
      const alone = await test();
      await shared.worker.restart();
      expect(alone).to.deep.equal(await test());
    });
  }
}

async function expectSameReport(
  shared: Shared, choice: {readonly lab: string; readonly grep?: string}, files: StudentFiles,
): Promise<string> {
  const {built: {copy}, worker} = shared;
  for (const [name, text] of Object.entries(files)) {
    const file = path.join(copy, 'skeleton', name);
    if (fs.existsSync(file)) fs.writeFileSync(file, text);
  }
  removeFolder(path.join(copy, 'build'));
  const env = {...process.env, CI: '', NO_COLOR: '', FORCE_COLOR: ''};
  const words = ['harness/cli/flotilla.js', 'test', choice.lab];
  if (choice.grep !== undefined) words.push('--grep', choice.grep);
  const {stdout} = spawnSync(process.execPath, words, {cwd: copy, env, encoding: 'utf8'});
  await worker.restart();
  const {text} = await worker.ask({kind: 'test', ...choice}, files);
  // Only a terminal must say how to open a picture, because the site shows it.
  const advice = /;\s+open\s+it\s+in\s+a\s+browser/g;
  expect(stdout.match(advice)?.length).to.equal(text.match(/^ *Picture /gm)?.length);
  expect(text.replace(/Took .*/, '')).to.equal(stdout.replace(/Took .*/, '').replace(advice, ''));
  return text;
}

function testReports(shared: Shared): void {
  it('with a short run that replays, and the function to fix', async () => {
    const text = await expectSameReport(shared, {lab: '5', grep: 'random'}, forgetfulVoter());
    expect(text).to.include('Suspects:  handleRequestVote');
    const [token] = /traces\/\S+\.story/.exec(text)!;
    const {done} = await shared.worker.ask({kind: 'replay', token}, forgetfulVoter());
    expect(done?.hasPassed).to.equal(false);
  });

  it('for a whole lab that fails', async () => {
    const generousVoter = withLine('server.votedFor = null;').files;
    const {lab, files, suspect} = bySize({
      usual: {
        lab: 'warm-up', files: generousVoter, suspect: /(Suspects|Guesses|Fix first): +onVoteForMe/,
      },
      full: {lab: '5', files: forgetfulVoter(), suspect: /Suspects: {2}handleRequestVote/},
    });
    expect(await expectSameReport(shared, {lab}, {...REFERENCE, ...files})).to.match(suspect);
  });

  it('for a lab that passes', async () => {
    // Only a terminal runs a lab's example of a unit test together with the lab.
    fs.rmSync(path.join(shared.built.copy, 'tests/1-log/append.test.ts'), {force: true});
    await expectSameReport(shared, {lab: '1'}, REFERENCE);
  });
}
