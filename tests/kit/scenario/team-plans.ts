/**
 * Plans which team of correct variants runs which scenarios.
 *
 * A team runs in each lab, or part of a lab, whose files it replaces. There it runs the first quick
 * scenario of each spec file, on one seed.
 * Promises: each quick scenario is run whole by one team, and so is the first slow one of each
 * section. With FULL_SIZE=1 every team runs every scenario whole, in later labs too.
 * Read next: team-tests.ts, which runs the plans.
 */
import {isRandom} from '../../../harness/scenario/definition';
import type {ScenarioDefinition} from '../../../harness/scenario/definition';
import type {Lab, LabPart} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {IS_FULL_SIZE, oneOfEachKind} from '../full-size';
import {alternativesRunBy, freedomsRunBy, packIntoTeams} from '../alternatives/teams';
import type {Team} from '../alternatives/teams';

export interface TeamPlan {
  readonly team: Team;
  readonly lab: Lab;
  readonly part: LabPart | undefined;
  /** The team's position among those that share this lab or part. */
  readonly position: number;
  readonly teamCount: number;
}

export interface PlannedScenario {
  readonly definition: ScenarioDefinition;
  /** If false, only the first seed runs. */
  readonly isWhole: boolean;
}

/** The searches, and the workloads of the Go labs 4A and 4B. */
const SLOW_GROUPS = /^every schedule|at work|^snapshots of the store/;

/** Every team runs these scenarios, because designs differ most in what they measure. */
const COMMON_NAMES_BY_LAB: Readonly<Record<number, readonly string[]>> = {6: ['speed', 'burst']};

/** These scenarios take a seventh of a second or more. */
const SLOW_NAMES_BY_LAB: Readonly<Record<number, readonly string[]>> = {
  0: ['every-state-9'],
  1: ['awkward-copies', 'long-request', 'own-tests'],
  3: ['bytes', 'large-3'],
  6: ['drift', 'late-follower', 'never-gives-up', 'read-forgotten', 'spread'],
  7: [
    'five-hundred', 'forty-elections', 'entries-forgotten', 'large-commands', 'take-not-applied',
    'crowd', 'large-and-small', 'one-session-each', 'three-hundred-sessions', 'all-crash',
    'connections-forgotten', 'slow-disk', 'whole-servers', 'extreme-disk', 'extreme-sessions',
    'sequences-saving', 'sequences-taking', 'sequences-installing', 'sequences-applying',
    'sequences-sessions',
  ],
  8: ['any-scale'],
  10: ['varied'],
  11: ['crowd', 'extremes', 'leaders-crash', 'long-frozen', 'long-silent', 'never-gives-up'],
};

export function planTeams(lab: Lab, {isFull = false} = {}): readonly TeamPlan[] {
  const teams = packIntoTeams([...alternativesRunBy(lab), ...freedomsRunBy(lab)]);
  return (lab.parts ?? [undefined]).flatMap(part => {
    const files = part === undefined ? lab.files.map(({file}) => file)
      : [...part.files, ...part.goesOnIn ?? []];
    const chosen = teams.filter(team =>
      isFull || team.some(({overlay = {}}) => files.some(file => file in overlay)));
    return chosen.map((team, position) => ({team, lab, part, position, teamCount: chosen.length}));
  });
}

export function planScenarios(
  {lab, part, position, teamCount}: TeamPlan,
): readonly PlannedScenario[] {
  const all = [...registry.scenariosOf(lab, part), ...registry.hiddenScenariosOf(lab, part)];
  const quick = all.filter(definition => !isSlow(definition));
  const slow = oneOfEachKind(all.filter(isSlow), ({section}) => section);
  const forEveryTeam = [
    ...oneOfEachKind(quick, definition => registry.fileOf(definition) ?? ''),
    ...quick.filter(({name}) => COMMON_NAMES_BY_LAB[lab.number]?.includes(name) === true),
  ];
  return [...quick, ...slow]
    .map((definition, n) => ({definition, isWhole: IS_FULL_SIZE || n % teamCount === position}))
    .filter(({definition, isWhole}) => isWhole || forEveryTeam.includes(definition));
}

export function isSlow(definition: ScenarioDefinition): boolean {
  const {lab, section, group, name} = definition;
  return isRandom(definition) || section === 'Go labs' || SLOW_GROUPS.test(group) ||
    SLOW_NAMES_BY_LAB[lab]?.includes(name) === true;
}
