/**
 * Mistakes that real implementations of Raft have made, as they would look in lab 13.
 *
 * Three others cannot occur here:
 * - hashicorp/raft, pull request 605, adds an exception for the trial of a follower's own leader.
 *   handlePreVote is not told who asks, so it refuses everybody for one election timeout.
 * - tikv/raft-rs, issue 571, trusted an old answer of a server that had returned with an empty
 *   disk. A removed machine keeps its log here, so its old answers stay true.
 * - etcd-io/etcd, pull request 4246, needs a cluster that shrinks to one voter.
 */
import {mutantsOf} from '../mutants-of';

const ofConfiguration = mutantsOf(13, 'members/configuration.ts', {
  // The raft-dev list, July 2015, and atomix/copycat, issue 23.
  'PB-bug-of-2015': {
    mistake: 'changes the members before it has committed in its term',
    harms: 'data',
    edits: [['if (log.termAt(commitIndex) !== currentTerm) return \'busy\';', '']],
    caughtBy: ['bug-of-2015', 'rival-promotions'],
    says: /^Leader Completeness is broken/,
    golden: true,
  },
  // camunda/camunda, issue 57393.
  'PB-outlives-its-entry': {
    mistake: 'keeps a configuration whose entry was overwritten',
    harms: 'data',
    edits: [
      [
        'export function configurationAt(',
        'let latest: Configuration | undefined;\nexport function configurationAt(',
      ],
      ['return {...members, index};', 'return latest = {...members, index};'],
      [
        'return server.snapshotConfiguration ??',
        'return latest ?? server.snapshotConfiguration ??',
      ],
    ],
    caughtBy: ['overwritten'],
    says: /^S1 leads term 3 with votes from only S1 and S4/,
  },
  // After scylladb/scylladb, pull request 30936. No log here has two uncommitted configurations.
  'PB-one-step-back': {
    mistake: 'remembers one configuration to go back to, and a restart loses it',
    harms: 'data',
    edits: [[
      'export function configurationAt(',
      'let latest: Configuration | undefined;\n' +
      'let previous: Configuration | undefined;\n' +
      'export function configurationAt(server: MemberServer, lastIndex: ' +
      'number): Configuration {\n' +
      '  if (latest !== undefined && latest.index > server.state.log.lastIncludedIndex &&\n' +
      '    server.membersAt(latest.index) === undefined) return previous ?? ' +
      'server.firstConfiguration;\n' +
      '  const found = search(server, lastIndex);\n' +
      '  if (found.index !== latest?.index) [previous, latest] = [latest, found];\n' +
      '  return found;\n' +
      '}\n' +
      'function search(',
    ]],
    caughtBy: ['overwritten-after-restart'],
    says: /^S1 leads term 3 with votes from only S1 and S3/,
  },
  // canonical/raft, issue 250.
  'PB-snapshot-has-the-latest': {
    mistake: 'saves its latest configuration with a snapshot of an earlier index',
    harms: 'data',
    edits: [['let index = lastIndex;', 'let index = server.state.log.lastIndex;']],
    caughtBy: ['snapshot-before-change'],
    says: /^S1 has a snapshot up to index 2 with the voters S1 S2 S4/,
  },
  // cowsql/raft, issue 150.
  'PB-removed-never-stands': {
    mistake: 'does not stand while its own removal is not committed',
    harms: 'progress',
    edits: [[
      'index > server.state.commitIndex',
      '(server.state.role === \'leader\' && index > server.state.commitIndex)',
    ]],
    caughtBy: ['still-stands'],
    says: /^No election won by S1/,
  },
});

const ofTransfer = mutantsOf(13, 'members/transfer.ts', {
  // redpanda-data/redpanda, issue 2606.
  'PB-timeout-now-too-early': {
    mistake: 'sends TimeoutNow when the target has only the committed entries',
    harms: 'progress',
    edits: [[
      'if (matchIndex[target] === log.lastIndex)',
      'if (matchIndex[target]! >= this.server.state.commitIndex)',
    ]],
    caughtBy: ['transfer-behind'],
    says: /^S3 has currentTerm 2 — it must be 1/,
  },
  // canonical/raft, pull request 205, and RedisLabs/raft, pull request 88.
  'PB-target-holds-a-trial': {
    mistake: 'begins with a trial when it gets TimeoutNow',
    harms: 'progress',
    edits: [['this.server.standForElection();', 'this.server.startElection();']],
    caughtBy: ['transfer'],
    says: /^No takeover by S4/,
    golden: true,
  },
  // hashicorp/raft, pull request 398.
  'PB-transfer-to-a-learner': {
    mistake: 'hands over to a learner',
    harms: 'progress',
    edits: [[
      '!configuration.voters.includes(target)',
      '![...configuration.voters, ...configuration.learners].includes(target)',
    ]],
    caughtBy: ['target-votes'],
    says: /answered "hand over to S4" with yes — it must be invalid/,
  },
  // After etcd-io/etcd, issue 11326.
  'PB-target-can-be-removed': {
    mistake: 'ends its transfer with TimeoutNow, so that the target can be removed',
    harms: 'progress',
    edits: [[
      'if (matchIndex[target] === log.lastIndex) this.server.sendTimeoutNow(target);',
      'if (matchIndex[target] !== log.lastIndex) return;\n' +
      '    this.server.sendTimeoutNow(target);\n' +
      '    this.end();',
    ]],
    caughtBy: ['target-votes'],
    says: /answered "remove S4" with yes — it must be busy/,
  },
});

const ofPreVote = mutantsOf(13, 'members/pre-vote.ts', {
  // etcd-io/etcd, pull request 10998.
  'PB-learner-does-not-vote': {
    mistake: 'says no in a trial while it takes itself for a learner',
    harms: 'progress',
    edits: [[
      'const voteGranted = ',
      'const voteGranted = !this.server.configuration.learners.includes(this.server.self) &&\n' +
      '      ',
    ]],
    caughtBy: ['votes-unaware'],
    says: /^No election won by S2/,
  },
});

export const mutants = [...ofConfiguration, ...ofTransfer, ...ofPreVote];
