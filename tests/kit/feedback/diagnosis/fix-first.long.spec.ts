/**
 * Which function is named for a mistake, from this process and another.
 *
 * Read next: harness/feedback/diagnosis/fix-first.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {ProcessHost} from '../../../../harness/host/process/process-host';
import {Reach} from '../../../../harness/host/reach';
import type {WatchedHost} from '../../../../harness/host/reach';
import {earlierLabThatFails} from '../../../../harness/feedback/diagnosis/ranking/earlier-labs';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {functionToFix, openSearch} from '../../../../harness/feedback/diagnosis/fix-first';
import {judgedAs} from '../../../../harness/scenario/diagnosis';
import type {Judged} from '../../../../harness/scenario/diagnosis';
import {findLab, findNamed} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import type {Subject} from '../../../../harness/scenario/subject';
import {allMutants, layOver} from '../../mutants/lay-over';

function brokenBy(id: string): Subject {
  return layOver(allMutants().find(mutant => mutant.id === id)!);
}

async function judged(lab: string, subject: Subject): Promise<ReturnType<typeof judgedAs>[]> {
  const host = new InProcessHost();
  const found = [];
  for (const definition of registry.scenariosOf(findLab(lab)).slice(0, 30)) {
    const {shown} = await resultOf(definition, {subject, host, explain: false});
    found.push(judgedAs(definition, shown));
  }
  await host.close();
  return found;
}

describe('the function to fix first', () => {
  it('is the same, whichever process the code runs in', async () => {
    const subject = brokenBy('R16-half-is-a-majority');
    const ran = await judged('commit', subject);
    const hosts: readonly WatchedHost[] = [
      new InProcessHost({reach: new Reach()}), new ProcessHost({isWatched: true}),
    ];
    const [here, there] = await Promise.all(hosts.map(host => functionToFix(ran, subject, {host})));
    await Promise.all(hosts.map(host => host.close()));

    expect(here?.place).to.match(/^advanceCommitIndex \(.*commit\.ts:\d+\)$/);
    expect(there).to.deep.equal(here);
  });

  it('waits for an earlier lab that fails', async () => {
    const subject = brokenBy('R5-never-truncates');
    const host = new InProcessHost({reach: new Reach()});
    const test = registry.find(findLab('commit'), 'earlier-leadership');
    const {shown} = await resultOf(test, {subject, host, explain: false});
    const search = await openSearch([judgedAs(test, shown)], subject, {host});
    await host.close();

    expect(search?.earlierLab).to.deep.include({lab: findLab('log')});
  });

  it('waits for a leak in an earlier lab only if no ordinary test has failed', async () => {
    const subject = brokenBy('keeps-answered-reads');
    const definition = registry.find(findLab('7'), 'basic');
    const hasNoLeak = (one: ScenarioDefinition): boolean => one.name !== 'read-forgotten';
    const passed = ['1', '3', '4', '5', '6', '7a', '7b']
      .flatMap(lab => registry.scenariosNamed(findNamed(lab))).filter(hasNoLeak)
      .map((one): Judged => ({definition: one, verdict: 'passed', seed: 1, isEndless: false}));
    const waitsAfter = async (hasLongLife: boolean): Promise<boolean> => {
      const host = new InProcessHost({reach: new Reach()});
      const failed: Judged = {...passed[0]!, definition, verdict: 'failed', hasLongLife};
      const search = await openSearch([...passed, failed], subject, {host});
      await host.close();
      return search!.earlierLab !== undefined;
    };

    expect(await waitsAfter(true)).to.equal(true);
    expect(await waitsAfter(false)).to.equal(false);
  });

  it('waits for an earlier part whose mistake is in a file that it only extends', async () => {
    const host = new InProcessHost({reach: new Reach()});
    const files = new Set(['reference/replication.ts']);
    const subject = {...brokenBy('b-hint-needs-a-term'), name: 'reference'};
    const passed = new Set(['replication', 'commit', 'election', 'timing']
      .flatMap(lab => registry.scenariosOf(findLab(lab))));
    const found = await earlierLabThatFails(findNamed('7c'), {subject, host, files, passed});
    await host.close();

    expect(found?.part?.letter).to.equal('b');
  });
});
