/**
 * Leaders come, stay, and are replaced: the Go labs' scenarios of part 3A, and what they leave out.
 *
 * Paper: §5.2; the Go labs' 3A.
 */
import {SCALES, lab, scenario, section} from '../../harness/scenario';
import {RETURNS, STAYS, TOLD} from './because';
import {forbidElections} from './candidacies';
import {goLabs3A} from './go-3a';
import {expectToldAtOnce, HeartbeatGaps} from './heartbeats';

lab(6, 'timing', () => {
  goLabs3A();

  section('§5.2', 'staying the leader', () => {
    scenario('in a network without faults, no election begins during 100 heartbeats', {
      points: 0.2, servers: 5, name: 'calm',
    }, async ({cluster}) => {
      const leader = await cluster.checkOneLeader();
      await cluster.runFor(cluster.settings.electionTimeoutMs);
      forbidElections(cluster, STAYS);

      await cluster.runFor(100 * cluster.settings.heartbeatIntervalMs);

      cluster.expectRole(leader, 'leader', STAYS);
    });

    scenario('a new leader sends a heartbeat to every server at once', {
      points: 0.2, servers: 5, name: 'at-once',
    }, async ({cluster}) => {
      for (let round = 0; round < 3; round++) {
        const gaps = new HeartbeatGaps(cluster);
        const leader = await cluster.checkOneLeader();
        const electedAtMs = cluster.nowMs;
        await cluster.runFor(2 * cluster.settings.heartbeatIntervalMs);

        expectToldAtOnce(cluster, {leader, electedAtMs, gaps, why: TOLD});
        cluster.heal();
        cluster.isolate(leader);
      }
    });

    scenario('a leader sends heartbeats to every server, even to slow or crashed ones', {
      points: 0.25, servers: 5, name: 'never-silent',
    }, async ({cluster}) => {
      const leader = await cluster.checkOneLeader();
      const [down, late] = cluster.others(leader);
      await cluster.runFor(cluster.settings.heartbeatIntervalMs);
      const gaps = new HeartbeatGaps(cluster);
      cluster.crash(down!);
      cluster.answerLate(late!, 7_000);

      for (let n = 0; n < 20; n++) {
        await cluster.submit(leader, `x = ${n}`);
        await cluster.runFor(cluster.settings.heartbeatIntervalMs + 7);
      }

      gaps.expectNoneLong(leader);
    });

    scenario('a leader never gives up on a follower, however many heartbeats it misses', {
      points: 0.05, servers: 3, name: 'never-gives-up',
    }, async ({cluster}) => {
      const leader = await cluster.checkOneLeader();
      const [away = ''] = cluster.others(leader);
      cluster.crash(away);
      await cluster.one('while it is away', {servers: 2});

      const gaps = new HeartbeatGaps(cluster);
      await cluster.runFor((SCALES[0]!.count + 10) * cluster.settings.heartbeatIntervalMs);
      gaps.expectNoneLong(leader);

      await cluster.restart(away);
      await cluster.one('it is back', {servers: 3});
    });

    scenario('there is one leader again after a server returns from a long partition', {
      points: 0.2, servers: 5, name: 'returns',
    }, async ({cluster}) => {
      const leader = await cluster.checkOneLeader();
      const [away] = cluster.others(leader);
      cluster.isolate(away!);
      await cluster.one('while it is away', {servers: 4});
      await cluster.runFor(12 * cluster.settings.electionTimeoutMs);

      cluster.heal();
      await cluster.runFor(6 * cluster.settings.electionTimeoutMs);

      const last = await cluster.checkOneLeader();
      cluster.expectTerm(last, cluster.checkTerm(), RETURNS);
      await cluster.one('all are back', {servers: 5});
    });

    // S1 leads, S5 is away; S2 alone still hears S1:   S1 — S2 — S3, S2 — S4, S3 — S4
    scenario('a majority makes progress, even if one of its servers still hears the old leader', {
      points: 0.2, servers: 5, name: 'one-still-hears',
    }, async ({cluster}) => {
      const old = await cluster.checkOneLeader();
      const [both = '', ...rest] = cluster.others(old);
      const majority = [both, ...rest.slice(0, 2)];
      await cluster.one('before', {servers: 5});
      cluster.partition([old, both], majority);

      await cluster.one('of the majority', {servers: 3});
      cluster.heal();
      await cluster.one('of all', {servers: 5});
    });
  });
});
