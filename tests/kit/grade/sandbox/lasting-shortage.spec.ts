/** A run stops only if the reference is short of processes too. */
import {expect} from 'chai';
import sinon from 'sinon';
import {
  ProcessShortage, isLastingShortage,
} from '../../../../harness/grade/sandbox/process-shortage';

describe('a shortage of processes', () => {
  const shortage = new ProcessShortage('EAGAIN');

  it('lasts if the reference meets it every time', async () => {
    expect(await isLastingShortage(sinon.stub().rejects(shortage))).to.equal(true);
  });

  it('does not last if the reference runs on the third try', async () => {
    const runReference = sinon.stub().rejects(shortage);
    runReference.onThirdCall().resolves();
    expect(await isLastingShortage(runReference)).to.equal(false);
  });

  it('does not last if the reference fails for another reason', async () => {
    expect(await isLastingShortage(sinon.stub().rejects(new Error('a bug')))).to.equal(false);
  });
});
