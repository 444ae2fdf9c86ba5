/**
 * A follower that answers reads: two front ends on real sockets, with machines that are played.
 */
import {expect} from 'chai';
import net from 'node:net';
import type {AddressInfo} from 'node:net';
import type {KvAnswer, KvOperation} from '../../../../../harness/raft/kv-messages';
import type {Asked} from '../../../../../harness/extras/real-cluster/redis/command';
import {RespFrontEnd} from '../../../../../harness/extras/real-cluster/redis/front-end';
import {ServerStatus} from '../../../../../harness/extras/real-cluster/server-status';
import {FakeFrontEnd} from '../fake-front-end';
import {FakeStore} from '../fake-store';

const KEY = 'k\u0000\u00ff\r\n';
const THROUGH = {throughLeader: true};
const get = (key: string): KvOperation => ({op: 'get', key});

describe('a server that does not lead', () => {
  const sockets = new Set<net.Socket>();
  const store = new FakeStore();
  let door: net.Server;
  let leader: {front: RespFrontEnd; status: ServerStatus; isSilent: boolean};
  let follower: RespFrontEnd;
  let hastyFollower: RespFrontEnd;
  let followersStatus: ServerStatus;

  beforeEach(async () => {
    door = net.createServer(socket => {
      sockets.add(socket);
      leader.front.accept(socket);
    });
    await new Promise<void>(done => door.listen(0, '127.0.0.1', done));
    const {port} = door.address() as AddressInfo;
    const parts = {
      addresses: {
        S1: {host: '127.0.0.1', port, serverPort: 1},
        S2: {host: '127.0.0.1', port: 1, serverPort: 1},
      },
      clusterId: 'c1', file: () => ({bytes: 0, syncs: 0}), notice: () => undefined,
    };
    const status = new ServerStatus();
    status.changed('{"role":"leader","leaderId":"S1"}', null);
    leader = {
      status, isSilent: false,
      front: new RespFrontEnd({...parts, self: 'S1', status, request: (callId, operation) => {
        const answer: KvAnswer = {ok: true, outcome: store.perform(operation)};
        if (!leader.isSilent) leader.front.answered(callId, {atOnce: false, answer});
      }}),
    };
    followersStatus = new ServerStatus();
    followersStatus.changed('{"leaderId":"S1"}', null);
    const follow = (answerWithinMs: number): RespFrontEnd => new RespFrontEnd({
      ...parts, self: 'S2', status: followersStatus, answerWithinMs,
      request: () => { throw new Error('the follower\'s own machine was asked'); },
    });
    follower = follow(600_000);
    hastyFollower = follow(50);
  });

  afterEach(() => {
    for (const socket of sockets) socket.destroy();
    sockets.clear();
    door.close();
  });

  const read = (key: string): Promise<Asked> => follower.ask(get(key), THROUGH);

  it('answers reads with what the leader says, each with its own', async () => {
    store.perform({op: 'set', key: KEY, value: KEY});
    expect(await Promise.all([read(KEY), read('absent'), read(KEY)])).to.deep.equal(
      [KEY, null, KEY].map(outcome => ({kind: 'done', outcome})));
    store.perform({op: 'set', key: KEY, value: 'new'});
    expect(await read(KEY)).to.deep.equal({kind: 'done', outcome: 'new'});
  });

  it('hands on how many keys there are, and is never asked that by another server', async () => {
    store.perform({op: 'set', key: KEY, value: KEY});
    const count = {op: 'countKeys', key: ''} as const;
    expect(await follower.ask(count, THROUGH)).to.deep.equal({kind: 'done', outcome: store.size});
    leader.status.changed('{"role":"follower","leaderId":"S2"}', null);
    expect(await follower.ask(count, THROUGH), 'each takes the other for the leader')
      .to.deep.equal({kind: 'noLeader', wasAsked: true});
  });

  it('asks for all keys in words that its leader takes', async () => {
    const server = new FakeFrontEnd();
    server.send('KEYS', '*');
    await server.replies();
    store.perform({op: 'set', key: 'listed', value: ''});
    const asked = await follower.ask(server.questions[0]!.operation, THROUGH);
    expect(asked).to.have.property('outcome').that.includes('"listed"');
  });

  it('sends on who did not say READONLY, and every write', async () => {
    const moved = {kind: 'moved', leader: 'S1'};
    expect(await follower.ask(get(KEY), {throughLeader: false})).to.deep.equal(moved);
    expect(await follower.ask(get(KEY))).to.deep.equal(moved);
    expect(await follower.ask({op: 'delete', key: KEY}, THROUGH)).to.deep.equal(moved);
  });

  it('knows nothing when the leader has lost its place, or is gone', async () => {
    const noLeader = {kind: 'noLeader', wasAsked: true};
    leader.status.changed('{"role":"follower","leaderId":"S2"}', null);
    expect(await read(KEY)).to.deep.equal(noLeader);
    leader.status.changed('{"role":"leader","leaderId":"S1"}', null);
    expect(await read(KEY)).to.include({kind: 'done'});

    leader.isSilent = true;
    const asked = [read(KEY), read(KEY)];
    await new Promise(setImmediate);
    for (const socket of sockets) socket.destroy();
    expect(await Promise.all(asked)).to.deep.equal([noLeader, noLeader]);
    expect(await hastyFollower.ask(get(KEY), THROUGH), 'it is silent')
      .to.deep.equal({kind: 'noLeader'});
    followersStatus.changed('{"leaderId":null}', null);
    expect(await read(KEY), 'nobody leads').to.deep.equal({kind: 'noLeader'});
  });

  it('is asked to by READONLY, and by a walk through all keys', async () => {
    const server = new FakeFrontEnd();
    const throughLeader = async (...words: string[]): Promise<boolean | undefined> => {
      server.send(...words);
      await server.replies();
      const {how} = server.questions[0]!;
      server.done(null);
      await server.replies();
      return how?.throughLeader;
    };
    for (const [name, isAsked] of [
      ['get', false], ['exists', false], ['mget', false],
      ['type', true], ['ttl', true], ['pttl', true], ['strlen', true],
    ] as const) {
      expect(await throughLeader(name, 'a'), name).to.equal(isAsked);
    }
    await server.reply('READONLY');
    for (const name of ['get', 'exists', 'strlen']) {
      expect(await throughLeader(name, 'a'), name).to.equal(true);
    }
    expect(await throughLeader('set', 'a', 'b')).to.equal(undefined);
    for (const end of ['READWRITE', 'RESET']) {
      await server.reply('READONLY');
      await server.reply(end);
      expect(await throughLeader('get', 'a'), end).to.equal(false);
    }
  });
});
