/** A step tells its first problem before its other tests run, and keeps it first to the end. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {endReport, openReport} from '../../../harness/feedback/report/console-report';
import {scenariosOf} from '../../../harness/runner/own-scenarios';
import {RunProgress} from '../../../harness/runner/run-progress';
import {setUpRun} from '../../../harness/runner/run-setup';
import type {TestOptions} from '../../../harness/runner/test-options';
import type {TestRun} from '../../../harness/runner/test-run';
import {testsOneFunctionOrObject} from '../../../harness/feedback/progress/test-steps';
import {Turns} from '../../../harness/runner/turns';
import type {ScenarioDefinition} from '../../../harness/scenario/definition';
import {loadDiagnosis} from '../../../harness/scenario/diagnosis';
import {findAllNamed} from '../../../harness/scenario/labs';
import {resultOf} from '../../../harness/scenario/results';
import {findSubject} from '../../../harness/scenario/subject';
import {COPYING_LOG, GROWING_LOG, LOOP_LINE, logWithLine} from '../cli/copying-loop';
import {copyOf, edit} from '../cli/run-flotilla';

function prepare(folder: string, lab: string, options: TestOptions) {
  const run: TestRun = {
    subject: findSubject(folder), words: [lab], named: findAllNamed([lab]), seeds: undefined,
    options: {...options, plain: true}, typesChecked: Promise.resolve([]), clockMs: () => 0,
  };
  const host = new InProcessHost();
  return {run, host, ...setUpRun(run, host, undefined)};
}

/** `early` is the text before the first turn, and `ranEarly` has the tests that had run by then. */
async function runInTurns(folder: string, lab: string, options: TestOptions, rows?: number) {
  const {run, host, running, shown: usual} = prepare(folder, lab, options);
  const tests = new RunProgress(run).select(scenariosOf(run.words, run));
  let text = '';
  const size = rows === undefined ? undefined : {rows, columns: 100};
  const shown = {
    ...usual, size, measure: () => size, screen: size && {rows: 23, command: 'test again'},
    write: (lines: string) => { text += lines; },
    erase: (lines: readonly string[]) => {
      const erased = `${lines.join('\n')}\n`;
      expect(text.slice(-erased.length)).to.equal(erased);
      text = text.slice(0, -erased.length);
    },
  };
  const ran: ScenarioDefinition[] = [];
  const turns = new Turns(running, {run: (test, options) => {
    ran.push(test);
    return resultOf(test, options);
  }});
  try {
    const report = openReport(shown);
    await turns.open(tests, report, shown);
    const [early, ranEarly] = [text, [...ran]];
    for (const test of tests) {
      const turn = await turns.take(test);
      if ('verdict' in turn) report.result(turn);
      else report.notRun(turn);
    }
    await endReport(report, shown);
    return {early, text, late: text.slice(early.length), ranEarly, ran, tests};
  } finally {
    await host.close();
  }
}

describe('the early explanation of a step', () => {
  let mine: ReturnType<typeof copyOf>;
  beforeEach(() => {
    mine = copyOf('reference');
    edit(mine.path, 'commit.ts', '=== state.currentTerm', '!== state.currentTerm');
  });
  afterEach(() => {
    sinon.restore();
    mine.clean();
  });

  it('comes before the tests of a cluster, and has no count, points or suspect', async () => {
    const {early, late, ranEarly, tests} = await runInTurns(mine.path, '4', {step: '3'});
    expect(ranEarly).to.have.members(tests.filter(testsOneFunctionOrObject));
    expect(ranEarly.length).to.be.below(tests.length);
    expect(early).to.match(/^Problem 1 \(lab 4\)$.*Expected.*Replay/ms);
    expect(early).to.not.match(/passed|points|other problem|Suspects:|Guesses:|Fix first:|Next:/);
    expect(late).to.match(/^FAIL Lab 4.*other problem.*^(Suspects|Guesses|Fix first):.* failed$/ms);
    expect(late).to.not.include('Problem 1');
  });

  it('runs no test twice, and checks the earlier labs once', async () => {
    const check = sinon.spy(loadDiagnosis(), 'openSearch');
    const {ran, tests} = await runInTurns(mine.path, '4', {step: '3'});
    expect(ran).to.have.members([...tests]);
    expect(check.callCount).to.equal(1);
  });

  it('tells the failed test of an earlier step', async () => {
    const {early} = await runInTurns(mine.path, '4', {step: '4'});
    expect(early).to.match(/^Problem 1 \(lab 4\)\n.*\(a test of step 2\):$/m);
  });

  it('tells the failed test of an object that an earlier step has', async () => {
    edit(mine.path, 'log.ts', 'at(-1)?.term', 'at(0)?.term');
    const {early} = await runInTurns(mine.path, '1', {step: '4'});
    expect(early).to.match(/^Problem 1 \(lab 1\).*\n.*\(a test of step 2\):$/m);
  });

  it('names an earlier lab that fails too', async () => {
    edit(mine.path, 'log.ts', 'lastIncludedIndex + this.entries.length', 'lastIncludedIndex');
    const {early, late} = await runInTurns(mine.path, '4', {step: '2'});
    expect(early).to.match(/^Problem 1 .*^Fix lab \d first/ms);
    expect(late).to.match(/^Fix lab \d first/m);
  });

  it('waits for the end if only tests of a cluster fail', async () => {
    const {early, late} = await runInTurns(mine.path, '5', {step: '5'});
    expect(early).to.include('A test fails').and.not.include('Problem 1');
    expect(late).to.match(/^FAIL Lab 5.*^Problem 1 \(lab 5, \d+ tests\)/ms);
  });

  it('is followed by the tests\' lines and the rest of the problem with --verbose', async () => {
    const {early, late} = await runInTurns(mine.path, '4', {step: '3', verbose: true});
    expect(early).to.include('Problem 1 (lab 4)\n').and.not.include('The same rule');
    expect(late).to.match(/^ +FAIL .*^More about problem 1:\n +The same rule.*^Problem 2 /ms);
  });

  it('is left out with --bail', async () => {
    const {early, ranEarly} = await runInTurns(mine.path, '4', {step: '3', bail: true});
    expect({early, ranEarly}).to.deep.equal({early: '', ranEarly: []});
  });

  it('is left out for a whole lab, lab 12, --id and --grep', async () => {
    const asked: [string, TestOptions][] = [
      ['4', {}], ['12a', {step: '1'}], ['4', {step: '3', id: 'a'}], ['4', {step: '3', grep: 'a'}],
    ];
    for (const [lab, options] of asked) {
      const {shown, host} = prepare(mine.path, lab, options);
      await host.close();
      expect(shown.explainEarly, JSON.stringify([lab, options])).to.equal(undefined);
    }
  });

  for (const rows of [24, 11]) {
    it(`makes way for the usual end in a terminal of ${rows} rows`, async () => {
      const {early, text} = await runInTurns(mine.path, '4', {step: '3'}, rows);
      const [claim] = /^ *After .*$/m.exec(early)!;
      expect(early).to.not.match(/passed|points|\(lab 4, /);
      expect(text).to.match(/^Subject: .*\nA test fails: .*\n\nFAIL Lab 4/);
      expect(text.split('\n').slice(-rows)).to.include(claim);
    });
  }
});

describe('an endless loop that copies an array', () => {
  let mine: ReturnType<typeof copyOf>;
  beforeEach(() => {
    mine = copyOf('reference');
    fs.writeFileSync(path.join(mine.path, 'log.ts'), COPYING_LOG);
  });
  afterEach(() => mine.clean());

  it('is reported at its line, and no long test waits for it', async () => {
    const {text, ran, tests} = await runInTurns(mine.path, '1', {step: '4'});
    const isLong = ({options}: ScenarioDefinition) => options.isLong;
    expect(tests.filter(isLong)).to.have.lengthOf(2);
    expect(ran.filter(isLong)).to.deep.equal([]);
    expect(text).to.include('does not end').and.include(`log.ts:${LOOP_LINE}`);
    expect(text).to.include('2 long tests will run once the loop is fixed.');
    expect(text).to.not.match(/this server/);
  });

  it('has few turns in a direct test, and no graded test gives it more', async () => {
    fs.writeFileSync(path.join(mine.path, 'log.ts'), GROWING_LOG.text);
    const {text} = await runInTurns(mine.path, '1', {step: '3'});
    const flat = text.replace(/\s+/g, ' ');
    expect(flat).to.include(`log.ts:${GROWING_LOG.lineNumber}): a loop ran more than 3000 times`);
    expect(flat).to.match(/\d+ tests will run once RaftLog.appendEntries \(.*\) is fixed/);
    expect(flat).to.match(/[1-9]\d* passed, 1 failed/);
  });

  it('leaves the tests that do not need it their points', async () => {
    const {text} = await runInTurns(mine.path, '1', {});
    // The full limits give 6.1. A first try stops the check of one test's 4,000 entries.
    expect(Number(/^([\d.]+) of 8 points/m.exec(text)![1])).to.be.within(6.05, 6.1);
  });

  it('is not confused with a long loop that ends', async () => {
    const line = 'let all: number[] = []; while (all.length < 4_096) all = [...all, 0];';
    fs.writeFileSync(path.join(mine.path, 'log.ts'), logWithLine(line).text);
    const {text} = await runInTurns(mine.path, '1', {step: '3'});
    expect(text).to.match(/\d+ passed, 0 failed\n/);
  });
});
