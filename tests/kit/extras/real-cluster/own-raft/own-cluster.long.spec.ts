/** `cluster --lab 12` as a student uses it, with right servers and with broken ones. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../../../harness/host/register.js';
import {freePorts} from '../../../../../harness/extras/real-cluster/free-ports';
import {loadOwnServers} from '../../../../../harness/extras/real-cluster/own-servers';
import {prepareDataFolder} from '../../../../../harness/extras/real-cluster/storage/data-folder';
import {findSubject} from '../../../../../harness/scenario/subject';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {skipBecause} from '../../../skip';
import {eventually} from '../../../waiting';
import {FEW_SERVERS} from '../cluster-sizes';
import {isRunning, RealCluster} from '../real-cluster';
import {Running} from '../running-command';
import {needLanguage} from './languages';

const ODD_PROGRAM = path.join(root, 'tests/kit/protocols/own-raft/fixtures/odd-program.js');
const PARENT_PROGRAM = path.join(__dirname, 'fixtures/parent-program.js');

describe('a real cluster of lab 12', () => {
  const serversByFile = {'raft.py': 3, 'raft.ts': FEW_SERVERS, 'raft.go': FEW_SERVERS};
  for (const [file, servers] of Object.entries(serversByFile)) {
    it(`keeps its data through kills, snapshots and a stop: ${file}`, async function () {
      needLanguage(this, file);
      const own = await loadOwnServers(findSubject('reference'), file);
      const real = await RealCluster.make({own, servers, holdUnsynced: true});
      const valuesByKey = {large: '"ü\0\\'.repeat(40_000), afterSnapshot: '42', afterKill: ''};
      try {
        await real.start();
        await real.ask(client => client.set('large', valuesByKey.large));
        await real.ask(client => client.set('afterSnapshot', '42'));
        real.cluster.kill(await real.awaitLeader());
        await real.ask(client => client.set('afterKill', ''));
        await real.killAll();
        await real.cluster.stop();
        await real.start();
        for (const [key, value] of Object.entries(valuesByKey)) {
          expect(await real.ask(client => client.get(key)), key).to.equal(value);
        }
        const leader = await real.awaitLeader();
        await real.until('the leader has dropped entries', () =>
          real.cluster.view().some(({id, status}) => id === leader && status!.logFrom > 1));
      } finally {
        await real.remove();
      }
      expect(real.left).to.deep.equal([]);
    });
  }
});

describe('cluster --lab 12', () => {
  let folder = '';
  let running: Running | undefined;

  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-own-')); });
  afterEach(() => {
    running?.child.kill('SIGKILL');
    removeFolder(folder);
  });

  async function start(...words: readonly string[]): Promise<Running> {
    const port = await freePorts(2);
    running = new Running([
      'cluster', '--servers', '1', '--data', path.join(folder, 'data'),
      '--port', String(port), '--server-port', String(port + 1), ...words,
    ]);
    return running;
  }

  function startProgram(file: string, word: string): Promise<Running> {
    return start('--program', `node '${file}' '${word}'`);
  }

  function startTypeScript(body: string): Promise<Running> {
    fs.mkdirSync(path.join(folder, 'mine/own-raft'), {recursive: true});
    fs.writeFileSync(path.join(folder, 'mine/own-raft/raft.ts'), `
      export function createServer(environment: any) {
        ${body}
        const getState = () => ({term: 1, isLeader: true});
        return {receive() {}, start: () => null, snapshot() {}, getState};
      }`);
    return start('--lab', '12', '--subject', path.join(folder, 'mine'));
  }

  async function expectEnd(command: Running, line: RegExp): Promise<void> {
    const {code, out, err} = await command.ended();
    expect(out + err).to.match(line).and.not.match(/^ +at |bug in the kit/m);
    expect(code).to.equal(1);
  }

  async function processesOf(command: Running): Promise<readonly number[]> {
    await command.says(/processes \d+ \d+/);
    return /processes (\d+) (\d+)/.exec(command.out)!.slice(1).map(Number);
  }

  const linesByMistake = {
    'prints only': /S1 has ended: its program printed "debug: here" — standard output is for/,
    'exits': /out of luck\n.*S1 has ended: its program ended with exit code 3 before it answered/,
    'bad effect': /S1 has ended: its program answered with the effect .* a whole number/,
    'throws': /S1 has ended: its code stopped\. .*KeyError/,
  };
  for (const [mistake, line] of Object.entries(linesByMistake)) {
    it(`says in a line why a program has ended: it ${mistake}`, async () => {
      await expectEnd(await startProgram(ODD_PROGRAM, mistake), line);
    });
  }

  it('names a server that does not exist', async () => {
    const command = await startTypeScript('setTimeout(() => environment.send(2, {type: "A"}), 5);');
    await expectEnd(command, /S1 has ended: it sent a message to "2" — the servers are S1/);
  });

  it('names the callers of a function that throws', async () => {
    const body = 'function fail() { throw new Error("no"); }\nfunction caller() { fail(); }\n' +
      'setTimeout(caller, 5);';
    await expectEnd(await startTypeScript(body), /threw Error: no, called by caller \(.*raft\.ts:/);
  });

  it('points to the data folder if a server cannot read its earlier records', async () => {
    const body = 'for (const record of environment.records) record.absent.field;\n' +
      'environment.append({}); environment.sync();';
    const first = await startTypeScript(body);
    await first.showsLeader();
    first.type('stop');
    expect((await first.ended()).code).to.equal(0);
    await expectEnd(await startTypeScript(body), /raft\.ts:3: threw TypeError.* empty folder/);
  });

  it('is offered to somebody who has not written lab 7', async () => {
    await expectEnd(await start('--subject', 'skeleton'), /\(lab 7\)\. To run .* add --lab 12\n$/);
  });

  it('keeps the data of labs 7 and 12 apart', () => {
    for (const [made, opened] of [[undefined, 12], [12, undefined]] as const) {
      const data = path.join(folder, String(made));
      prepareDataFolder(data, ['S1'], made);
      expect(() => prepareDataFolder(data, ['S1'], opened))
        .to.throw(`holds a cluster of lab ${made ?? 7}`);
    }
  });

  type Ending = (command: Running, programPid: number) => Promise<unknown>;
  const endings: Readonly<Record<string, readonly [string, Ending]>> = {
    'the program hangs': ['hangs', command =>
      expectEnd(command, /S1 has ended: its program took too long: it did not answer the timer/)],
    'the cluster is stopped': ['hangs', command => {
      command.type('stop');
      return command.ended();
    }],
    'the command is killed': ['hangs', command => {
      command.child.kill('SIGKILL');
      return command.ended();
    }],
    'its server is killed': ['hangs', async command => {
      await command.showsLeader();
      process.kill(command.pids[0]!, 'SIGKILL');
      await command.says(/S1 is up again/);
    }],
    'the program is killed': ['works', async (command, programPid) => {
      await command.showsLeader();
      process.kill(programPid, 'SIGKILL');
      await command.says(/S1 was killed[^]*S1 is up again/);
    }],
  };
  for (const [ending, [habit, end]] of Object.entries(endings)) {
    it(`leaves no process of a program behind when ${ending}`, async function () {
      const needsSignal = ending === 'the program is killed';
      if (needsSignal && process.platform === 'win32') skipBecause(this, 'needs signals');
      const command = await startProgram(PARENT_PROGRAM, habit);
      const pids = await processesOf(command);
      await end(command, pids[0]!);
      await eventually('the program and its child are gone', () => !pids.some(isRunning));
    });
  }
});
