/** A snapshot that was restored is not changed by what is applied later. */
import {restoredSnapshots} from '../../../../../harness/protocols/raft/checks/restored-snapshots';
import type {Json} from '../../../../../harness/raft/messages';
import {historyFor} from './all-checks';
import {send} from './effects';
import {expectFailure} from './expect-failure';
import type {History} from './history';
import {restore} from './snapshot-history';

const SNAPSHOT = {values: [['x', 'a']], sessions: [['ann', 1]]} as const;

function restored(): History {
  return historyFor([restoredSnapshots()]).at(10).does('S1', restore(4, {...SNAPSHOT}));
}

/** S1 sends S2 its snapshot up to an index. */
function sends(story: History, lastIncludedIndex: number, data: Json): History {
  return story.at(20).does('S1', send('S2', {
    type: 'InstallSnapshot', term: 3, leaderId: 'S1', lastIncludedIndex, lastIncludedTerm: 2, data,
  }));
}

describe('a restored snapshot', () => {
  it('is sent as it was restored', () => {
    expectFailure(() => sends(restored(), 4, {...SNAPSHOT, sessions: [['ann', 2]]}), {
      kind: 'contract',
      claim: 'S1 restored a snapshot for index 4, but later sent S2 different data for that ' +
        'index — a snapshot never changes.',
      facts: [
        'S1: restored …a"]],"sessions":[["ann",1]]}, t=10ms',
        'S1: sent S2 …a"]],"sessions":[["ann",2]]}, t=20ms',
      ],
      source: '§7, Figure 12',
    });
  });

  it('may be sent again and again, and another one for a later index', () => {
    const story = sends(sends(restored(), 4, {...SNAPSHOT}), 4, {...SNAPSHOT});
    sends(story, 5, {...SNAPSHOT, sessions: [['ann', 2]]});
  });

  it('is forgotten in a crash: the server may write the same state in another order', () => {
    sends(restored().crashes('S1'), 4, {sessions: [['ann', 1]], values: [['x', 'a']]});
  });
});
