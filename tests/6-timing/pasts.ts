/**
 * Other ways to the start of this lab's stories: every server has led, or reads are open.
 *
 * Promises: a past ends in a calm network with all servers up, as a story begins.
 * Read next: harness/scenario/past.ts.
 */
import {TERMS_LATER, pastsOfServer} from '../../harness/protocols/raft/pasts';
import type {Past, Scene} from '../../harness/scenario';
import {readAt} from './reads';
import type {TimerRule} from './timer-rules';

/** Each leader is deposed with a read open and an entry that is not acknowledged. */
export const ALL_HAVE_LED: Past = {
  told: 'each server had led before, and had answered reads',
  play: async ({cluster}) => {
    const {servers} = cluster;
    for (const server of servers) {
      await cluster.letLead(server);
      await cluster.one(`${server} leads`, {servers: servers.length});
      await readAt(cluster, server);
      cluster.hold({to: server});
      await cluster.offer(server, `${server} leaves`);
      cluster.beginRead(server);
      await cluster.runFor(5);
      cluster.dropHeld();
      cluster.hold();
    }
    await cluster.letLead('S1');
    await cluster.one('S1 leads again', {servers: servers.length});
  },
};

export const READS_ARE_OPEN: Past = {
  told: 'the leader had two reads waiting, and their messages were lost',
  play: async ({cluster}) => {
    await cluster.one('before the reads', {servers: cluster.servers.length});
    const leader = await cluster.checkOneLeader();
    cluster.hold({from: leader});
    for (let read = 0; read < 2; read++) {
      cluster.beginRead(leader);
      await cluster.runFor(5);
    }
    cluster.dropHeld();
    cluster.hold();
  },
};

/** A leader's entry that does nothing would change the log of the row, so S1 has not led. */
export function timerPasts(rule: TimerRule): readonly Past<Scene, TimerRule>[] {
  const {message, votedFor = null} = rule;
  return pastsOfServer({
    row: {...rule, message: {...message, term: message.term + TERMS_LATER}},
    initial: {S1: {log: '1 1', currentTerm: 3 + TERMS_LATER, votedFor}, S2: {}, S3: {}},
    server: 'S1', other: 'S2', next: 'same term', hasElections: true, ways: ['stood'],
  });
}
