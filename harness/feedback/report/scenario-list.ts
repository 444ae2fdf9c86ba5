/**
 * What `flotilla test --list` prints: the scenarios of labs with their points. None of them runs.
 *
 * Sections stand as in a run's report, with their sums, which the handouts show too.
 * Read next: cli/test.ts; lab-report.ts, for the report of a run.
 */
import type {ScenarioDefinition} from '../../scenario/definition';
import {partNamed} from '../../scenario/labs';
import {headingOf} from '../../scenario/outcome';
import {addPoints, roundPoints} from '../../scenario/points';
import type {Look} from './look';
import {paintFor, tidy} from './look';
import {alignColumns, counted} from '../../world/text-layout';

/** Scenarios under one heading of a report: '§5.2  counting votes'. */
export interface ScenarioGroup {
  readonly section: string;
  readonly group: string;
  readonly scenarios: readonly ScenarioDefinition[];
}

/** In the order in which they run. */
export function groupsOf(scenarios: readonly ScenarioDefinition[]): readonly ScenarioGroup[] {
  return [...Map.groupBy(scenarios, ({section, group}) => `${section}  ${group}`)]
    .map(([, all]) => ({section: all[0]!.section, group: all[0]!.group, scenarios: all}));
}

/** As a search for words in titles sees it: with the headings above it. */
export function fullTitleOf(one: ScenarioDefinition): string {
  return `${titleOf(one)} ${one.section}  ${one.group} ${one.title}`;
}

/** To two decimals: the rows of a table share its points equally. */
export function pointsOf(scenarios: readonly {readonly points: number}[]): number {
  return roundPoints(addPoints(scenarios));
}

export function listLines(scenarios: readonly ScenarioDefinition[], look: Look): readonly string[] {
  const paint = paintFor(look);
  return [
    ...[...Map.groupBy(scenarios, titleOf)].flatMap(([title, all]) => [
      paint.bold(tidy(`${title} · ${counted(pointsOf(all), 'point')}`, look)), '',
      ...groupsOf(all).flatMap(group => [...groupLines(group), '']).map(line => tidy(line, look)),
    ]),
    `${counted(scenarios.length, 'test')}, ${counted(pointsOf(scenarios), 'point')}`,
  ];
}

function titleOf({lab, labName, part}: ScenarioDefinition): string {
  return headingOf({lab, labName, ...partNamed(lab, part)});
}

function groupLines({section, group, scenarios}: ScenarioGroup): readonly string[] {
  const rows = alignColumns(scenarios.map(one => [String(pointsOf([one])), one.title]));
  return [
    `  ${section}  ${group} · ${counted(pointsOf(scenarios), 'point')}`,
    ...rows.map(row => `    ${row}`),
  ];
}
