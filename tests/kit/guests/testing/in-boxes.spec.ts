/** Graded tests may import 'mocha' and '#testing'. A server may not. */
import {expect} from 'chai';
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import type {StudentTestsRun} from '../../../../harness/scenario/student-tests';
import {FaultWatch} from '../../../../harness/scenario/errors/fault-watch';
import {CALM} from '../../../../harness/world/network';
import {World} from '../../../../harness/world/world';
import {listUnitExamples} from '../../../../harness/gradebook/similarity/unit-examples';
import {
  BROKEN, CORRECT, FILE, Submission, resultOf, verdictOf,
} from '../../grade/own-tests/both-ways';
import type {Implementation} from '../../grade/own-tests/both-ways';
import {MOCHA_FORMS, MOCHA_FORMS_PASSED} from './mocha-forms';

const SOUND = CORRECT.slice(0, 1);
const HEAD = `import {expect} from 'chai';
import sinon from 'sinon';
import {logEntries, logTerms, testServer} from '#testing';`;

async function runTests(
  text: string, logs: readonly Implementation[],
): Promise<readonly StudentTestsRun[]> {
  const submission = new Submission(text);
  try {
    return await submission.atHome(logs);
  } finally {
    submission.dispose();
  }
}

describe('a graded test file', () => {
  it('may use mocha in every usual way', async () => {
    const [run] = await runTests(MOCHA_FORMS, SOUND);
    expect(verdictOf(run!, true)).to.equal(`${MOCHA_FORMS_PASSED} passed, 0 failed`);
  });

  it('gets a test server with the log that is under test', async () => {
    const logs = [...SOUND, ...BROKEN.filter(({source}) => source.shownAs === 'never-cuts.ts')];
    const runs = await runTests(`${HEAD} it('cuts', () => {
      const {log} = testServer({log: '1 1 1'}).state;
      log.appendEntries(1, 1, logEntries('2'));
      expect(logTerms(log)).to.equal('1 2');
    });`, logs);
    expect(resultOf(runs, logs)).to.deep.equal({isAccepted: true, found: ['never-cuts.ts']});
  });

  it('may spy on a test server, although boxes share its class', async () => {
    const [run] = await runTests(`${HEAD} it('spies', () => {
      const server = testServer();
      const reset = sinon.spy(server, 'resetElectionTimer');
      server.resetElectionTimer();
      expect([reset.callCount, server.electionTimerResets]).to.deep.equal([1, 1]);
    });`, SOUND);
    expect(verdictOf(run!, true)).to.equal('1 passed, 0 failed');
  });

  it('reaches no other lab\'s code through a test server', async () => {
    const text = `${HEAD} it('stands', () => testServer().startElection());`;
    const [run] = await runTests(text, SOUND);
    expect(run!.stopped?.parts.claim).to.include('has no').and.include('election.ts');
  });

  it('finds no broken log if it is only lab 1\'s example', async () => {
    const example = listUnitExamples().find(({page}) => page === 'labs/1-log/README.md')!;
    const logs = [...CORRECT, ...BROKEN];
    const runs = await runTests(example.text, logs);
    expect(resultOf(runs, logs)).to.deep.equal({isAccepted: true, found: []});
  });
});

describe('a server', () => {
  for (const name of ['mocha', '#testing']) {
    it(`may not import ${name}`, async () => {
      const submission = new Submission(`import '${name}';`);
      const program = path.join(submission.folder, FILE);
      const host = new InProcessHost();
      const world = new World({host, seed: 1, conditions: CALM, settings: {}});
      world.observe(new FaultWatch(() => world.nowMs));
      world.add({id: 'S1', program, modules: {}}, ['S1']);
      world.boot('S1');
      const failure = await world.run(1).catch((error: Error) => error.message);
      await host.close();
      submission.dispose();
      expect(failure).to.include('only your tests may import it');
    });
  }
});
