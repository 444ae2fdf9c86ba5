/** Mistakes in kv-server.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'kv-server.ts', {
  // store
  'c-K7-remembers-reads': {
    mistake: 'Answers a read with what it has read before.',
    harms: 'data',
    edits: [
      ['  private readonly store = new KvStore();', `
  private readonly store = new KvStore();
  private readonly seen = new Map<string, string | null>();`],
      ['respond(isAllowed ? {ok: true, outcome: this.store.read(key)} : this.refusal());', `
const outcome = this.seen.get(key) ?? this.store.read(key);
    this.seen.set(key, outcome);
    respond(isAllowed ? {ok: true, outcome} : this.refusal());`],
    ],
    caughtBy: ['read-anew', 'operations-2'],
    says: /Client ann got "a" as the outcome of get "x" — it must be "b"\./,
  },

  // constructor
  'c-K12-one-request-at-a-time': {
    mistake: 'Takes the next request when the last one is answered, which may be never.',
    harms: 'progress',
    edits: [
      ['  constructor(protected readonly raft: RaftService) {}', `
  private busy: Promise<void> = Promise.resolve();

  constructor(protected readonly raft: RaftService) {}`],
      ['    const {session, operation} = request;', `
    this.busy = this.busy.then(() => new Promise(done => this.begin(request, answer => {
      respond(answer);
      done();
    })));
  }

  private begin(request: KvCommand, respond: (answer: KvAnswer) => void): void {
    const {session, operation} = request;`],
      ['    this.refuseWaiters(() => true);', '    this.waiters.clear();'],
    ],
    caughtBy: ['waited-in-vain', 'snapshot-rpc'],
    says: new RegExp(
      'No outcome for client last, which asked for append "b" to "x", within 10000ms|' +
      'No answer to C\\d+, which asked for set "d" = "D", within 10000ms of'),
  },

  // handleRequest
  'c-reads-in-the-log': {
    mistake: 'Puts reads into the log.',
    harms: 'nothing',
    edits: [
      [`
    if (operation.op === 'get') {
      void this.answerRead(operation.key, respond);
      return;
    }`, `
    if (operation.op === 'get' && session === null) {
      void this.answerRead(operation.key, respond);
      return;
    }`],
    ],
    caughtBy: ['reads-add-nothing'],
    says: /Too many entries: 6, at most 0 allowed for 6 reads\./,
  },
  'c-under-way-for-ever': {
    mistake: 'Ignores a request that it has put into its log before, also when that entry was ' +
      'overwritten.',
    harms: 'progress',
    edits: [
      ['    const place = this.raft.submit(request);', `
    const asked = JSON.stringify(session);
    if (session !== null && this.underWay.has(asked)) return;
    const place = this.raft.submit(request);
    if (place !== null) this.underWay.add(asked);`],
      ['  private snapshotSize = 0;', `
  private readonly underWay = new Set<string>();
  private snapshotSize = 0;`],
      ['    const waiter = this.waiters.get(index);', `
    if (command !== null) {
      this.underWay.delete(JSON.stringify((command as KvCommand).session));
    }
    const waiter = this.waiters.get(index);`],
    ],
    caughtBy: ['taken-and-lost', 'asked-again'],
    says: /No outcome for client ann/,
  },
  'c-K10-answers-when-submitted': {
    mistake: 'Answers a write as soon as it is in the log of the leader.',
    harms: 'data',
    edits: [
      ['this.waiters.set(place.index, {term: place.term, respond});', `
respond({ok: true, outcome: null});
    this.waiters.set(place.index, {term: place.term, respond: () => undefined});`],
    ],
    caughtBy: ['not-before-a-majority'],
    says: /S\d answered ann's set "x" = "a" with the outcome null — no majority has the entry/,
  },

  // apply
  'c-K11-applies-later': {
    mistake: 'Gives entries to the store 20 ms after it was given them.',
    harms: 'data',
    edits: [
      [`
    const outcome = command === null ? null : this.store.apply(command as KvCommand);
    const waiter`, `
    setTimeout(() => this.applyLater(index, term, command), 20);
  }

  private applyLater(index: number, term: number, command: Command): void {
    const outcome = command === null ? null : this.store.apply(command as KvCommand);
    const waiter`],
    ],
    caughtBy: ['reads-what-was-committed'],
    says: /Client ann got null as the outcome of get "x" — it must be "a"\./,
  },
  'c-K18-snapshot-before-the-entry': {
    mistake: 'Takes the snapshot before it applies the entry it names.',
    harms: 'data',
    edits: [
      ['    const outcome = command === null ? null : this.store.apply(command as KvCommand);', `
    if (this.isSnapshotDue()) this.saveSnapshot(index);
    const outcome = command === null ? null : this.store.apply(command as KvCommand);`],
      [`
this.refusal());
    if (this.isSnapshotDue()) this.saveSnapshot(index);`, 'this.refusal());'],
    ],
    caughtBy: ['exact-snapshot'],
    says: /Client redis-cli got 6 as the outcome of append "a" to "x" — it must be/,
    golden: true,
  },
  'c-applies-what-it-submitted': {
    mistake: 'Applies only commands that somebody waits for here.',
    harms: 'data',
    edits: [
      ['const outcome = command === null ? null : this.store.apply(command as KvCommand);', `
const isMine = command !== null && this.waiters.has(index);
    const outcome = isMine ? this.store.apply(command as KvCommand) : null;`],
    ],
    caughtBy: ['exact-snapshot', 'reads-what-was-committed'],
    says: new RegExp(
      'Client redis-cli got 1 as the outcome of append "a" to "x" — it must be|' +
      'Client ann got null as the outcome of get "x" — it must be "a"\\.'),
  },
  'c-ignores-null': {
    mistake: 'Forgets who waits for an index at which there is nothing to do, and who waits for ' +
      'later ones.',
    harms: 'progress',
    edits: [
      ['const outcome = command === null ? null : this.store',
       'const outcome = command === null ? this.forget() : this.store'],
      ['  private async answerRead', `
  private forget(): null {
    this.waiters.clear();
    return null;
  }

  private async answerRead`],
    ],
    caughtBy: ['waiting-together', 'left-by-the-last-leader'],
    says: /No outcome for client ann, which asked for append "a" to "x", within 10000ms/,
  },
  'c-answers-the-oldest-waiter': {
    mistake: 'Answers whoever has waited longest.',
    harms: 'data',
    edits: [
      [`
    const waiter = this.waiters.get(index);
    this.waiters.delete(index);`, `
    const [first = index] = this.waiters.keys();
    const waiter = this.waiters.get(first);
    this.waiters.delete(first);`],
    ],
    caughtBy: ['waiting-together', 'left-by-the-last-leader'],
    says: new RegExp(
      'Client ann got two different outcomes for one append "a" to "x" — a retry must get|' +
      'No outcome for client ann, which asked for append "a" to "x", within 10000ms'),
  },
  'c-any-entry-will-do': {
    mistake: 'Answers who waits for an index with whatever is committed there.',
    harms: 'data',
    edits: [
      ['waiter.term === term ? {ok: true, outcome} : this.refusal()',
       'true ? {ok: true, outcome} : this.refusal()'],
      ['    this.refuseWaiters(() => true);', '    this.refuseWaiters(() => false);'],
    ],
    caughtBy: ['another-entry'],
    says: /S\d answered ann's append "lost" to "ann" with the outcome 1 — its entry was/,
  },
  'c-K20-never-a-snapshot': {
    mistake: 'Never takes a snapshot.',
    harms: 'progress',
    edits: [
      ['    if (this.isSnapshotDue()) this.saveSnapshot(index);',
       '    if (this.isSnapshotDue() && index < 0) this.saveSnapshot(index);'],
    ],
    caughtBy: ['snapshot-size', 'snapshot-rpc', 'as-it-was'],
    says: new RegExp(
      'Too many bytes on the disk of S\\d: 9708, at most 8000 allowed when|' +
      'Too many bytes on the disk of S\\d: 27667, at most 8000 allowed when|' +
      'Too many bytes on the disk of S\\d: 9299, at most 8000 allowed when'),
    golden: true,
  },

  'c-keeps-who-was-answered': {
    mistake: 'Never forgets who has waited for an entry.',
    harms: 'progress',
    edits: [['    this.waiters.delete(index);\n    waiter?.respond(', '    waiter?.respond(']],
    caughtBy: ['one-session-each'],
    says: /KvServer still holds data for each of 20000 answered requests/,
  },

  // restore
  'c-K19-service-ignores-snapshots': {
    mistake: 'Does not hand a snapshot on to its store.',
    harms: 'data',
    edits: [['    this.store.restore(data);\n', '']],
    caughtBy: ['travels-with-a-snapshot', 'odd-keys-in-a-snapshot'],
    says: new RegExp(
      'Client reader got null as the outcome of get "y" — it must be "a"\\.|' +
      'Client ann got null as the outcome of get "" — it must be ""\\.'),
  },

  // answerRead
  'c-K6-everybody-reads': {
    mistake: 'Answers reads from its own state, leader or not.',
    harms: 'data',
    edits: [['const isAllowed = await this.raft.read();', 'const isAllowed = true;']],
    caughtBy: ['names-the-leader', 'reads-the-past'],
    says: new RegExp(
      'S\\d answered ann with \\{"ok":true,"outcome":null\\} — it is a follower,|' +
      'S\\d answered ann\'s get "x" with the outcome "old" — it is cut off, and cannot know'),
  },
  'c-K6-leader-reads-at-once': {
    mistake: 'Reads as long as it takes itself for the leader.',
    harms: 'data',
    edits: [
      ['const isAllowed = await this.raft.read();',
       'const isAllowed = this.raft.leaderId === this.raft.self;'],
    ],
    caughtBy: ['reads-the-past', 'reads-what-was-committed', 'one-partition'],
    says: new RegExp(
      'S\\d answered ann\'s get "x" with the outcome "old" — it is cut off, and cannot know|' +
      'Client ann got null as the outcome of get "x" — it must be "a"\\.|' +
      'C\\d+ got an answer from S\\d or S\\d — two of five servers are not'),
    golden: true,
  },
  'c-K6-reads-although-refused': {
    mistake: 'Waits until it knows whether it may read, and reads in any case.',
    harms: 'data',
    edits: [
      [`
    const isAllowed = await this.raft.read();
    respond(isAllowed ? {ok: true, outcome: this.store.read(key)} : this.refusal());`, `
    await this.raft.read();
    respond({ok: true, outcome: this.store.read(key)});`],
    ],
    caughtBy: ['names-the-leader', 'reads-the-past'],
    says: new RegExp(
      'S\\d answered ann with \\{"ok":true,"outcome":null\\} — it is a follower,|' +
      'S\\d answered ann\'s get "x" with the outcome "old" — it is no longer the leader\\.'),
  },
  'c-reads-before-it-waits': {
    mistake: 'Reads first, and then waits until it may.',
    harms: 'data',
    edits: [
      [`
    const isAllowed = await this.raft.read();
    respond(isAllowed ? {ok: true, outcome: this.store.read(key)} : this.refusal());`, `
    const outcome = this.store.read(key);
    const isAllowed = await this.raft.read();
    respond(isAllowed ? {ok: true, outcome} : this.refusal());`],
    ],
    caughtBy: ['reads-what-was-committed'],
    says: /Client ann got null as the outcome of get "x" — it must be "a"\./,
    golden: true,
  },

  // refusal
  'c-refuses-as-outcome': {
    mistake: 'Says that it was done, with null, when it refuses.',
    harms: 'data',
    edits: [
      ['return {ok: false, leaderHint: leaderId === self ? null : leaderId};',
       'return leaderId === self ? {ok: false, leaderHint: null} : {ok: true, outcome: null};'],
    ],
    caughtBy: ['names-the-leader', 'knows-no-leader'],
    says: new RegExp(
      'S\\d answered ann with \\{"ok":true,"outcome":null\\} — it is a follower,|' +
      'S\\d answered ann with \\{"ok":true,"outcome":null\\} — it does not lead,'),
  },
  'c-names-itself': {
    mistake: 'Names itself when it refuses.',
    harms: 'nothing',
    edits: [
      ['leaderHint: leaderId === self ? null : leaderId',
       'leaderHint: leaderId === self ? null : self'],
    ],
    caughtBy: ['names-the-leader', 'knows-no-leader'],
    says: new RegExp(
      'S\\d answered ann with \\{"ok":false,"leaderHint":"S\\d"\\} — it is a follower,|' +
      'S\\d answered ann with \\{"ok":false,"leaderHint":"S\\d"\\} — it does not lead,'),
  },
  'c-never-hints': {
    mistake: 'Knows who leads, and tells nobody.',
    harms: 'nothing',
    edits: [
      ['leaderHint: leaderId === self ? null : leaderId',
       'leaderHint: leaderId === self ? leaderId : null'],
    ],
    caughtBy: ['names-the-leader'],
    says: /S\d answered ann with \{"ok":false,"leaderHint":null\} — it is a follower,/,
  },

  // isSnapshotDue
  'c-K20-snapshot-without-limit': {
    mistake: 'Takes snapshots where no limit is set.',
    harms: 'nothing',
    edits: [
      [`
if (snapshotBytes === null || storedBytes === this.storedAtSnapshot) return false;
    return storedBytes > Math.max(snapshotBytes,`, `
if (storedBytes === this.storedAtSnapshot) return false;
    return storedBytes > Math.max(snapshotBytes ?? 1_000,`],
    ],
    caughtBy: ['no-limit'],
    says: /S\d has lastIncludedIndex 41 — it must be 0\./,
  },
  'c-measures-at-each-entry': {
    mistake: 'Writes the whole state as text at each entry, to learn how large it is.',
    harms: 'progress',
    edits: [
      ['    if (snapshotBytes === null || storedBytes === this.storedAtSnapshot) return false;', `
    this.snapshotSize = sizeOf(this.store.snapshot());
    if (snapshotBytes === null || storedBytes === this.storedAtSnapshot) return false;`],
    ],
    caughtBy: ['untouched-state'],
    says: /Too many accesses to stored values: 80000, at most 4000 allowed for 200 writes/,
    golden: true,
  },
  'c-copies-at-each-entry': {
    mistake: 'Copies the whole state at each entry, whether a snapshot is due or not.',
    harms: 'progress',
    edits: [
      ['    if (this.isSnapshotDue()) this.saveSnapshot(index);', `
    const data = this.store.snapshot();
    if (this.isSnapshotDue() && data !== null) this.saveSnapshot(index);`],
    ],
    caughtBy: ['untouched-state'],
    says: /Too many accesses to stored values: 40000, at most 4000 allowed for 200 writes/,
  },
  'c-K20-always-a-snapshot': {
    mistake: 'Takes a snapshot after each entry.',
    harms: 'nothing',
    edits: [
      ['return storedBytes > Math.max(snapshotBytes, 2 * this.snapshotSize);',
       'return storedBytes + this.snapshotSize > 0;'],
    ],
    caughtBy: ['large-state'],
    says: /Too many snapshots: 41, at most 20 allowed/,
  },
  'c-K20-snapshot-too-late': {
    mistake: 'Takes a snapshot at ten times the limit.',
    harms: 'nothing',
    edits: [['Math.max(snapshotBytes, 2', 'Math.max(10 * snapshotBytes, 2']],
    caughtBy: ['snapshot-size'],
    says: /Too many bytes on the disk of S\d: 9708, at most 8000 allowed when/,
  },
  'c-K20-snapshot-when-large': {
    mistake: 'Takes a snapshot after each entry once the state alone is above the limit.',
    harms: 'nothing',
    edits: [
      ['Math.max(snapshotBytes, 2 * this.snapshotSize)',
       'Math.max(snapshotBytes, 0 * this.snapshotSize)'],
    ],
    caughtBy: ['large-state'],
    says: /Too many snapshots: 41, at most 20 allowed/,
  },

  // saveSnapshot
  'c-K18-snapshot-names-the-entry-before': {
    mistake: 'Names the entry before the one whose state the snapshot holds.',
    harms: 'data',
    edits: [['this.raft.takeSnapshot(index, data);', 'this.raft.takeSnapshot(index - 1, data);']],
    caughtBy: ['exact-snapshot'],
    says: /Client redis-cli got 8 as the outcome of append "a" to "x" — it must be/,
    golden: true,
  },

  // leadershipEnded
  'c-answers-for-a-former-leader': {
    mistake: 'Lets its clients wait when it is deposed, and answers them when it leads again.',
    harms: 'data',
    edits: [
      ['waiter.term === term ?', 'this.raft.leaderId === this.raft.self ?'],
      ['    this.refuseWaiters(() => true);', '    // They may still be answered.'],
    ],
    caughtBy: ['explored-service'],
    says: /answered C\d's \w+ with null/,
  },

  // answerRead
  'c-reads-together': {
    mistake: 'Answers a read by the question that an earlier one has asked.',
    harms: 'data',
    edits: [
      ['const isAllowed = await this.raft.read();',
        `this.reading ??= this.raft.read().finally(() => { this.reading = undefined; });
    const isAllowed = await this.reading;`],
      ['export class KvServer implements Service {',
        'export class KvServer implements Service {\n  private reading?: Promise<boolean>;'],
    ],
    caughtBy: ['read-beside-a-read'],
    says: /^S\d answered bob's get "x" with the outcome "old" — another leader had taken over/,
    golden: true,
  },
  'c-answers-by-client': {
    mistake: 'Answers the waiting request of a client with any entry of that client.',
    harms: 'data',
    edits: [
      ['{term: place.term, respond});', '{term: place.term, respond, ...{session}});'],
      ['    const waiter = this.waiters.get(index);', `
    const clientId = (command as KvCommand | null)?.session?.clientId;
    for (const [at, one] of this.waiters) {
      if (clientId === undefined || (one as Partial<KvCommand>).session?.clientId !== clientId) {
        continue;
      }
      this.waiters.delete(at);
      one.respond({ok: true, outcome});
    }
    const waiter = this.waiters.get(index);`],
    ],
    caughtBy: ['persist-partition-unreliable-linearizable'],
    says: /answered C\d+'s \w+ with/,
  },
});
