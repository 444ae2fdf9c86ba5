/** A real cluster of lab 6 keeps its data, however long its log grows. */
import {expect} from 'chai';
import type {ClusterOptions} from '../../../../../harness/extras/real-cluster/cluster';
import {
  folderOfServer, prepareDataFolder,
} from '../../../../../harness/extras/real-cluster/storage/data-folder';
import {RecordFile} from '../../../../../harness/extras/real-cluster/storage/record-file';
import {TIMING_SERVERS} from '../../../../../harness/extras/real-cluster/timing/timing-servers';
import {RealCluster} from '../real-cluster';
import {sendNoConflictFields, useShortWaySubject} from './short-way-subject';

/** A leader that backed up by one entry per heartbeat would need longer than a test may hang. */
const MISSED_ENTRIES = 15_000;

async function withCluster(
  options: Partial<ClusterOptions>, use: (real: RealCluster) => Promise<void>,
): Promise<void> {
  const real = await RealCluster.make({own: TIMING_SERVERS, holdUnsynced: true, ...options});
  try {
    await real.start();
    await use(real);
    expect(real.events.filter(({kind}) => kind === 'ended')).to.deep.equal([]);
  } finally {
    await real.remove();
  }
  expect(real.left).to.deep.equal([]);
}

/** S1 and S2 get a long log, and S3 has missed all of it. */
async function writeLongLogs(data: string): Promise<void> {
  const cluster = prepareDataFolder(data, ['S1', 'S2', 'S3'], 6);
  const entries = Array.from({length: MISSED_ENTRIES}, (_, position) => {
    const operations = [{op: 'set', key: 'count', value: String(position + 1)}];
    return {term: 1, command: JSON.stringify({id: `earlier-${position}`, operations})};
  });
  for (const server of ['S1', 'S2']) {
    const file = RecordFile.open({folder: folderOfServer(data, server), owner: {cluster, server}});
    file.append(JSON.stringify({currentTerm: 1, votedFor: 'S1'}));
    file.append(JSON.stringify({from: 1, entries}));
    await file.close();
  }
}

async function catchUp(real: RealCluster): Promise<void> {
  expect(await real.ask(client => client.get('count'))).to.equal(String(MISSED_ENTRIES));
  await real.until('S3 has committed all entries', () => real.cluster.view()
    .some(({id, status}) => id === 'S3' && (status?.commitIndex ?? 0) > MISSED_ENTRIES));
}

describe('a real cluster of lab 6', () => {
  const folders = useShortWaySubject();

  it('outlives 5 MB of commands, also after a restart', async () => {
    await withCluster({...folders, servers: 1}, async real => {
      const valueOf = (count: number): string => String(count).padEnd(100_000, '.');
      for (let count = 1; count <= 60; count++) {
        await real.ask(client => client.set('large', valueOf(count)));
      }
      await real.cluster.stop();
      await real.start();
      expect(await real.ask(client => client.get('large'))).to.equal(valueOf(60));
      await real.until('the status shows the whole log, with the read', () =>
        real.cluster.view().some(({status}) => status?.logFrom === 1 && status.logTo > 60));
    });
  });

  it('lets a follower catch up that has missed thousands of entries', async () => {
    await writeLongLogs(folders.data);
    await withCluster(folders, async real => {
      await catchUp(real);
      await real.until('the leader knows it', () => real.cluster.view()
        .some(({status}) => (status?.matchIndex['S3'] ?? 0) > MISSED_ENTRIES));
      expect(real.events.filter(({kind}) => kind === 'log')).to.deep.equal([]);
    });
  });

  it('lets a follower catch up that sends no conflict fields, and says so', async () => {
    sendNoConflictFields(folders.subject);
    await writeLongLogs(folders.data);
    await withCluster(folders, async real => {
      await catchUp(real);
      expect(JSON.stringify(real.events)).to.include('sends no conflictIndex (lab 3, step 6)');
    });
  });

  it('runs a solution with all of labs 6 and 7, through kills', async () => {
    await withCluster({subject: 'reference'}, async real => {
      await real.ask(client => client.set('foo', '42'));
      await real.killAll();
      expect(await real.ask(client => client.get('foo'))).to.equal('42');
    });
  });
});
