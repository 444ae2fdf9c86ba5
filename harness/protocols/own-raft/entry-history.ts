/**
 * Follows one applied command through the logs that the servers show.
 *
 * Promises: an entry is known by its command, because a shown index may be a guess.
 * Read next: entry-symptoms.ts.
 */
import type {BoxId, Effect} from '../../host/box';
import {isShownLog} from '../../scenario/programs/shown-log';
import {fieldsOf} from '../../world/notation';
import type {HandledInput} from './handled-inputs';

export type ApplyEffect = Extract<Effect, {kind: 'apply'}>;

/** A program may show only the beginning of a command that is at least this long. */
const LONG_COMMAND = 20;

/** A test may give one command several times, so the returned index must fit too. */
export function findStartCall(
  inputs: readonly HandledInput[], {command, index}: ApplyEffect,
): HandledInput | undefined {
  const calls = inputs.filter(({input, effects}) => {
    if (input.kind !== 'call') return false;
    if (JSON.stringify(fieldsOf(input.arguments)?.['command']) !== command) return false;
    return effects.every(effect => effect.kind !== 'result' || effect.value === String(index));
  });
  return calls.length === 1 ? calls[0] : undefined;
}

/** Tells whether the server had the entry after each input. Unknown cases are left out. */
export function followEntry(
  inputs: readonly HandledInput[], applied: ApplyEffect,
): ReadonlyMap<HandledInput | undefined, boolean> {
  const holdsByInput = new Map<HandledInput, boolean>();
  const start = findStartCall(inputs, applied);
  if (start === undefined) return holdsByInput;
  const command = String(JSON.parse(applied.command));
  const indexesByServer = new Map<BoxId, number>();
  let showsCommands = false;
  for (const handled of inputs) {
    const {server, state: {lastIndex, lastIncludedIndex}} = handled;
    if (handled.sequence < start.sequence) {
      holdsByInput.set(handled, false);
      continue;
    }
    if (handled.input.kind === 'boot') indexesByServer.delete(server);
    for (const effect of handled.effects) {
      if (effect.kind !== 'changed' || effect.log === null) continue;
      const log = fieldsOf(effect.log);
      if (!isShownLog(log)) continue;
      if (log.from <= (indexesByServer.get(server) ?? 0)) indexesByServer.delete(server);
      const offset = log.entries.findIndex(entry => isShownAs(command, entry.command));
      if (offset === -1 || indexesByServer.has(server)) continue;
      indexesByServer.set(server, log.from + offset);
      showsCommands = true;
    }
    if (handled.endsInCrash) continue;
    // A leader that applies within `start` is interrupted before it shows its log.
    if (handled === start && handled === inputs.at(-1)) {
      holdsByInput.set(handled, true);
      continue;
    }
    const isInSnapshot = typeof lastIncludedIndex === 'number' &&
      lastIncludedIndex >= applied.index;
    if (showsCommands) holdsByInput.set(handled, isInSnapshot || indexesByServer.has(server));
    else if (typeof lastIndex === 'number') holdsByInput.set(handled, lastIndex >= applied.index);
  }
  return holdsByInput;
}

/** A log that is shown at the wrong indexes would lead to wrong hints. */
export function logsFitApplies(inputs: readonly HandledInput[]): boolean {
  // The last input was interrupted, so its log is outdated.
  return inputs.slice(0, -1).every(({effects, log, endsInCrash}) => {
    const applied = effects.findLast(effect => effect.kind === 'apply');
    if (log === undefined || applied === undefined || endsInCrash) return true;
    if (applied.index > log.lastIndex) return false;
    const command: unknown = JSON.parse(applied.command);
    if (typeof command !== 'string') return true;
    const shown = log.entryAt(applied.index)?.command;
    if (typeof shown === 'string') return command.startsWith(shown);
    // The entry shows no command. Its neighbour has this one if the log is off by one.
    const neighbours = [applied.index - 1, applied.index + 1].map(index => log.entryAt(index));
    return !neighbours.some(entry => isShownAs(command, entry?.command));
  });
}

function isShownAs(command: string, shown: unknown): boolean {
  if (typeof shown !== 'string') return false;
  return shown.length >= LONG_COMMAND ? command.startsWith(shown) : command === shown;
}
