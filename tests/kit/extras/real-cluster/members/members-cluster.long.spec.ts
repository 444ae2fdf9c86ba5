/** Lab 13 on six real processes: orders at the prompt, large snapshots, a restart and the check. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../../../harness/host/register.js';
import {choose} from '../../../../../harness/handout/choice';
import {copyFiles} from '../../../../../harness/handout/copy-files';
import {writeFiles} from '../../../../../harness/handout/write-copy';
import type {CheckResult} from '../../../../../harness/extras/real-cluster/check/cluster-check';
import {freePorts} from '../../../../../harness/extras/real-cluster/free-ports';
import {
  prepareMemberServers,
} from '../../../../../harness/extras/real-cluster/members/member-servers';
import {MembersCheck} from '../../../../../harness/extras/real-cluster/members/members-check';
import {RedisConnection} from '../../../../../harness/extras/real-cluster/redis/redis-connection';
import {prepareDataFolder} from '../../../../../harness/extras/real-cluster/storage/data-folder';
import {requestPatiently} from '../../../../../harness/extras/real-cluster/typed-orders';
import {findSubject} from '../../../../../harness/scenario/subject';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {eventually, HANGS_AFTER_MS, untilAnswered} from '../../../waiting';
import {RealCluster} from '../real-cluster';
import {Running} from '../running-command';

/** These values together are too large for a snapshot in the records. */
const KEYS = 50;
const VALUE = 'v'.repeat(100_000);

describe('a cluster of lab 13', () => {
  const {servers, kind} = prepareMemberServers(findSubject('reference'));
  let real: RealCluster;
  beforeEach(async () => { real = await RealCluster.make({servers, kind: kind!}); });
  afterEach(() => real.remove());

  const type = async (line: string) => (await requestPatiently(line, real.cluster)).text;
  const hasSnapshotFile = (id: string): boolean =>
    fs.readFileSync(path.join(real.data, id, 'records'), 'latin1').includes('"snapshotFile"');

  /** A busy machine may have an election at any time, so an order may have to be repeated. */
  function change(order: string, members: string): Promise<void> {
    return eventually(order, async () => {
      await type(order);
      return await type('members') === members;
    });
  }

  async function askAt(id: string, words: readonly string[]): Promise<unknown> {
    const connection = new RedisConnection(real.cluster.addresses[id]!);
    return connection.ask(words).finally(() => connection.end());
  }

  it('keeps its members and keys through large snapshots and a restart', async () => {
    await real.start();
    await change('remove S1', 'voters S2 S3, learners none, spares S1 S4 S5 S6');
    let writes = 0;
    await eventually('the snapshots are files', async () => {
      await untilAnswered(async () =>
        expect(await askAt(real.leader, ['SET', `key${writes % KEYS}`, VALUE])).to.equal('OK'));
      return ++writes >= KEYS && ['S2', 'S3'].every(hasSnapshotFile);
    });
    await change('add S4', 'voters S2 S3, learners S4, spares S1 S5 S6');
    const members = 'voters S2 S3 S4, learners none, spares S1 S5 S6';
    await change('promote S4', members);
    expect(hasSnapshotFile('S4')).to.equal(true);

    await real.cluster.stop();
    await real.start();
    await eventually('S4 leads', async () =>
      await type('transfer S4') === 'done' || real.leader === 'S4');
    await eventually('S4 counts the keys', async () => await askAt('S4', ['DBSIZE']) === KEYS);
    for (const spare of ['S1', 'S6']) {
      await eventually(`${spare} passes RAFT on`,
        async () => await askAt(spare, ['RAFT', 'MEMBERS']) === members);
    }
    expect(() => prepareDataFolder(real.data, ['S1'])).to.throw('holds a cluster of lab 13');
  });
});

describe('the check of lab 13', () => {
  let folder: string;
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-members-')); });
  afterEach(() => removeFolder(folder));

  async function check(
    named: string, orderWithinMs: number, lines: string[] = [],
  ): Promise<CheckResult> {
    const subject = findSubject(named);
    const {servers, kind} = prepareMemberServers(subject);
    const port = await freePorts(2 * servers);
    return new MembersCheck({
      subject, servers, kind: kind!, port, serverPort: port + servers, seed: 1,
      data: path.join(folder, 'data'), least: {seconds: 0, rounds: 3, writes: 100},
      tell: line => lines.push(line),
    }, orderWithinMs).run();
  }

  it('replaces all first voters of the reference, and explains its answers', async () => {
    const lines: string[] = [];
    const result = await check('reference', HANGS_AFTER_MS, lines);
    if (result.kind === 'unknown') expect(result.reason).to.match(/^too little happened/);
    else expect(result, lines.join('\n')).to.include({kind: 'explained'});
    expect(lines.join('\n')).to.match(/killed[^]*remove S1 was done[^]*remove S3 was done/);
  });

  it('fails code that refuses every change', async () => {
    const subject = path.join(folder, 'mine');
    fs.cpSync(findSubject('reference').folder, subject, {recursive: true});
    const file = path.join(subject, 'members/configuration.ts');
    fs.writeFileSync(file, fs.readFileSync(file, 'utf8')
      .replace(/^export function changeFor\(.*\{$/m, '$& return \'invalid\';'));
    expect(await check(subject, 1_000)).to.include({kind: 'ended'})
      .and.have.property('line').that.includes('not replaced: "add S4" did not work');
  });
});

describe('a copy with lab 13 and without lab 7', () => {
  let copy: string;
  beforeEach(() => { copy = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-members-')); });
  afterEach(() => removeFolder(copy));

  for (const labs of ['13', '6,13']) {
    it(`says what the cluster needs, if it has labs ${labs}`, async () => {
      writeFiles(copyFiles(choose(labs)), copy);
      fs.symlinkSync(path.join(root, 'node_modules'), path.join(copy, 'node_modules'), 'junction');
      const program = path.join(copy, 'harness/cli/flotilla.js');
      const {code, err} = await new Running(['cluster', '--lab', '13'], [], program).ended();
      expect(err).to.match(/^flotilla: .* needs your driver and transport of lab 7, .*\n$/);
      expect(code).to.equal(2);
    });
  }
});
