/** Mistakes in partition of network.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(2, 'network.ts', {
  'cuts-then-checks': {
    mistake: 'checks the groups of a partition while it cuts',
    harms: 'progress',
    edits: [
      ['    for (const server of groups.flat()) this.requireServer(server);\n', ''],
      [`
        if (groupOf(from) !== groupOf(to)) this.cut(from, to);
      }
    }`, `
        if (groupOf(from) !== groupOf(to)) this.cut(from, to);
      }
    }
    for (const server of groups.flat()) this.requireServer(server);`],
    ],
    caughtBy: ['refused-6'],
    says: /S1 reached S1/,
  },
  'partition-begins-afresh': {
    mistake: 'a partition takes earlier cuts back',
    harms: 'progress',
    edits: [
      ['    for (const server of groups.flat()) this.requireServer(server);', `
    for (const server of groups.flat()) this.requireServer(server);
    this.cutFrom.clear();`],
    ],
    caughtBy: ['cuts-add-up'],
    says: /S1 reached S1, S2, S3/,
  },
  'the-rest-is-a-group': {
    mistake: 'servers in no group make a group of their own',
    harms: 'progress',
    edits: [
      ['      groups.find(group => group.includes(server)) ?? server;',
       '      groups.find(group => group.includes(server)) ?? \'the rest\';'],
    ],
    caughtBy: ['partition-3', 'partition-5'],
    says: /a cut link must drop all messages, and every/,
  },
  'no-group-is-everywhere': {
    mistake: 'a server in no group keeps all its links',
    harms: 'progress',
    edits: [
      ['        if (groupOf(from) !== groupOf(to)) this.cut(from, to);', `
        const [one, other] = [groupOf(from), groupOf(to)];
        if (one !== other && one !== from && other !== to) this.cut(from, to);`],
    ],
    caughtBy: ['partition-3', 'partition-5'],
    says: /S1 reached S1, S2, S3, S4/,
  },
  'partition-cuts-one-way': {
    mistake: 'a partition cuts the links from one group to the other only',
    harms: 'progress',
    edits: [
      ['        if (groupOf(from) !== groupOf(to)) this.cut(from, to);',
       '        if (from < to && groupOf(from) !== groupOf(to)) this.cut(from, to);'],
    ],
    caughtBy: ['partition-1', 'partition-2'],
    says: /a cut link must drop all messages, and every/,
  },
  'partition-of-one-group': {
    mistake: 'takes a partition of one group for servers to cut off from each other',
    harms: 'progress',
    edits: [
      ['        if (groupOf(from) !== groupOf(to)) this.cut(from, to);', `
        const isOneGroup = groups.length === 1 && from !== to;
        if (isOneGroup || groupOf(from) !== groupOf(to)) this.cut(from, to);`],
    ],
    caughtBy: ['partition-4', 'partition-3'],
    says: /a cut link must drop all messages, and every/,
  },
});
