/**
 * Defines the tests in which teams of alternatives and freedoms pass every scenario of a lab.
 *
 * A random world runs on its first seed, and on further ones until it has reached its goals.
 * `SEEDS=5` runs as many as a grade does, and `SEEDS=200` goes beyond the scenario's own.
 * Read next: teams.ts; alternatives.long.spec.ts.
 */
import {expect} from 'chai';
import type {Host} from '../../../harness/host/box';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {compileAhead} from '../../../harness/host/register.js';
import {Watchdog} from '../../../harness/host/watchdog';
import {seedsUpTo} from '../../../harness/scenario';
import {isRandom} from '../../../harness/scenario/definition';
import type {ScenarioDefinition} from '../../../harness/scenario/definition';
import type {Lab} from '../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../harness/scenario/outcome';
import {registry} from '../../../harness/scenario/registry';
import {resultFrom} from '../../../harness/scenario/results';
import {runSeed} from '../../../harness/scenario/run';
import type {SeedRun} from '../../../harness/scenario/run';
import type {Subject} from '../../../harness/scenario/subject';
import {alternativesRunBy, freedomsRunBy, packIntoTeams, teamSubject} from './teams';
import type {Team} from './teams';

const SEED_COUNT = Number(process.env['SEEDS'] ?? 1);

/** @param isChosen picks teams by their position, if several spec files share a lab. */
export function describeTeams(
  labs: readonly Lab[], isChosen: (position: number) => boolean = () => true,
): void {
  const chosen = labs.flatMap(lab =>
    packIntoTeams([...alternativesRunBy(lab), ...freedomsRunBy(lab)])
      .filter((_, position) => isChosen(position)).map(team => ({lab, team})));

  describe('correct alternatives and freedoms', () => {
    const watchdog = Watchdog.start();
    const host = new InProcessHost({watchdog});
    before(() => compileAhead(
      chosen.flatMap(({team}) => Object.values(teamSubject(team).overlay ?? {}))));
    after(() => Promise.all([host.close(), watchdog?.stop()]));

    for (const {lab, team} of chosen) {
      it(`pass lab ${lab.number} together: ${teamSubject(team).name}`, async () => {
        const failures = await listFailures(team, lab, host);
        expect(failures, `${failures.join('\n')}\n`).to.deep.equal([]);
      });
    }
  });
}

/** Each scenario that does not pass is listed with its claim, and the members that fail alone. */
async function listFailures(team: Team, lab: Lab, host: Host): Promise<readonly string[]> {
  const failures: string[] = [];
  const together = teamSubject(team);
  for (const definition of [...registry.scenariosOf(lab), ...registry.hiddenScenariosOf(lab)]) {
    const {verdict, shown, title} = await runScenario(together, definition, host);
    if (verdict === 'passed') continue;
    const alone: string[] = [];
    for (const member of team) {
      const result = await runScenario(member, definition, host);
      if (result.verdict !== 'passed') alone.push(member.name);
    }
    const whose = alone.length === 0 ? 'only together' : `${alone.join(', ')} alone`;
    failures.push(`${definition.name}: ${title}\n` +
      `${verdict} (${whose}), seed ${shown.seed}: ${shown.failure?.parts.claim ?? ''}`);
  }
  return failures;
}

async function runScenario(
  subject: Subject, definition: ScenarioDefinition, host: Host,
): Promise<ScenarioResult> {
  const seeds = !isRandom(definition) ? definition.seeds
    : [...new Set([...definition.seeds, ...seedsUpTo(SEED_COUNT)])].slice(0, SEED_COUNT);
  const runs: SeedRun[] = [];
  for (const seed of seeds) {
    const run = await runSeed(definition, {subject, host, seed});
    runs.push(run);
    if (run.outcome.verdict !== 'passed') break;
  }
  return resultFrom(definition, runs, {subject, host});
}
