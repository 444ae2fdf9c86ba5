/** `cluster --lab 6` as a learner types it: before the way is finished, and in a copy without 7. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../../harness/host/register.js';
import {choose} from '../../../../../harness/handout/choice';
import {copyFiles} from '../../../../../harness/handout/copy-files';
import {leaksIn} from '../../../../../harness/handout/leaks';
import {writeFiles} from '../../../../../harness/handout/write-copy';
import {freePorts} from '../../../../../harness/extras/real-cluster/free-ports';
import {prepareDataFolder} from '../../../../../harness/extras/real-cluster/storage/data-folder';
import {existing} from '../../../kit-paths';
import {program} from '../../../cli/run-flotilla';
import {filesBelow} from '../../../compatibility/archive';
import {writeShortWaySolution} from '../../../feedback/progress/short-way-solution';
import {Running} from '../running-command';
import {commitWithoutMajority, useShortWaySubject} from './short-way-subject';

describe('cluster --lab 6', () => {
  const folders = useShortWaySubject();
  let running: Running | undefined;
  afterEach(() => { running?.child.kill('SIGKILL'); });

  async function start(words: readonly string[], file = program): Promise<Running> {
    const port = await freePorts(2);
    running = new Running([
      'cluster', '--servers', '1', '--port', String(port), '--server-port', String(port + 1),
      '--subject', folders.subject, ...words.includes('--check') ? [] : ['--data', folders.data],
      ...words,
    ], [], file);
    return running;
  }

  const refusals = [
    {done: '1.2', flags: [], line: /lab 1, step 3 .* is not written yet.* test log --step 3 /},
    {done: '1.3', flags: ['--check'], line: /lab 1, step 4 .* not pass yet.* test log --step 4 /},
    {done: '3.5', flags: [], line: /lab 3, step 6 .* not pass yet.* test replication --step 6 /},
  ];
  for (const {done, flags, line} of refusals) {
    it(`names the step after ${[done, ...flags].join(' with ')}, and makes no folder`, async () => {
      writeShortWaySolution(folders.subject, done);
      const {code, out, err} = await (await start(['--lab', 'timing', ...flags])).ended();
      expect(err).to.match(line).and.match(/^flotilla: .*\n$/);
      expect({code, out, hasData: fs.existsSync(folders.data)})
        .to.deep.equal({code: 2, out: '', hasData: false});
    });
  }

  it('checks code with a mistake, and names the step that it fails', async () => {
    commitWithoutMajority(folders.subject);
    const command = await start(['--lab', '6', '--check']);
    await command.says(/Yours: the log, [^]*fails a test of lab 4, step 2 [^]*For half a minute/);
    command.child.kill('SIGINT');
    await command.ended();
  });

  it('is offered to somebody who has not written lab 7', async () => {
    const {err} = await (await start([])).ended();
    expect(err).to.match(/is not written yet \(lab 7\)\. To run your Raft .* --lab 6\b/);
  });

  it('shares no data folder with labs 7 and 12', () => {
    for (const [made, opened] of [[6, undefined], [6, 12], [undefined, 6], [12, 6]] as const) {
      const data = path.join(folders.data, `${made}-${opened}`);
      const readAll = (): readonly string[] =>
        filesBelow(data).map(file => file + fs.readFileSync(path.join(data, file), 'latin1'));
      prepareDataFolder(data, ['S1'], made);
      const before = readAll();
      expect(() => prepareDataFolder(data, ['S1'], opened))
        .to.throw(`holds a cluster of lab ${made ?? 7}`);
      expect(readAll()).to.deep.equal(before);
    }
  });

  it('is in a copy with labs 1 to 6, which gives no solution away', () => {
    const choice = choose('1-6');
    const copy = copyFiles(choice);
    expect([...copy.keys()]).to.include('harness/extras/real-cluster/timing/timing-guest.ts')
      .and.not.include.oneOf(existing(
        'harness/extras/real-cluster/server-process.ts', 'harness/extras/real-cluster/outbox.ts'));
    expect(String(copy.get('HANDOUT.md'))).to.include('## Run a real cluster')
      .and.include('cluster --lab 6').and.not.include('npm run cluster');
    expect(leaksIn(copy, choice)).to.deep.equal([]);
  });

  it('is the plain command in a copy with labs 3 to 6, whose log is the kit\'s', async () => {
    const copy = path.join(path.dirname(folders.subject), 'copy');
    writeFiles(copyFiles(choose('3-6')), copy);
    fs.symlinkSync(path.join(root, 'node_modules'), path.join(copy, 'node_modules'), 'junction');
    const written = [
      'terms.ts', 'replication.ts', 'commit.ts', 'election.ts', 'timing.ts', 'reads.ts',
    ];
    for (const file of fs.readdirSync(folders.subject).filter(name => !written.includes(name))) {
      fs.rmSync(path.join(folders.subject, file), {recursive: true});
    }
    const command = await start([], path.join(copy, 'harness/cli/flotilla.js'));
    await command.showsLeader();
    for (const line of ['set foo 42', 'get foo']) command.type(line);
    await command.says(/get foo: "42"/);
    command.type('stop');
    const {code, out} = await command.ended();
    expect(out).to.match(/^Subject: mine, lab 6\nYours: replication, .* The kit's: the log, TCP/)
      .and.include('labs/6-timing/what-is-left.md').and.not.match(/lab (7|12)/);
    expect(code).to.equal(0);
  });
});
