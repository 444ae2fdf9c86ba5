/** A test that cannot use its helpers is blamed itself. A student's error stays the student's. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import type {Grade} from '../../../harness/instructor/points/grade';
import {EditedKit} from '../compatibility/manual/edited-kit';
import {useShortGrading} from '../grade/run/short-grading';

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
      scenario('ours holds', {name: 'ours', points: 1, module: 'log'}, async () => {${body}})));`);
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
  expect(output).to.match(/^exit 1 /).and.not.match(/Fix first|log\.ts|our code threw|lab kit/);
}

describe('an error in a test', () => {
  let kit: EditedKit;
  useShortGrading('ours');
  before(() => { kit = new EditedKit(); });
  beforeEach(() => {
    kit.write(HELPER, HELPER_TEXT);
    kit.write('ada/log.ts', kit.read('reference/log.ts'));
  });
  after(() => kit.remove());

  describe('while it loads', () => describeLoading(() => kit));
  describe('while it runs', () => describeRunning(() => kit));
  describe('that a student has caused', () => describeStudents(() => kit));
});

function describeLoading(kit: () => EditedKit): void {
  it('names a missing name, although using it would throw nothing', () => {
    writeDirectTest(kit(), 'run.expect("lastIndex", index, GONE);');
    expect(run(kit()))
      .to.include(`${DIRECT}: it imports GONE, which './our-helper' does not export`)
      .and.match(/^exit 2 /);
  });

  it('names the helper that imports a missing file', () => {
    writeScenario(kit(), 'countItems([]);');
    kit().write(HELPER, `import './gone'; ${HELPER_TEXT}`);
    expect(run(kit())).to.include(`${HELPER}: Cannot find module './gone'`).and.match(/^exit 2 /);
  });

  it('grades nobody', () => {
    writeScenario(kit(), 'GONE();');
    expect(run(kit(), GRADE))
      .to.include(`the test file ${SPEC} cannot be loaded: it imports GONE`)
      .and.match(/^exit 3 /);
  });
}

function describeRunning(kit: () => EditedKit): void {
  for (const body of ['countItems();', 'await run.wait(1); run.gone();', 'require("./gone");']) {
    it(`is the direct test's: ${body}`, () => {
      writeDirectTest(kit(), body);
      expectTestBlamed(run(kit()), DIRECT);
    });
  }

  it('is the scenario\'s, at home and in the grader', () => {
    writeScenario(kit(), 'countItems();');
    expectTestBlamed(run(kit()), `${SPEC}:4`);
    const output = run(kit(), GRADE);
    expect(output).to.include(`Error of the grader: 1-ours: The test itself failed in ${SPEC}:4`);
    const {labs: [lab]} = JSON.parse(kit().read('ada.json')) as Grade;
    expect(lab!.scenarios[0]).to.include({cause: 'grader'});
    expect(lab).to.not.have.property('fixFirst');
  });

  it('keeps a direct test off the site', () => {
    writeDirectTest(kit(), 'countItems();');
    expect(run(kit(), 'site ../site --labs 1')).to.include(`the test in ${DIRECT} has an error`);
    expect(fs.existsSync(kit().at('../site'))).to.equal(false);
  });
}

function describeStudents(kit: () => EditedKit): void {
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
