/**
 * Hunted servers as files that run, and the judgement of a story that was played on them.
 *
 * Promises: a mistake counts as caught only if the same story breaks no rule on the right servers.
 * Read next: hunted.ts, where the builds are; hunt.ts.
 */
import path from 'node:path';
import {usual} from '../../protocols';
import {keepFiles} from '../quiz/kept-files';
import type {Host} from '../../host/box';
import type {ScenarioDefinition} from '../../scenario/definition';
import type {Lab} from '../../scenario/labs';
import type {Outcome, ScenarioResult} from '../../scenario/outcome';
import {scenarioOf} from '../../scenario/played-story';
import {resultOfRun} from '../../scenario/results';
import {runSeed} from '../../scenario/run';
import type {Subject} from '../../scenario/subject';
import {passedOverLines} from '../../scenario/stories/passed-over-acts';
import {StoryPlayer} from '../../scenario/stories/play-story';
import {UnreadableStory} from '../../scenario/stories/story';
import type {AnyAct, Story} from '../../scenario/stories/story';
import type {Builds, HuntedLab} from './hunted';

export interface HuntedServers {
  readonly broken: Subject;
  readonly right: Subject;
}

export type Judged = PlayedActs & (
  | {readonly verdict: 'caught'; readonly result: ScenarioResult}
  | {readonly verdict: 'kept'}
  /** The right servers break a rule, too: no server could have kept it. */
  | {readonly verdict: 'impossible'; readonly result: ScenarioResult}
);

interface PlayedActs {
  /** The count includes the act that broke a rule, and none after it. */
  readonly actCount: number;
  /** Each line names an act that did not happen, and says why. */
  readonly passedOver: readonly string[];
}

const SERVERS = 3;
/** A person plays fewer. Stories of strangers are played, too, when a class is graded. */
const ACTS_MOST = 200;
const PASSING_MS_MOST = 20_000;

/** Nothing has happened in it yet. */
export function beginningIn({number: lab}: Lab): Story<AnyAct> {
  const logs = usual.stories.logsAtFirst(lab, SERVERS);
  return {lab, servers: SERVERS, acts: [], ...logs === undefined ? {} : {logs}};
}

/** @param number of the mistake, from 1. */
export function serversWith({right, mistakes}: HuntedLab, number: number): HuntedServers {
  return {
    broken: subjectOf({...right, ...mistakes[number - 1]?.builds}), right: subjectOf(right),
  };
}

function subjectOf(builds: Builds): Subject {
  const [file = ''] = Object.values(keepFiles(builds));
  // Any election would show a cleared vote, so a hunter must bring about the second vote.
  const uncheckedRules = ['keeps-its-vote'];
  return {name: 'hunted', folder: path.dirname(file), isUnreadable: true, uncheckedRules};
}

export async function judgeStory(
  story: Story<AnyAct>, {broken, right}: HuntedServers, host: Host,
): Promise<Judged> {
  expectPlayable(story);
  const definition = scenarioOf(story, 'hunt');
  const play = async (subject: Subject): Promise<PlayedActs & {readonly outcome: Outcome}> => {
    let actCount = 0;
    const body: ScenarioDefinition['body'] = async scene => {
      const player = new StoryPlayer(scene);
      for (const act of story.acts) {
        actCount++;
        await player.play(act);
      }
    };
    const {outcome, trace} =
      await runSeed({...definition, body}, {subject, host, seed: 1, wholeTrace: true});
    return {outcome, actCount, passedOver: passedOverLines(story.acts, trace)};
  };
  const {outcome, ...played} = await play(broken);
  if (outcome.verdict === 'passed') return {verdict: 'kept', ...played};
  const {outcome: other, ...playedOnRight} = await play(right);
  return other.verdict === 'passed'
    ? {verdict: 'caught', result: resultOfRun(definition, outcome), ...played}
    : {verdict: 'impossible', result: resultOfRun(definition, other), ...playedOnRight};
}

/** @throws UnreadableStory if it would take too long. */
function expectPlayable({acts}: Story<AnyAct>): void {
  if (acts.length > ACTS_MOST) {
    throw new UnreadableStory(`a story in a hunt has at most ${ACTS_MOST} actions`);
  }
  const ms = acts.reduce((sum, act) => sum + (act.kind === 'pass' ? act.ms : 0), 0);
  if (ms > PASSING_MS_MOST) {
    throw new UnreadableStory(`a story in a hunt may last at most ${PASSING_MS_MOST} ms`);
  }
}
