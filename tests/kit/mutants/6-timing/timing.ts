/** Mistakes in timing.ts, except those in functions with a file of their own. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(6, 'timing.ts', {
  // electionTimer
  'E27-drawn-once': {
    mistake: 'Draws its election timeout once, when it starts.',
    harms: 'progress',
    edits: [
      ['  private electionTimer: ReturnType<typeof setTimeout> | undefined;', `
  private electionTimer: ReturnType<typeof setTimeout> | undefined;
  private readonly drawn = Math.random();`],
      [`
    const timeoutMs = electionTimeoutMs + Math.floor(Math.random() * (electionTimeoutMs + 1));`,
       `
    const timeoutMs = electionTimeoutMs + Math.floor(this.drawn * (electionTimeoutMs + 1));`],
    ],
    caughtBy: ['drawn-anew'],
    says: /a new timeout each time/,
  },
  'backs-off': {
    mistake: 'Waits longer after each election that came to nothing.',
    harms: 'progress',
    edits: [
      ['  private electionTimer: ReturnType<typeof setTimeout> | undefined;', `
  private electionTimer: ReturnType<typeof setTimeout> | undefined;
  private factor = 1;`],
      [`
    const timeoutMs = electionTimeoutMs + Math.floor(Math.random() * (electionTimeoutMs + 1));`,
       '    const timeoutMs = this.factor * electionTimeoutMs * (1 + Math.random());'],
      ['    this.server.startElection();', `
    this.factor *= 2;
    this.server.startElection();`],
    ],
    caughtBy: ['drawn-anew', 'deposed'],
    says: /nobody must start an election after 500 to 1000ms/,
  },

  // conversations
  'heartbeats-to-who-answers': {
    mistake: 'Sends nothing more to a follower that has not answered.',
    harms: 'progress',
    edits: [
      ['  private readonly conversations = new Map<ServerId, Conversation>();', `
  private readonly conversations = new Map<ServerId, Conversation>();
  private readonly heard = new Map<ServerId, number>();`],
      [`
    const conversation = this.conversations.get(from);
    if (conversation === undefined) return;`, `
    this.heard.set(from, Date.now());
    const conversation = this.conversations.get(from);
    if (conversation === undefined) return;`],
      [`
  private onHeartbeat(): void {
    for (const follower of this.followers) {`, `
  private onHeartbeat(): void {
    for (const follower of this.followers) {
      const heardMs = this.heard.get(follower);
      if (heardMs !== undefined && Date.now() - heardMs > 300) continue;`],
    ],
    caughtBy: ['never-silent'],
    says: /sent S\d nothing for \d+ms/,
  },

  // start
  'clock-from-zero': {
    mistake: 'Compares the clock with 0 before it has heard from anybody: stands as soon as it ' +
      'starts again.',
    harms: 'progress',
    edits: [
      [`
  start(): void {
    this.electionTimerReset();`, `
  start(): void {
    this.timeoutMs = this.server.settings.electionTimeoutMs * (1 + Math.random());
    setInterval(() => this.look(), 10);`],
      [`
    clearTimeout(this.electionTimer);
    const {electionTimeoutMs} = this.server.settings;
    const timeoutMs = electionTimeoutMs + Math.floor(Math.random() * (electionTimeoutMs + 1));
    this.electionTimer = setTimeout(() => this.onElectionTimeout(), timeoutMs);
  }`, `
    this.heardMs = Date.now();
    this.timeoutMs = this.server.settings.electionTimeoutMs * (1 + Math.random());
  }

  private heardMs = 0;
  private timeoutMs = 0;

  private look(): void {
    if (Date.now() - this.heardMs < this.timeoutMs) return;
    this.heardMs = Date.now();
    this.onElectionTimeout();
  }`],
    ],
    caughtBy: ['restart', 'first-timeout'],
    says: /stood for election \d+ms after it (re)?started/,
  },
  'looks-too-seldom': {
    mistake: 'Looks at its clock every 400 ms only.',
    harms: 'progress',
    edits: [
      [`
  start(): void {
    this.electionTimerReset();`, `
  start(): void {
    this.electionTimerReset();
    setInterval(() => this.look(), 400);`],
      [`
    clearTimeout(this.electionTimer);
    const {electionTimeoutMs} = this.server.settings;
    const timeoutMs = electionTimeoutMs + Math.floor(Math.random() * (electionTimeoutMs + 1));
    this.electionTimer = setTimeout(() => this.onElectionTimeout(), timeoutMs);
  }`, `
    this.dueMs = Date.now() + this.server.settings.electionTimeoutMs * (1 + Math.random());
  }

  private dueMs = 0;

  private look(): void {
    if (Date.now() >= this.dueMs) this.onElectionTimeout();
  }`],
    ],
    caughtBy: ['first-timeout', 'drawn-anew'],
    says: /nobody must start an election after 500 to 1000ms/,
  },
  'no-timer-at-start': {
    mistake: 'Starts no election timer when it starts.',
    harms: 'progress',
    edits: [
      [`
  start(): void {
    this.electionTimerReset();`, '  start(): void {'],
    ],
    caughtBy: ['initial-election', 'first-timeout'],
    says: /No leader among|has not stood for election/,
  },

  // leadershipEnded
  'deposed-for-ever': {
    mistake: 'A leader that is deposed starts no election timer.',
    harms: 'progress',
    edits: [
      [`
    clearInterval(this.heartbeatTimer);
    this.electionTimerReset();`, '    clearInterval(this.heartbeatTimer);'],
    ],
    caughtBy: ['deposed'],
    says: /has not stood for election/,
  },

  // entriesAppended
  'E35-one-after-the-other': {
    mistake: 'Sends to the next follower when the one before it has answered.',
    harms: 'progress',
    edits: [
      [`
    for (const follower of this.followers) {
      if (!this.isWaitingFor(follower)) this.sendTo(follower);
    }`, `
    const [first] = this.followers;
    if (first !== undefined && !this.isWaitingFor(first)) this.sendTo(first);`],
      ['    if (hasMore && !this.isWaitingFor(from)) this.sendTo(from);', `
    if (hasMore && !this.isWaitingFor(from)) this.sendTo(from);
    const next = this.followers[this.followers.indexOf(from) + 1];
    if (next !== undefined && !this.isWaitingFor(next)) this.sendTo(next);`],
      [`
  private onHeartbeat(): void {
    for (const follower of this.followers) {
      if (this.isWaitingFor(follower)) this.server.sendHeartbeat(follower);
      else this.sendTo(follower);
    }`, `
  private onHeartbeat(): void {
    for (const follower of this.followers) this.server.sendHeartbeat(follower);
    this.entriesAppended();`],
    ],
    caughtBy: ['returns', 'read-majority'],
    says: /No (agreement|answer to the read)/,
  },
  'R22-waits-for-the-heartbeat': {
    mistake: 'Sends new entries with the next heartbeat only.',
    harms: 'nothing',
    edits: [
      [`
    for (const follower of this.followers) {
      if (!this.isWaitingFor(follower)) this.sendTo(follower);
    }
`, ''],
    ],
    caughtBy: ['speed'],
    says: /200 commands, one after the other/,
  },
  'R23-waits-for-all': {
    mistake: 'Sends the next entries when all followers have answered.',
    harms: 'progress',
    edits: [
      [`
    for (const follower of this.followers) {
      if (!this.isWaitingFor(follower)) this.sendTo(follower);
    }`, `
    if (this.followers.some(follower => this.isWaitingFor(follower))) return;
    for (const follower of this.followers) this.sendTo(follower);`],
      ['    if (hasMore && !this.isWaitingFor(from)) this.sendTo(from);',
       '    if (hasMore) this.entriesAppended();'],
    ],
    caughtBy: ['late-follower'],
    says: /answers everything 7 s late/,
  },
  floods: {
    mistake: 'Sends everything again for each new command, whether the last request was ' +
      'answered or not.',
    harms: 'progress',
    edits: [
      [`
      if (!this.isWaitingFor(follower)) this.sendTo(follower);
    }`, `
      this.sendTo(follower);
    }`],
    ],
    caughtBy: ['burst', 'count'],
    says: /Too many/,
    golden: true,
  },

  // resultsReceived
  'one-conversation': {
    mistake: 'Remembers one request for all followers together.',
    harms: 'progress',
    edits: [
      ['    const conversation = this.conversations.get(from);',
       '    const conversation = this.conversations.get(\'\');'],
      ['    this.conversations.set(follower, {', '    this.conversations.set(\'\', {'],
      ['    const conversation = this.conversations.get(follower);',
       '    const conversation = this.conversations.get(\'\');'],
    ],
    caughtBy: ['late-follower', 'returns'],
    says: /answers everything 7 s late|No agreement/,
  },
  'any-answer': {
    mistake: 'Takes every answer for the answer to its last request, that of a heartbeat too.',
    harms: 'nothing',
    edits: [
      ['    if (conversation.sentFrom !== nextIndex[from]) conversation.sentFrom = 0;',
       '    conversation.sentFrom = 0;'],
    ],
    caughtBy: ['slow-entries', 'burst'],
    says: /Too many entries/,
    golden: true,
  },
  'never-free': {
    mistake: 'Does not notice that a request was answered: it waits for rpcTimeoutMs each time.',
    harms: 'nothing',
    edits: [
      ['    if (conversation.sentFrom !== nextIndex[from]) conversation.sentFrom = 0;\n', ''],
    ],
    caughtBy: ['speed', 'gathered'],
    says: /one after the other|two round trips/,
  },
  'slow-after-refusal': {
    mistake: 'Only a success frees a follower: after a refusal it waits for rpcTimeoutMs.',
    harms: 'nothing',
    edits: [
      [`
    if (conversation.sentFrom !== nextIndex[from]) conversation.sentFrom = 0;
    const hasMore`, `
    if (conversation.sentFrom < (nextIndex[from] ?? 0)) conversation.sentFrom = 0;
    const hasMore`],
      ['    const sentFrom = firstIndex <= log.lastIndex ? firstIndex : 0;',
       '    const sentFrom = firstIndex;'],
    ],
    caughtBy: ['catch-up'],
    says: /that S3 lacked/,
    golden: true,
  },
  'answers-to-all': {
    mistake: 'Sends to every follower whenever one of them answers.',
    harms: 'nothing',
    edits: [
      ['    if (hasMore && !this.isWaitingFor(from)) this.sendTo(from);',
       '    if (hasMore) for (const follower of this.followers) this.sendTo(follower);'],
    ],
    caughtBy: ['burst', 'slow-entries'],
    says: /Too many entries/,
  },
  'leaves-the-rest': {
    mistake: 'An answer frees the follower, but what has gathered waits for the next heartbeat.',
    harms: 'nothing',
    edits: [
      ['    if (hasMore && !this.isWaitingFor(from)) this.sendTo(from);',
       '    if (hasMore && conversation.sentAtMs === 0) this.sendTo(from);'],
    ],
    caughtBy: ['gathered', 'catch-up'],
    says: /two round trips|that S3 lacked/,
  },

  // askAgain
  'asks-for-every-election': {
    mistake: 'Goes on asking for the votes of elections that are over: the questions pile up.',
    harms: 'progress',
    edits: [
      [`
      const {role, currentTerm} = this.server.state;
      if (role !== 'candidate' || currentTerm !== term) return;`, `
      const {role} = this.server.state;
      if (role !== 'candidate') return;`],
      ['    this.askAgain(this.server.state.currentTerm);', '    this.askAgain();'],
      ['  private askAgain(term: number): void {', '  private askAgain(): void {'],
      ['      this.askAgain(term);', '      this.askAgain();'],
    ],
    caughtBy: ['lone-candidate'],
    says: /Too many requests/,
  },
  'asks-without-rest': {
    mistake: 'Asks for votes every 5 ms.',
    harms: 'nothing',
    edits: [['    }, this.server.settings.rpcTimeoutMs);', '    }, 5);']],
    caughtBy: ['lone-candidate'],
    says: /Too many requests/,
  },

  // onHeartbeat
  'heartbeats-to-one': {
    mistake: 'Sends its heartbeats to the first follower only.',
    harms: 'progress',
    edits: [
      [`
  private onHeartbeat(): void {
    for (const follower of this.followers) {`, `
  private onHeartbeat(): void {
    for (const follower of this.followers.slice(0, 1)) {`],
    ],
    caughtBy: ['calm', 'initial-election'],
    says: /^S\d heard nothing from its leader S\d for \d+ms, .* — a leader must send each/,
    golden: true,
  },
  'again-with-every-heartbeat': {
    mistake: 'Sends everything that is unanswered again with every heartbeat.',
    harms: 'nothing',
    edits: [
      [`
      if (this.isWaitingFor(follower)) this.server.sendHeartbeat(follower);
      else this.sendTo(follower);
    }
  }`, `
      this.sendTo(follower);
    }
  }`],
    ],
    caughtBy: ['late-follower'],
    says: /Too many entries/,
  },
  'no-heartbeat-while-waiting': {
    mistake: 'Sends no heartbeat to a follower whose results it waits for.',
    harms: 'progress',
    edits: [
      [`
      if (this.isWaitingFor(follower)) this.server.sendHeartbeat(follower);
      else this.sendTo(follower);
    }
  }`, `
      if (!this.isWaitingFor(follower)) this.sendTo(follower);
    }
  }`],
    ],
    caughtBy: ['never-silent'],
    says: /sent S\d nothing for \d+ms/,
  },

  // isWaitingFor
  'never-again': {
    mistake: 'Waits for ever for the answer to a request that got lost.',
    harms: 'progress',
    edits: [
      ['    return Date.now() - conversation.sentAtMs < this.server.settings.rpcTimeoutMs;',
       '    return true;'],
    ],
    caughtBy: ['lost', 'settings-1'],
    says: /No entry at index \d+ applied by/,
  },
  'own-rpc-timeout': {
    mistake: 'Waits 200 ms for results, whatever the settings say.',
    harms: 'nothing',
    edits: [
      ['    return Date.now() - conversation.sentAtMs < this.server.settings.rpcTimeoutMs;',
       '    return Date.now() - conversation.sentAtMs < 200;'],
    ],
    caughtBy: ['settings-1'],
    says: /was lost the first time it was sent/,
  },
  'rpc-timeout-by-heartbeats': {
    mistake: 'Waits for results for four heartbeat intervals, whatever rpcTimeoutMs says.',
    harms: 'nothing',
    edits: [
      ['return Date.now() - conversation.sentAtMs < this.server.settings.rpcTimeoutMs;',
       'return Date.now() - conversation.sentAtMs < 4 * this.server.settings.heartbeatIntervalMs;'],
    ],
    caughtBy: ['other-settings-1', 'settings-4'],
    says: /a command that was lost the first time it was sent/,
  },

  // followers
  'talks-to-itself': {
    mistake: 'A leader sends AppendEntries to itself as well.',
    harms: 'progress',
    edits: [
      ['    return servers.filter(server => server !== self);',
       '    return servers.filter(server => server !== \'\' || self !== \'\');'],
    ],
    caughtBy: ['initial-election', 'count'],
    says: /sent AppendEntries to itself/,
  },
  'leaves-one-behind': {
    mistake: 'Lets a command wait for the next heartbeat if it is the only one that gathered.',
    harms: 'nothing',
    edits: [
      ['(nextIndex[from] ?? 0) <= log.lastIndex;', '(nextIndex[from] ?? 0) < log.lastIndex;'],
    ],
    caughtBy: ['gathered'],
    says: /one command that came during a request/,
    golden: true,
  },
});
