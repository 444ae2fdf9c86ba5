/**
 * Which servers `--kill-every` may kill: never one too many.
 */
import {expect} from 'chai';
import type {ServerView} from '../../../../harness/extras/real-cluster/cluster';
import {FaultInjector, killable} from '../../../../harness/extras/real-cluster/fault-injector';
import {down, leading, serverView, starting, T0_MS} from './server-view';

const leaderless = (n: number): ServerView => serverView(n, {status: {leaderId: null}});
const silent = (server: ServerView): ServerView => ({...server, reportedAtMs: T0_MS - 60_000});

interface Case {
  readonly because: string;
  readonly servers: readonly ServerView[];
  readonly may: readonly string[];
}

const cases: readonly Case[] = [
  {because: 'all are well', servers: [leading(1), serverView(2), serverView(3)],
    may: ['S1', 'S2', 'S3']},
  {because: 'one of three is down', servers: [leading(1), down(2), serverView(3)], may: []},
  {because: 'one of three is starting', servers: [leading(1), serverView(2), starting(3)], may: []},
  {because: 'one is up and has not heard of the leader',
    servers: [leading(1), serverView(2), leaderless(3)], may: []},
  {because: 'one is stuck', servers: [leading(1), serverView(2), silent(serverView(3))], may: []},
  {because: 'the leader is stuck',
    servers: [silent(leading(1)), ...[2, 3, 4, 5].map(n => serverView(n))], may: []},
  {because: 'nobody leads', servers: [1, 2, 3].map(leaderless), may: []},
  {because: 'one of five is down',
    servers: [leading(1), down(2), ...[3, 4, 5].map(n => serverView(n))],
    may: ['S1', 'S3', 'S4', 'S5']},
  {because: 'two of five are down',
    servers: [leading(1), down(2), starting(3), serverView(4), serverView(5)], may: []},
  {because: 'four servers can lose one, not two',
    servers: [leading(1), down(2), serverView(3), serverView(4)], may: []},
  {because: 'both of two are up', servers: [leading(1), serverView(2)], may: ['S1', 'S2']},
  {because: 'there is only one', servers: [leading(1)], may: ['S1']},
];

describe('--kill-every', () => {
  for (const {because, servers, may} of cases) {
    it(`may kill ${may.length === 0 ? 'none' : may.join(', ')}: ${because}`, () => {
      expect(killable(servers, T0_MS)).to.deep.equal(may);
    });
  }

  it('waits until a server may be killed, kills it, and ends when it is told to', async () => {
    const now = {reportedAtMs: Infinity};
    const well = [{...leading(1), ...now}, {...serverView(2), ...now}, {...serverView(3), ...now}];
    let servers: readonly ServerView[] = [down(1), ...well.slice(1)];
    const killed: string[] = [];
    let looks = 0;
    const faults = new FaultInjector({
      view: () => servers,
      until: async holds => {
        while (!holds()) {
          expect(killed.length, 'while one is down').to.equal(Math.floor(looks / 3));
          if (++looks % 3 === 0) servers = well;
          await Promise.resolve();
        }
      },
      kill: id => {
        killed.push(id);
        servers = well.map(server => (server.id === id ? {...server, isUp: false} : server));
        if (killed.length === 4) faults.end();
      },
    }, 1);
    await faults.begin();
    expect(killed).to.have.length(4);
  });

  it('ends at once where the next one would be killed in an hour', async () => {
    const faults = new FaultInjector({
      view: () => [], until: () => Promise.resolve(), kill: () => expect.fail('it is over'),
    }, 3_600_000);
    const ended = faults.begin();
    faults.end();
    await ended;
  });
});
