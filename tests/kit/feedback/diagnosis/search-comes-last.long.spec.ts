/** A run tells its first problem before it searches, and a save ends that search. */
import {expect} from 'chai';
import sinon from 'sinon';
import {TrialRuns} from '../../../../harness/feedback/diagnosis/trials/trial-runs';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {PLAIN} from '../../../../harness/feedback/report/look';
import type {ProblemTeller} from '../../../../harness/feedback/report/problem-lines';
import {scenariosOf} from '../../../../harness/runner/own-scenarios';
import {setUpRun} from '../../../../harness/runner/run-setup';
import type {TestRun} from '../../../../harness/runner/test-run';
import {findAllNamed} from '../../../../harness/scenario/labs';
import {resultOf} from '../../../../harness/scenario/results';
import {findSubject} from '../../../../harness/scenario/subject';
import {copyOf, edit} from '../../cli/run-flotilla';

const WATCHDOG = {enter: () => undefined, progress: () => undefined, leave: () => undefined};

describe('the search for the function to fix', () => {
  let draft: ReturnType<typeof copyOf>;
  before(() => {
    draft = copyOf('reference');
    edit(draft.path, 'commit.ts', '=== state.currentTerm', '!== state.currentTerm');
  });
  after(() => draft.clean());
  afterEach(() => sinon.restore());

  async function explain(tellFirst: ProblemTeller, signal?: AbortSignal) {
    const run: TestRun = {
      subject: findSubject(draft.path), words: ['4'], named: findAllNamed(['4']), seeds: undefined,
      options: {}, typesChecked: Promise.resolve([]), clockMs: () => 0,
      lastRun: signal && {signal},
    };
    const host = new InProcessHost();
    try {
      const {running, shown} = setUpRun(run, host, WATCHDOG);
      const direct = scenariosOf(run.words, run).filter(({options}) => options.isUngraded);
      for (const test of direct) await running.onResult!(test, await resultOf(test, running));
      return await shown.explain!(PLAIN, tellFirst);
    } finally {
      await host.close();
    }
  }

  it('makes no trial run before the first problem is told', async () => {
    const trial = sinon.spy(TrialRuns.prototype, 'run');
    const tell = sinon.spy<ProblemTeller>(() => undefined);
    const explained = await explain(tell);

    expect(tell.callCount).to.equal(1);
    expect(tell.firstCall.calledBefore(trial.firstCall)).to.equal(true);
    expect(tell.firstCall.args[0].problems[0]).to.equal(explained!.problems[0]);
    expect(explained!.fixFirst).to.include({kind: 'function'});
  });

  it('ends no further trial run after a save', async () => {
    const stopper = new AbortController();
    const trial = sinon.stub(TrialRuns.prototype, 'run');
    trial.callsFake(async function (this: TrialRuns, test) {
      const verdict = await trial.wrappedMethod.call(this, test);
      stopper.abort(new Error('saved'));
      return verdict;
    });
    const ending = await explain(() => undefined, stopper.signal).catch((error: unknown) => error);
    const runs = await Promise.allSettled(trial.returnValues);

    expect(ending).to.equal(stopper.signal.reason);
    expect(runs.filter(({status}) => status === 'fulfilled')).to.have.length(1);
  });
});
