/**
 * What the checks read and write for each event of a fixed world: counted, never timed.
 *
 * Read next: ../../../host/process/shared-lines.spec.ts, what the line to another process costs.
 */
import {expect} from 'chai';
import {spy} from 'sinon';
import {raftChecks} from '../../../../../harness/protocols/raft/checks';
import {RaftWatch} from '../../../../../harness/protocols/raft/cluster/raft-watch';
import type {Input} from '../../../../../harness/host/box';
import {InProcessHost} from '../../../../../harness/host/in-process-host';
import {findLab} from '../../../../../harness/scenario/labs';
import {registry} from '../../../../../harness/scenario/registry';
import {runSeed} from '../../../../../harness/scenario/run';
import {findSubject} from '../../../../../harness/scenario/subject';
import type {Step} from '../../../../../harness/world/trace';

const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** Shows the checks, and nobody else, what happened in a world. */
function showAgain(steps: readonly Step[]): void {
  let atMs = 0;
  const watch = new RaftWatch(SERVERS, () => atMs);
  for (const check of raftChecks({servers: SERVERS})) watch.add(check);
  let open: {readonly box: string; readonly input: Input} | undefined;
  for (const step of steps) {
    atMs = step.atMs;
    if (step.kind === 'effect') watch.effect(step.box, step.effect);
    if (step.kind !== 'input' && step.kind !== 'crash') continue;
    if (open !== undefined && step.kind === 'input') watch.inputDone(open.box, open.input);
    open = step.kind === 'input' ? step : undefined;
    if (step.kind === 'input') watch.input(step.box, step.input);
    else watch.crashed(step.box, step.survivingRecords);
  }
}

describe('the checks', () => {
  const parsed: string[] = [];
  const counts = {sent: 0, arrived: 0, added: 0, applied: 0, written: 0};

  before(async () => {
    const host = new InProcessHost();
    const {trace} = await runSeed(registry.find(findLab('5'), 'random-five'), {
      subject: findSubject('reference'), host, seed: 1, wholeTrace: true,
    });
    await host.close();
    for (const step of trace.steps) {
      if (step.kind === 'input' && step.input.kind === 'receive') counts.arrived++;
      if (step.kind !== 'effect') continue;
      const {effect} = step;
      if (effect.kind === 'send') counts.sent++;
      if (effect.kind === 'apply') counts.applied++;
      if (effect.kind !== 'changed' || effect.log === null) continue;
      counts.added += (JSON.parse(effect.log) as {entries: unknown[]}).entries.length;
    }
    const read = spy(JSON, 'parse');
    const wrote = spy(JSON, 'stringify');
    try {
      showAgain(trace.steps);
      for (const [text] of read.args) parsed.push(text);
      counts.written = wrote.callCount;
    } finally {
      read.restore();
      wrote.restore();
    }
  });

  it('read a message once, however often it arrives', () => {
    const messages = parsed.filter(text => text.startsWith('{"type"'));
    expect(counts.sent + counts.arrived).to.be.above(300);
    expect(messages.length).to.be.at.most(1.02 * new Set(messages).size);
  });

  it('write each command that is added or applied, and nothing else', () => {
    expect(counts.added).to.be.above(50);
    expect(counts.written).to.be.at.most(counts.added + counts.applied);
  });
});
