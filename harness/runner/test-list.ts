/**
 * `flotilla test --list`: the claims of labs and their points.
 *
 * Read next: report/scenario-list.ts.
 */
import {output} from '../report/output';
import {fullTitleOf, listLines} from '../report/scenario-list';
import type {ScenarioDefinition} from '../scenario/definition';
import type {TestOptions} from './test-options';
import type {NamedLab} from '../scenario/labs';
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
  const found = withId.filter(test => fullTitleOf(test).includes(grep));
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

/** Each row has a lab, a text that a release's page gave to --grep, and today's words. */
const REWORDED: readonly (readonly [lab: number, former: string, current: string])[] = [
  [2, 'a message that finds nobody', 'a message to a server that is away'],
  [3, 'an answer', 'answers by the rules'],
  [3, 'a term is obeyed', 'the rules of terms'],
  [6, 'afresh', 'timer restarts'],
  [7, 'knows', 'remembers'],
  [7, 'keeps its word', 'keeps its promises'],
  [7, 'their word', 'their promises'],
  [7, 'takes the place of the log', 'replaces no more of the log'],
  [7, 'a word from the leader', 'a message from the leader'],
  [7, 'it votes', 'votes as if'],
  [7, 'come through', 'survive'],
  [7, 'agreed on', 'the right outcome'],
  [7, 'whatever', 'any machine'],
];

/** Returns today's words for a text that no title has any longer, or else the text itself. */
export function currentWording(grep: string, named: readonly NamedLab[]): string {
  const numbers = named.map(({lab}) => lab.number);
  const current = REWORDED.find(([lab, former]) => former === grep && numbers.includes(lab))?.[2];
  if (current === undefined) return grep;
  const titles = named.flatMap(lab => registry.homeScenariosOf(lab)).map(fullTitleOf);
  const isInTitle = (text: string): boolean => titles.some(title => title.includes(text));
  return !isInTitle(grep) && isInTitle(current) ? current : grep;
}

export function noSuchTitle(grep: string): WrongUse {
  return new WrongUse(`no claim of these labs has "${grep}" in its title`);
}
