/**
 * A service whose large snapshots are files has one state, however the files come.
 *
 * Read next: harness/extras/real-cluster/storage/filed-snapshots.ts.
 */
import {expect} from 'chai';
import diagnostics from 'node:diagnostics_channel';
import type {Command, Json} from '../../../../../harness/raft/messages';
import type {RaftService, Service} from '../../../../../harness/raft/service';
import {
  filingService, NEEDED, REACHED,
} from '../../../../../harness/extras/real-cluster/storage/filed-snapshots';
import type {
  NeededFile, ReachedSnapshot, SnapshotOrder,
} from '../../../../../harness/extras/real-cluster/storage/filed-snapshots';
import type {
  FiledSnapshot,
} from '../../../../../harness/extras/real-cluster/storage/snapshot-names';

/** The state of the service: all commands. */
const commands: Command[] = [];

class Store implements Service {
  apply(_index: number, _term: number, command: Command) { commands.push(command); }
  restore(_index: number, data: Json) {
    commands.splice(0, Infinity, ...data as readonly Command[]);
  }
  leadershipEnded() {}
  handleRequest() {}
}

const fileOf = (index: number): string => `snapshot-${index}-1-00000000`;

describe('a service whose large snapshots are files', () => {
  let taken: (readonly [index: number, data: Json])[];
  let reached: ReachedSnapshot[];
  let service: Service;

  const note = (message: unknown): void => { reached.push(message as ReachedSnapshot); };
  const order = (operation: SnapshotOrder): void =>
    service.handleRequest(JSON.parse(JSON.stringify({operation})), () => undefined);
  const use = (index: number): void =>
    order({op: 'useSnapshot', key: '', index, file: fileOf(index)});
  const finish = (index: number, files: FiledSnapshot): void =>
    order({op: 'finishSnapshot', key: '', index, files});
  const applyThrough = (last: number, first = 1): void => {
    for (let index = first; index <= last; index++) service.apply(index, 1, `command ${index}`);
  };

  beforeEach(() => {
    [taken, reached] = [[], []];
    commands.length = 0;
    const raft: RaftService = {
      self: 'S1', leaderId: null, storedBytes: 0, snapshotBytes: 1,
      submit: () => ({index: 0, term: 0}), read: () => Promise.resolve(false), log: () => undefined,
      takeSnapshot: (index, data) => { taken.push([index, data]); },
    };
    service = new (filingService(Store))(raft);
    diagnostics.subscribe(REACHED, note);
  });
  afterEach(() => diagnostics.unsubscribe(REACHED, note));

  it('asks for its changes when it is as far as the file', () => {
    applyThrough(4);
    use(5);
    expect(reached).to.deep.equal([]);
    applyThrough(7, 5);
    expect(reached.map(({index}) => index)).to.deep.equal([5]);
    const since = reached[0]!.changesAfter(5)?.map(({command}) => command);
    expect(since).to.deep.equal(['command 6', 'command 7']);
  });

  it('adds its changes once to a state that two servers have made', () => {
    applyThrough(9);
    use(8);
    use(8);
    use(7);
    expect(reached.map(({index}) => index)).to.deep.equal([8]);
    finish(9, {snapshotFile: fileOf(8), changesFile: fileOf(8)});
    applyThrough(12, 10);
    use(11);
    expect(reached.map(({index}) => index)).to.deep.equal([8, 11]);
  });

  it('never goes back to a file that comes late', () => {
    applyThrough(9);
    use(8);
    finish(9, {snapshotFile: fileOf(8), changesFile: fileOf(8)});
    use(6);
    finish(7, {snapshotFile: fileOf(6), changesFile: fileOf(6)});
    expect(taken.map(([index]) => index)).to.deep.equal([9]);
    expect(reached.map(({index}) => index)).to.deep.equal([8]);
  });

  it('says so if it has forgotten the changes that are asked for', () => {
    applyThrough(9);
    use(5);
    finish(7, {snapshotFile: fileOf(5), changesFile: fileOf(5)});
    expect(reached[0]!.changesAfter(6)).to.equal(undefined);
    expect(reached[0]!.changesAfter(8)).to.deep.equal([{term: 1, command: 'command 9'}]);
  });

  it('is as before when it gets the state and its changes back', () => {
    const changes = [{term: 1, command: 'b'}, {term: 2, command: 'c'}];
    const contents: Readonly<Record<string, Json>> = {[fileOf(1)]: ['a'], [fileOf(2)]: changes};
    const answer = (message: unknown): void => {
      const needed = message as NeededFile;
      needed.content = contents[needed.file];
    };
    diagnostics.subscribe(NEEDED, answer);
    service.restore(3, {snapshotFile: fileOf(1), changesFile: fileOf(2)});
    diagnostics.unsubscribe(NEEDED, answer);
    service.apply(4, 2, 'd');
    expect(commands).to.deep.equal(['a', 'b', 'c', 'd']);
  });
});
