/**
 * The rules that labs 7c and 7d add: the service and its runtime.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import {userOf} from '../../../world/lab-failure';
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
    title: 'A server answers with an outcome that does not fit the operation',
    harm: 'data', isDamage: true, functions: ['kv-store.apply', 'kv-store.outcomeOf'],
    hint: 'Which entry did this outcome come from? Does apply compare the term as well as the ' +
      'index before it answers a waiting request?',
    cases: OUTCOME_OF_SET,
  },
  'appends-once': {
    title: 'An appended value is missing, repeated or out of order',
    harm: 'data', isDamage: true, causes: ['outcome'],
  },
  'client-asks-again': {
    title: 'A client does not send a request when one is due',
    harm: 'progress', causes: ['request'],
    functions: [userOf('kv-client', 'requestTimeoutMs'), 'kv-client.receive'],
    hint: 'Does every request set a timer for side.requestTimeoutMs, and does an answer stop it? ' +
      'When it fires, does the client move on to the next server, and start over after the last ' +
      'one?',
  },
  'client-does-not-flood': {
    title: 'A client floods the servers with requests',
    harm: 'progress', reports: 'limit', functions: [userOf('kv-client', 'leaderHint')],
  },
  'client-follows-each-hint': {
    title: 'A client does not go straight to the leader that a refusal names',
    harm: 'nothing', functions: [userOf('kv-client', 'leaderHint')],
  },
  'client-gets-an-answer': {
    title: 'A client\'s operation does not finish in time',
    harm: 'progress', causes: ['entry', 'request'],
    functions: ['kv-client.receive', userOf('kv-client', 'requestTimeoutMs')],
    why: ANSWERED,
    hint: 'Does the client keep asking until it reaches the leader? Does it move on to the next ' +
      'server after a timeout or a refusal?',
  },
  'client-id-for-each-life': {
    title: 'A client uses a clientId that has been used before',
    harm: 'data', functions: ['kv-client.constructor'], hint: OWN_ID,
  },
  'client-id-for-each-object': {
    title: 'Two clients in one process use the same clientId',
    harm: 'data', functions: ['kv-client.constructor'],
    hint: 'Is the clientId a static field, or a variable outside the class? All objects share ' +
      'those. Does each new KvClient draw and keep its own?',
  },
  'client-reads-add-no-entries': {
    title: 'The service adds log entries for a client\'s reads',
    harm: 'nothing', functions: ['kv-server.handleRequest'],
    hint: 'Does handleRequest use raft.read() for a get, instead of raft.submit? Does it return ' +
      'before it gets to the code for writes?',
  },
  'client-repeats-its-question': {
    title: 'A client sends the wrong request, or asks the wrong server',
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
    title: 'A client asks other servers, or asks again, when it knows the leader',
    harm: 'nothing',
    functions: ['kv-client.receive', userOf('kv-client', 'new Promise')],
    hint: 'After an answer, does the client remember which server gave it, and send the next ' +
      'operation only to that server? Does anything reset that choice when a new operation starts?',
  },
  'client-stays-with-who-answered': {
    title: 'A client does not start with the server that last answered it',
    harm: 'nothing',
  },
  'clients-share-nothing': {
    title: 'Two clients in one process disturb each other',
    harm: 'progress', functions: ['kv-client.constructor', 'kv-client.receive'],
    hint: 'Do you keep the open operation, the serial or a timer in a static field, or in a ' +
      'variable outside the class? All objects share those.',
  },
  'each-request-times-out': {
    title: 'A client stops retrying while its operation is still open',
    harm: 'progress',
  },
  'history-too-long-to-judge': {
    title: 'The clients\' history is too complex to check for linearizability',
    harm: 'nothing',
  },
  'late-answers-count': {
    title: 'A client ignores a late answer to its current operation',
    harm: 'progress', functions: ['kv-client.receive'],
    hint: 'Does receive accept an outcome with the right serial from any server, or only from ' +
      'the one that was asked last?',
  },
  'linearizable-history': {
    title: 'Clients get results that are not linearizable',
    harm: 'data', isDamage: true, causes: ['outcome'],
  },
  'little-on-the-disk': {
    title: 'The service lets the disk grow far beyond the snapshot limit',
    harm: 'progress', functions: [userOf('kv-server', 'snapshotBytes')],
    hint: 'Does apply check after each entry whether raft.storedBytes is above ' +
      'raft.snapshotBytes, and call raft.takeSnapshot? If it also waits for the disk to outgrow ' +
      'the last snapshot, which two numbers does it compare?',
  },
  'no-snapshot-below-the-limit': {
    title: 'The service takes a snapshot before one is due',
    harm: 'nothing', functions: [userOf('kv-server', 'snapshotBytes')],
    hint: 'Does apply compare raft.storedBytes with raft.snapshotBytes before it takes a snapshot?',
  },
  'no-snapshot-each-time': {
    title: 'The service takes too many snapshots of a large state',
    harm: 'progress', functions: DECIDING_ON_SNAPSHOTS,
    hint: 'If the state alone is larger than snapshotBytes, is a snapshot always due? Remember ' +
      'JSON.stringify(data).length when you call raft.takeSnapshot. Does the next snapshot wait ' +
      'until storedBytes is twice that size?',
  },
  'one-outcome-of-one-request': {
    title: 'A client gets two different outcomes for one request',
    harm: 'data', isDamage: true,
    causes: ['outcome'], functions: ['kv-store.apply', 'kv-store.outcomeOf'],
  },
  'operations-have-their-outcome': {
    title: 'An operation returns the wrong outcome',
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
    title: 'The service does not give a client its outcome in time',
    harm: 'progress', causes: ['entry', 'request'],
    functions: ['kv-server.apply', 'kv-server.handleRequest'],
    why: ANSWERED,
    hint: 'Does each request that reaches the leader get its own entry and its own answer? Can a ' +
      'request that still waits, or whose entry was overwritten, block a later one?',
  },
  'own-client-id': {
    title: 'Two clients use the same clientId',
    harm: 'data', functions: ['kv-client.constructor'], hint: OWN_ID,
  },
  'performs-once-in-any-order': {
    title: 'A retry or a read gets the wrong outcome after a few events',
    harm: 'data', isDamage: true,
    hint: 'Follow these events on paper. What is x after each of them, and which serial and ' +
      'outcome does your store have for each client?',
  },
  'quick-operations': {
    title: 'An operation takes too much time or too many messages',
    harm: 'nothing', functions: ['kv-client.receive', 'kv-server.apply'],
    hint: 'Does the client start with the last leader, follow leaderHint at once, and stop its ' +
      'timer when results arrive? Does the server answer in apply, without a timer?',
  },
  'refusals-name-the-leader': {
    title: 'A server that is not the leader gives a client the wrong answer',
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
    title: 'The service reports an outcome when it must wait or refuse',
    harm: 'data', isDamage: true,
    functions: ['kv-server.handleRequest', 'kv-server.apply'],
    hint: 'Does your server answer a write only in apply, and only if the entry has the index ' +
      'and the term that raft.submit returned? Does each read wait for its own raft.read(), and ' +
      'refuse if that is false?',
  },
  'service-forgets-old-requests': {
    title: 'The service keeps every answered request in memory',
    harm: 'progress',
  },
  'service-leaves-other-keys-alone': {
    title: 'The service goes through unrelated keys when it applies a write',
    harm: 'progress', functions: ['kv-store.apply', 'kv-store.outcomeOf'],
  },
  'small-snapshots': {
    title: 'The service\'s snapshot is far larger than its state',
    harm: 'nothing', functions: ['kv-store.snapshot'],
    hint: 'What does KvStore.snapshot contain besides the values and the last outcome of each ' +
      'client?',
  },
  'snapshots-pay-for-themselves': {
    title: 'The service takes too many snapshots while it applies a run of entries',
    harm: 'progress', functions: DECIDING_ON_SNAPSHOTS,
    hint: 'raft.storedBytes only changes after the input is over. Does apply notice that it has ' +
      'just taken a snapshot?',
  },
  'two-of-five-decide-nothing': {
    title: 'A minority of the servers answers a client',
    harm: 'data', functions: ['kv-server.handleRequest'],
    hint: 'Does your server answer a write only in apply, and a read only after raft.read() has ' +
      'resolved to true?',
  },
  'cluster-answers-in-time': {
    title: 'The complete system does not answer an operation in time',
    harm: 'progress',
  },
  'driver-fails-once': {
    title: 'The driver does not report a failure exactly once',
    harm: 'progress', functions: [userOf('driver', 'failed')],
  },
  'driver-keeps-silent-without-disk': {
    title: 'The driver carries on after the disk has failed',
    harm: 'data', functions: [userOf('driver', 'failed')],
  },
  'driver-loses-no-input': {
    title: 'The driver never passes an input to the machine',
    harm: 'progress',
    functions: ['driver.receive', 'driver.call', userOf('driver', 'step')],
  },
  'driver-one-sync-for-many': {
    title: 'The driver syncs too often when many inputs are waiting',
    harm: 'nothing',
  },
  'driver-rings-in-time': {
    title: 'The driver fires a timer at the wrong time, or not at all',
    harm: 'progress',
  },
  'driver-sends-after-the-sync': {
    title: 'The driver does not send a message or answer that is due',
    harm: 'progress', functions: [userOf('driver', 'sync')],
  },
  'driver-sends-at-once': {
    title: 'The driver waits for the disk when it does not need to',
    harm: 'nothing',
  },
  'driver-sends-in-order': {
    title: 'The driver sends messages or answers out of order, or twice',
    harm: 'data',
    cases: [
      {
        form: /^left behind$/, harm: 'progress',
        when: 'messages or answers are only late or lost, and none leaves before its sync',
      },
    ],
  },
  'driver-stops': {
    title: 'The driver keeps working after it was stopped',
    harm: 'progress', functions: ['driver.stop'],
  },
  'driver-sync-is-due': {
    title: 'The driver holds back answers while inputs keep coming',
    harm: 'progress', functions: [userOf('driver', 'sync')],
  },
  'driver-syncs-first': {
    title: 'The driver sends a message or answer before its records are synced',
    harm: 'data', functions: [userOf('driver', 'sync')],
  },
  'driver-takes-inputs-in-order': {
    title: 'The driver handles inputs out of order, or twice',
    harm: 'progress',
    cases: [{found: / again$/, harm: 'data', when: 'the machine gets an input twice'}],
  },
  'driver-takes-one-input-at-a-time': {
    title: 'The driver gives the machine an input while it is busy with another',
    harm: 'data',
  },
  'driver-waits-for-its-start': {
    title: 'The driver handles an input before it has started',
    harm: 'progress',
  },
  'driver-writes-in-order': {
    title: 'The driver does not write the machine\'s records once each, in order',
    harm: 'data',
  },
  'no-write-is-lost': {
    title: 'The cluster loses an acknowledged write after a crash',
    harm: 'data', isDamage: true,
    hint: 'Does your driver wait for the sync before it sends or answers? Do the tests of lab 7a ' +
      'pass?',
  },
  'no-write-is-lost-at-all': {
    title: 'The cluster loses an acknowledged write',
    harm: 'data', isDamage: true,
    hint: 'Does your driver wait for the sync before it sends or answers, even across batches?',
  },
  'transport-bounds-its-queue': {
    title: 'The transport mishandles messages for a server that is slow to read',
    harm: 'progress', functions: ['transport.send'],
  },
  'transport-closes': {
    title: 'The transport stays active after it was closed',
    harm: 'progress',
  },
  'transport-delivers-once-in-order': {
    title: 'The transport loses, repeats or reorders messages on a good connection',
    harm: 'progress',
  },
  'transport-forgets-connections': {
    title: 'The transport keeps closed connections in memory',
    harm: 'progress',
  },
  'transport-invents-nothing': {
    title: 'The transport invents, changes, repeats or reorders messages',
    harm: 'data', functions: ['transport.send', 'transport.constructor'],
    cases: [
      {
        form: /^overtaken$/, harm: 'nothing',
        when: 'messages only arrive in another order, as they may in any network',
      },
    ],
  },
  'transport-keeps-connections-apart': {
    title: 'The transport mixes up different connections',
    harm: 'data', functions: ACCEPTING,
  },
  'transport-keeps-nothing-for-the-absent': {
    title: 'The transport hoards messages for a server that it cannot reach',
    harm: 'progress', functions: ['transport.send'],
  },
  'transport-knows-who-speaks': {
    title: 'The transport mishandles a connection with an invalid introduction',
    harm: 'data', functions: ACCEPTING,
    cases: [
      {
        form: /^left open$/, harm: 'progress',
        when: 'the connection stays open, but nothing from it is delivered',
      },
    ],
  },
  'transport-one-connection': {
    title: 'The transport does not use exactly one connection to a server',
    harm: 'nothing', functions: ['transport.send'],
  },
  'transport-opens-by-a-message': {
    title: 'The transport loses the message that should open a connection',
    harm: 'progress', functions: ['transport.send'],
  },
  'transport-pauses': {
    title: 'The transport tries to reconnect too soon',
    harm: 'nothing',
    functions: ['transport.send', userOf('transport', 'reconnectMs')],
  },
  'transport-reads-any-pieces': {
    title: 'The transport misreads messages that arrive in chunks',
    harm: 'progress', functions: ACCEPTING,
  },
  'transport-sends-long-messages': {
    title: 'The transport does not send a long message',
    harm: 'progress', functions: ['transport.send'],
  },
  'transport-skips-bad-frames': {
    title: 'The transport does not carry on correctly after an invalid frame',
    harm: 'progress', functions: ACCEPTING,
  },
  'transport-speaks-one-way': {
    title: 'The transport writes to a connection that another server opened',
    harm: 'progress',
  },
  'transport-speaks-the-format': {
    title: 'The transport does not send the frames that the format requires',
    harm: 'progress', functions: ['transport.send'],
  },
  'transport-takes-long-messages': {
    title: 'The transport does not accept a long message that is within the limit',
    harm: 'progress', functions: ACCEPTING,
  },
  'transport-tries-again': {
    title: 'The transport does not reconnect to a server that is back',
    harm: 'progress', functions: ['transport.send'],
  },
} satisfies RuleRows;
