/**
 * Servers that return to all they have stored: however much it is, they start, and it is there.
 *
 * Read next: stored-folder.ts, which makes what a long life leaves behind.
 */
import {expect} from 'chai';
import {kindsToTest} from '../../full-size';
import {RealCluster} from './real-cluster';
import {storeFolder} from './stored-folder';
import type {Stored} from './stored-folder';

/** Thirty values of 100 kB make the next snapshot wait until some 23,000 entries follow. */
const thirtyValues = {keys: 30, valueBytes: 100_000};

const cases: readonly (Stored & {readonly what: string})[] = [
  {what: 'one server with 22,000 entries behind its snapshot', servers: ['S1'],
    snapshot: thirtyValues, entries: 22_000},
  {what: 'three servers with 100,000 keys', servers: ['S1', 'S2', 'S3'],
    snapshot: thirtyValues, entries: 100_000},
  {what: 'one server with 150,000 entries in one record', servers: ['S1'],
    snapshot: thirtyValues, entries: 150_000, entriesARecord: 150_000},
];

describe('a data folder with much in it', () => {
  let real: RealCluster;

  afterEach(() => real.remove());

  for (const {what, ...stored} of kindsToTest(cases, one => String(one.entriesARecord))) {
    it(`starts again: ${what}`, async () => {
      real = await RealCluster.make({servers: stored.servers.length});
      storeFolder(real.data, stored);
      await real.start();

      expect(await real.ask(client => client.strlen('big:0'))).to.equal(100_000);
      const last = stored.entries - 1;
      expect(await real.ask(client => client.get(`key:${last}`))).to.equal(String(last));
      expect(await real.ask(client => client.set('key:new', 'yes'))).to.equal('OK');
      expect(real.events.filter(({kind}) => kind === 'ended')).to.deep.equal([]);
    });
  }
});
