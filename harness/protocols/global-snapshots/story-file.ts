/**
 * Reads servers and links, and what happens to them, from two files.
 *
 * The format is that of a well-known course, whose files work here. `.top`: the number of servers,
 * a line `name tokens` for each, then a line `from to` for each one-way link. `.events`: lines
 * `send from to tokens`, `snapshot server` and `tick`, or `tick 5`.
 * Promises: takes files as editors save them, with comments behind `#` anywhere. What is wrong is
 * told in one sentence with the line's number.
 * Read next: play-files.ts.
 */
import type {BoxId} from '../../host/box';
import {ZERO_BYTES_ADVICE, decodeSavedText, isUnmarkedUtf16} from '../../system/saved-text';
import {counted} from '../../world/text-layout';
import {outOfReachOf} from './topology';
import type {Link, Topology} from './topology';

/** One sentence: the file, the line, what is wrong, and what would be right. */
export class StoryMistake extends Error {
  override readonly name = 'StoryMistake';
}

/** A file that was read, under the name that its reader gave it. */
export interface StoryFile {
  readonly name: string;
  readonly bytes: Buffer;
}

export type Happening = {readonly line: number} & (
  | {readonly kind: 'send'; readonly from: BoxId; readonly to: BoxId; readonly count: number}
  | {readonly kind: 'snapshot'; readonly server: BoxId}
  | {readonly kind: 'tick'; readonly ticks: number}
);

/** A line that says something: its words, and where it stands. */
interface Line {
  readonly words: readonly string[];
  readonly line: number;
}

type Refuse = (line: number | undefined, what: string) => never;

const TICKS_MOST = 1_000_000;
const SERVERS_MOST = 100;

/** @throws StoryMistake */
export function readTopology(file: StoryFile): Topology {
  const refuse: Refuse = refuseIn(file);
  const [first, ...rest] = linesIn(file);
  if (first === undefined) {
    refuse(undefined, 'has no servers: its first line says how many there are');
  }
  const [number, ...further] = first.words;
  const count = further.length === 0 ? wholeNumber(number, 1, SERVERS_MOST) : undefined;
  if (count === undefined) {
    refuse(first.line, `"${said(first)}" is not the number of servers, 1 to ${SERVERS_MOST}, ` +
      'which must be on the first line');
  }
  const tokens = readServers(rest.slice(0, count), refuse);
  const left = count - rest.slice(0, count).length;
  if (left > 0) {
    refuse(first.line, `the file announces ${counted(count, 'server')}, but ${left} of them ` +
      `${left === 1 ? 'has' : 'have'} no line such as "S1 10"`);
  }
  return {tokens, links: readLinks(rest.slice(count), {tokens, links: []}, refuse)};
}

function readServers(lines: readonly Line[], refuse: Refuse): Topology['tokens'] {
  const tokens: Record<BoxId, number> = {};
  for (const one of lines) {
    const [name = '', text, ...further] = one.words;
    const count = wholeNumber(text, 0, Number.MAX_SAFE_INTEGER);
    if (count === undefined || further.length > 0) {
      refuse(one.line, `"${said(one)}" is not a server: a server's line has a name and its ` +
        'tokens, such as "S1 10"');
    }
    // Names become keys, and text in traces.
    if (!/^[\w.-]+$/.test(name) || name in {}) {
      refuse(one.line, `"${name}" is not a valid server name: use letters and digits`);
    }
    if (Object.hasOwn(tokens, name)) refuse(one.line, `there is a server ${name} already`);
    tokens[name] = count;
  }
  return tokens;
}

function readLinks(
  lines: readonly Line[], {tokens}: Topology, refuse: Refuse,
): readonly Link[] {
  const links: Link[] = [];
  for (const one of lines) {
    const [from = '', to = '', ...further] = one.words;
    if (to === '' || further.length > 0) {
      refuse(one.line, `"${said(one)}" is not a link: a link's line has two servers, such as "S1 ` +
        'S2"');
    }
    for (const name of [from, to]) requireServer(name, tokens, one.line, refuse);
    if (from === to) refuse(one.line, `a link leads from ${from} to itself`);
    if (links.some(link => link[0] === from && link[1] === to)) {
      refuse(one.line, `there is a link from ${from} to ${to} already`);
    }
    links.push([from, to]);
  }
  return links;
}

/** @throws StoryMistake */
export function readEvents(file: StoryFile, topology: Topology): readonly Happening[] {
  const refuse: Refuse = refuseIn(file);
  const happenings = linesIn(file).map(one => readEvent(one, topology, refuse));
  if (happenings.some(({kind}) => kind === 'snapshot')) return happenings;
  return refuse(undefined, 'takes no snapshot: add a line such as "snapshot S1"');
}

function readEvent(one: Line, topology: Topology, refuse: Refuse): Happening {
  const {line, words: [verb = '', ...words]} = one;
  const {tokens, links} = topology;
  switch (verb.toLowerCase()) {
    case 'send': {
      const [from = '', to = '', text] = words;
      const count = wholeNumber(text, 1, Number.MAX_SAFE_INTEGER);
      if (words.length !== 3 || count === undefined) {
        refuse(line, `"${said(one)}" is not of the form "send S1 S2 3"`);
      }
      for (const name of [from, to]) requireServer(name, tokens, line, refuse);
      if (!links.some(link => link[0] === from && link[1] === to)) {
        refuse(line, `there is no link from ${from} to ${to}`);
      }
      return {kind: 'send', line, from, to, count};
    }
    case 'snapshot': {
      const [server = ''] = words;
      if (words.length !== 1) refuse(line, `"${said(one)}" is not of the form "snapshot S1"`);
      requireServer(server, tokens, line, refuse);
      const [lost] = outOfReachOf(server, topology);
      if (lost === undefined) return {kind: 'snapshot', line, server};
      return refuse(line, `a snapshot that begins at ${server} never ends, because no links lead ` +
        `from there to ${lost}`);
    }
    case 'tick': {
      const ticks = wholeNumber(words[0] ?? '1', 1, TICKS_MOST);
      if (words.length <= 1 && ticks !== undefined) return {kind: 'tick', line, ticks};
      return refuse(line, `"${said(one)}" is not of the form "tick" or "tick 5"`);
    }
    default: return refuse(line, `"${verb}" is not an event: use send, snapshot or tick`);
  }
}

function requireServer(
  name: string, tokens: Topology['tokens'], line: number, refuse: Refuse,
): void {
  if (Object.hasOwn(tokens, name)) return;
  const names = Object.keys(tokens);
  const listed = names.length <= 10 ? names.join(', ') : `${names.slice(0, 9).join(', ')} …`;
  refuse(line, `there is no server ${name}: there are ${listed}`);
}

function refuseIn({name}: StoryFile): Refuse {
  return (line, what) => {
    throw new StoryMistake(`${name}${line === undefined ? '' : `:${line}:`} ${what}`);
  };
}

/** Without comments and empty lines. */
function linesIn({name, bytes}: StoryFile): readonly Line[] {
  const saved = decodeSavedText(bytes);
  if (isUnmarkedUtf16(saved)) throw new StoryMistake(`${name} ${ZERO_BYTES_ADVICE}`);
  return saved.split(/\r\n?|\n/)
    .map((text, n) => ({words: text.replace(/#.*/, '').split(/\s+/).filter(Boolean), line: n + 1}))
    .filter(({words}) => words.length > 0);
}

function said({words}: Line): string {
  return words.join(' ');
}

function wholeNumber(text: string | undefined, least: number, most: number): number | undefined {
  const value = Number(text);
  return text !== undefined && /^\d+$/.test(text) && value >= least && value <= most
    ? value : undefined;
}
