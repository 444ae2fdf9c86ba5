/**
 * Direct tests of the timers.
 *
 * Paper: §5.2.
 */
import type {TimingRules} from '#raft';
import {directCase} from '../../../harness/guests/direct/direct-test';

export const tests = [
  directCase({
    step: 2, name: 'first-electiontimerreset', calls: 'timing.electionTimerReset', isFirst: true,
    title: 'electionTimerReset sets a timer that starts an election',
  }, async run => {
    let elections = 0;
    const server = run.server({currentTerm: 2}, {
      resetElectionTimer: () => timing.electionTimerReset(),
      startElection: () => elections++,
    });
    const {Timing} = run.load<{Timing: new (server: object) => TimingRules}>('timing');
    const timing: TimingRules = new Timing(server);
    try {
      timing.start();
    } catch (error) {
      if ((error as Error).name !== 'NotWritten') throw error;
    }
    run.call(timing, 'electionTimerReset');
    await run.wait(3 * server.settings.electionTimeoutMs);
    if (elections > 0) return;
    run.failInWords({name: 'server.startElection', actual: 'not called', expected: 'called'});
  }),
];
