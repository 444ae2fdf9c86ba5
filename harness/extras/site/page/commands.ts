/**
 * The site's counterparts of the terminal's commands.
 *
 * Read next: reader.ts, which shows them as buttons; linked-text.ts.
 */
import {readTestCommand} from '../../../feedback/progress/command-reader';
import type {TestCommand} from '../../../feedback/progress/command-reader';
import type {Actions, TestScope} from './linked-text';
import {RUN_MY_CODE_LINK} from './player/own-code-address';
import {NAMES_BY_WAY, readWayName} from './way-choice';

export interface SiteCommand {
  /** The label replaces the command in its sentence. */
  readonly label: string;
  run(): void;
}

interface CommandWords {
  readonly word: string | undefined;
  readonly options: readonly string[];
}

type CommandReader = (words: CommandWords, actions: Actions) => SiteCommand | undefined;

const READERS_BY_VERB = new Map<string, CommandReader>([
  ['status', readStatus],
  ['hand-in', (_words, actions) => ({label: 'Hand in', run: () => actions.handIn()})],
  ['play', readPlay],
  ['replay', readReplay],
  ['run', readRun],
]);

/** Gives undefined if only a terminal can run the command. */
export function findSiteCommand(command: string, actions: Actions): SiteCommand | undefined {
  const seeds = /^--seeds (\d{1,4})$/.exec(command)?.[1];
  if (seeds !== undefined) {
    return {label: `${seeds} seeds`, run: () => actions.test(undefined, {seeds: seedsUpTo(seeds)})};
  }
  const test = readTestCommand(command);
  if (test !== undefined) return readTest(test, actions);
  const [words = '', ...options] = command.split(' --');
  const [, program, verb = 'status', word] = words.split(' ');
  if (program !== 'flotilla') return undefined;
  return READERS_BY_VERB.get(verb)?.({word, options}, actions);
}

function readStatus({options}: CommandWords, actions: Actions): SiteCommand {
  const way = readWayName(options[0]?.replace(/^way /, ''));
  if (way === undefined) return {label: 'The map', run: () => actions.showProgress()};
  return {label: `Change to ${NAMES_BY_WAY[way]}`, run: () => actions.chooseWay(way)};
}

function readPlay({word = ''}: CommandWords, actions: Actions): SiteCommand | undefined {
  const openCluster = (): void => location.assign('play.html');
  if (word === 'model') return {label: 'The front page', run: openCluster};
  const runOwnCode = (): void => location.assign(RUN_MY_CODE_LINK);
  if (word === 'election') return {label: '“Run my code” on the front page', run: runOwnCode};
  if (!actions.canPlay(word)) return undefined;
  const title = actions.lectureTitle(word);
  return {label: title === undefined ? 'Watch' : `“${title}”`, run: () => actions.play(word)};
}

function readReplay({word, options}: CommandWords, actions: Actions): SiteCommand | undefined {
  if (options.length > 0) return undefined;
  if (word === undefined) return {label: 'Replay', run: () => actions.askForToken()};
  return {label: 'Replay', run: () => actions.replay(word)};
}

function readRun({word, options}: CommandWords, actions: Actions): SiteCommand | undefined {
  if (word === undefined || options.length > 0) return undefined;
  const name = word.replace(/^skeleton\//, '');
  return {label: `Run ${name}`, run: () => actions.console.runFile(name)};
}

function readTest(command: TestCommand, actions: Actions): SiteCommand | undefined {
  const {words: [word], options} = command;
  if (options.has('list')) return {label: 'The list', run: () => actions.listTests()};
  const scope = readScope(options);
  if (scope === undefined) return undefined;
  if (word === 'mine') {
    return {label: 'Run my tests', run: () => actions.console.runScenarios(scope)};
  }
  let label = scope.testId === undefined ? 'Run the tests' : 'Run that test';
  if (scope.seeds !== undefined) label = `${scope.seeds.length} seeds`;
  return {label, run: () => actions.test(word, scope)};
}

/** Gives undefined if the site lacks one of the options. */
function readScope(options: TestCommand['options']): TestScope | undefined {
  let scope: TestScope = {};
  for (const [name, value] of options) {
    const isSeedCount = /^\d{1,4}$/.test(value);
    if (name === 'grep') scope = {...scope, grep: value};
    else if (name === 'id') scope = {...scope, testId: value};
    else if (name === 'step') scope = {...scope, step: Number(value)};
    else if (name === 'seeds' && isSeedCount) scope = {...scope, seeds: seedsUpTo(value)};
    else if (name === 'verbose') scope = {...scope, isVerbose: true};
    else if (name !== 'watch') return undefined;
  }
  return scope;
}

function seedsUpTo(count: string): readonly number[] {
  return Array.from({length: Number(count)}, (_, n) => n + 1);
}
