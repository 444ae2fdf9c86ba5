/**
 * The state of the service above a server of lab 6 or 12: keys with their values.
 *
 * Read next: linearizability/kv-model.ts, which says what each operation means.
 */
import {outputOf, valueAfter} from '../../../linearizability/kv-model';
import type {KvOutcome} from '../../../raft/kv-messages';
import type {StoreOperation} from '../redis/counting-service';
import {KeySet} from '../redis/key-set';

export class PlainMap {
  private readonly valuesByKey = new Map<string, string>();
  /** SCAN needs the keys in an order that all servers share. */
  private readonly keys = new KeySet();

  perform(operation: StoreOperation): KvOutcome {
    if (operation.op === 'countKeys') return this.valuesByKey.size;
    if (operation.op === 'listKeys') {
      return JSON.stringify(this.keys.listFrom(operation.from, operation.count));
    }
    const before = this.valuesByKey.get(operation.key) ?? null;
    const after = valueAfter(before, operation);
    if (after === null) this.valuesByKey.delete(operation.key);
    else this.valuesByKey.set(operation.key, after);
    this.keys.apply({session: null, operation});
    return outputOf(before, operation);
  }

  /** The text is a JSON list in which each value follows its key. Students' records store it. */
  snapshot(): string {
    return JSON.stringify([...this.valuesByKey].flat());
  }

  /** Returns false, and changes nothing, if the text is no snapshot. */
  restore(text: string): boolean {
    const words = readWords(text);
    if (words === undefined) return false;
    this.valuesByKey.clear();
    for (let position = 0; position < words.length; position += 2) {
      this.valuesByKey.set(words[position]!, words[position + 1]!);
    }
    this.keys.restore([...this.valuesByKey.keys()]);
    return true;
  }
}

function readWords(text: string): readonly string[] | undefined {
  try {
    const words: unknown = JSON.parse(text);
    const isList = Array.isArray(words) && words.every(word => typeof word === 'string');
    return isList && words.length % 2 === 0 ? words : undefined;
  } catch {
    return undefined;
  }
}
