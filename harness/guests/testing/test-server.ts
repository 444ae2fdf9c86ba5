/**
 * One server for a unit test, in the state that the test chooses.
 *
 * Paper: Figure 2, "State".
 * Promises: it is the given half that the labs' tests use, with your own log. It has no network,
 * and does nothing until the test calls it.
 * Given. You need not change this file.
 * Read next: server-options.ts; ../../raft/given/given-server.ts.
 */
import type {Outgoing} from '../../raft/disk-interface';
import {createRaftService} from '../../raft/given/classes';
import {GivenServer} from '../../raft/given/given-server';
import type {RaftService} from '../../raft/service';
import type {ReadRules, TimedServer, TimingRules} from '../../raft/timed-server';
import {ChosenState} from './chosen-state';
import {DEFAULT_SETTINGS, checkServerOptions} from './server-options';
import type {TestServerOptions} from './server-options';
import {TestDisk} from './test-disk';
import {YOUR_FILES} from './your-files';

export interface TestServer extends TimedServer {
  /** The messages that this server has sent, oldest first. A handler returns its results. */
  readonly sent: readonly Outgoing[];
  /** The number of calls of `resetElectionTimer`. */
  readonly electionTimerResets: number;
  /** Lab 7a: for `new Persistence(server, server.disk)`. */
  readonly disk: TestDisk;
  /** Lab 7c: for `new KvServer(server.raftService)`. Its `read` is true whenever this one leads. */
  readonly raftService: RaftService;
  /** Lab 6: makes your Timing, which then hears of each `resetElectionTimer`. */
  createTiming(): TimingRules;
  /** Lab 6: makes your Reads, whose round then goes out with each AppendEntries. */
  createReads(): ReadRules;
}

/** Makes a server to call your functions with. By default it is S1, a new follower among three. */
export function testServer(options: TestServerOptions = {}): TestServer {
  checkServerOptions(options);
  return new ChosenServer(options, new ChosenState(options));
}

class ChosenServer extends GivenServer implements TestServer {
  readonly disk: TestDisk;
  readonly raftService: RaftService;
  private ownTiming: TimingRules | undefined;
  private ownReads: ReadRules | undefined;

  constructor(options: TestServerOptions, {self, servers, entries, fields}: ChosenState) {
    const settings = {...DEFAULT_SETTINGS, ...options.settings};
    // eslint-disable-next-line no-restricted-globals -- A unit test has no trace to print into.
    const print = (line: string): void => console.log(`${self}: ${line}`);
    super({self, servers, settings, log: print}, YOUR_FILES);
    const {log} = Object.assign(this.state, fields);
    const {snapshot} = fields;
    if (snapshot !== null) log.resetTo(snapshot.lastIncludedIndex, snapshot.lastIncludedTerm);
    for (const entry of entries) log.append(entry);
    this.disk = new TestDisk(options.records ?? []);
    this.raftService = createRaftService(this, {
      disk: this.disk,
      snapshotBytes: options.snapshotBytes,
      read: () => Promise.resolve(this.state.role === 'leader'),
    });
  }

  get sent(): readonly Outgoing[] {
    return this.outgoing.map(({to, message}) => ({to, message}));
  }

  createTiming(): TimingRules {
    // Sinon marks its fake functions with their clock.
    if (Reflect.get(setTimeout, 'clock') === undefined) {
      throw new Error('Call sinon.useFakeTimers() before createTiming(). Real timers would go on ' +
        'after the test, and the run would never end.');
    }
    this.ownTiming = new YOUR_FILES.Timing(this);
    this.connect(this.ownTiming, this.ownReads);
    return this.ownTiming;
  }

  createReads(): ReadRules {
    this.ownReads = new YOUR_FILES.Reads(this);
    this.connect(this.ownTiming, this.ownReads);
    return this.ownReads;
  }
}
