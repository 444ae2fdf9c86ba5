/** A picture shows what the test claims for a server, and no cluster that the test did not use. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {failedTimeline} from '../../../../harness/feedback/picture/failed-timeline';
import {entriesByIndex} from '../../../../harness/feedback/picture/frame';
import {TimelineRecorder} from '../../../../harness/feedback/picture/timeline-recorder';
import {PLAIN} from '../../../../harness/feedback/report/look';
import {renderFailure} from '../../../../harness/feedback/failure/render-failure';
import {renderTrace} from '../../../../harness/feedback/failure/trace-columns';
import {tracePicture} from '../../../../harness/feedback/failure/trace-picture';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {runSeed} from '../../../../harness/scenario/run';
import {findSubject} from '../../../../harness/scenario/subject';
import {failureOfLab, failureOutsideCluster} from './runs';

describe('a server that the test plays', () => {
  const host = new InProcessHost();
  after(() => host.close());
  const traceOf = async (lab: string, name: string) => {
    const test = registry.scenariosOf(findLab(lab)).find(each => each.name.startsWith(name))!;
    const subject = findSubject('reference');
    return (await runSeed(test, {subject, host, seed: 1, wholeTrace: true})).trace;
  };

  it('has the term and the last entry that its request claims', async () => {
    const failure = (await failureOfLab('played', host)).shown.failure!;
    const timeline = failedTimeline(failure, failure.trace);
    const {states} = timeline.boxes[1]!;
    expect(new Set(states.map(state => state.look))).to.deep.equal(new Set(['played']));
    expect(states.at(-1)!.term).to.equal(3);
    expect(entriesByIndex(timeline, states.at(-1)!).get(3)?.term).to.equal(2);
    expect(timeline.events[timeline.failedEvent!]!.result).to.match(/^sends to S2: .*refused/);
  });

  for (const [lab, name, played] of [
    ['7', 'outcomes', ['S1', 'S2', 'S3']], ['7', 'retried', ['ann']], ['9', '', ['S2', 'S3']],
    ['5', 'random-three', []], ['3', 'own-network', []],
  ] as const) {
    it(`is ${played.join(' ') || 'none'} in ${lab}-${name}`, async () => {
      const {boxes} = new TimelineRecorder(await traceOf(lab, name)).record();
      const found = boxes.filter(box => box.states.some(state => state.look === 'played'));
      expect(found.map(box => box.name)).to.deep.equal(played);
    });
  }

  it('is not shown for a failure outside the cluster', async () => {
    const result = await failureOutsideCluster(host);
    expect(renderFailure(result, PLAIN).join('\n')).to.not.include('The cluster');
    expect(tracePicture(result)).to.not.match(/id="ring-S1"|<b>The cluster/);
  });

  it('has no legend in the replay of lab 1', async () => {
    expect(renderTrace(await traceOf('1', ''), PLAIN).join('\n')).to.not.include('leader');
  });
});
