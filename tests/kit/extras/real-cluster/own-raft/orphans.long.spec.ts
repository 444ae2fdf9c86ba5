/** A server may go on for a moment before it notices that its cluster is gone. */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import path from 'node:path';
import {skipBecause} from '../../../skip';
import {eventually} from '../../../waiting';
import {isRunning} from '../real-cluster';

const ORPHAN_SERVER = path.join(__dirname, 'fixtures/orphan-server.js');

describe('a server whose cluster has just been killed', () => {
  for (const habit of ['reports', 'fails', 'fails while its channel is open', 'hangs']) {
    it(`ends with its program if it ${habit}`, async function () {
      if (process.platform === 'win32') skipBecause(this, 'needs signals');
      const cluster = spawn(process.execPath, [ORPHAN_SERVER, habit]);
      const [line] = await once(cluster.stdout, 'data');
      const pids = String(line).split(' ').map(Number);
      expect(pids).to.have.length(2);
      await eventually('the server and its program are gone', () => !pids.some(isRunning));
    });
  }
});
