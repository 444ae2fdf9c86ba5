/**
 * The smallest literal edits for the offers of lab 6.
 *
 * Read next: offers.ts, which says which offer each of them takes.
 */
import type {Edit} from '../mutants/edited-text';
import type {Freedom} from './freedom';
import {ANSWERS_OLD_LEADERS} from './timing';

const INTERVAL = '() => this.onHeartbeat(), this.server.settings.heartbeatIntervalMs);';
const NO_OP = '    this.firstIndexOfTerm = this.server.append(null);';
const FIELDS = '  private readonly conversations';
const SENDS = '    const firstIndex = nextIndex[follower] ?? 0;\n';
const ANSWERED = '    if (conversation === undefined) return;\n';

export function beatEvery(intervals: number): Edit {
  return [INTERVAL, INTERVAL.replace('this.server', `${intervals} * this.server`)];
}

/** @param isHeld code that says whether the repeat for `follower` waits for an answer. */
export function holdRepeatsIf(isHeld: string): readonly Edit[] {
  return [
    ['  sentAtMs: number;', '  sentAtMs: number;\n  hasAnswered?: boolean;'],
    [ANSWERED, `${ANSWERED}    conversation.hasAnswered = true;\n`],
    ['    return Date.now() - ', `    if (!conversation.hasAnswered && ${isHeld}) return true;
    return Date.now() - `],
  ];
}

/** @param isProbed code that says whether `follower` gets only heartbeats until it matches. */
export function probeIf(isProbed: string): Edit {
  return [SENDS, `${SENDS}
    if (this.server.state.matchIndex[follower] !== firstIndex - 1 && ${isProbed}) {
      this.conversations.set(follower, {sentFrom: 0, sentAtMs: Date.now()});
      return this.server.sendHeartbeat(follower);
    }
`];
}

/** @param index code that gives the index of the entry that the term's first read waits for. */
export function onFirstRead(index: string): readonly Edit[] {
  return [
    [NO_OP, '    this.firstIndexOfTerm = 0;'],
    ['    const index = Math.max(', `    this.firstIndexOfTerm ||= ${index};
    const index = Math.max(`],
  ];
}

/** These edits of timing.ts make a leader step down if no majority answers it. */
export const STEPS_DOWN: readonly Edit[] = [
  ['/** What a leader', 'import {becomeFollower} from \'#solution/terms\';\n\n/** What a leader'],
  [FIELDS, `  private readonly answeredMs = new Map<ServerId, number>();\n${FIELDS}`],
  ['    this.conversations.clear();\n', `    this.conversations.clear();
    for (const follower of this.followers) this.answeredMs.set(follower, Date.now());
`],
  [ANSWERED, `    this.answeredMs.set(from, Date.now());\n${ANSWERED}`],
  ['  private onHeartbeat(): void {\n', `  private onHeartbeat(): void {
    const {state, servers, settings} = this.server;
    const heard = [...this.answeredMs.values()]
      .filter(atMs => Date.now() - atMs < 2 * settings.electionTimeoutMs);
    if (2 * (heard.length + 1) <= servers.length) {
      return becomeFollower(this.server, state.currentTerm);
    }
`],
];

export const REFUSES_WHILE_IT_HEARS: Edit = ['lastLogTerm} = request;\n', `lastLogTerm} = request;
  if (Date.now() - (heardAtMs.get(state) ?? -Infinity) < server.settings.electionTimeoutMs) {
    return {term: state.currentTerm, voteGranted: false};
  }
`];

const IS_NO_SNAPSHOT =
  'this.server.state.nextIndex[follower]! > this.server.state.log.lastIncludedIndex';

export const freedoms: readonly Freedom[] = [
  {
    id: 'ticks-every-10-ms', change: 'the election timer and the heartbeats are tickers',
    edits: {'timing.ts': [
      ['    this.electionTimer = setTimeout(() => this.onElectionTimeout(), timeoutMs);', `
    const dueAtMs = Date.now() + timeoutMs;
    this.electionTimer = setInterval(() => {
      if (Date.now() < dueAtMs) return;
      clearInterval(this.electionTimer);
      this.onElectionTimeout();
    }, 10);`],
      [`    this.heartbeatTimer = setInterval(\n      ${INTERVAL}`, `    let beatAtMs = Date.now();
    this.heartbeatTimer = setInterval(() => {
      if (Date.now() - beatAtMs < this.server.settings.heartbeatIntervalMs) return;
      beatAtMs = Date.now();
      this.onHeartbeat();
    }, 10);`],
    ]},
  },
  {
    id: 'async-timers', change: 'the functions that timers call are async, and await first',
    edits: {'timing.ts': [
      ['  private onElectionTimeout(): void {\n',
        '  private async onElectionTimeout(): Promise<void> {\n    await Promise.resolve();\n'],
      ['  private onHeartbeat(): void {\n',
        '  private async onHeartbeat(): Promise<void> {\n    await Promise.resolve();\n'],
    ]},
  },
  {
    id: 'asks-early-now-and-then', change: 'in every third term, the first repeat comes early',
    hides: ['asks-once'],
    edits: {'timing.ts': [
      ['askAgain(term: number): void', 'askAgain(term: number, isEarly = term % 3 === 1): void'],
      ['      this.askAgain(term);\n    }, this.server.settings.rpcTimeoutMs',
        '      this.askAgain(term, false);\n' +
        '    }, (isEarly ? 0.5 : 1) * this.server.settings.rpcTimeoutMs'],
    ]},
  },
  {
    id: 'slowest-heartbeats', change: 'a heartbeat comes every 1.5 intervals',
    excludes: {
      id: 'round-after-heartbeats', page: 'labs/6-timing/README.md',
      says: 'a read is answered within 3 intervals',
    },
    edits: {'timing.ts': [beatEvery(1.5)]},
  },
  {
    id: 'quickest-heartbeats', change: 'a heartbeat comes every 0.8 intervals',
    excludes: {
      id: 'tells-at-once', page: 'labs/6-timing/README.md',
      says: 'at most five requests in four intervals',
    },
    edits: {'timing.ts': [beatEvery(0.8)]},
  },
  {
    id: 'refuses-beside-a-leader', takenOutIn: 13,
    change: 'a server refuses its vote for T after timing.ts has heard of a leader',
    hides: ['deaf-beside-a-leader', 'heartbeats-out-of-step'],
    excludes: ANSWERS_OLD_LEADERS,
    edits: {
      'election.ts': [
        ['import {observeTerm}',
          'import {heardAtMs} from \'#solution/timing\';\nimport {observeTerm}'],
        REFUSES_WHILE_IT_HEARS,
      ],
      'timing.ts': [
        ...STEPS_DOWN,
        ['/** What a leader',
          'export const heardAtMs = new WeakMap<object, number>();\n\n/** What a leader'],
        ['  electionTimerReset(): void {\n', `  electionTimerReset(): void {
    const {self, state} = this.server;
    if (state.leaderId !== null && state.leaderId !== self) heardAtMs.set(state, Date.now());
`],
      ],
    },
  },
  {
    id: 'probes-with-heartbeats', change: 'a follower gets no entries before its log matches',
    edits: {'timing.ts': [probeIf(IS_NO_SNAPSHOT)]},
  },
  {
    id: 'holds-new-entries', change: 'new entries wait while a heartbeat is unanswered',
    edits: {'timing.ts': [
      [FIELDS, `  private readonly awaited = new Set<ServerId>();\n${FIELDS}`],
      ['      if (!this.isWaitingFor(follower)) this.sendTo(follower);\n', `
      if (this.awaited.has(follower) && ${IS_NO_SNAPSHOT}) continue;
      if (!this.isWaitingFor(follower)) this.sendTo(follower);
`],
      [ANSWERED, `    this.awaited.delete(from);\n${ANSWERED}`],
      ['      else this.sendTo(follower);\n    }\n  }\n', `      else this.sendTo(follower);
      this.awaited.add(follower);
    }
  }
`],
    ]},
  },
  {
    id: 'holds-repeats', change: 'entries are repeated only after some answer has come',
    edits: {'timing.ts': holdRepeatsIf(IS_NO_SNAPSHOT)},
  },
  {
    id: 'no-op-with-first-read', change: 'the first read appends, if its term has no entry yet',
    edits: {'reads.ts': onFirstRead(
      'state.log.lastTerm === state.currentTerm ? state.log.lastIndex : this.server.append(null)')},
  },
  {
    id: 'no-op-only-in-doubt', change: 'a leader whose whole log is committed appends nothing',
    hides: ['two-no-ops', 'no-op-later', 'no-op-with-first-read'],
    edits: {'reads.ts': [['    this.answered.clear();\n', `    this.answered.clear();
    this.firstIndexOfTerm = 0;
    if (this.server.state.commitIndex === this.server.state.log.lastIndex) return;
`]]},
  },
  {
    id: 'rounds-start-again', change: 'each term counts its rounds from 0',
    hides: ['rounds-of-any-number'],
    edits: {'reads.ts': [[
      '  leadershipBegan(): void {\n', '  leadershipBegan(): void {\n    this.round = 0;\n',
    ]]},
  },
];
