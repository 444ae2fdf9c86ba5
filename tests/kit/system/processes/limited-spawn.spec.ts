/** A blocking call cannot tell a sleep of the machine from a hang, so it tries twice. */
import {expect} from 'chai';
import childProcess from 'node:child_process';
import sinon from 'sinon';
import {spawnWithLimit} from '../../../../harness/system/processes/limited-spawn';

const LATE = {status: null, error: Object.assign(new Error('late'), {code: 'ETIMEDOUT'})};

function runWith(...results: readonly object[]): {status: number | null; tries: number} {
  const spawnSync: sinon.SinonStub = sinon.stub(childProcess, 'spawnSync');
  results.forEach((result, index) => spawnSync.onCall(index).returns(result));
  const {status} = spawnWithLimit('javac', [], {timeout: 1});
  return {status, tries: spawnSync.callCount};
}

describe('a blocking call with a limit', () => {
  afterEach(() => sinon.restore());

  it('succeeds if only its first try ran out of time', () => {
    expect(runWith(LATE, {status: 0})).to.deep.equal({status: 0, tries: 2});
  });

  it('gives up on a program that hangs', () => {
    expect(runWith(LATE, LATE, {status: 0})).to.deep.equal({status: null, tries: 2});
  });

  it('does not repeat another failure', () => {
    expect(runWith({status: 1}, {status: 0})).to.deep.equal({status: 1, tries: 1});
  });
});
