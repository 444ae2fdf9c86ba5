/** A direct test stops a flood or a loop by counting, and blames the function that goes on. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {layOver} from '../../mutants/lay-over';
import {
  KEEPS_ITS_QUEUE, REPLIES_TO_EVERY_ANSWER,
} from '../../mutants/steps/direct-mistakes-endless';
import type {DirectMistake} from '../../mutants/steps/direct-mistakes';
import {asMutant} from '../../mutants/steps/direct-mutants';

const APPENDS = 'disk.append(effect.record);';

describe('a count of a direct test', () => {
  const host = new InProcessHost({});
  after(() => host.close());

  async function failureOf(row: DirectMistake) {
    const test = registry.find(findLab(String(row.lab)), row.test);
    const {shown} = await resultOf(test, {subject: layOver(asMutant(row)), host, explain: false});
    return shown.failure!;
  }

  function appendingDriver(mistake: string, code: string): DirectMistake {
    return {...KEEPS_ITS_QUEUE, mistake, edits: [[APPENDS, code]]};
  }

  it('stops a driver that keeps its queue at its own check, and shows the loop', async () => {
    const {parts} = await failureOf(KEEPS_ITS_QUEUE);
    expect(parts).to.include({rule: 'direct-test', kind: 'contract', isDirect: true});
    expect(parts).not.to.have.property('cause');
    expect(parts.stack).to.have.length(1);
    expect(parts.stack![0]).to.match(/work \(.*driver\.ts:\d+\)/);
  });

  it('blames resultsReceived for its flood, in a test of leadershipBegan', async () => {
    const {parts, trace} = await failureOf(REPLIES_TO_EVERY_ANSWER);
    expect(parts.claim).to.match(/^resultsReceived\(\) causes a flood/);
    expect(parts.functions).to.eql(['timing.resultsReceived']);
    expect(parts).not.to.have.property('call');
    expect(trace.steps.length).to.be.below(500);
  });

  it('shows only the part of a wait that has passed', async () => {
    const {parts} = await failureOf(REPLIES_TO_EVERY_ANSWER);
    expect(parts.facts!.find(({who}) => who === 'Call')!.what).to.match(/then 54 ms pass$/);
  });

  it('makes one problem of a flood that fails several tests', async () => {
    const first = await failureOf(REPLIES_TO_EVERY_ANSWER);
    const second = await failureOf({...REPLIES_TO_EVERY_ANSWER, test: 'direct-stays-busy'});
    expect(second.parts.form).to.equal(first.parts.form);
  });

  it('blames the function that loops in a set-up, and not the one under test', async () => {
    const {parts} = await failureOf({
      ...REPLIES_TO_EVERY_ANSWER, test: 'direct-sends-waiting', mistake: 'loops in a set-up',
      edits: [['else this.sendTo(follower);', 'else for (;;) this.sendTo(follower);']],
    });
    expect(parts.claim).to.match(/^leadershipBegan\(\) seems to go on forever/);
    expect(parts.functions).to.eql(['timing.leadershipBegan']);
    expect(parts).not.to.have.property('isInSetUp');
    expect(parts.facts!.map(({who}) => who)).not.to.include('Set-up');
  });

  it('names a #private method that loops', async () => {
    const {parts} = await failureOf({...KEEPS_ITS_QUEUE, mistake: 'loops in #work', edits: [
      ...KEEPS_ITS_QUEUE.edits, ['private async work(', 'async #work('],
      ['this.work(effects)', 'this.#work(effects)'], ['this.work([])', 'this.#work([])'],
    ]});
    expect(parts.claim).to.match(/^work\(\) seems to go on forever: /);
  });

  it('says that the loop may be in a function that awaits the running one', async () => {
    const {parts} = await failureOf(appendingDriver('awaits a helper forever',
      `const save = async () => { await null; ${APPENDS} }; for (;;) await save();`));
    expect(parts.claim).to.match(/^save\(\) seems to go on forever, or to be called in a loop: /);
  });

  it('names no function if the stack has none', async () => {
    const {parts} = await failureOf(appendingDriver('loops in a nameless function',
      `void Promise.resolve().then(() => { for (;;) ${APPENDS} });`));
    expect(parts.claim).to.match(/^Your code seems to go on forever: /);
  });

  it('marks no line for the flood of a timer, because the sending line is right', async () => {
    const {parts} = await failureOf({
      ...REPLIES_TO_EVERY_ANSWER, mistake: 'has a fast timer',
      edits: [['onHeartbeat(), this.server.settings.heartbeatIntervalMs', 'onHeartbeat(), 5']],
    });
    expect(parts.claim).to.include('is already 55');
    expect(parts.functions).to.eql(['timing.leadershipBegan']);
    expect(parts).not.to.have.property('stack');
  });

  it('ends code that catches the failure and tries again', async () => {
    const {parts, trace} = await failureOf(appendingDriver('catches and goes on',
      `for (;;) { try { ${APPENDS} } catch { continue; } }`));
    expect(parts.claim).to.include('the number of calls of disk.append is already 1001');
    expect(parts.stack![0]).to.include('carryOut');
    expect(JSON.stringify(trace.steps)).to.include('The test has stopped this code');
  });

  it('fails code that catches the failure and then does everything right', async () => {
    const {parts} = await failureOf(appendingDriver('catches and ends',
      `try { for (;;) ${APPENDS} } catch { /* The loop ends here. */ }`));
    expect(parts.claim).to.include('the number of calls of disk.append is already 1001');
  });
});
