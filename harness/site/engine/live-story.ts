/**
 * The stories that the front page can play, and their limits.
 *
 * Promises: a visitor's moves and an address pass the same checks, so a link always opens. Every
 * move takes one millisecond, so it keeps its time under other rules.
 * Read next: watched-run.ts.
 */
import {TOO_LONG, storyAt} from '../../tutor/play/address';
import {MODEL_LAB} from '../../tutor/play/model/model-subject';
import {raftActIn} from '../../protocols/raft/stories/raft-acts';
import {readSendingTime} from '../../stories/message-names';
import {durationOfActs, writeAct} from '../../stories/story';
import type {AnyAct, Story} from '../../stories/story';
import {WrongUse} from '../../system/wrong-use';

export const EMPTY_STORY: Story<AnyAct> = {lab: MODEL_LAB, servers: 5, acts: []};
/** The paper's timeouts are 150 to 300 ms (§5.2). Those of the labs are too long to watch. */
export const TIMEOUT_MS_MIN = 150;
/** The whole trace stays in memory. This is more than eight hours at the page's usual speed. */
export const LIVE_MS_MAX = 960_000;
export const ACTS_MAX = 10_000;
/** Even with this many bytes in every line, the story fits into an address. */
const LINE_BYTES_MAX = 80;

export function isPageMove(act: AnyAct): boolean {
  if (new TextEncoder().encode(writeAct(act)).length > LINE_BYTES_MAX) return false;
  switch (act.kind) {
    case 'own': return ['stand', 'submit', 'replicate'].includes(raftActIn(act.line)!.kind);
    case 'lose': return readSendingTime(act.message) !== undefined;
    case 'timeouts': return act.shortestMs >= TIMEOUT_MS_MIN;
    default: return ['run', 'crash', 'start', 'restart', 'cut', 'heal'].includes(act.kind);
  }
}

/** @throws WrongUse, UnreadableStory */
export function readLiveStory(address: string): Story<AnyAct> {
  const story = storyAt(address);
  if (story === undefined) throw new WrongUse('this is not the address of a run');
  const {lab, servers, logs, acts} = story;
  if (acts.length > ACTS_MAX || durationOfActs(acts) > LIVE_MS_MAX) throw new WrongUse(TOO_LONG);
  const isSameCluster = lab === EMPTY_STORY.lab && servers === EMPTY_STORY.servers;
  if (isSameCluster && logs === undefined && acts.every(isPageMove)) return story;
  throw new WrongUse('this run was not made on this page: open it with "npx flotilla play"');
}

/** Cuts a story of the page at a time. */
export function actsUntil(acts: readonly AnyAct[], atMs: number): readonly AnyAct[] {
  const kept: AnyAct[] = [];
  let leftMs = atMs;
  for (const act of acts) {
    if (leftMs <= 0) break;
    kept.push(act.kind === 'run' ? {kind: 'run', ms: Math.min(act.ms, leftMs)} : act);
    leftMs -= durationOfActs([act]);
  }
  return kept;
}
