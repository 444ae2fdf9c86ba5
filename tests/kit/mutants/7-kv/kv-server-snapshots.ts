/** Mistakes in kv-server.ts about when a snapshot is due, and which ones it restores. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'kv-server.ts', {
  'c-takes-the-disk-for-the-state': {
    mistake: 'Compares with what the disk held, so that each snapshot comes at twice the size.',
    harms: 'progress',
    edits: [['2 * this.snapshotSize', '2 * this.storedAtSnapshot']],
    caughtBy: ['saved-again'],
    says: /^Too many bytes on the disk of S1/,
    golden: true,
  },
  'c-never-saves-a-large-state-again': {
    mistake: 'Takes snapshots only while the disk holds little.',
    harms: 'progress',
    edits: [['return storedBytes > Math.max(', 'return storedBytes <= Math.max(']],
    caughtBy: ['large-state-again'],
    says: /^Too many bytes on the disk of S1/,
  },
  'c-forgets-the-limit': {
    mistake: 'Takes a snapshot whenever the disk holds twice the state, however little that is.',
    harms: 'nothing',
    edits: [['Math.max(snapshotBytes, 2 * this.snapshotSize)', '(2 * this.snapshotSize)']],
    caughtBy: ['below-the-limit'],
    says: /^S1 took a snapshot up to index \d+/,
  },
  'c-follower-skips-entries-after-a-snapshot': {
    mistake: 'Gives entries to the store only while it leads, or if somebody waits for them.',
    harms: 'data',
    edits: [
      ['    const outcome = command === null ? null', `
    if (!this.waiters.has(index) && this.raft.leaderId !== this.raft.self) return;
    const outcome = command === null ? null`],
    ],
    caughtBy: ['restored-stays-as-it-was'],
    says: /^Client ann got "ab?" as the outcome of get "x" — it must be "abc"/,
  },
  'c-puts-the-snapshot-off': {
    mistake: 'Takes the snapshot in a timer, with the index of before and the state of then.',
    harms: 'data',
    edits: [['    if (this.isSnapshotDue()) this.saveSnapshot(index);', `
    if (!this.isSnapshotDue() || this.putOff !== undefined) return;
    this.putOff = setTimeout(() => {
      this.putOff = undefined;
      this.saveSnapshot(index);
    });`],
            ['  private snapshotSize = 0;',
             '  private snapshotSize = 0;\n  private putOff: unknown;']],
    caughtBy: ['exact-snapshot'],
    says: /^Client redis-cli got \d+ as the outcome of append/,
  },
  'c-service-skips-a-snapshot-without-keys': {
    mistake: 'Gives a snapshot to its store only if it has keys.',
    harms: 'data',
    edits: [['    this.store.restore(data);', `
    if ((data as {values: Json[]}).values.length > 0) this.store.restore(data);`]],
    caughtBy: ['replaces-everything-1', 'replaces-everything-3'],
    says: /^Client eve got "old" as the outcome of get "x" — it must be null/,
  },
});
