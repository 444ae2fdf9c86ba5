/** Runs programs in a cgroup with a limit of processes, and prints what the sandbox makes of it. */
import fs from 'node:fs';
import path from 'node:path';
import {SERVERS} from '../../../../harness/grade/sandbox/limits';
import {findSandbox} from '../../../../harness/grade/sandbox/sandbox';

/** It exits with 0 only if a process is refused. */
const FORK_BOMB = `for (let count = 0; count < 100; count++) {
  const {pid} = require('child_process')
    .spawn('/bin/init/sh', ['-c', 'read line'], {stdio: 'inherit'});
  if (pid === undefined) process.exit(0);
}
process.exit(1);`;

async function main(cgroup: string): Promise<void> {
  fs.writeFileSync(path.join(cgroup, 'cgroup.procs'), String(process.pid));
  const sandbox = await findSandbox({slot: 140});
  const run = async (code: string, room: number): Promise<string> => {
    const stage = sandbox.openCompiled(new Map());
    const used = Number(fs.readFileSync(path.join(cgroup, 'pids.current'), 'utf8'));
    fs.writeFileSync(path.join(cgroup, 'pids.max'), String(used + room));
    const {child, gone} = stage.start({
      executable: stage.equipment.node, mounts: [], limits: SERVERS, arguments: ['-e', code],
    });
    await gone;
    const outcome = await sandbox.expectSound().then(() => `exit ${child.exitCode}`, String);
    await sandbox.clear();
    return outcome;
  };
  const outcomes = {
    noProcess: await run('0', 0),
    fewThreads: await run('0', 6),
    probe: await findSandbox({slot: 141}).then(({report}) => report.name, String),
    forkBomb: await run(FORK_BOMB, 200),
  };
  await sandbox.close();
  process.stdout.write(JSON.stringify(outcomes));
}

void main(process.argv[2]!);
