/** A run that is repeated with a crash is the same run up to that crash. */
import {expect} from 'chai';
import {runsInWords} from '../../../harness/feedback/report/explore-runs-words';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {Watchdog} from '../../../harness/host/limits/watchdog';
import {repeatedScenariosOf} from '../../../harness/scenario/reruns/explored-runs';
import {findNamed} from '../../../harness/scenario/labs';
import {runSeed} from '../../../harness/scenario/run';
import type {SeedRun} from '../../../harness/scenario/run';
import {findSubject} from '../../../harness/scenario/subject';
import {seedOf} from '../../../harness/search/crash-points';

describe('a crash after a step of a run', () => {
  const host = new InProcessHost({watchdog: Watchdog.start()});
  after(() => host.close());

  const play = (crashAt: number): Promise<SeedRun> => {
    const [definition] = repeatedScenariosOf(findNamed('7a'));
    const seed = seedOf({run: 1, crashAt});
    return runSeed(definition!, {subject: findSubject('reference'), host, seed, wholeTrace: true});
  };

  it('is the first thing that differs', async () => {
    const whole = await play(0);
    const crashed = await play(100);
    expect([whole.outcome.verdict, crashed.outcome.verdict]).to.deep.equal(['passed', 'passed']);
    const before = whole.trace.steps.map(step => JSON.stringify(step));
    const first = crashed.trace.steps.findIndex((step, n) => JSON.stringify(step) !== before[n]);
    expect(first).to.be.above(100);
    expect(crashed.trace.steps[first]?.kind).to.equal('crash');
  });

  it('is said to be tried everywhere only where it was', () => {
    const asked = {runs: 9, crashedRuns: 2};
    const tried = {runs: 9, crashes: 70, crashesOf: 500, goals: new Set(['restart']), missed: []};
    const said = (end: 'all' | 'stopped'): string => runsInWords({...tried, end}, asked).join(' ');
    expect(said('stopped')).to.match(/Stopped\..* 9 runs and 70 crashes of 500/)
      .and.to.not.match(/every/i);
    expect(said('all')).to.match(/In the first 2 every crash was tried/);
  });
});
