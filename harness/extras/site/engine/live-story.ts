/**
 * The stories that the live cluster can play, and their limits.
 *
 * Promises: a visitor's moves and an address pass the same checks, so a link always opens.
 * Read next: watched-run.ts.
 */
import {TOO_LONG, storyAt} from '../../../tutor/play/address';
import {MODEL_LAB} from '../../../tutor/play/model/model-subject';
import {raftActIn} from '../../../protocols/raft/stories/raft-acts';
import type {Settings} from '../../../raft/raft-server';
import {readSendingTime} from '../../../scenario/stories/message-names';
import {durationOfActs, writeAct} from '../../../scenario/stories/story';
import type {AnyAct, Story} from '../../../scenario/stories/story';
import {WrongUse} from '../../../system/wrong-use';

export const EMPTY_STORY: Story<AnyAct> = {lab: MODEL_LAB, servers: 5, acts: []};
/** The paper's timeouts are 150 to 300 ms (§5.2). Those of the labs are too long to watch. */
export const TIMEOUT_MS_MIN = 150;
export const TIMEOUTS = `draw timeouts from ${TIMEOUT_MS_MIN} ms up with seed 1`;
/** From this lab on, servers run the student's timing.ts. */
const TIMING_LAB = 6;
/** An RPC timeout is longer than a round trip, and shorter than an election timeout. */
const WATCHED_SETTINGS: Settings = {
  electionTimeoutMs: TIMEOUT_MS_MIN, heartbeatIntervalMs: 50, rpcTimeoutMs: 100,
};
/** The whole trace stays in memory. This is more than eight hours at the page's usual speed. */
export const LIVE_MS_MAX = 960_000;
export const ACTS_MAX = 10_000;
/** Even with this many bytes in every line, the story fits into an address. */
const LINE_BYTES_MAX = 80;
/** A lecture's own acts cost more than a visitor's, so a story may have fewer of them. */
const LECTURE_ACTS_MAX = 500;
const PAGE_MOVES = ['run', 'crash', 'start', 'restart', 'cut', 'heal', 'switch', 'travel on'];

export function storyWithOwnTimers(seed: number): Story<AnyAct> {
  return {...EMPTY_STORY, lab: TIMING_LAB, ownTimers: {settings: WATCHED_SETTINGS, seed}};
}

export function isPageMove(act: AnyAct): boolean {
  if (!isShort(writeAct(act))) return false;
  switch (act.kind) {
    case 'own': return ['stand', 'submit', 'replicate'].includes(raftActIn(act.line)!.kind);
    case 'lose': return readSendingTime(act.message) !== undefined;
    case 'timeouts': return act.shortestMs >= TIMEOUT_MS_MIN;
    default: return PAGE_MOVES.includes(act.kind);
  }
}

/** @throws WrongUse, UnreadableStory */
export function readLiveStory(address: string): Story<AnyAct> {
  const story = storyAt(address);
  if (story === undefined) throw new WrongUse('this is not the address of a run');
  return expectLiveStory(story);
}

/** @throws WrongUse */
export function expectLiveStory(story: Story<AnyAct>): Story<AnyAct> {
  const {servers, scenario, logs, rulesOff, acts} = story;
  if (acts.length > ACTS_MAX || durationOfActs(acts) > LIVE_MS_MAX) throw new WrongUse(TOO_LONG);
  const lectureActs = acts.filter(act => !isPageMove(act));
  if (lectureActs.length > LECTURE_ACTS_MAX) throw new WrongUse(TOO_LONG);
  // A story that does not name the model may depend on the messages of other code.
  const isPlayable = rulesOff === undefined
    ? servers === EMPTY_STORY.servers && logs === undefined && lectureActs.length === 0
    : Object.values(logs ?? {}).every(isShort) && lectureActs.every(isLectureAct);
  if (hasLiveTimers(story) && scenario === undefined && isPlayable) return story;
  throw new WrongUse('this run was not made on this page: open it with "npx flotilla play"');
}

/** The model has no timers of its own, and short intervals would flood the page with events. */
function hasLiveTimers({lab, rulesOff, ownTimers}: Story<AnyAct>): boolean {
  if (ownTimers === undefined) return lab === MODEL_LAB;
  const names = Object.keys(WATCHED_SETTINGS) as (keyof Settings)[];
  const isWatchable = names.every(name => ownTimers.settings[name] >= WATCHED_SETTINGS[name]);
  return lab === TIMING_LAB && rulesOff === undefined && isWatchable;
}

function isLectureAct(act: AnyAct): boolean {
  return !['call', 'pass', 'timeouts'].includes(act.kind) && isShort(writeAct(act));
}

function isShort(line: string): boolean {
  return new TextEncoder().encode(line).length <= LINE_BYTES_MAX;
}
