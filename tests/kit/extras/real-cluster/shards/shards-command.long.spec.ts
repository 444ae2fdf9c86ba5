/**
 * `flotilla cluster --groups` and `flotilla shards` as people type them.
 */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {freePorts} from '../../../../../harness/extras/real-cluster/free-ports';
import {OneProcess} from '../../../cli/one-process';
import {copyOf, edit, flotilla, program} from '../../../cli/run-flotilla';
import {eventually} from '../../../waiting';

describe('npx flotilla shards', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-shards-'));
  const data = path.join(folder, 'data');
  const mine = copyOf('skeleton');
  let one: OneProcess;
  before(() => { one = new OneProcess(); });
  let port: string;
  let cluster: ChildProcess;
  let said = '';

  const clusterWords = (...more: readonly string[]): readonly string[] => [
    'cluster', '--groups', '2', '--servers', '1', '--data', data, '--port', port,
    '--server-port', String(Number(port) + 3), ...more,
  ];

  before(async () => {
    port = String(await freePorts(5));
    for (const file of ['mover', 'placement', 'shard-server']) {
      fs.cpSync(`reference/shards/${file}.ts`, path.join(mine.path, `shards/${file}.ts`));
    }
    // The first configuration must not depend on it.
    edit(mine.path, 'shards/placement.ts', 'a < b ? -1 : 1', 'a < b ? 1 : -1');
    cluster = spawn(process.execPath, [program, ...clusterWords(
      '--subject', mine.path, '--raft', 'reference')], {stdio: ['ignore', 'pipe', 'inherit']});
    cluster.stdout!.setEncoding('utf8').on('data', (text: string) => { said += text; });
    await eventually('each group has a leader',
      () => /G1: S1 leads/.test(said) && /G2: S2 leads/.test(said), {explain: () => said});
  });

  after(async () => {
    one.close();
    cluster.kill('SIGINT');
    await eventually('the cluster has ended', () => cluster.exitCode !== null);
    expect(cluster.exitCode).to.equal(0);
    mine.clean();
    fs.rmSync(folder, {recursive: true});
  });

  it('shows the shards and the port of each group', () => {
    const {code, out} = flotilla(['shards', '--port', port]);
    expect(out).to.equal([
      'group   leader             shards',
      `G1      S1 at port ${port}   0 1 2 3 4 5`,
      `G2      S2 at port ${Number(port) + 1}   6 7 8 9 10 11`, '',
    ].join('\n'));
    expect(code).to.equal(0);
  });

  it('says that a group has a shard already', async () => {
    const {code, out} = await one.flotilla(['shards', 'move', '7', '--to', '2', '--port', port]);
    expect(out).to.match(/^G2 has shard 7 already\n/);
    expect(code).to.equal(0);
  });

  it('moves a shard, and finishes what a crashed mover began', () => {
    const crashed = flotilla(['shards', 'move', '3', '--to', '2', '--data', data,
      '--crash-after', 'freeze']);
    expect(crashed.out).to.match(/^4\. G1 freezes shard 3\nThe mover has crashed\./m)
      .and.to.match(/\nShard 3 is on its way from G1 to G2\n$/);
    expect(crashed.code).to.equal(0);
    const next = flotilla(['shards', 'move', '4', '--to', 'G2', '--port', port]);
    expect(next.out).to.match(/^Another mover began with configuration 2: it is finished first$/m)
      .and.to.match(/\nG1 .* 0 1 2 5\nG2 .* 3 4 6 7 8 9 10 11\n$/);
    const spread = flotilla(['shards', 'spread', '--groups', '1', '--port', port]);
    expect(spread.out).to.match(/\nG1 .* 0 1 2 3 4 5 6 7 8 9 10 11\nG2 .* -\n$/);
  });

  it('says what of the mover is not written yet, and exits with 1', () => {
    const file = path.join(mine.path, 'shards/mover.ts');
    const written = fs.readFileSync(file);
    fs.cpSync('skeleton/shards/mover.ts', file);
    const {code, err} = flotilla(['shards', 'move', '3', '--to', '2', '--port', port]);
    fs.writeFileSync(file, written);
    expect(err).to
      .match(/^flotilla: mine\/shards\/mover\.ts:\d+: changeTo\(\) is not written yet\n$/);
    expect(code).to.equal(1);
  });

  it('begins nothing if a word is wrong: one line, and exit 2', async () => {
    const here = ['--port', port];
    const nobody = String(Number(port) + 2);
    const plain = path.join(folder, 'plain');
    fs.mkdirSync(plain);
    fs.writeFileSync(path.join(plain, 'cluster.json'), '{}');
    for (const [words, says] of [
      [['shards', 'mvoe', '3', '--to', '1', ...here], /"shards mvoe": did you mean move\?$/m],
      [['shards', 'list'], /no command "shards list"\. There are move and spread$/m],
      [['shards', '--prot', port], /unknown option '--prot'/],
      [['shards', 'move', '12', '--to', '1', ...here], /a whole number from 0 to 11, not "12"$/m],
      [['shards', 'move', '3', '--to', '3', ...here], /no group "3": the cluster has G1, G2$/m],
      [['shards', 'move', '3', ...here], /name the group that is to have it: --to 2$/m],
      [['shards', 'move', '3', '--to', '1', '--crash-after', '0', ...here], /--crash-after takes/],
      [['shards', 'move', '3', '4', '--to', '2', ...here], /"4" is one word too many: move/],
      [['shards', 'spread', '1', ...here], /"1" is one word too many: spread/],
      [['shards', 'move', '3', '--to', '1', '--crash-after', 'x', ...here], /takes freeze, inst/],
      [['shards', 'spread', '--groups', '1,,2', ...here], /no group ""/],
      [['shards', '--port', nobody], /no server answers at port \d+\. Start groups with: npm/],
      [['shards', '--data', folder], /holds no cluster of groups$/m],
      [['shards', '--data', data, ...here], /--port and --data both name a cluster/],
      [clusterWords(), /is in use by process \d+$/m],
      [clusterWords('--subject', 'skeleton'),
        /^flotilla: skeleton\/\w+\.ts: \w+\(\) is not written yet, .* --raft$/m],
      [clusterWords('--subject', 'skeleton', '--raft', 'reference'),
        /skeleton\/shards\/shard-server\.ts: startGroup\(\) is not written yet \(lab 11\)$/m],
      [clusterWords('--raft', 'nowhere'), /there is no folder "nowhere"/],
      [['cluster', '--groups', '2', '--check', '--subject', 'skeleton'],
        /^flotilla: skeleton\/\w+\.ts: \w+\(\) is not written yet, .* --raft$/m],
      [['cluster', '--groups', '2', '--check', '--subject', mine.path, '--raft', 'reference'],
        /shards\/shard-client\.ts: ShardClient\.perform\(\) is not written yet \(lab 11\)$/m],
      [['cluster', '--groups', '1', '--check'], /--check moves shards between groups/],
      [['cluster', '--groups', '2', '--check', '--data', data], /--check does without --data/],
      [['cluster', '--raft', 'reference'], /--raft is for --groups/],
      [['cluster', '--groups', '2', '--data', plain],
        /holds a cluster without groups: give another folder with --data, or leave out --groups$/m],
      [['cluster', '--servers', '1', '--data', data],
        /holds a cluster of groups: give another folder with --data, or say how many groups/],
    ] as const) {
      const {code, err} = await one.flotilla(words);
      expect(err, words.join(' ')).to.match(says).and.to.match(/^flotilla: [^\n]+\n$/);
      expect(code, words.join(' ')).to.equal(2);
    }
  });
});
