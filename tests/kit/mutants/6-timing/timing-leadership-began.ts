/** Mistakes in leadershipBegan of timing.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(6, 'timing.ts', {
  'heartbeats-pile-up': {
    mistake: 'Never stops its heartbeats: each time it leads, there are more of them.',
    harms: 'progress',
    edits: [
      [`
    clearTimeout(this.electionTimer);
    clearInterval(this.heartbeatTimer);
    this.conversations.clear();`, `
    clearTimeout(this.electionTimer);
    this.conversations.clear();`],
      [`
  leadershipEnded(): void {
    clearInterval(this.heartbeatTimer);`, '  leadershipEnded(): void {'],
    ],
    caughtBy: ['leads-again'],
    says: /Too many requests: \d+, at most 60/,
    golden: true,
  },
  'stands-as-leader': {
    mistake: 'Gives up its leadership when its old election timer runs out.',
    harms: 'progress',
    edits: [
      ['import type {ServerId, TimedServer, TimingRules} from \'#raft\';', `
import type {ServerId, TimedServer, TimingRules} from '#raft';
import {becomeCandidate} from '#solution/election';`],
      [`
    clearTimeout(this.electionTimer);
    clearInterval(this.heartbeatTimer);
    this.conversations.clear();`, `
    clearInterval(this.heartbeatTimer);
    this.conversations.clear();`],
      ['    this.server.startElection();', `
    if (this.server.state.role === 'leader') becomeCandidate(this.server);
    this.server.startElection();`],
    ],
    caughtBy: ['calm', 'initial-election'],
    says: /no server may start an election while/,
  },
  'tells-once': {
    mistake: 'A leader sends AppendEntries when it is elected, and no heartbeats.',
    harms: 'progress',
    edits: [
      [`
    this.heartbeatTimer = setInterval(
      () => this.onHeartbeat(), this.server.settings.heartbeatIntervalMs);
    this.onHeartbeat();`, '    this.onHeartbeat();'],
    ],
    caughtBy: ['calm', 'never-silent'],
    says: /heard nothing from its leader|sent S\d nothing/,
  },
  'E33-waits-for-the-first-interval': {
    mistake: 'A new leader sends its first heartbeat after one interval.',
    harms: 'nothing',
    edits: [
      [`
      () => this.onHeartbeat(), this.server.settings.heartbeatIntervalMs);
    this.onHeartbeat();`,
       '      () => this.onHeartbeat(), this.server.settings.heartbeatIntervalMs);'],
    ],
    caughtBy: ['at-once'],
    says: /waited 50ms to tell/,
  },
  'R21-heartbeats-every-20-ms': {
    mistake: 'Sends heartbeats every 20 ms.',
    harms: 'nothing',
    edits: [
      ['      () => this.onHeartbeat(), this.server.settings.heartbeatIntervalMs);',
       '      () => this.onHeartbeat(), 20);'],
    ],
    caughtBy: ['idle', 'count'],
    says: /Too many requests/,
  },
  'heartbeats-every-t': {
    mistake: 'Sends heartbeats as seldom as elections happen.',
    harms: 'progress',
    edits: [
      ['      () => this.onHeartbeat(), this.server.settings.heartbeatIntervalMs);',
       '      () => this.onHeartbeat(), 0.9 * this.server.settings.electionTimeoutMs);'],
    ],
    caughtBy: ['never-silent'],
    says: /sent S\d nothing for \d+ms/,
  },
  'heartbeats-half-as-often': {
    mistake: 'Sends heartbeats every other interval.',
    harms: 'nothing',
    edits: [
      ['      () => this.onHeartbeat(), this.server.settings.heartbeatIntervalMs);',
       '      () => this.onHeartbeat(), 2 * this.server.settings.heartbeatIntervalMs);'],
    ],
    caughtBy: ['never-silent', 'settings-2'],
    says: /sent S\d nothing for \d+ms/,
  },
  'heartbeats-and-nothing-else': {
    mistake: 'In step 3, sends with sendHeartbeat, so no request ever carries entries.',
    harms: 'progress',
    edits: [['    this.server.sendAppendEntries(follower);',
      '    this.server.sendHeartbeat(follower);']],
    caughtBy: ['basic-agree'],
    says: /^No agreement on 100/,
  },
  'own-heartbeat-interval': {
    mistake: 'Uses 50 ms for heartbeats, whatever the settings say.',
    harms: 'progress',
    edits: [
      ['      () => this.onHeartbeat(), this.server.settings.heartbeatIntervalMs);',
       '      () => this.onHeartbeat(), 50);'],
    ],
    caughtBy: ['settings-1', 'settings-2'],
    says: /nothing for|Too many requests/,
  },
});
