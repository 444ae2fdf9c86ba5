/**
 * Draws a story, plays it on a student's code, and keeps the moment at its end.
 *
 * Promises: the same draws and the same code give the same moment. No rule has broken until then.
 * Read next: make-questions.ts; protocols/raft/questions/directed-stories.ts, for the acts.
 */
import {RecordingHost} from '../../host/recording-host';
import {momentOf} from '../play/moment';
import type {Moment, SeenMessage} from '../play/moment';
import type {Scene} from '../../scenario/definition';
import {scenarioOf} from '../../scenario/played-story';
import type {Director, ServerIdea} from '../../scenario/quiz-idea';
import {runSeed} from '../../scenario/run';
import {isHandAct} from '../../scenario/stories/hand-acts';
import {nameOfMessage} from '../../scenario/stories/message-names';
import {StoryPlayer} from '../../scenario/stories/play-story';
import type {AnyAct, Story} from '../../scenario/stories/story';
import type {Chance} from '../../world/chance';
import {LoneServer} from './lone-server';
import {lastLives} from './what-happens';
import type {DrawnRun, WithPast} from './question-source';
import {evidenceOf} from './second-run';
import type {PlayedCode} from './what-happens';

export interface UnderWay extends SeenMessage {
  /** JSON text. */
  readonly message: string;
}

export interface DrawnMoment extends WithPast {
  readonly idea: ServerIdea;
  readonly story: Story<AnyAct>;
  readonly moment: Moment;
  /** Oldest first. */
  readonly underWay: readonly UnderWay[];
  readonly servers: ReadonlyMap<string, LoneServer>;
}

export async function drawRun(
  idea: ServerIdea, chance: Chance, {subject, host}: PlayedCode,
): Promise<DrawnRun<DrawnMoment>> {
  const acts: AnyAct[] = [];
  const begun = idea.begin(chance);
  const story = {...begun, acts};
  const recording = new RecordingHost(host);
  let drawn: DrawnMoment | undefined;
  const body = async (scene: Scene): Promise<void> => {
    const player = new StoryPlayer(scene, {happened: act => acts.push(act)});
    const director = directorOf(scene, player, {lab: story.lab, chance, acts});
    for (const act of begun.acts) await director.play(act);
    const preface = await idea.direct(director);
    if (preface === undefined) return;
    const moment = momentOf(scene, player, scene.world.trace);
    drawn = {
      idea, story, moment, preface,
      underWay: moment.mail.flatMap((seen, n) => seen.fate !== 'under way' ? []
        : [{...seen, message: JSON.stringify(player.sent[n]!.message)}]),
      servers: new Map(lastLives(recording.records).map(record =>
        [record.spec.id, new LoneServer(record)])),
      past: recording.records.map(record => evidenceOf(record)),
    };
  };
  const {outcome} = await runSeed({...scenarioOf({...story, acts: []}, 'drawn'), body},
    {subject, host: recording, seed: 1});
  return {outcome, drawn};
}

interface Recorded extends Pick<Director, 'lab' | 'chance'> {
  /** The story so far. */
  readonly acts: AnyAct[];
}

function directorOf(scene: Scene, player: StoryPlayer, {lab, chance, acts}: Recorded): Director {
  let answered = 0;
  scene.world.observe({effect: (_box, {kind}) => { if (kind === 'result') answered++; }});
  return {
    lab, chance, sent: player.sent, rows: () => scene.rows(), answeredCalls: () => answered,
    play: act => {
      // The player tells of all others.
      if (isHandAct(act)) acts.push(act);
      return player.play(act);
    },
    wander: async count => { await scene.ownActs?.goOn(player, chance, count); },
    deliver: async isChosen => {
      for (const {from, to, message} of player.underWay.filter(isChosen)) {
        await player.play({kind: 'deliver', from, server: to, message: nameOfMessage(message)});
      }
    },
  };
}
