/**
 * Parts of a cluster's data folder that were put back from a copy: what is safe, and what is not.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {
  folderOfServer, generationOf, prepareDataFolder,
} from '../../../../../harness/extras/real-cluster/storage/data-folder';
import {
  raiseGeneration, refuseOlderFolders,
} from '../../../../../harness/extras/real-cluster/storage/generation';
import {RecordFile} from '../../../../../harness/extras/real-cluster/storage/record-file';
import {
  RecordFileError, WHAT_NOW,
} from '../../../../../harness/extras/real-cluster/storage/record-format';

const SERVERS = ['S1', 'S2', 'S3'];
const PARTS = ['cluster.json', ...SERVERS];

describe('a data folder', () => {
  let folder: string;
  let data: string;

  beforeEach(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-generation-'));
    data = path.join(folder, 'data');
    prepareDataFolder(data, SERVERS);
  });

  afterEach(() => fs.rmSync(folder, {recursive: true, force: true}));

  /** As a cluster starts, without its processes. */
  function start(): void {
    prepareDataFolder(data, SERVERS);
    const generation = generationOf(data, SERVERS);
    refuseOlderFolders(generation);
    raiseGeneration(generation, {isStopped: false});
  }

  async function write(record: string): Promise<void> {
    const {cluster} = JSON.parse(fs.readFileSync(path.join(data, 'cluster.json'), 'utf8'));
    for (const server of SERVERS) {
      const disk = RecordFile.open(
        {folder: folderOfServer(data, server), owner: {cluster, server}});
      disk.append(record);
      await disk.close();
    }
  }

  const stop = (): void => raiseGeneration(generationOf(data, SERVERS), {isStopped: true});

  function copy(name: string): void {
    fs.cpSync(data, path.join(folder, name), {recursive: true});
  }

  function putBack(name: string, parts: readonly string[]): void {
    for (const part of parts) {
      fs.rmSync(path.join(data, part), {recursive: true, force: true});
      fs.cpSync(path.join(folder, name, part), path.join(data, part), {recursive: true});
    }
  }

  function refusal(): string | undefined {
    try {
      start();
      return undefined;
    } catch (error) {
      if (error instanceof RecordFileError) return error.message;
      throw error;
    }
  }

  /** All choices of parts, none and all included. */
  const choices = Array.from({length: 2 ** PARTS.length}, (_, bits) =>
    PARTS.filter((_part, n) => (bits >> n) % 2 === 1));

  for (const moment of ['stopped', 'running', 'new']) {
    it(`takes from a copy of when it was ${moment} all or cluster.json alone`, async () => {
      if (moment === 'new') copy('before');
      start();
      await write('"old"');
      if (moment === 'running') copy('before');
      stop();
      if (moment === 'stopped') copy('before');
      start();
      await write('"acknowledged"');
      stop();
      copy('now');
      for (const parts of choices) {
        putBack('now', PARTS);
        putBack('before', parts);
        const isWhole = parts.length === 0 || parts.length === PARTS.length;
        const isSafe = isWhole || parts.join() === 'cluster.json';
        const said = refusal();
        expect(said === undefined, `${parts.join()}: ${said}`).to.equal(isSafe);
        if (!isSafe) expect(said).to.include(WHAT_NOW);
      }
    });
  }

  it('names the server that is behind, and changes nothing', () => {
    start();
    copy('before');
    stop();
    start();
    stop();
    putBack('before', ['S2']);
    copy('found');
    expect(refusal()).to.equal(`${path.join(data, 'S2')} is older than the rest of the cluster, ` +
      `so it would forget what was acknowledged since. ${WHAT_NOW}`);
    for (const part of ['cluster.json', 'S1/generation', 'S2/generation', 'S3/generation']) {
      expect(fs.readFileSync(path.join(data, part), 'utf8'), part)
        .to.equal(fs.readFileSync(path.join(folder, 'found', part), 'utf8'));
    }
  });

  it('refuses the records alone of a copy, however long they are', async () => {
    start();
    await write(`"${'long'.repeat(2_000)}"`);
    stop();
    copy('before');
    start();
    for (const server of SERVERS) {
      // As after a snapshot: shorter than before.
      fs.cpSync(path.join(data, server, 'records'), path.join(folder, server));
      fs.truncateSync(path.join(data, server, 'records'), 60);
      fs.rmSync(path.join(data, server, 'closed'));
    }
    stop();
    putBack('before', ['S3/records']);
    expect(refusal()).to.match(/S3.records is not as its server left it/);
  });

  it('that was left in the middle of a start or stop goes on', async () => {
    for (const isStopped of [false, true]) {
      for (let steps = 0; steps <= 4; steps++) {
        start();
        await write('"kept"');
        const generation = generationOf(data, SERVERS);
        let left = steps;
        const orFail = (): void => {
          if (left-- === 0) throw new Error('power cut');
        };
        const cut = {
          ...generation,
          write: (content: object): void => { orFail(); generation.write(content); },
          folderOf: (server: string): string => {
            // The number is read first, and then written.
            if (wasRead.has(server)) orFail();
            wasRead.add(server);
            return generation.folderOf(server);
          },
        };
        const wasRead = new Set<string>();
        expect(() => raiseGeneration(cut, {isStopped}), `${steps}`).to.throw('power cut');
        expect(refusal(), `${steps} steps, stop: ${isStopped}`).to.equal(undefined);
      }
    }
  });
});
