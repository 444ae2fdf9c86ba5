/** Mistakes in kv-store.ts about what a snapshot holds, and what it replaces. */
import {mutantsOf} from '../mutants-of';

const RESTORE_VALUES = '    this.values = new Map(values);';
const RESTORE_SESSIONS = '    this.sessions = new Map(sessions);';
const DELETED_KEY_IS_BACK = /^Client eve got "old" as the outcome of get "x" — it must be null/;
const RETRY_IS_DONE_AGAIN = /^Client \w+ got false as the outcome of delete "." — it must be true/;

export const mutants = mutantsOf(7, 'kv-store.ts', {
  'c-hands-out-its-own-rows': {
    mistake: 'Returns its own list of sessions, which goes on changing.',
    harms: 'data',
    edits: [
      ['    if (session !== null) this.sessions.set(', `
    if (session !== null) {
      const answered = {serial: session.serial, outcome};
      const row = this.rows.find(([id]) => id === session.clientId);
      if (row === undefined) this.rows.push([session.clientId, answered]);
      else row[1] = answered;
    }
    if (session !== null) this.sessions.set(`],
      ['  private sessions = new Map<string, Answered>();', `
  private sessions = new Map<string, Answered>();
  private rows: [string, Answered][] = [];`],
      ['sessions: [...this.sessions]};', 'sessions: this.rows};'],
      ['    this.sessions = new Map(sessions);', `
    this.sessions = new Map(sessions);
    this.rows = [...this.sessions];`],
    ],
    caughtBy: ['as-it-was'],
    says: /^Client ann got "/,
    golden: true,
  },
  'c-skips-a-snapshot-without-keys': {
    mistake: 'Ignores a snapshot that has no keys.',
    harms: 'data',
    edits: [[RESTORE_VALUES, `
    if (values.length === 0) return;
${RESTORE_VALUES}`]],
    caughtBy: ['replaces-everything-1', 'replaces-everything-3'],
    says: DELETED_KEY_IS_BACK,
  },
  'c-skips-a-snapshot-without-sessions': {
    mistake: 'Ignores a snapshot that has no sessions.',
    harms: 'data',
    edits: [[RESTORE_VALUES, `
    if (sessions.length === 0) return;
${RESTORE_VALUES}`]],
    caughtBy: ['replaces-everything-2', 'replaces-everything-3'],
    says: DELETED_KEY_IS_BACK,
  },
  'c-skips-an-empty-snapshot': {
    mistake: 'Ignores a snapshot that has neither keys nor sessions.',
    harms: 'data',
    edits: [[RESTORE_VALUES, `
    if (values.length === 0 && sessions.length === 0) return;
${RESTORE_VALUES}`]],
    caughtBy: ['replaces-everything-3'],
    says: DELETED_KEY_IS_BACK,
  },
  'c-keeps-keys-if-none-come': {
    mistake: 'Replaces its keys only if the snapshot has some.',
    harms: 'data',
    edits: [[RESTORE_VALUES, `
    if (values.length > 0) this.values = new Map(values);`]],
    caughtBy: ['replaces-everything-1', 'replaces-everything-3'],
    says: DELETED_KEY_IS_BACK,
  },
  'c-keeps-keys-if-as-many-come': {
    mistake: 'Takes a snapshot with as many keys for its own state.',
    harms: 'data',
    edits: [[RESTORE_VALUES, `
    if (values.length !== this.values.size) this.values = new Map(values);`]],
    caughtBy: ['replaces-everything-2', 'replaces-everything-4'],
    says: DELETED_KEY_IS_BACK,
  },
  'c-keeps-sessions-without-keys': {
    mistake: 'Restores the sessions only if the snapshot has keys.',
    harms: 'data',
    edits: [[RESTORE_SESSIONS, `
    if (values.length > 0) this.sessions = new Map(sessions);`]],
    caughtBy: ['replaces-everything-1'],
    says: RETRY_IS_DONE_AGAIN,
  },
  'c-prefers-its-old-sessions': {
    mistake: 'Takes from a snapshot only the sessions of unknown clients.',
    harms: 'data',
    edits: [[RESTORE_SESSIONS, `
    this.sessions = new Map([...sessions, ...this.sessions]);`]],
    caughtBy: ['replaces-everything-1', 'replaces-everything-4'],
    says: RETRY_IS_DONE_AGAIN,
  },
});
