/** The tests on lab 6's page pass on correct code, and only the second finds the page's mistake. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {ownScenarios} from '../../../harness/runner/own-scenarios';
import {resultOf} from '../../../harness/scenario/results';
import {copyOf, edit, flotilla} from '../cli/run-flotilla';
import {readKit} from './sample-block';

function testFileFromPage(): string {
  const [, exercise = ''] = readKit('labs/6-timing/README.md').split('## Write a test of your own');
  const blocks = exercise.matchAll(/^```ts\n([^]*?)^```/gm);
  const [file = '', secondTest = ''] = [...blocks].map(block => block[1]);
  return file.replace('// Your test goes here.', secondTest);
}

describe('the exercise "Write a test of your own"', () => {
  const host = new InProcessHost();
  let copy: ReturnType<typeof copyOf>;
  beforeEach(() => {
    copy = copyOf('reference');
    fs.writeFileSync(path.join(copy.path, 'tests/mine.spec.ts'), testFileFromPage());
  });
  afterEach(() => copy.clean());
  after(() => host.close());

  it('passes on correct code', () => {
    const {code, out} = flotilla(['test', 'mine', '--subject', copy.path]);

    expect(out).to.include('2 passed, 0 failed');
    expect(code).to.equal(0);
  });

  it('catches a former leader without an election timer, in the second test only', async () => {
    const stopHeartbeats = 'clearInterval(this.heartbeatTimer);';
    const wholeBody = `${stopHeartbeats}\n    this.electionTimerReset();`;
    edit(copy.path, 'timing.ts', wholeBody, stopHeartbeats);

    const subject = {name: 'skeleton', folder: copy.path};
    const [first, second] = ownScenarios(subject);
    // The command would spend seconds on explaining the failure.
    const options = {subject, host, explain: false};

    const missed = await resultOf(first!, options);
    const caught = await resultOf(second!, options);

    expect(missed.verdict).to.equal('passed');
    expect(caught.shown.failure?.parts.claim).to.match(/no leader/i);
  });
});
