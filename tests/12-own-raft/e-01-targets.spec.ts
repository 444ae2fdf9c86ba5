/**
 * Targets for messages, bytes and time. The run prints your figures beside the reference's.
 *
 * Read next: target-table.ts.
 */
import {scenario} from '../../harness/protocols/own-raft';
import {lab, section} from '../../harness/scenario';
import {TARGET_OPTIONS, expectTarget} from './targets';
import {TARGETS} from './target-table';

lab('12e', 'own-targets', () => {
  section('targets', 'messages, bytes and time', () => {
    for (const target of TARGETS) {
      scenario(`at most ${target.most} ${target.unit} for ${target.because}`, {
        ...TARGET_OPTIONS, points: 0.4, name: `target-${target.name}`, about: ['meets-the-target'],
      }, scene => expectTarget(scene, target));
    }
  });
});
