/** A loose side of a printed sheet says where it belongs. */
import {expect} from 'chai';
import {sheetsPage} from '../../../../harness/gradebook/exams/sheet';
import {madeQuestion} from '../../tutor/quiz/made-question';

describe('a printed sheet', () => {
  it('names its student, its exam and the side on every side after the first', () => {
    for (let count = 1; count <= 20; count++) {
      const questions = Array.from({length: count}, () => madeQuestion('Why?'));
      const sides =
        sheetsPage([{submission: 'a', file: 'a', exam: 'BCDFGH', who: 'Ada', questions}], false)
          .split('<div class="side"').slice(1);
      expect(sides.slice(1).map(side => /Ada · exam BCDFGH · side (\d+ of \d+)/.exec(side)?.[1]))
        .to.deep.equal(sides.slice(1).map((_, n) => `${n + 2} of ${sides.length}`));
    }
  });
});
