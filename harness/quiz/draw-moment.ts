/**
 * Draws a story, plays it on a student's code, and keeps the moment at its end.
 *
 * Promises: the same draws and the same code give the same moment. No rule has broken until then.
 * Read next: make-questions.ts; protocols/raft/stories/other-ways.ts, which draws the acts.
 */
import {RecordingHost} from '../host/recording-host';
import {momentOf} from '../play/moment';
import type {Moment, SeenMessage} from '../play/moment';
import {readActs, usual} from '../protocols';
import {raftQuestions} from '../protocols/raft/questions';
import type {Scene} from '../scenario/definition';
import type {BeginStory} from '../scenario/own-questions';
import {scenarioOf} from '../scenario/played-story';
import {runSeed} from '../scenario/run';
import {isHandAct} from '../stories/hand-acts';
import {nameOfMessage} from '../stories/message-names';
import {StoryPlayer} from '../stories/play-story';
import type {AnyAct, Story} from '../stories/story';
import type {Chance} from '../world/chance';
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
  readonly story: Story<AnyAct>;
  readonly moment: Moment;
  /** Oldest first. */
  readonly underWay: readonly UnderWay[];
  readonly servers: ReadonlyMap<string, LoneServer>;
}

const [ACTS_LEAST, ACTS_MOST] = [3, 14] as const;
/** Fewer messages under way leave little to ask. */
const UNDER_WAY_LEAST = 3;
/** Moments at which a leader has just been given a command. */
const WITH_NEWS = 0.6;
/** New messages are under way then, or have arrived already. */
const NEWS_ACTS = 2;
/** Rounds in which new messages arrive, and the probability of that for each. */
const [ROUNDS_MOST, ARRIVES] = [3, 0.6] as const;

export async function drawRun(
  begin: BeginStory, chance: Chance, {subject, host}: PlayedCode,
): Promise<DrawnRun<DrawnMoment>> {
  const acts: AnyAct[] = [];
  const begun = begin(chance);
  const story = {...begun, acts};
  const {lab} = story;
  const recording = new RecordingHost(host);
  let drawn: DrawnMoment | undefined;
  const body = async (scene: Scene): Promise<void> => {
    const player = new StoryPlayer(scene, {happened: act => acts.push(act)});
    for (const act of begun.acts) {
      // The player tells of all others.
      if (isHandAct(act)) acts.push(act);
      await player.play(act);
    }
    await beginNewTerm(scene, player, lab);
    await scene.ownActs?.goOn(player, chance, chance.between(ACTS_LEAST, ACTS_MOST));
    const sentBefore = player.sent.length;
    if (chance.happens(WITH_NEWS)) await giveNews(scene, player, lab);
    else await beginElection(scene, player, lab, chance);
    await deliverSome(player, sentBefore, chance);
    await scene.ownActs?.goOn(player, chance, chance.between(0, NEWS_ACTS));
    const moment = momentOf(scene, player, scene.world.trace);
    drawn = {
      story, moment,
      underWay: moment.mail.flatMap((seen, n) => seen.fate !== 'under way' ? []
        : [{...seen, message: JSON.stringify(player.sent[n]!.message)}]),
      servers: new Map(lastLives(recording.records).map(record =>
        [record.spec.id, new LoneServer(record)])),
      past: recording.records.map(record => evidenceOf(record)),
    };
  };
  const {outcome} = await runSeed({...scenarioOf({...story, acts: []}, 'drawn'), body},
    {subject, host: recording, seed: 1});
  return {outcome, drawn: (drawn?.underWay.length ?? 0) < UNDER_WAY_LEAST ? undefined : drawn};
}

/** Lets new requests arrive, so that results are under way: they commit entries and win votes. */
async function deliverSome(player: StoryPlayer, first: number, chance: Chance): Promise<void> {
  for (let round = chance.between(0, ROUNDS_MOST); round > 0; round--) {
    const fresh = player.underWay.filter(one => player.sent.indexOf(one) >= first);
    for (const {from, to, message} of fresh.filter(() => chance.happens(ARRIVES))) {
      await player.play({kind: 'deliver', from, server: to, message: nameOfMessage(message)});
    }
  }
}

/** Each leader does all that a person could make it do. */
async function giveNews(scene: Scene, player: StoryPlayer, lab: number): Promise<void> {
  const rows = scene.rows();
  for (const row of rows.filter(({role}) => role === 'leader')) {
    for (const {line, written = ''} of usual.stories.offersFor(row, rows, lab)) {
      for (const act of readActs(line.replace('…', written), rows.length)) await player.play(act);
    }
  }
}

/** An act of which the protocol knows that others answer to it. */
async function beginElection(
  scene: Scene, player: StoryPlayer, lab: number, chance: Chance,
): Promise<void> {
  const begins = raftQuestions.outcomes(scene.rows(), lab);
  if (begins.length > 0) await player.play(chance.pick(begins).act);
}

/**
 * Logs say which terms have been, and a server whose log is empty has not heard of them. So that no
 * term has a second leader, all hear of a new one first.
 */
async function beginNewTerm(scene: Scene, player: StoryPlayer, lab: number): Promise<void> {
  const rows = scene.rows();
  const latest = Math.max(...rows.map(({currentTerm = 0}) => currentTerm));
  const first = rows.findIndex(({currentTerm}) => currentTerm === latest);
  const [begins] = raftQuestions.outcomes(rows.slice(first, first + 1), lab);
  if (begins === undefined || latest === 0) return;
  await player.play(begins.act);
  for (const {from, to, message} of player.underWay) {
    await player.play({kind: 'deliver', from, server: to, message: nameOfMessage(message)});
  }
}
