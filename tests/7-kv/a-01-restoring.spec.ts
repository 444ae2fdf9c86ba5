/**
 * What a server has told others, it knows when it starts again; however its life ended.
 *
 * Paper: §5.1, §5.2; Figure 2, "State".
 */
import type {Command} from '../../harness/raft/messages';
import {AWKWARD_VALUES, lab, noneOneAll, scenario, section, table} from '../../harness/scenario';
import {expectAtExtremes} from '../../harness/scenario/extremes';
import {runWithValues} from '../1-log/lost-key';
import {VERY_LARGE_BATCHES, VERY_MANY_RECORDS} from './a-extremes';
import {asks, leads, leadsWith, refuses, restarts, restore, stands} from './a-told';
import type {RestoreCase} from './a-told';
import type {Past, Scene} from '../../harness/scenario';

const COMMANDS: readonly Command[] = [
  null, false, 0, '', -1.5, 'x = 1', '\u00e9 \u2028 "\\" \ud83d\ude80', [], {}, [null, [[]]],
  {currentTerm: 9, votedFor: 'S9'}, {from: 1, entries: []}, {term: 9, command: 'not an entry'},
];

/** Twelve entries, one in each request. */
const ONE_BY_ONE = Array.from({length: 12}, (_, n) =>
  leads('S2', 1, {after: '1 '.repeat(n), entries: '1'}));

const LIVES: readonly RestoreCase[] = [
  {
    told: [asks('S2', 3)],
    currentTerm: 3, votedFor: 'S2', log: '', because: 'it voted for another server',
  }, {
    told: [stands],
    currentTerm: 1, votedFor: 'S1', log: '', because: 'it voted for itself',
  }, {
    told: [asks('S2', 1), asks('S3', 2)],
    currentTerm: 2, votedFor: 'S3', log: '', because: 'it voted in two terms in a row',
  }, {
    told: [stands, refuses('S2', 3), asks('S2', 3)],
    currentTerm: 3, votedFor: 'S2', log: '',
    because: 'it learned of a term first, and voted in it later',
  }, {
    told: [leads('S2', 2, {after: '1 1'})],
    currentTerm: 2, votedFor: null, log: '', because: 'it refused an AppendEntries of a later term',
  }, {
    told: [asks('S2', 1), leads('S3', 2)],
    currentTerm: 2, votedFor: null, log: '', because: 'it voted, and then moved on to a new term',
  }, {
    told: [leads('S2', 1, {entries: '1 1 1'})],
    currentTerm: 1, votedFor: null, log: '1 1 1', because: 'it stored three entries',
  }, {
    told: [asks('S2', 2), leads('S2', 2, {entries: '1 2'})],
    currentTerm: 2, votedFor: 'S2', log: '1 2', because: 'it voted, and then stored entries',
  }, {
    told: ONE_BY_ONE,
    currentTerm: 1, votedFor: null, log: '1 1 1 1 1 1 1 1 1 1 1 1',
    because: 'its entries arrived one at a time',
  }, {
    told: [
      leads('S2', 1, {entries: '1 1 1 1'}), leads('S3', 2, {after: '1', entries: '2'}),
    ],
    currentTerm: 2, votedFor: null, log: '1 2', because: 'three entries were replaced by one',
  }, {
    told: [
      leads('S2', 1, {entries: '1 1'}), leads('S3', 2, {entries: '2 2 2'}),
      leads('S2', 3, {after: '2', entries: '3'}),
    ],
    currentTerm: 3, votedFor: null, log: '2 3',
    because: 'its whole log was replaced, and later a part of it',
  }, {
    told: [leads('S2', 1, {entries: '1 1 1'}), leads('S2', 1, {entries: '1'})],
    currentTerm: 1, votedFor: null, log: '1 1 1', because: 'an old AppendEntries arrived late',
  }, {
    told: [leadsWith('S2', COMMANDS)],
    currentTerm: 1, votedFor: null, log: '1 1 1 1 1 1 1 1 1 1 1 1 1',
    because: 'its commands are all kinds of JSON values',
  }, {
    // Figure 8, (c) and (d): the leader of term 4 holds an entry of term 2.
    told: [leads('S2', 3, {entries: '1 3 3'}), leads('S3', 4, {after: '1', entries: '2'})],
    currentTerm: 4, votedFor: null, log: '1 2', servers: 5,
    because: 'two entries were replaced by one of an earlier term',
  },
];

const NOTHING_YET: RestoreCase = {
  told: [], currentTerm: 0, votedFor: null, log: '', because: 'the disk is still empty',
};

/** Cases of a log whose end is replaced. */
const EDGES: readonly RestoreCase[] =
  noneOneAll({kept: 3, replaced: 3, added: 3}).map(({kept, replaced, added}) => {
    const [after, old, entries] = ['1 '.repeat(kept), '1 '.repeat(replaced), '2 '.repeat(added)];
    return {
      told: [leads('S2', 1, {entries: after + old}), leads('S3', 2, {after, entries})],
      currentTerm: 2, votedFor: null, log: (after + (added === 0 ? old : entries)).trim(),
      because: `${replaced} entries after ${kept} met ${added} new ones`,
    };
  });

function restoreAwkwardCommands(scene: Scene): Promise<void> {
  return runWithValues(scene, {values: AWKWARD_VALUES}, (current, commands) => restore(current, {
    told: [leadsWith('S2', commands)], currentTerm: 1, votedFor: null,
    log: commands.map(() => 1).join(' '), because: 'its commands are awkward',
  }, 'when its last answer leaves'));
}

/** The records of a row come from several lives. */
function pastsBefore(row: RestoreCase): readonly Past<Scene, RestoreCase>[] {
  return row.told.length < 2 ? [] : [{
    told: 'in this run, the test also restarts S1 before each input',
    row: {...row, told: row.told.flatMap(act => [restarts, act])},
  }];
}

lab('7a', 'persistence', () => {
  section('Figure 2', 'restoring the state', () => {
    table('a restarted server remembers what it has told others', {
      points: 0.9, servers: 3, name: 'restored', pastsBefore,
    }, [NOTHING_YET, ...LIVES], (scene, row) => restore(scene, row, 'later'));

    scenario('a log is restored after none, one or all of its entries were replaced', {
      points: 0.05, servers: 3, name: 'none-one-all', cases: EDGES.length + 1,
    }, scene => {
      if (scene.seed > EDGES.length) return restoreAwkwardCommands(scene);
      return restore(scene, EDGES[scene.seed - 1]!, 'when its last answer leaves');
    });

    scenario('tens of thousands of records are read back', {
      points: 0.02, name: 'extreme-disk', cases: 2,
    }, scene => expectAtExtremes(scene, scene.seed === 1 ? VERY_MANY_RECORDS : VERY_LARGE_BATCHES));
  });

  section('Figure 2', 'a crash right after an answer', () => {
    table('a server that crashes right after it answers keeps its state', {
      points: 1, servers: 3, name: 'told', pastsBefore,
    }, LIVES, (scene, row) => restore(scene, row, 'when its last answer leaves'));
  });
});
