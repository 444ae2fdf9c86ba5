/** What the other process may do, and that none of it is ever a pass or stays behind. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import sinon from 'sinon';
import {ProcessHost} from '../../../../harness/host/process/process-host';
import {LabFailure} from '../../../../harness/world/lab-failure';
import {HANGS_AFTER_MS, eventually} from '../../waiting';
import {badGuest} from '../bad-guests';
import {BAD} from '../fixtures/bad-answers';
import {StudentBoxes} from '../student-boxes';

const QUIET = "export const hello = context => { context.send('S1', context.self); };";

const NO_ANSWER = 'The servers\' process gave no answer — ';

/** Answers each input with one printed line. */
const printing = (line: string): string =>
  `say(JSON.stringify(asked.inputs.map(() => [{kind: 'log', line: ${line}}])));`;

describe('the process of the servers', () => {
  const hosts: ProcessHost[] = [];
  const start = (...options: ConstructorParameters<typeof ProcessHost>): ProcessHost => {
    const host = new ProcessHost(...options);
    hosts.push(host);
    return host;
  };
  const world = (host: ProcessHost, seed = 1) =>
    new StudentBoxes({host, id: 'process-quiet', text: QUIET, seed});
  const claimOf = (running: Promise<unknown>): Promise<string> => running.then(() => 'passed',
    (error: unknown) => error instanceof LabFailure ? error.parts.claim : String(error));

  afterEach(async () => {
    sinon.restore();
    for (const host of hosts.splice(0)) {
      await host.close();
      expect(isAlive(host.pid), 'left behind').to.equal(false);
    }
  });

  for (const {what, code, says} of BAD) {
    it(`fails every world that waits for it when it ${what}`, async () => {
      const deadlineMs = says.includes('no answer') ? 100 : HANGS_AFTER_MS;
      const host = start({guestFile: badGuest(what, code), deadlineMs});
      const worlds = [1, 2, 3].map(seed => world(host, seed));
      const claims = await Promise.all(worlds.map(one => claimOf(one.runFor(10))));

      expect(new Set(claims)).to.deep.equal(new Set([NO_ANSWER + says + '.']));
      expect(await claimOf(world(host).runFor(10)), 'a later world').to.equal(claims[0]);
    });
  }

  it('is not believed when it talks unasked', async () => {
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-cue-'));
    const code = `say('[[]]');
      setInterval(() => require('fs').existsSync(${JSON.stringify(folder)}) || say('well'), 5);`;
    const host = start({guestFile: badGuest('talks', code)});
    await world(host).runFor(0);
    fs.rmdirSync(folder);
    await eventually('the host has ended the process', () => !isAlive(host.pid));

    expect(await claimOf(world(host).runFor(10)))
      .to.equal(`${NO_ANSWER}the servers' process said something it was not asked.`);
  });

  it('waits no more than three times as long for one that waits for us', async () => {
    const clock = sinon.useFakeTimers({toFake: ['setTimeout', 'clearTimeout', 'performance']});
    // The first answer has a longer deadline, so the question comes after it.
    const code = "if (lines === 1) say('[[]]'); else say('?a question');";
    let isAsked = false;
    const host = start({
      guestFile: badGuest('asks', code), deadlineMs: 100, questions: () => {
        isAsked = true;
        return new Promise(() => {});
      },
    });
    await world(host).runFor(0);
    let claim: string | undefined;
    void claimOf(world(host).runFor(10)).then(text => { claim = text; });
    await eventually('the process asks', () => isAsked);

    await clock.tickAsync(299);
    expect(claim).to.equal(undefined);
    await clock.tickAsync(1);
    expect(claim).to.match(/no answer within 0\.1 s of real/);
  });

  it('may ask a question that arrives in many chunks', async () => {
    const code = `if (lines === 1) say('?'.repeat(500_001)); else say('[[]]');`;
    const questions = sinon.stub<[string], Promise<string>>().resolves('{}');
    await world(start({guestFile: badGuest('asks at length', code), questions})).runFor(0);

    expect(questions.args.map(([line]) => line.length)).to.deep.equal([500_000]);
  });

  it('may not finish an input while its question is open', async () => {
    const code = `say(lines === 1 ? '?a question' : '[[]]');`;
    const host: ProcessHost = start({
      guestFile: badGuest('does not wait', code), questions: () => host.interject('{}'),
    });

    expect(await claimOf(world(host).runFor(0))).to.include('went on before there was an answer');
  });

  it('costs one line for all worlds that wait at the same moment', async () => {
    const code = printing('String(lines)');
    const host = start({guestFile: badGuest('counts lines', code)});
    const worlds = Array.from({length: 16}, (_, n) => world(host, n));
    for (let round = 0; round < 10; round++) {
      await Promise.all(worlds.map(one => one.call('S1', 'hello')));
    }

    const lines = worlds.flatMap(one => one.printedBy('S1')).map(Number);
    expect(lines).to.have.lengthOf(16 * 11);
    expect(Math.max(...lines)).to.be.at.most(12);
  });

  it('carries any text there and back', async () => {
    const text = 'export const echo = (context, value) => value;';
    const boxes = new StudentBoxes({host: start(), id: 'process-echo', text});
    const odd = ['\u2028\u2029\r\n\t\0', 'é€😀', '\ud800', '"\\', 'x'.repeat(1_000_000)];

    expect(await boxes.call('S1', 'echo', odd)).to.deep.equal(odd);
  });

  it('has no word of an input that takes too long where no thread looks for it', async () => {
    // No machine is fast enough for a limit below zero.
    const boxes = world(start({isUnguarded: true, inputCpuMs: -1}));

    expect(await claimOf(boxes.runFor(0)))
      .to.equal(`${NO_ANSWER}the process that ran the servers ended (code 1).`);
  });

  it('says when it cannot start', async () => {
    const host = start({guestFile: '/nowhere.js'});
    expect(await claimOf(world(host).runFor(0)))
      .to.equal(`${NO_ANSWER}the process that ran the servers ended (code 1).`);
  });

  it('knows nothing of the environment', async () => {
    process.env['SECRET_OF_THE_GRADER'] = 'x';
    const code = printing('Object.keys(process.env).join()');
    const boxes = world(start({guestFile: badGuest('environment', code)}));
    await boxes.runFor(0);

    delete process.env['SECRET_OF_THE_GRADER'];
    expect(boxes.printedBy('S1')[0]).to.match(/^PATH(,FLOTILLA_CACHE)?$/);
  });
});

function isAlive(pid: number | undefined): boolean {
  if (pid === undefined) return false;
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}
