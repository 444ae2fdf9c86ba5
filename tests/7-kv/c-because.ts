/**
 * Why the expectations of this part's stories must hold.
 *
 * Paper: §7, §8.
 * Read next: c-02-sessions.spec.ts.
 */
import {userOf} from '../../harness/world/lab-failure';
import type {Because} from '../../harness/scenario';

export const ONCE: Because = {
  source: '§8',
  text: 'A client that was not answered asks again, with the same serial. For each client, the ' +
    'server remembers the last serial that it has applied and its outcome, and answers a retry ' +
    'with that outcome.',
};

export const CHANGED_NOTHING: Because = {
  source: '§8', functions: ['kv-store.apply'],
  text: 'An operation that changed nothing is done, too. If its outcome is not remembered, a ' +
    'late copy takes effect after the client was told that nothing happened.',
};

export const ONE_LOG: Because = {
  source: '§8',
  text: 'A server cannot know whether a new request is a duplicate, because the first copy may ' +
    'be in the log and not applied yet. It knows when it applies the second one.',
};

export const EVERY_STORE: Because = {
  source: '§2', functions: ['kv-server.apply'],
  text: 'Every server applies every write to its store, even if no request waits for it there. ' +
    'A follower may be the next leader.',
};

export const FALSY_OUTCOME: Because = {
  source: '§8', functions: ['kv-store.apply', 'kv-store.outcomeOf'],
  text: 'null, false and 0 are outcomes like any other. If the store mistakes one for "no ' +
    'outcome yet", it applies the copy, which undoes what another client wrote in between.',
};

export const OLDER_SERIAL: Because = {
  source: '§8', functions: ['kv-store.apply', 'kv-store.outcomeOf'],
  text: 'A late copy of a request may reach a new leader that has not applied the original yet. ' +
    'The copy then gets into the log. The store must skip every serial up to the last one of ' +
    'that client.',
};

export const EACH_ITS_OWN: Because = {
  source: '§8',
  text: 'Every client numbers its operations from 1. An operation is identified by its clientId ' +
    'and serial together.',
};

export const READ_ANEW: Because = {
  source: '§8',
  text: 'A read with a new serial is a new read. It must see every write that finished before ' +
    'the read began.',
};

export const NEVER_FORGOTTEN: Because = {
  source: '§8',
  text: 'A store that forgets a session applies its last operation again when the retry comes. ' +
    'If a clock or the size of a table decides what is forgotten, servers do not even forget the ' +
    'same sessions.',
};

export const NO_SESSION: Because = {
  source: '§8',
  text: 'Without a session, two equal commands are two operations. Each entry of the log is ' +
    'applied exactly once, whichever servers restart.',
};

export const IN_THE_SNAPSHOT: Because = {
  source: '§7, §8',
  text: 'A snapshot replaces everything that was applied, so it must contain what a server needs ' +
    'to recognise a retry. Installing it replaces everything that the store held before.',
};

export const ANY_OUTCOME: Because = {
  source: '§7, §8',
  text: 'null, false and 0 are outcomes like any other. If the session of such an operation is ' +
    'missing from the snapshot, a server that restores it applies the retry as a new operation.',
};

export const HINT: Because = {
  source: '§8',
  text: 'A client finds the leader by chance, or because somebody tells it. A server that does ' +
    'not lead refuses, and names the leader it has heard from last, never itself.',
};

export const NOT_YET: Because = {
  source: '§8, §5.3',
  text: 'An entry on a minority of the servers may be overwritten. A client that was told "done" ' +
    'would not ask again, and what it wrote would be gone.',
};

export const ANOTHER_ENTRY: Because = {
  source: '§8, §5.3',
  text: 'A leader that was deposed may have its entries replaced by others. So the entry that is ' +
    'committed at an index may belong to another request. Only the index and the term together ' +
    'identify an entry.',
};

export const IN_THE_PAST: Because = {
  source: '§8',
  text: 'A leader that was cut off does not know that another leader accepts writes by now. ' +
    'Before it answers a read, a majority must confirm that it still leads.',
};

export const LATEST: Because = {
  source: '§8',
  text: 'A read must see every write that finished before the read began, even after a change of ' +
    'leader. A new leader has all committed entries, but may not have applied them yet.',
};

export const NO_ENTRY: Because = {
  source: '§8',
  text: 'A read changes nothing, so it needs no entry, which all servers would have to write to ' +
    'their disks. One round of heartbeats is enough to know that the leader still leads.',
};

export const ASKS_ON: Because = {
  source: '§8',
  text: 'A server that does not answer may be down, cut off, or waiting for a majority that it ' +
    'cannot reach. Another server leads by then, or soon will, so a client keeps trying until it ' +
    'gets an answer.',
};

export const SAME_NUMBER: Because = {
  source: '§8',
  text: 'The same serial means the same operation, and a new serial means a new one. A server ' +
    'has no other way to distinguish a retry from a new operation.',
};

export const OF_ANOTHER: Because = {
  source: '§8',
  text: 'Results may arrive late or twice. They carry the serial of the operation that they ' +
    'answer. Results of an earlier operation, or from before a restart of the client, say ' +
    'nothing about this one.',
};

export const LATE_IS_GOOD: Because = {
  source: '§8',
  text: 'In a slow network every answer comes after the timeout. A client that listens only to ' +
    'the last server it asked would never get one.',
};

export const FOLLOWS_HINTS: Because = {
  source: '§8',
  text: 'A server that refuses names the leader that it knows, so that a client need not try all ' +
    'servers. That leaderHint may be out of date. Then the named server refuses too, or does not ' +
    'answer.',
};

export const TIMES_OUT: Because = {
  source: '§8',
  text: 'Any request may be lost, and a server that led a moment ago may be down by now. Only ' +
    'its own timer tells a client that no results will come, so every request needs one.',
};

export const STAYS: Because = {
  source: '§8',
  text: 'Leaders change rarely. A client that begins each operation with an arbitrary server ' +
    'keeps paying for refusals and timeouts.',
};

export const NO_FLOOD: Because = {
  source: '§8, §5.2',
  text: 'During an election all servers refuse at once. Clients that ask again without a pause ' +
    'keep the servers busy and delay the election.',
};

export const OWN_ID: Because = {
  source: '§8',
  text: 'Two clients with one clientId use the same serials. A server then mistakes one ' +
    'client\'s operation for a retry by the other, and does not apply it.',
};

export const SPEED: Because = {
  source: '§8, §5.3',
  text: 'A client asks the leader first. The leader sends the new entry at once, and answers as ' +
    'soon as it is applied. An operation that waits for heartbeats or refusals is ten times ' +
    'slower.',
};

export const ALL_ONCE: Because = {
  source: '§8',
  text: 'Requests and results are lost here, so clients ask again and again. Each text must ' +
    'still be appended once, and each client\'s texts must stay in order.',
};

export const NOT_BEFORE_HEALED: Because = {
  source: '§8, §5.3',
  text: 'A leader that cannot reach a majority can commit nothing, and cannot know whether it ' +
    'still leads, so it can neither write nor read.',
};

export const SNAPSHOT_BOUND: Because = {
  source: '§7',
  text: 'A log without a limit fills the disk and makes each restart slower. A snapshot contains ' +
    'the state, and not the commands that led to it.',
};

export const NOT_EACH_TIME: Because = {
  source: '§7',
  text: 'A snapshot writes the whole state. If the state alone is larger than the limit, a ' +
    'snapshot would be due after every entry, and each small write would cost a large one.',
};

export const NO_LIMIT: Because = {
  source: '§7', functions: [
    userOf('kv-server', 'snapshotBytes'), userOf('kv-server', 'takeSnapshot'),
  ],
  text: 'When to take snapshots is a setting of the service. If snapshotBytes is null, the ' +
    'server must keep the whole log.',
};

export const NEW_LIFE: Because = {
  source: '§8',
  text: 'A client that restarts counts from 1 again. If it keeps its clientId, servers mistake ' +
    'its first operations for retries of its old ones.',
};

export const BELOW_LIMIT: Because = {
  source: '§7',
  text: 'A snapshot writes the whole state. While the log is short, it costs more than it saves: ' +
    'snapshotBytes is the size at which it becomes worthwhile.',
};

export const AS_IT_WAS: Because = {
  source: '§7, Figure 12',
  text: 'Raft keeps what KvStore.snapshot returned, and may send it much later, with the entries ' +
    'after it. If an object in it is still in use by the store, the snapshot also holds later ' +
    'changes, and a server that installs it applies them twice, or wrongly treats them as done.',
};
