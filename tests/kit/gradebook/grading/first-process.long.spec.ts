/** Locks, cores and signals work for the first process of a container. */
import {expect} from 'chai';
import {spawn, spawnSync} from 'node:child_process';
import type {SpawnSyncReturns} from 'node:child_process';
import {once} from 'node:events';
import {root} from '../../../../harness/host/register.js';
import {FolderInUse, lockFolder} from '../../../../harness/system/folder-lock';
import {readProcFile} from '../../../../harness/system/processes/proc-files';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {skipBecause} from '../../skip';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';

const UNSHARE = ['--pid', '--kill-child', '--mount-proc'];
const RUN_CODE = [...UNSHARE, process.execPath, '-r', './harness/host/register.js', '-e'];

function runAsFirstProcess(code: string): SpawnSyncReturns<string> {
  return spawnSync('unshare', [...RUN_CODE, code], {cwd: root, encoding: 'utf8'});
}

describe('the first process of a container', () => {
  let folder: string;

  before(function isPossible() {
    if (spawnSync('unshare', [...UNSHARE, 'true']).status !== 0) {
      skipBecause(this, 'needs the right to make namespaces with unshare');
    }
  });

  beforeEach(() => { folder = makeScratchFolder('flotilla-first-'); });

  afterEach(() => { removeFolder(folder); });

  it('keeps its lock until it is killed', async () => {
    const lock = `require('./harness/system/folder-lock').lockFolder(${JSON.stringify(folder)});`;
    const hold = `${lock} console.log('held'); process.stdin.resume();`;
    const holder = spawn('unshare', [...RUN_CODE, hold], {cwd: root});
    try {
      await once(holder.stdout, 'data');
      expect(runAsFirstProcess(lock).stderr).to.include('in use by process 1 of another container');
      expect(() => lockFolder(folder)).to.throw(FolderInUse);
    } finally {
      holder.kill('SIGKILL');
    }
    await once(holder, 'close');
    expect(runAsFirstProcess(lock)).to.include({status: 0, stderr: ''});
  });

  it('keeps all of its cores', () => {
    const {stdout} = runAsFirstProcess(`
      require('./harness/grade/sandbox/one-core').stayOnOneCore(0);
      console.log(fs.readFileSync('/proc/self/status', 'utf8'));`);
    const [ownCores] = /Cpus_allowed_list:.*\n/.exec(readProcFile('self/status'))!;
    expect(stdout).to.include(ownCores);
  });

  it('ends on SIGTERM in a command without a handler', () => {
    const {status} = runAsFirstProcess(`
      process.argv = ['node', 'flotilla', '--help'];
      process.stdout.write = () => true; // The command waits for ever for its output.
      require('./harness/cli/flotilla.js');
      process.kill(1, 'SIGTERM');
      setImmediate(() => setImmediate(() => process.exit(0)));`);
    expect(status).to.equal(143);
  });

  it('ends on SIGTERM while a student\'s program runs', () => {
    const {status} = runAsFirstProcess(`
      require('./harness/system/processes/exit-on-signals.js').exitOnSignals();
      const {HomeHost} = require('./harness/scenario/programs/home-host');
      new HomeHost({command: 'cat', words: ['cat'], folder: '.'});
      process.emit('SIGTERM', 'SIGTERM');
      process.exit(0);`);
    expect(status).to.equal(143);
  });

  it('ends on SIGTERM in a step of grading that never ends', () => {
    const {status, stdout} = runAsFirstProcess(`
      const {runGrading} = require('./harness/gradebook/commands/grade/grade');
      const {DEFAULT_POLICY: policy} = require('./harness/grade/model/policy');
      const clock = require('sinon').useFakeTimers({toFake: ['setTimeout']});
      const hang = () => new Promise(() => {
        process.emit('SIGTERM', 'SIGTERM');
        clock.tick(5000);
      });
      const grader = {sandbox: {tier: 1}, pool: {prepare() {}, stop() {}, run: hang}};
      const outFolder = ${JSON.stringify(folder)};
      const run = {labs: [], policy, outFolder, grader, kitDigest: 'any'};
      runGrading({submissions: [], run, outFolder, look: {width: 80}});`);
    expect(stdout).to.include('Stopped.');
    expect(status).to.equal(143);
  });
});
