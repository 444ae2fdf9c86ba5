/**
 * A report leaves out the runs that cost much and tell nothing new.
 *
 * Read next: harness/scenario/reruns/bounded-runs.ts;
 * harness/feedback/diagnosis/ranking/earlier-labs.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import sinon from 'sinon';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {earlierLabThatFails} from '../../../../harness/feedback/diagnosis/ranking/earlier-labs';
import {
  mayBeShort, runIfShort, withBulkNoted,
} from '../../../../harness/scenario/reruns/bounded-runs';
import {judgedAs} from '../../../../harness/scenario/diagnosis';
import {findLab, findNamed} from '../../../../harness/scenario/labs';
import type {Outcome} from '../../../../harness/scenario/outcome';
import {registry} from '../../../../harness/scenario/registry';
import {RerunBudget} from '../../../../harness/scenario/reruns/rerun-budget';
import {runSeed} from '../../../../harness/scenario/run';
import type {Subject} from '../../../../harness/scenario/subject';
import {layOver} from '../../freedoms/lay-over';
import {StudentBoxes} from '../../host/student-boxes';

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

  describe('with notes on the earlier labs that have passed', () => {
    const changed = (file: string, right: string, wrong: string): Subject => ({
      ...layOver({id: `noted-${file}`, change: 'has one edit', edits: {[file]: [[right, wrong]]}}),
      name: 'reference',
    });
    const withDriver = (comment: string): Subject =>
      changed('driver.ts', 'await write();', `await write(); // ${comment}`);
    let notesFolder: string;
    beforeEach(() => { notesFolder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-notes-')); });
    afterEach(() => fs.rmSync(notesFolder, {recursive: true}));

    /** Returns the lab that fails, the runs that were started, and the events charged. */
    async function check(one: Subject): Promise<readonly (number | undefined)[]> {
      const budget = new RerunBudget();
      const charge = sinon.spy(budget, 'charge');
      const found = await earlierLabThatFails(findNamed('7d'), {
        subject: one, host, budget, notesFolder, skipsLongLife: true,
        files: new Set(['reference/framing.ts']), passed: new Set([]),
      });
      return [found?.lab.number, charge.callCount, budget.spent];
    }

    it('runs none again while only the failing part changes, and charges the same', async () => {
      const [found, runs, spent] = await check(withDriver('first'));

      expect([found, runs! > 10]).to.deep.equal([undefined, true]);
      expect(await check(withDriver('second'))).to.deep.equal([undefined, 1, spent]);
    });

    it('runs them again when one of their files changes, and notes no failure', async () => {
      await check(withDriver('first'));

      expect([(await check(subject))[0], (await check(subject))[0]]).to.deep.equal([2, 2]);
    });

    it('runs them again when a note is damaged', async () => {
      const first = await check(withDriver('first'));
      for (const name of fs.readdirSync(notesFolder)) fs.truncateSync(`${notesFolder}/${name}`, 2);

      expect(await check(withDriver('first'))).to.deep.equal(first);
    });
  });

  it('stops a repeated run at a huge input, if it skips long lives', async () => {
    const definition = registry.find(findLab('1'), 'long-log');
    const verdictWith = async (skipsLongLife: boolean): Promise<string | undefined> =>
      (await runIfShort(definition, {subject, host, seed: 1, skipsLongLife}))?.verdict;

    expect([await verdictWith(false), await verdictWith(true)])
      .to.deep.equal(['passed', undefined]);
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
