/**
 * What was played, as a scenario to paste into a file of one's own: `npm test mine` runs it.
 *
 * It expects what is to be seen at the end. Whoever thinks that something else is right changes it.
 * Read next: runner/own-scenarios.ts; scenario/definition.ts, where `story` is.
 */
import {usual} from '../../protocols';
import {findLab, isWarmUp} from '../../scenario/labs';
import {registry} from '../../scenario/registry';
import {withoutDigest} from '../../scenario/stories/message-names';
import {digestOf, writeAct} from '../../scenario/stories/story';
import type {AnyAct, OwnTimers, Story} from '../../scenario/stories/story';
import {testCommandHere} from '../../system/npm-test';
import type {Game} from './game';

export function asTest(game: Game, {labName}: {readonly labName: string}): string {
  const {told: story, now: {moment: {servers}}} = game;
  const lines = story.acts.map(act => `        ${writeAct(act).replace(/[\\`$]/g, '\\$&')}`);
  const options = [...optionsOf(story), 'points: 0'].join(', ');
  const isUsual = story.scenario === undefined;
  const expected = isUsual ? servers
    .flatMap(({row, isUp}) => isUp ? usual.stories.expectationsOf(row) : []) : [];
  const words = isUsual ? `import {lab, scenario, section} from '../../harness/scenario';`
    : `import {lab, section} from '../../harness/scenario';\n` +
      `import {scenario} from '../../harness/protocols/${labName}';`;
  const command = testCommandHere({words: ['mine']});
  return `// Save it in skeleton/tests/ under a name like mine.spec.ts. ${command} runs it.
${words}

lab(${isWarmUp(story.lab) ? `'${labName}'` : story.lab}, '${labName}', () => {
  section('${isUsual ? '§5' : 'by hand'}', 'by hand', () => {
    scenario('${titleOf(game)}', {${options}}, async ({${isUsual ? 'cluster, ' : ''}story}) => {
      await story(\`
${lines.join('\n')}
      \`);
${expected.map(line => `      ${line}\n`).join('')}    });
  });
});
`;
}

/** An elective's are those of the scenario that has its servers. */
const NOT_ASKED: ReadonlySet<string> = new Set([
  'name', 'points', 'protocol', 'isSearched', 'mustReach', 'seeds',
]);

function optionsOf(story: Story<AnyAct>): readonly string[] {
  const {lab, servers, scenario, logs = {}, ownTimers} = story;
  if (scenario !== undefined) {
    const {options} = registry.find(findLab(String(lab)), scenario);
    return Object.entries(options).filter(([name]) => !NOT_ASKED.has(name))
      .map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
  }
  const initial = Object.entries(logs).map(([server, log]) => `${server}: {log: '${log}'}`);
  return [
    `servers: ${servers}`, ...initial.length === 0 ? [] : [`initial: {${initial.join(', ')}}`],
    ...ownTimers === undefined ? [] : optionsOfTimers(ownTimers),
  ];
}

function optionsOfTimers({settings, seed}: OwnTimers): readonly string[] {
  const fields = Object.entries(settings).map(([name, ms]) => `${name}: ${ms}`);
  return [`settings: {${fields.join(', ')}}`, `seeds: [${seed}]`];
}

/** Two tests of one lab need two titles. */
function titleOf({told}: Game): string {
  const last = told.acts.at(-1);
  const digest = digestOf(told.acts.map(writeAct).join());
  return last === undefined ? 'nothing has happened'
    : `${withoutDigest(writeAct(last)).replaceAll('\\', '\\\\').replaceAll("'", '’')} (${digest})`;
}
