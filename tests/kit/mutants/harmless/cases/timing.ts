/** Harmless variants of lab 6. */
import {ALWAYS} from '../conditions';
import type {Cases} from '../variants';

export const cases: Cases = {
  handlers: {
    onElectionTimeout: {
      units: ['6'], file: 'timing.ts', before: '    this.server.startElection();\n',
      omissions: {waits: 'return;'},
      conditions: {
        ...ALWAYS,
        'as candidate': 'this.server.state.role === "candidate"',
        'with entries': 'this.server.state.log.lastIndex > 0',
      },
    },
    sendTo: {
      units: ['6'], file: 'timing.ts', before: '    const sentFrom = firstIndex <=',
      omissions: {drops: 'return;'},
      conditions: {
        ...ALWAYS,
        'a heartbeat': 'firstIndex > log.lastIndex',
        'entries': 'firstIndex <= log.lastIndex',
        'for one follower': 'follower === this.followers[0]',
      },
    },
    read: {
      units: ['6'], file: 'reads.ts', before: '    const index = Math.max(state.commitIndex,',
      omissions: {
        refuses: 'return Promise.resolve(false);',
        'stays silent': 'return new Promise(() => {});',
      },
      conditions: {
        ...ALWAYS,
        'in a new term': 'state.commitIndex < this.firstIndexOfTerm',
        'during a round': 'this.confirming.length > 0',
      },
    },
    roundAnswered: {
      units: ['6'], file: 'reads.ts', before: '    this.answered.set(from,',
      omissions: {drops: 'return;'},
      conditions: {...ALWAYS, 'a second answer': 'this.answered.has(from)'},
    },
    'handleAppendEntries of lab 6': {
      units: ['6'], file: 'replication.ts', before: '  observeTerm(server, term);\n',
      omissions: {drops: 'return undefined;'},
      conditions: {
        'as leader': 'state.role === "leader"',
        'for a heartbeat': 'entries.length === 0',
      },
    },
    'handleRequestVote of lab 6': {
      units: ['6'], file: 'election.ts', before: '  observeTerm(server, term);\n',
      omissions: {drops: 'return undefined;'},
      conditions: {'as leader': 'state.role === "leader"'},
    },
  },
  slips: {
    'a leader sends no periodic heartbeats': {
      units: ['6'], file: 'timing.ts',
      edits: [['() => this.onHeartbeat(), this', '() => undefined, this']],
    },
    'new entries wait for a heartbeat': {
      units: ['6'], file: 'timing.ts',
      edits: [['      if (!this.isWaitingFor(follower)) this.sendTo(follower);\n', '']],
    },
    'a deposed leader never stands again': {
      units: ['6'], file: 'timing.ts',
      edits: [['Timer);\n    this.electionTimerReset();\n', 'Timer);\n']],
    },
    'a deposed leader leaves its reads waiting': {
      units: ['6'], file: 'reads.ts',
      edits: [['    for (const {allow} of waiting) allow(false);\n', '']],
    },
  },
  samples: [
    {
      variant: 'a leader sends no periodic heartbeats',
      unit: '6', test: 're-election', wasMarkedBy: 'no-leader-without-a-majority',
      says: /is still leader of term \d+, though/,
    },
    {
      variant: 'a leader sends no periodic heartbeats',
      unit: '6', test: 'basic-agree', wasMarkedBy: 'commands-follow-each-other',
      says: /^The command \d+ took index/,
    },
    {
      variant: 'a leader sends no periodic heartbeats',
      unit: '6', test: 'read-follower', wasMarkedBy: 'only-leaders-allow-reads',
      says: /was elected in term \d+, and allowed a read/,
    },
  ],
};
