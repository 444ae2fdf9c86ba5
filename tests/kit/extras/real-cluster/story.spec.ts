/**
 * What is told of a cluster's life, line by line.
 */
import {expect} from 'chai';
import type {ClusterEvent, ServerView} from '../../../../harness/extras/real-cluster/cluster';
import {Story} from '../../../../harness/extras/real-cluster/story';
import {down, leading, serverView, starting, T0_MS} from './server-view';

/** What happens after so many seconds, and what is said then. */
interface Moment {
  readonly atS: number;
  readonly event?: ClusterEvent;
  readonly servers: readonly ServerView[];
  readonly says: readonly string[];
}

const killed = (n: number): ClusterEvent => ({kind: 'killed', server: `S${n}`, pid: 100 + n});
const up = (n: number): ClusterEvent => ({kind: 'up', server: `S${n}`, pid: 200 + n});

/** They have all just reported. */
function tell(moments: readonly Moment[]): void {
  const story = new Story(T0_MS);
  for (const {atS, event, servers, says} of moments) {
    const nowMs = T0_MS + atS * 1_000;
    const heard = servers.map(server =>
      (server.reportedAtMs === T0_MS ? {...server, reportedAtMs: nowMs} : server));
    const lines = [
      ...event === undefined ? [] : story.hear(event, nowMs), ...story.look(heard, nowMs),
    ];
    expect(lines, `after ${atS} s`).to.deep.equal(says);
  }
}

describe('the story of a running cluster', () => {
  it('says who fell, who leads instead and after how long, and who is back', () => {
    const later = leading(2, {currentTerm: 5});
    tell([
      {atS: 0, servers: [1, 2, 3].map(n => serverView(n, {status: {leaderId: null}})), says: []},
      {atS: 1, servers: [leading(1), serverView(2), serverView(3)], says: ['S1 leads term 3']},
      {atS: 2, servers: [leading(1), serverView(2), serverView(3)], says: []},
      {atS: 3, event: killed(1), servers: [down(1), serverView(2), serverView(3)],
        says: ['S1 was killed (process 101), and starts again soon']},
      {atS: 3.9, servers: [down(1), later, serverView(3)],
        says: ['S2 leads term 5, 0.9 s after S1 fell']},
      {atS: 4, servers: [starting(1), later, serverView(3)], says: []},
      {atS: 5.2, event: up(1), servers: [serverView(1), later, serverView(3)],
        says: ['S1 is up again (process 201), 2.2 s after it fell']},
    ]);
  });

  it('tells a leader that fell from one that lost its place', () => tell([
    {atS: 0, servers: [leading(1), serverView(2)], says: ['S1 leads term 3']},
    {atS: 1, event: killed(2), servers: [leading(1), down(2)],
      says: ['S2 was killed (process 102), and starts again soon']},
    // Both think that they lead: the later term is right.
    {atS: 2, servers: [leading(1), leading(2, {currentTerm: 4})],
      says: ['S2 leads term 4, instead of S1']},
    {atS: 3, servers: [serverView(1), leading(2, {currentTerm: 6})],
      says: ['S2 leads term 6, after term 4']},
    {atS: 4, event: killed(2), servers: [serverView(1), down(2)],
      says: ['S2 was killed (process 102), and starts again soon']},
    {atS: 6, servers: [serverView(1), leading(2, {currentTerm: 7})],
      says: ['S2 leads term 7, 2.0 s after it fell']},
  ]));

  it('says once that nobody leads, and once that a server is silent or heard again', () => {
    const stuck = {...serverView(2), reportedAtMs: T0_MS - 1};
    const alone = serverView(1, {status: {leaderId: null}});
    tell([
      {atS: 1, servers: [alone, stuck, down(3)], says: []},
      {atS: 3, servers: [alone, stuck, down(3)],
        says: ['S2 is silent: it is paused or stuck, or this machine is very busy']},
      {atS: 5, servers: [alone, stuck, down(3)], says: ['Nobody leads: 1 of 3 servers is up']},
      {atS: 60, servers: [alone, stuck, down(3)], says: []},
      {atS: 61, servers: [leading(1), serverView(2), down(3)],
        says: ['S2 is heard again', 'S1 leads term 3']},
    ]);
  });

  it('repeats what servers say, and why one has ended', () => {
    const story = new Story(T0_MS);
    const hear = (kind: 'ended' | 'notice' | 'log'): readonly string[] =>
      story.hear({kind, server: 'S1', line: 'a line'}, T0_MS);
    expect([hear('ended'), hear('notice'), hear('log')])
      .to.deep.equal([['S1 has ended: a line'], ['S1: a line'], ['S1  a line']]);
  });
});
