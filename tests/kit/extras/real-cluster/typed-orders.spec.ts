/**
 * Lines that a person types below the table of a running cluster, and the answers.
 *
 * Read next: ../../../../harness/extras/real-cluster/typed-orders.ts.
 */
import {expect} from 'chai';
import net from 'node:net';
import type {AddressInfo} from 'node:net';
import {replyText} from '../../../../harness/extras/real-cluster/redis/reply-text';
import {carryOutOrder, ordersInTurn} from '../../../../harness/extras/real-cluster/typed-orders';
import type {OrderParts} from '../../../../harness/extras/real-cluster/typed-orders';
import {down, leading, serverView} from './server-view';

/** Servers at real ports: S1 sends everybody to S2, which says what it was asked. */
class Servers {
  readonly done: string[] = [];
  private readonly doors: net.Server[] = [];
  private ports: readonly number[] = [];

  async open(): Promise<void> {
    const second = await this.door(line => (line === 'fail' ? '-UNCERTAIN' : `+asked ${line}`));
    this.ports = [await this.door(() => `-MOVED 5 127.0.0.1:${second}`), second, 1];
  }

  order(line: string, other: Partial<OrderParts['cluster']> = {}): Promise<string> {
    return carryOutOrder(line, this.parts(other));
  }

  parts(other: Partial<OrderParts['cluster']> = {}): OrderParts {
    const addresses = Object.fromEntries(this.ports.map((port, n) =>
      [`S${n + 1}`, {host: '127.0.0.1', port, serverPort: 0}]));
    return {
      cluster: {
        addresses, leader: () => 'S2', view: () => [serverView(1), leading(2), down(3)],
        kill: id => { this.done.push(`kill ${id}`); },
        startAgain: id => { this.done.push(`start ${id}`); }, ...other,
      },
      stop: () => { this.done.push('stop'); },
      table: () => ['server  log', 'S1      1-7'],
    };
  }

  close(): void {
    for (const door of this.doors) door.close();
  }

  private async door(answer: (line: string) => string): Promise<number> {
    const door = net.createServer(socket => socket.on('data', data => {
      socket.end(`${answer(String(data).split('\r\n')[0]!)}\r\n+OK\r\n`);
    }));
    this.doors.push(door);
    await new Promise<void>(done => { door.listen(0, '127.0.0.1', done); });
    return (door.address() as AddressInfo).port;
  }
}

describe('a line typed at a running cluster', () => {
  const servers = new Servers();
  before(() => servers.open());
  after(() => servers.close());

  const cases: readonly (readonly [string, string, string?])[] = [
    ['get foo', 'asked get foo'],
    ['S1 get foo', 'asked get foo'],
    ['kill s1', 'done', 'kill S1'],
    ['kill leader', 'done', 'kill S2'],
    ['kill S3', 'S3 is down already'],
    ['start s3', 'S3 starts', 'start S3'],
    ['start S2', 'S2 runs already'],
    ['start leader', 'S2 runs already'],
    ['leader get foo', 'asked get foo'],
    ['set foo leader', 'asked set foo leader'],
    ['start S9', 'no such server: type S1, S2, S3 or leader'],
    ['kill 4711', 'no such server: type S1, S2, S3 or leader'],
    ['S3 get foo', 'no answer at port 1'],
    ['kill S1 S2', '"S2" is one word too many: nothing was done'],
    ['kill leader G2', '"G2" is one word too many: nothing was done'],
    ['start S3 now', '"now" is one word too many: nothing was done'],
    ['stop S2', 'stop ends all servers, and takes no name: type stop, or kill S2'],
    ['status', 'the servers now\nserver  log\nS1      1-7'],
    ['stop', 'all servers stop', 'stop'],
  ];
  for (const [line, answer, done] of cases) {
    it(`"${line}" is answered with "${answer}"`, async () => {
      servers.done.length = 0;
      expect(await servers.order(line)).to.equal(answer);
      expect(servers.done).to.deep.equal(done === undefined ? [] : [done]);
    });
  }

  for (const [line, answer, done] of [
    ['kill leader G2', 'done', 'kill S2'],
    ['kill leader 1', 'done', 'kill S1'],
    ['kill leader', 'each group has a leader: type kill leader G1 or kill leader G2'],
    ['kill leader G3', 'no such group: type kill leader G1 or kill leader G2'],
    ['kill leader G1 G2', '"G2" is one word too many: nothing was done'],
  ] as const) {
    it(`with groups, "${line}" is answered with "${answer}"`, async () => {
      servers.done.length = 0;
      const parts = [{leader: () => 'S1'}, {leader: () => 'S2'}];
      expect(await servers.order(line, {parts})).to.equal(answer);
      expect(servers.done).to.deep.equal(done === undefined ? [] : [done]);
    });
  }

  for (const line of ['kill leader', 'start leader', 'leader get foo']) {
    it(`without a leader, "${line}" says that there is none`, async () => {
      expect(await servers.order(line, {leader: () => undefined})).to.equal('nobody leads now');
    });
  }

  it('waits for the next leader if the last one is down', async () => {
    const leaders = ['S3', 'S3', 'S2'];
    expect(await servers.order('get a', {leader: () => leaders.shift()})).to.equal('asked get a');
  });

  it('repeats a request, and gives its mean time', async () => {
    let requests = 0;
    const leader = (): string => {
      requests++;
      return 'S2';
    };
    expect(await servers.order('repeat 3 get a', {leader}))
      .to.match(/^3 done, \d+\.\d ms each\. The last answer: asked get a$/);
    expect(requests).to.equal(3);
  });

  it('stops repeating at the first request that fails', async () => {
    expect(await servers.order('repeat 5 fail'))
      .to.equal('0 done, then request 1 got: (error) UNCERTAIN');
  });

  it('refuses to repeat without a count or a request', async () => {
    for (const words of ['', ' 3', ' 0 get a', ' 1001 get a', ' 1.5 get a', ' get a']) {
      expect(await servers.order(`repeat${words}`), words).to.match(/^repeat takes a number/);
    }
  });

  it('begins when the line before it has its answer', async () => {
    servers.done.length = 0;
    const order = ordersInTurn(servers.parts(), text => servers.done.push(text));
    await Promise.all(['set a 1', 'kill S1', 'get a'].map(order));
    expect(servers.done).to.deep.equal(
      ['set a 1: asked set a 1', 'kill S1', 'kill S1: done', 'get a: asked get a']);
  });

  it('shows replies as redis-cli does', () => {
    const replies = {
      '+OK': 'OK', ':42': '(integer) 42', '-ERR no': '(error) ERR no', '$-1': '(nil)',
      '$2\r\nÃ¤': '"ä"', '*2\r\n:1\r\n*1\r\n$1\r\na': '[(integer) 1, ["a"]]',
    };
    for (const [bytes, text] of Object.entries(replies)) {
      expect(replyText(`${bytes}\r\n+OK\r\n`), bytes).to.equal(text);
    }
  });
});
