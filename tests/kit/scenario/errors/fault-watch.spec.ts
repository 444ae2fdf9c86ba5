/**
 * Why a fault matters: each broken contract is told a reason that fits it.
 *
 * Read next: harness/scenario/errors/fault-watch.ts.
 */
import {expect} from 'chai';
import {DIRECT_BOX, FaultWatch} from '../../../../harness/scenario/errors/fault-watch';
import {LabFailure} from '../../../../harness/world/lab-failure';

function whyOf(
  text: string, fault: 'contract' | 'throw' | 'loop' = 'contract',
  {section = '§2' as string | null, isOfJson = false, box = 'S1'} = {},
): string | undefined {
  try {
    new FaultWatch(() => 0, section).effect(box, {
      kind: 'fault', fault, text, file: null, line: null, stack: [], isOfJson,
    }, {kind: 'timer', nowMs: 0});
  } catch (error) {
    if (error instanceof LabFailure) return error.parts.why?.text;
    throw error;
  }
  return undefined;
}

describe('a broken contract', () => {
  it('speaks of JSON where a value is no JSON', () => {
    expect(whyOf('handleAccept was the last to run, and now state.accepts is a Set: a state is ' +
      'plain JSON.', 'contract', {isOfJson: true}))
      .to.match(/^Messages, records and commands travel as JSON text/);
  });

  for (const text of [
    'retryAfterMs returned 0.23: it must return between 1 and 60,000 ms (paxos.ts).',
    'startBallot returned undefined: it returns Prepare (paxos.ts).',
    'handleAccept returned {"type":"Accepted","ballot":1,"by":"S1"}: Accepted has no field by.',
  ]) {
    it(`does not where ${text.slice(0, text.indexOf(':'))}`, () => {
      expect(whyOf(text)).to.match(/^The contract says/);
    });
  }
});

describe('a server that throws', () => {
  it('is told of majorities only where it is one of Raft', () => {
    expect(whyOf('threw TypeError: no', 'throw')).to.include('a majority is down');
    expect(whyOf('threw TypeError: no', 'throw', {section: null}))
      .to.match(/^A thrown error ends this server/).and.not.to.include('majority');
  });
});

describe('a loop in a direct test', () => {
  it('is not explained with the search of one lab, because every lab has such tests', () => {
    expect(whyOf('a loop ran more than 3000 times', 'loop', {box: DIRECT_BOX}))
      .to.include('closer to its end').and.not.to.match(/state|compare/);
  });
});
