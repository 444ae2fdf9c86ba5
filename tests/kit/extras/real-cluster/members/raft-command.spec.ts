/**
 * The command RAFT of lab 13. The test plays the box of S1.
 *
 * Read next: harness/extras/real-cluster/members/raft-command.ts.
 */
import {expect} from 'chai';
import {once} from 'node:events';
import net from 'node:net';
import {useFakeTimers} from 'sinon';
import type {Json} from '../../../../../harness/raft/messages';
import {makeKind} from '../../../../../harness/extras/real-cluster/members/member-kind';
import type {CommandCall, FrontEnd} from '../../../../../harness/extras/real-cluster/redis/command';
import type {ServerOptions} from '../../../../../harness/extras/real-cluster/server-options';
import {ServerStatus} from '../../../../../harness/extras/real-cluster/server-status';
import {eventually} from '../../../waiting';

const MEMBERS = {voters: ['S1', 'S2', 'S3'], learners: ['S4'], index: 4};
const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];

class Server {
  readonly calls: (readonly [method: string, given: Json])[] = [];
  /** The box gives these answers to changes, and repeats the last one. */
  answers: Json[] = [];
  reply: string | undefined;
  readonly kind = makeKind(
    {self: 'S1', subject: 'reference'} as ServerOptions, MEMBERS.voters, () => undefined);

  private readonly status = new ServerStatus();
  readonly frontEnd = this.kind.frontEnd({
    self: 'S1', clusterId: 'c1', status: this.status,
    addresses: Object.fromEntries(
      SERVERS.map(id => [id, {host: '127.0.0.1', port: 0, serverPort: 0}])),
    file: () => ({bytes: 0, syncs: 0}), notice: () => undefined,
    request: (callId: number) => this.answer(callId, {ok: true, outcome: null}),
    call: (callId, method, given) => {
      this.calls.push([method, given]);
      this.answer(callId, this.answers[this.calls.length - 1] ?? this.answers.at(-1)!);
    },
  });

  report(fields: object): void {
    this.status.changed(JSON.stringify(fields), null);
  }

  type(line: string): void {
    const [name = '', ...words] = line.split(' ');
    const server: FrontEnd = this.frontEnd;
    const call: Partial<CommandCall> = {words};
    const reply = server.ownCommands!.get(name)!.run(call as CommandCall);
    (reply as Promise<{simple: string}>).then(
      ({simple}) => { this.reply = simple; }, ({message}: Error) => { this.reply = message; });
  }

  private answer(callId: number, answer: Json): void {
    this.frontEnd.answered(callId, {atOnce: true, answer});
  }
}

describe('a server of lab 13', () => {
  let clock: ReturnType<typeof useFakeTimers>;
  let server: Server;
  beforeEach(() => {
    clock = useFakeTimers({toFake: ['setTimeout', 'setInterval', 'performance', 'Date']});
    server = new Server();
    server.report({
      role: 'leader', leaderId: 'S1', currentTerm: 2, commitIndex: 8, members: MEMBERS,
    });
  });
  afterEach(() => clock.restore());

  async function replyAfter(ms: number): Promise<string | undefined> {
    await clock.tickAsync(ms);
    return server.reply;
  }

  const invalid = {refusal: 'invalid'};
  const rows: readonly {line: string; answer?: Json; reply: RegExp}[] = [
    {line: 'members', reply: /^voters S1 S2 S3, learners S4, spares S5$/},
    {line: 'raft MEMBERS', reply: /^voters S1 S2 S3, learners S4, spares S5$/},
    {line: 'raft', reply: /^ERR use one of these: members, add S4, /},
    {line: 'add', reply: /^ERR use one of these/},
    {line: 'add S4 S5', reply: /^ERR use one of these/},
    {line: 'members S4', reply: /^ERR use one of these/},
    {line: 'add S9', reply: /^ERR no such server: use S1, S2, S3, S4, S5 or leader$/},
    {line: 'transfer leader', reply: /^S1 leads already$/},
    {line: 'promote leader', answer: invalid, reply: /^ERR S1 is a voter: only a learner can/},
    {line: 'transfer S1', reply: /^S1 leads already$/},
    {line: 'add s2', answer: invalid, reply: /^ERR S2 is a voter: only a spare can be added$/},
    {line: 'promote S5', answer: invalid, reply: /^ERR S5 is a spare: only a learner can/},
    {line: 'promote S4', answer: {refusal: 'behind'}, reply: /^TRYAGAIN S4 is behind/},
    {line: 'remove S4', answer: {refusal: 'busy'}, reply: /^TRYAGAIN the leader is busy/},
    {line: 'remove S4', answer: {refusal: 'not leader'}, reply: /^CLUSTERDOWN/},
    {line: 'remove S2', answer: {index: 9}, reply: /^UNCERTAIN/},
    {line: 'transfer S2', answer: {target: 'S2'}, reply: /^ERR S2 has not taken over$/},
  ];
  for (const {line, answer, reply} of rows) {
    it(`answers "${line}" with ${reply.source}`, async () => {
      server.answers = [answer ?? null];
      server.type(line);
      expect(await replyAfter(6_000)).to.match(reply);
      expect(server.calls.length > 0).to.equal(answer !== undefined);
    });
  }

  it('asks again for a learner that is behind, and is done only at the commit', async () => {
    server.answers = [{refusal: 'behind'}, {index: 9}];
    server.type('raft PROMOTE S4');
    expect(await replyAfter(1_000)).to.equal(undefined);
    expect(server.calls[1]).to.deep.equal(['change', {kind: 'promote', id: 'S4'}]);

    server.report({commitIndex: 9});
    expect(await replyAfter(100)).to.equal('done');
  });

  it('removes itself if it leads and is asked to remove the leader', async () => {
    server.answers = [{index: 8}];
    server.type('raft REMOVE LEADER');
    expect(await replyAfter(100)).to.equal('done');
    expect(server.calls).to.deep.equal([['change', {kind: 'remove', id: 'S1'}]]);
  });

  it('does not take the commit of a later term for that of its change', async () => {
    server.answers = [{index: 9}];
    server.type('add S5');
    await replyAfter(100);
    server.report({role: 'follower', currentTerm: 3, commitIndex: 9});
    expect(await replyAfter(6_000)).to.match(/^UNCERTAIN/);
  });

  it('is done with a transfer only when the target leads', async () => {
    server.answers = [{target: 'S2'}];
    server.type('transfer S2');
    await replyAfter(100);
    server.report({role: 'follower', currentTerm: 3, leaderId: null});
    expect(await replyAfter(100)).to.equal(undefined);

    server.report({leaderId: 'S2'});
    expect(await replyAfter(100)).to.equal('done');
  });

  const falls = [
    {when: 'before it could get the change', pong: '', reply: /^CLUSTERDOWN/},
    {when: 'with the change in its hands', pong: '+PONG\r\n', reply: /^UNCERTAIN/},
  ];
  for (const {when, pong, reply} of falls) {
    it(`answers ${reply.source} if its leader falls ${when}`, async () => {
      const leader = net.createServer(socket => socket.on('data', bytes => {
        if (pong !== '' && bytes.includes('PING')) socket.write(pong);
        else socket.destroy();
      })).listen(0, '127.0.0.1');
      await once(leader, 'listening');
      const {port} = leader.address() as net.AddressInfo;
      Object.assign(server.frontEnd.addresses.S2!, {port});
      server.report({role: 'follower', leaderId: 'S2'});
      server.type('add S5');
      await eventually('S1 answers', () => server.reply !== undefined);
      leader.close();
      expect(server.reply).to.match(reply);
    });
  }

  it('redirects by the command\'s news only while it is a spare', async () => {
    const read = () => server.frontEnd.ask({op: 'get', key: 'foo'});
    server.report({role: 'follower', leaderId: 'S2'});
    server.kind.hear({leaderId: 'S3', spares: ['S1']});
    expect(await read()).to.deep.equal({kind: 'moved', leader: 'S3'});

    server.kind.hear({leaderId: null, spares: ['S1']});
    expect(await read()).to.deep.equal({kind: 'noLeader'});

    server.kind.hear({leaderId: 'S3', spares: ['S5']});
    expect(await read()).to.deep.equal({kind: 'moved', leader: 'S2'});
  });
});
