/** Taking a lecture, a demonstration or a prepared situation over, and switching rules in a run. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../../harness/host/in-process-host';
import {entriesByIndex, messagesAt, stateAt} from '../../../../../harness/feedback/picture/frame';
import {cursorAtTime} from '../../../../../harness/feedback/picture/timeline';
import type {Timeline} from '../../../../../harness/feedback/picture/timeline';
import {findSubject} from '../../../../../harness/scenario/subject';
import {recordLectureOnModel} from '../../../../../harness/extras/site/lectures/model-lectures';
import {SITUATIONS, situationStory} from '../../../../../harness/extras/site/situations';
import {LECTURES} from '../../../../../harness/tutor/play/lectures';
import {recordDemonstration} from '../../../../../harness/tutor/play/model/demonstrations';
import type {RecordedSteps} from '../../../../../harness/tutor/play/recorded-steps';
import {MODEL_RULES} from '../../../../../harness/tutor/play/model/rules';
import {readRecording} from '../../../../../harness/tutor/play/recordings';
import {bySize} from '../../../full-size';
import {Visitor} from './live-visitor';

const BEYOND_THE_MODEL = [
  'duel', 'install-snapshot', 'lost-answer', 'lost-worker', 'moving-shard', 'one-write',
  'snapshot-cut', 'stale-read',
];

const logs = ({sight}: Visitor) => sight.servers.map(text => /\[(.*)\]/.exec(text)![1]);
const roles = ({sight}: Visitor) => sight.servers.map(text => text.split(',')[0]).join(' ');

function readPicture(timeline: Timeline, atMs: number) {
  const cursor = cursorAtTime(timeline, atMs);
  const servers = timeline.boxes.map(box => {
    const {event: _event, lastEntry: _lastEntry, ...state} = stateAt(box, cursor.event);
    const entries = entriesByIndex(timeline, stateAt(box, cursor.event)).values();
    return {...state, log: [...entries].map(({term, text}) => `${term}:${text}`)};
  });
  const messages = messagesAt(timeline, cursor).filter(({isLost}) => !isLost)
    .map(({flight, progress}) => [flight.from, flight.to, flight.text, progress.toFixed(2)]);
  return {servers, messages};
}

async function expectSameMoments(visitor: Visitor, {story, timeline, stops}: RecordedSteps) {
  const everyMs = bySize({usual: 5, full: 1});
  for (let atMs = stops[0]!.atMs; atMs <= timeline.endMs; atMs += everyMs) {
    const frame = await visitor.send({kind: 'take over', story, atMs});
    expect(readPicture(frame.timeline, frame.atMs), `at ${atMs} ms`)
      .to.deep.equal(readPicture(timeline, atMs));
  }
}

describe('taking over', () => {
  const host = new InProcessHost({isSynchronous: true});
  after(() => host.close());

  for (const name of LECTURES.keys()) {
    it(`goes on from the very moment, if the model can play the lecture: ${name}`, async () => {
      const runs = await recordLectureOnModel(readRecording(name));
      expect(runs === undefined).to.equal(BEYOND_THE_MODEL.includes(name));
      for (const run of runs ?? []) {
        const visitor = new Visitor(host);
        await expectSameMoments(visitor, run);
        const {safety, hasEnded, commentary} = await visitor.wait(400);
        expect([safety.brokenRule, hasEnded, commentary.breaches]).to.eql([undefined, false, []]);
      }
    });
  }

  it('does not use the model for captions that it would make false', async () => {
    const swapped = {...readRecording('figure-8'), name: 'figure-8-commit'};
    expect(await recordLectureOnModel(swapped)).to.equal(undefined);
  });

  for (const {name} of MODEL_RULES) {
    it(`goes on from the very moment of the demonstration of ${name}`, async () => {
      const visitor = new Visitor(host);
      await expectSameMoments(visitor, (await recordDemonstration(name)).off);
      expect(visitor.frame.rulesOff).to.deep.equal([name]);
    });
  }

  it('keeps the waiting messages, never goes back beyond its start, and gives a link', async () => {
    const [run] = (await recordLectureOnModel(readRecording('split-vote')))!;
    const visitor = new Visitor(host);
    const {atMs} = await visitor.send({kind: 'take over', story: run!.story, atMs: 1});
    await visitor.wait(7);
    expect(visitor.messages.map(({progress}) => progress.toFixed(2))).to.eql(['0.65', '0.65']);
    await visitor.send({kind: 'drop', flight: visitor.messages[0]!.position});
    await visitor.wait(30);
    expect(visitor.sight.servers.map(text => text.slice(0, 14)))
      .to.deep.equal(['leader, term 1', 'follower, term', 'follower, term']);
    const guest = new Visitor(host);
    await guest.send({kind: 'open', address: await visitor.link()});
    expect(guest.sight).to.deep.equal(visitor.sight);
    expect((await guest.wait(-1000)).atMs).to.equal(atMs);
  });

  it('delivers a waiting message when its dot reaches the receiver', async () => {
    const [run] = (await recordLectureOnModel(readRecording('split-vote')))!;
    const visitor = new Visitor(host);
    const readProgress = () => visitor.messages.map(({progress}) => progress.toFixed(2));
    await visitor.send({kind: 'take over', story: run!.story, atMs: 1});
    await visitor.wait(13);
    expect(readProgress(), 'the requests, just before').to.deep.equal(['0.95', '0.95']);
    await visitor.wait(1);
    expect(readProgress(), 'the answers, just sent').to.deep.equal(['0.00', '0.00']);
  });

  describe('a prepared situation', () => testSituations(host));
  describe('with a switch', () => testSwitches(host));
});

function testSituations(host: InProcessHost) {
  const start = async (name: string) => {
    const visitor = new Visitor(host);
    const story = situationStory(SITUATIONS.find(situation => situation.name === name)!);
    const {timeline, safety} = await visitor.send({kind: 'take over', story});
    expect(timeline.events.filter(({cause}) => cause.startsWith('skipped'))).to.deep.equal([]);
    expect(safety.brokenRule).to.equal(undefined);
    return visitor;
  };

  it('splits the vote, and a later term has a winner', async () => {
    const visitor = await start('split-vote');
    await visitor.wait(100);
    expect(roles(visitor)).to.equal('candidate candidate follower follower crashed');
    await visitor.wait(500);
    expect(roles(visitor)).to.include('leader');
  });

  it('has a follower far behind, which catches up', async () => {
    const visitor = await start('far-behind');
    expect(logs(visitor)[4]).to.equal('1:x=1');
    await visitor.wait(200);
    expect(logs(visitor)[4]!.split(' ')).to.have.length(6);
  });

  it('has two leaders, of which only one can commit', async () => {
    const visitor = await start('two-against-three');
    await visitor.act('submit old to S1', 'submit new to S4', 'run for 300 ms');
    expect(roles(visitor)).to.equal('leader follower follower leader follower');
    expect(visitor.frame.commentary.confirmed.map(entry => entry.text)).to.eql(['x=1', 'new']);
  });

  it('repairs the logs of Figure 7 after a write', async () => {
    const visitor = await start('figure-7');
    expect(new Set(logs(visitor)).size).to.equal(7);
    await visitor.act('submit x to S1', 'run for 600 ms');
    expect(new Set(logs(visitor)).size).to.equal(1);
  });

  it('loses the entry of Figure 8 as its caption says, unless S1 writes first', async () => {
    const toS5 = ['crash S1', 'start S5', 'S5 stands for election', 'S5 stands for election'];
    const visitor = await start('figure-8');
    await visitor.act(...toS5, 'run for 250 ms');
    expect(logs(visitor)[1]).to.equal('1:1/1 3:b');
    const other = await start('figure-8');
    await other.act('submit c to S1', 'run for 50 ms', ...toS5, 'run for 600 ms');
    expect(logs(other)[1]).to.equal('1:1/1 2:a 4:c');
  });
}

function testSwitches(host: InProcessHost) {
  for (const {name} of MODEL_RULES) {
    it(`changes nothing that has happened: ${name}`, async () => {
      const visitor = await new Visitor(host).begin(1);
      await visitor.act('run for 150 ms', 'submit x=1 to S1', 'run for 100 ms');
      const {servers, safety, atMs} = visitor.sight;
      await visitor.act(`switch off ${name}`);
      expect(visitor.sight).to.deep.include({servers, safety, rulesOff: [name]});
      expect((await visitor.send({kind: 'show', atMs})).rulesOff).to.deep.equal([]);
    });
  }

  for (const [first, later, breaches] of [[[], 'off', 1], [['remember-vote'], 'on', 0]] as const) {
    it(`reaches a server that is down when it goes ${later}`, async () => {
      const visitor = await new Visitor(host).begin(1, first);
      await visitor.act('run for 150 ms', 'crash S3', `switch ${later} remember-vote`, 'start S3');
      expect(visitor.frame.commentary.breaches).to.have.length(breaches);
    });
  }

  it('does nothing if the servers lack it', async () => {
    const ownHost = new InProcessHost();
    const own = await new Visitor(ownHost, findSubject('reference')).begin();
    expect((await own.act('switch off majority')).remark).to.include('no such switch');
    await ownHost.close();
    const model = await new Visitor(host).begin();
    expect((await model.act('switch off constructor')).remark).to.include('no such switch');
  });
}
