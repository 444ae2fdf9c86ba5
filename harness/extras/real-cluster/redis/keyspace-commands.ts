/**
 * Commands about the keys that there are: what redis-cli --bigkeys and browsers of keys ask for.
 *
 * Promises: all that they say is true. Nothing expires here, and all values are strings.
 * Hides: a server that does not lead asks its leader, as for every read after READONLY.
 * Read next: key-set.ts, where a cursor leads.
 */
import {ANY_SERVER, ask, read} from './ask-store';
import {COUNT_KEYS, LIST_KEYS, RefusedRequest, upper} from './command';
import type {Command, CommandCall, HowToAsk} from './command';
import {fitsPattern} from './glob-pattern';
import {CURSORS} from './key-set';
import type {ListedKeys} from './key-set';
import type {Reply} from './resp-replies';

const ONLY_LEADER: HowToAsk = {throughLeader: false};
/** As in Redis, if nobody says how many. */
const KEYS_A_SCAN = 10;
/** A follower passes this count on to its leader, which takes at most 15 digits. */
const ALL_KEYS = 10 ** 14;
/** As Redis tells them. */
const [NO_EXPIRY, NO_KEY] = [-1, -2];

function notKnown(): RefusedRequest {
  return new RefusedRequest('ERR the number of keys is not known: an older kit took the snapshot ' +
    'of this data folder, or this store writes its own log format. EXISTS looks up single keys');
}

/** As in Redis, a server that does not lead answers, too. */
async function countKeys(call: CommandCall, how: HowToAsk): Promise<Reply> {
  const count = await ask(call, {op: 'countKeys', key: ''}, how);
  if (typeof count === 'number') return count;
  throw notKnown();
}

async function listText(
  call: CommandCall, {from, count}: {readonly from: number; readonly count: number}, how: HowToAsk,
): Promise<string> {
  const listed = await ask(call, {op: 'listKeys', key: '', from, count}, how);
  if (typeof listed === 'string') return listed;
  throw notKnown();
}

async function listKeys(call: CommandCall, from: number, count: number): Promise<ListedKeys> {
  return JSON.parse(await listText(call, {from, count}, ANY_SERVER)) as ListedKeys;
}

function wholeOr(error: string, text = ''): number {
  if (!/^\d{1,15}$/.test(text)) throw new RefusedRequest(error);
  return Number(text);
}

/** SCAN cursor [MATCH pattern] [COUNT count] [TYPE type] */
async function scan(call: CommandCall): Promise<Reply> {
  const [cursor, ...options] = call.words;
  const from = wholeOr('ERR invalid cursor', cursor);
  let [count, isWanted, type] = [KEYS_A_SCAN, (_: string): boolean => true, 'string'];
  for (let n = 0; n < options.length; n += 2) {
    const value = options[n + 1];
    if (value === undefined) throw new RefusedRequest('ERR syntax error');
    switch (upper(options[n])) {
      case 'MATCH':
        isWanted = fitsPattern(value);
        break;
      case 'COUNT':
        count = wholeOr('ERR value is not an integer or out of range', value);
        if (count === 0) throw new RefusedRequest('ERR syntax error');
        break;
      case 'TYPE':
        type = value.toLowerCase();
        break;
      default: throw new RefusedRequest('ERR syntax error');
    }
  }
  const {next, keys} = await listKeys(call, from, count);
  return [String(next), type === 'string' ? keys.filter(isWanted) : []];
}

async function keysLike(call: CommandCall): Promise<Reply> {
  const {keys} = await listKeys(call, 0, ALL_KEYS);
  return keys.filter(fitsPattern(call.words[0] ?? ''));
}

/** From a random place on; behind the last key it begins with the first. */
async function randomKey(call: CommandCall): Promise<Reply> {
  const {keys: [key]} = await listKeys(call, 1 + Math.floor(Math.random() * CURSORS), 1);
  return key ?? (await listKeys(call, 0, 1)).keys[0] ?? null;
}

/** A walk through all keys may begin at any server, and asks this of each key. */
async function isThere(call: CommandCall): Promise<boolean> {
  return await read(call, call.words[0] ?? '', ANY_SERVER) !== null;
}

const timesToLive: readonly Command[] = ['ttl', 'pttl', 'expiretime', 'pexpiretime'].map(name => ({
  name, arity: 2, kind: 'reads', keys: [1, 1],
  summary: '-1, since no key expires; -2 without a key.',
  run: async call => (await isThere(call) ? NO_EXPIRY : NO_KEY),
}));

export const keyspaceCommands: readonly Command[] = [
  {
    name: 'dbsize', arity: 1, kind: 'reads', summary: 'How many keys there are.',
    run: call => countKeys(call, ANY_SERVER),
  },
  {
    name: COUNT_KEYS.toLowerCase(), arity: 1, kind: 'reads',
    summary: 'As DBSIZE, but only the leader answers.',
    run: call => countKeys(call, ONLY_LEADER),
  },
  {
    name: 'scan', arity: -2, kind: 'reads', run: scan,
    summary: 'Some keys, and the cursor with which to ask for more.',
  },
  {
    name: LIST_KEYS.toLowerCase(), arity: 3, kind: 'reads',
    summary: 'As SCAN, in JSON, and only the leader answers.',
    run: call => {
      const [from, count] = call.words.map(word => wholeOr('ERR invalid cursor', word));
      return listText(call, {from: from!, count: count!}, ONLY_LEADER);
    },
  },
  {
    name: 'keys', arity: 2, kind: 'reads', run: keysLike,
    summary: 'All keys that fit a pattern. SCAN holds nobody up.',
  },
  {name: 'randomkey', arity: 1, kind: 'reads', summary: 'One of the keys.', run: randomKey},
  {
    name: 'type', arity: 2, kind: 'reads', keys: [1, 1], summary: 'string, or none.',
    run: async call => ({simple: await isThere(call) ? 'string' : 'none'}),
  },
  ...timesToLive,
];
