/** The check of reasons and hints finds a text that was laid over another rule's failure. */
import {expect} from 'chai';
import type {FailureParts} from '../../../harness/world/lab-failure';
import {OwnTexts} from './own-texts';

const NO_LEADER = {
  source: '§5.2, §5.6',
  text: 'A server that hears from no leader for its election timeout stands for election. ' +
    'Timeouts are random, so usually one server stands first, and has won before another one ' +
    'stands.',
};
const NO_TIMER = 'Which timer makes a server stand for election if it has never heard from a ' +
  'leader?';

describe('the texts of a failure', () => {
  const overlaid = {kind: 'contract', claim: '', why: NO_LEADER, hint: NO_TIMER} as const;
  let texts: OwnTexts;
  before(() => { texts = new OwnTexts(); });

  for (const rule of [
    'sends-nothing-to-itself', 'commits-by-majority', 'leads-by-majority', 'one-vote',
    'reads-are-confirmed-by-a-majority', 'survives-every-input',
  ] as const) {
    it(`are foreign if those for a missing leader are laid over ${rule}`, () => {
      expect(texts.foreignTexts({...overlaid, rule})).to.deep.equal([NO_LEADER.text, NO_TIMER]);
    });
  }

  it('are its own if the same texts explain the wait for a leader', () => {
    expect(texts.foreignTexts({...overlaid, rule: 'gets-there-in-time'})).to.deep.equal([]);
  });

  it('are its own with any names and numbers in them', () => {
    const parts: FailureParts = {
      kind: 'safety', claim: '', rule: 'reads-show-what-was-applied',
      hint: 'How does S17 know that nobody had replaced it when it was asked?',
    };
    expect(texts.foreignTexts(parts)).to.deep.equal([]);
  });
});
