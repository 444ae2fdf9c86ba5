/**
 * `flotilla test --list`: the claims of labs and their points.
 *
 * Read next: feedback/report/scenario-list.ts.
 */
import {output} from '../feedback/report/output';
import {listLines} from '../feedback/report/scenario-list';
import type {ScenarioDefinition} from '../scenario/definition';
import {filterByTitle} from './title-filter';
import type {TestOptions} from './test-options';
import {registry} from '../scenario/registry';
import {WrongUse} from '../system/wrong-use';

/** @throws WrongUse if no title has the text that is looked for. */
export function listScenarios(
  all: readonly ScenarioDefinition[], options: TestOptions,
): void {
  const {plain = false} = options;
  const found = selectScenarios(all, options);
  const look = output.look({plain});
  output.print(listLines(found, look).map(line => `${line}\n`).join(''));
}

/** The tests that --grep and --id ask for. @throws WrongUse if there is none. */
export function selectScenarios(
  all: readonly ScenarioDefinition[], {grep = '', id}: TestOptions,
): readonly ScenarioDefinition[] {
  const withId = all.filter(({name}) => id === undefined || name === id);
  if (id !== undefined && withId.length === 0) {
    throw new WrongUse(`no test of these labs has the id "${id}"`);
  }
  const found = filterByTitle(withId, grep);
  if (found.length === 0) throw noSuchTitle(grep);
  return found;
}

/** Keeps the scenarios of these spec files, if any are given. */
export function scenariosInFiles(
  all: readonly ScenarioDefinition[], files: readonly string[] | undefined,
): readonly ScenarioDefinition[] {
  return all.filter(test => {
    const file = registry.fileOf(test);
    return files === undefined || file === undefined || files.includes(file);
  });
}

export function noSuchTitle(grep: string): WrongUse {
  return new WrongUse(`no claim of these labs has "${grep}" in its title`);
}
