/**
 * The command as a person uses it: what it says when something is in the way, and how it ends.
 */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import {Redis} from 'ioredis';
import {OneProcess} from '../../cli/one-process';
import {copyOf, edit, flotilla} from '../../cli/run-flotilla';
import {freePorts} from '../../../../harness/extras/real-cluster/free-ports';
import {bySize} from '../../full-size';
import {FEW_SERVERS, SEVERAL_SERVERS} from './cluster-sizes';
import {eventually} from '../../waiting';
import {skipBecause} from '../../skip';
import {isRunning} from './real-cluster';
import {Running} from './running-command';

const KILLS = bySize({usual: 2, full: 3});

describe('npm run cluster', function () {
  let one: OneProcess;
  let folder: string;
  let port: string;
  let running: Running | undefined;

  before(() => { one = new OneProcess(); });
  after(() => one.close());

  beforeEach(async () => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-command-'));
    port = String(await freePorts(10));
  });

  afterEach(() => {
    running?.child.kill('SIGKILL');
    running = undefined;
    fs.rmSync(folder, {recursive: true, force: true});
  });

  const words = (...more: string[]): string[] => [
    'cluster', '--data', path.join(folder, 'data'), '--port', port,
    '--server-port', String(Number(port) + 5), ...more,
  ];
  const several = (...more: string[]): string[] =>
    words('--servers', String(SEVERAL_SERVERS), ...more);

  it('says in one line what is wrong with its options', async () => {
    const file = path.join(folder, 'file');
    fs.writeFileSync(file, '');
    const cases: readonly [string[], RegExp][] = [
      [['--servers', '0'], /--servers takes a whole number from 1 to 9, not "0"/],
      [['--servers', 'three'], /--servers takes a whole number from 1 to 9, not "three"/],
      [['--port', '70000'], /--port takes a whole number from 1 to 65533/],
      [['--server-port', port], /are too close: each is the first of 3/],
      [['--kill-every', '2'], /--kill-every takes a time of at least 200ms, such as 500ms, 2s/],
      [['--kill-every', '10ms'], /not "10ms"/],
      [['--subject', 'nowhere'], /there is no folder "nowhere"/],
      [['--data', path.join(file, 'none')], /cannot keep data in .*file\/none/],
      [['--data', folder], /holds no cluster, and is not empty/],
      [['--lab', '5'], /runs the servers of lab 6, 7, 12 or 13, not those of lab 5/],
      [['--lab', '13', '--servers', '3'], /lab 13 has six servers: leave out --servers/],
      [['--lab', '7', '--program', 'x'], /only lab 12 runs a program/],
      [['--lab', '12', '--groups', '2'], /--groups runs on the Raft of labs 1 to 7/],
      [['--program', 'no-such-program'], /there is no "no-such-program" here, or on the PATH/],
    ];
    for (const [more, line] of cases) {
      const {code, err} = await one.flotilla(words(...more));
      expect(err, more.join(' ')).to.match(line).and.to.match(/^flotilla: .*\n$/);
      expect(code, more.join(' ')).to.equal(2);
    }
  });

  it('does not start on a port that is taken, and leaves nothing behind', async () => {
    const other = net.createServer();
    await new Promise<void>(done => other.listen(Number(port) + 1, '127.0.0.1', done));
    const {code, err} = await new Running(several()).ended();
    other.close();
    expect(err).to.equal(`flotilla: S2: port ${Number(port) + 1} is in use by another program: ` +
      'give another one with --port\n');
    expect(code).to.equal(2);
  });

  it('names the line of the subject that stopped a server', async () => {
    const copy = copyOf('reference');
    edit(copy.path, 'timing.ts', 'leadershipBegan(): void {',
      'leadershipBegan(): void {\n    throw new Error(\'oh no\');');
    running = new Running(words('--servers', '1', '--subject', copy.path));
    const {code, out} = await running.ended();
    copy.clean();
    expect(out).to.match(/S1 has ended: its code stopped\. mine\/timing\.ts:\d+: threw .*oh no/);
    expect(code).to.equal(1);
  });

  it('stops when its disk is full, and has lost nothing when there is room', async function () {
    if (spawnSync('prlimit', ['--version']).status !== 0) skipBecause(this, 'needs prlimit');
    running = new Running(words('--servers', '1'), ['prlimit', '--fsize=20000']);
    await running.showsLeader();
    let acknowledged = 0;
    await withClient(port, async client => {
      for (;;) {
        if (!await client.set(`k${acknowledged}`, 'x'.repeat(200)).catch(() => false)) return;
        acknowledged++;
      }
    });
    const {code, out} = await running.ended();
    expect(out).to.match(/S1 has ended: the file may not grow any further \(EFBIG.*acknowledged/);
    expect(code).to.equal(1);
    expect(acknowledged).to.be.greaterThan(20);
    running = new Running(words('--servers', '1'));
    await running.showsLeader();
    await withClient(port, async client => {
      for (let n = 0; n < acknowledged; n++) expect(await client.strlen(`k${n}`)).to.equal(200);
    });
  });

  it('ends with a Ctrl-C, keeps the data, and refuses what was done to it meanwhile', async () => {
    running = new Running(several());
    await running.showsLeader();
    const pids = running.pids;
    expect(pids).to.have.length(SEVERAL_SERVERS);
    const second = await one.flotilla(several());
    expect(second.err).to.match(/data is in use by process \d+\n$/);
    expect(second.code).to.equal(2);
    running.child.kill('SIGINT');
    expect((await running.ended()).code).to.equal(0);
    expect(pids.filter(isRunning)).to.deep.equal([]);

    expect((await one.flotilla(words('--servers', '5'))).err)
      .to.include(`a cluster of ${SEVERAL_SERVERS} servers, not of 5`);
    const file = path.join(folder, 'data/S2/records');
    fs.truncateSync(file, fs.statSync(file).size - 3);
    const {code, err} = flotilla(several());
    expect(err).to.match(/^flotilla: S2: .*records has \d+ bytes, and had \d+ when .*\n$/);
    expect(code).to.equal(2);
    fs.rmSync(path.join(folder, 'data/S2'), {recursive: true});
    expect((await one.flotilla(several())).err).to.match(/S2 is missing: S2 would forget/);
  });

  it('starts a server again after any signal, and closes all files with the terminal', async () => {
    running = new Running(several(), ['setsid']);
    await running.showsLeader();
    const [first = 0, second = 0] = running.pids;
    process.kill(first, 'SIGTERM');
    await running.says(new RegExp(`S1 was killed \\(process ${first}\\)[^]*S1 is up again`));
    process.kill(second, 'SIGSTOP');
    await running.says(/S2 is silent/).finally(() => process.kill(second, 'SIGKILL'));
    await running.says(new RegExp(`S2 was killed \\(process ${second}\\)[^]*S2 is up again`));
    process.kill(-running.child.pid!, 'SIGHUP');
    expect((await running.ended()).code).to.equal(0);
    for (let n = 1; n <= SEVERAL_SERVERS; n++) {
      expect(fs.readdirSync(path.join(folder, `data/S${n}`)).sort(), `S${n}`)
        .to.deep.equal(['closed', 'generation', 'records']);
    }
  });

  it('starts one server again whose files may grow once more', async function () {
    if (spawnSync('prlimit', ['--version']).status !== 0) skipBecause(this, 'needs prlimit');
    running = new Running(several('--subject', 'reference'));
    await running.showsLeader();
    const [pid] = running.pids;
    spawnSync('prlimit', ['--pid', String(pid), '--fsize=1000']);
    // S1 writes it down, leader or not.
    for (let n = 0; !/S1 has ended/.test(running.out); n++) {
      running.type(`set k ${n}`);
      // Orders wait for each other, so those typed ahead would hold up the start.
      await running.says(new RegExp(`set k ${n}: `));
    }
    running.type('start S1');
    await running.says(/S1 has ended[^]*start S1: S1 starts[^]*S1 is up again/);
  });

  it('leaves no server behind when it is killed -9 itself, not even one that spins', async () => {
    const copy = copyOf('reference');
    edit(copy.path, 'driver.ts', 'args: Json): void {',
      'args: Json): void {\n    if (JSON.stringify(args).includes(\'spin\')) {\n' +
      '      console.log(\'is stuck\');\n      for (;;);\n    }');
    const few = words('--servers', String(FEW_SERVERS));
    running = new Running([...few, '--subject', copy.path]);
    await running.showsLeader();
    running.type('set spin 1');
    await running.says(/is stuck/);
    const pids = running.pids;
    expect(pids).to.have.length(FEW_SERVERS);
    running.child.kill('SIGKILL');
    await eventually('its servers have ended', () => !pids.some(isRunning));
    copy.clean();

    running = new Running(few);
    await running.showsLeader();
  });

  it('kills one server after the other, if it is asked to, and never two at a time', async () => {
    running = new Running(several('--kill-every', '400ms'));
    // Of a server that is killed early, only the story tells the process.
    await eventually(`${KILLS} servers were killed, and one is back`, () =>
      (running!.out.match(/was killed/g) ?? []).length >= KILLS &&
      running!.pids.length > SEVERAL_SERVERS);
    running.child.kill('SIGTERM');
    const {code, out} = await running.ended();
    expect(code).to.equal(0);
    const turns = [...out.matchAll(/^[\d:]+ {2}(S\d) (was killed|is up again)/gm)]
      .map(([, server, what]) => `${server} ${what}`);
    for (const [n, turn] of turns.entries()) {
      if (n % 2 === 0) expect(turn).to.match(/was killed/);
      else expect(turn).to.equal(turns[n - 1]!.replace('was killed', 'is up again'));
    }
    expect(running.pids.filter(isRunning)).to.deep.equal([]);
  });
});

async function withClient(port: string, use: (client: Redis) => Promise<void>): Promise<void> {
  const client = new Redis({
    host: '127.0.0.1', port: Number(port), maxRetriesPerRequest: 0, retryStrategy: () => null,
  });
  client.on('error', () => undefined);
  await use(client);
  client.disconnect();
}
