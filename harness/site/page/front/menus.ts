/**
 * The menus of a server, a link and a message. They offer the acts that are possible now.
 *
 * Read next: ring-menu.ts, which shows them; ../../../stories/hand-acts.ts, which reads the lines.
 */
import {cutLinksAt, messagesAt, stateAt} from '../../../picture/frame';
import type {MessageInFlight} from '../../../picture/frame';
import {stateText} from '../../../picture/ring';
import {cursorAtTime} from '../../../picture/timeline';
import type {BoxState, DrawnFlight} from '../../../picture/timeline';
import type {LiveCommand, LiveFrame} from '../../engine/live-messages';

const KEYS = ['x', 'y', 'z'];

type Link = readonly [string, string];

export interface MenuItem {
  readonly label: string;
  readonly command: LiveCommand;
}

export interface Menu {
  readonly title: string;
  readonly items: readonly MenuItem[];
  /** The state or the message, in the words of Figure 2. */
  readonly facts: readonly string[];
}

export function serverMenu(frame: LiveFrame, server: string): Menu {
  const statesByServer = readStates(frame);
  const state = statesByServer.get(server)!;
  const items: MenuItem[] = [];
  const offer = (label: string, ...lines: readonly string[]): void => {
    if (lines.length > 0) items.push({label, command: {kind: 'act', lines}});
  };
  if (state.look === 'down') {
    offer('Restart', `start ${server}`);
  } else {
    if (state.look === 'leading') offer('Write a value', writeLine(frame, server));
    else offer('Time out, and stand for election', `${server} stands for election`);
    offer('Crash', `crash ${server}`);
  }
  const others = [...statesByServer.keys()].filter(other => other !== server);
  const links = others.map((other): Link => [server, other]);
  offer('Cut off', ...links.filter(link => !isCut(frame, link)).map(cutLine));
  offer('Reconnect', ...links.filter(link => isCut(frame, link)).map(healLine));
  return {title: `${server}: ${stateText(state)}`, items, facts: listFacts(state)};
}

/** A link also offers its messages, because a click on a moving one often lands beside it. */
export function linkMenu(frame: LiveFrame, link: Link): Menu {
  const toggle: MenuItem = isCut(frame, link)
    ? {label: 'Mend the link', command: {kind: 'act', lines: [healLine(link)]}}
    : {label: 'Cut the link', command: {kind: 'act', lines: [cutLine(link)]}};
  const messages = listMessages(frame)
    .filter(({flight}) => link.includes(flight.from) && link.includes(flight.to));
  const items = [toggle, ...messages.map(dropItem)];
  return {title: `Link between ${link.join(' and ')}`, items, facts: []};
}

/** @param chosen may come from an earlier frame. If it has arrived since, its link is offered. */
export function messageMenu(frame: LiveFrame, chosen: DrawnFlight): Menu {
  const {from, to, text, sentEvent} = chosen;
  const message = listMessages(frame)
    .find(({flight}) => flight.sentEvent === sentEvent && flight.to === to && flight.text === text);
  if (message === undefined) return linkMenu(frame, [from, to]);
  const [toggle] = linkMenu(frame, [from, to]).items;
  const items = [dropItem(message), toggle!];
  return {title: `Message from ${from} to ${to}`, items, facts: [text]};
}

/** Gives the line that writes to the leader of the latest term, or none without a leader. */
export function linesToWrite(frame: LiveFrame): readonly string[] {
  const leaders = [...readStates(frame)].filter(([, state]) => state.look === 'leading');
  leaders.sort(([, first], [, second]) => second.term! - first.term!);
  return leaders.slice(0, 1).map(([server]) => writeLine(frame, server));
}

export function linesToRepair(frame: LiveFrame): readonly string[] {
  const crashed = [...readStates(frame)].filter(([, state]) => state.look === 'down');
  // Each link is listed once for each direction.
  const cuts = listCuts(frame).filter(([from, to]) => from < to);
  return [...crashed.map(([server]) => `start ${server}`), ...cuts.map(healLine)];
}

/** Each write has a value of its own, so that a visitor can follow it through the logs. */
function writeLine({submittedWrites}: LiveFrame, server: string): string {
  const key = KEYS[submittedWrites % KEYS.length];
  return `submit ${key}=${submittedWrites + 1} to ${server}`;
}

function cutLine([from, to]: Link): string {
  return `cut ${from} and ${to}`;
}

function healLine([from, to]: Link): string {
  return `heal ${from} and ${to}`;
}

function dropItem({flight, position}: MessageInFlight): MenuItem {
  const withoutBrackets = flight.meaning.replace(/ \(.*/, '');
  const kind = flight.look === 'answer' ? 'answer' : withoutBrackets;
  return {label: `Drop the ${kind} for ${flight.to}`, command: {kind: 'drop', flight: position}};
}

function listFacts({look, commitIndex, progress = {}}: BoxState): readonly string[] {
  if (look === 'down') return [];
  const followers = Object.entries(progress)
    .map(([server, [next, match]]) => `${server}: nextIndex ${next}, matchIndex ${match}`);
  return [`commitIndex ${commitIndex}`, ...followers];
}

function readStates({timeline, atMs}: LiveFrame): ReadonlyMap<string, BoxState> {
  const {event} = cursorAtTime(timeline, atMs);
  return new Map(timeline.boxes.map(box => [box.name, stateAt(box, event)]));
}

function listMessages({timeline, atMs}: LiveFrame): readonly MessageInFlight[] {
  return messagesAt(timeline, cursorAtTime(timeline, atMs)).filter(message => !message.isLost);
}

function listCuts({timeline, atMs}: LiveFrame): readonly Link[] {
  return cutLinksAt(timeline, cursorAtTime(timeline, atMs));
}

function isCut(frame: LiveFrame, link: Link): boolean {
  return listCuts(frame).some(cut => cut.every(server => link.includes(server)));
}
