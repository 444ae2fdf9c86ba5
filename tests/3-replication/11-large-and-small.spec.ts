/**
 * Large commands between small ones: an AppendEntries carries entries without a gap.
 *
 * Paper: §5.3; Figure 2, "AppendEntries RPC", arguments.
 */
import type {Cluster} from '../../harness/protocols/raft/cluster/cluster';
import {LabFailure, lab, section, table} from '../../harness/scenario';
import type {Because, Row} from '../../harness/scenario';
import {counted} from '../../harness/world/text-layout';

interface SizeCase extends Row {
  readonly bytes: number;
}

const sizes: readonly SizeCase[] = [
  {bytes: 5_000, because: 'two commands have 5 kB'},
  {bytes: 100_000, because: 'two commands have 100 kB'},
  {bytes: 1_000_000, because: 'two commands have 1 MB'},
];

const NO_GAP: Because = {
  source: '§5.3; Figure 2, "AppendEntries RPC"',
  text: 'A request says only where its first entry belongs, and the others follow one by one. If ' +
    'one is left out, the follower stores all later ones at the wrong index, and the leader ' +
    'believes that it has entries which it lacks.',
};

lab(3, 'replication', () => {
  section('§5.3', 'large commands', () => {
    table('a large command keeps its place between small ones', {
      points: 0.1, servers: 3, name: 'large',
    }, sizes, async ({cluster}, {bytes}) => {
      await cluster.appoint('S1', {term: 1});
      await cluster.deliver();
      expectNoGaps(cluster);
      const large = (name: string): string => name.padEnd(bytes, '.');
      for (const command of ['a', 'b', large('c'), 'd', large('e'), 'f', 'g']) {
        await cluster.submit('S1', command);
      }
      // A leader may send what is left of a long log with its next requests.
      for (let round = 0; round < 4; round++) await cluster.replicateAndDeliver('S1');

      cluster.expectSameLogs('S1', cluster.others('S1'));
    });
  });
});

/** From now on each request of S1 carries the entries of its log that follow prevLogIndex. */
function expectNoGaps(cluster: Cluster): void {
  cluster.listen(({from, to, message, atMs}) => {
    if (from !== 'S1' || message.type !== 'AppendEntries') return;
    const {prevLogIndex, entries} = message;
    const {log} = cluster.view('S1');
    const isOf = (index: number, command: unknown): boolean => log[index - 1]?.command === command;
    const n = entries.findIndex(({command}, place) => !isOf(prevLogIndex + 1 + place, command));
    const [index, odd] = [prevLogIndex + 1 + n, entries[n]];
    if (odd === undefined) return;
    const found = log.findIndex((_entry, place) => isOf(place + 1, odd.command)) + 1;
    if (found === 0) return;
    throw new LabFailure({
      kind: 'contract', rule: 'entries-leave-no-gap',
      compared: {actual: odd, expected: log[index - 1]},
      claim: `S1 sent ${to} its entry ${found}/${odd.term} in place of ` +
        `${index}/${log[index - 1]?.term ?? 0} — a request carries entries without a gap.`,
      facts: [
        {who: 'S1', what: `sent ${counted(entries.length, 'entry', 'entries')} after index ` +
          `${prevLogIndex}`, atMs},
        {who: 'S1', what: `has ${log.length} entries, and left out number ${index}`},
      ],
      why: NO_GAP, functions: ['replication.appendEntriesFor'],
      hint: 'What does your code do with an entry that does not fit into the request: stop ' +
        'there, or go on with the next one?',
    });
  });
}
