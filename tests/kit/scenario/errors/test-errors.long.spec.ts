/** A test that cannot use its helpers is blamed itself. A student's error stays the student's. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import {ControlFailed} from '../../../../harness/grade/control-result';
import type {Grade} from '../../../../harness/grade/model/grade';
import {revealed} from '../../../../harness/gradebook/reports/feedback';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {EditedKit} from '../../compatibility/manual/edited-kit';
import {useShortGrading} from '../../gradebook/grading/short-grading';
import {useVariables} from '../../variables';

const SPEC = 'tests/1-log/99-ours.spec.ts';
const DIRECT = 'tests/1-log/direct/ours.ts';
const HELPER = 'tests/1-log/direct/our-helper.ts';
const HELPER_TEXT = 'export const countItems = (list: unknown[]) => list.length;';
const GRADE = 'grade-one ada --lab 1 --format json --out ada.json';
const LAST_INDEX = 'get lastIndex(): number {';

function writeDirectTest(kit: EditedKit, body: string): void {
  kit.write(SPEC, `import {lab} from '../../harness/scenario';
    import {directTests} from '../../harness/scenario/direct-tests';
    lab(1, 'log', () => directTests({ours: '§5.3'}));`);
  kit.write(DIRECT, `import {directCase} from '../../../harness/guests/direct/direct-test';
    import {GONE, countItems} from './our-helper';
    const head = {step: 1, name: 'ours', calls: 'log.lastIndex', title: 'ours holds'};
    export const tests = [directCase(head, async run => {
      const log = new (run.load('log').RaftLog)();
      const index = run.act('lastIndex', () => log.lastIndex);
      ${body}
    })];`);
}

function writeScenario(kit: EditedKit, body: string): void {
  kit.write(SPEC, `import {lab, scenario, section} from '../../harness/scenario';
    import {GONE, countItems} from './direct/our-helper';
    lab(1, 'log', () => section('§5.3', 'ours', () =>
      scenario('ours holds', {name: 'ours', points: 1, module: 'log'}, async s => {${body}})));`);
}

/** Returns the exit code and all output, on one line. */
function run(kit: EditedKit, line = 'test 1 --id ours --subject ada'): string {
  const words = ['harness/cli/flotilla.js', ...line.split(' ')];
  const {status, stdout, stderr} =
    spawnSync(process.execPath, words, {cwd: kit.folder, encoding: 'utf8'});
  return `exit ${status} ${stdout}${stderr}`.replace(/\s+/g, ' ').trim();
}

function expectTestBlamed(output: string, place: string): void {
  expect(output).to.include(`The test itself failed in ${place}, so`);
  expect(output).to.match(/^exit 1 /)
    .and.not.match(/Fix first|fix problem|log\.ts|our code threw|lab kit/);
}

describe('an error in a test', () => {
  let kit: EditedKit;
  useShortGrading('ours');
  before(() => { kit = new EditedKit(); });
  beforeEach(() => {
    kit.write(HELPER, HELPER_TEXT);
    kit.write('ada/log.ts', readKitFile('reference/log.ts'));
  });
  after(() => kit.remove());

  describe('while it loads', () => describeLoading(() => kit));
  describe('while it runs', () => describeRunning(() => kit));
  describe('in the commands of the staff', () => describeStaff(() => kit));
  describe('that a student has caused', () => describeStudents(() => kit));
  describe('that the kit has caused', () => describeKits(() => kit));
  describe('without a reference', () => describeNoReference(() => kit));
});

function describeLoading(kit: () => EditedKit): void {
  for (const [file, find, replacement, problem] of [
    [SPEC, '{ours:', '{ourz:', 'ourz.ts'],
    [SPEC, /^/, 'import "#rafts";', '#rafts'],
    [SPEC, /^/, 'import "../../harness/cli/explore-protocol";', '"To upgrade"'],
    [SPEC, /$/, 'lab(;', 'error TS'],
    [DIRECT, /$/, 'lab(;', 'ours.ts'],
  ] as const) {
    it(`names the test if ${file} has ${replacement}`, () => {
      writeDirectTest(kit(), '');
      kit().replace(file, find, replacement);
      expect(run(kit())).to.include(`the test file ${SPEC} cannot be loaded`)
        .and.include(problem).and.match(/^exit 2 /);
    });
  }

  it('names the helper that imports a missing file', () => {
    writeScenario(kit(), 'countItems([]);');
    kit().write(HELPER, `import './gone'; ${HELPER_TEXT}`);
    expect(run(kit())).to.include(`${HELPER}: Cannot find module './gone'`).and.match(/^exit 2 /);
  });

  it('grades nobody', () => {
    kit().write(SPEC, 'import "./gone";');
    expect(run(kit(), GRADE.replace('json', 'gradescope')))
      .to.include(`the test file ${SPEC} cannot be loaded: Cannot find module`)
      .and.match(/^exit 3 /);
    expect(kit().read('ada.json')).to.include('a test does not work').and.not.match(/-ours|gone/);
  });
}

function describeRunning(kit: () => EditedKit): void {
  it('names a missing name, although using it throws nothing', () => {
    writeDirectTest(kit(), 'run.expect("lastIndex", index, GONE);');
    const output = run(kit());
    expectTestBlamed(output, DIRECT);
    expect(output).to.include(`${DIRECT} imports GONE, which './our-helper' does not export`);
  });

  it('lets a test pass whose missing name does no harm', () => {
    writeScenario(kit(), 'countItems(GONE ?? []);');
    expect(run(kit())).to.match(/^exit 0 /);
  });

  it('is a wrong script\'s, and the grader does not blame the machine', () => {
    writeScenario(kit(), 'await s.object.run([{get: "lastIndex", on: "lg"}]);');
    const output = run(kit());
    expectTestBlamed(output, SPEC);
    expect(new ControlFailed(output).message).to.match(/^a test does not work: /);
  });

  for (const body of [
    'await run.wait(1); run.gone();',
    'require("./gone");',
    'require("node:fs");',
    'run.load("logg");',
    'log.appendEntries(0, 0);',
  ]) {
    it(`is the direct test's: ${body}`, () => {
      writeDirectTest(kit(), body);
      expectTestBlamed(run(kit()), DIRECT);
    });
  }
}

function describeStaff(kit: () => EditedKit): void {
  it('is the scenario\'s, at home and in the grader', () => {
    writeScenario(kit(), 'countItems();');
    expectTestBlamed(run(kit()), `${SPEC}:4`);
    const output = run(kit(), GRADE);
    expect(output).to.include(`Error of the grader: 1-ours: The test itself failed in ${SPEC}:4`);
    const grade = JSON.parse(kit().read('ada.json')) as Grade;
    const [lab] = grade.labs;
    expect(lab!.scenarios[0]).to.include({cause: 'grader'});
    expect(lab).to.not.have.property('fixFirst');

    const scenarios = [{...lab!.scenarios[0]!, isHidden: true}];
    const told = revealed({...grade, labs: [{...lab!, scenarios}]});
    expect(JSON.stringify(told), 'if it were hidden').to.not.match(/99-ours|Cannot read/);
  });

  it('keeps a direct test off the site', () => {
    writeDirectTest(kit(), 'run.expect("lastIndex", index, 7);');
    expect(run(kit(), 'site ../site --labs 1')).to.include(`fails a test in ${DIRECT}`);
    expect(fs.existsSync(kit().at('../site'))).to.equal(false);
  });
}

function describeKits(kit: () => EditedKit): void {
  // A short grading has no control.
  useVariables({NODE_OPTIONS: ''});
  afterEach(() => kit().write('reference/log.ts', readKitFile('reference/log.ts')));

  it('keeps its line in the reference', () => {
    writeDirectTest(kit(), '');
    kit().replace('reference/log.ts', LAST_INDEX, '$& throw new Error("a slip");');
    expect(run(kit(), 'test 1 --id ours')).to.match(/reference\/log\.ts:\d+/)
      .and.not.include('The test itself');
  });

  it('stays the kit\'s if a built-in function throws in the harness', () => {
    const script = '[{construct: "RaftLog", as: "log"}, {get: "lastIndex", on: "log"}]';
    kit().write('harness/world/faulty.ts', 'export const add = () => [].reduce(sum => sum);');
    writeScenario(kit(), `if ((await s.object.run(${script}))[1].value === 7) ` +
      'require("../../harness/world/faulty").add();');
    kit().replace('ada/log.ts', LAST_INDEX, '$& return 7;');
    expect(run(kit())).to.include('This is a bug in the lab kit');
  });

  it('leaves a correct submission ungraded, if the test is in the kit\'s own folder', () => {
    writeScenario(kit(), 'if (s.seed === 2) countItems();');
    kit().replace(SPEC, 'points: 1,', '$& seeds: [1, 2],');
    expect(run(kit(), GRADE.replace('json', 'gradescope'))).to.include(SPEC).and.match(/^exit 3 /);
    // Students read this file, and the test could be a hidden one.
    expect(kit().read('ada.json')).to.include('a test does not work').and.not.include('-ours');
  });
}

function describeNoReference(kit: () => EditedKit): void {
  before(() => fs.renameSync(kit().at('reference'), kit().at('put-aside')));
  after(() => fs.renameSync(kit().at('put-aside'), kit().at('reference')));

  it('is blamed on nobody, if a helper is missing', () => {
    writeDirectTest(kit(), 'GONE();');
    expect(run(kit())).to.include(`cannot tell whether the mistake is in your code or in ${DIRECT}`)
      .and.not.match(/Suspects|Guesses|Fix first|our code threw|The test itself|lab kit/);
  });

  it('keeps its suspect beside a doubt, if a student\'s value may be the cause', () => {
    writeDirectTest(kit(), 'index.toFixed();');
    kit().replace('ada/log.ts', LAST_INDEX, '$& return null as never;');
    expect(run(kit())).to.include(`the mistake could also be in ${DIRECT}`)
      .and.match(/(Suspects|Guesses|Fix first): lastIndex/);
  });
}

function describeStudents(kit: () => EditedKit): void {
  it('is left open, and flagged by the grader: a value that makes a scenario throw', () => {
    const script = '[{construct: "RaftLog", as: "log"}, {get: "lastIndex", on: "log"}]';
    writeScenario(kit(), `(await s.object.run(${script}))[1].value.toFixed();`);
    kit().replace('ada/log.ts', LAST_INDEX, '$& return undefined as never;');
    expect(run(kit())).to.include(`in your code or in ${SPEC}:4 — the test passes`)
      .and.not.match(/The test itself|author|lab kit/);
    expect(run(kit(), GRADE)).to.include('Error of the grader: 1-ours: The kit cannot tell');
  });

  const stack = `Error\\n    at /${DIRECT}:1:1`;
  const forged = `Object.assign(new Error('cannot load ${HELPER}'), {stack: '${stack}'})`;
  for (const [mistake, find, replacement] of [
    ['a missing export', 'export class RaftLog', 'class RaftLog'],
    ['a value that makes the test throw', LAST_INDEX, '$& return null as never;'],
    ['an error that looks like the test\'s', LAST_INDEX, `$& throw ${forged};`],
  ] as const) {
    it(`stays theirs: ${mistake}`, () => {
      writeDirectTest(kit(), 'index.toFixed();');
      kit().replace('ada/log.ts', find, replacement);
      expect(run(kit())).to.match(/^exit 1 .*(our code threw|does not export)/)
        .and.not.include('The test itself');
    });
  }
}
