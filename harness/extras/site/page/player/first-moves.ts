/**
 * The run with which the front page opens, and the one move that it suggests at each moment.
 *
 * Promises: a suggestion depends only on the frame, so it also fits after the visitor's own moves.
 * Read next: guide.ts, which shows it.
 */
import {cutLinksAt} from '../../../../feedback/picture/frame';
import {cursorAtTime} from '../../../../feedback/picture/timeline';
import type {LiveCommand, LiveFrame} from '../../../../tutor/player/live-commands';
import {MOVES, linesToWrite, readStates} from '../../../../tutor/player/page/moves';
import type {Move} from '../../../../tutor/player/page/moves';

/** Every visitor sees the same first run. Its first election has one candidate. */
export const FIRST_SEED = 5;
const ELECTION_MS = 150;
/** All followers know after this time that a write is committed. */
const SETTLING_MS = 100;
const OPENING_WRITES = 3;
/** Setting the timeouts counts as a move too. */
const OPENING_MOVES = 1 + OPENING_WRITES;

export type Suggestion =
  | {readonly kind: 'move'; readonly label: string; readonly move: Move}
  | {readonly kind: 'wait' | 'challenges'; readonly label: string};

export const FIRST_SUGGESTION: Suggestion =
  {kind: 'move', label: 'Crash the leader', move: MOVES.crash};

/** Each function makes its command from the answer to the one before. */
export function listOpeningCommands(): readonly ((frame: LiveFrame) => LiveCommand)[] {
  const write = (frame: LiveFrame): LiveCommand => ({kind: 'act', lines: linesToWrite(frame)});
  const settle = ({atMs}: LiveFrame): LiveCommand => ({kind: 'show', atMs: atMs + SETTLING_MS});
  return [
    () => ({kind: 'begin', seed: FIRST_SEED, rulesOff: []}),
    ({atMs}) => ({kind: 'show', atMs: atMs + ELECTION_MS}),
    ...Array.from({length: OPENING_WRITES}, () => [write, settle]).flat(),
  ];
}

/** The opening is over, and the visitor has made no move. */
export function isUntouchedOpening({moveCount, safety}: LiveFrame): boolean {
  return moveCount === OPENING_MOVES && safety.confirmedWrites === OPENING_WRITES;
}

/** Nothing happens until a follower's election timer runs out. */
export function isWaitingForTimeout(frame: LiveFrame): boolean {
  return [...readStates(frame).values()].every(({look}) => look === 'quiet' || look === 'down');
}

export function suggestMove(frame: LiveFrame): Suggestion {
  const {timeline, atMs} = frame;
  const statesByServer = readStates(frame);
  const states = [...statesByServer.values()];
  const crashed = [...statesByServer].filter(([, state]) => state.look === 'down');
  const cuts = cutLinksAt(timeline, cursorAtTime(timeline, atMs));
  if (crashed.length > 1 || cuts.length > 0) {
    return {kind: 'move', label: 'Repair all', move: MOVES.repair};
  }
  if (isWaitingForTimeout(frame)) return {kind: 'wait', label: 'Waiting for a timer to run out…'};
  const [leader, rival] = states.filter(state => state.look === 'leading');
  if (leader === undefined || rival !== undefined) {
    return {kind: 'wait', label: 'Waiting for a new leader…'};
  }
  if (leader.term === 1 && crashed.length === 0) return FIRST_SUGGESTION;
  const last = timeline.entries[leader.lastEntry];
  if (last === undefined || last.term !== leader.term) {
    return {kind: 'move', label: 'Write a value', move: MOVES.write};
  }
  if (leader.commitIndex < last.index) return {kind: 'wait', label: 'Waiting for a majority…'};
  if (crashed[0] !== undefined) {
    const [server] = crashed[0];
    return {kind: 'move', label: `Restart ${server}`, move: MOVES.repair};
  }
  if (states.some(state => state.commitIndex < last.index)) {
    return {kind: 'wait', label: 'Waiting for all to catch up…'};
  }
  return {kind: 'challenges', label: 'Now try to break it'};
}
