/**
 * Which step of Paxos never came, on runs that end before anybody learns anything.
 *
 * Read next: harness/protocols/paxos/missing-step.ts.
 */
import {expect} from 'chai';
import type {PaxosMessage} from '../../../../harness/guests/paxos/contract';
import {Steps} from '../../../../harness/protocols/paxos/missing-step';

const SERVERS = ['S1', 'S2', 'S3'];

/** S1 starts ballot 4 and promises itself to it; it hears and sends these, and answers itself. */
function missingAfter(
  messages: readonly (readonly [does: 'hears' | 'sends', PaxosMessage])[], retries = false,
  toItself = 'none',
): string | undefined {
  const steps = new Steps(SERVERS, retries);
  steps.effect('S1', {
    kind: 'changed', fields: JSON.stringify({toItself: 'Promised 4'}), log: null,
  });
  for (const [does, message] of [['sends', {type: 'Prepare', ballot: 4}], ...messages] as const) {
    const text = JSON.stringify(message);
    if (does === 'sends') steps.effect('S1', {kind: 'send', to: 'S2', message: text});
    else steps.input('S1', {kind: 'receive', nowMs: 0, from: 'S2', message: text});
  }
  steps.effect('S1', {kind: 'changed', fields: JSON.stringify({toItself}), log: null});
  const missing = steps.missing(SERVERS);
  return missing && `${missing.what}: ${missing.functions.join(', ')}`;
}

describe('the step of Paxos that never came', () => {
  const promised: PaxosMessage = {type: 'Promised', ballot: 4, accepted: null};
  const accept: PaxosMessage = {type: 'Accept', ballot: 4, value: 'tea'};

  it('is none while answers are missing', () => {
    expect(missingAfter([])).to.equal(undefined);
    expect(missingAfter([['hears', {...promised, ballot: 1}]])).to.equal(undefined);
    expect(missingAfter([['hears', promised], ['sends', accept]])).to.equal(undefined);
  });

  it('is the Accept once a majority takes part', () => {
    expect(missingAfter([['hears', promised]])).to.equal(
      'sent no Accept, though a majority takes part in its ballot 4: receivePromised, startBallot');
  });

  it('is the Learn once a majority has accepted, and not before', () => {
    const accepted: PaxosMessage = {type: 'Accepted', ballot: 4};
    const asked = [['hears', promised], ['sends', accept], ['hears', accepted]] as const;
    expect(missingAfter(asked), 'S2 alone').to.equal(undefined);
    expect(missingAfter(asked, false, 'Accepted 4')).to.equal(
      'sent no Learn, though a majority has accepted the value of its ballot 4: receiveAccepted');
  });

  it('is to learn what one is told', () => {
    expect(missingAfter([['hears', {type: 'Learn', value: 'tea'}]]))
      .to.equal('was told to learn "tea", and did not: handleLearn');
  });

  it('is a later ballot after a refusal, or in time', () => {
    expect(missingAfter([['hears', {type: 'Refused', ballot: 4, promised: 9}]])).to.equal(
      'was refused in ballot 4, because of ballot 9: receiveRefused, startBallot');
    expect(missingAfter([], true)).to.equal(
      'started no ballot after ballot 4, which failed: retryAfterMs');
  });
});
