/** A failure of lab 12 says what happened, in the words of the student's language. */
import {expect} from 'chai';
import type {ChildProcess} from 'node:child_process';
import {EventEmitter} from 'node:events';
import {PassThrough} from 'node:stream';
import sinon from 'sinon';
import type {ProgramDied} from '../../../../harness/host/box';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import type {Difference} from '../../../../harness/host/same-again';
import {LinePipe} from '../../../../harness/scenario/programs/line-pipe';
import {notRepeated} from '../../../../harness/scenario/programs/not-repeated';
import {readPlacedError} from '../../../../harness/scenario/programs/thrown-errors';
import {readErrorOutput} from '../../../../harness/scenario/programs/tracebacks';
import {resultOf} from '../../../../harness/scenario/results';
import {eventually} from '../../waiting';
import {subjectFrom} from './designs';
import {scenariosNamed} from './programs';

const STANDS_ONCE = `export function createServer(environment) {
  let term = 0;
  setTimeout(() => { term++; }, environment.electionTimeoutMs);
  const getState = () => ({term, isLeader: false});
  return {receive() {}, start: () => null, snapshot() {}, getState};
}`;

const STUCK_NOTES = {
  'raft.py:7': 'Traceback (most recent call last):\n  File "raft.py", line 7, in on_timer\n' +
    'This input is stuck. Is there a loop that does not end?',
  'raft.go:7': 'fatal error: this input is stuck. Is there a loop or a wait that does not end?\n' +
    'goroutine 1 [runnable]:\nmain.(*Raft).OnTimer(0xc0)\n\t/lab/raft.go:7 +0x1',
  'Raft.java:7': 'Exception in thread "main" This input is stuck. Is there a loop?\n' +
    '\tat app//Raft.onTimer(Raft.java:7)',
};

/** A program writes this error output, and then never answers. */
async function deathAfter(errorOutput: string): Promise<ProgramDied> {
  const clock = sinon.useFakeTimers({toFake: ['setTimeout', 'clearTimeout', 'performance']});
  try {
    const stderr = new PassThrough();
    const streams = {stdin: new PassThrough(), stdout: new PassThrough(), stderr};
    const child = Object.assign(new EventEmitter() as ChildProcess, streams);
    const pipe = new LinePipe({child, kill: () => undefined}, {startMs: 1_000, answerMs: 1_000});
    const asked = pipe.ask(['{}'], () => 'the timer of S1').catch(() => undefined);
    stderr.emit('data', `${errorOutput}\n`);
    await eventually('the program is ended', () => {
      clock.tick(1_000);
      return pipe.death !== undefined;
    });
    await asked;
    return pipe.death!;
  } finally {
    clock.restore();
  }
}

describe('a report of lab 12', () => {
  it('counts no elections that did not happen', async () => {
    const host = new InProcessHost();
    const options = {subject: subjectFrom(STANDS_ONCE), host, explain: false};
    const {shown} = await resultOf(scenariosNamed('timeouts')[0]!, options);
    await host.close();
    const {rule, claim, facts} = shown.failure!.parts;
    expect(rule).to.equal('random-timeouts-in-range');
    expect(claim).to.match(/^S1 stood for election in term 1, but not again within 1200ms — /);
    expect(facts).to.deep.equal([{who: 'S1', what: 'stood after waiting 300 ms'}]);
  });

  for (const [place, note] of Object.entries(STUCK_NOTES)) {
    it(`takes a starter's note about a loop at ${place} for no print`, async () => {
      const {message, errorLines, stackOfProgram} = await deathAfter(`my print\n${note}`);
      expect(message).to.include('a loop or a wait').and.not.include('flush');
      expect(errorLines).to.deep.equal(['my print']);
      expect(stackOfProgram[0]).to.include(place);
    });
  }

  it('names the starter\'s random numbers if a program does not repeat', () => {
    const difference = {box: 'S1', input: {kind: 'timer', nowMs: 5}, inputNumber: 2} as Difference;
    const hintFor = (language?: string) => notRepeated(difference, language).parts.hint;
    expect(hintFor('python')).to.include('environment.random and environment.now_ms');
    expect(hintFor('go')).to.include('environment.Random and environment.NowMs');
    expect(hintFor('java')).to.include('environment.random and environment.nowMs()');
    expect(hintFor()).to.include('seeded from boot').and.not.include('starter');
  });

  it('leaves Java\'s modules out of a failed cast', () => {
    const cast = 'ClassCastException: class java.lang.Long cannot be cast to class Raft$Entry';
    for (const modules of [
      '(java.lang.Long and java.lang.Integer are in module java.base of loader \'bootstrap\')',
      '([I is in module java.base of loader \'bootstrap\'; Raft$Entry is in unnamed module of ' +
        'loader \'app\')',
      '(Raft$Ask and Raft$Entry are in unnamed module of loader \'app\')',
    ]) {
      expect(readPlacedError(`threw ${cast} ${modules}`, {}).text).to.equal(`threw ${cast}`);
      const printed = [`Exception in thread "main" ${cast} ${modules}`, '\tat A.b(A.java:1)'];
      expect(readErrorOutput(printed).tracebacks[0]!.text).to.equal(cast);
    }
  });
});
