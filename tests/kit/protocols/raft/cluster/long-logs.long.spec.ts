/**
 * Simulated servers with long logs: no limit that is made for endless code ends honest work.
 *
 * Read next: harness/raft/given/pieces.ts.
 */
import {expect} from 'chai';
import type {InitialServer} from '../../../../../harness/protocols/raft/cluster/cluster-parts';
import {InProcessHost} from '../../../../../harness/host/in-process-host';
import {Watchdog} from '../../../../../harness/host/limits/watchdog';
import type {ScenarioOptions, Scene} from '../../../../../harness/scenario/definition';
import {runSeed} from '../../../../../harness/scenario/run';
import {findSubject} from '../../../../../harness/scenario/subject';
import {casesToTest} from '../../../full-size';

/** One input may not have so many effects. */
const MANY = 25_000;
/** One call may not have so many arguments. */
const VERY_MANY = 150_000;

describe('simulated servers with a long log', () => {
  const host = new InProcessHost({watchdog: Watchdog.start()});
  after(() => host.close());

  async function passes(
    lab: number, options: Partial<ScenarioOptions>, body: (scene: Scene) => Promise<void>,
  ): Promise<void> {
    const {outcome} = await runSeed({
      lab, labName: 'any', section: '§5', group: 'any', title: 'any', name: 'any', points: 1,
      seeds: [1], options: {points: 1, ...options}, body,
    }, {host, seed: 1, subject: findSubject('reference')});
    expect(outcome.failure?.parts.claim ?? 'nothing failed').to.equal('nothing failed');
  }

  for (const lab of casesToTest({usual: [7], full: [6, 7]})) {
    it(`start again and apply all of it, in lab ${lab}`, async () => {
      await passes(lab, {servers: 1, initial: {S1: logOf(VERY_MANY)}}, async ({cluster}) => {
        // Behind the entry with which a new leader begins.
        expect(await cluster.one('new', {servers: 1})).to.equal(VERY_MANY + 2);
      });
    });
  }

  it('bring up a follower that has nothing', async () => {
    const initial = {S1: logOf(MANY), S2: logOf(MANY)};
    await passes(7, {servers: 3, initial}, async ({cluster}) => {
      expect(await cluster.one('new', {servers: 3})).to.equal(MANY + 2);
    });
  });
});

function logOf(entries: number): InitialServer {
  return {log: '1 '.repeat(entries)};
}
