/** A life that is fed again passes if it does the same, however much it prints or sends. */
import {expect} from 'chai';
import {HostDied} from '../../../harness/host/box';
import type {Effect, Host, Input} from '../../../harness/host/box';
import type {BoxRecord} from '../../../harness/host/recording-host';
import {firstDifference} from '../../../harness/host/same-again';

const INPUTS = 12;
const LARGE = 'x'.repeat(400_000);
/** One large effect fits into an answer of the host below, but all of them together do not. */
const ANSWER_MAX = 2_000_000;

const EFFECTS: readonly Effect[] = [
  {kind: 'log', line: LARGE},
  {kind: 'send', to: 'S2', message: LARGE},
  {kind: 'append', record: LARGE},
  {kind: 'rewrite', records: [LARGE, LARGE, LARGE]},
  {kind: 'apply', index: 1, term: 1, command: LARGE},
  {kind: 'restore', index: 1, snapshot: LARGE},
  {kind: 'result', callId: 1, value: LARGE},
  {kind: 'changed', fields: '{}', log: LARGE},
];

function lifeOf(effect: Effect): BoxRecord {
  const inputs = Array.from({length: INPUTS}, (_, nowMs): Input => ({kind: 'timer', nowMs}));
  return {spec: {id: 'S1', program: '', modules: {}}, inputs, effects: inputs.map(() => [effect])};
}

function limitedHost(answer: (input: Input) => readonly Effect[]): Host {
  return {
    name: 'process', newBox: () => 0, drop: () => undefined, close: () => Promise.resolve(),
    step(batch) {
      const effects = batch.map(({input}) => answer(input));
      if (JSON.stringify(effects).length > ANSWER_MAX) throw new HostDied('too long', 'output');
      return effects;
    },
  };
}

describe('a life with large effects that is fed again', () => {
  for (const effect of EFFECTS) {
    it(`stays within the limit of an answer: ${effect.kind}`, async () => {
      const fed: number[] = [];
      const host = limitedHost(({nowMs}) => {
        fed.push(nowMs);
        return [effect];
      });

      expect((await firstDifference([lifeOf(effect)], host))?.death).to.equal(undefined);
      expect(fed).to.deep.equal([...new Array<number>(INPUTS).keys()]);
    });
  }

  it('names the input that differs', async () => {
    const host = limitedHost(({nowMs}) => (nowMs === 7 ? [] : [EFFECTS[0]!]));

    expect(await firstDifference([lifeOf(EFFECTS[0]!)], host)).to.include({inputNumber: 8});
  });
});
