/**
 * Lab 13, an elective: its name, its points, its two parts, and what each step asks for.
 *
 * Read next: README.md, the handout.
 */
import type {ElectivePart} from '../../harness/parts/declaration';
import type {Lab, LabPart} from '../../harness/scenario/labs';
import {WrongUse} from '../../harness/system/wrong-use';

const available: LabPart = {
  letter: 'a', name: 'available', title: 'Stay available', points: 5, handout: 'README.md',
  files: ['members/quorum.ts', 'members/pre-vote.ts', 'members/check-quorum.ts'],
  testsByStep: {
    1: ['counting a quorum'],
    2: ['a trial first'],
    3: ['a deaf leader'],
    4: ['broken networks'],
  },
  functionsByStep: {
    1: ['isQuorum', 'receiveRequestVoteResults', 'advanceCommitIndex'],
    2: ['PreVote'],
    3: ['CheckQuorum'],
  },
};

const changes: LabPart = {
  letter: 'b', name: 'changes', title: 'Change the cluster', points: 9, handout: 'README.md',
  files: ['members/transfer.ts', 'members/configuration.ts'],
  testsFurther: available.files,
  testsByStep: {
    1: ['handing over'],
    2: ['adding and removing'],
    3: ['when to wait'],
    4: ['a leader leaves'],
    5: ['members in snapshots'],
    6: ['changes in trouble'],
  },
  functionsByStep: {1: ['Transfer'], 2: ['configurationAt', 'changeFor'], 4: ['mayLead']},
  extendedByStep: {3: ['changeFor'], 5: ['configurationAt']},
};

export const lab: Lab = {
  number: 13,
  name: 'members',
  title: 'Change a running cluster',
  points: 14,
  elective: 'members',
  files: [
    {
      file: 'members/quorum.ts',
      functions: ['isQuorum', 'receiveRequestVoteResults', 'advanceCommitIndex'],
    },
    {file: 'members/pre-vote.ts', functions: ['PreVote']},
    {file: 'members/check-quorum.ts', functions: ['CheckQuorum']},
    {file: 'members/transfer.ts', functions: ['Transfer']},
    {file: 'members/configuration.ts', functions: ['configurationAt', 'changeFor', 'mayLead']},
  ],
  parts: [available, changes],
  sources: ['dissertation'],
  needs: {
    labs: [], mayUse: [1, 3, 4, 5, 6, 7], isOnRaft: true, time: 'timers', records: 'student',
  },
};

/** A copy without labs 6, 7 and 12 has no real cluster, so this says what it would need. */
export const part: ElectivePart = {
  addCommands(program): void {
    if (program.commands.some(command => command.name() === 'cluster')) return;
    program.command('cluster', {hidden: true}).allowUnknownOption().allowExcessArguments()
      .action(() => {
        throw new WrongUse('the real cluster of lab 13 needs your driver and transport of lab 7, ' +
          'which is not part of this copy');
      });
  },
};
