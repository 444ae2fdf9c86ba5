/** The sandbox works for a container's first process, and beside other containers. */
import {expect} from 'chai';
import {spawn, spawnSync} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import {once} from 'node:events';
import path from 'node:path';
import sinon from 'sinon';
import {root} from '../../../../harness/host/register.js';
import {CONFINEMENTS} from '../../../../harness/grade/sandbox/confinement';
import {PROGRAM, SERVERS} from '../../../../harness/grade/sandbox/limits';
import {endUser} from '../../../../harness/grade/sandbox/place';
import {isAvailable} from '../../../../harness/grade/sandbox/probe';
import {findCommand, toolchainOf} from '../../../../harness/grade/sandbox/toolchain';
import {skipBecause} from '../../skip';
import {within} from '../../waiting';
import {ShutIn, hostOf} from './shut-in';

const NAMESPACES = ['--pid', '--fork', '--kill-child', '--mount-proc'];
/** With the threads of Node.js, two of these exceed the limit of one program. */
const FILLS_HALF = `for (let count = 0; count < 12; count++) {
  require('child_process').spawn('/bin/sleep', ['600'], {stdio: 'ignore'}).unref();
}`;

describe('a grader in a container', () => {
  const containers: ChildProcess[] = [];
  let shutIn: ShutIn | undefined;
  let first: Record<string, unknown>;

  async function startContainer(tier: number): Promise<Record<string, unknown>> {
    const container = spawn('unshare', [
      ...NAMESPACES, 'sh', '-c', 'mount -t tmpfs none /run && TMPDIR=/run exec "$@"', 'sh',
      process.execPath, '-r', path.join(root, 'harness/host/register.js'),
      path.join(__dirname, 'contained-grader.ts'), String(tier),
    ], {stdio: ['pipe', 'pipe', 'inherit']});
    containers.push(container);
    const [report] = await within('the grader reports', once(container.stdout, 'data'));
    return JSON.parse(String(report)) as Record<string, unknown>;
  }

  before(async function () {
    const {status} = spawnSync('unshare', [...NAMESPACES, 'true']);
    if (status !== 0) skipBecause(this, 'needs root');
    shutIn = await ShutIn.start(this);
    first = await startContainer(1);
  });
  afterEach(() => sinon.restore());
  after(async () => {
    for (const container of containers) container.kill('SIGKILL');
    await shutIn?.close();
  });

  it('finds the best tier as process 1', () => {
    expect(first).to.deep.include({tier: 1, exitCodes: [0, 0]});
  });

  it('collects no zombies', () => {
    expect(first).to.deep.include({tier: 1, children: []});
  });

  it('takes other users than a container with the same host name', async () => {
    const second = await startContainer(1);
    expect(second['group']).not.to.equal(first['group']);
  });

  it('does not count one program\'s zombies against the next on tier 3', async () => {
    expect(await startContainer(3)).to.deep.include({tier: 3, exitCodes: [0, 0]});
  });

  it('does not count a killed process that has yet to die, nor its threads', async () => {
    const {place, node} = (await shutIn!.stageOf({})).equipment;
    const user = place.takeUser();
    const runAsUser = (script: string): ChildProcess => {
      const program = {executable: node, arguments: ['-e', script], limits: SERVERS, mounts: []};
      const [command, ...words] = CONFINEMENTS[3].commandLine(program, user, place.group);
      return spawn(command!, words, {cwd: '/'});
    };
    // A busy machine may take long to end a killed process. These stand in for such processes.
    const earlier = runAsUser(`${FILLS_HALF}; console.log('ready'); process.stdin.resume()`);
    try {
      await within('the first program has started', once(earlier.stdout!, 'data'));
      const [code] = await within('the second program ends', once(runAsUser(FILLS_HALF), 'exit'));
      expect(code).to.equal(0);
    } finally {
      endUser(user);
      place.giveBack(user);
    }
  });

  it('passes on a language\'s variable whose name a shell would drop', async () => {
    const {place, confinement} = (await shutIn!.stageOf({})).equipment;
    const language = {file: 'raft.sh', run: 'printenv', variables: {'a.b-c': 'kept'}};
    const toolchain = toolchainOf(language, false);
    const self = findCommand('printenv', toolchain);
    const [command, ...words] = confinement.commandLine({
      executable: {outside: self, inside: self}, arguments: ['a.b-c'], limits: PROGRAM,
      mounts: toolchain.mounts, surroundings: {...toolchain, self, scratchMb: 1},
    }, place.group + 1, place.group);
    expect(spawnSync(command!, words, {encoding: 'utf8'}).stdout).to.equal('kept\n');
  });

  it('gives each sandbox its own limit of processes, even with equal users', async () => {
    const stage = await shutIn!.stageOf({});
    const {place} = stage.equipment;
    sinon.stub(place, 'takeUser').returns(place.group + 1);
    for (let count = 0; count < 5; count++) {
      const host = hostOf(stage, 'say(1);');
      const effects = await host.step([{box: host.newBox(), input: {kind: 'timer', nowMs: 0}}]);
      expect(effects).to.deep.equal([[{kind: 'log', line: '1'}]]);
    }
  });

  it('rejects a sandbox that lets a signal through', async () => {
    const {equipment: {place, node}} = await shutIn!.stageOf({});
    const leaking = {...CONFINEMENTS[4], report: CONFINEMENTS[1].report};
    const tell = sinon.spy();
    expect(await isAvailable(leaking, place, node, tell)).to.equal(false);
    expect(tell.firstCall.firstArg).to.include('send signals to the grader');
  });
});
