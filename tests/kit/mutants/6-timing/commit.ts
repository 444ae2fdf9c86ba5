/** Mistakes in commit.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(6, 'commit.ts', {
  'R15-commits-at-once': {
    mistake: 'A leader commits an entry as soon as it is in its own log.',
    harms: 'data',
    edits: [
      ['  const index = replicated[Math.floor(servers.length / 2)] ?? 0;',
       '  const index = replicated[0] ?? 0;'],
    ],
    caughtBy: ['follower-failure', 'fail-no-agree', 'basic-agree'],
    says: /The commit rule is broken/,
  },
  'R16-two-are-enough': {
    mistake: 'Commits an entry that less than half of the servers store.',
    harms: 'data',
    edits: [
      ['  const index = replicated[Math.floor(servers.length / 2)] ?? 0;',
       '  const index = replicated[Math.ceil(servers.length / 2) - 2] ?? 0;'],
    ],
    caughtBy: ['fail-no-agree', 'concurrent-starts'],
    says: /The commit rule is broken/,
  },
});
