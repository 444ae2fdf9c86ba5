/** Mistakes in the acceptor of paxos/paxos.ts. */
import {mutantsOf} from '../mutants-of';

const SAVE = '  disk.append({promised: ballot, accepted: state.accepted});\n  disk.sync();';

export const mutants = mutantsOf(9, 'paxos/paxos.ts', {
  'P-promises-anything': {
    mistake: 'takes part in every ballot, however early',
    harms: 'data',
    edits: [['  const {state} = server;\n' +
             '  if (ballot < state.promised) return {type: \'Refused\', ballot, promised: ' +
             'state.promised};\n  promise(server, ballot);',
             '  const {state} = server;\n  promise(server, ballot);']],
    caughtBy: ['prepare-3', 'late-ballot'],
    says: /takes part in ballot \d — it had promised/,
  },
  'P-accepts-anything': {
    mistake: 'accepts in an earlier ballot than it has promised',
    harms: 'data',
    edits: [['  const {state} = server;\n' +
             '  if (ballot < state.promised) return {type: \'Refused\', ballot, promised: ' +
             'state.promised};\n  if (state.accepted?.ballot',
             '  const {state} = server;\n  if (state.accepted?.ballot']],
    caughtBy: ['accept-3', 'duel'],
    says: /accepts the value of ballot \d — it had promised/,
    golden: true,
  },
  'P-accepts-only-the-promised': {
    mistake: 'accepts only in the very ballot that it has promised itself to',
    harms: 'nothing',
    edits: [['promised: state.promised};\n  if (state.accepted?.ballot',
             'promised: state.promised};\n' +
             '  if (ballot > state.promised) {\n' +
             '    return {type: \'Refused\', ballot, promised: ballot};\n  }\n' +
             '  if (state.accepted?.ballot']],
    caughtBy: ['accept-2'],
    says: /handleAccept .*: only a promise to a later ballot than 3 is a reason to refuse/,
  },
  'P-accept-is-no-promise': {
    mistake: 'lets an earlier proposal replace a later one, because to accept is no promise to it',
    harms: 'data',
    edits: [['    promise(server, ballot);\n  }',
             '    promise(server, state.promised);\n  }']],
    caughtBy: ['prepare-6', 'prepare-7', 'accept-6'],
    says: /(accepts the value of|takes part in) ballot 3 — it had promised .* before ballot 9/,
  },
  'P-keeps-the-later-value': {
    mistake: 'says that it accepts an earlier proposal, and keeps the later one',
    harms: 'data',
    edits: [['  if (ballot < state.promised) return {type: \'Refused\', ballot, promised: ' +
             'state.promised};\n  if (state.accepted?.ballot !== ballot) {',
             '  if (ballot > (state.accepted?.ballot ?? 0)) {']],
    caughtBy: ['prepare-6', 'accept-6'],
    says: /accepts the value of ballot 3 — it had promised .* before ballot 9/,
  },
  'P-refuses-its-own-ballot': {
    mistake: 'refuses the value of the very ballot that it has promised itself to',
    harms: 'progress',
    edits: [['promised: state.promised};\n  if (state.accepted?.ballot',
             'promised: state.promised};\n' +
             '  if (ballot === state.promised) {\n' +
             '    return {type: \'Refused\', ballot, promised: ballot};\n  }\n' +
             '  if (state.accepted?.ballot']],
    caughtBy: ['accept-1', 'prepare-4'],
    says: /handleAccept .*: only a promise to a later ballot than \d+ is a reason to refuse/,
  },
  'P-refuses-later-ballots': {
    mistake: 'takes part in earlier ballots only, because it compares the wrong way round',
    harms: 'data',
    edits: [['  const {state} = server;\n' +
             '  if (ballot < state.promised) return {type: \'Refused\', ballot, promised: ' +
             'state.promised};\n  promise(server, ballot);',
             '  const {state} = server;\n' +
             '  if (state.promised > 0 && ballot > state.promised) {\n' +
             '    return {type: \'Refused\', ballot, promised: state.promised};\n  }\n' +
             '  promise(server, ballot);']],
    caughtBy: ['prepare-2'],
    says: /handlePrepare .*: a promise to an earlier ballot than 3 is no reason to refuse/,
  },
  'P-saves-no-promise-with-a-value': {
    mistake: 'writes down what it accepts without the promise that comes with it',
    harms: 'data',
    edits: [['    promise(server, ballot);\n  }',
             '    state.promised = ballot;\n' +
             '    server.disk.append({accepted: state.accepted});\n    server.disk.sync();\n  }'],
            ['  Object.assign(server.state, records.at(-1));',
             '  Object.assign(server.state, ...records);']],
    caughtBy: ['remembers-both'],
    says: /accepts the value of ballot 4 — it had promised not to take part .* before ballot 9/,
  },
  'P-keeps-the-first-value': {
    mistake: 'keeps the first value that it has accepted',
    harms: 'data',
    edits: [['if (state.accepted?.ballot !== ballot) {', 'if (state.accepted === null) {']],
    caughtBy: ['prepare-5'],
    says: /says that it has accepted "milk" in ballot 2 — it has accepted "water" in ballot 3/,
  },
  'P-tells-nothing': {
    mistake: 'promises without telling what it has accepted',
    harms: 'data',
    edits: [['return {type: \'Promised\', ballot, accepted: state.accepted};',
             'return {type: \'Promised\', ballot, accepted: null};']],
    caughtBy: ['prepare-4', 'half-accepted', 'remembers-value'],
    says: /says that it has accepted nothing — it has accepted/,
    golden: true,
  },
  'P-writes-nothing': {
    mistake: 'has nothing on its disk',
    harms: 'data',
    edits: [[SAVE, '  void disk;']],
    caughtBy: ['remembers-promise', 'remembers-value', 'new-number'],
    says: /it had promised|says that it has accepted nothing|a second time/,
    golden: true,
  },
  'P-never-syncs': {
    mistake: 'appends, and does not sync',
    harms: 'data',
    edits: [['  disk.sync();', '']],
    caughtBy: ['remembers-promise', 'any-crash'],
    says: /it had promised|says that it has accepted nothing/,
  },
  'P-saves-values-only': {
    mistake: 'writes down what it accepts, and not what it promises',
    harms: 'data',
    edits: [['  promise(server, ballot);\n  return {type: \'Promised\'',
             '  state.promised = ballot;\n  return {type: \'Promised\'']],
    caughtBy: ['remembers-promise', 'new-number'],
    says: /it had promised|a second time/,
  },
  'P-saves-promises-only': {
    mistake: 'writes down what it promises, and not what it accepts',
    harms: 'data',
    edits: [[SAVE, '  disk.append({promised: ballot});\n  disk.sync();']],
    caughtBy: ['remembers-value'],
    says: /says that it has accepted nothing — it has accepted "tea" in ballot 1/,
  },
  'P-last-record-holds-half': {
    mistake: 'writes promises without the accepted value, and restores the last record alone',
    harms: 'data',
    edits: [['  promise(server, ballot);\n  return {type: \'Promised\'',
             '  state.promised = ballot;\n  server.disk.append({promised: ballot});\n' +
             '  server.disk.sync();\n  return {type: \'Promised\'']],
    caughtBy: ['two-crashes'],
    says: /says that it has accepted nothing — it has accepted "milk" in ballot 2/,
  },
  'P-restores-the-first-record': {
    mistake: 'restores what it wrote first',
    harms: 'data',
    edits: [['records.at(-1)', 'records[0]']],
    caughtBy: ['remembers-promise', 'remembers-value'],
    says: /it had promised|says that it has accepted nothing/,
  },
});
