/**
 * The rules that labs 7c and 7d add: the service and its runtime.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import {userOf} from '../../world/lab-failure';
import type {RuleCase, RuleRows} from '../row';

const ANSWERED = {
  source: '§8',
  text: 'A client waits until it gets an outcome. A server answers each request that waits for ' +
    'an entry, or refuses it, so that the client can try again.',
};
const OWN_ID = 'Does the clientId have a random part, which you draw once in the constructor?';
const DECIDING_ON_SNAPSHOTS = [userOf('kv-server', 'snapshotBytes'), 'kv-server.apply'];
const ACCEPTING = [userOf('transport', 'onBytes'), 'transport.constructor'];
const OUTCOME_OF_SET: readonly RuleCase[] = [
  {
    form: /^set\b/, harm: 'nothing',
    when: 'it concerns the outcome of a set, which no client reads',
  },
];

export const SERVICE_RULES = {
  'answers-with-a-fitting-outcome': {
    harm: 'data', isDamage: true, functions: ['kv-store.apply', 'kv-store.outcomeOf'],
    hint: 'Which entry did this outcome come from? Does apply compare the term as well as the ' +
      'index before it answers a waiting request?',
    cases: OUTCOME_OF_SET,
  },
  'appends-once': {harm: 'data', isDamage: true, causes: ['outcome']},
  'client-asks-again': {
    harm: 'progress', causes: ['request'],
    functions: [userOf('kv-client', 'requestTimeoutMs'), 'kv-client.receive'],
    hint: 'Does every request set a timer for side.requestTimeoutMs, and does an answer stop it? ' +
      'When it fires, does the client move on to the next server, and start over after the last ' +
      'one?',
  },
  'client-does-not-flood': {
    harm: 'progress', functions: [userOf('kv-client', 'leaderHint')],
    hint: 'Does the client pause after a refusal that names nobody? Does it also pause when ' +
      'servers keep pointing to each other? Does the next request wait until the pause is over?',
  },
  'client-follows-each-hint': {harm: 'nothing', functions: [userOf('kv-client', 'leaderHint')]},
  'client-gets-an-answer': {
    harm: 'progress', causes: ['entry', 'request'],
    functions: ['kv-client.receive', userOf('kv-client', 'requestTimeoutMs')],
    why: ANSWERED,
    hint: 'Does the client keep asking until it reaches the leader? Does it move on to the next ' +
      'server after a timeout or a refusal?',
  },
  'client-id-for-each-life': {harm: 'data', functions: ['kv-client.constructor'], hint: OWN_ID},
  'client-reads-add-no-entries': {
    harm: 'nothing', functions: ['kv-server.handleRequest'],
    hint: 'Does handleRequest use raft.read() for a get, instead of raft.submit? Does it return ' +
      'before it gets to the code for writes?',
  },
  'client-repeats-its-question': {
    harm: 'data', functions: ['kv-client.receive'],
    hint: 'Does the serial go up by one for each new operation, and stay the same for every retry?',
    cases: [
      {
        form: /^(?:server |skips$)/, harm: 'nothing',
        when: 'the client only asks another server, or skips a serial',
      },
      {
        form: /^server/,
        hint: 'If a refusal has a leaderHint, does the client ask that server next, and at once? ' +
          'Does the client remember which server each request went to?',
      },
      {
        form: /^operation/,
        hint: 'Compare the operation that your method builds with its arguments. Which field ' +
          'differs?',
      },
      {form: /^clientId/, hint: 'Do you choose the clientId once, in the constructor?'},
    ],
  },
  'client-stays-with-the-leader': {
    harm: 'nothing',
    functions: ['kv-client.receive', userOf('kv-client', 'new Promise')],
    hint: 'After an answer, does the client remember which server gave it, and send the next ' +
      'operation only to that server? Does anything reset that choice when a new operation starts?',
  },
  'client-stays-with-who-answered': {harm: 'nothing'},
  'each-request-times-out': {harm: 'progress'},
  'history-too-long-to-judge': {harm: 'nothing'},
  'late-answers-count': {
    harm: 'progress', functions: ['kv-client.receive'],
    hint: 'Does receive accept an outcome with the right serial from any server, or only from ' +
      'the one that was asked last?',
  },
  'linearizable-history': {harm: 'data', isDamage: true, causes: ['outcome']},
  'little-on-the-disk': {
    harm: 'progress', functions: [userOf('kv-server', 'snapshotBytes')],
    hint: 'Does apply check after each entry whether raft.storedBytes is above ' +
      'raft.snapshotBytes, and call raft.takeSnapshot? If it also waits for the disk to outgrow ' +
      'the last snapshot, which two numbers does it compare?',
  },
  'no-snapshot-below-the-limit': {
    harm: 'nothing', functions: [userOf('kv-server', 'snapshotBytes')],
    hint: 'Does apply compare raft.storedBytes with raft.snapshotBytes before it takes a snapshot?',
  },
  'no-snapshot-each-time': {
    harm: 'progress', functions: DECIDING_ON_SNAPSHOTS,
    hint: 'If the state alone is larger than snapshotBytes, is a snapshot always due? Remember ' +
      'JSON.stringify(data).length when you call raft.takeSnapshot. Does the next snapshot wait ' +
      'until storedBytes is twice that size?',
  },
  'one-outcome-of-one-request': {
    harm: 'data', isDamage: true,
    causes: ['outcome'], functions: ['kv-store.apply', 'kv-store.outcomeOf'],
  },
  'operations-have-their-outcome': {
    harm: 'data', isDamage: true, causes: ['outcome'],
    functions: [
      'kv-store.apply', 'kv-store.outcomeOf', 'kv-server.apply', 'kv-server.handleRequest',
      userOf('kv-store', 'expected'),
    ],
    cases: [
      ...OUTCOME_OF_SET,
      {
        situation: 'snapshot',
        functions: [
          'kv-store.snapshot', 'kv-store.restore', 'kv-server.apply', 'kv-server.restore',
        ],
      },
    ],
  },
  'outcome-in-time': {
    harm: 'progress', causes: ['entry', 'request'],
    functions: ['kv-server.apply', 'kv-server.handleRequest'],
    why: ANSWERED,
    hint: 'Does each request that reaches the leader get its own entry and its own answer? Can a ' +
      'request that still waits, or whose entry was overwritten, block a later one?',
  },
  'own-client-id': {harm: 'data', functions: ['kv-client.constructor'], hint: OWN_ID},
  'quick-operations': {
    harm: 'nothing', functions: ['kv-client.receive', 'kv-server.apply'],
    hint: 'Does the client start with the last leader, follow leaderHint at once, and stop its ' +
      'timer when results arrive? Does the server answer in apply, without a timer?',
  },
  'refusals-name-the-leader': {
    harm: 'nothing',
    functions: [userOf('kv-server', 'leaderHint'), 'kv-server.handleRequest'],
    hint: 'Does handleRequest refuse if raft.submit returns null, or raft.read() resolves to ' +
      'false? Does a refusal carry raft.leaderId, or null if that is this server itself?',
    cases: [
      {
        found: /\{"…":true,/, harm: 'data',
        when: 'a server that does not lead answers with an outcome',
      },
    ],
  },
  'service-does-not-do': {
    harm: 'data', isDamage: true,
    functions: ['kv-server.handleRequest', 'kv-server.apply'],
    hint: 'Does your server answer a write only in apply, and only if the entry has the index ' +
      'and the term that raft.submit returned? Does each read wait for its own raft.read(), and ' +
      'refuse if that is false?',
  },
  'service-forgets-old-requests': {harm: 'progress'},
  'service-leaves-other-keys-alone': {
    harm: 'progress', functions: ['kv-store.apply', 'kv-store.outcomeOf'],
  },
  'small-snapshots': {
    harm: 'nothing', functions: ['kv-store.snapshot'],
    hint: 'What does KvStore.snapshot contain besides the values and the last outcome of each ' +
      'client?',
  },
  'snapshots-pay-for-themselves': {
    harm: 'progress', functions: DECIDING_ON_SNAPSHOTS,
    hint: 'raft.storedBytes only changes after the input is over. Does apply notice that it has ' +
      'just taken a snapshot?',
  },
  'two-of-five-decide-nothing': {
    harm: 'data', functions: ['kv-server.handleRequest'],
    hint: 'Does your server answer a write only in apply, and a read only after raft.read() has ' +
      'resolved to true?',
  },
  'cluster-answers-in-time': {harm: 'progress'},
  'driver-fails-once': {harm: 'progress', functions: [userOf('driver', 'failed')]},
  'driver-keeps-silent-without-disk': {harm: 'data', functions: [userOf('driver', 'failed')]},
  'driver-loses-no-input': {
    harm: 'progress',
    functions: ['driver.receive', 'driver.call', userOf('driver', 'step')],
  },
  'driver-one-sync-for-many': {harm: 'nothing'},
  'driver-rings-in-time': {harm: 'progress'},
  'driver-sends-after-the-sync': {harm: 'progress', functions: [userOf('driver', 'sync')]},
  'driver-sends-at-once': {harm: 'nothing'},
  'driver-sends-in-order': {harm: 'data'},
  'driver-stops': {harm: 'progress', functions: ['driver.stop']},
  'driver-sync-is-due': {harm: 'progress', functions: [userOf('driver', 'sync')]},
  'driver-syncs-first': {harm: 'data', functions: [userOf('driver', 'sync')]},
  'driver-takes-inputs-in-order': {harm: 'progress'},
  'driver-takes-one-input-at-a-time': {harm: 'data'},
  'driver-waits-for-its-start': {harm: 'progress'},
  'driver-writes-in-order': {harm: 'data'},
  'no-write-is-lost': {
    harm: 'data', isDamage: true,
    hint: 'Does your driver wait for the sync before it sends or answers? Do the tests of lab 7a ' +
      'pass?',
  },
  'no-write-is-lost-at-all': {
    harm: 'data', isDamage: true,
    hint: 'Does your driver wait for the sync before it sends or answers, even across batches?',
  },
  'transport-bounds-its-queue': {harm: 'progress', functions: ['transport.send']},
  'transport-closes': {harm: 'progress'},
  'transport-delivers-once-in-order': {harm: 'progress'},
  'transport-forgets-connections': {harm: 'progress'},
  'transport-invents-nothing': {
    harm: 'data', functions: ['transport.send', 'transport.constructor'],
    cases: [
      {
        form: /^overtaken$/, harm: 'nothing',
        when: 'messages only arrive in another order, as they may in any network',
      },
    ],
  },
  'transport-keeps-connections-apart': {harm: 'data', functions: ACCEPTING},
  'transport-keeps-nothing-for-the-absent': {harm: 'progress', functions: ['transport.send']},
  'transport-knows-who-speaks': {harm: 'data', functions: ACCEPTING},
  'transport-one-connection': {harm: 'nothing', functions: ['transport.send']},
  'transport-opens-by-a-message': {harm: 'progress', functions: ['transport.send']},
  'transport-pauses': {
    harm: 'nothing',
    functions: ['transport.send', userOf('transport', 'reconnectMs')],
  },
  'transport-reads-any-pieces': {harm: 'progress', functions: ACCEPTING},
  'transport-sends-long-messages': {harm: 'progress', functions: ['transport.send']},
  'transport-skips-bad-frames': {harm: 'progress', functions: ACCEPTING},
  'transport-speaks-one-way': {harm: 'progress'},
  'transport-speaks-the-format': {harm: 'progress', functions: ['transport.send']},
  'transport-takes-long-messages': {harm: 'progress', functions: ACCEPTING},
  'transport-tries-again': {harm: 'progress', functions: ['transport.send']},
} satisfies RuleRows;
