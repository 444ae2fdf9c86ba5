/**
 * What a machine's answer means to a client: done, not done, or nobody knows.
 */
import {expect} from 'chai';
import {useFakeTimers} from 'sinon';
import type {KvAnswer, KvOperation} from '../../../../../harness/raft/kv-messages';
import type {Asked} from '../../../../../harness/extras/real-cluster/redis/command';
import {RespFrontEnd} from '../../../../../harness/extras/real-cluster/redis/front-end';
import {ServerStatus} from '../../../../../harness/extras/real-cluster/server-status';
import {eventually} from '../../../waiting';

const SET: KvOperation = {op: 'set', key: 'k', value: 'v'};
const GET: KvOperation = {op: 'get', key: 'k'};

describe('the front end of a real server', () => {
  function frontEnd(
    answerWithinMs = 100,
  ): {front: RespFrontEnd; status: ServerStatus; asked: number[]} {
    const status = new ServerStatus();
    status.changed('{"role":"leader","leaderId":"S1"}', null);
    const asked: number[] = [];
    const addresses = Object.fromEntries(['S1', 'S2'].map(id =>
      [id, {host: '127.0.0.1', port: 1, serverPort: 2}]));
    const front = new RespFrontEnd({
      self: 'S1', addresses, clusterId: 'c1', status, file: () => ({bytes: 0, syncs: 0}),
      notice: () => undefined,
      request: callId => { asked.push(callId); }, answerWithinMs,
    });
    return {front, status, asked};
  }

  const no = (leaderHint: string | null): KvAnswer => ({ok: false, leaderHint});
  const cases: readonly [string, KvOperation, KvAnswer, boolean, Asked][] = [
    ['an outcome', SET, {ok: true, outcome: null}, false, {kind: 'done', outcome: null}],
    ['refused at once, with a hint', SET, no('S2'), true, {kind: 'moved', leader: 'S2'}],
    ['refused at once, without', SET, no(null), true, {kind: 'noLeader'}],
    ['hinted at itself', SET, no('S1'), true, {kind: 'noLeader'}],
    ['hinted at nobody of this cluster', SET, no('S9'), true, {kind: 'noLeader'}],
    ['a write refused later, by a leader that fell', SET, no('S2'), false, {kind: 'unknown'}],
    ['a read refused later', GET, no('S2'), false, {kind: 'moved', leader: 'S2'}],
  ];
  for (const [what, operation, answer, atOnce, meaning] of cases) {
    it(`understands ${what}`, async () => {
      const {front, asked} = frontEnd();
      const result = front.ask(operation);
      front.answered(asked[0]!, {atOnce, answer});
      expect(await result).to.deep.equal(meaning);
    });
  }

  it('asks no server that does not lead, and takes its word for who does', async () => {
    const {front, asked, status} = frontEnd();
    status.changed('{"role":"follower","leaderId":null}', null);
    expect(await front.ask(SET)).to.deep.equal({kind: 'noLeader'});
    status.changed('{"leaderId":"S2"}', null);
    expect(await front.ask(SET)).to.deep.equal({kind: 'moved', leader: 'S2'});
    expect(asked).to.deep.equal([]);
    expect(front.leaderKnownLast()).to.equal('S2');
    status.changed('{"leaderId":null}', null);
    expect(front.leaderKnownLast()).to.equal('S2');
  });

  it('gives up a question that is not answered, and never calls a write undone', async () => {
    const {front} = frontEnd();
    expect(await Promise.all([front.ask(SET), front.ask(GET)]))
      .to.deep.equal([{kind: 'unknown'}, {kind: 'noLeader'}]);
  });

  it('calls undone what waited for its turn while nothing was answered', async () => {
    const {front, asked} = frontEnd();
    const answers = await Promise.all(Array.from({length: 5_000}, () => front.ask(SET)));
    expect(asked.length).to.be.below(2_000);
    expect(answers.map(({kind}) => kind)).to.deep.equal(
      answers.map((_, n) => n < asked.length ? 'unknown' : 'noLeader'));
  });

  it('hands on what waited for its turn as others are answered', async () => {
    const {front, asked} = frontEnd(3_600_000);
    const answers = Promise.all(Array.from({length: 5_000}, () => front.ask(SET)));
    for (let n = 0; n < 5_000; n++) {
      await eventually('the next is asked', () => asked.length > n);
      front.answered(asked[n]!, {atOnce: false, answer: {ok: true, outcome: null}});
    }
    for (const {kind} of await answers) expect(kind).to.equal('done');
  });

  it('hands on what waited for its turn although one answer is missing', async () => {
    const clock = useFakeTimers({toFake: ['Date', 'setInterval']});
    try {
      const {front, asked} = frontEnd();
      for (let n = 0; n < 600; n++) void front.ask(SET);
      expect(asked.length).to.be.below(600);
      clock.tick(90);
      front.answered(asked[1]!, {atOnce: false, answer: {ok: true, outcome: null}});
      clock.tick(20);
      await new Promise(goOn => { setImmediate(goOn); });
      expect(asked).to.have.length(600);
    } finally {
      clock.restore();
    }
  });

  it('waits in a new term for nothing that it was asked in a former one', () => {
    const {front, status, asked} = frontEnd(3_600_000);
    for (let n = 0; n < 600; n++) void front.ask(SET);
    expect(asked.length).to.be.below(600);
    status.changed('{"currentTerm":2}', null);
    void front.ask(SET);
    expect(asked).to.have.length(601);
  });

  it('sends on what waited for its turn when another leads', async () => {
    const {front, status, asked} = frontEnd(3_600_000);
    const answers = Array.from({length: 600}, () => front.ask(SET));
    const begun = asked.length;
    status.changed('{"role":"follower","leaderId":"S2"}', null);
    front.answered(asked[0]!, {atOnce: false, answer: {ok: true, outcome: null}});
    await new Promise(goOn => { setImmediate(goOn); });
    expect(asked).to.have.length(begun);
    for (const answer of answers.slice(begun)) {
      expect(await answer).to.deep.equal({kind: 'moved', leader: 'S2'});
    }
  });

  it('tells what the log holds from what has changed in it', () => {
    const {front, status} = frontEnd();
    const fields = '{"role":"leader","currentTerm":3,"commitIndex":4}';
    status.changed(fields, '{"from":1,"entries":[1,2]}');
    status.changed('{}', '{"from":3,"entries":[3,4,5]}');
    expect(front.status()).to.deep.equal({
      role: 'leader', currentTerm: 3, leaderId: 'S1', commitIndex: 4, logFrom: 1, logTo: 5,
      matchIndex: {},
    });
    status.changed('{"lastIncludedIndex":5,"lastIncludedTerm":3}', '{"from":6,"entries":[]}');
    expect(front.status()).to.include({logFrom: 6, logTo: 5});
  });

  it('tells how much followers have only while it leads', () => {
    const {front, status} = frontEnd();
    status.changed('{"role":"leader","matchIndex":{"S2":4}}', null);
    expect(front.status().matchIndex).to.deep.equal({S2: 4});
    status.changed('{"role":"follower"}', null);
    expect(front.status().matchIndex).to.deep.equal({});
  });
});
