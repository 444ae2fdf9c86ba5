/**
 * Freedoms of lab 6: when a server sends, stands and answers, and several acts in one callback.
 *
 * Read next: service.ts.
 */
import type {Freedom} from './freedom';

const RULES = 'labs/6-timing/README.md';

export const ANSWERS_OLD_LEADERS = {
  id: 'ignores-earlier-terms', page: RULES,
  says: 'must also answer an AppendEntries of an earlier term with a refusal',
};

export const freedoms: readonly Freedom[] = [
  {
    id: 'asks-again-then-stands', of: '6-timing/ticker',
    change: 'one callback asks again for votes, and then stands in the next term',
    edits: {'timing.ts': [
      ['  private lastHeardMs = Date.now();',
        '  private lastHeardMs = Date.now();\n  private lastAskedMs = 0;'],
      ['      if (now - this.lastHeardMs >= this.timeoutMs) this.server.startElection();\n', `
      if (state.role === 'candidate' && now - this.lastAskedMs >= settings.rpcTimeoutMs) {
        this.lastAskedMs = now;
        for (const voter of this.followers()) this.server.sendRequestVote(voter);
      }
      if (now - this.lastHeardMs >= this.timeoutMs) {
        this.lastAskedMs = now;
        this.server.startElection();
      }
`],
    ]},
  },
  {
    id: 'beats-then-steps-down', of: '6-timing/hears-its-leader', takenOutIn: 13,
    change: 'a leader that no majority answers sends heartbeats, and then steps down',
    edits: {'timing.ts': [
      ['  private beat(): void {\n', `  private beat(): void {
    for (const other of this.others) {
      if (this.isBusy(other)) this.server.sendHeartbeat(other);
      else this.send(other);
    }
`],
      [`      becomeFollower(this.server, state.currentTerm);
      return;
    }
    for (const other of this.others) {
      if (this.isBusy(other)) this.server.sendHeartbeat(other);
      else this.send(other);
    }
`, `      becomeFollower(this.server, state.currentTerm);
    }
`],
    ]},
    excludes: ANSWERS_OLD_LEADERS,
  },
  {
    id: 'deaf-beside-a-leader', takenOutIn: 13,
    change: 'a server ignores candidates for T after any message of a leader, and as a leader',
    edits: {
      'election.ts': [
        ['import {initializeLeader}', `
export const deafUntilMs = new WeakMap<object, number>();
import {initializeLeader}`],
        ['lastLogTerm} = request;\n', `lastLogTerm} = request;
  if (state.leaderId !== null && Date.now() < (deafUntilMs.get(state) ?? 0)) return undefined;
`],
      ],
      'timing.ts': [
        ['from \'#raft\';\n', `from '#raft';
import {deafUntilMs} from '#solution/election';
import {becomeFollower} from '#solution/terms';
`],
        ['  electionTimerReset(): void {\n', `  electionTimerReset(): void {
    deafUntilMs.set(this.server.state, Date.now() + this.server.settings.electionTimeoutMs);
`],
        ['  leadershipBegan(): void {\n', `
  private readonly answeredMs = new Map<ServerId, number>();

  leadershipBegan(): void {
    deafUntilMs.set(this.server.state, Infinity);
    for (const follower of this.followers) this.answeredMs.set(follower, Date.now());
`],
        ['  resultsReceived(from: ServerId): void {\n', `  resultsReceived(from: ServerId): void {
    this.answeredMs.set(from, Date.now());
`],
        ['  private onHeartbeat(): void {\n', `  private onHeartbeat(): void {
    const {state, servers, settings} = this.server;
    const heard = [...this.answeredMs.values()]
      .filter(atMs => Date.now() - atMs < 2 * settings.electionTimeoutMs);
    if (2 * (heard.length + 1) <= servers.length) {
      becomeFollower(this.server, state.currentTerm);
      state.leaderId = null;
      return;
    }
`],
      ],
    },
    excludes: ANSWERS_OLD_LEADERS,
  },
  {
    id: 'stands-late', change: 'the election timer runs out 20 ms late',
    edits: {'timing.ts': [[
      'setTimeout(() => this.onElectionTimeout(), timeoutMs);',
      'setTimeout(() => this.onElectionTimeout(), timeoutMs + 20);',
    ]]},
  },
  {
    id: 'timeouts-with-fractions', change: 'timeouts are drawn from [T, 2T), with fractions',
    edits: {'timing.ts': [[
      'electionTimeoutMs + Math.floor(Math.random() * (electionTimeoutMs + 1))',
      'electionTimeoutMs * (1 + Math.random())',
    ]]},
  },
  {
    id: 'heartbeats-out-of-step', change: 'each follower has heartbeats at moments of its own',
    // Its beats do not pass the place where that leader steps down.
    hides: ['deaf-beside-a-leader'],
    edits: {'timing.ts': [
      ['private heartbeatTimer: ReturnType<typeof setInterval> | undefined;',
        'private beats: ReturnType<typeof setTimeout>[] = [];'],
      ['    clearInterval(this.heartbeatTimer);\n    this.conversations.clear();',
        '    this.beats.forEach(clearTimeout);\n    this.conversations.clear();'],
      [`    this.heartbeatTimer = setInterval(
      () => this.onHeartbeat(), this.server.settings.heartbeatIntervalMs);
    this.onHeartbeat();`, `    const ms = this.server.settings.heartbeatIntervalMs;
    this.onHeartbeat();
    this.beats = this.followers.map((follower, n, all) => {
      const beat = (): void => {
        this.beats[n] = setTimeout(beat, ms);
        if (this.isWaitingFor(follower)) this.server.sendHeartbeat(follower);
        else this.sendTo(follower);
      };
      return setTimeout(beat, Math.ceil(ms * (n + 1) / all.length));
    });`],
      ['    clearInterval(this.heartbeatTimer);\n    this.electionTimerReset();',
        '    this.beats.forEach(clearTimeout);\n    this.electionTimerReset();'],
    ]},
  },
  {
    id: 'heartbeats-with-jitter', change: 'a heartbeat comes after 0.7 to 1.1 intervals',
    edits: {'timing.ts': [[`    this.heartbeatTimer = setInterval(
      () => this.onHeartbeat(), this.server.settings.heartbeatIntervalMs);`, `
    const beat = (): void => {
      this.heartbeatTimer = setTimeout(() => {
        beat();
        this.onHeartbeat();
      }, this.server.settings.heartbeatIntervalMs * (0.7 + 0.4 * Math.random()));
    };
    beat();`]]},
  },
  {
    id: 'followers-in-another-order', change: 'the leader sends to the last follower first',
    edits: {'timing.ts': [[
      'return servers.filter(server => server !== self);',
      'return servers.filter(server => server !== self).reverse();',
    ]]},
  },
  {
    id: 'gathers-for-1-ms', change: 'new entries are sent 1 ms later, all together',
    edits: {'timing.ts': [
      ['  private readonly conversations',
        '  private isGathering = false;\n  private readonly conversations'],
      [`  entriesAppended(): void {
    for (const follower of this.followers) {
      if (!this.isWaitingFor(follower)) this.sendTo(follower);
    }
  }`, `  entriesAppended(): void {
    if (this.isGathering) return;
    this.isGathering = true;
    setTimeout(() => {
      this.isGathering = false;
      if (this.server.state.role !== 'leader') return;
      for (const follower of this.followers) {
        if (!this.isWaitingFor(follower)) this.sendTo(follower);
      }
    }, 1);
  }`],
    ]},
  },
  {
    id: 'tells-at-once', change: 'followers hear at once what is committed',
    edits: {'timing.ts': [
      ['  private readonly conversations', '  private told = 0;\n  private readonly conversations'],
      [`    const {nextIndex, log} = this.server.state;
    const conversation = this.conversations.get(from);`,
      `    const {nextIndex, log, commitIndex} = this.server.state;
    if (commitIndex > this.told) {
      this.told = commitIndex;
      for (const follower of this.followers) this.server.sendHeartbeat(follower);
    }
    const conversation = this.conversations.get(from);`],
    ]},
  },
  {
    id: 'every-message-twice', change: 'each request is sent twice',
    edits: {'timing.ts': [
      ['this.server.sendAppendEntries(follower);',
        'this.server.sendAppendEntries(follower);\n    this.server.sendAppendEntries(follower);'],
    ]},
    forbiddenBy: {
      page: RULES,
      says: 'On average, it sends each follower at most five requests in four intervals.',
    },
  },
  {
    id: 'asks-once', change: 'a candidate asks each server once in a term',
    edits: {'timing.ts': [['    this.askAgain(this.server.state.currentTerm);\n', '']]},
  },
  {
    id: 'asks-every-heartbeat', change: 'a candidate asks again with every heartbeat interval',
    edits: {'timing.ts': [[
      '    }, this.server.settings.rpcTimeoutMs);\n  }',
      '    }, this.server.settings.heartbeatIntervalMs);\n  }',
    ]]},
    forbiddenBy: {
      page: 'skeleton/timing.ts', says: 'not sooner than rpcTimeoutMs after the last request',
    },
  },
  {
    id: 'no-op-later', change: 'the entry that does nothing follows the election by 1 to 5 ms',
    edits: {'reads.ts': [
      ['    this.firstIndexOfTerm = this.server.append(null);', `
    this.firstIndexOfTerm = Infinity;
    const {currentTerm} = this.server.state;
    setTimeout(() => {
      const {role, currentTerm: now} = this.server.state;
      if (role !== 'leader' || now !== currentTerm) return;
      const {log} = this.server.state;
      this.firstIndexOfTerm = log.lastTerm === now ? log.lastIndex : this.server.append(null);
      for (const goOn of this.early.splice(0)) goOn();
    }, 1 + Math.floor(Math.random() * 5));`],
      ['  private firstIndexOfTerm = 0;',
        '  private firstIndexOfTerm = 0;\n  private readonly early: (() => void)[] = [];'],
      ['    if (state.role !== \'leader\') return Promise.resolve(false);', `
    if (state.role !== 'leader') return Promise.resolve(false);
    if (this.firstIndexOfTerm === Infinity) {
      return new Promise<void>(goOn => { this.early.push(goOn); }).then(() => this.read());
    }`],
      ['    for (const {allow} of waiting) allow(false);', `
    for (const {allow} of waiting) allow(false);
    for (const goOn of this.early.splice(0)) goOn();`],
    ]},
  },
  {
    id: 'two-no-ops', change: 'a new leader appends two entries that do nothing',
    edits: {'reads.ts': [[
      'this.firstIndexOfTerm = this.server.append(null);',
      'this.firstIndexOfTerm = this.server.append(null);\n    this.server.append(null);',
    ]]},
  },
  {
    id: 'reads-wait-for-old-entries',
    change: 'a read waits for all entries of earlier terms, and not for the one that does nothing',
    edits: {'reads.ts': [[
      'Math.max(state.commitIndex, this.firstIndexOfTerm)',
      'Math.max(state.commitIndex, this.firstIndexOfTerm - 1)',
    ]]},
  },
  {
    id: 'reads-allowed-late', change: 'a read is allowed up to 3 ms later than it could be',
    edits: {'reads.ts': [[
      '    for (const {allow} of allowed) allow(true);', `    for (const {allow} of allowed) {
      setTimeout(() => allow(this.server.state.role === 'leader'), Math.floor(Math.random() * 4));
    }`,
    ]]},
  },
  {
    id: 'rounds-of-any-number', change: 'rounds begin at 1000 and go on by seven',
    edits: {'reads.ts': [
      ['  private round = 0;', '  private round = 1000;'],
      ['    this.round++;', '    this.round += 7;'],
    ]},
  },
  {
    id: 'round-after-heartbeats',
    change: 'the round rises after its heartbeats have left, so the next heartbeats carry it',
    edits: {'reads.ts': [
      [`    const {self, servers} = this.server;
    for (const follower of servers) {
      if (follower !== self) this.server.sendHeartbeat(follower);
    }
`, ''],
      ['    this.confirming = this.queued;', `
    for (const follower of this.server.servers) {
      if (follower !== this.server.self) this.server.sendHeartbeat(follower);
    }
    this.confirming = this.queued;`],
    ]},
  },
  {
    id: 'another-year', change: 'the clock shows a day three years later',
    edits: {'timing.ts': [
      ['sentAtMs: Date.now()', 'sentAtMs: Date.now() + 94_608_000_000'],
      ['Date.now() - conversation.sentAtMs', 'Date.now() + 94_608_000_000 - conversation.sentAtMs'],
    ]},
  },
];
