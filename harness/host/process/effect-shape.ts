/**
 * Checks that what another process sent has the shape of effects, and nothing more.
 *
 * Promises: fields are copied one by one, so nothing unexpected (`__proto__`, extra fields, numbers
 * where text belongs) gets past this file. Says nothing about whether the behaviour is right.
 * Read next: box.ts.
 */
import {FAULT_TEXT_MAX, KitDamaged} from '../box';
import type {Effect, Fault, FaultKind, WrongCall} from '../box';
import {COUNT_LIMIT, TERM_LIMIT} from '../effect-fields';

const FAULTS: ReadonlySet<string> = new Set<FaultKind>([
  'throw', 'rejection', 'import', 'chance', 'contract', 'loop', 'storm', 'timers', 'flood',
  'work', 'slow',
  'not written', 'syntax', 'missing',
]);
const TEXT_LIMIT = 16 * 1024 * 1024;
/** A printed line, and what is told of a fault; a box cuts them long before. */
const LINE_LIMIT = 4_000;
const FAULT_LIMIT = FAULT_TEXT_MAX;
const FRAMES_LIMIT = 20;
/** Of one input: what a box stops at, and what it says of stopping. */
const EFFECTS_LIMIT = 20_100;
/** Printed lines have a limit of their own, so that they cannot push an input over the other. */
const PRINTS_LIMIT = 20_100;
/** Records of a disk. */
const TEXTS_LIMIT = 200_000;
/** Thirty years, in ms. */
const TIME_LIMIT = 1e12;
/** Objects and lists within each other: whoever walks through them does so by recursion. */
const DEPTH_LIMIT = 1_000;
/** Objects and lists in a long answer: each takes far more memory than its two characters. */
const VALUES_LIMIT = 2_000_000;

/** More than any box may say. */
export class TooMuch extends Error {
  override readonly name = 'TooMuch';
}

type Fields = Readonly<Record<string, unknown>>;

/** @param answer JSON text. @throws Error saying which part is wrong; TooMuch. */
export function checkEffects(answer: string, inputs: number): Effect[][] {
  refuseCrowd(answer);
  const value = parse(answer, 'the answer');
  if (!Array.isArray(value) || value.length !== inputs) throw new Error('not one list an input');
  return value.map(list => {
    if (!Array.isArray(list)) throw new Error('effects are not a list');
    if (list.length > EFFECTS_LIMIT && hasTooManyEffects(list)) {
      throw new TooMuch(`more than ${EFFECTS_LIMIT} effects of one input`);
    }
    const effects = list.map(checkEffect);
    const wrongCall = (list[0] as Fields | undefined)?.['wrongCall'] as Fields | undefined;
    if (wrongCall !== undefined) effects[0] = {...effects[0]!, wrongCall: checkCall(wrongCall)};
    return effects;
  });
}

function hasTooManyEffects(list: readonly unknown[]): boolean {
  const prints = list.filter(effect => (effect as Fields | null)?.['kind'] === 'log');
  return prints.length > PRINTS_LIMIT || list.length - prints.length > EFFECTS_LIMIT;
}

/** Before it is parsed, since parsing is what would take the memory. */
export function refuseCrowd(answer: string): void {
  if (hasMoreBrackets(answer, VALUES_LIMIT)) {
    throw new TooMuch(`more than ${VALUES_LIMIT} values in an answer`);
  }
}

/** Counts those that open, inside quotes too. That is much quicker than reading every letter. */
function hasMoreBrackets(value: string, most: number): boolean {
  if (value.length <= 2 * most) return false;
  let found = 0;
  for (const bracket of ['[', '{']) {
    let at = value.indexOf(bracket);
    for (; at !== -1 && found <= most; at = value.indexOf(bracket, at + 1)) found++;
  }
  return found > most;
}

export function refuseDepth(value: string, name: string): void {
  if (!hasMoreBrackets(value, DEPTH_LIMIT)) return;
  let depth = 0;
  let inText = false;
  for (let at = 0; at < value.length; at++) {
    const letter = value.charCodeAt(at);
    if (inText && letter === BACKSLASH) at++;
    else if (letter === QUOTE) inText = !inText;
    else if (inText) continue;
    else if (letter === OPEN_LIST || letter === OPEN_OBJECT) depth++;
    else if (letter === CLOSE_LIST || letter === CLOSE_OBJECT) depth--;
    if (depth > DEPTH_LIMIT) throw new TooMuch(`${name} is nested more than ${DEPTH_LIMIT} deep`);
  }
}

const [QUOTE, BACKSLASH] = [0x22, 0x5c];
const [OPEN_LIST, CLOSE_LIST, OPEN_OBJECT, CLOSE_OBJECT] = [0x5b, 0x5d, 0x7b, 0x7d];

function checkEffect(value: unknown): Effect {
  if (typeof value !== 'object' || value === null) throw new Error('an effect is not an object');
  const fields = value as Fields;
  switch (fields['kind']) {
    case 'send': return {kind: 'send', to: text(fields, 'to'), message: json(fields, 'message')};
    case 'append': return {kind: 'append', record: json(fields, 'record')};
    case 'sync': return {kind: 'sync'};
    case 'rewrite': return {kind: 'rewrite', records: texts(fields, 'records')};
    case 'apply': return {
      kind: 'apply', index: count(fields, 'index'), term: count(fields, 'term', TERM_LIMIT),
      command: json(fields, 'command'),
    };
    case 'restore': return {
      kind: 'restore', index: count(fields, 'index'), snapshot: json(fields, 'snapshot'),
    };
    case 'arm': return checkArm(fields);
    case 'result': return {
      kind: 'result', callId: count(fields, 'callId'), value: json(fields, 'value'),
    };
    case 'reject': return {
      kind: 'reject', callId: count(fields, 'callId'), error: text(fields, 'error'),
    };
    case 'changed': return {
      kind: 'changed', fields: jsonObject(fields, 'fields').value,
      log: fields['log'] === null ? null : logSuffix(fields),
    };
    case 'log': return {kind: 'log', line: text(fields, 'line', LINE_LIMIT)};
    case 'fault': return checkFault(fields);
    default: throw new Error(`no effect is called ${JSON.stringify(fields['kind'])}`);
  }
}

function checkCall(fields: Fields): WrongCall {
  return {
    call: text(fields, 'call', LINE_LIMIT), problem: text(fields, 'problem', LINE_LIMIT),
    frame: text(fields, 'frame', LINE_LIMIT),
  };
}

function checkArm(fields: Fields): Effect {
  const atMs = fields['atMs'] === null ? null : time(fields, 'atMs');
  return fields['idleRings'] === undefined ? {kind: 'arm', atMs}
    : {kind: 'arm', atMs, idleRings: count(fields, 'idleRings')};
}

function checkFault(fields: Fields): Fault {
  const fault = text(fields, 'fault');
  const said = text(fields, 'text', FAULT_LIMIT);
  if (fault === 'kit' && said.startsWith('cannot load ')) throw new KitDamaged(said);
  if (!FAULTS.has(fault)) throw new Error('no such fault');
  const todo = fields['todo'] as Fields | undefined;
  return {
    kind: 'fault', fault: fault as FaultKind, text: said,
    file: fields['file'] === null ? null : text(fields, 'file', FAULT_LIMIT),
    line: fields['line'] === null ? null : count(fields, 'line'),
    ...(fields['column'] === undefined ? {} : {column: count(fields, 'column')}),
    stack: frames(fields),
    ...(todo === undefined ? {} : {todo: {
      lab: count(todo, 'lab'), functionName: text(todo, 'functionName', FAULT_LIMIT),
    }}),
    ...(fields['field'] === undefined ? {} : {
      field: text(fields, 'field', FAULT_LIMIT), writer: text(fields, 'writer', FAULT_LIMIT),
    }),
    ...(fields['isOfJson'] === true ? {isOfJson: true} : {}),
    ...(fields['isEarly'] === true ? {isEarly: true} : {}),
    ...(fields['isOfLoading'] === true ? {isOfLoading: true} : {}),
    ...(fields['module'] === undefined ? {} : {module: text(fields, 'module', FAULT_LIMIT)}),
  };
}

function frames(fields: Fields): string[] {
  const stack = texts(fields, 'stack');
  if (stack.length > FRAMES_LIMIT || stack.some(frame => frame.length > FAULT_LIMIT)) {
    throw new TooMuch('a stack is longer than any that a box tells');
  }
  return stack;
}

function text(fields: Fields, name: string, most = TEXT_LIMIT): string {
  const value = fields[name];
  if (typeof value !== 'string') throw new Error(`${name} is not a string`);
  if (value.length > most) throw new TooMuch(`${name} has more than ${most} characters`);
  return value;
}

/** Text that is JSON: it will be parsed later, by people who trust that it can be. */
function json(fields: Fields, name: string): string {
  const value = text(fields, name);
  refuseDepth(value, name);
  parse(value, name);
  return value;
}

function parse(value: string, name: string): unknown {
  try {
    return JSON.parse(value) as unknown;
  } catch {
    throw new Error(`${name} is not JSON text`);
  }
}

/** Text that is JSON of an object, and what it says. */
function jsonObject(fields: Fields, name: string): {readonly value: string; readonly read: Fields} {
  const value = text(fields, name);
  refuseDepth(value, name);
  const parsed = parse(value, name);
  if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed)) {
    throw new Error(`${name} is not an object`);
  }
  return {value, read: parsed as Fields};
}

function logSuffix(fields: Fields): string {
  const {value, read} = jsonObject(fields, 'log');
  if (count(read, 'from') < 1 || !Array.isArray(read['entries'])) {
    throw new Error('log is not a suffix of a log');
  }
  return value;
}

function texts(fields: Fields, name: string): string[] {
  const value = fields[name];
  if (!Array.isArray(value) || !value.every(item => typeof item === 'string')) {
    throw new Error(`${name} is not a list of texts`);
  }
  if (value.length > TEXTS_LIMIT) throw new TooMuch(`${name} has more than ${TEXTS_LIMIT} texts`);
  return [...value as string[]];
}

function finite(fields: Fields, name: string): number {
  const value = fields[name];
  if (typeof value !== 'number' || !Number.isFinite(value)) {
    throw new Error(`${name} is not a number`);
  }
  return value;
}

function count(fields: Fields, name: string, most = COUNT_LIMIT): number {
  const value = finite(fields, name);
  if (!Number.isInteger(value)) throw new Error(`${name} is not a whole number`);
  if (Math.abs(value) > most) throw new Error(`${name} is beyond all counting`);
  return value;
}

function time(fields: Fields, name: string): number {
  const value = finite(fields, name);
  if (Math.abs(value) > TIME_LIMIT) throw new Error(`${name} is beyond all time`);
  return value;
}
