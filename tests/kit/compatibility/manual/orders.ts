/** Gives a line that a page types at a running cluster or job to the code that reads such lines. */
import {expect} from 'chai';
import {JobRun} from '../../../../harness/extras/real-cluster/mapreduce/job-run';
import {repeatRequest} from '../../../../harness/extras/real-cluster/repeat-order';
import {MEMBER_ORDERS, carryOutOrder} from '../../../../harness/extras/real-cluster/typed-orders';
import type {OrderParts} from '../../../../harness/extras/real-cluster/typed-orders';
import {FakeFrontEnd} from '../../extras/real-cluster/fake-front-end';
import {FakeStore} from '../../extras/real-cluster/fake-store';

export async function expectOrderUnderstood(line: string): Promise<void> {
  if (/^\w+ W\d/.test(line)) {
    // The job has not started, so an order that it understands finds no worker.
    expect(unstartedJob().carryOut(line)).to.match(/^W\d is not there now$/);
  } else if (line.startsWith('kill ')) {
    expect(await carryOutOrder(line, fakeCluster(line))).to.equal('done');
  } else if (line === 'status') {
    expect(await carryOutOrder(line, fakeCluster(line))).to.equal('the servers now');
  } else if (line === 'stop') {
    expect(await carryOutOrder(line, fakeCluster(line))).to.equal('all servers stop');
  } else if (line.startsWith('repeat ')) {
    const requests = new Set<string>();
    await repeatRequest(line.split(' ').slice(1), request => {
      requests.add(request);
      return Promise.resolve({text: 'OK', isDone: true});
    });
    expect(requests.size, 'different requests').to.equal(1);
    await expectOrderUnderstood([...requests][0]!);
  } else {
    const request = line.replace(/^(redis-cli -c -p \d+|S\d) /, '');
    const frontEnd = new FakeFrontEnd();
    frontEnd.store = new FakeStore();
    frontEnd.sendBytes(`${request}\r\n`);
    expect(await frontEnd.replies()).to.match(/^[+$:*]/);
  }
}

/** True if the help of lab 13's cluster offers this order, for any server. */
export function isMemberOrder(line: string): boolean {
  const withoutServer = (order: string): string => order.replace(/ S\d$/, ' S');
  return MEMBER_ORDERS.split(', ').map(withoutServer).includes(withoutServer(line));
}

function unstartedJob(): JobRun {
  return new JobRun({
    job: 'words', workers: 4, subject: 'reference', pieces: [], reduces: 1, tell: () => undefined,
  });
}

/** The cluster has groups if the line names one. */
function fakeCluster(line: string): OrderParts {
  const group = {leader: (): string => 'S1'};
  const address = {host: '127.0.0.1', port: 0, serverPort: 0};
  return {
    cluster: {
      ...group,
      parts: / G\d/.test(line) ? [group, group] : [group],
      addresses: {S1: address, S2: address, S3: address},
      view: () => [],
      kill: () => undefined,
      startAgain: () => undefined,
    },
    stop: () => undefined,
    table: () => [],
  };
}
