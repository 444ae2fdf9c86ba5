/**
 * Feeds recorded inputs to a host again, and finds the first effect that differs.
 *
 * Promises: a box learns its inputs in bounded chunks, in order.
 * Read next: recording-host.ts; grade/engine/confirm.ts and scenario/programs/home-host.ts,
 * which ask.
 */
import {HostDied} from './box';
import type {BatchEffects, BoxInput, Effect, Host, Input} from './box';
import type {BoxRecord} from './recording-host';

/** The first input to which a box answered differently. */
export interface Difference {
  readonly box: string;
  /** 1 is the boot. */
  readonly inputNumber: number;
  readonly input: Input;
  /** Where its process ended instead of answering. */
  readonly death?: HostDied;
  /** The first effect that differs, as recorded and as it was now. One of them may be missing. */
  readonly effects?: readonly [Effect | undefined, Effect | undefined];
}

/** Inputs of one chunk. */
const CHUNK = 200;
/** A chunk's effects have at most this many characters, because a process's answer is limited. */
const CHUNK_CHARACTERS = 1_000_000;
const SHORT_LINE = 30;
const SHOWN = {characters: 76, before: 30} as const;

/** Gives the host each life's inputs again, in this order. */
export async function firstDifference(
  lives: readonly BoxRecord[], host: Host,
): Promise<Difference | undefined> {
  for (const life of lives) {
    const box = host.newBox();
    for (const chunk of chunksOf(life)) {
      const difference = await feed(life, chunk, {box, host});
      if (difference === undefined) continue;
      host.drop(box);
      return difference;
    }
    host.drop(box);
  }
  return undefined;
}

/** These are positions among the inputs of a life. */
interface Chunk {
  readonly first: number;
  readonly end: number;
}

/** An input with more effects than fit into a chunk gets one of its own. */
function* chunksOf({effects}: BoxRecord): Generator<Chunk> {
  let first = 0;
  let characters = 0;
  for (const [position, ofInput] of effects.entries()) {
    const added = ofInput.reduce((sum, effect) => sum + lengthOf(effect), 0);
    if (position - first === CHUNK || position > first && characters + added > CHUNK_CHARACTERS) {
      yield {first, end: position};
      first = position;
      characters = 0;
    }
    characters += added;
  }
  if (first < effects.length) yield {first, end: effects.length};
}

/** Measures the texts that can be long. The rest of an effect counts as a short line. */
function lengthOf(effect: Effect): number {
  switch (effect.kind) {
    case 'log': return SHORT_LINE + effect.line.length;
    case 'send': return SHORT_LINE + effect.message.length;
    case 'append': return SHORT_LINE + effect.record.length;
    case 'rewrite': return effect.records.reduce((sum, {length}) => sum + length, SHORT_LINE);
    case 'apply': return SHORT_LINE + effect.command.length;
    case 'restore': return SHORT_LINE + effect.snapshot.length;
    case 'result': return SHORT_LINE + effect.value.length;
    case 'changed': return SHORT_LINE + effect.fields.length + (effect.log?.length ?? 0);
    default: return SHORT_LINE;
  }
}

async function feed(
  {spec, inputs, effects}: BoxRecord, {first, end}: Chunk,
  {box, host}: {readonly box: number; readonly host: Host},
): Promise<Difference | undefined> {
  const chunk: BoxInput[] = inputs.slice(first, end)
    .map((input, n) => (first + n === 0 ? {box, input, spec} : {box, input}));
  const differenceAt = (n: number): Omit<Difference, 'death'> =>
    ({box: spec.id, inputNumber: first + n + 1, input: inputs[first + n]!});
  const expected = effects.slice(first, end);
  let again: BatchEffects;
  try {
    again = await host.step(chunk, expected);
  } catch (error) {
    if (!(error instanceof HostDied)) throw error;
    return {...differenceAt(0), death: error};
  }
  if (again === expected) return undefined;
  const compared = (effects: readonly Effect[] = []): readonly Effect[] =>
    (spec.isProgram === true ? effects.flatMap(judgedPart) : effects);
  const n = chunk.findIndex((_, at) =>
    JSON.stringify(compared(again[at])) !== JSON.stringify(compared(expected[at])));
  if (n === -1) return undefined;
  const [before, after] = [compared(expected[n]), compared(again[n])];
  const position = (before.length > after.length ? before : after)
    .findIndex((_, at) => JSON.stringify(before[at]) !== JSON.stringify(after[at]));
  return {...differenceAt(n), effects: [before[position], after[position]]};
}

/** A program's error output and its own fields of the state are only shown, and may differ. */
function judgedPart(effect: Effect): readonly Effect[] {
  if (effect.kind === 'log') return [];
  // The callers may come from the error output.
  if (effect.kind === 'fault') return [{...effect, stack: []}];
  if (effect.kind !== 'changed') return [effect];
  const {term, isLeader, chosenTiming} = JSON.parse(effect.fields) as Record<string, unknown>;
  const fields = JSON.stringify({term, isLeader, chosenTiming});
  return fields === '{}' ? [] : [{...effect, fields}];
}

/** Both effects in a few words each, from a little before the place where they differ. */
export function describeDifference({effects}: Difference): readonly [string, string] {
  const [first, second] = [describeEffect(effects?.[0]), describeEffect(effects?.[1])];
  let same = 0;
  while (same < first.length && first[same] === second[same]) same++;
  const from = same < SHOWN.characters - SHOWN.before ? 0 : same - SHOWN.before;
  const shown = (text: string): string => `${from > 0 ? '…' : ''}${
    text.slice(from, from + SHOWN.characters)}${text.length > from + SHOWN.characters ? '…' : ''}`;
  return [shown(first), shown(second)];
}

function describeEffect(effect: Effect | undefined): string {
  switch (effect?.kind) {
    case undefined: return 'no further effect';
    case 'send': return `send to ${effect.to} ${effect.message}`;
    case 'append': return `append ${effect.record}`;
    case 'rewrite': return `rewrite [${effect.records.join()}]`;
    case 'apply': return `apply index ${effect.index} ${effect.command}`;
    case 'restore': return `restore index ${effect.index} ${effect.snapshot}`;
    case 'arm': return effect.atMs === null ? 'no timer' : `a timer for now=${effect.atMs}`;
    case 'changed': return `the state ${effect.fields}`;
    case 'result': return `the answer ${effect.value}`;
    case 'fault': return effect.text;
    default: return effect?.kind ?? '';
  }
}
