/** Questions are about their lab, need their picture, and lead to the code that decides. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {raftQuestions} from '../../../../harness/protocols/raft/questions';
import {GUESSES} from '../../../../harness/tutor/quiz/blind-guesses';
import {keepFiles} from '../../../../harness/tutor/quiz/kept-files';
import {makeQuestions, whyNoQuestions} from '../../../../harness/tutor/quiz/make-questions';
import {pictureOf} from '../../../../harness/tutor/quiz/picture';
import type {Question} from '../../../../harness/tutor/quiz/question';
import {isAsked} from '../../../../harness/tutor/quiz/question-sources';
import {answerText} from '../../../../harness/tutor/quiz/question-text';
import {openCode} from '../../../../harness/tutor/quiz/quiz-code';
import {quizPart} from '../../../../harness/tutor/quiz/quiz-page';
import {allLabs, findLab} from '../../../../harness/scenario/labs';
import {findSubject} from '../../../../harness/scenario/subject';
import {bySize} from '../../full-size';
import {guessedShare} from './guessed-share';

const QUIZZES = bySize({usual: 1, full: 20});

describe('questions about the reference', () => {
  const asked: Question[] = [];
  const quizzes: (readonly Question[])[] = [];
  const askedLike = (words: RegExp): readonly Question[] => {
    const found = asked.filter(({asks}) => words.test(asks));
    expect(found, String(words)).to.not.be.empty;
    return found;
  };

  before(async () => {
    for (const {number: lab} of allLabs().filter(isAsked)) {
      const code = openCode(findSubject('reference'), lab);
      for (let seed = 1; seed <= QUIZZES; seed++) {
        quizzes.push(await makeQuestions({lab, count: 5, seed}, code));
        asked.push(...quizzes.at(-1)!);
      }
      await code.close();
    }
  });

  for (const [name, guess] of Object.entries(GUESSES)) {
    it(`are hardly won more often than by chance with ${name}`, function () {
      const share = guessedShare(guess, asked);
      this.test!.title += `: ${Math.round(100 * share)} % of ${asked.length}`;
      expect(share).to.be.below(0.39);
    });
  }

  for (const lab of [1, 2, 3, 4, 5]) {
    it(`of lab ${lab} are decided in its own files, four of five at least`, () => {
      const files = findLab(String(lab)).files.map(({file}) => `/${file}:`);
      const all = asked.filter(one => one.lab === lab);
      const own = all.filter(({decidedIn}) => files.some(file => decidedIn.join().includes(file)));
      expect(own.length / all.length).to.be.at.least(0.8);
    });
  }

  it('are five in each quiz, with five different templates', () => {
    for (const quiz of quizzes) {
      expect(new Set(quiz.map(({template}) => template)).size, `lab ${quiz[0]?.lab}`).to.equal(5);
    }
  });

  it('include the main idea of their lab in each quiz', () => {
    for (const quiz of quizzes) {
      const [main] = raftQuestions.ideas(quiz[0]!.lab);
      expect(quiz.map(({idea}) => idea?.name)).to.include(main!.name);
    }
  });

  it('are all about commitIndex in lab 4, and about a read in each quiz of lab 6', () => {
    for (const {asks} of asked.filter(({lab}) => lab === 4)) expect(asks).to.include('commitIndex');
    for (const quiz of quizzes.filter(([first]) => first?.lab === 6)) {
      expect(quiz.map(({asks}) => asks).join()).to.include('for a read');
    }
  });

  it('give the rule after a wrong answer only, in the terminal and on the page', () => {
    for (const question of asked) {
      const {right, choices, idea} = question;
      for (const chosen of [right, (right + 1) % choices.length]) {
        const page = quizPart({title: '', questions: [question], place: 0, chosen: [chosen]});
        const text = answerText(question, chosen).replaceAll('\n', ' ');
        expect(text.includes(`The rule: ${idea!.rule}`)).to.equal(chosen !== right);
        expect(String(page).includes('The rule:')).to.equal(chosen !== right);
      }
    }
  });

  it('name no code that only shares a name with a function that ran', () => {
    expect(asked.flatMap(({decidedIn}) => decidedIn).join())
      .to.not.match(/driver\.ts|kv-client\.ts|followers \(reference\/reads/);
  });

  it('name the line that decides a vote, or restarts a timer', () => {
    const reasons = askedLike(/Who votes/)
      .flatMap(({choices}) => choices.map(({because}) => because));
    expect(reasons.join()).to.include('It depends on "isUpToDate" in');
    for (const {decidedIn} of askedLike(/restart its election timer/)) {
      expect(decidedIn.join()).to.match(/handleRequestVote|handleAppendEntries|electionTimerReset/);
    }
  });

  it('have no choice that reads like the letter of another', () => {
    for (const {text} of asked.flatMap(({choices}) => choices)) {
      expect(text).to.not.match(/^[a-d](,|$)/);
    }
  });

  it('list the messages in flight only where the answer depends on all of them', () => {
    for (const question of asked) {
      expect(pictureOf(question).includes('In flight'), question.asks)
        .to.equal(question.asks.startsWith('One message is lost'));
    }
  });

  it('show in a browser each snapshot that the terminal shows', () => {
    const snapshots = asked.flatMap(question =>
      [...pictureOf(question).matchAll(/^S\d .*(\[\d+\/\d+\])/gm)]
        .map(([, snapshot]) => ({question, snapshot})));
    expect(snapshots).to.not.be.empty;
    for (const {question, snapshot} of snapshots) {
      expect(String(quizPart({title: '', questions: [question], place: 0, chosen: []})))
        .to.include(snapshot);
    }
  });
});

describe('a quiz about a log whose append', () => {
  async function askWith(line: string): Promise<readonly [readonly string[], string]> {
    const text = fs.readFileSync(path.join(root, 'reference/log.ts'), 'utf8')
      .replace(/\n {2}append\(.*\{\n/, `$&${line}\n`);
    const code = openCode({...findSubject('reference'), overlay: keepFiles({'log.ts': text})}, 1);
    const claims: string[] = [];
    const onFailure = (claim: string): void => { claims.push(claim); };
    const questions = await makeQuestions({lab: 1, count: 5, seed: 1, onFailure}, code);
    const why = await whyNoQuestions(1, code);
    await code.close();
    expect(questions.map(pictureOf)).to.deep.equal([]);
    return [claims, why];
  }

  for (const [does, line, why] of [
    ['throws', 'throw new Error("no room");', /no room/], ['does not compile', '(;', /log\.ts/],
  ] as const) {
    it(`${does} gives up after a dozen stories, and says why`, async () => {
      const [claims, said] = await askWith(line);
      expect(claims).to.have.lengthOf.within(1, 12);
      expect(said).to.match(why);
    });
  }

  it('keeps nothing shows no entries that are not there', async () => {
    await askWith('return 1;');
  });
});
