/**
 * What restarts the election timer, and what must not: rule by rule, on one server.
 *
 * Paper: §5.2; Figure 2, "Rules for Servers", followers.
 */
import {lab, scenario, section, table} from '../../harness/scenario';
import {
  heartbeat, noVote, refusal, requestVote, success, vote,
} from '../5-election/played-messages';
import {Candidacies} from './candidacies';
import {afresh, expectRule, runsOn} from './timer-rules';
import {timerPasts} from './pasts';

lab(6, 'timing', () => {
  section('§5.2', 'the election timer', () => {
    // S1 is a follower in term 3 with the log 1 1. S2 sends, 1 ms before S1 would stand.
    const rules = [
      ...afresh([
        {message: heartbeat(3, '1 1'),     because: 'the leader of its term sends a heartbeat'},
        {message: heartbeat(3, '1 1 3 3'), because: 'its leader\'s heartbeat is ahead of its log'},
        {message: heartbeat(3, '1 2'),
          because: 'its leader\'s heartbeat conflicts with its log'},
        {message: heartbeat(5, '1 1'),     because: 'a leader of a later term sends a heartbeat'},
        {message: requestVote(3, '1 1'),   because: 'it grants a vote'},
        {message: requestVote(4, '1 1'),   because: 'it grants a vote in a later term'},
      ]),
      ...runsOn([
        {message: requestVote(4, '1'),     because: 'it refuses a candidate whose log is behind'},
        {message: requestVote(3, '1 1'), votedFor: 'S3',
          because: 'it has voted, so it refuses a vote'},
        {message: requestVote(2, '1 1'),   because: 'a RequestVote is from an earlier term'},
        {message: heartbeat(2, '1 1'),     because: 'a heartbeat is from an earlier term'},
        {message: vote(3),                 because: 'it gets a vote that it did not ask for'},
        {message: noVote(4),               because: 'a late refusal carries a later term'},
        {message: success(3),              because: 'results arrive from its time as leader'},
        {message: refusal(4),              because: 'late results carry a later term'},
      ]),
    ];

    table('only the right events reset a server\'s election timer', {
      points: 1.5, servers: 3, name: 'timer', pastsBefore: timerPasts,
    }, rules, expectRule, ({votedFor = null}) => ({S1: {log: '1 1', currentTerm: 3, votedFor}}));

    scenario('a follower stands for election within 2T of the last heartbeat', {
      points: 0.1, servers: 3, name: 'last-heartbeat',
    }, async ({cluster}) => {
      cluster.crash('S2', 'S3');
      for (let term = 100; term <= 1_000; term += 100) {
        for (let beats = 0; beats < 10; beats++) {
          await cluster.runFor(cluster.settings.heartbeatIntervalMs);
          await cluster.receive('S1', 'S2', heartbeat(term, ''));
        }
        await new Candidacies(cluster).nextAfterHeartbeat('S1');
      }
    });
  });
});
