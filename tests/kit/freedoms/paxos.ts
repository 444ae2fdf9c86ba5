/**
 * Freedoms of lab 9: what a server says again, when it gives up, and what it writes down.
 *
 * Read next: mapreduce.ts.
 */
import type {Freedom} from './freedom';

const FILE = 'paxos/paxos.ts';
const COMMENTS = 'skeleton/paxos/paxos.ts';

/** Stands in both functions of the acceptor. */
const REFUSES = '  if (ballot < state.promised) return {type: \'Refused\', ballot, ' +
  'promised: state.promised};\n';

export const freedoms: readonly Freedom[] = [
  {
    id: 'gives-up-at-a-refusal', change: 'a proposer gives its ballot up at the first refusal',
    edits: {[FILE]: [
      ['  refusedFor: Ballot;', '  refusedFor: Ballot;\n  hasGivenUp?: boolean;'],
      ['{ballot, promises: {}, value: null, accepts: {}}',
        '{ballot, promises: {}, value: null, accepts: {}, hasGivenUp: false}'],
      ['  if (ballot !== state.ballot || state.value !== null) return undefined;',
        '  if (ballot !== state.ballot || state.value !== null || state.hasGivenUp === true) {\n' +
        '    return undefined;\n  }'],
      ['(server: PaxosServer, {promised}: Refused): void {',
        '(server: PaxosServer, {ballot, promised}: Refused): void {\n' +
        '  if (ballot === server.state.ballot) server.state.hasGivenUp = true;'],
    ]},
    allowedBy: {
      page: 'labs/9-paxos/README.md',
      says: 'A proposer that is refused may go on with its ballot, or give it up',
    },
  },
  {
    id: 'repeats-accepted', change: 'an acceptor repeats what it has accepted, after any promise',
    edits: {[FILE]: [[
      `${REFUSES}  if (state.accepted`,
      '  if (state.accepted?.ballot === ballot) return {type: \'Accepted\', ballot};\n' +
      `${REFUSES}  if (state.accepted`,
    ]]},
    allowedBy: {page: COMMENTS, says: 'Say again that it is accepted.'},
  },
  {
    id: 'refuses-a-second-prepare', change: 'an acceptor promises each ballot once',
    edits: {[FILE]: [[
      `${REFUSES}  promise(server, ballot);\n`,
      `${REFUSES.replace('<', '<=')}  promise(server, ballot);\n`,
    ]]},
    allowedBy: {page: COMMENTS, says: 'The second time, promise again or refuse, as you like.'},
  },
  {
    id: 'learn-again', change: 'a proposer tells what is chosen whenever one more has accepted it',
    edits: {[FILE]: [[' || state.learned !== null) return undefined;', ') return undefined;']]},
    allowedBy: {page: COMMENTS, says: 'return the Learn again or undefined, as you like.'},
  },
  {
    id: 'heeds-first-refusal', change: 'a proposer notes only the first refusal of each ballot',
    edits: {[FILE]: [[
      '  server.state.refusedFor = Math.max(',
      '  if (server.state.refusedFor > server.state.ballot) return;\n' +
      '  server.state.refusedFor = Math.max(',
    ]]},
  },
  {
    id: 'leaves-out-numbers', change: 'a ballot is three rounds later than it needs to be',
    edits: {[FILE]: [[
      '  while (ballot <= latest) ballot += servers.length;',
      '  while (ballot <= latest + 3 * servers.length) ballot += servers.length;',
    ]]},
  },
  {
    id: 'remembers-all', change: 'a server writes down what it has learned, and what it wants',
    edits: {[FILE]: [
      ['disk.append({promised: ballot, accepted: state.accepted});',
        'const {accepted, learned, wanted} = state;\n' +
        '  disk.append({promised: ballot, accepted, learned, wanted});'],
      ['  server.state.learned = value;\n',
        '  server.state.learned = value;\n  promise(server, server.state.promised);\n'],
    ]},
    allowedBy: {page: COMMENTS, says: 'It holds as many fields of the state as you like.'},
  },
];
