/**
 * The menus of a server, a link, a message and the rules. They offer the moves that are possible.
 *
 * Read next: popup.ts, which shows them; moves.ts.
 */
import {messagesAt} from '../../../feedback/picture/frame';
import type {MessageInFlight} from '../../../feedback/picture/frame';
import {stateText} from '../../../feedback/picture/ring';
import {cursorAtTime} from '../../../feedback/picture/timeline';
import type {BoxState, DrawnFlight} from '../../../feedback/picture/timeline';
import {MODEL_RULES} from '../../play/model/rules';
import type {LiveCommand, LiveFrame} from '../live-commands';
import {
  cutLine, healLine, isCut, linesToCutOff, linesToReconnect, linesToSplit, readStates, writeLine,
} from './moves';
import type {Link} from './moves';

export interface MenuItem {
  readonly label: string;
  /** This key chooses the item while its menu is open. */
  readonly key?: string;
  readonly command: LiveCommand | (() => unknown);
}

export interface Menu {
  readonly title: string;
  readonly items: readonly MenuItem[];
  /** The state or the message, in the words of Figure 2. */
  readonly facts: readonly string[];
}

export function serverMenu(frame: LiveFrame, server: string): Menu {
  const state = readStates(frame).get(server)!;
  const items: MenuItem[] = [];
  const offer = (key: string, label: string, ...lines: readonly string[]): void => {
    if (lines.length > 0) items.push({key, label, command: {kind: 'act', lines}});
  };
  if (state.look === 'down') {
    offer('r', 'Restart', `start ${server}`);
  } else {
    if (state.look === 'leading') offer('w', 'Write a value', writeLine(frame, server));
    else offer('e', 'Time out, and stand for election', `${server} stands for election`);
    offer('c', 'Crash', `crash ${server}`);
  }
  offer('x', 'Cut off', ...linesToCutOff(frame, server));
  if (frame.timeline.boxes.length > 3) {
    offer('s', 'Split off with a minority', ...linesToSplit(frame, server));
  }
  offer('m', 'Reconnect', ...linesToReconnect(frame, server));
  return {title: `${server}: ${stateText(state)}`, items, facts: listFacts(state)};
}

/** A link also offers its messages, because a click on a moving one often lands beside it. */
export function linkMenu(frame: LiveFrame, link: Link): Menu {
  const toggle: MenuItem = isCut(frame, link)
    ? {key: 'm', label: 'Mend the link', command: {kind: 'act', lines: [healLine(link)]}}
    : {key: 'x', label: 'Cut the link', command: {kind: 'act', lines: [cutLine(link)]}};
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

export function rulesMenu({rulesOff}: LiveFrame): Menu {
  const items = MODEL_RULES.map(({name, label}, n): MenuItem => {
    const position = rulesOff.includes(name) ? 'on' : 'off';
    const command: LiveCommand = {kind: 'act', lines: [`switch ${position} ${name}`]};
    return {key: String(n + 1), label: `Switch ${position} “${label}”`, command};
  });
  return {title: 'The rules', items, facts: []};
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

function listMessages({timeline, atMs}: LiveFrame): readonly MessageInFlight[] {
  return messagesAt(timeline, cursorAtTime(timeline, atMs)).filter(message => !message.isLost);
}
