/** Mistakes in kv-store.ts about what a snapshot holds. */
import {mutantsOf} from '../mutants-of';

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
});
