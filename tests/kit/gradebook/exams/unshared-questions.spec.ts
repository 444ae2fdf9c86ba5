/** No two sheets of an exam have the same question, or the instructor is told. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import type {askClass} from '../../../../harness/gradebook/exams/ask-class';
import {askEachAnother, situationIn} from '../../../../harness/gradebook/exams/unshared-questions';
import type {Submission} from '../../../../harness/grade/intake/submission';
import {madeQuestion} from '../../tutor/quiz/made-question';

/** Each student draws the first two questions of their own list that are not taken. */
function examOf(
  lists: readonly (readonly number[])[], printed: readonly number[] = [],
): ReturnType<typeof askEachAnother> {
  const ask: typeof askClass = (submissions, {isTaken, onAsked}) =>
    Promise.resolve(submissions.map(({name}) => {
      const questions = lists[Number(name)]!.map(number => madeQuestion(`${number}?`))
        .filter(question => isTaken?.(question) !== true).slice(0, 2);
      onAsked?.({submission: name, questions});
      return {submission: name, questions};
    }));
  const submissions = lists.map((_, n) => ({name: String(n)}) as Submission);
  const kept = [{submission: 'ada', questions: printed.map(number => madeQuestion(`${number}?`))}];
  return askEachAnother(submissions, {count: 2, secret: '', jobs: 2, kept}, ask);
}

describe('sheets of one exam', () => {
  it('get other questions where two have drawn the same', async () => {
    const {asked, sharing} = await examOf([[1, 2, 3], [2, 3, 4, 5, 6], [3, 4]]);
    expect(asked.map(({questions}) => questions.map(({asks}) => asks).join('')))
      .to.deep.equal(['1?2?', '5?6?', '3?4?']);
    expect(sharing).to.deep.equal([]);
  });

  it('leave the questions of an earlier sheet to its student', async () => {
    const {asked, sharing} = await examOf([[1, 3, 4], [2, 5]], [1, 2]);
    expect(asked[0]!.questions.map(({asks}) => asks)).to.deep.equal(['3?', '4?']);
    expect(sharing).to.deep.equal([['ada', '1']]);
  });

  it('keep their length, and all students who share a question are named', async () => {
    const list = fc.uniqueArray(fc.nat(9), {maxLength: 6});
    await fc.assert(fc.property(fc.array(list, {maxLength: 6}), async lists => {
      const {asked, sharing} = await examOf(lists);
      expect(asked.map(({questions}) => questions.length))
        .to.deep.equal(lists.map(({length}) => Math.min(2, length)));
      const pairs = asked.flatMap((one, n) => asked.slice(n + 1).filter(other =>
        one.questions.some(({asks}) => other.questions.some(same => same.asks === asks)))
        .map(other => [one.submission, other.submission].join()));
      expect(sharing.map(pair => pair.toSorted().join())).to.have.members(pairs);
    }), {seed: 1, numRuns: 200});
  });

  it('have the same question if only the number of its line differs', () => {
    const [one, other] = ['log.ts:3', 'log.ts:9'].map(place =>
      situationIn(madeQuestion(`It lacks this line (${place}).`, {about: {place, code: 'f();'}})));
    expect(one).to.equal(other);
  });
});
