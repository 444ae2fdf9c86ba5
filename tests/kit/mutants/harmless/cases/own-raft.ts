/** Harmless variants of lab 12. */
import {ALWAYS} from '../conditions';
import type {Cases} from '../variants';

const PLACE = {units: ['12'], file: 'own-raft/raft.ts'};
const IS_LATER = 'message.term > this.durable.currentTerm';

export const cases: Cases = {
  handlers: {
    receive: {
      ...PLACE, before: `    if (${IS_LATER}) this.enterTerm`,
      omissions: {drops: 'return;'},
      conditions: {
        'a later term without an election': `${IS_LATER} && message.type !== "RequestVote"`,
        'a later term as leader': `${IS_LATER} && this.role.name === "leader"`,
        'an earlier term': 'message.term < this.durable.currentTerm',
        'a heartbeat': 'message.type === "AppendEntries" && message.entries.length === 0',
        'a snapshot': 'message.type === "InstallSnapshot"',
        'a refusal': 'message.type === "Refused"',
        'a rival': 'message.type === "RequestVote" && this.role.name !== "follower"',
      },
    },
    start: {
      ...PLACE, before: '    this.appendAndReplicate(command);\n',
      omissions: {refuses: 'return null;'},
      conditions: {'while an entry is open': 'this.commitIndex < this.durable.lastIndex'},
    },
    snapshot: {
      ...PLACE, before: '    durable.compact({lastIncludedIndex: index,',
      omissions: {'does nothing': 'return;'},
      conditions: {...ALWAYS, 'unless leader': 'this.role.name !== "leader"'},
    },
  },
  slips: {},
  samples: [],
};
