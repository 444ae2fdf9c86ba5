/**
 * The targets of part e, each beside the figure of the reference solution.
 *
 * Read next: targets.ts, which measures them.
 */
import {
  COMMANDS, everyMillisecond, idleAfterElections, idleSecond, oneByOne, timeToCatchUp,
  timeToCommit, timeToCommitUnderLoad, timeToRecover, traffic,
} from './targets';
import type {Target} from './targets';

export const TARGETS: readonly Target[] = [
  {
    name: 'idle', because: 'a second without commands', unit: 'messages',
    measure: traffic('messages', idleSecond), reference: 80, most: 120,
    hint: 'How many heartbeats does a follower get in one interval?',
  }, {
    name: 'idle-again', because: 'an idle second after seven elections', unit: 'messages',
    measure: idleAfterElections, reference: 80, most: 120,
    hint: 'Do the timers of a role stop when the role ends?',
  }, {
    name: 'messages-one-by-one', because: `${COMMANDS} commands, one after the other`,
    unit: 'messages', measure: traffic('messages', oneByOne), reference: 480, most: 1000,
    hint: 'One request and one answer for each follower are enough. Which others are there?',
  }, {
    name: 'bytes-one-by-one', because: `${COMMANDS} commands of 100 bytes, one after the other`,
    unit: 'bytes', measure: traffic('bytes', oneByOne), reference: 58_168, most: 130_000,
    hint: 'Does a request carry entries that the follower has confirmed already?',
  }, {
    name: 'messages-stream', because: `${COMMANDS} commands, one in each millisecond`,
    unit: 'messages', measure: traffic('messages', everyMillisecond), reference: 52, most: 450,
    hint: 'Does an answer cause a request, although one is still on its way?',
  }, {
    name: 'bytes-stream', because: `${COMMANDS} commands of 100 bytes, one in each millisecond`,
    unit: 'bytes', measure: traffic('bytes', everyMillisecond), reference: 28_410, most: 80_000,
    hint: 'Does a new command send entries again that are still on their way?',
  }, {
    name: 'commit', because: 'the average commit', unit: 'milliseconds',
    measure: timeToCommit, reference: 10, most: 20,
    hint: 'Does a new command wait for the next heartbeat?',
  }, {
    name: 'commit-under-load', because: 'a commit under load, with one slow follower',
    unit: 'milliseconds', measure: timeToCommitUnderLoad, reference: 15, most: 30,
    hint: 'Does the leader commit whatever a majority holds, without waiting for the rest?',
  }, {
    name: 'recover', because: 'the first command after a leader\'s crash, on average',
    unit: 'milliseconds', measure: timeToRecover, reference: 751, most: 950,
    hint: 'Do your election timeouts fall between electionTimeoutMs and twice that?',
  }, {
    name: 'catch-up', because: `a follower that catches up on ${COMMANDS} commands`,
    unit: 'milliseconds', measure: timeToCatchUp, reference: 150, most: 300,
    hint: 'How many entries does one request carry, and when does the next one leave?',
  },
];
