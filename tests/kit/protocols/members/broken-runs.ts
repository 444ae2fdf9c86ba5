/**
 * Runs a few acts on lab 13's servers, with one edit of the reference or with none.
 *
 * Read next: the specs beside it.
 */
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import type {MemberCluster, MemberOptions} from '../../../../harness/protocols/members';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {findLab} from '../../../../harness/scenario/labs';
import type {FailureReport} from '../../../../harness/scenario/outcome';
import {registry} from '../../../../harness/scenario/registry';
import {runSeed} from '../../../../harness/scenario/run';
import type {SeedRun} from '../../../../harness/scenario/run';
import {findSubject} from '../../../../harness/scenario/subject';
import {layOver} from '../../mutants/lay-over';

export type Acts = (cluster: MemberCluster) => Promise<unknown>;

/** `file` is a path from reference/members/, without its ending. */
export type Mistake = readonly [id: string, file: string, find: string, replace: string];

type Options = Partial<MemberOptions> & {readonly mistake?: Mistake};

/** There are five machines by default, and S1 to S3 vote. */
export async function runActs(acts: Acts, {mistake, ...options}: Options = {}): Promise<SeedRun> {
  const played = registry.scenariosOf(findLab('members')).findLast(one => one.options.isPlayed)!;
  const definition: ScenarioDefinition = {
    ...played, options: {...played.options, servers: 5, ...{voters: 3}, ...options},
    body: async ({cluster}) => { await acts(cluster as MemberCluster); },
  };
  const host = new InProcessHost();
  try {
    const subject = subjectWith(mistake);
    return await runSeed(definition, {subject, host, seed: 1, wholeTrace: true});
  } finally {
    await host.close();
  }
}

export async function failureIn(acts: Acts, options: Options): Promise<FailureReport> {
  const {failure} = (await runActs(acts, options)).outcome;
  if (failure === undefined) throw new Error('the run passed');
  return failure;
}

export async function electS1(cluster: MemberCluster): Promise<void> {
  await cluster.letLead('S1');
  await cluster.one('x', {servers: 3});
}

export function subjectWith(mistake: Mistake | undefined) {
  if (mistake === undefined) return findSubject('reference');
  const [id, file, find, replace] = mistake;
  return layOver({
    id: `report-${id}`, lab: 13, file: path.posix.join('members', `${file}.ts`),
    edits: [{find, replace}], mistake: id, caughtBy: [], says: /./,
  });
}
