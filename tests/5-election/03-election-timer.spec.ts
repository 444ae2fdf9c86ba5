/**
 * When the election timer restarts, and when it must not.
 *
 * Paper: §5.2; Figure 2, "Rules for Servers", followers and candidates.
 */
import {lab, section, table} from '../../harness/scenario';
import {timerPasts} from './pasts';
import {
  appendEntries, expectTimer, noVote, refusal, requestVote, runs, starts, success, vote,
} from './timer-event';

lab(5, 'election', () => {
  section('§5.2', 'the election timer', () => {
    // S1 is a follower in term 3 with the log 1 1; S2 sends, or asks for its vote.
    const events = [
      ...starts([
        {event: requestVote(3, '1 1'),       because: 'it grants a vote'},
        {event: requestVote(4, '1 1'),       because: 'it grants a vote in a later term'},
        {event: appendEntries(3, '1 1'),     because: 'the leader of its term sends a heartbeat'},
        {event: appendEntries(3, '1 1 3 3'),
          because: 'its leader\'s heartbeat is ahead of its log'},
        {event: appendEntries(3, '1 2'),
          because: 'its leader\'s heartbeat conflicts with its log'},
        {event: appendEntries(5, '1 1'),     because: 'a leader of a later term sends a heartbeat'},
      ]),
      ...runs([
        {event: requestVote(3, '1 1'), votedFor: 'S3',
          because: 'it has voted, so it refuses a vote'},
        {event: requestVote(3, '1'),         because: 'it refuses a candidate whose log is behind'},
        {event: requestVote(4, '1'),         because: 'it refuses a candidate of a later term'},
        {event: requestVote(2, '1 1'),       because: 'a RequestVote is from an earlier term'},
        {event: appendEntries(2, '1 1'),     because: 'a heartbeat is from an earlier term'},
        {event: vote(3),                     because: 'it gets a vote that it did not ask for'},
        {event: noVote(4),                   because: 'a late refusal carries a later term'},
        {event: success(2),                  because: 'results arrive from its time as leader'},
        {event: refusal(4),                  because: 'late results carry a later term'},
      ]),
    ];

    table('only the right events reset a server\'s election timer', {
      points: 1, servers: 3, name: 'timer', pastsBefore: timerPasts,
    }, events, ({cluster}, row) => expectTimer(cluster, row), () => ({S1: {log: '1 1'}}));
  });
});
