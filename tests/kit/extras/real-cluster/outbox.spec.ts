/** A leader is not silent while its driver waits for a disk, or sends a large value. */
import {expect} from 'chai';
import {Outbox} from '../../../../harness/extras/real-cluster/outbox';
import {eventually} from '../../waiting';

const HEARTBEAT = '{"type":"AppendEntries","term":3,"prevLogIndex":7,"entries":[]}';
const WITH_ENTRY = '{"type":"AppendEntries","term":3,"prevLogIndex":7,"entries":[{"term":3}]}';
const LARGE = `{"type":"AppendEntries","term":3,"entries":["${'v'.repeat(1_000_000)}"]}`;

describe('the outbox of a server', () => {
  function make(): {
    outbox: Outbox; left: string[]; status: {role: string; currentTerm: number};
    pass(ms: number): void;
  } {
    const left: string[] = [];
    const status = {role: 'leader', currentTerm: 3};
    let nowMs = 0;
    const outbox = new Outbox({
      heartbeatIntervalMs: 50, status, now: () => nowMs,
      send: (to, message) => void left.push(`${to} ${message as string}`),
    });
    return {outbox, left, status, pass: ms => { nowMs += ms; }};
  }

  it('repeats the last heartbeat when the driver is silent', () => {
    const {outbox, left, pass} = make();
    outbox.send('S2', WITH_ENTRY);
    pass(50);
    outbox.repeatHeartbeats();
    expect(left).to.deep.equal([`S2 ${WITH_ENTRY}`]);
    pass(50);
    outbox.repeatHeartbeats();
    expect(left.slice(1)).to.deep.equal([`S2 ${HEARTBEAT}`]);
  });

  it('repeats none of a server that leads no longer, or whose disk hangs', () => {
    const {outbox, left, status, pass} = make();
    outbox.send('S2', HEARTBEAT);
    pass(200);
    status.role = 'follower';
    outbox.repeatHeartbeats();
    Object.assign(status, {role: 'leader', currentTerm: 4});
    outbox.repeatHeartbeats();
    status.currentTerm = 3;
    pass(60_000);
    outbox.repeatHeartbeats();
    expect(left).to.have.length(1);
  });

  it('gives each large message a turn of its own, and keeps the order', async () => {
    const {outbox, left} = make();
    for (const message of [HEARTBEAT, LARGE, 'a', LARGE, 'b']) outbox.send('S2', message);
    expect(left).to.have.length(1);
    await eventually('all five have left', () => left.length === 5);
    expect(left.map(line => line.length)).to.deep.equal(
      [HEARTBEAT, LARGE, 'a', LARGE, 'b'].map(({length}) => length + 3));
  });
});
