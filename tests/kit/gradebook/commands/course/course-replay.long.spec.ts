/** `course replay` shows what the real grader saw, and runs students' code only in the sandbox. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {InProcessHost} from '../../../../../harness/host/in-process-host';
import {root} from '../../../../../harness/host/register.js';
import {gradeCourse} from '../../../../../harness/gradebook/commands/course/course-grade';
import {replayInCourse} from '../../../../../harness/gradebook/commands/course/course-replay';
import {replayInResults} from '../../../../../harness/gradebook/commands/grade/grade-replay';
import type {ReplayRequest} from '../../../../../harness/gradebook/commands/student-replay';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {gradeClass} from '../../../../../harness/gradebook/grading/grade-class';
import {DEFAULT_POLICY} from '../../../../../harness/grade/model/policy';
import {staffReplayCommand} from '../../../../../harness/gradebook/reports/staff-replay';
import {findLab} from '../../../../../harness/scenario/labs';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {edit, flotilla} from '../../../cli/run-flotilla';
import {shortGrading} from '../../grading/short-grading';
import {skipBecause} from '../../../skip';
import {printedBy, TrialCourse} from '../../trials/trial-course';

const engine = require('../../../../../harness/grade/engine/grade-submission') as
  typeof import('../../../../../harness/grade/engine/grade-submission');
const runChecks = require('../../../../../harness/gradebook/commands/run-checks') as
  typeof import('../../../../../harness/gradebook/commands/run-checks');

const OWN_TEST = `import {hiddenLab, scenario, section} from 'flotilla/scenario';
import {LogScript} from '../../1-log/log-script';
hiddenLab(1, 'log', () => section('§5.3', 'ours', () =>
  scenario('two entries stay', {name: 'two', points: 1, module: 'log'}, async scene => {
    await new LogScript(scene.object).start('1 1').holds('1 1').run();
  })));`;

interface Replayed {
  readonly code: number;
  readonly said: string;
}

describe('course replay', () => {
  let trial: TrialCourse;
  before(() => {
    trial = new TrialCourse({
      seeds: 1, hiddenSeeds: {count: 1}, languages: {python: {}}, gradebook: {},
      labs: {1: {points: 10}, 2: {points: 0}, 3: {points: 10}, 12: {points: 10}},
    });
    trial.write('course/tests/hidden/1-log/ours.spec.ts', OWN_TEST);
  });
  after(() => trial.remove());
  afterEach(() => sinon.restore());

  function submit(folder: string, files: readonly string[], from = 'reference'): string {
    for (const file of files) {
      trial.write(`${folder}/${file}`, fs.readFileSync(path.join(root, from, file)));
    }
    return trial.at(folder);
  }

  /** The real grader runs only these tests, to save time. */
  function grade(lab: number, scenarios: readonly string[]): Promise<string> {
    const download = trial.at(`lab${lab}`);
    const request = {labs: String(lab), download, anyway: true, fileTimes: true, jobs: '1'};
    return printedBy(() => gradeCourse(trial.open(), request,
      ({submissions, run}) => gradeClass(submissions, {...run, scenarios})));
  }

  /** Leaves out types, confirming, and the reference's run, which own-tests.long.spec.ts tries. */
  function gradeBriefly(lab: number, scenarios: readonly string[]): Promise<string> {
    sinon.replace(runChecks, 'checkRun', () => Promise.resolve([]));
    sinon.replace(process, 'env', {...process.env, ...shortGrading(...scenarios)});
    return grade(lab, scenarios).finally(() => sinon.restore());
  }

  async function replay(request: ReplayRequest): Promise<Replayed> {
    const inThisProcess = sinon.spy(InProcessHost.prototype, 'newBox');
    const journal = trial.read('results/journal.jsonl');
    let code = -1;
    const said = await printedBy(async () => {
      code = await replayInCourse(trial.open(), {plain: true, ...request});
    });
    expect(inThisProcess.callCount, 'boxes outside the sandbox').to.equal(0);
    inThisProcess.restore();
    expect(trial.read('results/journal.jsonl')).to.equal(journal);
    return {code, said: said.replaceAll(/\s+/g, ' ')};
  }

  /** Returns the words of the staff page's command for a test that did not pass. */
  function wordsFor(id: string, lab: number, test: string): readonly string[] {
    const own = currentGrades(trial.open()).grades.find(({student}) => student?.id === id)!;
    const graded = own.labs.find(other => other.lab === lab)!;
    const failure = graded.scenarios.find(({name}) => name === test)!;
    expect(failure.verdict).to.not.equal('passed');
    return staffReplayCommand(own, graded, failure).split(' ').slice(2);
  }

  function replayAsOnPage(id: string, lab: number, test: string): Promise<Replayed> {
    const [student, token] = wordsFor(id, lab, test).slice(2);
    return replay({student: student!, token});
  }

  describe('in lab 1', () => {
    before(async () => {
      const files = ['log.ts', 'tests/log.test.ts'];
      edit(submit('lab1/s100', ['log.ts']), 'log.ts', 'if (added.length === 0) return true;', '');
      edit(submit('lab1/s101', files), 'log.ts', 'export class', 'export const = class');
      edit(submit('lab1/s102', ['log.ts']), 'log.ts', 'this.entries.push(frozenCopy(entry));', '');
      submit('lab1/s103', files);
      submit('lab1/s104', ['log.ts']);
      trial.write('lab1/s104/tests/log.test.ts', 'it(\'checks nothing\', () => {});\n');
      await gradeBriefly(1, ['late-2', 'course-two', 'own-tests']);
    });

    it('fails with the command of the staff page, which plain replay points to', () => {
      const words = wordsFor('s100', 1, 'late-2');
      const {code, out} = flotilla(words, {}, trial.folder);
      expect(code).to.equal(1);
      expect(out).to.include('Subject: Ada Lovelace (s100), lab 1')
        .and.include('RaftLog lost entries').and.include(`Replay  npx flotilla ${words.join(' ')}`)
        .and.not.include('differs');
      const plain = flotilla(['replay', words.at(-1)!], {}, trial.folder);
      expect(plain.out).to.match(/ran the reference.*\nnpx flotilla course replay STUDENT 1-.*\n$/);
    });

    it('replays the first problem, here of a file that does not load', async () => {
      const {code, said} = await replay({student: 'ben'});
      expect(code).to.equal(1);
      expect(said).to.include('cannot load skeleton/log.ts');
    });

    it('replays a hidden test of the course, and a test of the student\'s tests', async () => {
      for (const [id, test] of [['s102', 'course-two'], ['s104', 'own-tests']] as const) {
        const {code, said} = await replayAsOnPage(id, 1, test);
        expect(code, said).to.equal(1);
        expect(said).to.not.include('differs').and.not.include('bug in the lab kit');
      }
    });

    it('exits with 0 for a student without a failure, also in a weak sandbox', async () => {
      expect(await replay({student: 'dan'})).to.deep.include({code: 0});
      const token = wordsFor('s100', 1, 'late-2').at(-1);
      const {code, said} = await replay({student: 'dan', token, sandboxAtMost: '4'});
      expect(code).to.equal(0);
      expect(said).to.include(': passed');
    });

    it('replays the files that plain grade has kept', async () => {
      const outFolder = trial.at('plain');
      const request = {student: 's100', out: outFolder};
      await gradeClass([{name: 's100', path: trial.at('lab1/s100')}], {
        labs: [findLab('1')], policy: DEFAULT_POLICY, outFolder, jobs: 1, keepsCopies: true,
        scenarios: ['late-2'],
      });
      expect(await printedBy(() => replayInResults(request))).to.include('RaftLog lost entries');
      removeFolder(trial.at('plain/hand-ins'));
      expect(await replayInResults(request).catch(String)).to.include('lack the files of s100');
    });

    it('says so if today\'s result is another', () => {
      const words = wordsFor('s102', 1, 'course-two');
      trial.write('course/tests/hidden/1-log/ours.spec.ts',
        OWN_TEST.replace('.start(\'1 1\').holds(\'1 1\')', '.start(\'\').holds(\'\')'));
      const {code, out} = flotilla(words, {}, trial.folder);
      trial.write('course/tests/hidden/1-log/ours.spec.ts', OWN_TEST);
      expect(code, out).to.equal(0);
      expect(out).to.include('This differs from what the grader recorded')
        .and.include('The tests, the seeds or the kit have changed');
    });
  });

  describe('in lab 3, with lab 2 left out', () => {
    const FILES = ['log.ts', 'terms.ts', 'replication.ts'];
    const TESTS = ['empty', 'receiver-1', 'receiver-5', 'one-leader'];
    const CONFIRMS = ['prevLogIndex + entries.length', 'state.log.lastIndex + 1'] as const;
    before(async () => {
      edit(submit('lab3/s100', FILES), 'replication.ts', ...CONFIRMS);
      edit(submit('lab3/s101', FILES), 'replication.ts', ...CONFIRMS);
      submit('lab3/s101', ['log.ts'], 'skeleton');
      await grade(3, TESTS);
    });

    it('replays a hidden seed, shortens it, and replays the story', async () => {
      const token = '3-one-leader-s1234567-v0.5.0';
      const {code, said} = await replay({student: 's100', token});
      expect(code, said).to.equal(1);
      const [, story = '', picture = ''] = /(\S+\.story) Picture (\S+\.html)/.exec(said) ?? [];
      expect(fs.existsSync(picture), said).to.equal(true);
      expect(trial.read('results/replays/.gitignore')).to.equal('*\n');
      expect(await replay({student: 's100', token: story})).to.deep.include({code: 1});
    });

    it('uses the stand-ins with which the grader saw a failure', async () => {
      // The replay grades the lab again. It gets the tests that the first grading had.
      const {findIn} = engine;
      sinon.replace(engine, 'findIn', (sandbox, submission, options) =>
        findIn(sandbox, submission, {...options, only: TESTS}));
      const {code, said} = await replayAsOnPage('s101', 3, 'receiver-1');
      expect(code).to.equal(1);
      expect(said).to.include('The reference stands in for log.ts.').and.include('matchIndex')
        .and.not.include('not written').and.not.include('differs');
    });
  });

  it('says why a program of lab 12 does not start', async function () {
    trial.write('lab12/s100/own-raft/raft.py', 'def broken(:\n');
    const graded = await grade(12, ['calm']).catch(String);
    if (graded.includes('does not work in this machine')) skipBecause(this, 'Python is missing');
    const {code, said} = await replay({student: 's100', token: '12'});
    expect(code).to.equal(1);
    expect(said).to.include('SyntaxError').and.not.include('differs');
  });
});
