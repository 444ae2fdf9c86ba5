/**
 * Defines the tests in which teams of alternatives and freedoms pass the scenarios of a lab.
 *
 * A random world runs on its first seed, and on further ones until it has reached its goals. With
 * FULL_SIZE=1 it runs on as many as a grade does. The same runs show that the logs and messages
 * which the scenarios invent can occur in Raft.
 * Read next: team-plans.ts; possible-logs.ts; ../alternatives/alternatives.long.spec.ts.
 */
import {expect} from 'chai';
import type {Host} from '../../../harness/host/box';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {compileAhead} from '../../../harness/host/register.js';
import {Watchdog} from '../../../harness/host/limits/watchdog';
import {seedsUpTo} from '../../../harness/scenario';
import {isRandom} from '../../../harness/scenario/definition';
import type {ScenarioDefinition} from '../../../harness/scenario/definition';
import type {Lab} from '../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../harness/scenario/outcome';
import {resultFrom} from '../../../harness/scenario/results';
import {runSeed} from '../../../harness/scenario/run';
import type {SeedRun} from '../../../harness/scenario/run';
import type {Subject} from '../../../harness/scenario/subject';
import {bySize, casesToTest} from '../full-size';
import {impossibleIn} from './possible-logs';
import {planScenarios, planTeams} from './team-plans';
import type {PlannedScenario, TeamPlan} from './team-plans';
import {teamSubject} from '../alternatives/teams';

const SEED_COUNT = bySize({usual: 1, full: 5});

interface ScenarioRun {
  readonly result: ScenarioResult;
  readonly first: SeedRun;
}

export function describeTeams(labs: readonly Lab[]): void {
  describePlans('correct alternatives and freedoms', {
    usual: labs.flatMap(lab => planTeams(lab)),
    full: labs.flatMap(lab => planTeams(lab, {isFull: true})),
  });
}

export function describePlans(
  subjects: string, plansBySize: Record<'usual' | 'full', readonly TeamPlan[]>,
): void {
  describe(subjects, () => {
    const plans = casesToTest(plansBySize);
    const watchdog = Watchdog.start();
    const host = new InProcessHost({watchdog});
    before(() => compileAhead(
      plans.flatMap(({team}) => Object.values(teamSubject(team).overlay ?? {}))));
    after(() => Promise.all([host.close(), watchdog?.stop()]));

    for (const plan of plans) {
      const {lab, part, team} = plan;
      const title = `pass lab ${lab.number}${part?.letter ?? ''} together`;
      it(`${title}: ${teamSubject(team).name}`, async () => {
        const failures = await listFailures(plan, host);
        expect(failures, `${failures.join('\n')}\n`).to.deep.equal([]);
      });
    }
  });
}

/** Each scenario that does not pass is listed with its claim, and the members that fail alone. */
async function listFailures(plan: TeamPlan, host: Host): Promise<readonly string[]> {
  const failures: string[] = [];
  const together = teamSubject(plan.team);
  for (const planned of planScenarios(plan)) {
    const {definition, isWhole} = planned;
    const {result: {verdict, shown, title}, first} = await runScenario(together, planned, host);
    if (verdict === 'passed') {
      const impossible = isWhole ? findImpossibleLog(definition, first) : undefined;
      if (impossible !== undefined) failures.push(`${definition.name}: ${title}\n${impossible}`);
      continue;
    }
    const alone: string[] = [];
    for (const member of plan.team) {
      const {result} = await runScenario(member, planned, host);
      if (result.verdict !== 'passed') alone.push(member.name);
    }
    const whose = alone.length === 0 ? 'only together' : `${alone.join(', ')} alone`;
    failures.push(`${definition.name}: ${title}\n` +
      `${verdict} (${whose}), seed ${shown.seed}: ${shown.failure?.parts.claim ?? ''}`);
  }
  return failures;
}

async function runScenario(
  subject: Subject, {definition, isWhole}: PlannedScenario, host: Host,
): Promise<ScenarioRun> {
  const all = !isRandom(definition) ? definition.seeds
    : [...new Set([...definition.seeds, ...seedsUpTo(SEED_COUNT)])].slice(0, SEED_COUNT);
  const seeds = isWhole ? all : all.slice(0, 1);
  const runs: SeedRun[] = [];
  for (const seed of seeds) {
    const run = await runSeed(definition, {subject, host, seed});
    runs.push(run);
    if (run.outcome.verdict !== 'passed') break;
  }
  // Seeds that are named need not reach the goals of all cases together.
  const options = {subject, host, seeds: isWhole ? undefined : seeds};
  return {result: await resultFrom(definition, runs, options), first: runs[0]!};
}

/** A correct server could lose points by a log or a message that no run of Raft leads to. */
function findImpossibleLog(
  {lab, options}: ScenarioDefinition, {trace}: SeedRun,
): string | undefined {
  if (lab < 3 || lab > 7 || options.servers === undefined) return undefined;
  // Nothing is committed in lab 3, so a leader that lacks entries breaks no promise.
  const found = impossibleIn(trace.steps, {canLeadAnyway: lab === 3});
  return found === undefined ? undefined : `no run of Raft leads here: ${found}`;
}
