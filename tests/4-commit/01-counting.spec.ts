/**
 * Tables: how far the leader commits, by the logs of all servers.
 *
 * The first log is S1's, who leads; the others' are prefixes of it, and S1 has just heard from each
 * follower how far that is.
 * Paper: §5.3, §5.4.2; Figure 2, "Rules for Servers", leaders.
 */
import type {Cluster} from '../../harness/protocols/raft/cluster/cluster';
import {entriesOf, lab, section, table} from '../../harness/scenario';
import type {Because, Past, ScenarioOptions, Scene} from '../../harness/scenario';
import {expectCommitted} from './expectations';

interface CountCase {
  readonly servers: number;
  readonly logs: readonly string[];
  /** S1's; of its last entry if absent. */
  readonly term?: number;
  readonly commits: number;
  readonly because: string;
}

const eleven = '1 1 1 1 1 1 1 1 1 1 1';
const ten = '1 1 1 1 1 1 1 1 1 1';
const nine = '1 1 1 1 1 1 1 1 1';

const majorities: CountCase[] = [
  {servers: 2, logs: ['1', ''], commits: 0,
    because: '1 of 2 servers is not a majority'},
  {servers: 2, logs: ['1', '1'], commits: 1,
    because: '2 of 2 servers have index 1'},
  {servers: 3, logs: ['1', '', ''], commits: 0,
    because: 'the leader alone is not a majority of 3'},
  {servers: 3, logs: ['1 1 1', '1 1', ''], commits: 2,
    because: 'the leader and one follower are a majority of 3'},
  {servers: 4, logs: ['1 1', '1 1', '', ''], commits: 0,
    because: '2 of 4 servers are not a majority'},
  {servers: 4, logs: ['1 1', '1 1', '1', ''], commits: 1,
    because: '3 of 4 servers have index 1'},
  {servers: 5, logs: ['1 1', '1 1', '', '', ''], commits: 0,
    because: '2 of 5 servers are not a majority'},
  {servers: 5, logs: ['1 1 1 1', '1 1 1', '1 1', '1', ''], commits: 2,
    because: 'each of 5 servers has a log of a different length'},
  {servers: 6, logs: ['1 1', '1 1', '1 1', '1', '', ''], commits: 1,
    because: '3 of 6 servers are not a majority'},
  {servers: 7, logs: ['1 1', '1 1', '1 1', '1', '', '', ''], commits: 1,
    because: '3 of 7 servers are not a majority'},
  {servers: 7, logs: ['1 1', '1 1', '1 1', '1 1', '', '', ''], commits: 2,
    because: '4 of 7 servers have index 2'},
  {servers: 3, logs: [eleven, ten, nine], commits: 10,
    because: 'the indexes 9, 10 and 11 are compared as numbers'},
];

const terms: CountCase[] = [
  {servers: 3, logs: ['1 2', '1 2', '1 2'], term: 3, commits: 0,
    because: 'all servers have every entry, but none is from this term'},
  {servers: 3, logs: ['1 2', '1', '1'], term: 2, commits: 0,
    because: 'only an entry of term 1 is on a majority'},
  {servers: 5, logs: ['1 2 4', '1 2', '1 2', '1', '1'], term: 4, commits: 0,
    because: 'in term 4, a majority has an entry of term 2, Figure 8 (c)'},
  {servers: 5, logs: ['1 2 4', '1 2 4', '1 2 4', '1', '1'], term: 4, commits: 3,
    because: 'a majority also has an entry of term 4, Figure 8 (e)'},
  {servers: 3, logs: ['1 1 3 3', '1 1 3', '1'], term: 3, commits: 3,
    because: 'an entry of its own term commits those before it'},
];

const OWN_TERM: Because = {
  source: '§5.4.2, Figure 8',
  text: 'An entry of an earlier term may be on a majority and still be overwritten. A leader ' +
    'counts replicas only for entries of its own term. Committing such an entry commits all ' +
    'entries before it.',
};

lab(4, 'commit', () => {
  section('§5.3', 'what a leader counts', () => {
    table<CountCase>(
      'a leader commits what a majority has',
      {name: 'majority', points: 0.9, pastsBefore}, majorities,
      async ({cluster}, row) => {
        await hearFromAll(cluster, row);
        expectCommitted(cluster, {S1: row.commits}, {
          source: '§5.3',
          text: 'An entry of the leader’s own term is committed once more than half of all ' +
            'servers store it, the leader included.',
        });
      }, initialOf);
  });

  section('§5.4.2', 'which terms a leader counts', () => {
    table<CountCase>(
      'a leader counts only entries of its own term',
      {name: 'own-term', points: 0.7, pastsBefore}, terms,
      async ({cluster}, row) => {
        await hearFromAll(cluster, row);
        expectCommitted(cluster, {S1: row.commits}, OWN_TERM);
      }, initialOf);
  });
});

/** The followers have confirmed their entries before: one at a time, the last follower first. */
function pastsBefore(row: CountCase): readonly Past<Scene, CountCase>[] {
  return [{
    told: 'the followers had confirmed all but their last entries, one at a time',
    play: async ({cluster}) => {
      const term = await appoint(cluster, row);
      for (const follower of cluster.others('S1').toReversed()) {
        for (let matchIndex = 1; matchIndex < cluster.view(follower).log.length; matchIndex++) {
          await cluster.receive('S1', follower, {
            type: 'AppendEntriesResults', term, success: true, matchIndex,
          });
        }
      }
    },
  }];
}

/** Makes S1 the leader, unless a past has done so. Returns its term. */
async function appoint(cluster: Cluster, {logs, term}: CountCase): Promise<number> {
  const own = term ?? entriesOf(logs[0] ?? '').at(-1)?.term ?? 0;
  cluster.hold({});
  if (cluster.view('S1').state.role !== 'leader') await cluster.appoint('S1', {term: own});
  return own;
}

/** S1 is told by every follower how far their logs agree; nothing else arrives. */
async function hearFromAll(cluster: Cluster, row: CountCase): Promise<void> {
  const own = await appoint(cluster, row);
  for (const follower of cluster.others('S1')) {
    await cluster.receive('S1', follower, {
      type: 'AppendEntriesResults', term: own, success: true,
      matchIndex: cluster.view(follower).log.length,
    });
  }
}

function initialOf({logs, term}: CountCase): ScenarioOptions['initial'] {
  return Object.fromEntries(logs.map((log, n) => [
    `S${n + 1}`, {log, ...(term === undefined ? {} : {currentTerm: term})},
  ]));
}
