/** Questions that are made of servers' code: each has one right answer, whoever's code it is. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import vm from 'node:vm';
import {situationIn} from '../../../../harness/gradebook/exams/unshared-questions';
import {root} from '../../../../harness/host/register.js';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {LEFT_OUT, MARKS} from '../../../../harness/host/reach';
import {makeQuestions, whyNoQuestions} from '../../../../harness/tutor/quiz/make-questions';
import {withSwitches} from '../../../../harness/tutor/quiz/own-lines';
import {isAsked} from '../../../../harness/tutor/quiz/question-sources';
import {openCode} from '../../../../harness/tutor/quiz/quiz-code';
import type {OpenCode} from '../../../../harness/tutor/quiz/quiz-code';
import {whatHappens} from '../../../../harness/tutor/quiz/what-happens';
import {readActs} from '../../../../harness/protocols';
import {allLabs, findLab} from '../../../../harness/scenario/labs';
import {findSubject} from '../../../../harness/scenario/subject';
import {alternativesOf} from '../../alternatives/all-alternatives';

describe('a line of code with a switch', () => {
  const TEXT = `function f(a, b) {
  const found = [];
  if (a && b) return 'both';
  if (a || b) found.push('one');
  found.push('end');
  return found.join();
}`;
  const {lines, text} = withSwitches(TEXT, 'skeleton/f.ts', 1);
  const run = (off: number, ...given: readonly unknown[]): string => {
    const marks = new Uint32Array(LEFT_OUT + 1);
    marks[LEFT_OUT] = off;
    return vm.runInNewContext(`${text}; f(${given.join()})`, {[MARKS]: marks}) as string;
  };
  const without = (code: string, ...given: readonly unknown[]): string =>
    run(lines.find(line => line.code === code)!.number, ...given);

  it('does what it did while the switch is on', () => {
    expect([run(0, 1, 1), run(0, 1, 0), run(0, 0, 0)]).to.deep.equal(['both', 'one,end', 'end']);
  });

  it('is gone while it is off: a statement, or one side of a condition', () => {
    expect(without('if (a && b) return \'both\';', 1, 1)).to.equal('one,end');
    expect(without('found.push(\'end\');', 1, 0)).to.equal('one');
    const sides = lines.filter(({within}) => within !== undefined);
    expect(sides.map(({code, within}) => `${code} of ${within}`))
      .to.deep.equal(['a of a && b', 'b of a && b', 'a of a || b', 'b of a || b']);
    expect(run(sides[1]!.number, 1, 0)).to.equal('both');
    expect(run(sides[2]!.number, 1, 0)).to.equal('end');
  });

  it('has none if it waits, since a loop without it never ends', () => {
    const waiting = withSwitches('async function f() { await sleep(5); g(); }', 'f.ts', 1);
    expect(waiting.lines.map(({code}) => code)).to.deep.equal(['g();']);
  });

  it('is known by its place and its function', () => {
    expect(lines[0]).to.include({place: 'skeleton/f.ts:3', inside: 'f'});
  });

  it('stands in every file of the reference, and the rest is as it was', () => {
    const SWITCHES =
      /[({]+(if\()?(\$\w+\[\d+\][=,]){2}\$\w+\[\d+\][!=]==\d+\)([|&]{2}\(|\{)/g;
    const CALLS = /(?<=\{)\$statementsThatRan\[\d+\]=\$statementsThatRan\[0\];/g;
    const bare = (code: string): string =>
      code.replace(SWITCHES, '').replace(CALLS, '').replace(/[\s(){}]/g, '');
    for (const file of ['log', 'terms', 'replication', 'commit', 'election']) {
      const whole = fs.readFileSync(path.join(root, `reference/${file}.ts`), 'utf8');
      const switched = withSwitches(whole, file, 1);
      expect(switched.text.match(SWITCHES), file).to.have.lengthOf(switched.lines.length);
      expect(bare(switched.text), file).to.equal(bare(whole));
    }
  });
});

for (const {number: lab} of allLabs().filter(isAsked)) {
  describe(`a quiz about lab ${lab}`, () => {
    let code: OpenCode;
    before(() => { code = openCode(findSubject('reference'), lab); });
    after(() => code.close());

    it('asks about different things, the same with the same seed', async () => {
      const questions = await makeQuestions({lab, count: 2, seed: 1}, code);
      expect(questions).to.have.lengthOf(2);
      for (const {choices, right, asks} of questions) {
        expect(new Set(choices.map(({text}) => text)).size, asks).to.equal(choices.length);
        expect(choices.length, asks).to.be.within(3, 4);
        expect(choices.filter(({because}, n) => n !== right && because === ''), asks).to.be.empty;
      }
      expect(await makeQuestions({lab, count: 2, seed: 1}, code)).to.deep.equal(questions);
      expect(await makeQuestions({lab, count: 1, seed: 2}, code))
        .to.not.deep.equal(questions.slice(0, 1));
    });
  });
}

describe('a question that another student has', () => {
  it('is replaced, although the seed is the same', async () => {
    const code = openCode(findSubject('reference'), 1);
    const wanted = {lab: 1, count: 3, seed: 1};
    const taken = (await makeQuestions(wanted, code)).map(situationIn);
    const others = await makeQuestions(
      {...wanted, isTaken: question => taken.includes(situationIn(question))}, code);
    await code.close();
    expect(others).to.have.lengthOf(3);
    expect(others.map(situationIn).filter(one => taken.includes(one))).to.deep.equal([]);
  });
});

describe('code that is not written', () => {
  it('gives no questions, and the function to write', async () => {
    const code = openCode(findSubject('skeleton'), 5);
    expect(await makeQuestions({lab: 5, count: 1, seed: 1}, code)).to.deep.equal([]);
    expect(await whyNoQuestions(5, code)).to.include('skeleton/log.ts');
    await code.close();
  });
});

describe('a story that goes on', () => {
  it('may have two timers of a server ring in one millisecond', async () => {
    const subject = alternativesOf(findLab('timing')).find(({name}) => name === 'timer-each')!;
    const host = new InProcessHost();
    const happened = await whatHappens({
      story: {lab: 6, servers: 3, acts: readActs('S1 stands for election\n5 ms pass', 3)},
      then: readActs('a timer of S1 rings', 3),
    }, {subject, host});
    expect(happened?.deeds.join()).to.include('S1 → S2');
    await host.close();
  });
});
