/**
 * The titles of mistakes that break the rules of lab 7.
 *
 * Read next: ../mistake-titles.ts, which says how a title is worded.
 */
export const KV_TITLES = {
  // Persistence.
  'agreement-on-all-commands': 'The servers do not agree on all commands submitted together',
  'commands-survive-restarts': 'A restart changes a command in a server\'s log',
  'committed-commands-stay': 'A committed command is later lost or replaced',
  'few-effects': 'The servers write, sync or send too often',
  'little-work-for-the-disk': 'A server writes to its disk or syncs it more than it needs to',
  'restarts-as-a-follower': 'A server restarts with the wrong role or commitIndex',
  'state-survives-restarts': 'A server starts up with the wrong term, vote or log',

  // Snapshots.
  'all-entries-reach-the-service': 'A server does not apply a committed entry in time',
  'answers-a-replaced-leader-in-its-term':
    'A server answers an old leader\'s snapshot with the wrong term',
  'answers-a-snapshot': 'A follower does not answer an InstallSnapshot',
  'answers-a-snapshot-in-its-term': 'A follower answers an InstallSnapshot with the wrong term',
  'applies-the-snapshot': 'A follower has the wrong commitIndex or lastApplied after a snapshot',
  'confirms-the-snapshot': 'A follower answers a snapshot with the wrong lastIncludedIndex',
  'consistency-check-behind-a-snapshot':
    'The log gets the consistency check wrong once it has a snapshot',
  'enters-the-term-of-a-snapshot': 'A server is in the wrong term after a leader\'s snapshot',
  'few-snapshots': 'The leader sends a follower too many snapshots',
  'follows-no-replaced-leader':
    'A server changes its role or leaderId for an old leader\'s snapshot',
  'follows-who-sends-a-snapshot':
    'A server does not become a follower when the leader sends a snapshot',
  'has-the-last-included-entry': 'A follower\'s log does not match the snapshot that it received',
  'indexes-survive-crashes-of-all': 'The cluster reuses a committed index after all servers crash',
  'keeps-what-follows-the-snapshot': 'A follower holds the wrong entries after a snapshot',
  'knows-who-sent-the-snapshot': 'A follower has the wrong leaderId after a snapshot',
  'last-applied-is-true': 'A follower\'s lastApplied is ahead of its state machine',
  'log-begins-behind-the-snapshot': 'A server\'s log still holds entries that its snapshot covers',
  'log-forgets-what-it-discards': 'The log keeps discarded entries in memory',
  'log-goes-on-behind-a-snapshot': 'The log returns wrong values when snapshots are involved',
  'log-refuses-what-it-cannot-discard': 'The log accepts an invalid call to discard entries',
  'refuses-snapshots-of-a-replaced-leader':
    'A server confirms a snapshot from the leader of an earlier term',
  'replaced-leader-resets-no-timer':
    'A server resets its election timer for an old leader\'s snapshot',
  'restarts-behind-its-snapshot': 'A restarted server does not resume correctly from its snapshot',
  'restored-by-a-snapshot': 'A follower that needs a snapshot does not catch up from one',
  'results-count-for-their-leader': 'A server that is not the leader updates matchIndex',
  'service-never-goes-back':
    'A follower gives its state machine a snapshot that it is already past',
  'snapshot-resets-the-timer':
    'A follower does not reset its election timer for the leader\'s snapshot',
  'snapshot-up-to-the-right-index': 'A server ends up with no snapshot or the wrong one',
  'snapshots-throw-nothing': 'The log throws on a valid call when snapshots are involved',
  'stores-little': 'A server stores too much on disk although it takes snapshots',

  // The service and its clients.
  'appends-once': 'An appended value is missing, repeated or out of order',
  'client-asks-again': 'A client does not send a request when one is due',
  'client-does-not-flood': 'A client floods the servers with requests',
  'client-follows-each-hint': 'A client does not go straight to the leader that a refusal names',
  'client-id-for-each-life': 'A client uses a clientId that has been used before',
  'client-reads-add-no-entries': 'The service adds log entries for a client\'s reads',
  'client-repeats-its-question': 'A client sends the wrong request, or asks the wrong server',
  'client-stays-with-the-leader':
    'A client asks other servers, or asks again, when it knows the leader',
  'client-stays-with-who-answered': 'A client does not start with the server that last answered it',
  'each-request-times-out': 'A client stops retrying while its operation is still open',
  'late-answers-count': 'A client ignores a late answer to its current operation',
  'little-on-the-disk': 'The service lets the disk grow far beyond the snapshot limit',
  'no-snapshot-below-the-limit': 'The service takes a snapshot before one is due',
  'no-snapshot-each-time': 'The service takes too many snapshots of a large state',
  'one-outcome-of-one-request': 'A client gets two different outcomes for one request',
  'operations-have-their-outcome': 'An operation returns the wrong outcome',
  'outcome-in-time': 'The service does not give a client its outcome in time',
  'quick-operations': 'An operation takes too much time or too many messages',
  'refusals-name-the-leader': 'A server that is not the leader gives a client the wrong answer',
  'service-does-not-do': 'The service reports an outcome when it must wait or refuse',
  'service-forgets-old-requests': 'The service keeps every answered request in memory',
  'service-leaves-other-keys-alone':
    'The service goes through unrelated keys when it applies a write',
  'small-snapshots': 'The service\'s snapshot is far larger than its state',
  'snapshots-pay-for-themselves':
    'The service takes too many snapshots while it applies a run of entries',
  'two-of-five-decide-nothing': 'A minority of the servers answers a client',

  // The driver and the transport.
  'cluster-answers-in-time': 'The complete system does not answer an operation in time',
  'driver-fails-once': 'The driver does not report a failure exactly once',
  'driver-keeps-silent-without-disk': 'The driver carries on after the disk has failed',
  'driver-loses-no-input': 'The driver never passes an input to the machine',
  'driver-one-sync-for-many': 'The driver syncs too often when many inputs are waiting',
  'driver-rings-in-time': 'The driver fires a timer at the wrong time, or not at all',
  'driver-sends-after-the-sync': 'The driver does not send a message or answer that is due',
  'driver-sends-at-once': 'The driver waits for the disk when it does not need to',
  'driver-sends-in-order': 'The driver sends messages or answers out of order, or twice',
  'driver-stops': 'The driver keeps working after it was stopped',
  'driver-sync-is-due': 'The driver holds back answers while inputs keep coming',
  'driver-syncs-first': 'The driver sends a message or answer before its records are synced',
  'driver-takes-inputs-in-order': 'The driver handles inputs out of order, or twice',
  'driver-takes-one-input-at-a-time':
    'The driver gives the machine an input while it is busy with another',
  'driver-waits-for-its-start': 'The driver handles an input before it has started',
  'driver-writes-in-order': 'The driver does not write the machine\'s records once each, in order',
  'no-write-is-lost': 'The cluster loses an acknowledged write after a crash',
  'no-write-is-lost-at-all': 'The cluster loses an acknowledged write',
  'transport-bounds-its-queue':
    'The transport mishandles messages for a server that is slow to read',
  'transport-closes': 'The transport stays active after it was closed',
  'transport-delivers-once-in-order':
    'The transport loses, repeats or reorders messages on a good connection',
  'transport-forgets-connections': 'The transport keeps closed connections in memory',
  'transport-invents-nothing': 'The transport invents, changes, repeats or reorders messages',
  'transport-keeps-connections-apart': 'The transport mixes up different connections',
  'transport-keeps-nothing-for-the-absent':
    'The transport hoards messages for a server that it cannot reach',
  'transport-knows-who-speaks':
    'The transport mishandles a connection with an invalid introduction',
  'transport-one-connection': 'The transport does not use exactly one connection to a server',
  'transport-opens-by-a-message': 'The transport loses the message that should open a connection',
  'transport-pauses': 'The transport tries to reconnect too soon',
  'transport-reads-any-pieces': 'The transport misreads messages that arrive in chunks',
  'transport-sends-long-messages': 'The transport does not send a long message',
  'transport-skips-bad-frames': 'The transport does not carry on correctly after an invalid frame',
  'transport-speaks-one-way': 'The transport writes to a connection that another server opened',
  'transport-speaks-the-format': 'The transport does not send the frames that the format requires',
  'transport-takes-long-messages':
    'The transport does not accept a long message that is within the limit',
  'transport-tries-again': 'The transport does not reconnect to a server that is back',
};
