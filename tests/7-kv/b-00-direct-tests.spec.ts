/**
 * Each of these tests calls one function and looks at the result. They earn no points.
 *
 * Paper: §7.
 * Read next: direct/compaction.ts.
 */
import {lab} from '../../harness/scenario';
import {directTests} from '../../harness/scenario/direct-tests';

lab('7b', 'snapshots', () => {
  directTests({
    'shortened-log': '§7', compaction: '§7', 'saved-snapshots': '§7', 'sent-snapshots': '§7',
  });
});
