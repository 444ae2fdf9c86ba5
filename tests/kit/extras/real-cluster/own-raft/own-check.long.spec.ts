/** `cluster --check` on servers of lab 12: right ones, and one that confirms too early. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {FaultName} from '../../../../../harness/extras/real-cluster/check/advice';
import {ClusterCheck} from '../../../../../harness/extras/real-cluster/check/cluster-check';
import type {CheckResult} from '../../../../../harness/extras/real-cluster/check/cluster-check';
import {freePorts} from '../../../../../harness/extras/real-cluster/free-ports';
import {loadOwnServers} from '../../../../../harness/extras/real-cluster/own-servers';
import {findSubject} from '../../../../../harness/scenario/subject';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {copyOf, edit} from '../../../cli/run-flotilla';
import {casesToTest} from '../../../full-size';
import {needLanguage} from './languages';

const SERVERS = 3;

async function check(
  named: string, file: string, firstFaults: readonly FaultName[],
): Promise<CheckResult> {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-own-check-'));
  const subject = findSubject(named);
  const port = await freePorts(2 * SERVERS);
  try {
    return await new ClusterCheck({
      subject, own: await loadOwnServers(subject, file), servers: SERVERS, seed: 1, firstFaults,
      port, serverPort: port + SERVERS, data: path.join(folder, 'data'), tell: () => undefined,
      least: {seconds: 0, rounds: firstFaults.length, writes: 100},
    }).run();
  } finally {
    removeFolder(folder);
  }
}

describe('cluster --check, for lab 12', () => {
  const allFiles = ['raft.py', 'raft.ts', 'raft.go', 'Raft.java'];
  for (const file of casesToTest({usual: ['raft.py'], full: allFiles})) {
    it(`explains all answers of the reference: ${file}`, async function () {
      needLanguage(this, file);
      const result = await check('reference', file, ['all', 'behind', 'alone', 'deposed']);
      if (result.kind === 'unknown') expect(result.reason).to.match(/^too little happened/);
      else expect(result).to.include({kind: 'explained'});
    });
  }

  it('fails a leader that confirms a write before it is replicated', async function () {
    needLanguage(this, 'raft.py');
    const copy = copyOf('reference');
    edit(copy.path, 'own-raft/raft.py', 'sorted(held)[-self.majority]', 'max(held)');
    const result = await check(copy.path, 'raft.py', ['alone']).finally(copy.clean);
    expect(result).to.have.nested.property('contradiction.lookAt')
      .that.includes('call it only when a majority has the entry')
      .and.matches(/\n {2}npx flotilla test 12b 12c --subject .+ --program raft\.py$/);
  });
});
