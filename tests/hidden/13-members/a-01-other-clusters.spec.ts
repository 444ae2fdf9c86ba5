/** Lab 13a's stories with other numbers of voters, other timeouts, and somebody else's servers. */
import {scenario} from '../../../harness/protocols/members';
import {hiddenLab, section, seedsUpTo} from '../../../harness/scenario';
import {VOTERS_ELECT} from '../../13-members/a-because';
import {CRUEL, breakLinks, surviveFaults} from '../../13-members/a-random-world';
import {goOnWithBareQuorum, halfBreakSwitch, replaceDeafLeader} from '../../13-members/a-stories';

const FAST = {heartbeatIntervalMs: 15, electionTimeoutMs: 150, rpcTimeoutMs: 60};
const SLOW = {heartbeatIntervalMs: 200, electionTimeoutMs: 2_000, rpcTimeoutMs: 800};

hiddenLab('13a', 'available', () => {
  section('dissertation §4.1', 'other quorums', () => {
    scenario('four of six voters elect, commit and read among nine machines', {
      servers: 9, voters: 6, upTo: 'quorum', points: 1, name: 'four-of-six',
    }, scene => goOnWithBareQuorum(scene, VOTERS_ELECT));
  });

  section('dissertation §9.6', 'other switches', () => {
    scenario('a half-broken switch causes no election among four voters with long timeouts', {
      servers: 6, voters: 4, upTo: 'pre-vote', settings: SLOW, points: 1, name: 'slow-switch',
    }, halfBreakSwitch);
  });

  section('dissertation §6.2', 'other deaf leaders', () => {
    scenario('a deaf leader of five voters with short timeouts is replaced', {
      servers: 7, voters: 5, upTo: 'check-quorum', settings: FAST, points: 1, name: 'fast-deaf',
    }, replaceDeafLeader);
  });

  section('dissertation §9.6', 'other networks', () => {
    scenario('your servers and the reference\'s find a lasting leader over broken links', {
      servers: 6, voters: 5, upTo: 'check-quorum', reference: ['S2', 'S4'], points: 1,
      name: 'mixed-links', seeds: seedsUpTo(3),
    }, scene => breakLinks(scene, {rounds: 4}));

    scenario('three voters among six machines agree again after random faults', {
      ...CRUEL, servers: 6, voters: 3, upTo: 'check-quorum', snapshotEvery: 5, points: 1,
      name: 'more-faults', seeds: seedsUpTo(3),
    }, scene => surviveFaults(scene, {rounds: 20}));
  });
});
