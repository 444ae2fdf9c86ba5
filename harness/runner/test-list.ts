/**
 * `flotilla test --list`: the claims of labs and their points.
 *
 * Read next: report/scenario-list.ts.
 */
import {chooseLook} from '../report/look';
import {fullTitleOf, listLines} from '../report/scenario-list';
import type {ScenarioDefinition} from '../scenario/definition';
import type {TestOptions} from './test-options';
import {WrongUse} from '../system/wrong-use';

/** @throws WrongUse if no title has the text that is looked for. */
export function listScenarios(
  all: readonly ScenarioDefinition[], {grep = '', plain = false}: TestOptions,
): void {
  const found = all.filter(one => fullTitleOf(one).includes(grep));
  if (found.length === 0) throw noSuchTitle(grep);
  const look = chooseLook({plain, terminal: process.stdout.isTTY}, process.env);
  process.stdout.write(listLines(found, look).map(line => `${line}\n`).join(''));
}

export function noSuchTitle(grep: string): WrongUse {
  return new WrongUse(`no claim of these labs has "${grep}" in its title`);
}
