/**
 * Matches `--grep` against a test's title, and against the titles that it had in earlier releases.
 *
 * tests/kit/compatibility/make/former-titles.ts writes the list of former titles.
 * Read next: test-list.ts.
 */
import {fileSystem, path, root} from '../host/surroundings';
import {fullTitleOf} from '../report/scenario-list';
import type {ScenarioDefinition} from '../scenario/definition';

/** A key is a lab's number and a test's id: '3-receiver-1'. A value has groups and titles. */
export type FormerTitles = Record<string, readonly (readonly [group: string, title: string])[]>;

export const FORMER_TITLES_FILE = path.join(root, 'harness/runner/former-titles.json');

export function readFormerTitles(): FormerTitles {
  return JSON.parse(fileSystem.readText(FORMER_TITLES_FILE)) as FormerTitles;
}

/** Keeps the tests that have this text in their full title, or had it there in a release. */
export function filterByTitle(
  tests: readonly ScenarioDefinition[], text: string,
): readonly ScenarioDefinition[] {
  if (text === '') return tests;
  const formerTitles = readFormerTitles();
  return tests.filter(test => {
    const former = formerTitles[`${test.lab}-${test.name}`] ?? [];
    const versions = [test, ...former.map(([group, title]) => ({...test, group, title}))];
    return versions.some(version => fullTitleOf(version).includes(text));
  });
}
