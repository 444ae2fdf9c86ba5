/**
 * The visitor's moves as lines of a story. A move that is not possible now has no lines.
 *
 * Read next: menus.ts and actions.ts, which offer them; scenario/stories/hand-acts.ts.
 */
import {cutLinksAt, stateAt} from '../../../feedback/picture/frame';
import {cursorAtTime} from '../../../feedback/picture/timeline';
import type {BoxState} from '../../../feedback/picture/timeline';
import type {LiveFrame} from '../live-commands';

const KEYS = ['x', 'y', 'z'];
const NO_LEADER = 'There is no leader now. Try again when a server has the crown.';

export type Link = readonly [string, string];

export interface Move {
  findLines(frame: LiveFrame): readonly string[];
  /** The player says this if there are no lines. */
  readonly otherwise: string;
}

export const MOVES = {
  write: {findLines: linesToWrite, otherwise: NO_LEADER},
  crash: {findLines: frame => leaderOrNone(frame).map(server => `crash ${server}`),
    otherwise: NO_LEADER},
  cutOff: {findLines: frame => leaderOrNone(frame).flatMap(server => linesToCutOff(frame, server)),
    otherwise: 'There is no leader with a link to cut.'},
  timeOut: {findLines: linesToTimeOut, otherwise: 'No follower is up.'},
  split: {findLines: linesToSplit, otherwise: 'The cluster is split already.'},
  repair: {findLines: linesToRepair, otherwise: 'All servers are up, and no link is cut.'},
} satisfies Record<string, Move>;

export function readStates({timeline, atMs}: LiveFrame): ReadonlyMap<string, BoxState> {
  const {event} = cursorAtTime(timeline, atMs);
  return new Map(timeline.boxes.map(box => [box.name, stateAt(box, event)]));
}

export function linesToWrite(frame: LiveFrame): readonly string[] {
  return leaderOrNone(frame).map(server => writeLine(frame, server));
}

/** Each write has a value of its own, so that a visitor can follow it through the logs. */
export function writeLine({submittedWrites}: LiveFrame, server: string): string {
  const key = KEYS[submittedWrites % KEYS.length];
  return `submit ${key}=${submittedWrites + 1} to ${server}`;
}

export function linesToCutOff(frame: LiveFrame, server: string): readonly string[] {
  return listLinks(frame).filter(link => link.includes(server) && !isCut(frame, link)).map(cutLine);
}

export function linesToReconnect(frame: LiveFrame, server: string): readonly string[] {
  return listLinks(frame).filter(link => link.includes(server) && isCut(frame, link)).map(healLine);
}

/** The smaller side has the server, by default the leader, and its next neighbours in the ring. */
export function linesToSplit(frame: LiveFrame, server = leaderOrNone(frame)[0]): readonly string[] {
  const servers = [...readStates(frame).keys()];
  const first = Math.max(0, servers.indexOf(server ?? ''));
  const smaller = [...servers, ...servers].slice(first, first + Math.floor(servers.length / 2));
  return listLinks(frame).flatMap(link => {
    const isAcross = smaller.includes(link[0]) !== smaller.includes(link[1]);
    if (isAcross === isCut(frame, link)) return [];
    return [isAcross ? cutLine(link) : healLine(link)];
  });
}

export function isCut({timeline, atMs}: LiveFrame, link: Link): boolean {
  const cuts = cutLinksAt(timeline, cursorAtTime(timeline, atMs));
  return cuts.some(cut => cut.every(server => link.includes(server)));
}

export function cutLine([from, to]: Link): string {
  return `cut ${from} and ${to}`;
}

export function healLine([from, to]: Link): string {
  return `heal ${from} and ${to}`;
}

function linesToRepair(frame: LiveFrame): readonly string[] {
  const crashed = [...readStates(frame)].filter(([, state]) => state.look === 'down');
  const cuts = listLinks(frame).filter(link => isCut(frame, link));
  return [...crashed.map(([server]) => `start ${server}`), ...cuts.map(healLine)];
}

function linesToTimeOut(frame: LiveFrame): readonly string[] {
  const followers = [...readStates(frame)].filter(([, state]) => state.look === 'quiet');
  return followers.slice(0, 1).map(([server]) => `${server} stands for election`);
}

/** The leader of the latest term counts, if there are several. */
function leaderOrNone(frame: LiveFrame): readonly string[] {
  const leaders = [...readStates(frame)].filter(([, state]) => state.look === 'leading');
  leaders.sort(([, first], [, second]) => second.term! - first.term!);
  return leaders.slice(0, 1).map(([server]) => server);
}

function listLinks({timeline}: LiveFrame): readonly Link[] {
  const servers = timeline.boxes.map(box => box.name);
  return servers.flatMap((from, n) => servers.slice(n + 1).map((to): Link => [from, to]));
}
