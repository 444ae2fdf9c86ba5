/**
 * Where groups are several servers: whose Raft they run on, and whose mistake a failure is.
 *
 * Read next: ../../../../harness/protocols/shards/group-servers.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {runSeed} from '../../../../harness/scenario/run';
import type {SeedRun} from '../../../../harness/scenario/run';
import {findSubject} from '../../../../harness/scenario/subject';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {allMutants, layOver} from '../../mutants/lay-over';

describe('groups of three servers', () => {
  const host = new InProcessHost();
  const reference = findSubject('reference');
  let folder: string;
  before(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-group-servers-')); });
  after(async () => {
    removeFolder(folder);
    await host.close();
  });

  /** @param file of the reference, with a text in place of another. */
  function run(file?: string, ...[text = '', other = '']: readonly string[]): Promise<SeedRun> {
    const definition = registry.scenariosOf(findLab('shards'))
      .find(({name}) => name === 'leaders-crash')!;
    const overlay: Record<string, string> = {};
    if (file !== undefined) {
      const whole = fs.readFileSync(path.join(reference.folder, file), 'utf8');
      expect(whole).to.include(text);
      overlay[file] = path.join(folder, file);
      fs.writeFileSync(overlay[file], whole.replace(text, () => other));
    }
    return runSeed(definition, {subject: {...reference, overlay}, host, seed: 1, wholeTrace: true});
  }

  const serversIn = ({trace: {steps}}: SeedRun): readonly string[] => [...new Set(
    steps.flatMap(step => step.kind === 'input' && /^S\d$/.test(step.box) ? [step.box] : []))];

  it('run on the subject\'s Raft', async () => {
    const ran = await run();
    expect(ran.outcome.verdict).to.equal('passed');
    expect(ran.outcome.remark).to.equal(undefined);
    expect(serversIn(ran)).to.have.members(['S1', 'S2', 'S3', 'S4', 'S5', 'S6']);
  });

  it('are one box each where a part of Raft is not written', async () => {
    const ran = await run('compaction.ts', 'const {state} = server;',
      'return todo(7, \'takeSnapshot\', server, index, data);');
    expect(ran.outcome.verdict).to.equal('passed');
    expect(ran.outcome.remark).to.match(/^Each group ran as one server/);
    expect(serversIn(ran)).to.deep.equal([]);
  });

  it('catch without a Raft what leaders that crash would show', async () => {
    const definition = registry.find(findLab('shards'), 'leaders-crash');
    const unwritten = path.join(findSubject('skeleton').folder, 'election.ts');
    for (const id of ['K-new-serial', 'K-gives-up', 'G-does-twice']) {
      const mutant = allMutants().find(one => one.lab === 11 && one.id === id)!;
      const {overlay, ...rest} = layOver(mutant);
      const subject = {...rest, overlay: {...overlay, 'election.ts': unwritten}};
      const {outcome: {verdict, remark}} = await runSeed(definition, {subject, host, seed: 1});
      expect([verdict, remark === undefined], id).to.deep.equal(['failed', false]);
    }
  });

  it('say that a mistake is one of Raft, where a rule breaks and where nobody leads', async () => {
    const withoutMajority = ['Math.floor(servers.length / 2)]', '0]'];
    const withoutVotes = ['const voteGranted = ', 'const voteGranted = false && '];
    for (const [file, edit, claim] of [
      ['commit.ts', withoutMajority, /^The commit rule is broken/],
      ['election.ts', withoutVotes, /^No leader of G1/],
    ] as const) {
      const {outcome: {failure}} = await run(file, ...edit);
      expect(failure?.parts.claim).to.match(claim);
      expect(failure?.parts.hint).to.match(/^The groups run on your labs 3 to 7/);
    }
  });
});
