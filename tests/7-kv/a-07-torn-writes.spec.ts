/**
 * Random worlds in which votes are split, and servers crash between two writes.
 *
 * Paper: §5.2, §5.4.1; Figure 2, "State".
 */
import {lab, scenario, section, seedsUpTo} from '../../harness/scenario';
import {tornSplitVotes} from './cut-steering';

lab('7a', 'persistence', () => {
  section('Figure 3', 'random worlds', () => {
    scenario('a server that crashes halfway through saving a request handles its retry', {
      points: 0.05, servers: 5, name: 'torn-writes', seeds: seedsUpTo(16), unsynced: 'all survive',
    }, scene => tornSplitVotes(scene));
  });
});
