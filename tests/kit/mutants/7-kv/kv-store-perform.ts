/** Mistakes in the operations of kv-store.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'kv-store.ts', {
  'c-normal-keys': {
    mistake: 'Takes two keys that look the same for one.',
    harms: 'data',
    edits: [
      ['    const {key} = operation;', '    const key = operation.key.normalize();'],
      ['    return this.values.get(key) ?? null;',
       '    return this.values.get(key.normalize()) ?? null;'],
    ],
    caughtBy: ['long-values', 'crowd'],
    says: /it must be 10003|got false as the outcome of compareAndSet/,
  },
  'c-set-answers-true': {
    mistake: 'Answers a set with true.',
    harms: 'nothing',
    edits: [
      [`
this.values.set(key, operation.value);
        return null;`, `
this.values.set(key, operation.value);
        return true;`],
    ],
    caughtBy: ['operations-2', 'operations-3'],
    says: /Client ann got true as the outcome of set "x" = "a" — it must be null\./,
  },
  'c-delete-always-true': {
    mistake: 'Says that a key was there whenever it is deleted.',
    harms: 'data',
    edits: [
      ['return this.values.delete(key);', `
this.values.delete(key);
        return true;`],
    ],
    caughtBy: ['operations-1', 'operations-4'],
    says: /Client ann got true as the outcome of delete "x" — it must be false\./,
  },
  'c-delete-leaves-empty': {
    mistake: 'Leaves an empty value where a key was deleted.',
    harms: 'data',
    edits: [
      ['return this.values.delete(key);', `
{
          const isThere = this.values.has(key);
          if (isThere) this.values.set(key, '');
          return isThere;
        }`],
    ],
    caughtBy: ['operations-4', 'retried'],
    says: /Client ann got "" as the outcome of get "x" — it must be null\./,
  },
  'c-K17-chance-in-the-state': {
    mistake: 'Lets chance decide what an append to an absent key begins with.',
    harms: 'data',
    edits: [
      ['(this.read(key) ?? \'\') + operation.value',
       '(this.read(key) ?? (Math.random() < 0.5 ? \' \' : \'\')) + operation.value'],
    ],
    caughtBy: ['log-brings-it-back', 'exact-snapshot'],
    says: /uses `Math\.random` .* — the same commands must lead to the same state on every server/,
  },
  'c-append-answers-the-value': {
    mistake: 'Answers an append with the value.',
    harms: 'data',
    edits: [['return value.length;', 'return value;']],
    caughtBy: ['operations-5', 'operations-6'],
    says: new RegExp(
      'Client ann got "ab" as the outcome of append "ab" to "x" — it must be 2\\.|' +
      'Client ann got "c" as the outcome of append "c" to "x" — it must be 1\\.'),
  },
  'c-counts-bytes': {
    mistake: 'Counts the bytes of a value, not its code units.',
    harms: 'data',
    edits: [['return value.length;', 'return Buffer.byteLength(value);']],
    caughtBy: ['operations-7'],
    says: /Client ann got 2 as the outcome of append "ä" to "x" — it must be 1\./,
  },
  'c-compare-and-set-always-sets': {
    mistake: 'Sets the value also if it is not as expected.',
    harms: 'data',
    edits: [
      [`
        if (this.read(key) !== operation.expected) return false;
        this.values.set(key, operation.value);
        return true;`, `
        const isExpected = this.read(key) === operation.expected;
        this.values.set(key, operation.value);
        return isExpected;`],
    ],
    caughtBy: ['operations-8', 'operations-9'],
    says: new RegExp(
      'Client ann got "c" as the outcome of get "x" — it must be "a"\\.|' +
      'Client ann got "b" as the outcome of get "x" — it must be "a"\\.'),
  },
  'c-null-expects-anything': {
    mistake: 'Takes an expected null for no expectation.',
    harms: 'data',
    edits: [
      ['if (this.read(key) !== operation.expected) return false;', `
const {expected} = operation;
        if (expected !== null && this.read(key) !== expected) return false;`],
    ],
    caughtBy: ['operations-9', 'operations-11'],
    says: new RegExp(
      'Client ann got true as the outcome of compareAndSet "x" from null to "b"|' +
      'Client ann got true as the outcome of compareAndSet "x" from null to "a"'),
  },

  'c-changes-what-it-has-saved': {
    mistake: 'Changes a session in place, also in the snapshot that it has handed out.',
    harms: 'data',
    edits: [
      ['    if (session !== null) this.sessions.set(session.clientId, ' +
        '{serial: session.serial, outcome});', `
    if (session !== null) {
      const {clientId, serial} = session;
      const last = this.sessions.get(clientId);
      if (last === undefined) this.sessions.set(clientId, {serial, outcome});
      else Object.assign(last, {serial, outcome});
    }`],
    ],
    caughtBy: ['explored-service'],
    says: /Linearizability is broken/,
    hint: /all values and all sessions/,
  },
  'c-cuts-long-values': {
    mistake: 'Keeps only the first 8,192 characters of a value that is set.',
    harms: 'data',
    edits: [['operation.value);\n        return null',
      'operation.value.slice(0, 8192));\n        return null']],
    caughtBy: ['operations-17'],
    says: /it must be 100001/,
  },
});
