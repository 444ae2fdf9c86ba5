/** A second core saves time, and changes no result. */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {SecondCore} from '../../../harness/runner/second-core';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import {findSubject} from '../../../harness/scenario/subject';
import {layOver} from '../freedoms/lay-over';

describe('a second core', () => {
  const host = new InProcessHost();
  after(() => host.close());

  it('returns the results that this process finds, for the seeds that were asked for', async () => {
    const all = registry.scenariosOf(findLab('5'));
    const tests = [all[0]!, all.find(({name}) => name === 'random-five')!];
    const options = {subject: findSubject('reference'), host, seeds: [7, 8]};
    const core = new SecondCore(tests, options);

    await core.start();

    for (const test of tests) expect(core.take(test)).to.deep.equal(await resultOf(test, options));
  });

  it('works backwards, and leaves a failure and all before it to this process', async () => {
    const names = ['append', 'terms-rise', 'two-logs'];
    const tests = names.map(name => registry.find(findLab('1'), name));
    const subject = layOver({
      id: 'falling-terms', change: 'accepts a falling term',
      edits: {'log.ts': [['entry.term < termBefore', 'false']]},
    });
    const core = new SecondCore(tests, {subject, host});

    await core.start();

    expect(tests.map(test => core.take(test)?.verdict))
      .to.deep.equal([undefined, undefined, 'passed']);
  });
});
