/** A ticker that is left behind at each reset stops a long test early. Other designs go on. */
import {expect} from 'chai';
import type {Host} from '../../../../harness/host/box';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {ProcessHost} from '../../../../harness/host/process/process-host';
import {findLab} from '../../../../harness/scenario/labs';
import type {Outcome} from '../../../../harness/scenario/outcome';
import {registry} from '../../../../harness/scenario/registry';
import {runSeed} from '../../../../harness/scenario/run';
import {layOver} from '../../freedoms/lay-over';

const SETS_TIMER = 'this.electionTimer = setTimeout(() => this.onElectionTimeout(), timeoutMs);';

/** Runs a test of lab 6 on the reference, with one more line in `electionTimerReset`. */
async function runWith(
  id: string, line: string, scenario: string, host: Host = new InProcessHost(),
): Promise<Outcome> {
  const edits = {'timing.ts': [[SETS_TIMER, SETS_TIMER + line]]} as const;
  const subject = layOver({id, change: id, edits});
  const {outcome} = await runSeed(registry.find(findLab('6'), scenario), {subject, host, seed: 1});
  await host.close();
  return outcome;
}

describe('the timers of electionTimerReset', () => {
  for (const [id, line] of Object.entries({
    'an-interval': 'setInterval(() => undefined, 10);',
    'a-chain': 'const tick = (): void => { setTimeout(tick, 10); }; tick();',
  })) {
    it(`stop a server that leaves ${id} behind at each reset, and name the line`, async () => {
      const {failure, events} = await runWith(`leaves-${id}`, line, 'late-follower');

      expect(failure?.parts.rule).to.equal('timers-do-not-multiply');
      expect(failure?.parts.stack?.[0]).to.match(/timing\.ts:\d+/);
      expect(events).to.be.below(30_000);
    });
  }

  it('stop a candidate that leaves a ticker behind at each election', async () => {
    const {failure} = await runWith('leaves-tickers', 'setInterval(() => 0, 10);', 'spread');

    expect(failure?.parts.rule).to.equal('timers-do-not-multiply');
  });

  it('may leave a slow timer behind at each election, which the lab does not forbid', async () => {
    const line = 'if (this.server.state.role === \'candidate\') ' +
      'setInterval(() => 0, this.server.settings.rpcTimeoutMs);';

    expect((await runWith('leaves-retry-timers', line, 'spread')).verdict).to.equal('passed');
  });

  it('share an input if they pile up and do nothing, in the same way on every host', async () => {
    const hosts = [new InProcessHost(), new InProcessHost({drain: 'hop'}), new ProcessHost()];
    const runs: (readonly [string | undefined, number])[] = [];
    for (const host of hosts) {
      const {failure, events} = await runWith(
        'leaves-an-interval', 'setInterval(() => undefined, 10);', 'no-old-tickers', host);
      runs.push([failure?.parts.claim, events]);
    }
    const [claim, events] = runs[0]!;

    expect(runs).to.deep.equal(hosts.map(() => runs[0]));
    expect(Number(/^Too many timers fired: (\d+)/.exec(claim ?? '')?.[1])).to.be.above(10_000);
    expect(events).to.be.below(15_000);
  });

  for (const [id, line] of Object.entries({
    'one-endless-ticker': 'Object.assign(this, {one: Reflect.get(this, \'one\') ?? ' +
      'setInterval(() => undefined, 10)});',
    'tickers-that-count-down': 'let left = 2 * electionTimeoutMs / 50; ' +
      'const ticker = setInterval(() => { if (--left <= 0) clearInterval(ticker); }, 50);',
    'timers-that-ring-once-and-late': 'setTimeout(() => undefined, 5 * electionTimeoutMs);',
  })) {
    it(`may be ${id}, also with many messages and long pauses`, async () => {
      for (const scenario of ['late-follower', 'varied']) {
        expect((await runWith(id, line, scenario)).verdict, scenario).to.equal('passed');
      }
    });
  }
});
