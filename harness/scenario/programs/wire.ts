/**
 * Version 1 of the protocol of programs: inputs as lines of JSON, and answers as effects.
 *
 * Promises: a line that goes out is ASCII. An answer is checked field by field, and a mistake in it
 * is named in the protocol's own words.
 * Read next: labs/12-own-raft/programs.md, which describes the protocol; program-host.ts.
 */
import type {StateReports} from '../../guests/state-reports';
import type {BoxId, Effect, Input} from '../../host/box';
import {refuseCrowd, refuseDepth} from '../../host/process/effect-shape';
import {isRecord} from '../../host/json';
import type {DelayRequest} from '../../host/reported-delays';
import type {Fields} from '../../world/notation';
import {cut} from '../../world/text-layout';
import {describeBadLine} from './bad-lines';
import {TIMING_FIELDS, TIMING_RULE, readTiming} from './chosen-timing';
import type {Timing} from './chosen-timing';
import {readDelayReport} from './delay-fields';
import {isLogChange, isShownLog} from './shown-log';
import {readErrorText, readPlacedError} from './thrown-errors';

export const PROTOCOL_VERSION = 1;
export const HELLO = JSON.stringify({type: 'hello', protocol: PROTOCOL_VERSION});

const EFFECTS_MAX = 20_000;
const LINE_SHOWN = 60;
const ERROR_SHOWN = 300;
/** Thirty years. */
const DELAY_MAX_MS = 1e12;
const ANSWER_FIELDS = ['effects', 'state', 'index', 'error', 'log', 'delays'];

/** An answer breaks the protocol. The message has the form "did this — the rule". */
export class BadAnswer extends Error {
  override readonly name = 'BadAnswer';
}

/** @param id the number of this life of the server. */
export function inputLine(id: number, self: BoxId, input: Input, timing?: Timing): string {
  const head = `"id":${id},"now":${input.nowMs}`;
  switch (input.kind) {
    case 'boot': return toAscii(`{"type":"boot",${head},"self":${JSON.stringify(self)},` +
      `"servers":${JSON.stringify(input.servers)},"seed":${input.seed >>> 1},` +
      `${bootSettings(input.settings, timing).slice(1, -1)},` +
      `"records":[${input.disk.join()}]}`);
    case 'receive': return toAscii(
      `{"type":"receive",${head},"from":${JSON.stringify(input.from)},"message":${input.message}}`);
    case 'timer': return `{"type":"timer",${head}}`;
    case 'call': {
      const fields = input.arguments === '{}' ? '}' : `,${input.arguments.slice(1)}`;
      return toAscii(`{"type":${JSON.stringify(input.method)},${head}${fields}`);
    }
  }
}

/** Adds an input's request for delays to its line. Only a program that reports them gets this. */
export function withDelayRequest(
  line: string, {delays}: Input & {readonly delays?: DelayRequest},
): string {
  return delays === undefined ? line : `${line.slice(0, -1)},"delays":${JSON.stringify(delays)}}`;
}

/** A program that chooses no timing may be older than `mayBeLate`, and does not get it. */
function bootSettings(settings: string, timing: Timing | undefined): string {
  const {mayBeLate, mayStall, ...usualTiming} = JSON.parse(settings) as Fields;
  return JSON.stringify(timing === undefined ? usualTiming : {...timing, mayBeLate, mayStall});
}

export function endLine(id: number): string {
  return `{"type":"end","id":${id}}`;
}

/** A program then reads the same whatever its system's encoding is. */
function toAscii(line: string): string {
  return line.replace(/[\u007f-\uffff]/g,
    letter => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Returns the timing that the program chooses, if any. @throws BadAnswer */
export function checkGreeting(line: string): Timing | undefined {
  const answer = readObject(line);
  if (answer['protocol'] !== PROTOCOL_VERSION || answer['type'] !== undefined) {
    throw new BadAnswer(`answered hello with ${cut(line, LINE_SHOWN)} — this kit speaks version ` +
      `${PROTOCOL_VERSION}, and the answer is {"protocol":${PROTOCOL_VERSION}}`);
  }
  if (!TIMING_FIELDS.some(field => field in answer)) return undefined;
  const timing = readTiming(answer);
  if (timing !== undefined) return timing;
  throw new BadAnswer(`answered hello with ${cut(line, ERROR_SHOWN)} — ${TIMING_RULE}`);
}

/** @throws BadAnswer */
export function readObject(line: string): Fields {
  let value: unknown;
  try {
    refuseCrowd(line);
    refuseDepth(line, 'the line');
    value = JSON.parse(line);
  } catch (error) {
    if (!(error instanceof SyntaxError)) {
      throw new BadAnswer(`printed too much — ${(error as Error).message}`);
    }
  }
  if (isRecord(value)) {
    refuseRounding(line, value['effects']);
    return value;
  }
  throw new BadAnswer(describeBadLine(line));
}

/** @throws BadAnswer */
export function readAnswer(line: string, input: Input, reports: StateReports): Effect[] {
  const answer = readObject(line);
  const effects = readEffects(answer, line, {input, reports});
  const report = 'delays' in input ? readDelayReport(answer['delays']) : undefined;
  return report === undefined ? effects : [...effects, report];
}

function readEffects(
  answer: Fields, line: string, {input, reports}: {input: Input; reports: StateReports},
): Effect[] {
  const {state, error, index = null} = answer;
  if (typeof error === 'string') return [readErrorText(error)];
  if (isRecord(error) && typeof error['text'] === 'string') {
    return [readPlacedError(error['text'], error)];
  }
  const unknown = Object.keys(answer).find(field => !ANSWER_FIELDS.includes(field));
  if (unknown !== undefined || !isRecord(state)) {
    throw new BadAnswer(`answered ${cut(line, LINE_SHOWN)} — an answer has the fields effects ` +
      'and state, and index if it answers start');
  }
  const listed = answer['effects'] ?? [];
  if (!Array.isArray(listed) || listed.length > EFFECTS_MAX) {
    throw new BadAnswer(`answered with the effects ${cut(JSON.stringify(listed), LINE_SHOWN)} — ` +
      `they are a list of at most ${EFFECTS_MAX}`);
  }
  const effects = listed.map((effect: unknown) => readEffect(effect, input.nowMs));
  if (input.kind === 'call' && input.method === 'snapshot') reports.noteSnapshotCall();
  for (const effect of effects) {
    if (effect.kind === 'restore') reports.noteRestore(effect.index);
  }
  const news = reports.since(state);
  const log = readLogChange(answer['log'] === undefined ? news?.log : answer['log']);
  if (news !== undefined || log !== null) {
    effects.push({kind: 'changed', fields: JSON.stringify(news?.fields ?? {}), log});
  }
  if (input.kind === 'call') {
    const value = input.method === 'start' ? JSON.stringify(index) : 'null';
    effects.push({kind: 'result', callId: input.callId, value});
  }
  return effects;
}

function readLogChange(change: unknown): string | null {
  if (change === undefined) return null;
  if (isShownLog(change)) return JSON.stringify({from: change.from, entries: change.entries});
  // The log of a real cluster grows beyond what a picture keeps.
  if (isLogChange(change)) return null;
  throw new BadAnswer(`answered with the log ${cut(JSON.stringify(change), LINE_SHOWN)} — it has ` +
    '"from", an index, and "entries", each with a "term"');
}

/** A number in an effect must come back as it was written. The state is only shown. */
function refuseRounding(line: string, effects: unknown): void {
  if (!/\d{16}|\d[eE]\+?\d{3}/.test(line)) return;
  const writtenByValue = new Map<unknown, string>();
  const withoutStrings = line.replace(/\\./g, '').replace(/"[^"]*"/g, '');
  for (const [written] of withoutStrings.matchAll(/-?\d[\d.eE+-]*/g)) {
    const value = Number(written);
    const isRounded = /^-?\d{16,}$/.test(written) && String(value) !== written;
    if (isRounded || !Number.isFinite(value)) writtenByValue.set(value, written);
  }
  JSON.stringify(effects, (_field, value: unknown) => {
    const written = writtenByValue.get(value);
    if (written === undefined) return value;
    throw new BadAnswer(`answered with the number ${cut(written, LINE_SHOWN)} — the kit carries ` +
      'whole numbers up to 2^53, so write a larger one as a string');
  });
}

interface EffectForm {
  /** Its fields, as the protocol's page lists them. */
  readonly has: string;
  /** Undefined if a field is missing or of another type. */
  read(fields: Fields, nowMs: number): Effect | undefined;
}

const FORMS: ReadonlyMap<unknown, EffectForm> = new Map(Object.entries<EffectForm>({
  send: {
    has: '"to", the name of a server, and "message"',
    read: ({to, message}) => (typeof to !== 'string' || message === undefined ? undefined
      : {kind: 'send', to, message: JSON.stringify(message)}),
  },
  append: {
    has: '"record"',
    read: ({record}) =>
      (record === undefined ? undefined : {kind: 'append', record: JSON.stringify(record)}),
  },
  sync: {has: 'no other field', read: () => ({kind: 'sync'})},
  rewrite: {
    has: '"records", a list',
    read: ({records}) => (!Array.isArray(records) ? undefined
      : {kind: 'rewrite', records: records.map(record => JSON.stringify(record))}),
  },
  apply: {
    has: '"index", a whole number, and "command"',
    read: ({index, command}) => (!isWhole(index) || command === undefined ? undefined
      : {kind: 'apply', index, term: 0, command: JSON.stringify(command)}),
  },
  restore: {
    has: '"index", a whole number, and "data"',
    read: ({index, data}) => (!isWhole(index) || data === undefined ? undefined
      : {kind: 'restore', index, snapshot: JSON.stringify(data)}),
  },
  setTimer: {
    has: '"afterMs", a number, 0 or more, or null',
    read: ({afterMs}, nowMs) => {
      if (afterMs === null) return {kind: 'arm', atMs: null};
      const isDelay = typeof afterMs === 'number' && afterMs >= 0 && afterMs <= DELAY_MAX_MS;
      return isDelay ? {kind: 'arm', atMs: nowMs + Math.max(1, Math.ceil(afterMs))} : undefined;
    },
  },
}));

export const EFFECT_TYPES: readonly unknown[] = [...FORMS.keys()];

function readEffect(given: unknown, nowMs: number): Effect {
  const fields = isRecord(given) ? given : {};
  const form = FORMS.get(fields['type']);
  const effect = form?.read(fields, nowMs);
  if (effect !== undefined) return effect;
  const rule = form === undefined
    ? `the type of an effect is one of ${EFFECT_TYPES.join(', ')}`
    : `${String(fields['type'])} has ${form.has}`;
  throw new BadAnswer(
    `answered with the effect ${cut(JSON.stringify(given), LINE_SHOWN)} — ${rule}`);
}

function isWhole(value: unknown): value is number {
  return Number.isSafeInteger(value);
}
