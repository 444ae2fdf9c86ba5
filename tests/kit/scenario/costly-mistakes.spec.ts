/**
 * A mistake that repeats its work is cut short, so that its lab does not take much longer.
 *
 * Read next: harness/guests/runtime/driver-guest.ts; harness/protocols/raft/cluster/long-start.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {findLab} from '../../../harness/scenario/labs';
import type {Outcome} from '../../../harness/scenario/outcome';
import {registry} from '../../../harness/scenario/registry';
import {runSeed} from '../../../harness/scenario/run';
import {findSubject} from '../../../harness/scenario/subject';
import {layOver} from '../mutants/lay-over';
import {mutantsOf} from '../mutants/mutants-of';

interface Mistake {
  readonly file: string;
  readonly edit: readonly [find: string, replace: string];
  readonly seed: number;
}

describe('a mistake that repeats its work', () => {
  const host = new InProcessHost();
  after(() => host.close());

  async function run(lab: number, name: string, {file, edit, seed}: Mistake): Promise<Outcome> {
    const [mutant] = mutantsOf(lab, file, {
      [`costly-${name}`]: {mistake: name, edits: [edit], caughtBy: [], says: /./},
    });
    const definition = registry.find(findLab(String(lab)), name);
    return (await runSeed(definition, {subject: layOver(mutant!), host, seed})).outcome;
  }

  it('gets no more answers from the machine of lab 7d', async () => {
    const repeats = 'for (let n = 0; n < 1_000; n++) await this.step(input);';
    const edit = ['await this.step(input);', `{ ${repeats} throw new Error('no end'); }`] as const;
    const {failure} = await run(7, 'alarm-3', {file: 'driver.ts', edit, seed: 1});

    expect(failure?.parts.claim).to.match(/^The machine was given "a" again/);
  });

  it('has only its first errors traced if each of many calls throws', async () => {
    const calls = Array.from({length: 100}, () => ({call: 'termAt', on: 'log', arguments: [-1]}));
    const frames: number[] = [];
    await runSeed({
      ...registry.find(findLab('1'), 'bad-term-4'),
      body: async ({object}) => {
        const answers = await object.run([{construct: 'RaftLog', as: 'log'}, ...calls]);
        frames.push(...answers.flatMap(one => ('threw' in one ? one.threw.frames.length : [])));
      },
    }, {subject: findSubject('reference'), host, seed: 1});

    expect(frames).to.have.lengthOf(100);
    expect(frames[0]).to.be.above(0);
    expect(frames.at(-1)).to.equal(0);
  });

  it('does not send a long log once per command at the start of a varied world', async () => {
    const edit = ['if (!this.isWaitingFor(follower)) this.sendTo(follower);\n    }',
      'this.sendTo(follower);\n    }'] as const;
    const {bytes} = await run(6, 'varied', {file: 'timing.ts', edit, seed: 4});

    expect(bytes).to.be.below(2_000_000);
  });
});
