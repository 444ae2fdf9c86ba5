/** A watch marks where a run begins, and asks for no command that it runs itself. */
import {expect} from 'chai';
import childProcess from 'node:child_process';
import sinon from 'sinon';
import {WatchLoop} from '../../../harness/cli/watch';
import {SHORT_WAY} from '../../../harness/feedback/progress/ways';
import {PLAIN} from '../../../harness/feedback/report/look';
import {output} from '../../../harness/feedback/report/output';
import {ProgressStore} from '../../../harness/runner/progress-store';
import {RunProgress} from '../../../harness/runner/run-progress';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {findSubject} from '../../../harness/scenario/subject';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {passed} from '../feedback/report/trace-builder';
import {copyOf} from './run-flotilla';

describe('the line between the runs of a watch', () => {
  afterEach(() => sinon.restore());

  it('comes before each run but the first, at a terminal', async () => {
    const child = new childProcess.ChildProcess();
    child.send = () => child.emit('message', 'over');
    sinon.stub(childProcess, 'fork').returns(child);
    sinon.stub(output, 'isTerminal').returns(true);
    const print = sinon.stub(output, 'print');
    const loop = new WatchLoop({words: [], options: {}}, () => undefined);
    await loop.start();
    await loop.start();

    expect(print.args.join()).to.match(/^\n=+ Run 2 =+\n\n$/);
  });
});

describe('the next step in a watch', () => {
  let mine: ReturnType<typeof copyOf>;
  beforeEach(() => {
    mine = copyOf('reference');
  });
  afterEach(() => {
    removeFolder(new ProgressStore(findSubject(mine.path)).folder);
    mine.clean();
  });

  function finishStep(
    verdict: 'passed' | 'not written', movesOn: boolean, {lab = 'log', step = '2'} = {},
  ): string {
    const run = new RunProgress({
      named: [{lab: findLab(lab)}],
      subject: findSubject(mine.path),
      seeds: undefined,
      options: {step, watch: true},
      lastRun: {movesOn},
    });
    const [unit] = run.codeByUnit.keys();
    const results = run.select(registry.homeScenariosOf(unit!))
      .map(test => ({...passed({lab: test.lab, name: test.name}), verdict}));
    return run.finish(results, [], PLAIN).join('\n');
  }

  it('has no command if the watch moves on to it', () => {
    expect(finishStep('passed', true)).to.include('step 3:').and.not.include('test log');
  });

  it('has no command if the watch is there already', () => {
    expect(finishStep('not written', false)).to.include('step 2:').and.not.include('test log');
  });

  it('has its command at the end of the short way, where the watch waits', () => {
    new ProgressStore(findSubject(mine.path)).saveWay('short');
    const steps = SHORT_WAY.flatMap(({lab, linesByStep}) =>
      Object.keys(linesByStep).map(step => ({lab: String(lab), step})));
    const endings = steps.map(step => finishStep('passed', true, step));

    expect(endings.at(-1)).to.match(/Next[^]*test \w+ --step/);
  });

  it('has its command if the watch stays behind', () => {
    expect(finishStep('passed', false)).to.include('test log --step 3');
  });
});
