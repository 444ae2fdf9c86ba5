/**
 * A story: what happens to a cluster, one act a line. People can read it, and change it.
 *
 *     lab 5, 3 servers
 *     S1 stands for election
 *     S1 → S2  RequestVote t1 #9f2c
 *     crash and restart S2
 *
 * Promises: an act is named by what it is, never by its place in a list, so a story survives when a
 * line is taken out, or when the code was changed. A message can arrive again after it has arrived.
 * Read next: play-story.ts.
 */
import type {Settings} from '../../raft/raft-server';
import {mix, nameNumber} from '../../world/chance';
import {HAND_ACTS, HAND_FORMS, isHandAct, namesInHandAct, writeHandAct} from './hand-acts';
import type {HandAct} from './hand-acts';
import {labWord, readLabWord} from './lab-words';

/** An act of one protocol alone. Its line says all of it. */
export interface OwnAct {
  readonly kind: 'own';
  /** 'S1 stands for election'. */
  readonly line: string;
  readonly server: string;
  /** Further servers that it names. */
  readonly others?: readonly string[] | undefined;
}

export type StoryAct =
  | OwnAct
  | {readonly kind: 'restart'; readonly server: string}
  | {
    readonly kind: 'deliver'; readonly from: string; readonly server: string;
    /** 'RequestVote t1 #9f2c'. */
    readonly message: string;
    /** How many were sent on its link before, in the run that it is from. No text has it. */
    readonly place?: number;
  };

/** Lines that only stories of one protocol have. */
export interface OwnLines {
  /** Undefined if it has no such line. */
  read(line: string): OwnAct | undefined;
  /** Shown to a person who wrote something else. */
  readonly examples: readonly string[];
}

/** What can happen in a story that a person wrote or played. */
export type AnyAct = StoryAct | HandAct;

/** The servers that an act names. */
export function serversIn(act: AnyAct): readonly string[] {
  return [
    ...'from' in act ? [act.from] : [], ...'server' in act ? [act.server] : [],
    ...'others' in act ? act.others ?? [] : [],
  ];
}

/** Returns the least time that the acts take, in ms. */
export function durationOfActs(acts: readonly AnyAct[]): number {
  return acts.reduce((sumMs, act) => sumMs + ('ms' in act ? act.ms : 1), 0);
}

/** @typeParam A what happens in it. */
export interface Story<A extends AnyAct = StoryAct> {
  readonly lab: number;
  /** 0 if they are those of a scenario. */
  readonly servers: number;
  /** Electives: the scenario that has the servers. */
  readonly scenario?: string;
  /** What is in a server's log from the start, as Figure 7 draws it: '1 1 2'. */
  readonly logs?: Readonly<Record<string, string>>;
  /** Present if `play` runs it on the model for lectures: the rules that are switched off. */
  readonly rulesOff?: readonly string[];
  /** From lab 6 on. Without it, the servers have the usual settings, and the seed is 1. */
  readonly ownTimers?: OwnTimers;
  readonly acts: readonly A[];
  /** What is said behind an act, by its place; -1 is the beginning. Nobody plays it. */
  readonly remarks?: Remarks;
}

/** The settings of servers with their own timers, and the seed that they draw timeouts from. */
export interface OwnTimers {
  readonly settings: Settings;
  readonly seed: number;
}

export type Remarks = Readonly<Record<number, string>>;

/** A line that says nothing. One line, for exit code 2. */
export class UnreadableStory extends Error {
  override readonly name = 'UnreadableStory';
}

const FIRST_LINE = /^lab (\d+|warm-up) ?, ?(?:([1-9]) servers?|([a-z][a-z\d-]*))$/;
const LINE_END = /\r\n?|\n/;
const LOG = /^(S\d+) begins with the log ([\d ]+)$/;
const MODEL = /^the servers are the model(?: without ([\w, -]+))?$/;
const SETTING = '([1-9]\\d{0,5}) ms';
const OWN_TIMERS = new RegExp('^the servers have their own timers: ' +
  `election ${SETTING}, heartbeat ${SETTING}, RPC ${SETTING}, seed (\\d{1,10})$`);

interface Form {
  readonly pattern: RegExp;
  read(words: readonly string[]): StoryAct;
}

const FORMS: readonly Form[] = [
  {
    pattern: /^crash and restart ([A-Z]\d*)$/,
    read: ([server = '']) => ({kind: 'restart', server}),
  },
  {
    // A line that was copied from the terminal may begin with its number in the list.
    pattern: /^(?:again +)?(?:\d+ +)?([A-Z]\d*) *(?:→|->) *([A-Z]\d*) +(\S.*)$/,
    read: ([from = '', server = '', message = '']) => ({kind: 'deliver', from, server, message}),
  },
];

export function writeAct(act: AnyAct): string {
  if (isHandAct(act)) return writeHandAct(act);
  switch (act.kind) {
    case 'own': return act.line;
    case 'restart': return `crash and restart ${act.server}`;
    case 'deliver': return `${act.from} → ${act.server}  ${act.message}`;
  }
}

export function writeStory(
  {lab, servers, scenario, logs = {}, rulesOff, ownTimers, acts, remarks = {}}: Story<AnyAct>,
): string {
  const begins = Object.entries(logs).map(([server, log]) => writeLog(server, log));
  if (rulesOff !== undefined) begins.unshift(writeModel(rulesOff));
  if (ownTimers !== undefined) begins.unshift(writeOwnTimers(ownTimers));
  const told = acts.flatMap((act, n) =>
    [writeAct(act), ...remarks[n] === undefined ? [] : [`# ${remarks[n]}`]]);
  const whose = scenario ?? `${servers} servers`;
  const first = remarks[-1] === undefined ? [] : [`# ${remarks[-1]}`];
  return [`lab ${labWord(lab)}, ${whose}`, ...begins, ...first, ...told, ''].join('\n');
}

function writeModel(rulesOff: readonly string[]): string {
  const without = rulesOff.length === 0 ? '' : ` without ${rulesOff.join(', ')}`;
  return `the servers are the model${without}`;
}

function writeOwnTimers({settings, seed}: OwnTimers): string {
  const {electionTimeoutMs, heartbeatIntervalMs, rpcTimeoutMs} = settings;
  return `the servers have their own timers: election ${electionTimeoutMs} ms, ` +
    `heartbeat ${heartbeatIntervalMs} ms, RPC ${rpcTimeoutMs} ms, seed ${seed}`;
}

function readOwnTimers(line: string): OwnTimers | undefined {
  const numbers = OWN_TIMERS.exec(singleSpaced(line))?.slice(1).map(Number);
  if (numbers === undefined) return undefined;
  const [electionTimeoutMs = 0, heartbeatIntervalMs = 0, rpcTimeoutMs = 0, seed = 0] = numbers;
  return {settings: {electionTimeoutMs, heartbeatIntervalMs, rpcTimeoutMs}, seed};
}

export function writeLog(server: string, log: string): string {
  return `${server} begins with the log ${log}`;
}

/** Reads stories that have a protocol's own lines, too. */
export class StoryReader {
  constructor(private readonly own: OwnLines) {}

  /**
   * Empty lines are passed over. One that begins with '#' is said of the act before it.
   * @param exampleLab the lab that the error shows if the first line is wrong.
   * @throws UnreadableStory
   */
  readStory(text: string, exampleLab = 5): Story<AnyAct> {
    const [first, ...rest] = linesIn(text);
    const found = FIRST_LINE.exec(singleSpaced(first?.line ?? '').toLowerCase());
    if (found === null) {
      throw new UnreadableStory(
        `a story begins with its lab and its servers: "lab ${exampleLab}, 3 servers"`);
    }
    const [, lab = '', count = 0, scenario] = found;
    const servers = Number(count);
    const logs: Record<string, string> = {};
    const acts: AnyAct[] = [];
    let rulesOff: readonly string[] | undefined;
    let ownTimers: OwnTimers | undefined;
    for (const {line, number} of rest) {
      const timers = readOwnTimers(line);
      if (timers !== undefined) {
        ownTimers = timers;
        continue;
      }
      const model = MODEL.exec(singleSpaced(line));
      if (model !== null) {
        rulesOff = model[1]?.split(/[, ]+/) ?? [];
        continue;
      }
      const [, server, log] = LOG.exec(singleSpaced(line)) ?? [];
      if (server !== undefined && log !== undefined) {
        expectThere([server], servers, number);
        logs[server] = log;
        continue;
      }
      acts.push(this.readAct(line, number, servers));
    }
    const remarks = remarksIn(text);
    return {
      lab: readLabWord(lab), servers, acts, ...scenario === undefined ? {} : {scenario},
      ...Object.keys(remarks).length === 0 ? {} : {remarks},
      ...Object.keys(logs).length === 0 ? {} : {logs},
      ...rulesOff === undefined ? {} : {rulesOff},
      ...ownTimers === undefined ? {} : {ownTimers},
    };
  }

  /**
   * Acts alone.
   *
   * @param servers how many there are; 0 if nobody knows. @throws UnreadableStory
   */
  readActs(text: string, servers: number): readonly AnyAct[] {
    return linesIn(text).map(({line, number}) => this.readAct(line, number, servers));
  }

  private readAct(line: string, number: number, servers: number): AnyAct {
    const read = (text: string): AnyAct | undefined =>
      this.own.read(text) ?? sharedAct(text, number);
    // The line is first read as it stands, because spaces within a command are part of it.
    const act = read(line) ?? read(singleSpaced(line));
    if (act === undefined) {
      throw new UnreadableStory(
        `line ${number} of the story is not an action: "${line}". Examples: ` + [
          ...this.own.examples, 'crash and restart S1', 'S1 → S2 RequestVote t1', ...HAND_ACTS,
        ].join(', '));
    }
    expectThere(isHandAct(act) ? namesInHandAct(act) : serversIn(act), servers, number);
    return act;
  }
}

/** Editors and web pages leave tabs, no-break spaces and runs of spaces. */
function singleSpaced(line: string): string {
  return line.replace(/\s+/g, ' ');
}

/** What stands before the first line is said of nothing. */
function remarksIn(text: string): Remarks {
  const remarks: Record<number, string> = {};
  let act = -1;
  let isBegun = false;
  for (const line of text.split(LINE_END).map(one => one.trim()).filter(one => one !== '')) {
    if (!line.startsWith('#')) {
      const isSetting = [LOG, MODEL, OWN_TIMERS].some(pattern => pattern.test(singleSpaced(line)));
      if (isBegun && !isSetting) act++;
      isBegun = true;
    } else if (isBegun) {
      remarks[act] = [remarks[act] ?? '', line.replace(/^#+ */, '')].join(' ').trim();
    }
  }
  return remarks;
}

function linesIn(text: string): readonly {readonly line: string; readonly number: number}[] {
  return text.split(LINE_END).map((line, n) => ({line: line.trim(), number: n + 1}))
    .filter(({line}) => line !== '' && !line.startsWith('#'));
}

/** @throws UnreadableStory if one of them is no server of the story. */
function expectThere(names: readonly string[], servers: number, line: number): void {
  if (servers === 0) return;
  const stranger = names.map(name => Number(name.slice(1))).find(n => n < 1 || n > servers);
  if (stranger === undefined) return;
  throw new UnreadableStory(
    `line ${line} of the story names S${stranger}; its servers are S1 to S${servers}`);
}

/** An act that stories of all protocols have. @throws UnreadableStory */
function sharedAct(line: string, number: number): AnyAct | undefined {
  for (const {pattern, read} of [...FORMS, ...HAND_FORMS]) {
    const found = pattern.exec(line);
    if (found === null) continue;
    try {
      return read(found.slice(1));
    } catch {
      throw new UnreadableStory(`line ${number} of the story: the text in braces is not JSON`);
    }
  }
  return undefined;
}

/** Four letters that depend on all of a text. */
export function digestOf(text: string): string {
  return (mix(nameNumber(text), text.length) & 0xffff).toString(16).padStart(4, '0');
}
