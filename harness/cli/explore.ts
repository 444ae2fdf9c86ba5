/**
 * `flotilla explore <lab>`: every schedule that a small cluster can have, with the subject's code.
 *
 * Where servers act by themselves, schedules have no end: explore-runs.ts searches those labs.
 * Promises: "every schedule was tried" is said only if that is so, with the bounds. Exit 0 if no
 * rule broke in what was looked at, and every goal was reached; else 1. The same code and bounds
 * give the same numbers on every machine.
 * Read next: scenario/reruns/explored-lab.ts; feedback/report/explore-words.ts.
 */
import {InProcessHost} from '../host/in-process-host';
import {Watchdog} from '../host/limits/watchdog';
import {tidy} from '../feedback/report/look';
import type {Look} from '../feedback/report/look';
import {notWrittenYet} from '../feedback/report/not-written';
import {output} from '../feedback/report/output';
import {quoteOwnCode} from '../feedback/failure/own-code';
import {renderFailure} from '../feedback/failure/render-failure';
import type {FailureOptions} from '../feedback/failure/render-failure';
import {LabSearch} from '../scenario/reruns/explored-lab';
import type {ExploreLab, FoundStory} from '../scenario/reruns/explored-lab';
import type {ScenarioDefinition} from '../scenario/definition';
import {repeatedScenariosOf} from '../scenario/reruns/explored-runs';
import {allLabs, elects, findNamed, folderOf, isSearched} from '../scenario/labs';
import type {Lab, NamedLab} from '../scenario/labs';
import {registry} from '../scenario/registry';
import {findSubject} from '../scenario/subject';
import type {Subject} from '../scenario/subject';
import {RUNS_MOST} from '../search/crash-points';
import {refuseAbsentLabs} from './absent-labs';
import {isPassed, searchRuns} from './explore-runs';
import type {AskedRuns} from '../feedback/report/explore-runs-words';
import {
  boundsInWords, endInWords, progressInWords, storyInWords,
} from '../feedback/report/explore-words';
import {leave, print} from './leave';
import {wholeNumber} from './options';
import {watched} from './search-progress';
import {keepStory} from '../runner/replay/story-file';
import {TraceWriter} from '../runner/replay/trace-writer';
import {WrongUse} from '../system/wrong-use';

export interface ExploreOptions {
  readonly subject?: string;
  readonly servers?: string;
  readonly elections?: string;
  readonly commands?: string;
  readonly crashes?: string;
  readonly states?: string;
  readonly seeds?: string;
  readonly everyCrash?: string;
  readonly plain?: boolean;
}

/** How each kind of search is bounded, as options are called here and on the command line. */
const BOUNDS = {
  states: {
    servers: '--servers', elections: '--elections', commands: '--commands', crashes: '--crashes',
    states: '--states',
  },
  runs: {seeds: '--seeds', everyCrash: '--every-crash'},
} as const;

const STATES_MOST = '1000000';

export async function exploreCommand(word: string, options: ExploreOptions): Promise<void> {
  const subject = findSubject(options.subject);
  refuseAbsentLabs([word]);
  const named = findNamed(word);
  const look = output.look(options);
  const [scenario] = searchedScenariosOf(named);
  if (isSearched(named.lab)) {
    return exploreStates({lab: named.lab, ...askedFor(options, named.lab)}, subject, look);
  }
  if (scenario !== undefined) {
    const statesMost = statesAskedFor(options, named.lab);
    return exploreStates({lab: named.lab, scenario, statesMost}, subject, look);
  }
  const definitions = scenariosToRepeat(named);
  const asked = runsAskedFor(options, named);
  print(`Subject: ${subject.name}`);
  await leave(await searchRuns({definitions, subject, asked, look}));
}

async function exploreStates(
  asked: Omit<ExploreLab, 'subject' | 'host'>, subject: Subject, look: Look,
): Promise<void> {
  const {lab, scenario} = asked;
  const host = new InProcessHost({watchdog: Watchdog.start()});
  const search =
    new LabSearch({...asked, subject, host, onProgress: watched(progressInWords)});
  print(`Subject: ${subject.name}`,
    tidy(`Lab ${lab.number} · ${lab.name}: ${scenario?.title ?? boundsInWords(search)}`, look));
  const explored = await search.run();
  const {found} = explored;
  const missing = found?.result.shown.notWritten;
  if (missing !== undefined) {
    print(notWrittenYet(missing));
    await leave(1);
  }
  print(...endInWords(explored, search).map(line => tidy(line, look)));
  if (found !== undefined) {
    print(...storyInWords(found.story).map(line => tidy(line, look)));
    const quote = quoteOwnCode(found.result.shown, subject);
    const traces = new TraceWriter({subject, host, all: false});
    print(...await failureOf(found, {...look, quote}, traces));
  }
  await host.close();
  await leave(isPassed(explored) ? 0 : 1);
}

/** As any test's; what replays it is the story's file. */
async function failureOf(
  {story, definition, result}: FoundStory, look: FailureOptions, traces: TraceWriter,
): Promise<readonly string[]> {
  const {failure} = result.shown;
  if (failure === undefined) return [];
  await traces.write(definition, result);
  const token = keepStory(definition.name, story) ?? failure.token;
  const tracePath = traces.pathOf(result);
  const shown = {...result.shown, failure: {...failure, token}};
  return renderFailure({...result, shown}, {...look, ...tracePath === null ? {} : {tracePath}});
}

/** Of an elective: those that search all schedules of its protocol. */
function searchedScenariosOf(named: NamedLab): readonly ScenarioDefinition[] {
  return registry.scenariosNamed(named).filter(({options}) => options.isSearched === true);
}

/** @throws WrongUse if nothing of it is made to be repeated. */
function scenariosToRepeat(named: NamedLab): readonly ScenarioDefinition[] {
  const definitions = repeatedScenariosOf(named);
  if (definitions.length > 0) return definitions;
  const all = allLabs()
    .flatMap((lab): readonly NamedLab[] => lab.parts?.map(part => ({lab, part})) ?? [{lab}])
    .filter(one => isSearched(one.lab) || repeatedScenariosOf(one).length > 0 ||
      searchedScenariosOf(one).length > 0);
  throw new WrongUse(`explore searches labs ${all.map(shortName).join(', ')}, not ` +
    shortName(named));
}

/** '5-election', '7a'. */
function shortName({lab, part}: NamedLab): string {
  return part === undefined ? folderOf(lab) : `${lab.number}${part.letter}`;
}

/** @throws WrongUse */
function askedFor(
  options: ExploreOptions, lab: Lab,
): Pick<ExploreLab, 'servers' | 'bounds' | 'statesMost' | 'isStaged'> {
  refuseBounds(options, 'runs', lab);
  const {
    servers = '3', elections = '2', commands = '2', crashes = '1', states = STATES_MOST,
  } = options;
  const count = wholeNumber(servers, '--servers', 1, 5);
  const bounds = {
    elections: wholeNumber(elections, '--elections', 1, 9),
    commands: wholeNumber(commands, '--commands', 0, 9),
    crashes: wholeNumber(crashes, '--crashes', 0, 9),
  };
  return {
    servers: count, bounds, statesMost: wholeNumber(states, '--states', 1, 1_000_000_000),
    // A person who asks for less wants an answer soon.
    isStaged: elects(lab) && count === 3 && bounds.elections > 1 && bounds.commands > 1,
  };
}

/** @throws WrongUse if it is bounded by anything else. */
function statesAskedFor({states = STATES_MOST, ...options}: ExploreOptions, lab: Lab): number {
  const names = {...BOUNDS.states, ...BOUNDS.runs};
  const given = Object.entries(names).find(([name]) =>
    options[name as keyof typeof options] !== undefined);
  if (given === undefined) return wholeNumber(states, '--states', 1, 1_000_000_000);
  throw new WrongUse(`explore ${folderOf(lab)} takes --states, not ${given[1]}`);
}

/** @throws WrongUse */
function runsAskedFor(options: ExploreOptions, {lab}: NamedLab): AskedRuns {
  refuseBounds(options, 'states', lab);
  const {seeds = '200', everyCrash = '3'} = options;
  return {
    runs: wholeNumber(seeds, '--seeds', 1, RUNS_MOST),
    crashedRuns: wholeNumber(everyCrash, '--every-crash', 0, RUNS_MOST),
  };
}

/** @throws WrongUse if an option was given that means nothing to this lab. */
function refuseBounds(options: ExploreOptions, kind: keyof typeof BOUNDS, lab: Lab): void {
  const names = Object.entries(BOUNDS[kind]) as [keyof ExploreOptions, string][];
  const given = names.find(([name]) => options[name] !== undefined);
  if (given === undefined) return;
  const others = Object.values(BOUNDS[kind === 'runs' ? 'states' : 'runs']);
  const list = `${others.slice(0, -1).join(', ')} and ${others.at(-1)}`;
  throw new WrongUse(`explore ${folderOf(lab)} takes ${list}, not ${given[1]}`);
}
