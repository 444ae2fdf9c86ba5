/**
 * Recognises two mistakes in the use of effects, which otherwise look like mistakes in Raft.
 *
 * Promises: a hint says what the run shows, and only asks about the cause.
 * Read next: seen-hints.ts; labs/12-own-raft/programs.md, which lists the effects.
 */
import type {BoxId} from '../../host/box';
import {readTiming} from '../../scenario/programs/chosen-timing';
import type {Timing} from '../../scenario/programs/chosen-timing';
import type {FailedRun} from '../../scenario/advice';
import {fieldsOf} from '../../world/notation';
import type {Step} from '../../world/trace';
import type {HandledInput} from './handled-inputs';

/** The kit adds these to the effects that a server has listed. */
const ADDED_BY_KIT: readonly string[] = ['changed', 'result', 'log', 'fault'];
/** A correct server may sync once for each of many entries, so only these are counted. */
const REPEATED_IN_FLOODS: readonly string[] = ['send', 'arm'];
/** One longer answer may begin like the one before it by chance. */
const GROWTHS_MIN = 2;
/** An answer has no use for so many copies of one message or timer. */
const COPIES_MIN = 20;

export function findPlumbingHint(
  inputs: readonly HandledInput[], {parts, servers, steps, program}: FailedRun,
): string | undefined {
  // The failure may have cut the last input's effects short.
  const finished = inputs.slice(0, -1);
  const lives = servers.map(({id}) => listLastLife(finished, id));
  const repeating = lives.find(repeatsOldEffects);
  if (repeating !== undefined) {
    return `The last answers of ${repeating[0]!.server} each begin with all effects of the one ` +
      'before. Is the list of effects emptied for each input?';
  }
  const isFlood = program !== undefined && parts.rule === 'no-storm-of-messages';
  const copies = isFlood ? describeCopies(steps) : undefined;
  if (copies !== undefined) return copies;
  // A late heartbeat costs a leader its term, but explains no lost data and no exception.
  const mayNeedHeartbeats = parts.kind !== 'safety' && parts.cause === undefined;
  if (!mayNeedHeartbeats || servers.length === 1) return undefined;
  const hint = lives.map(describeReplacedHeartbeat).find(found => found !== undefined);
  return hint && [hint, parts.hint].join(' ').trim();
}

function listLastLife(inputs: readonly HandledInput[], server: BoxId): readonly HandledInput[] {
  const own = inputs.filter(handled => handled.server === server);
  const bootPosition = own.findLastIndex(({input}) => input.kind === 'boot');
  return own.slice(Math.max(0, bootPosition));
}

function repeatsOldEffects(life: readonly HandledInput[]): boolean {
  let previous: readonly string[] = [];
  let growths = 0;
  for (const handled of life) {
    if (handled.endsInCrash) break;
    const effects = listEffectTexts(handled);
    if (previous.some((effect, position) => effect !== effects[position])) return false;
    if (previous.length > 0 && effects.length > previous.length) growths++;
    previous = effects;
  }
  // In a flood, the trace may begin after the list has stopped growing.
  const hasOldMessages = life.length >= COPIES_MIN && countMessageTypes(life[0]!) > 1;
  return growths >= GROWTHS_MIN || hasOldMessages;
}

/** An answer that is repeated on purpose, such as a heartbeat, has messages of one type. */
function countMessageTypes({effects}: HandledInput): number {
  const types = effects.flatMap(effect =>
    (effect.kind === 'send' ? [fieldsOf(effect.message)?.['type']] : []));
  return new Set(types).size;
}

/** In a flood, the trace may have room for too few answers to compare them. */
function describeCopies(steps: readonly Step[]): string | undefined {
  const countsByEffect = new Map<string, number>();
  for (const step of steps) {
    if (step.kind === 'input') countsByEffect.clear();
    if (step.kind !== 'effect' || !REPEATED_IN_FLOODS.includes(step.effect.kind)) continue;
    const text = JSON.stringify(step.effect);
    const count = (countsByEffect.get(text) ?? 0) + 1;
    countsByEffect.set(text, count);
    if (count < COPIES_MIN) continue;
    return `One answer of ${step.box} has the same effect at least ${COPIES_MIN} times. ` +
      'Is the list of effects emptied for each input, or does a loop repeat it?';
  }
  return undefined;
}

/** A timer is compared by its delay, because the server wrote that and not the deadline. */
function listEffectTexts({effects, input}: HandledInput): readonly string[] {
  return effects.filter(({kind}) => !ADDED_BY_KIT.includes(kind)).map(effect => {
    if (effect.kind !== 'arm' || effect.atMs === null) return JSON.stringify(effect);
    return `timer after ${effect.atMs - input.nowMs}`;
  });
}

/** The symptom is a leader that trades a timer of a heartbeat's length for an election's. */
function describeReplacedHeartbeat(life: readonly HandledInput[]): string | undefined {
  const timing = findTiming(life[0]);
  if (timing === undefined) return undefined;
  let deadlineMs: number | null = null;
  for (const {server, atMs, input, effects, state, endsInCrash} of life) {
    if (input.kind === 'timer') deadlineMs = null;
    let replacedMs = Infinity;
    for (const effect of effects) {
      if (effect.kind !== 'arm') continue;
      const leftMs = (deadlineMs ?? Infinity) - input.nowMs;
      if (leftMs <= timing.heartbeatIntervalMs) replacedMs = leftMs;
      deadlineMs = effect.atMs;
    }
    if (state['isLeader'] !== true || endsInCrash || replacedMs === Infinity) continue;
    const delayMs = (deadlineMs ?? 0) - input.nowMs;
    if (delayMs < timing.electionTimeoutMs) continue;
    return `At t=${atMs}ms, the leader ${server} set its timer to ${delayMs}ms. That cancelled ` +
      `the one due in ${replacedMs}ms, because a server has only one timer. ` +
      'Was that its heartbeat?';
  }
  return undefined;
}

function findTiming(boot: HandledInput | undefined): Timing | undefined {
  if (boot?.input.kind !== 'boot') return undefined;
  return readTiming(boot.state['chosenTiming'] ?? fieldsOf(boot.input.settings));
}
