/** Mistakes in electionTimerReset of timing.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(6, 'timing.ts', {
  'looks-when-it-wakes': {
    mistake: 'Sleeps for a timeout, and stands if nothing was heard meanwhile.',
    harms: 'progress',
    edits: [
      [`
    clearTimeout(this.electionTimer);
    const {electionTimeoutMs} = this.server.settings;`, `
    this.heard = true;
    if (this.sleeps) return;
    this.sleeps = true;
    this.heard = false;
    const {electionTimeoutMs} = this.server.settings;`],
      ['setTimeout(() => this.onElectionTimeout(), timeoutMs);', `setTimeout(() => {
      this.sleeps = false;
      if (this.heard) this.electionTimerReset();
      else this.onElectionTimeout();
    }, timeoutMs);`],
      ['  electionTimerReset(): void {', `  private heard = false;
  private sleeps = false;

  electionTimerReset(): void {`],
    ],
    caughtBy: ['last-heartbeat'],
    says: /^No election started by S1, which hears from nobody, within 1020ms/,
    golden: true,
  },
  'first-timer-counts': {
    mistake: 'Does not restart the election timer while it runs.',
    harms: 'progress',
    edits: [
      [`
    clearTimeout(this.electionTimer);
    const {electionTimeoutMs}`, `
    if (this.electionTimer !== undefined) return;
    const {electionTimeoutMs}`],
      ['    this.server.startElection();', `
    this.electionTimer = undefined;
    this.server.startElection();
    this.electionTimerReset();`],
    ],
    caughtBy: ['timer-1', 'timer-5'],
    says: /that must reset its election timer/,
  },
  'timeout-from-the-interval': {
    mistake: 'Draws its election timeout from heartbeatIntervalMs.',
    harms: 'progress',
    edits: [['    const {electionTimeoutMs} = this.server.settings;',
      '    const electionTimeoutMs = this.server.settings.heartbeatIntervalMs;']],
    caughtBy: ['timer-1'],
    says: /that must reset its election timer/,
    hint: /^The first timeout was too short too/,
  },
  'old-timer-runs-on': {
    mistake: 'Starts a new election timer and lets the old one run on.',
    harms: 'progress',
    edits: [
      [`
    clearTimeout(this.electionTimer);
    const {electionTimeoutMs}`, '    const {electionTimeoutMs}'],
    ],
    caughtBy: ['timer-1', 'timer-5', 'calm', 'restart'],
    says: /that must reset its election timer|no server may start|32 timers .*timing\.ts:\d+/,
    golden: true,
  },
  'only-for-leaders': {
    mistake: 'Restarts the timer only if it knows a leader: a vote does not count.',
    harms: 'progress',
    edits: [
      [`
    clearTimeout(this.electionTimer);
    const {electionTimeoutMs}`, `
    if (this.electionTimer !== undefined && this.server.state.role === 'follower' &&
      this.server.state.leaderId === null) return;
    clearTimeout(this.electionTimer);
    const {electionTimeoutMs}`],
    ],
    caughtBy: ['timer-5', 'timer-6'],
    says: /grants a vote/,
  },
  'stands-once': {
    mistake: 'A candidate starts no timer: it does not stand again.',
    harms: 'progress',
    edits: [
      [`
    clearTimeout(this.electionTimer);
    const {electionTimeoutMs}`, `
    clearTimeout(this.electionTimer);
    if (this.server.state.role === 'candidate') return;
    const {electionTimeoutMs}`],
    ],
    caughtBy: ['drawn-anew', 're-election'],
    says: /has not stood for election|No leader among/,
  },
  'own-T': {
    mistake: 'Uses 500 ms for T, whatever the settings say.',
    harms: 'progress',
    edits: [
      ['    const {electionTimeoutMs} = this.server.settings;',
       '    const electionTimeoutMs = 500;'],
    ],
    caughtBy: ['settings-1', 'settings-2'],
    says: /after it started/,
  },
  'E27-fixed-timeout': {
    mistake: 'Waits for T before every election, no more and no less.',
    harms: 'progress',
    edits: [
      [`
    const timeoutMs = electionTimeoutMs + Math.floor(Math.random() * (electionTimeoutMs + 1));`,
       '    const timeoutMs = electionTimeoutMs;'],
    ],
    caughtBy: ['initial-election', 'drawn-anew', 'many-elections'],
    says: /No leader among|a new timeout each time/,
    golden: true,
  },
  'E28-shorter-than-a-heartbeat': {
    mistake: 'Draws election timeouts from 0 to T.',
    harms: 'progress',
    edits: [
      [`
    const timeoutMs = electionTimeoutMs + Math.floor(Math.random() * (electionTimeoutMs + 1));`,
       '    const timeoutMs = Math.floor(Math.random() * electionTimeoutMs);'],
    ],
    caughtBy: ['first-timeout', 'calm', 'timer-1'],
    says: /stood for election/,
  },
  'E29-too-long': {
    mistake: 'Waits twelve times as long as it may before it stands.',
    harms: 'progress',
    edits: [
      [`
    const timeoutMs = electionTimeoutMs + Math.floor(Math.random() * (electionTimeoutMs + 1));`,
       '    const timeoutMs = 12 * electionTimeoutMs * (1 + Math.random());'],
    ],
    caughtBy: ['first-timeout', 'initial-election', 're-election'],
    says: /No leader among|has not stood for election/,
  },
  'hardly-random': {
    mistake: 'Draws election timeouts from T and a few milliseconds more.',
    harms: 'progress',
    edits: [
      [`
    const timeoutMs = electionTimeoutMs + Math.floor(Math.random() * (electionTimeoutMs + 1));`,
       '    const timeoutMs = electionTimeoutMs + Math.floor(Math.random() * 10);'],
    ],
    caughtBy: ['drawn-anew'],
    says: /give or take \d+ms/,
    hint: /scale it to the whole range/,
  },
  'timeout-by-name': {
    mistake: 'Every server has an election timeout of its own, always the same.',
    harms: 'progress',
    edits: [
      [`
    const timeoutMs = electionTimeoutMs + Math.floor(Math.random() * (electionTimeoutMs + 1));`,
       `
    const place = this.server.servers.indexOf(this.server.self);
    const timeoutMs = electionTimeoutMs * (1 + (place + 1) / this.server.servers.length);`],
    ],
    caughtBy: ['drawn-anew'],
    says: /a new timeout each time/,
    hint: /keep the timeout in a field, or compute it from the server's name/,
  },
  'up-to-three-times-T': {
    mistake: 'Draws election timeouts from T to 3T.',
    harms: 'progress',
    edits: [
      [`
    const timeoutMs = electionTimeoutMs + Math.floor(Math.random() * (electionTimeoutMs + 1));`,
       `
    const timeoutMs = electionTimeoutMs + Math.floor(2 * Math.random() * electionTimeoutMs);`],
    ],
    caughtBy: ['first-timeout', 'drawn-anew', 'restart'],
    says: /nobody must start an election after 500 to 1000ms/,
  },
  'leaves-old-tickers': {
    mistake: 'Starts a ticker at each reset, and never ends the one before.',
    harms: 'progress',
    edits: [
      ['  private electionTimer: ReturnType<typeof setTimeout> | undefined;', `
  private electionTimer: ReturnType<typeof setTimeout> | undefined;
  private dueMs = 0;`],
      [`
    clearTimeout(this.electionTimer);
    const {electionTimeoutMs} = this.server.settings;`,
       '    const {electionTimeoutMs} = this.server.settings;'],
      ['    this.electionTimer = setTimeout(() => this.onElectionTimeout(), timeoutMs);', `
    const dueMs = Date.now() + timeoutMs;
    this.dueMs = dueMs;
    this.electionTimer = setInterval(() => {
      if (this.dueMs === dueMs && Date.now() >= dueMs) this.onElectionTimeout();
    }, 10);`],
    ],
    caughtBy: ['no-old-tickers'],
    says: /Too many timers fired: \d+, at most \d+ allowed for 10 heartbeats that follow 200/,
    golden: true,
  },
  'cuts-draws-off': {
    mistake: 'Draws from 0 to 2T and waits T at least, so that half of all draws are equal.',
    harms: 'nothing',
    edits: [
      [`
    const timeoutMs = electionTimeoutMs + Math.floor(Math.random() * (electionTimeoutMs + 1));`, `
    const timeoutMs = Math.max(electionTimeoutMs,
      Math.floor(2 * Math.random() * electionTimeoutMs));`],
    ],
    caughtBy: ['spread'],
    says: /election timeouts lasted \d+ to \d+ms/,
    golden: true,
  },
});
