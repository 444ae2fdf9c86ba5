/** A container's first process: it finds a sandbox, uses it, reports, and waits for stdin's end. */
import {SERVERS} from '../../../../harness/grade/sandbox/limits';
import {findSandbox} from '../../../../harness/grade/sandbox/sandbox';
import type {Tier} from '../../../../harness/grade/model/sandbox-identity';
import {childrenOf} from '../../../../harness/system/processes/process-tree';

const LEAVES_ORPHANS = `for (let count = 0; count < 15; count++) {
  require('child_process').spawn('/bin/sleep', ['600'], {stdio: 'ignore'}).unref();
}`;

async function main(atMost: Tier): Promise<void> {
  const sandbox = await findSandbox({slot: 0, atMost});
  const stage = sandbox.openCompiled(new Map());
  const {node, place: {group}} = stage.equipment;
  const exitCodes = [];
  for (let count = 0; count < 2; count++) {
    const {child, gone} = stage.start({
      executable: node, mounts: [], limits: SERVERS,
      arguments: ['-e', atMost === 3 ? LEAVES_ORPHANS : '0'],
    });
    await gone;
    exitCodes.push(child.exitCode);
  }
  await sandbox.close();
  const children = childrenOf(process.pid);
  process.stdout.write(JSON.stringify({tier: sandbox.report.tier, group, exitCodes, children}));
  process.stdin.resume();
}

void main(Number(process.argv[2]) as Tier);
