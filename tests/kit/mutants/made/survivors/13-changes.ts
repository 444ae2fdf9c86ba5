/**
 * Made mutants of lab 13b that nobody can see.
 *
 * Read next: ../listed.ts.
 */
import type {Group} from '../listed';

const SENDS = 'this.sendIfCaughtUp(target);';

export const groups: readonly Group[] = [
  {
    file: 'members/transfer.ts', reason: 'allowed',
    because: 'TimeoutNow follows the target’s answer to the next heartbeat.',
    sentence: {file: 'skeleton/members/transfer.ts', text: 'you may also wait'},
    survivors: {'Transfer.transferTo': [['left out', SENDS], ['self for target', SENDS]]},
  },
  {
    file: 'members/configuration.ts', reason: 'guarded',
    because: 'membersAt finds no members at the snapshot’s last index.',
    guard: {file: 'harness/guests/members/member.ts', text: 'index > log.lastIncludedIndex'},
    survivors: {
      configurationAt: [
        ['> to >=', 'for (let index = lastIndex; index > server.state.log.lastIn…'],
      ],
    },
  },
  {
    file: 'members/configuration.ts', reason: 'allowed',
    because: 'A learner that wins commits its configuration, and then steps down.',
    sentence: {file: 'skeleton/members/configuration.ts', text: 'The tests also accept true'},
    survivors: {
      mayLead: [['without wasVoter', 'return wasVoter && index > server.state.commitIndex;']],
    },
  },
];
