/**
 * Writes into a students' copy which tests it leaves out, and says so on their lab's page.
 *
 * Read next: snapshot-tests.ts, which has the rule; scenario/language.ts, which obeys it.
 */
import {readUnit} from '../feedback/progress/read-unit';
import {LEFT_OUT_MARK, stepTextsIn, testsOfStep} from '../feedback/progress/units';
import {fullTitleOf, groupsOf} from '../feedback/report/scenario-list';
import {NO_SNAPSHOTS} from '../scenario/course/course';
import type {LeftOutTests} from '../scenario/course/course';
import type {ScenarioDefinition} from '../scenario/definition';
import type {Lab} from '../scenario/labs';
import {addPoints, roundPoints} from '../scenario/points';
import {registry} from '../scenario/registry';
import {wrap} from '../world/text-layout';
import type {Choice} from './choice';
import {isLeftOutWithSnapshots, lacksSnapshots, weighTests} from './snapshot-tests';

const PAGE_WIDTH = 100;

/** Returns the field `leftOutTests` of the copy's package.json. Its keys are numbers of labs. */
export function listLeftOutTests({labs}: Choice): Readonly<Record<string, LeftOutTests>> {
  if (!lacksSnapshots(labs.map(({number}) => number))) return {};
  return Object.fromEntries(labs.filter(({needs}) => needs?.isOnRaft === true).map(lab => {
    const names = registry.homeScenariosOf({lab})
      .filter(isLeftOutWithSnapshots)
      .map(({name}) => name);
    const kept = weighTests(registry.scenariosOf(lab), {hasSnapshots: false});
    const heavier = [...kept].filter(([{points}, weight]) => weight !== points);
    const weights = Object.fromEntries(heavier.map(([{name}, weight]) => [name, weight]));
    return [lab.number, {names, weights}];
  }));
}

/** Fits the steps and the table of tests on a lab's page to the tests that the copy has. */
export function withoutLeftOutTests(page: string, lab: Lab, leftOut: LeftOutTests): string {
  return withSharedPoints(withNotesOnSteps(page, lab), lab, leftOut);
}

/** Returns the tests as the copy states them, before a course scales their points. */
export function testsInCopy(
  tests: readonly ScenarioDefinition[], leftOut: LeftOutTests | undefined,
): readonly ScenarioDefinition[] {
  if (leftOut === undefined) return tests;
  return tests
    .filter(({name}) => !leftOut.names.includes(name))
    .map(test => ({...test, points: leftOut.weights[test.name] ?? test.points}));
}

function withNotesOnSteps(page: string, lab: Lab): string {
  let fitted = page;
  for (const {number, title, text, partId} of stepTextsIn(page)) {
    const part = lab.parts?.find(({letter}) => partId === `${lab.number}${letter}`);
    const named = {lab, ...part && {part}};
    const titled = registry.homeScenariosOf(named).map(test => ({test, title: fullTitleOf(test)}));
    const ofStep = testsOfStep(readUnit(named), number, titled);
    const leftOut = ofStep.filter(({test}) => isLeftOutWithSnapshots(test));
    if (leftOut.length === 0) continue;
    const newText = leftOut.length === ofStep.length
      ? `${number}. ${title}${LEFT_OUT_MARK}\n\n${paragraph(`Skip this step. ${NO_SNAPSHOTS}`)}`
      : withoutSnapshotText(text) + noteOnFewerTests(leftOut.length, ofStep.length);
    fitted = fitted.replace(text, () => newText);
  }
  return fitted;
}

/** A paragraph that speaks of snapshots describes tests which the step has lost. */
function withoutSnapshotText(step: string): string {
  const [heading, ...paragraphs] = step.split('\n\n');
  const isAboutSnapshots = (text: string): boolean => /^\w/.test(text) && /snapshot/i.test(text);
  return [heading, ...paragraphs.filter(text => !isAboutSnapshots(text))].join('\n\n');
}

function noteOnFewerTests(leftOutCount: number, testCount: number): string {
  const verb = leftOutCount === 1 ? 'runs' : 'run';
  return paragraph(`In the full course, this step has ${testCount} tests, and ${leftOutCount} of ` +
    `them ${verb} your code on a log that a snapshot has shortened. ${NO_SNAPSHOTS}`);
}

function withSharedPoints(page: string, lab: Lab, leftOut: LeftOutTests): string {
  const groups = groupsOf(registry.scenariosOf(lab));
  return page.split('\n').flatMap(line => {
    const found = groups.find(({group, section}) => line.startsWith(`| ${group} | ${section} |`));
    if (found === undefined) return line;
    const kept = testsInCopy(found.scenarios, leftOut);
    if (kept.length === 0) return [];
    return line.replace(/\| [\d.]+ \|$/, `| ${roundPoints(addPoints(kept))} |`);
  }).join('\n');
}

function paragraph(text: string): string {
  return `${wrap(text, PAGE_WIDTH).join('\n')}\n\n`;
}
