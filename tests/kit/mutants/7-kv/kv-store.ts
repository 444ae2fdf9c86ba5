/** Mistakes in kv-store.ts, except those in functions with a file of their own. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'kv-store.ts', {
  // values
  'c-keys-are-fields': {
    mistake: 'Keeps the values as fields of an object.',
    harms: 'data',
    edits: [
      ['private values = new Map<string, string>();',
       'private values: Record<string, string> = {};'],
      ['this.values.get(key) ?? null', 'this.values[key] ?? null'],
      [`
this.values.set(key, operation.value);
        return null;`, `
this.values[key] = operation.value;
        return null;`],
      ['return this.values.delete(key);', 'return key in this.values && delete this.values[key];'],
      ['this.values.set(key, value);', 'this.values[key] = value;'],
      [`
this.values.set(key, operation.value);
        return true;`, `
this.values[key] = operation.value;
        return true;`],
      ['values: [...this.values]', 'values: Object.entries(this.values)'],
      ['this.values = new Map(values);', 'this.values = Object.fromEntries(values);'],
    ],
    caughtBy: ['operations-14', 'odd-keys-in-a-snapshot'],
    says: /S\d broke the contract: handleRequest .* answered/,
  },

  // apply
  'c-no-session-once': {
    mistake: 'Takes equal commands without a session for one.',
    harms: 'data',
    edits: [
      ['const known = session === null ? undefined : this.outcomeOf(session);',
       `
const known = this.outcomeOf(session ?? {clientId: JSON.stringify(operation), serial: 1});`],
      [`
if (session !== null) this.sessions.set(session.clientId, {serial: session.serial, outcome});`,
       `
const {clientId, serial} = session ?? {clientId: JSON.stringify(operation), serial: 1};
    this.sessions.set(clientId, {serial, outcome});`],
    ],
    caughtBy: ['no-session', 'exact-snapshot'],
    says: /Client redis-cli got 1 as the outcome of append "a" to "x" — it must be/,
  },
  'c-K2-detects-on-arrival-only': {
    mistake: 'Looks for copies when a request arrives, not when it is applied.',
    harms: 'data',
    edits: [
      ['    if (known !== undefined) return known;',
       '    if (known !== undefined && session === null) return known;'],
    ],
    caughtBy: ['waiting-together', 'left-by-the-last-leader'],
    says: new RegExp(
      'Client ann got two different outcomes for one append "a" to "x" — a retry must get|' +
      'Client ann got "aa" as the outcome of get "x" — it must be "a"\\.'),
  },
  'c-falsy-outcome-is-none': {
    mistake: 'Applies a copy again if the first outcome was null, false or 0.',
    harms: 'data',
    edits: [['    if (known !== undefined) return known;', '    if (known) return known;']],
    caughtBy: ['copy-behind-a-write'],
    says: /Client bob got "old" as the outcome of get "x" — it must be "olda"/,
  },
  'c-applies-older-serials': {
    mistake: 'Skips an older serial when it arrives, but not when it is applied.',
    harms: 'data',
    edits: [[
      '    if (known !== undefined) return known;',
      '    const last = session && this.sessions.get(session.clientId);\n' +
        '    if (known !== undefined && last?.serial === session?.serial) return known;',
    ]],
    caughtBy: ['late-copy-at-a-new-leader'],
    says: /Client ann got "old" as the outcome of get "x" — it must be "new"/,
  },
  'c-remembers-every-answer': {
    mistake: 'Remembers every answer that a client was ever given.',
    harms: 'progress',
    edits: [
      ['  private sessions = new Map<string, Answered>();', `
  private sessions = new Map<string, Answered>();
  private readonly answers = new Map<string, KvOutcome>();`],
      ['    if (session !== null) this.sessions.set(', `
    if (session !== null) this.answers.set(\`\${session.clientId} \${session.serial}\`, outcome);
    if (session !== null) this.sessions.set(`],
    ],
    caughtBy: ['one-session-each'],
    says: /KvServer still holds data for each of 20000 answered requests/,
    golden: true,
  },
  'c-fifty-sessions': {
    mistake: 'Keeps the sessions of the last fifty clients, and forgets the others.',
    harms: 'data',
    edits: [
      ['    if (session !== null) this.sessions.set(session.clientId, {serial: session.serial, ' +
        'outcome});',
       '    if (session !== null) this.sessions.set(session.clientId, {serial: session.serial, ' +
        'outcome});\n    const [oldest] = this.sessions.keys();\n    if (oldest !== undefined ' +
        '&& this.sessions.size > 50) this.sessions.delete(oldest);'],
    ],
    caughtBy: ['three-hundred-sessions', 'extreme-sessions'],
    says: /Client ann got 2 as the outcome of append|"key 1" is "aa"/,
  },
  'c-remembers-what-is-true': {
    mistake: 'Remembers an operation only if its outcome is not null, false or 0.',
    harms: 'data',
    edits: [
      ['if (session !== null) this.sessions.set',
       'if (session !== null && outcome) this.sessions.set'],
    ],
    caughtBy: ['late-copy'],
    says: /Client ann got "old" as the outcome of get "x" — it must be "new"\./,
  },
  'c-short-client-ids': {
    mistake: 'Tells clients apart by the first eight characters of their names.',
    harms: 'data',
    edits: [
      ['session !== null) this.sessions.set(session.clientId, {serial: session.serial, outcome});',
       `
session !== null) {
      const name = session.clientId.slice(0, 8);
      this.sessions.set(name, {serial: session.serial, outcome});
    }`],
      ['this.sessions.get(session.clientId)', 'this.sessions.get(session.clientId.slice(0, 8))'],
    ],
    caughtBy: ['alike', 'own-numbers'],
    says: /it must be 2/,
  },
  'c-K17-forgets-the-oldest': {
    mistake: 'Keeps the sessions of the last eight clients, and forgets the others.',
    harms: 'data',
    edits: [
      [`
    return outcome;
  }

  /**
   * The outcome of`, `
    if (this.sessions.size > 8) {
      const [oldest = ''] = this.sessions.keys();
      this.sessions.delete(oldest);
    }
    return outcome;
  }

  /**
   * The outcome of`],
    ],
    caughtBy: ['not-forgotten'],
    says: /Client ann got 2 as the outcome of append "a" to "x" — it must be 1\./,
  },

  // outcomeOf
  'c-K24-sessions-by-serial': {
    mistake: 'Knows an operation by its number alone, whoever asked for it.',
    harms: 'data',
    edits: [
      ['const last = this.sessions.get(session.clientId);',
       'const last = this.sessions.get(`${session.serial}`);'],
      ['this.sessions.set(session.clientId, {', 'this.sessions.set(`${session.serial}`, {'],
    ],
    caughtBy: ['own-numbers', 'compare-and-set-retried'],
    says: new RegExp(
      'Client bob got 1 as the outcome of append "b" to "x" — it must be 2\\.|' +
      'Client bob got "ann" as the outcome of get "lock" — it must be null\\.'),
  },
  'c-one-session-for-all': {
    mistake: 'Keeps one session for all clients.',
    harms: 'data',
    edits: [
      ['this.sessions.get(session.clientId)', 'this.sessions.get(\'\')'],
      ['this.sessions.set(session.clientId,', 'this.sessions.set(\'\','],
    ],
    caughtBy: ['compare-and-set-retried', 'own-numbers'],
    says: new RegExp(
      'Client bob got "ann" as the outcome of get "lock" — it must be null\\.|' +
      'Client bob got 1 as the outcome of append "b" to "x" — it must be 2\\.'),
  },
  'c-K1-no-duplicate-detection': {
    mistake: 'Does a retry as if it were new.',
    harms: 'data',
    edits: [
      ['if (last === undefined || session.serial > last.serial) return undefined;',
       'if (last === undefined || session.serial > 0) return undefined;'],
    ],
    caughtBy: ['retried', 'compare-and-set-retried'],
    says: new RegExp(
      'Client ann got 2 as the outcome of append "a" to "x" — it must be 1\\.|' +
      'Client ann got false as the outcome of compareAndSet "lock" from null to'),
  },
  'c-K17-forgets-by-the-clock': {
    mistake: 'Forgets a session after a minute of its own clock.',
    harms: 'data',
    edits: [
      ['type Answered = {readonly serial: number; readonly outcome: KvOutcome};',
       `
type Answered = {readonly serial: number; readonly outcome: KvOutcome; readonly atMs?: number};`],
      ['    if (last === undefined || session', `
    if (Date.now() - (last?.atMs ?? 0) > 60_000) return undefined;
    if (last === undefined || session`],
      ['{serial: session.serial, outcome});', `
{
      serial: session.serial, outcome, atMs: Date.now(),
    });`],
    ],
    caughtBy: ['not-forgotten'],
    says: /uses `Date\.now` .* — the same commands must lead to the same state on every server/,
    golden: true,
  },
  'c-knows-the-last-three': {
    mistake: 'Takes a copy of an operation for a new one when four others came after it.',
    harms: 'data',
    edits: [
      ['    if (last === undefined || session.serial > last.serial) return undefined;', `
    if (last === undefined || session.serial > last.serial) return undefined;
    if (session.serial < last.serial - 3) return undefined;`],
    ],
    caughtBy: ['very-late-copies', 'late-copy'],
    says: /Client ann got ".*" as the outcome of get "x"/,
  },
  'c-knows-the-last-serial-only': {
    mistake: 'Takes a late copy of an earlier operation for a new one.',
    harms: 'data',
    edits: [
      [`
session.serial > last.serial) return undefined;
    return session.serial === last.serial ? last.outcome : null;`, `
session.serial !== last.serial) return undefined;
    return last.outcome;`],
    ],
    caughtBy: ['late-copy'],
    says: /Client ann got "old" as the outcome of get "x" — it must be "new"\./,
  },

  // read
  'c-absent-is-empty': {
    mistake: 'Takes an absent key for an empty value.',
    harms: 'data',
    edits: [['return this.values.get(key) ?? null;', 'return this.values.get(key) ?? \'\';']],
    caughtBy: ['operations-1', 'operations-4'],
    says: /Client ann got "" as the outcome of get "x" — it must be null\./,
  },
  'c-empty-is-absent': {
    mistake: 'Takes an empty value for an absent key.',
    harms: 'data',
    edits: [['return this.values.get(key) ?? null;', 'return this.values.get(key) || null;']],
    caughtBy: ['operations-11', 'operations-12'],
    says: /Client ann got null as the outcome of get "x" — it must be ""\./,
    golden: true,
  },

  // snapshot
  'c-snapshot-hands-out-maps': {
    mistake: 'Hands out its own maps as a snapshot.',
    harms: 'progress',
    edits: [
      [`
const saved: Saved = {values: [...this.values], sessions: [...this.sessions]};
    return saved;`, 'return {values: this.values, sessions: this.sessions} as object as Json;'],
    ],
    caughtBy: ['snapshot-brings-it-back', 'travels-with-a-snapshot'],
    says: /S\d broke the contract: record\.snapshot\.data\.values .* is an instance of/,
  },
  'c-snapshot-of-fields': {
    mistake: 'Writes its values as fields of an object, in which a key may not be what it was.',
    harms: 'data',
    edits: [
      ['const saved: Saved = {values: [...this.values],', `
const fields: Record<string, string> = {};
    for (const [key, value] of this.values) fields[key] = value;
    const saved: Saved = {values: Object.entries(fields),`],
    ],
    caughtBy: ['odd-keys-in-a-snapshot'],
    says: /Client ann got null as the outcome of get "__proto__" — it must be/,
  },
  'c-K3-snapshot-without-sessions': {
    mistake: 'Leaves the sessions out of the snapshot.',
    harms: 'data',
    edits: [['sessions: [...this.sessions]};', 'sessions: []};']],
    caughtBy: ['snapshot-brings-it-back', 'travels-with-a-snapshot'],
    says: new RegExp(
      'Client ann got 2 as the outcome of append "a" to "x" — it must be 1\\.|' +
      'Client ann got 2 as the outcome of append "a" to "y" — it must be 1\\.'),
    golden: true,
  },
  'c-null-sessions-stay-out': {
    mistake: 'Leaves the sessions out of the snapshot whose last outcome is null.',
    harms: 'data',
    edits: [
      ['sessions: [...this.sessions]};', `
sessions: [...this.sessions].filter(([, {outcome}]) => outcome !== null)};`],
    ],
    caughtBy: ['any-outcome-in-a-snapshot'],
    says: /Client bob got "old" as the outcome of get "x" — it must be "new"\./,
    hint: /all sessions/,
  },
  'c-false-sessions-stay-out': {
    mistake: 'Leaves the sessions out of the snapshot whose last outcome is false.',
    harms: 'data',
    edits: [
      ['sessions: [...this.sessions]};', `
sessions: [...this.sessions].filter(([, {outcome}]) => outcome !== false)};`],
    ],
    caughtBy: ['any-outcome-in-a-snapshot'],
    says: /Client eve got true as the outcome of delete "y" — it must be false\./,
  },

  // restore
  'c-changes-what-it-has-restored': {
    mistake: 'Changes a session in place, also in the snapshot that it was given to restore.',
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
      ['sessions: [...this.sessions]};', `
sessions: [...this.sessions].map(([id, last]) => [id, {...last}])};`],
    ],
    caughtBy: ['restored-stays-as-it-was'],
    says: /S\d restored a snapshot for index \d+, but later sent S\d different data/,
    golden: true,
  },
  'c-K19-restore-does-nothing': {
    mistake: 'Takes no notice of a snapshot.',
    harms: 'data',
    edits: [
      [`
    const {values, sessions} = data as Saved;
    this.values = new Map(values);
    this.sessions = new Map(sessions);`, '    void (data as Saved);'],
    ],
    caughtBy: ['travels-with-a-snapshot', 'odd-keys-in-a-snapshot'],
    says: new RegExp(
      'Client reader got null as the outcome of get "y" — it must be "a"\\.|' +
      'Client ann got null as the outcome of get "" — it must be ""\\.'),
  },
  'c-K19-restore-adds': {
    mistake: 'Adds a snapshot to what was there, so that what was deleted is back.',
    harms: 'data',
    edits: [
      ['    this.values = new Map(values);',
       '    for (const [key, value] of values) this.values.set(key, value);'],
    ],
    caughtBy: ['travels-with-a-snapshot'],
    says: /Client ann got "a" as the outcome of get "x" — it must be null\./,
    hint: /replace everything in the store/,
    golden: true,
  },

  'c-forgets-what-failed': {
    mistake: 'Keeps no session for an operation whose outcome is false.',
    harms: 'data',
    edits: [['    if (session !== null) this.sessions.set(',
             '    if (session !== null && outcome !== false) this.sessions.set(']],
    caughtBy: ['changed-nothing'],
    says: /^Client ann got true as the outcome of delete "x"/,
  },
});
