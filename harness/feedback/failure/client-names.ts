/**
 * Calls clients C1 and C2 in a trace, whatever clientId their code has drawn.
 *
 * Promises: an id is replaced wherever it stands: in messages, records, logs and commands. A client
 * that restarts has a new id, which reads 'C1-life2'. An id that two clients share stays as it is,
 * since that may be the mistake.
 * Read next: describe-step.ts.
 */
import type {Effect} from '../../host/box';
import type {Step, Trace} from '../../world/trace';

const CLIENT = /^C\d+$/;
const CLIENT_ID = /"clientId":("(?:[^"\\]|\\.)*")/;
const JSON_STRING = /"(?:[^"\\]|\\.)*"/g;
/** A shorter id is readable, and may be a key or a value as well. It counts with its quotes. */
const LONG_ID = 9;

/** Names by clientId. Both are JSON strings, with their quotes. */
export function clientNames(steps: readonly Step[]): ReadonlyMap<string, string> {
  const sendersById = new Map<string, Set<string>>();
  for (const step of steps) {
    if (step.kind !== 'effect' || step.effect.kind !== 'send' || !CLIENT.test(step.box)) continue;
    const id = CLIENT_ID.exec(step.effect.message)?.[1];
    if (id === undefined || id.length < LONG_ID) continue;
    sendersById.set(id, (sendersById.get(id) ?? new Set<string>()).add(step.box));
  }
  const livesByClient = new Map<string, number>();
  const names = new Map<string, string>();
  for (const [id, [client = '', ...others]] of sendersById) {
    if (others.length > 0) continue;
    const life = (livesByClient.get(client) ?? 0) + 1;
    livesByClient.set(client, life);
    names.set(id, JSON.stringify(life === 1 ? client : `${client}-life${life}`));
  }
  return names;
}

/** A copy of the trace for people to read. Its steps keep their numbers. */
export function withClientNames(trace: Trace): Trace {
  const names = clientNames(trace.steps);
  if (names.size === 0) return trace;
  // Only the size of a snapshot is shown, and that must stay true.
  const rename = (json: string): string => json.startsWith('{"type":"InstallSnapshot"') ? json
    : json.replace(JSON_STRING, text => names.get(text) ?? text);
  return trace.map(step => {
    if (step.kind === 'fate') return {...step, message: rename(step.message)};
    if (step.kind === 'effect') return {...step, effect: renamedEffect(step.effect, rename)};
    if (step.kind !== 'input' || step.input.kind !== 'receive') return step;
    return {...step, input: {...step.input, message: rename(step.input.message)}};
  });
}

function renamedEffect(effect: Effect, rename: (json: string) => string): Effect {
  switch (effect.kind) {
    case 'send': return {...effect, message: rename(effect.message)};
    case 'append': return {...effect, record: rename(effect.record)};
    case 'apply': return {...effect, command: rename(effect.command)};
    case 'changed': return effect.log === null ? effect : {...effect, log: rename(effect.log)};
    default: return effect;
  }
}
