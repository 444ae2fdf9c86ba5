/**
 * What a person wants to play with: a lab, a failing run, a story, or a state that somebody sent.
 *
 * Read next: play-command.ts; scenario/reruns/short-run.ts, for a run in a few steps.
 */
import {storyAt} from './address';
import {lectureFor} from './lecture-game';
import {LECTURES} from './lectures';
import type {LiveOptions} from './live-run';
import {MODEL_WORD, emptyModelStory, withModelOffer} from './model/model-game';
import type {ModelOptions} from './model/model-game';
import {runBefore} from './run-before';
import type {RunAsTold, RunBefore} from './run-before';
import {hasServers, isRandom} from '../../scenario/definition';
import type {ScenarioDefinition} from '../../scenario/definition';
import {allLabs, findNamed, folderOf, isExplored, isLabName, isPlayed} from '../../scenario/labs';
import type {Lab, NamedLab} from '../../scenario/labs';
import {registry} from '../../scenario/registry';
import {calmedRunOf, shortRunOf} from '../../scenario/reruns/short-run';
import {ranHere} from '../../scenario/diagnosis';
import {readToken} from '../../scenario/token';
import type {Token} from '../../scenario/token';
import type {AnyAct, Story} from '../../scenario/stories/story';
import {refuseAbsentLabs} from '../../cli/absent-labs';
import {wholeNumber} from '../../cli/options';
import {isStoryFile, storyIn} from '../../runner/replay/story-file';
import {tokenIn} from '../../runner/replay/token-file';
import {scenarioNamed, sparedBy} from '../../runner/replay/token-run';
import {WrongUse} from '../../system/wrong-use';

export interface AskedServers {
  readonly servers?: string;
}

export interface Playable {
  readonly story: Story<AnyAct>;
  /** A second ending of a lecture. */
  readonly ending?: Story<AnyAct>;
  /** The name of a lecture: 'figure-8'. */
  readonly lecture?: string;
  /** Whether to begin where the story ends. */
  readonly isAtEnd?: boolean;
  readonly before?: RunBefore;
  /** A random world that fails, in a few steps, if it can be told so. */
  readonly inShort?: Playable;
}

/** @throws WrongUse if it names nothing that one could play with. */
export async function whatToPlay(
  word: string, options: AskedServers & ModelOptions, code: LiveOptions,
): Promise<Playable> {
  if (word === MODEL_WORD) return {story: emptyModelStory(options)};
  const token = tokenIn(word);
  if (token !== undefined) return failingRunOf(token, code);
  if (isStoryFile(word)) return {story: storyIn(word)};
  const sent = stateSent(word);
  if (sent !== undefined) return {story: sent, isAtEnd: true};
  if (LECTURES.has(word)) return {...await lectureFor(word, code), lecture: word};
  return {story: storyOf(word, options)};
}

/** Lists the lab that a word is about, before any code runs. A lecture or the model has none. */
export function labsToPlay(word: string): readonly Lab[] {
  const named = tokenIn(word) ?? (isStoryFile(word) ? storyIn(word) : stateSent(word));
  if (named !== undefined) return allLabs().filter(lab => lab.number === named.lab);
  return isLabName(word) ? [labNamed(word).lab] : [];
}

/** @throws WrongUse if it is cut off. */
function stateSent(word: string): Story<AnyAct> | undefined {
  try {
    return storyAt(word);
  } catch (error) {
    throw new WrongUse((error as Error).message);
  }
}

/** It begins at its end, where it fails; and so does what is left of it in short. */
async function failingRunOf(token: Token, code: LiveOptions): Promise<Playable> {
  const {definition, ...whole} = await runOf(token, code);
  const {before} = whole;
  if (before.run.outcome.verdict !== 'failed') return whole;
  const isShort = !isRandom(definition) || token.spared !== undefined;
  const inShort = isShort ? undefined : await shortOf(definition, before, code);
  return {...whole, isAtEnd: true, ...inShort === undefined ? {} : {inShort}};
}

/** A story of its own in labs 3 to 5; else the same world, with less going wrong. */
async function shortOf(
  definition: ScenarioDefinition, {run: {outcome, trace}}: RunBefore, code: LiveOptions,
): Promise<Playable | undefined> {
  const short = await shortRunOf(definition, {outcome, steps: trace.steps}, code);
  if (short !== undefined) {
    const {story, suspectStep} = short;
    const remarks = suspectStep === undefined ? {} : {[suspectStep.act]: ranHere(suspectStep)};
    return {story: {...story, remarks}, isAtEnd: true};
  }
  const calmed = await calmedRunOf(definition, outcome, {...code, seed: outcome.seed});
  const token = readToken(calmed?.outcome.failure?.token ?? '');
  if (token === undefined) return undefined;
  const {story, before} = await runOf(token, code);
  return {story, before, isAtEnd: true};
}

interface RunOfToken extends Playable {
  readonly before: RunBefore;
  readonly definition: ScenarioDefinition;
}

/** The run that a token means, to go through and to leave at any place. */
async function runOf(token: Token, code: LiveOptions): Promise<RunOfToken> {
  refuseAbsentLabs([String(token.lab)]);
  const definition = scenarioNamed(token, code.subject);
  const {lab, name, options: {servers = 0, protocol}} = definition;
  if (!hasServers(definition)) {
    throw new WrongUse(`there are no servers in ${lab}-${name} to play with`);
  }
  const told = (): RunAsTold => ({seed: token.seed, ...sparedBy(token, definition)});
  const story = {lab, servers, acts: [], ...protocol === undefined ? {} : {scenario: name}};
  return {story, definition, before: await runBefore(definition, told, code)};
}

/** Nothing has happened yet. @throws WrongUse if nobody can play with this lab. */
function storyOf(word: string, {servers = '3'}: AskedServers): Story<AnyAct> {
  try {
    refuseAbsentLabs([word]);
  } catch (error) {
    throw new WrongUse(withModelOffer((error as Error).message));
  }
  const {lab, part} = labNamed(word);
  const count = wholeNumber(servers, '--servers', 1, 9);
  if (isExplored(lab)) return {lab: lab.number, servers: count, acts: []};
  // Each part of a lab may have its own, and the last one runs all of the lab's code.
  const searched = registry.scenariosOf(lab, part).findLast(({options}) => options.isPlayed) ??
    registry.scenariosOf(lab).find(({options}) => options.isSearched === true || options.isPlayed);
  if (searched !== undefined) {
    return {lab: lab.number, servers: 0, scenario: searched.name, acts: []};
  }
  const played = allLabs().filter(isPlayed).map(folderOf).join(', ');
  const refusal = `there are no servers in lab ${lab.number}, ${lab.name}, to play with`;
  if (played === '') throw new WrongUse(withModelOffer(refusal));
  throw new WrongUse(`${refusal}: they are in labs ${played}`);
}

/** @throws WrongUse, with the stories that there are, too. */
function labNamed(word: string): NamedLab {
  try {
    return findNamed(word);
  } catch (error) {
    const stories = [...LECTURES.keys()].join(', ');
    throw new WrongUse(`${(error as Error).message}; the lectures are ${stories}`);
  }
}
