/**
 * A report leaves out the runs that cost much and tell nothing new.
 *
 * Read next: harness/scenario/blame/watched-runs.ts; harness/scenario/blame/earlier-labs.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {earlierLabThatFails} from '../../../harness/scenario/blame/earlier-labs';
import {mayBeShort, withBulkNoted} from '../../../harness/scenario/blame/watched-runs';
import {judgedAs} from '../../../harness/scenario/fix-first';
import {findLab, findNamed} from '../../../harness/scenario/labs';
import type {Outcome} from '../../../harness/scenario/outcome';
import {registry} from '../../../harness/scenario/registry';
import {runSeed} from '../../../harness/scenario/run';
import {layOver} from '../freedoms/lay-over';
import {StudentBoxes} from '../host/student-boxes';

describe('a report', () => {
  const host = new InProcessHost();
  after(() => host.close());
  const subject = {
    ...layOver({id: 'copies-nothing', change: 'copies no byte of a frame', edits: {
      'framing.ts': [['target.set(chunk.subarray(0, used), targetOffset);', '']],
    }}),
    name: 'reference',
  };

  it('repeats a long life only if it has failed', () => {
    const definition = registry.find(findLab('7'), 'connections-forgotten');
    const verdicts = ['passed', 'failed'] as const;

    expect(verdicts.map(verdict => mayBeShort({definition, verdict, hasLongLife: true})))
      .to.deep.equal([false, true]);
  });

  it('repeats a failure with a huge result only if no cheaper one can take its place', async () => {
    const definitions = ['chunk-9', 'chunk-1'].map(name => registry.find(findLab('2'), name));
    const outcomes: Outcome[] = [];
    for (const definition of definitions) {
      outcomes.push((await runSeed(definition, {subject, host, seed: 1})).outcome);
    }
    const judged = definitions.map((definition, n) => judgedAs(definition, outcomes[n]!));

    expect(withBulkNoted(judged, outcomes).map(mayBeShort)).to.deep.equal([false, true]);
    expect(withBulkNoted(judged.slice(0, 1), outcomes).map(mayBeShort)).to.deep.equal([true]);
  });

  it('tries the earlier tests of a single file only if that file ran in the failure', async () => {
    const labAfter = async (file: string): Promise<number | undefined> => {
      const search = {subject, host, files: new Set([`reference/${file}`]), passed: new Set([])};
      return (await earlierLabThatFails(findNamed('7d'), search))?.lab.number;
    };

    expect([await labAfter('framing.ts'), await labAfter('network.ts')])
      .to.deep.equal([2, undefined]);
  });

  it('takes no stacks in a host that skips them, and takes them again afterwards', async () => {
    const text = 'export function work() { return new Error().stack.includes(\'work\'); }';
    const hasStack = (one: InProcessHost): Promise<unknown> =>
      new StudentBoxes({host: one, id: 'tells-its-stack', text}).call('S1', 'work')
        .finally(() => one.close());

    expect(await hasStack(new InProcessHost())).to.equal(true);
    expect(await hasStack(new InProcessHost({skipsStacks: true}))).to.equal(false);
    expect(new Error().stack).to.include('cheap-reruns');
  });
});
