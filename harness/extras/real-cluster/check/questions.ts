/**
 * Questions to a cluster that is being checked: their answers give a loss away.
 *
 * A key that is written again and again covers what was lost before. So there are three kinds: keys
 * that are written once, lists that only grow, and a few that all clients fight for. Each is used a
 * limited number of times, and only read from then on.
 * Promises: one seed gives the same questions; when they are asked is up to the machine.
 * Read next: load.ts, whose clients ask them.
 */
import type {KvInput} from '../../../linearizability/kv-model';
import {Chance} from '../../../world/chance';
import type {PaddedValues} from './padded-values';

const KEYS_FOUGHT_FOR = 6;
const LISTS = 3;
/** A history of many operations on one key takes long to judge. */
const USES_MOST = 70;
/** The last writes, on whatever keys: there a server that knows less shows it. */
const RECENT = 12;

interface KeyInUse {
  readonly name: string;
  uses: number;
}

export class Questions {
  /** While true, some values are long; else a state stays small, and snapshots come often. */
  hasLongValues = true;
  private readonly chance: Chance;
  private readonly foughtFor: KeyInUse[] = [];
  private readonly lists: KeyInUse[] = [];
  /** Keys that are written many times, those that are written once, and those that were deleted. */
  private readonly busy = new Set<string>();
  private once = new Set<string>();
  private deleted = new Set<string>();
  private readonly recent: string[] = [];
  private readonly lastSeen = new Map<string, string | null>();
  private keys = 0;
  private writes = 0;

  constructor(
    seed: number, private readonly values: PaddedValues, private readonly lengthMost = Infinity,
  ) {
    this.chance = new Chance(seed, 'questions');
  }

  /** For clients that have no session, and so never ask twice. */
  next(): KvInput {
    const {chance} = this;
    const draw = chance.fraction();
    if (draw < 0.4) return this.writtenOnce();
    if (draw < 0.55) return this.growing();
    const key = this.keyOf(this.foughtFor, 'shared', KEYS_FOUGHT_FOR);
    if (draw < 0.75) return {op: 'get', key};
    if (draw < 0.85) return {op: 'set', key, value: this.value()};
    if (draw < 0.95) {
      return {
        op: 'compareAndSet', key, expected: this.lastSeen.get(key) ?? null, value: this.value(),
      };
    }
    return {op: 'delete', key};
  }

  /** A key that nobody writes again. */
  writtenOnce(): KvInput {
    const key = `once${++this.keys}`;
    this.once.add(key);
    const value = this.value();
    if (this.hasLongValues) this.values.pad(value, Math.min(this.length(), this.lengthMost));
    return {op: 'set', key, value};
  }

  /** An append that was lost, or done twice, is seen in each length from then on. */
  growing(): KvInput {
    return {op: 'append', key: this.keyOf(this.lists, 'list', LISTS), value: `${this.value()},`};
  }

  /** A read of what was written a moment ago. */
  lately(): KvInput {
    return {op: 'get', key: this.recent.length === 0 ? 'none' : this.chance.pick(this.recent)};
  }

  /** Reads of all keys. One that was deleted is read once more, and then forgotten. */
  everything(): readonly KvInput[] {
    const keys = [...this.busy, ...this.once, ...this.deleted];
    this.deleted = new Set();
    return keys.map(key => ({op: 'get', key}));
  }

  /** Deletes what was written once, so that the state stays small. */
  removals(): readonly KvInput[] {
    const keys = [...this.once];
    this.once = new Set();
    for (const key of keys) this.deleted.add(key);
    return keys.map(key => ({op: 'delete', key}));
  }

  /** An operation was answered. */
  answered(input: KvInput, output: unknown): void {
    const {op, key} = input;
    if (op === 'get') {
      this.lastSeen.set(key, output as string | null);
      return;
    }
    if (op === 'set') this.lastSeen.set(key, input.value);
    this.recent.unshift(key);
    this.recent.length = Math.min(this.recent.length, RECENT);
  }

  private keyOf(keys: KeyInUse[], name: string, count: number): string {
    const place = this.chance.between(0, count - 1);
    const found = keys[place];
    if (found !== undefined && ++found.uses <= USES_MOST) return found.name;
    const key = {name: `${name}${++this.keys}`, uses: 1};
    keys[place] = key;
    this.busy.add(key.name);
    return key.name;
  }

  private value(): string {
    return `v${++this.writes}`;
  }

  /** Half are short, and a few are as long as a hundred others. */
  private length(): number {
    const draw = this.chance.fraction();
    if (draw < 0.5) return 0;
    if (draw < 0.8) return this.chance.between(1, 3_000);
    return this.chance.between(1, draw < 0.97 ? 30_000 : 120_000);
  }
}
