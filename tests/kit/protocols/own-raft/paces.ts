/**
 * Three correct designs for lab 12, each at three paces at which a leader may send its entries.
 *
 * Promises: a pace changes no text that a mutant edits, so every mutant of a design fits each pace.
 * Read next: paced-mutants.ts; paces.long.spec.ts.
 */
import {DESIGNS, edited} from './designs';
import type {Edit} from './designs';

export const PACES = ['at once', 'at heartbeats', 'in batches'] as const;
export const PACED_DESIGNS = ['empty-entry', 'group-commit', 'remote-calls'] as const;

export type Pace = typeof PACES[number];
export type PacedDesign = typeof PACED_DESIGNS[number];

const SEND_HEARTBEATS = '  private sendHeartbeats(): void {';

const PACES_WITH_MESSAGES: Readonly<Record<Pace, readonly Edit[]>> = {
  'at once': [],
  // Each heartbeat carries all that the follower has not confirmed. Nothing else is sent.
  'at heartbeats': [
    ['if (unanswered !== undefined || nextIndex >', 'if (!this.isHeartbeatDue || nextIndex >'],
    ['followers};\n    this.setTimer(this.environment.heartbeatIntervalMs);',
      'followers};\n    this.setTimer(1);'],
    [SEND_HEARTBEATS, `  private isHeartbeatDue = false;

${SEND_HEARTBEATS}
    this.isHeartbeatDue = true;
    this.sendToAll();
    this.isHeartbeatDue = false;
  }

  private sendToAll(): void {`],
  ],
  // New commands gather for 20 ms, and a request has at most eight entries.
  'in batches': [
    ['    for (const [follower, progress] of this.followers) this.sendNews(follower, progress);',
      '    this.batchTimer ??= setTimeout(() => this.sendBatches(), 20);'],
    ['durable.entriesFrom(nextIndex));', 'durable.entriesFrom(nextIndex).slice(0, 8));'],
    ['? lastIncludedIndex : durable.lastIndex;',
      '? lastIncludedIndex : Math.min(durable.lastIndex, nextIndex + 7);'],
    [SEND_HEARTBEATS, `  private batchTimer: ReturnType<typeof setTimeout> | undefined;

  private sendBatches(): void {
    this.batchTimer = undefined;
    for (const [follower, progress] of this.followers) this.sendNews(follower, progress);
    this.finishInput();
  }

${SEND_HEARTBEATS}`],
  ],
};

/** A batch waits for longer than a heartbeat interval, and heartbeats meanwhile are empty. */
const SLOW_BATCHES: readonly Edit[] = [
  ['this.sendBatches(), 20)', 'this.sendBatches(), 120)'],
  ['    const {nextIndex, unanswered} = progress;', `
    const {nextIndex, unanswered} = progress;
    if (this.batchTimer !== undefined) return false;`],
];

/** A heartbeat carries at most 16 entries. */
const SHORT_HEARTBEATS: readonly Edit[] = [
  ['durable.entriesFrom(nextIndex));', 'durable.entriesFrom(nextIndex).slice(0, 16));'],
];

/** The design with group commits has the more extreme form of each slow pace. */
const EXTREMES: Readonly<Record<Pace, readonly Edit[]>> = {
  'at once': [], 'at heartbeats': SHORT_HEARTBEATS, 'in batches': SLOW_BATCHES,
};

const SEND_SOON = '    void this.sendSoon();';

const PACES_WITH_CALLS: Readonly<Record<Pace, readonly Edit[]>> = {
  // Each command causes a request, however many are under way.
  'at once': [[SEND_SOON, `
    for (const follower of this.others) void this.replicate(follower);
    this.advanceCommitIndex();`]],
  'at heartbeats': [
    [SEND_SOON, '    this.advanceCommitIndex();'],
    ['reply.conflictIndex);\n      void this.replicate(follower);', 'reply.conflictIndex);'],
  ],
  // New commands gather for 5 ms.
  'in batches': [],
};

export function designAtPace(design: PacedDesign, pace: Pace): string {
  const editsByPace = design === 'remote-calls' ? PACES_WITH_CALLS : PACES_WITH_MESSAGES;
  const extremes = design === 'group-commit' ? EXTREMES[pace] : [];
  return edited(DESIGNS[design], ...editsByPace[pace], ...extremes);
}
