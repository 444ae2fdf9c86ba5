/**
 * Checks a call that a person has typed in `flotilla play`, before your functions see it.
 *
 * Promises: a call that names a box, a shard or an operation that does not exist is rejected. It
 * never counts as a mistake of your code.
 * Given. You need not change this file.
 * Read next: ../../protocols/shards/index.ts, which lists the calls.
 */
import type {Json} from '#raft';
import type {Guest, GuestContext} from '../../host/guest';
import type {Configurations} from './messages';

type Fields = Readonly<Record<string, unknown>>;

/** A rejection that begins with this word explains why an act cannot happen. */
export const HINDRANCE = 'because ';

/** The first letter of the boxes that know each call. */
const KNOWN_BY: ReadonlyMap<string, string> = new Map([
  ['changeTo', 'M'], ['spread', 'M'], ['swap', 'M'], ['perform', 'C'], ['ask', 'C'],
]);
const TEXTS_OF: ReadonlyMap<unknown, readonly string[]> = new Map([
  ['get', ['key']], ['delete', ['key']], ['set', ['key', 'value']], ['append', ['key', 'value']],
  ['compareAndSet', ['key', 'value']],
]);

interface CheckedGuest extends Guest {
  /** True while a client has an operation under way. */
  readonly isBusy?: boolean;
}

export function withCheckedCalls(context: GuestContext, guest: CheckedGuest): Guest {
  return {
    receive: (from, message) => guest.receive(from, message),
    call: (callId, method, given) => {
      const why = hindranceOf(context, method, given) ?? (method === 'perform' && guest.isBusy
        ? `${context.self} has an operation under way` : undefined);
      if (why === undefined) guest.call(callId, method, given);
      else context.reject(callId, HINDRANCE + why);
    },
  };
}

function hindranceOf(
  {self, servers, settings: {first}}: GuestContext, method: string, given: Json,
): string | undefined {
  const letter = KNOWN_BY.get(method);
  // A real cluster has no such setting, and its command line checks the words.
  if (letter === undefined || first === undefined) return undefined;
  // The register of a lock begins with null.
  if (first === null || !self.startsWith(letter)) return `${self} does not know ${method}`;
  const count = (first as object as Configurations).current.shards.length;
  const {group, groups, number, shards, shard, operation} = Object(given) as Fields;
  switch (method) {
    case 'ask': return strangerAmong([group], servers);
    case 'perform': return wrongShard(shard, count) ?? wrongOperation(Object(operation) as Fields);
    case 'changeTo':
      return Number.isSafeInteger(number) && Array.isArray(shards) && shards.length === count
        ? strangerAmong(shards, servers)
        : 'a configuration has a number, and a group for each shard';
    default:
      return Array.isArray(groups) && groups.length > 0 ? strangerAmong(groups, servers)
        : 'it names no groups';
  }
}

function strangerAmong(names: readonly unknown[], boxes: readonly string[]): string | undefined {
  if (!names.every(name => typeof name === 'string')) return 'it names no group';
  const stranger = names.find(name => !name.startsWith('G') || !boxes.includes(name));
  return stranger === undefined ? undefined : `there is no group ${stranger} here`;
}

function wrongShard(shard: unknown, count: number): string | undefined {
  if (typeof shard !== 'number') return 'it names no shard';
  return Number.isInteger(shard) && shard >= 0 && shard < count ? undefined
    : `there is no shard ${shard} here`;
}

function wrongOperation(operation: Fields): string | undefined {
  const {op, expected} = operation;
  const isWhole = TEXTS_OF.get(op)?.every(field => typeof operation[field] === 'string') === true &&
    (op !== 'compareAndSet' || expected === null || typeof expected === 'string');
  return isWhole ? undefined : 'there is no such operation';
}
