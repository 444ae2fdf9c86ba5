/** An unreadable file of the kit is the kit's fault. All that a student causes is theirs. */
import {expect} from 'chai';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {runSeed} from '../../../harness/scenario/run';
import {findSubject} from '../../../harness/scenario/subject';
import type {Subject} from '../../../harness/scenario/subject';
import type {FailureParts} from '../../../harness/world/lab-failure';
import {referenceBut, referenceWith} from './broken-subject';
import {Hosts} from './three-hosts';

const HANDLER = '  const {term, prevLogIndex, prevLogTerm, entries} = request;';
const inHandler = (id: string, code: string): Subject =>
  referenceWith(id, {file: 'replication.ts', after: HANDLER, code});

const STUDENTS_FAULTS: Readonly<Record<string, () => Subject>> = {
  'a file that the kit imports is missing': () => referenceBut('no-terms', {'terms.ts': null}),
  'a function that the kit calls is missing': () =>
    referenceBut('no-exports', {'replication.ts': 'export {};'}),
  'the kit\'s code trips over the student\'s state': () =>
    inHandler('no-log', 'Object.assign(server.state, {log: null}); return null as never;'),
  'an error has the name of the kit\'s': () => inHandler('forged',
    'throw Object.assign(new Error(\'x\'), {name: \'KitDamaged\', fault: \'kit\'});'),
};

describe('a fault in a box', () => {
  const hosts = new Hosts();
  after(() => hosts.close());

  async function failuresOn(subject: Subject): Promise<readonly (FailureParts | undefined)[]> {
    const test = registry.scenariosOf(findLab('replication')).find(({name}) => name === 'json')!;
    const failures = [];
    for (const host of [hosts.inProcess, hosts.process]) {
      failures.push((await runSeed(test, {subject, host, seed: 1})).outcome.failure?.parts);
    }
    return failures;
  }

  for (const [title, subjectOf] of Object.entries(STUDENTS_FAULTS)) {
    it(`is the student's if ${title}`, async () => {
      for (const parts of await failuresOn(subjectOf())) {
        expect(parts).to.include({kind: 'contract', cause: 'fault'});
      }
    });
  }

  // This test is the last, because it ends the hosts' process.
  it('is the kit\'s if one of its files is gone', async () => {
    const overlay = {'log.ts': path.join(root, 'harness/raft/gone.ts')};
    const [atHome, apart] = await failuresOn({...findSubject('reference'), overlay});
    const problem = 'cannot load harness/raft/gone.ts (ENOENT';
    expect(atHome?.kind).to.equal('kit');
    expect(atHome?.claim).to.include(`This is a bug in the lab kit, not in your Raft: ${problem}`);
    // Another process is not believed. Its death makes the grader run the control again.
    expect(apart).to.include({kind: 'contract', cause: 'process'});
    expect(apart?.claim).to.include(problem);
  });
});
