/**
 * Questions about solutions that are written differently, in three labs. FULL_SIZE=1 takes two
 * solutions of every lab, and asks 100 questions about each.
 *
 * Read next: harness/tutor/quiz/make-questions.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Reach} from '../../../../harness/host/reach';
import {GUESSES} from '../../../../harness/tutor/quiz/blind-guesses';
import {makeQuestions} from '../../../../harness/tutor/quiz/make-questions';
import type {Question} from '../../../../harness/tutor/quiz/question';
import {isAsked} from '../../../../harness/tutor/quiz/question-sources';
import {openCode} from '../../../../harness/tutor/quiz/quiz-code';
import {whatHappens} from '../../../../harness/tutor/quiz/what-happens';
import {allLabs} from '../../../../harness/scenario/labs';
import {findSubject} from '../../../../harness/scenario/subject';
import {alternativesOf} from '../../alternatives/all-alternatives';
import {bySize, casesToTest, itAtFullSize} from '../../full-size';
import {guessedShare} from './guessed-share';

const COUNT = bySize({usual: 2, full: 100});
/** These labs ask about an object, about a story, and about servers with timers. */
const SAMPLED_LABS = [1, 5, 6];
const SPOILED_RUNS = 3;
const A_QUIZ = 5;

describe('questions about different solutions', () => {
  const labs = allLabs().filter(isAsked);
  const sampled = labs.filter(({number}) => SAMPLED_LABS.includes(number));
  const lastSolutions = (some: typeof labs, countPerLab: number) => some.flatMap(lab =>
    [findSubject('reference'), ...alternativesOf(lab)].slice(-countPerLab)
      .map(solution => ({lab: lab.number, solution})));
  const solutions = casesToTest({usual: lastSolutions(sampled, 1), full: lastSolutions(labs, 2)});
  const asked: Question[] = [];

  for (const [n, {lab, solution}] of solutions.entries()) {
    it(`have one right answer each, which the code gives again: ${solution.name}`, async () => {
      const code = openCode(solution, lab);
      const questions: Question[] = [];
      for (let seed = n + 1; questions.length < COUNT; seed += solutions.length) {
        const count = Math.min(A_QUIZ, COUNT - questions.length);
        const quiz = await makeQuestions({lab, count, seed}, code);
        expect(quiz, `seed ${seed}`).to.have.lengthOf(count);
        questions.push(...quiz);
      }
      await code.close();
      // Without any switch.
      const host = new InProcessHost({reach: new Reach()});
      for (const question of questions) {
        if (!('story' in question)) continue;
        const {story, then, about, happens, asks} = question;
        const again = await whatHappens({story, then}, {subject: solution, host});
        // Some questions tell more than the picture shows.
        if (about === undefined) expect(happens, asks).to.include.members(again?.deeds ?? ['']);
      }
      await host.close();
      for (const {choices} of questions) {
        expect(new Set(choices.map(({text}) => text)).size).to.equal(choices.length);
      }
      asked.push(...questions);
    });
  }

  const shareOf = (texts: readonly string[]): number => {
    const counts = new Map<string, number>();
    for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1);
    return Math.max(...counts.values()) / texts.length;
  };

  it('are not asked if a second run says something else', async () => {
    const code = openCode(findSubject('reference'), 5);
    const {host} = code.again;
    const step = host.step.bind(host);
    const proposed: string[] = [];
    // The hook sees each question before its second run.
    const isTaken = ({asks}: Question): boolean => {
      proposed.push(asks);
      return false;
    };
    // For the first questions, servers neither send nor change anything there.
    host.step = async batch => (await step(batch)).map(effects => effects.filter(({kind}) =>
      proposed.length > SPOILED_RUNS || kind !== 'send' && kind !== 'changed'));
    const made = await makeQuestions({lab: 5, count: 1, seed: 1, isTaken}, code);
    expect(proposed).to.have.lengthOf(SPOILED_RUNS + 1);
    expect(made.map(({asks}) => asks)).to.deep.equal(proposed.slice(-1));
    await code.close();
  });

  it('have their right answers in all places', () => {
    expect(shareOf(asked.map(({right}) => String(right)))).to.be.below(0.6);
  });

  // The usual run has too few questions to say anything about guessing.
  itAtFullSize('have right answers that look like the wrong ones', () => {
    for (const [name, guess] of Object.entries(GUESSES)) {
      expect(guessedShare(guess, asked), name).to.be.below(0.4);
    }
  });

  itAtFullSize('have no answer that is often right', () => {
    const votes = asked.filter(({asks}) => asks.includes('Who votes'));
    expect(votes).to.have.lengthOf.above(COUNT / 4);
    expect(shareOf(votes.map(({choices, right}) => choices[right]!.text))).to.be.below(0.4);
  });
});
