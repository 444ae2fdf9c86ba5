/**
 * The scenarios that the listed survivors have passed. A test need run them only against new ones.
 *
 * Does not: notice a scenario that changes under its name. `npm run mutants -- --made` does.
 * Read next: changed-since.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';

export type ScenarioNamesByLab = Readonly<Record<string, readonly string[]>>;

const knownFile = path.join(__dirname, 'scenario-names.json');

export function scenariosOf(lab: number): readonly ScenarioDefinition[] {
  const found = findLab(String(lab));
  return [...registry.scenariosOf(found), ...registry.hiddenScenariosOf(found)];
}

export function withUngraded(lab: number): readonly ScenarioDefinition[] {
  const found = findLab(String(lab));
  return [...registry.homeScenariosOf({lab: found}), ...registry.hiddenScenariosOf(found)];
}

export function readKnownScenarios(): ScenarioNamesByLab {
  return JSON.parse(fs.readFileSync(knownFile, 'utf8')) as ScenarioNamesByLab;
}

export function writeKnownScenarios(namesByLab: ScenarioNamesByLab): void {
  fs.writeFileSync(knownFile, `${JSON.stringify(namesByLab, null, 1)}\n`);
}
