/**
 * Runs for the tests of pictures: real failures of mutants, and a made-up run of any length.
 *
 * Read next: timeline.spec.ts; failure-page.long.spec.ts.
 */
import type {Host} from '../../../../harness/host/box';
import {findLab} from '../../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import {registry} from '../../../../harness/scenario/registry';
import {resultOfRun} from '../../../../harness/scenario/results';
import {runSeed} from '../../../../harness/scenario/run';
import {Chance} from '../../../../harness/world/chance';
import {allMutants, layOver} from '../../mutants/lay-over';
import type {Mutant} from '../../mutants/mutant';
import {TraceBuilder, failed} from '../report/trace-builder';

/** Tests of sessions catch this mistake at once. Here it must get as far as the clients. */
const APPLIES_AGAIN: Mutant = {
  id: 'picture-applies-again', mistake: 'Applies a repeated command again.', lab: 7,
  file: 'kv-store.ts', edits: [{find: 'if (known !== undefined) return known;', replace: ''}],
  caughtBy: [], says: /twice/,
};

const COMPARES_BOTH: Mutant = {
  id: 'picture-compares-both', mistake: 'Wants a later log to be as long, too.', lab: 5,
  file: 'election.ts', caughtBy: [], says: /vote/, edits: [{
    find: 'isFree && isUpToDate;',
    replace: 'isFree && isUpToDate && lastLogIndex >= state.log.lastIndex;',
  }],
};

const FAILURES = {
  'played': [5, COMPARES_BOTH.id, 'up-to-date-6'],
  '5': [5, 'E14-votes-not-fresh', 'random-five'],
  '6': [6, 'K6-believes-itself', 'read-cut-off'],
  '7c': [7, APPLIES_AGAIN.id, 'persist-partition-unreliable'],
  '9': [9, 'P-own-value-first', 'chosen-unknown'],
  '11': [11, 'G-sessions-stay', 'answer-lost-and-moved'],
} as const;

export type FailingLab = keyof typeof FAILURES;
export const FAILING_LABS = Object.keys(FAILURES) as readonly FailingLab[];

/** The first seed on which the lab's mutant fails, with its whole trace. */
export async function failureOfLab(name: FailingLab, host: Host): Promise<ScenarioResult> {
  const [lab, id, scenario] = FAILURES[name];
  const mutant = [APPLIES_AGAIN, COMPARES_BOTH, ...allMutants()]
    .find(one => one.lab === lab && one.id === id)!;
  const definition = registry.find(findLab(String(lab)), scenario);
  for (let seed = 1; seed <= 20; seed++) {
    const {outcome} =
      await runSeed(definition, {subject: layOver(mutant), host, seed, wholeTrace: true});
    if (outcome.verdict === 'failed') return resultOfRun(definition, outcome);
  }
  throw new Error(`${id} passes ${scenario}`);
}

/** Lab 3 tries many requests on a server of its own, after a row has passed in the cluster. */
export async function failureOutsideCluster(host: Host): Promise<ScenarioResult> {
  const subject = layOver({
    id: 'picture-long-request', mistake: 'Ignores its timer for five entries.', lab: 3,
    file: 'replication.ts', caughtBy: [], says: /timer/, edits: [{
      find: 'server.resetElectionTimer();',
      replace: 'if (request.entries.length !== 5) server.resetElectionTimer();',
    }],
  });
  const rows = registry.scenariosOf(findLab('3')).filter(({name}) => name.startsWith('heard'));
  for (const row of rows) {
    const {outcome} = await runSeed(row, {subject, host, seed: 1, wholeTrace: true});
    if (outcome.verdict === 'failed') return resultOfRun(row, outcome);
  }
  throw new Error('the mutant passes');
}

/** S1 replicates one command after the other. */
export function longFailure(steps: number): ScenarioResult {
  const chance = new Chance(1, 'commands');
  const story = new TraceBuilder().boot(['S1', 'S2', 'S3'])
    .timer('S1').changed('S1', {role: 'leader', currentTerm: 1});
  for (let index = 1; story.trace.length < steps; index++) {
    const command = chance.between(1, 2 ** 30).toString(36);
    const log = {from: index, entries: [{term: 1, command}]};
    const request = {
      type: 'AppendEntries', term: 1, leaderId: 'S1', prevLogIndex: index - 1, prevLogTerm: 1,
      entries: log.entries, leaderCommit: index - 1,
    };
    const results = {type: 'AppendEntriesResults', term: 1, success: true, matchIndex: index};
    story.at(10 * index).timer('S1').changed('S1', {}, log).send('S1', 'S2', request)
      .effect('S1', {kind: 'log', line: command.split('').reverse().join('')});
    story.at(10 * index + 3).receive('S2', 'S1', request)
      .effect('S2', {kind: 'append', record: command}).effect('S2', {kind: 'sync'})
      .changed('S2', {currentTerm: 1}, log).send('S2', 'S1', results);
    story.at(10 * index + 6).receive('S1', 'S2', results).changed('S1', {commitIndex: index})
      .apply('S1', index, 1, command);
  }
  const {trace} = story.add({kind: 'note', box: 'S1', text: 'it broke here'});
  return failed({kind: 'safety', claim: 'S1 broke.'}, {trace, atMs: trace.steps.at(-1)!.atMs});
}
