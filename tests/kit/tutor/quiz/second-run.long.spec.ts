/** A second run finds servers that remember an earlier one. */
import {expect} from 'chai';
import {ProcessHost} from '../../../../harness/host/process/process-host';
import {raftQuestions} from '../../../../harness/protocols/raft/questions';
import {drawRun} from '../../../../harness/tutor/quiz/draw-moment';
import {runAgain} from '../../../../harness/tutor/quiz/second-run';
import type {ServerIdea} from '../../../../harness/scenario/quiz-idea';
import {Chance} from '../../../../harness/world/chance';
import {referenceWith} from '../../host/broken-subject';

const counting = (place: string): string =>
  `console.log((${place} as {n?: number}).n = ((${place} as {n?: number}).n ?? 0) + 1);`;

/** Lines at the top of log.ts, and whether a second run does the same. */
const LINES: Readonly<Record<string, readonly [string, boolean]>> = {
  'use chance and clocks and their own globalThis': [
    'console.log(Math.random(), crypto.randomUUID(), Date.now(), performance.now());' +
      counting('(globalThis as object)'), true],
  'count on a built-in object': [counting('(Array.prototype as object)'), false],
  'know whether others ran before': [
    'console.log(Object.hasOwn(Object, "ran")); Object.assign(Object, {ran: true});', false],
};

describe('a second run in a fresh realm', () => {
  for (const [what, [code, isSame]] of Object.entries(LINES)) {
    it(`${isSame ? 'agrees with' : 'finds'} servers that ${what}`, async () => {
      const subject = referenceWith(`again-${what.replaceAll(' ', '-')}`,
        {file: 'log.ts', after: 'import type {Json, Log, LogEntry} from \'#raft\';', code});
      const host = new ProcessHost({isWatched: true, isUnguarded: true});
      const chance = new Chance(1, 'again');
      // In the first run of all nobody was there before, as in a fresh realm.
      const idea = raftQuestions.ideas(5)[0] as ServerIdea;
      await drawRun(idea, chance, {subject, host});
      const {drawn} = await drawRun(idea, chance, {subject, host});
      const again = await runAgain(drawn!.past, host.afresh);
      await host.close();
      expect(again !== undefined).to.equal(isSame);
    });
  }
});
