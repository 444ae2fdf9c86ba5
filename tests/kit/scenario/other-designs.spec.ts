/**
 * A failure leads to the right function in designs that differ from the reference's.
 *
 * Read next: other-designs.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import {clientWithOldTimers, readsWith} from './other-designs';

const keepsAnswers = () => readsWith('keeps-answers', 'this.answered.clear();', '');
const noNextRound = () => readsWith('no-next-round', 'round)) this.beginRound()', 'round)) return');

const ROWS = [
  ['old answers confirm a read at once', '6', 'read', keepsAnswers, 'beginRound'],
  ['old answers confirm the next round', '6', 'read-old-answer', keepsAnswers, 'beginRound'],
  ['the helper that counts begins no next round', '6', 'read-many', noNextRound, 'tally'],
  ['the timers of many requests overlap', '7', 'speed', clientWithOldTimers, 'attempt'],
] as const;

describe('a failure of another design', () => {
  const host = new InProcessHost();
  after(() => host.close());

  for (const [mistake, lab, test, subject, name] of ROWS) {
    it(`names ${name} first if ${mistake}`, async () => {
      const {shown} = await resultOf(
        registry.find(findLab(lab), test), {subject: subject(), host, explain: false});

      expect(shown.failure?.parts.places?.[0]?.split(' ')[0]).to.equal(name);
    });
  }
});
